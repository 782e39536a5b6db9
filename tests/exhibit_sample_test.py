"""Runs a sample of the bug reproductions (exhibits), using only the commands of odradek-base.

`odradek museum run --all` checks every exhibit.
"""

import json
import unittest

from launcher import ROOT, VERDICTS, main, odradek

STRIDE = 12
SEEDS = 20  # The museum's default.


def switch_exhibits():
    """Yields each exhibit that changes a protocol switch in a small scenario, and its first seed.

    These scenarios also run as tests of their own, which shows that they pass with the fix.
    """
    for folder in ("replication", "kraft", "groups", "transactions", "producer", "storage"):
        for path in sorted((ROOT / "scenarios" / folder).glob("*.json")):
            exhibit = json.loads(path.read_text()).get("exhibit", {})
            if "switch" in exhibit and not {"name", "value", "seeds"} & exhibit.keys():
                yield exhibit, json.loads(path.read_text())["run"].get("seed", 1)


def failures(name, seed):
    done = odradek("run", "--exhibit", name, "--seed", seed, "--format", "json", code=VERDICTS)
    runs = [run for variant in json.loads(done.stdout)["variants"] for run in variant["runs"]]
    return ({one["name"] for run in runs for one in run["violations"] if not one["expected"]}
            | {one["name"] for run in runs for one in run["expectations"] if not one["held"]})


class ExhibitSample(unittest.TestCase):
    def test_each_bug_is_caught_by_its_check(self):
        sample = list(switch_exhibits())[::STRIDE]
        self.assertGreater(len(sample), 5)
        for exhibit, first in sample:
            name, checks = exhibit["switch"], exhibit["judge"]
            wanted = {checks} if isinstance(checks, str) else set(checks)
            with self.subTest(name):
                seeds = range(first, first + SEEDS)
                self.assertTrue(any(wanted & failures(name, seed) for seed in seeds), wanted)


if __name__ == "__main__":
    main()
