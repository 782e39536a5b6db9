"""Brute force checks the rows of `assess`: it must fail or name every extreme that does harm.

Each simulated setting gets its lowest and its highest usable value, or each of its other choices.
While a value does harm, the next milder one follows.

A run is *harmed* if a figure is above twice the safe cluster's worst in that campaign, and a delay
also above 9 s. One run of each campaign screens a value. Its harm is *clear* if 4 of 12 further
runs are harmed in the same figure. Only then does `assess` run, until a row fails or names the key.
With the safe cluster as its reference, that row must fail as a change for the worse,
and name the key.

CI tries one key. EXTREMES_KEYS is a regular expression; "." takes up to an hour.
"""

import functools
import json
import os
import re
import sys
import tempfile
import unittest
from collections import Counter

import extremes
from extremes import CrashError, Figures, Json, UnusableValueError, measure

# isort: split
from launcher import VERDICTS, call, main

KEYS = os.environ.get("EXTREMES_KEYS", r"^enable\.idempotence$")
SAFE_RUNS = 20 if "EXTREMES_KEYS" in os.environ else 2
FURTHER_RUNS, CLEAR_HITS = 12, 4
FLOORS = {"delay": 9}
# Only a group without offsets suffers, so `assess` replaces this value, and its result says so.
REPLACED = ("auto.offset.reset", "none")
# The rows that fail most often come first, which only saves time.
FIRST_ROWS = ("no-fault", "broker-crash", "consumer-killed", "broken-link", "leader-cut-off")


@functools.cache
def limits(name: str, campaign: str) -> Figures:
    runs = [measure(extremes.safe_cluster(name), campaign, seed)
            for seed in range(101, 101 + SAFE_RUNS)]
    return {figure: max(2 * max(run[figure] for run in runs), FLOORS.get(figure, 0))
            for figure in runs[0]}


def harmed_figures(name: str, cluster: Json, campaign: str, seed: int) -> list[str]:
    try:
        figures = measure(cluster, campaign, seed)
    except UnusableValueError:
        if (campaign, seed) == ("light", 1):  # The first run decides whether the value is usable.
            raise
        return []
    return [figure for figure, value in figures.items() if value > limits(name, campaign)[figure]]


def confirmed_figure(name: str, cluster: Json, campaign: str) -> str | None:
    hits: Counter[str] = Counter()
    for done in range(1, FURTHER_RUNS + 1):
        hits.update(harmed_figures(name, cluster, campaign, 1 + done))
        figure, most = hits.most_common(1)[0] if hits else (None, 0)
        if most >= CLEAR_HITS:
            return figure
        if most + FURTHER_RUNS - done < CLEAR_HITS:
            break
    return None


def clear_harm(name: str, cluster: Json) -> str | None:
    for campaign in extremes.CAMPAIGN_SECONDS:
        if harmed_figures(name, cluster, campaign, 1) and (
                figure := confirmed_figure(name, cluster, campaign)):
            return f"{figure} in {campaign}"
    return None


def assessment(cluster: Json, row: str, *options: str) -> Json:
    done = call("assess", cluster, "--only", row, "--no-remedies", "--format", "json", "--jobs", 1,
                *options, preexec_fn=extremes.limit_resources)
    if done.returncode not in VERDICTS:
        raise CrashError(f"exit code {done.returncode} of assess --only {row}")
    return json.loads(done.stdout)


@functools.cache
def row_names() -> list[str]:
    rows = [row["name"] for row in assessment(extremes.safe_cluster("plain"), "no-fault")["rows"]]
    return [*FIRST_ROWS, *(row for row in rows if row not in FIRST_ROWS)]


def warning_of_assess(cluster: Json, key: str) -> tuple[str, str]:
    """Return "fails", "named", "in doubt" or "missed", and the row."""
    doubts = []
    for name in row_names():
        result = assessment(cluster, name)
        if result["verdict"] == "violated":
            return "fails", name
        if any(one["key"] == key for each in result["findings"] for one in each["settings"]):
            return "named", name
        doubts += [row["name"] for row in result["rows"] if row["result"] == "inconclusive"]
    return ("in doubt", doubts[0]) if doubts else ("missed", "")


def blame_against(reference: Json, cluster: Json, row: str, key: str) -> str | None:
    """Return where the failed comparison names the key: in a "finding", or as the only "change"."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        print(json.dumps(reference), file=file, flush=True)
        result = assessment(cluster, row, "--reference", file.name)
    comparison = result["reference"]
    if result["verdict"] != "violated" or not comparison["worse"]:
        return None
    if key in " ".join(comparison["worse"]):
        return "finding"
    return "change" if {one["pointer"].rpartition("/")[2]
                        for one in comparison["changes"]} == {key} else None


def outcome_of(scope: str, key: Json, value: object) -> tuple[str, str]:
    """Return the outcome, and a line about it."""
    name = extremes.cluster_name(key)
    cluster = extremes.with_setting(extremes.safe_cluster(name), scope, key["name"], value)
    text = f"{scope} {key['name']}={value} in {name}"
    try:
        harm = clear_harm(name, cluster)
        if harm is None:
            return "harmless", text
        outcome, row = warning_of_assess(cluster, key["name"])
        if outcome in ("fails", "named"):
            blame = blame_against(extremes.safe_cluster(name), cluster, row, key["name"])
            if blame is None or (outcome, blame) == ("named", "change"):
                outcome = "missed"
    except UnusableValueError:
        return "unusable", text
    except CrashError as error:
        return "crash", f"{text}: {error}"
    return outcome, f"{text}: {harm}; {row}"


class Extremes(unittest.TestCase):
    def test_assess_warns_of_each_extreme_with_clear_harm(self) -> None:
        counts: Counter[str] = Counter()
        wrong = []
        for scope, key in extremes.simulated_settings():
            for values in extremes.ladders(key) if re.search(KEYS, key["name"]) else ():
                for value in (each for each in values if (key["name"], each) != REPLACED):
                    outcome, line = outcome_of(scope, key, value)
                    counts[outcome] += 1
                    print(f"{outcome}: {line}", file=sys.stderr, flush=True)
                    if outcome in ("missed", "crash"):
                        wrong.append(line)
                    if outcome == "harmless":
                        break
        print(dict(counts), file=sys.stderr)
        self.assertEqual(wrong, [])
        self.assertGreater(counts["fails"] + counts["named"], 0)


if __name__ == "__main__":
    main()
