"""`odradek risk`: what an architect asks before a decision, and how sure the answer is."""

from __future__ import annotations

import csv
import io
import os
import sys
import unittest

import cli_test
from cli_test import Case

# A leader dies with what only it has.
LOSSY = ("risk", "lossy.json", "-q")


class Risk(Case):
    def test_acks_1_loses_what_acks_all_keeps(self):
        rows = self.loads(0, *LOSSY, "--seeds", "10", "--try", "acks=1,all",
                          "--format", "json")["configurations"]
        risky, safe = rows
        self.assertEqual((risky["settings"], safe["settings"]), ({"acks": "1"}, {"acks": "all"}))
        self.assertGreater(risky["loss"]["runs"], safe["loss"]["runs"])
        self.exits(1, *risky["loss"]["repeat"].split()[1:], "-q")

    def test_what_was_never_seen_has_a_bound_that_more_runs_lower(self):
        def high(seeds):
            return self.loads(0, "risk", "quiet.json", "-q", "--set", "/chaos/faults=[]", "--seeds",
                              seeds, "--try", "acks=all", "--format",
                              "json")["configurations"][0]["loss"]["high"]

        # Clopper and Pearson: 1 - 0.025^(1/n).
        self.assertAlmostEqual(high("10"), 0.3085, 3)
        self.assertAlmostEqual(high("20"), 0.1684, 3)

    def test_the_answer_comes_first_and_fits_a_screen(self):
        text = self.exits(0, *LOSSY, "--seeds", "3").stdout
        lines = text.splitlines()
        self.assertIn("baseline", lines[0])
        self.assertIn("3 runs", lines[2])
        self.assertLessEqual(len(lines), 40)
        for line in lines:
            if "odradek run" not in line:
                self.assertLessEqual(len(line), 100, line)

    def test_a_file_without_faults_gets_some_and_the_answer_says_so(self):
        text = self.exits(0, "risk", "quiet.json", "-q", "--seeds", "2", "--try", "acks=all").stdout
        self.assertIn("moderate", text)

    def test_a_spreadsheet_gets_a_line_for_each_configuration(self):
        text = self.exits(0, *LOSSY, "--seeds", "2", "--try", "acks=1,all", "--format",
                          "csv").stdout
        rows = list(csv.DictReader(io.StringIO(text)))
        self.assertEqual([row["configuration"] for row in rows], ["acks=1", "acks=all"])
        self.assertEqual(rows[0]["runs"], "2")


if __name__ == "__main__":
    cli_test.PROGRAM = os.path.abspath(sys.argv.pop(1))
    unittest.main()
