#!/usr/bin/env python3
"""Measures the way from a failing seed to its cause, and to a regression test.

    tools/bench/failures.py PROGRAM causes|remedies|shrink FOLDER
    tools/bench/failures.py PROGRAM speed EARLIER_PROGRAM

`causes` runs 200 seeds of ten scenarios, and keeps the failures in FOLDER for the other two.
`remedies` reruns each failure without its causes. `shrink` reduces 30 of them, and edits the files.
`speed` compares the CPU time of `explain` and `shrink` for a failure that depends on timing.
"""

import itertools
import json
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from os import process_cpu_count
from pathlib import Path
from typing import NamedTuple

from failure_scenarios import REMEDIES, SCENARIOS, Json
from measured import in_turn

SEEDS = range(1, 201)
SHRUNK = 30
PORTION = 20


class Failure(NamedTuple):
    """The first violation of a run. `causes` is empty if any of its cases has none."""

    scenario: str
    seed: int
    violation: str
    partition: str
    causes: list[str]
    has_decisive_event: bool


def in_parallel[Item, Result](work: Callable[[Item], Result],
                              items: Iterable[Item]) -> list[Result]:
    with ThreadPoolExecutor(process_cpu_count()) as pool:
        return list(pool.map(work, items))


def cause_names(violation: Json) -> list[str]:
    cause = violation["cause"]
    if not cause or cause.get("partlyUnexplained"):
        return []
    return [one["name"] for one in [cause, *cause.get("otherCauses", [])]]


def remedy_options(failure: Failure) -> list[str]:
    return [f"--set={value}" for value in sorted(
        {value for cause in failure.causes for value in REMEDIES.get(cause, [])})]


def edits_of(scenario: Json) -> dict[str, Json]:
    topics = {"other": {"partitions": 2, "replicationFactor": 1}} | scenario["topics"]
    workload = {"another": {"type": "producer", "topic": "other", "rate": "7/s"}}
    return {"topic": {"topics": topics},
            "workload": {"topics": topics, "workloads": scenario.get("workloads", {}) | workload},
            "seed": {"run": scenario["run"] | {"seed": 54321}}}


class Benchmark:
    """Runs one program on the scenario files in a folder."""

    def __init__(self, program: str, folder: Path) -> None:
        self.program = program
        self.folder = folder

    def call(self, command: str, name: str, *options: str) -> Json:
        done = subprocess.run(
            [self.program, command, self.folder / f"{name}.json", "--format=json", "--jobs=1",
             *options], capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 2):
            sys.exit(f"{command} {name} {' '.join(options)}: {done.stdout}{done.stderr}")
        result: Json = json.loads(done.stdout)
        return result

    def write(self, name: str, content: object) -> None:
        (self.folder / f"{name}.json").write_text(json.dumps(content, indent=1))

    def violations(self, name: str, *options: str) -> list[Json]:
        runs = self.call("run", name, *options)["variants"][0]["runs"]
        return [one for run in runs for one in run["violations"] if not one["expected"]]

    def failures(self) -> list[Failure]:
        return [Failure(*row) for row in json.loads((self.folder / "failures.json").read_text())]

    def causes(self) -> None:
        def first_failure(run: tuple[str, int]) -> list[Failure]:
            return [Failure(*run, one["name"], one["partition"], cause_names(one),
                            "decisive" in one)
                    for one in self.violations(run[0], f"--seed={run[1]}")[:1]]

        self.folder.mkdir(parents=True, exist_ok=True)
        for name, scenario in SCENARIOS.items():
            self.write(name, scenario)
        failures = list(itertools.chain(
            *in_parallel(first_failure, itertools.product(SCENARIOS, SEEDS))))
        self.write("failures", failures)
        for kind, count in Counter((one.scenario, one.violation, *one.causes)
                                   for one in failures).items():
            print(f"{count:4}  {' '.join(kind)}")
        print(f"of {len(failures)} failures, {sum(bool(one.causes) for one in failures)} have a "
              f"cause, and {sum(one.has_decisive_event for one in failures)} a decisive event")

    def remedies(self) -> None:
        def is_removed(failure: Failure) -> bool:
            rerun = self.violations(failure.scenario, f"--seed={failure.seed}",
                                    *remedy_options(failure))
            return not any((one["name"], one["partition"]) ==
                           (failure.violation, failure.partition) for one in rerun)

        failures = [one for one in self.failures() if one.causes]
        removed = in_parallel(is_removed, failures)
        for failure in itertools.compress(failures, (not one for one in removed)):
            print("remains:", failure)
        print(f"without their causes, {sum(removed)} of {len(failures)} failures are gone")

    def fails(self, name: str, scenario: Json, violation: str) -> bool:
        """Runs the scenario's seeds in portions, because the first violation is enough."""
        self.write(name, scenario)
        first = scenario["run"]["seed"]
        seeds = range(first, first + scenario["run"].get("seeds", 1))
        return any(one["name"] == violation
                   for portion in itertools.batched(seeds, PORTION, strict=False)
                   for one in self.violations(name, f"--set=/run/seed={portion[0]}",
                                              f"--set=/run/seeds={len(portion)}"))

    def shrink_and_edit(self, failure: Failure) -> tuple[bool, int]:
        """Returns whether every edit still fails, and the exit code after the remedy."""
        name = f"{failure.scenario}-{failure.seed}"
        shrunk = self.call("shrink", failure.scenario, f"--seed={failure.seed}",
                           f"--violation={failure.violation}")
        small = shrunk["scenario"]
        self.write(name, small)
        passing = [edit for edit, fields in edits_of(small).items()
                   if not self.fails(f"{name}-{edit}", small | fields, failure.violation)]
        options = [option for option in remedy_options(failure) if "/workloads/" not in option
                   or option.split("/")[2] in small["workloads"]]
        seeds = min(small["run"].get("seeds", 1), PORTION)
        code = self.call("run", name, f"--set=/run/seeds={seeds}", *options)["exitCode"]
        print(f"{name} {failure.violation} {failure.causes}: {shrunk['after']['steps']} steps, "
              f"{shrunk['otherSeeds']}, passes after {passing}, remedied: {code}", flush=True)
        return not passing, code

    def shrink(self) -> None:
        by_kind = defaultdict(list)
        for failure in self.failures():
            by_kind[failure.scenario, failure.violation, *failure.causes].append(failure)
        rounds = itertools.zip_longest(*by_kind.values())
        chosen = [one for one in itertools.chain(*rounds) if one][:SHRUNK]
        results = in_parallel(self.shrink_and_edit, chosen)
        print(f"of {len(chosen)} shrunk failures of {min(len(by_kind), SHRUNK)} kinds, "
              f"{sum(lasts for lasts, _ in results)} fail after each edit; exit codes with the "
              f"remedy: {dict(Counter(code for _, code in results))}")


def compare_speed(program: str, earlier: str) -> None:
    run = [str(Path(__file__).with_name("pipeline.json")), "--seed=32", "--jobs=1"]
    for command, turns in (("explain", 5), ("shrink", 2)):
        now, before = in_turn([[one, command, *run] for one in (program, earlier)], turns)
        print(f"{command}: {now.seconds:.2f} CPU s instead of {before.seconds:.2f}, "
              f"{now.seconds / before.seconds:.3f} of the time", flush=True)


if __name__ == "__main__":
    match sys.argv[1:]:
        case [program, "speed", earlier]:
            compare_speed(program, earlier)
        case [program, "causes" | "remedies" | "shrink" as stage, folder]:
            getattr(Benchmark(program, Path(folder)), stage)()
        case _:
            sys.exit(__doc__)
