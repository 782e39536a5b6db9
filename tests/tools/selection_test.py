"""`tools/test PATH` finds the tests of a path, and builds only their targets."""

import os
import runpy
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = os.environ.get("ODRADEK_BUILD", ROOT / "build/dev")
SCRIPT = ROOT / "tools/scripts/select_tests.py"


def select(output, selector):
    return subprocess.check_output([sys.executable, SCRIPT, output, BUILD, selector], text=True,
                                   stderr=subprocess.DEVNULL).split()


class Selection(unittest.TestCase):
    def test_a_path_selects_its_own_tests(self):
        for path, name in {
            "model/kafka/replica/fetch/fetch_manager.cpp": "model/kafka/replica",
            "model/kafka/group": "model/kafka/coordinator",
            "model/kafka/new_role": "model/cluster",
            "tools/cli/commands/sweep": "tools/sweep",
            "tests/model/check/laws_test.cpp": "model/check",
            "tests/serve/admin_test.py": "serve/admin",
            "scenarios/first-failure.json": "scenarios/first-failure.json",
        }.items():
            with self.subTest(path):
                self.assertEqual(select("names", "./" + path), [name])

    def test_a_path_without_tests_is_an_error(self):
        self.assertRaises(subprocess.CalledProcessError, select, "names", "./LICENSE")

    def test_the_quick_suites_need_only_the_base_program(self):
        targets = select("targets", "quick")
        self.assertIn("tools/odradek-base", targets)
        self.assertNotIn("tools/odradek", targets)

    def test_every_test_is_quick_slow_or_a_sweep(self):
        parts = [name for suite in ("quick", "slow", "sweeps") for name in select("names", suite)]
        self.assertCountEqual(parts, select("names", "all"))

    def test_the_table_names_existing_folders_and_tests(self):
        names = [Path(name) for name in select("names", "all")]
        for folder, groups in runpy.run_path(str(SCRIPT))["TESTS_OF"].items():
            self.assertTrue((ROOT / folder).exists(), folder)
            for group in groups:
                self.assertTrue(any(name.is_relative_to(group) for name in names), group)


if __name__ == "__main__":
    unittest.main()
