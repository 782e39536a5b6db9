#!/usr/bin/env python3
"""Every event, field, value, metric and label fires wherever it is allowed (see README.md)."""

import os
import unittest
from collections import defaultdict

from entries import (
    Entry,
    candidates,
    condition,
    is_about_clients,
    run_scenario,
    table,
    try_conditions,
    unsimulated_events,
    with_unused_parts,
    zero_of,
)
from entry_scenarios import SCENARIOS, groups, programs, share_window, tiers
from modes import Mode, counting

from launcher import call, main

BOUNDS_ONLY = Entry("metric", "consume.latency")


class Survey:
    """Runs all scenarios. Each one tries the fields that have not fired in its modes yet."""

    def __init__(self):
        self.allowed = defaultdict(set)  # The modes of each entry.
        self.doubted = defaultdict(set)
        self.fired = defaultdict(set)
        self.false_alarms = []
        for build, mode in SCENARIOS:
            if build is not programs or os.environ.get("ODRADEK_VIRTUAL_TIME") != "false":
                self.visit(with_unused_parts(build(mode)), mode)

    @staticmethod
    def modes_of(entry, mode):
        """Returns the modes for which a run in this mode stands. A value needs only one run."""
        if entry.value:
            return {"any mode"}
        return {str(Mode(mode.controller)), *([str(mode)] if is_about_clients(entry) else [])}

    def is_open(self, entry, mode):
        return not self.modes_of(entry, mode) <= self.fired[entry]

    def record(self, scenario, mode, trials):
        """A trial is an entry, a value, and whether the value is wrong. Returns those that fire."""
        conditions = [condition(entry, value) for entry, value, _ in trials]
        fired = []
        for (entry, value, is_wrong), outcome in zip(trials, try_conditions(scenario, conditions)):
            if outcome.is_valid and not is_wrong:
                modes = self.allowed if outcome.is_allowed else self.doubted
                modes[entry] |= self.modes_of(entry, mode)
            if outcome.count and (is_wrong or not outcome.is_allowed):
                self.false_alarms.append(f"{scenario['name']} ({mode}): {condition(entry, value)}")
            elif outcome.count:
                self.fired[entry] |= self.modes_of(entry, mode)
                fired.append(entry)
        return fired

    def visit(self, scenario, mode):
        trials = [(row, None, False) for row in table() if row != BOUNDS_ONLY]
        trials += [
            (Entry(row.kind, row.name, field, value), value, False)
            for row, fields in table().items()
            for field in fields
            for value in fields[field]
        ]
        fired = self.record(scenario, mode, trials)
        trials = []
        for row in [entry for entry in fired if not entry.field]:
            for field, values in table()[row].items():
                entry = Entry(row.kind, row.name, field)
                if values:
                    right = [
                        one.value for one in fired if (one.name, one.field) == (row.name, field)
                    ]
                    wrong = [f"no {values[0]}"]
                else:
                    right, wrong = candidates(scenario, field)
                if self.is_open(entry, mode):
                    trials += [(entry, value, value in wrong) for value in right + wrong]
        if trials:
            self.record(scenario, mode, trials)
        if scenario["name"] == "groups":
            self.visit_bounds(scenario, mode)

    def visit_bounds(self, scenario, mode):
        trials = [(BOUNDS_ONLY, {}, False)]
        for label in table()[BOUNDS_ONLY]:
            right, wrong = candidates(scenario, label)
            trials += [
                (Entry("metric", BOUNDS_ONLY.name, label), {label: value}, value in wrong)
                for value in right + wrong
                if value not in ("admin", "broker-1")
            ]
        bounds = [
            {"metric": entry.name, "labels": labels, "max": {"max": zero_of(entry.name)}}
            for entry, labels, _ in trials
        ]
        run = run_scenario(
            scenario | {"expect": {"invariants": ["hw-monotonic"], "metrics": bounds}}
        )
        for (entry, labels, is_wrong), result in zip(trials, run["expectations"], strict=True):
            self.allowed[entry] |= self.modes_of(entry, mode)
            if result.get("measured") and is_wrong:
                self.false_alarms.append(f"{scenario['name']} ({mode}): {entry.name} {labels}")
            elif result.get("measured") and not result["held"]:
                self.fired[entry] |= self.modes_of(entry, mode)

    def silent(self, entry, required):
        """Describes the required modes in which the entry has not fired."""
        missing = required - self.fired[entry]
        if missing or not required:
            yield f"{entry}: {', '.join(sorted(missing)) or 'no scenario allows it'}"


class Entries(unittest.TestCase):
    survey: Survey

    @classmethod
    def setUpClass(cls):
        cls.survey = Survey()

    def assert_none(self, lines):
        if lines:
            self.fail("\n" + "\n".join(lines))

    def test_every_event_and_metric_fires_in_each_mode_that_allows_it(self):
        self.assert_none(
            [line for row in table() for line in self.survey.silent(row, self.survey.allowed[row])]
        )

    def test_every_field_and_label_selects_in_each_mode(self):
        survey, lines = self.survey, []
        for row, fields in table().items():
            for field in fields:
                entry = Entry(row.kind, row.name, field)
                impossible = survey.doubted[entry] - survey.allowed[entry]
                lines += survey.silent(entry, survey.allowed[row] - impossible)
        self.assert_none(lines)

    def test_every_listed_value_occurs(self):
        entries = [
            Entry(row.kind, row.name, field, value)
            for row, fields in table().items()
            for field in fields
            for value in fields[field]
        ]
        self.assert_none(
            [line for entry in entries for line in self.survey.silent(entry, {"any mode"})]
        )

    def test_neither_a_wrong_value_nor_an_impossible_condition_fires(self):
        self.assert_none(self.survey.false_alarms)

    def test_an_event_that_is_not_simulated_is_refused(self):
        for name in unsimulated_events():
            expect = counting([{"event": name}])
            call("validate", tiers(Mode("kraft")) | {"expect": expect}, code=65)

    def test_zookeeper_lacks_the_features_that_have_no_scenario_for_it(self):
        for build in tiers, share_window:
            call("validate", build(Mode("zookeeper")), code=65)
        run = run_scenario(groups(Mode("zookeeper", "consumer", "java")))
        self.assertEqual({one["error"] for one in run["clientErrors"]}, {"UNSUPPORTED_VERSION"})


if __name__ == "__main__":
    main()
