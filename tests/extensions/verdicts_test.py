"""Verdicts in situations where a failure can look healthy, or a healthy run can look stuck.

    verdicts_test.py PROGRAM
"""

import json
import pathlib
import subprocess
import sys
import unittest

PROGRAM = ""


def run(name):
    path = pathlib.Path(__file__).parent / "verdicts" / f"{name}.json"
    done = subprocess.run([PROGRAM, "run", path, "--format", "json"], capture_output=True,
                          check=False)
    return json.loads(done.stdout)["variants"][0]["runs"][0]


def names(entries):
    return {entry["name"] for entry in entries}


class Verdicts(unittest.TestCase):
    def test_a_stalled_group_fails_even_if_retention_deletes_its_backlog(self):
        self.assertEqual(names(run("stall-hidden-by-retention")["violations"]),
                         {"share-group-drains"})

    def test_a_bound_on_an_unknown_group_does_not_hold(self):
        result = run("misspelled-group")
        self.assertEqual((result["outcome"], result["violations"]), ("violated", []))

    def test_a_full_window_with_a_record_to_redeliver_is_no_stall(self):
        self.assertEqual(run("busy-member-full-window")["outcome"], "held")

    def test_records_before_the_start_of_a_deleted_group_are_no_lag(self):
        self.assertEqual(run("deleted-share-group")["outcome"], "held")

    def test_a_disk_that_has_filled_prevents_an_outage_estimate(self):
        summary = run("disk-fills-during-outage")["tieredStorage"]["summary"]
        self.assertIn("No outage estimate", " ".join(summary))

    def test_an_unfinished_move_may_keep_uploaded_segments(self):
        result = run("move-pauses-local-retention")
        self.assertEqual((result["outcome"], result["violations"]), ("inconclusive", []))

    def test_a_store_that_always_fails_is_reported(self):
        self.assertIn("tiering-unfinished", names(run("every-upload-fails")["notices"]))


if __name__ == "__main__":
    PROGRAM = sys.argv.pop(1)
    unittest.main()
