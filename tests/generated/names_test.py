#!/usr/bin/env python3
"""Check that a name which collides with a path or keyword changes no result (see README.md)."""

import argparse
import json
import sys
import tempfile
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from balance import read_events
from cases import Random
from consumer_cases import consumer_case
from feature_cases import feature_case
from formats import equal, violation_counts
from generated_test import SCRATCH, Program, ProgramError, seed_range
from launcher import CASE_STRIDE, rotating_sample
from mixed_cases import mixed_case
from names import KEYWORDS, colliding_and_neutral


def scenarios(seed):
    """Successive passes over the keywords alternate between KRaft and ZooKeeper."""
    rng = Random(f"names-{seed}")
    mode = ("kraft", "zookeeper")[seed // len(KEYWORDS) % 2]
    while True:
        scenario = rng.one(mixed_case, consumer_case, feature_case)(rng.randrange(10**6)).scenario
        if scenario["cluster"]["controllers"]["mode"] == mode:
            return colliding_and_neutral(scenario, seed, rng)


def observe(scenario):
    """Return the figures of a run that contain no name."""
    with tempfile.TemporaryDirectory(prefix="odradek-names-", dir=SCRATCH) as directory:
        events = Path(directory, "events.ndjson")
        run = Program(scenario, Path(directory)).run("--client-events", str(events))
        return {
            "outcome": run["outcome"],
            "records": run.get("records"),
            "violations": violation_counts(run["violations"]),
            "events": run["counts"]["events"],
            "client events": Counter(event["event"] for event in read_events(events)),
        }


def run_seed(seed):
    try:
        colliding, neutral = map(observe, scenarios(seed))
        failures = [text for key in neutral for text in equal(key, colliding[key], neutral[key])]
    except ProgramError as error:
        failures = [str(error)]
    for failure in failures:
        print(f"FAIL seed {seed} (topic {KEYWORDS[seed % len(KEYWORDS)]}): {failure}", flush=True)
    return bool(failures)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    sample = f"0..{2 * len(KEYWORDS) - 1}"
    parser.add_argument("--seeds", type=seed_range, default=sample, metavar="A..B")
    parser.add_argument("--jobs", type=int, default=1, metavar="N")
    parser.add_argument("--print", type=int, metavar="SEED", help="print a scenario and exit")
    arguments = parser.parse_args()
    if arguments.print is not None:
        print(json.dumps(scenarios(arguments.print)[0], indent=2))
        return 0
    seeds = rotating_sample(list(arguments.seeds), CASE_STRIDE)
    with ProcessPoolExecutor(arguments.jobs) as pool:
        failed = sum(pool.map(run_seed, seeds))
    print(f"{len(seeds) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
