"""Runs generated scenarios in the simulator and on real Kafka in virtual time, and compares them.

    tools/test real --generated 1..60                   compares the scenarios with these numbers
    tools/test real --generated 1001..1600 --select 60  compares sixty of these hard scenarios
    tools/test real --generated --show 7                prints one scenario

A scenario agrees if one simulated seed has the real verdict, and also its violations, record counts
and errors of sends and transactions, within the tolerances of `--real`. Times and other counts
are recorded, but do not decide. Every attempt is appended to tests/real/generated.ndjson. Repeat a
command to resume it. The scenarios, reports and run folders are kept in build/agreement/.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import sys
from typing import Any

from agreement import (
    GENERATED_RECORD,
    INTERRUPTED,
    RESULTS,
    ROOT,
    SEEDS,
    VERDICT_CODES,
    at_least_one,
    build_of,
)
from agreement_record import FIRST_HARD_NUMBER, UNFINISHED, pool_name, read_lines, stored_selection
from generator import generate, is_unsafe
from hard_generator import generate_hard
from harm_generator import FIRST_HARM_NUMBER, generate_harm
from kinds_generator import FIRST_KIND_NUMBER, generate_with_kind
from selection import branches_of, select

RELEASES = {"4.4": "4.4.0", "3.9": "3.9.1"}
TIMEOUT = 3600  # Seconds. A busy machine slows a run in virtual time, but does not change it.
FINDING_KEYS = ("result", "kind", "name", "real", "lowest", "highest", "seeds")
SELECTION_END = "40s"  # Ten seconds into the settle phase. Later events are mostly retries.


def longest_delays(report: dict[str, Any]) -> dict[str, int]:
    """The longest delay of any producer or group, in the real run and in the median seed."""
    delays = [one for one in report["figures"] if one["name"] in ("latency max", "longest delay")]
    return {
        side: max((one.get(side) or 0 for one in delays), default=0) for side in ("real", "median")
    }


def compare(report: dict[str, Any]) -> dict[str, Any]:
    """Sorts the differences of a report of `run --real` into deciding ones and others."""
    verdict = report["real"]["outcome"]
    deciding = [] if verdict in report["seeds"] else [f"verdict: {verdict}"]
    deciding += [
        f"{one['about']}: {one['name']} {one['real']}, simulated {one['simulated']}"
        for one in report["match"]["differences"]
    ]
    other = [
        f"{one['about']}: {one['name']} {one['real']}, simulated {one['lowest']}..{one['highest']}"
        for one in report["figures"]
        if one["outside"] and one["unit"] != "records"
    ]
    return {
        "verdict": verdict,
        "simulated": report["seeds"],
        "violated": [
            one["name"] for one in report["figures"] if one["about"] == "violated" and one["real"]
        ],
        "matchingSeeds": report["match"]["seeds"],
        "agrees": not deciding,
        "differences": deciding,
        "other": other,
        "longestDelayNs": longest_delays(report),
        "findings": [
            {key: one[key] for key in FINDING_KEYS if key in one}
            for one in report.get("confirmation", {}).get("findings", [])
        ],
    }


def scenario_of(number: int) -> dict[str, Any]:
    if number >= FIRST_HARM_NUMBER:
        return generate_harm(number)
    if number >= FIRST_KIND_NUMBER:
        return generate_with_kind(number)
    return generate(number) if number < FIRST_HARD_NUMBER else generate_hard(number)


def write_scenario(number: int) -> pathlib.Path:
    path = RESULTS / f"generated-{number}.json"
    path.write_text(json.dumps(scenario_of(number), indent=1) + "\n")
    return path


def append(path: pathlib.Path, line: dict[str, Any]) -> None:
    with path.open("a") as file:
        file.write(json.dumps(line) + "\n")


class Comparison:
    def __init__(self, program: str, record: pathlib.Path, at_once: int) -> None:
        self.program = program
        self.build = build_of(program)
        self.record = record
        self.workers = concurrent.futures.ThreadPoolExecutor(at_once)
        self.running: set[subprocess.Popen[str]] = set()

    def simulate(self, number: int) -> set[str]:
        command = [self.program, "run", str(write_scenario(number)), "--story", "-q"]
        command += ["--until", SELECTION_END]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode not in VERDICT_CODES:
            sys.exit(f"generated-{number} exits with {done.returncode}:\n{done.stderr}")
        return branches_of(done.stdout)

    def selection(self, numbers: range, count: int) -> list[int]:
        """A selection is stored, because a corrected model would choose other scenarios."""
        if stored := stored_selection(self.record, numbers, count):
            return stored
        pool = dict(zip(numbers, self.workers.map(self.simulate, numbers), strict=True))
        chosen = select(pool, count)
        line = {
            "pool": pool_name(numbers),
            "build": self.build,
            "branches": len(set().union(*pool.values())),
            "reached": len(set().union(*(pool[number] for number, _ in chosen))),
            "chosen": chosen,
        }
        append(self.record.with_name("selections.ndjson"), line)
        return [number for number, _ in chosen]

    def attempt(self, number: int) -> dict[str, Any]:
        path = write_scenario(number)
        release = RELEASES[scenario_of(number)["run"]["kafka"]]
        command = [self.program, "run", str(path), "--real", release, "--virtual-time"]
        command += ["--seeds", str(SEEDS), "--format", "json", "-q", "--out", str(RESULTS)]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as child:
            self.running.add(child)
            try:
                report, _ = child.communicate(timeout=TIMEOUT)
            except subprocess.TimeoutExpired:
                child.kill()
                return {"agrees": False, "differences": [f"no result within {TIMEOUT} s"]}
            finally:
                self.running.remove(child)
        if child.returncode in (INTERRUPTED, -signal.SIGINT):
            return {"agrees": False, "differences": UNFINISHED}
        path.with_suffix(".report.json").write_text(report)
        if child.returncode in VERDICT_CODES:
            with contextlib.suppress(ValueError, KeyError):
                return compare(json.loads(report))
        return {"agrees": False, "differences": [f"exit code {child.returncode} without a report"]}

    def check(self, number: int, earlier: dict[str, Any] | None) -> bool:
        """Makes and records an attempt, unless there is an earlier one."""
        line = earlier
        if line is None:
            line = {"number": number, "build": self.build} | self.attempt(number)
            if number < FIRST_HARD_NUMBER:
                line["unsafe"] = is_unsafe(number)
            append(self.record, line)
        word = "ok" if line["agrees"] else "FAIL"
        details = "; ".join(line["differences"]) or line["verdict"]
        suffix = f" (recorded with build {line['build']})" if earlier else ""
        print(f"{word:4}  generated-{number}  {details}{suffix}\n", end="", flush=True)
        return bool(line["agrees"])

    def check_all(self, numbers: list[int], again: bool) -> list[bool]:
        lines = [] if again else read_lines(self.record)
        earlier = {line["number"]: line for line in lines if line["differences"] != UNFINISHED}
        return list(self.workers.map(self.check, numbers, map(earlier.get, numbers)))

    def end(self) -> None:
        self.workers.shutdown(wait=False, cancel_futures=True)
        for child in list(self.running):
            child.send_signal(signal.SIGINT)
        self.workers.shutdown()


def number_range(text: str) -> range:
    first, _, last = text.partition("..")
    numbers = range(at_least_one(first), at_least_one(last or first) + 1)
    if not numbers:
        raise argparse.ArgumentTypeError(f"{text} is empty; put the lower number first")
    return numbers


def main(arguments: list[str], record: pathlib.Path = GENERATED_RECORD) -> int:
    parser = argparse.ArgumentParser(
        prog="tools/test real --generated",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("numbers", nargs="+", type=number_range, metavar="N|A..B")
    parser.add_argument("--show", action="store_true", help="only print the scenarios")
    parser.add_argument(
        "--select",
        type=at_least_one,
        metavar="N",
        help="simulate the range, and compare N scenarios: two thirds for their rare branches",
    )
    parser.add_argument("--first", type=at_least_one, metavar="N", help="stop after N scenarios")
    parser.add_argument("--again", action="store_true", help="add an attempt even if there is one")
    parser.add_argument("--program", default=str(ROOT / "tools" / "odradek"))
    parser.add_argument("--at-once", type=at_least_one, default=os.cpu_count(), metavar="N")
    given = parser.parse_args(arguments)
    numbers = list(dict.fromkeys(number for each in given.numbers for number in each))
    if given.select and (given.show or len(given.numbers) > 1 or given.select > len(numbers)):
        parser.error("--select N needs one range of at least N numbers, and excludes --show")
    if given.show:
        for number in numbers:
            print(json.dumps(scenario_of(number), indent=1))
        return 0
    RESULTS.mkdir(parents=True, exist_ok=True)
    comparison = Comparison(given.program, record, given.at_once)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        if given.select:
            numbers = comparison.selection(given.numbers[0], given.select)
        results = comparison.check_all(numbers[: given.first], given.again)
    except KeyboardInterrupt:
        print("interrupted; repeat the command to resume", file=sys.stderr)
        return INTERRUPTED
    finally:
        comparison.end()
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
