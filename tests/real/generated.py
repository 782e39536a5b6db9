"""Runs generated scenarios in the simulator and on real Kafka in virtual time, and compares them.

    tools/test real --generated 1..60    compares the scenarios with these numbers
    tools/test real --generated --show 7 prints one scenario

A scenario agrees if some simulated seed has the real verdict, and if the violations, the record
counts and the errors of failed sends are within the tolerances of `--real`. Times and other counts
are recorded, but do not decide. Every attempt is appended to tests/real/generated.ndjson. The
scenarios and full reports are kept in build/agreement/.
"""

from __future__ import annotations

import argparse
import concurrent.futures
import json
import os
import pathlib
import subprocess
import sys
from typing import Any

from agreement import (
    GENERATED_RECORD,
    RESULTS,
    ROOT,
    SEEDS,
    TIMEOUT,
    VERDICT_CODES,
    at_least_one,
    build_of,
)
from generator import generate, is_unsafe

RELEASE = "4.4.0"


def compare(report: dict[str, Any]) -> dict[str, Any]:
    """Sorts the differences of a report of `run --real` into deciding ones and others."""
    verdict = report["real"]["outcome"]
    deciding = [] if verdict in report["seeds"] else [f"verdict: {verdict}"]
    other: list[str] = []
    for figure in report["figures"]:
        if figure["outside"]:
            (deciding if figure["unit"] == "records" else other).append(
                f"{figure['about']}: {figure['name']} {figure['real']}, "
                f"simulated {figure['lowest']}..{figure['highest']}"
            )
    return {
        "verdict": verdict,
        "simulated": report["seeds"],
        "agrees": not deciding,
        "differences": deciding,
        "other": other,
    }


def attempt(program: str, number: int) -> dict[str, Any]:
    path = RESULTS / f"generated-{number}.json"
    path.write_text(json.dumps(generate(number), indent=1) + "\n")
    command = [program, "run", str(path), "--real", RELEASE, "--virtual-time"]
    command += ["--seeds", str(SEEDS), "--format", "json", "-q"]
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False)
    except subprocess.TimeoutExpired:
        return {"agrees": False, "differences": [f"no result within {TIMEOUT} s"]}
    if done.returncode not in VERDICT_CODES:
        print(done.stderr, end="", file=sys.stderr)
        return {"agrees": False, "differences": [f"exit code {done.returncode}"]}
    path.with_suffix(".report.json").write_text(done.stdout)
    return compare(json.loads(done.stdout))


def number_range(text: str) -> range:
    first, _, last = text.partition("..")
    return range(at_least_one(first), at_least_one(last or first) + 1)


def main(arguments: list[str], record: pathlib.Path = GENERATED_RECORD) -> int:
    parser = argparse.ArgumentParser(
        prog="tools/test real --generated",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("numbers", nargs="+", type=number_range, metavar="N|A..B")
    parser.add_argument("--show", action="store_true", help="only print the scenarios")
    parser.add_argument("--program", default=str(ROOT / "tools" / "odradek"))
    parser.add_argument("--at-once", type=at_least_one, default=os.cpu_count(), metavar="N")
    given = parser.parse_args(arguments)
    numbers = [number for each in given.numbers for number in each]
    if given.show:
        for number in numbers:
            print(json.dumps(generate(number), indent=1))
        return 0
    build = build_of(given.program)
    RESULTS.mkdir(parents=True, exist_ok=True)
    agreeing = 0
    with concurrent.futures.ThreadPoolExecutor(given.at_once) as pool:
        results = pool.map(lambda number: attempt(given.program, number), numbers)
        for number, result in zip(numbers, results, strict=True):
            line = {"number": number, "unsafe": is_unsafe(number), "build": build} | result
            with record.open("a") as file:
                file.write(json.dumps(line) + "\n")
            agreeing += result["agrees"]
            word = "ok" if result["agrees"] else "FAIL"
            details = "; ".join(result["differences"]) or result["verdict"]
            print(f"{word:4}  generated-{number}  {details}", flush=True)
    print(f"{agreeing} passed, {len(numbers) - agreeing} failed")
    return 0 if agreeing == len(numbers) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
