"""The commands that run many seeds share their summary and the names of their options."""

import json
import tempfile
from pathlib import Path

from harness import Case, main

EXHIBIT = "truncation-high-watermark"
SWEEP = "sweep quiet.json"
RISK = "risk first-failure --try acks=1"


class Campaign(Case):
    def test_run_and_sweep_print_the_same_summary(self):
        for code, file in (1, "lossy.json"), (0, "variants.json"):
            with self.subTest(file):
                run = self.exits(code, "run", file, "--seeds", "1..9")
                sweep = self.exits(code, "sweep", file, "--seeds", "1..9", "--keep-going")
                self.assertEqual(run.stdout, sweep.stdout)

    def test_budget_is_an_alias_of_time_budget(self):
        for command in (SWEEP, "test quiet.json", "explore first-failure", "shrink first-failure",
                        "explain first-failure", f"museum tournament {EXHIBIT}"):
            for flag in "--time-budget", "--budget":
                with self.subTest(command, flag=flag):
                    done = self.exits(64, *command.split(), flag, "soon")
                    self.assertIn("--time-budget: ", done.stderr)

    def test_seed_is_a_range_of_one_seed(self):
        for command in SWEEP, RISK:
            with self.subTest(command):
                arguments = [*command.split(), "--format", "json"]
                self.assertEqual(self.loads(0, *arguments, "--seed", "7"),
                                 self.loads(0, *arguments, "--seeds", "7..7"))

    def test_seed_and_seeds_exclude_each_other(self):
        for command in SWEEP, RISK, f"museum run {EXHIBIT}":
            with self.subTest(command):
                done = self.exits(64, *command.split(), "--seed", "7", "--seeds", "2")
                self.assertIn("cannot be used together", done.stderr)

    def test_shrink_accepts_out(self):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "small.json")
            self.exits(0, "shrink", "first-failure", "--as-it-was", "--out", file)
            self.assertIn("timeline", json.loads(file.read_text()))


if __name__ == "__main__":
    main()
