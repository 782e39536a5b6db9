#!/usr/bin/env python3
"""Compare the events and metrics of generated scenarios with an oracle (see README.md)."""

import argparse
import json
import sys
import tempfile
import traceback
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from leadership import leadership_claims
from modes import counting, run_once, violation_counts
from observed import observe
from operations import commit_claims, send_claims
from oracle_cases import generate
from ownership import group_claims

from launcher import first_run

SAMPLE = range(1, 49)


def read_client_events(case):
    with tempfile.TemporaryDirectory(prefix="odradek-oracle-") as folder:
        file = Path(folder, "events.ndjson")
        first_run(case.scenario | {"expect": counting([])}, "--client-events", file)
        return [json.loads(line) for line in file.read_text().splitlines()]


def measured_scenario(case, claims):
    """Returns the scenario with the expectations that measure the claims, and its conditions."""
    conditions = list({json.dumps(when): when for one in claims for when in one.events}.values())
    bounds = [claim.bound for claim in claims if claim.bound]
    expect = counting(conditions) | {"metrics": bounds, "final": ["lag-zero"]}
    return case.scenario | {"expect": expect}, conditions


def reported_values(run, claims, conditions):
    counts = dict(zip(map(json.dumps, conditions), violation_counts(run, len(conditions))))
    bounds = iter(one for one in run["expectations"] if one["kind"] == "metric")
    for claim in claims:
        if claim.bound:
            yield next(bounds).get("measured", 0)  # The lag has no value without a position.
        elif claim.count:
            yield run["counts"][claim.count]
        else:
            yield sum(counts[json.dumps(when)] for when in claim.events)


def derive(case, problems):
    observed = observe(case)
    observed.client_events = read_client_events(case)
    claims, lag_zero = group_claims(case, observed, problems)
    claims += [
        *leadership_claims(case, observed, problems),
        *commit_claims(case, observed),
        *send_claims(case, observed),
    ]
    return observed.digest, claims, lag_zero


def check_seed(seed):
    """Returns the disagreements, and the number of comparisons by subject and kind."""
    case, problems, totals = generate(seed), [], Counter()
    digest, claims, lag_zero = derive(case, problems)
    scenario, conditions = measured_scenario(case, claims)
    run = run_once(scenario)
    if run["digest"] != digest:
        problems.append("the run differs from the simulation")
    for claim, value in zip(claims, reported_values(run, claims, conditions)):
        if claim.high > 0:
            totals[claim.subject, "exact" if claim.low == claim.high else "range"] += 1
        if not claim.low <= value <= claim.high:
            problems.append(
                f"{claim.subject} is {value}, expected {claim.low} to {claim.high}: "
                + json.dumps(claim.events or claim.bound or claim.count)
            )
    final = next(one for one in run["expectations"] if one["kind"] == "final")
    totals[
        f"lag-zero {'holds' if final['held'] else 'fails'}",
        "exact" if len(lag_zero) == 1 else "range",
    ] += 1
    if final["held"] not in lag_zero:
        problems.append(f"lag-zero has the opposite result: {final['detail']}")
    return [f"FAIL seed {seed} ({case.mode}): {problem}" for problem in problems], totals


def try_seed(seed):
    try:
        return check_seed(seed)
    except Exception:  # One broken run must not hide the other seeds.
        return [f"FAIL seed {seed}: {traceback.format_exc()}"], Counter()


def seed_range(text):
    first, last = map(int, text.split(".."))
    if not 0 <= first <= last:
        raise ValueError(text)
    return range(first, last + 1)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=seed_range, default=SAMPLE, metavar="A..B")
    parser.add_argument("--jobs", type=int, default=1, metavar="N")
    parser.add_argument("--print", type=int, metavar="SEED", help="print a scenario and exit")
    arguments = parser.parse_args()
    if arguments.print is not None:
        case = generate(arguments.print)
        print(json.dumps(measured_scenario(case, derive(case, [])[1])[0], indent=2))
        return 0
    failed, totals = 0, Counter()
    with ProcessPoolExecutor(arguments.jobs) as pool:
        for problems, counts in pool.map(try_seed, arguments.seeds):
            for problem in problems:
                print(problem, flush=True)
            failed += bool(problems)
            totals.update(counts)
    print(f"{'comparisons that can be above 0':<36}{'exact':>8}{'range':>8}")
    for subject in sorted({subject for subject, _ in totals}):
        print(f"{subject:<36}{totals[subject, 'exact']:>8}{totals[subject, 'range']:>8}")
    print(f"{len(arguments.seeds) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
