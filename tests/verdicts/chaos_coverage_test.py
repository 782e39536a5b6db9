"""Chaos injects each kind of fault that the cluster can survive, and reports the others."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import healthy
from launcher import call, call_json, main

NOTICE = "fault-never-injected"


def combined(**chaos):
    given = healthy()
    given["cluster"]["controllers"] = {"count": 3, "combined": True}
    given["chaos"] = {"profile": "moderate", **chaos}
    return given


def runs(given):
    return call_json("run", given, "--seeds", "1..3", code=0)[1]["variants"][0]["runs"]


def has_notice(run):
    return any(notice["name"] == NOTICE for notice in run.get("notices", []))


class CombinedNodes(unittest.TestCase):
    def test_one_of_three_goes_down(self):
        for run in runs(combined()):
            self.assertGreater(run["counts"]["elections"], 0)
            self.assertFalse(has_notice(run))

    def test_a_budget_that_spares_all_of_them_is_reported(self):
        given = combined(budget={"controllersDown": 0})
        self.assertTrue(all(map(has_notice, runs(given))))
        for seeds in ("1..1", "1..2"):
            self.assertIn("controllersDown", call("run", given, "--seeds", seeds).stdout)


if __name__ == "__main__":
    main()
