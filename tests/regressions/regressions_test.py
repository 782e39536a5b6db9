"""Each scenario here passes, and proves that it still reaches the state of its bug.

A change to the model can shift a run's timing, after which the scenario passes without testing
anything. In a condition, {"all": [A, {"not": B}]} means that A happens before B.
"""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

SCENARIOS = {path.stem: json.loads(path.read_text())
             for path in sorted(Path(__file__).resolve().parent.glob("*.json"))}


def conditions(run):
    return {one["name"]: one["held"] for one in run["expectations"]
            if one["kind"] in ("sometimes", "require")}


class Regressions(unittest.TestCase):
    def test_each_scenario_passes_and_reaches_its_state(self):
        self.assertTrue(SCENARIOS)
        for name, scenario in SCENARIOS.items():
            with self.subTest(name):
                reached = conditions(first_run(scenario, code=0))
                self.assertTrue(reached, "add expect.sometimes or expect.require")
                self.assertTrue(all(reached.values()), reached)

    def test_no_scenario_reaches_its_state_without_its_steps(self):
        for name, scenario in SCENARIOS.items():
            with self.subTest(name):
                self.assertIn(False, conditions(first_run({**scenario, "timeline": []})).values())


if __name__ == "__main__":
    main()
