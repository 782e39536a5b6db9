"""Tests `odradek serve` with real Kafka clients. See tests/clients/README.md."""
import argparse
import shutil
import sys
import time
import traceback

import kafka_tools
import lost_writes
import schema_registry
import share_groups
import upstream_suites
from programs import PROGRAMS, SECURE_PROGRAMS
from target import LOGS

# Name: the toolchain that tools/test must find, and the test.
SECURE = {**{name: (program.toolchain, program.test) for name, program in SECURE_PROGRAMS.items()},
          "franz-go-security-suite": ("go", upstream_suites.franz_go_security),
          "kafka-go-security-suite": ("go", upstream_suites.kafka_go_security)}
CASES = {**{name: (program.toolchain, program.test) for name, program in PROGRAMS.items()},
         "lost-writes": ("python", lost_writes.test),
         "kafka-tools": ("java", kafka_tools.test),
         "java-share": ("java", share_groups.test),
         **schema_registry.CASES,
         "franz-go-suite": ("go", upstream_suites.franz_go),
         "franz-go-chaos": ("go", upstream_suites.franz_go_chaos),
         "kafka-go-suite": ("go", upstream_suites.kafka_go),
         **SECURE}
SHORT = ["confluent-kafka-secure", "franz-go", "java-consumer-secure"]


def parse_arguments():
    parser = argparse.ArgumentParser(prog="tools/test clients", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(CASES))
    parser.add_argument("--short", action="store_true", help=f"run {', '.join(SHORT)}")
    parser.add_argument("--run", default="", metavar="REGEX", help="select upstream tests")
    parser.add_argument("--seed", type=int, default=1, help="set the server's seed (default: 1)")
    parser.add_argument("--real", metavar="BOOTSTRAP",
                        help="use this disposable Kafka cluster instead, without faults")
    parser.add_argument("--record", action="store_true",
                        help="with --real: rewrite the expected outcomes of an upstream suite")
    parser.add_argument("--toolchains", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--without", action="append", default=[], help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.names if name not in CASES]:
        parser.error(f"unknown test {unknown[0]}; choose from {', '.join(CASES)}")
    if arguments.record and not (arguments.real and arguments.names):
        parser.error("--record needs --real and the name of a suite")
    for name in ("franz-go-chaos", "lost-writes"):
        if arguments.real and name in arguments.names:
            parser.error(f"{name} injects faults; run it without --real")
    if arguments.real and (secure := [name for name in arguments.names if name in SECURE]):
        parser.error(f"{secure[0]} needs its own users; run it without --real")
    if arguments.short:
        arguments.names += [name.removesuffix("-secure") if arguments.real else name
                            for name in SHORT]
    if not arguments.names:
        arguments.names = [*PROGRAMS, "kafka-tools"] if arguments.real else list(CASES)
    return arguments


def passes(name, arguments):
    logs = LOGS / name
    shutil.rmtree(logs, ignore_errors=True)
    logs.mkdir(parents=True)
    start = time.monotonic()
    try:
        summary = CASES[name][1](arguments, logs)
    except Exception:
        print(f"{traceback.format_exc(limit=-2)}FAIL  {name}  (logs: {logs})", flush=True)
        return False
    print(f"ok    {name}  ({summary}; {time.monotonic() - start:.0f} s)", flush=True)
    return True


def main():
    arguments = parse_arguments()
    if arguments.toolchains:
        print(*sorted({CASES[name][0] for name in arguments.names}))
        return 0
    results = [passes(name, arguments) for name in arguments.names
               if CASES[name][0] not in arguments.without]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
