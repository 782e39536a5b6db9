#!/usr/bin/env python3
"""Sends the request sequences in cases/ to `odradek serve`, and compares the decoded responses with
those of a real Kafka 4.4.0, which are stored in expected/.

A case is a function `case_NAME(probe)`. A real cluster needs the brokers 1 to 3 and the settings in
SETTINGS.
"""
import argparse
import difflib
import importlib
import json
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from probe import Probe  # noqa: E402
from server import Server  # noqa: E402

SETTINGS = {
    "group.initial.rebalance.delay.ms": 0,
    "offsets.topic.num.partitions": 3,
    "share.coordinator.state.topic.num.partitions": 3,
    "transaction.state.log.num.partitions": 3,
}


def run_case(case, brokers):
    probe = Probe(brokers, "4.4")
    try:
        case(probe)
    except Exception:
        probe.records.append(["EXCEPTION", traceback.format_exc().splitlines()])
    for connection in probe.connections.values():
        connection.close()
    return [json.dumps([case.__name__, *record], separators=(",", ":")) for record in probe.records]


def print_difference(expected, actual):
    def expanded(lines):
        return [text for line in lines
                for text in json.dumps(json.loads(line), indent=1).splitlines()]

    matcher = difflib.SequenceMatcher(None, expected, actual, autojunk=False)
    for kind, begin, end, actual_begin, actual_end in matcher.get_opcodes():
        if kind != "equal":
            kafka, ours = expected[begin:end], actual[actual_begin:actual_end]
            print("DIFFERENT", *json.loads((kafka + ours)[0])[:2])
            lines = difflib.unified_diff(expanded(kafka), expanded(ours), lineterm="")
            print(*list(lines)[2:80], sep="\n")


def compare(brokers, modules, record):
    same = True
    for module in modules:
        cases = [case for name, case in vars(importlib.import_module("cases." + module)).items()
                 if name.startswith("case_")]
        with ThreadPoolExecutor(8) as pool:
            actual = sum(pool.map(lambda case: run_case(case, brokers), cases), [])
        path = HERE / "expected" / f"{module}.jsonl"
        if record and not any('"EXCEPTION"' in line for line in actual):
            path.write_text("".join(line + "\n" for line in actual))
        expected = path.read_text().splitlines() if path.exists() else []
        print_difference(expected, actual)
        print(f"{module}: {sum(line in actual for line in expected)} of {len(expected)} "
              "responses match")
        same = same and bool(actual) and actual == expected
    return same


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("modules", nargs="*", help="files in cases/, without .py; default: all")
    parser.add_argument("--real", metavar="A1,A2,A3", help="use the real brokers at HOST:PORT,...")
    parser.add_argument("--record", action="store_true", help="store their responses")
    args = parser.parse_args()
    modules = args.modules or sorted(path.stem for path in HERE.glob("cases/[a-z]*.py"))
    if args.real:
        return compare(dict(enumerate(args.real.split(","), 1)), modules, args.record)
    if args.record:
        parser.error("--record requires --real")
    with Server({"version": 1, "cluster": {"brokers": {"count": 3}, "config": SETTINGS},
                 "run": {"kafka": "4.4"}}) as server:
        same = compare(server.brokers, modules, False)
        code, result = server.stop()
        if code != 0:
            print(json.dumps(result, indent=1))
        return same and code == 0


if __name__ == "__main__":
    sys.exit(not main())
