"""Fuzzes servers that it starts, with requests that depend on earlier responses.

Timing differs between runs, so the folder of each failure or violation is kept for
`odradek replay`. The program is ODRADEK_PROGRAM.
"""
import argparse
import json
import shutil
import signal
import sys
import time
import traceback
from collections import Counter, defaultdict
from contextlib import closing
from pathlib import Path
from random import Random

from fuzzing.clusters import FAULTS, PROFILES, control_request, scenario
from fuzzing.generator import Generator
from fuzzing.outputs import VERDICTS, check_explanation, inert_text
from fuzzing.session import Session, post
from server import ROOT, Server


def send_requests(session, options):
    generator, server = session.generator, session.server
    for _ in range(options.requests):
        session.send()
        session.receive(0.01)
        if generator.chance(options.faults):
            server.control("/v1/steps", generator.random.choice(FAULTS))
        if generator.chance(options.control):
            post(server, *control_request(generator.random))
        if generator.chance(options.long_arrays):
            generator.bulk = 3000
        if generator.chance(0.005):
            server.control("/v1/cluster")


def stop_and_check(server, options):
    """Returns the names of the violated invariants."""
    server.process.send_signal(signal.SIGTERM)
    output, _ = server.process.communicate(timeout=options.timeout)
    assert output, f"exit code {server.process.returncode}: {server.stderr()[-300:]}"
    run = json.loads(output)["variants"][0]["runs"][0]
    assert server.process.returncode in VERDICTS, (server.process.returncode, run.get("error"))
    inert_text("stderr", (server.directory / "stderr").read_bytes())
    inert_text("story.txt", (server.run_folder() / "story.txt").read_bytes())
    if not options.no_explain:
        check_explanation(server.run_folder())
    return sorted({one["name"] for one in run["violations"]})


def fuzz(profile, seed, options, errors):
    generator = Generator(Random(seed), PROFILES[profile], lambda: time.time_ns() // 10**6)
    with Server(scenario(profile, seed), "--always-trace") as server:
        try:
            with closing(Session(server, generator)) as session:
                session.errors = errors
                try:
                    send_requests(session, options)
                except OSError:
                    server.process.wait(options.timeout)
                    stop_and_check(server, options)  # Names the server's internal error.
                    raise
                passed, finding = True, " ".join(stop_and_check(server, options))
        except Exception:
            passed, finding = False, "FAILED\n" + traceback.format_exc(-1, chain=False)
        if finding:
            kept = options.keep / f"{profile}-{seed}"
            shutil.copytree(server.run_folder(), kept, dirs_exist_ok=True)
            shutil.copy(server.directory / "stderr", kept)
    print(f"{profile}-{seed}: {finding or 'ok'}", flush=True)
    return passed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--profiles", nargs="+", choices=PROFILES, default=list(PROFILES), help="used in turn")
    add("--seed", type=int, default=1, help="of the first run")
    add("--runs", type=int, default=len(PROFILES))
    add("--requests", type=int, default=3000, help="per run")
    add("--faults", type=float, default=0.001, help="faults per request")
    add("--control", type=float, default=0, help="bad steps and waits per request")
    add("--long-arrays", type=float, default=0, help="arrays of 3,000 elements per request")
    add("--timeout", type=float, default=120, help="seconds that a verdict may take")
    add("--no-explain", action="store_true", help="skip `explain` and the report")
    add("--keep", type=Path, default=ROOT / "build/fuzz-findings", help="folder for findings")
    options = parser.parse_args()
    errors: dict[str, Counter] = defaultdict(Counter)
    passed = [fuzz(options.profiles[run % len(options.profiles)], options.seed + run, options,
                   errors) for run in range(options.runs)]
    print(f"{'API':28} responses successful  most frequent error codes")
    for api, codes in sorted(errors.items()):
        print(f"{api:28} {codes.total():9} {codes.pop(0, 0):10}  {dict(codes.most_common(4))}")
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
