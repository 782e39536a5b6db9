"""Verdicts in situations where a failure can look healthy, or a healthy run can look stuck."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, call, first_run, main, overrides


def run(name):
    return first_run(ROOT / f"tests/verdicts/stalls/{name}.json")


def exit_code(example, settings, *options):
    return call("run", example, *overrides(settings), *options).returncode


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

    def test_a_lookup_from_a_stale_log_start_offset_has_a_cause(self):
        [violation] = run("stale-log-start-lookup")["violations"]
        self.assertEqual(violation["cause"]["name"], "log-start-written-at-once")

    def test_directory_bounds_cover_the_whole_run_and_need_valid_labels(self):
        source: dict = {"metric": "directory.replicas",
                        "labels": {"broker": "1", "directory": "0"}}
        for bound, code in (
            ({**source, "last": {"max": 0}}, 0),
            ({**source, "max": {"max": 0}}, 1),
            ({"metric": "directory.moves", "window": ["30s", "35s"], "total": {"min": 1}}, 1),
            ({**source, "labels": {"topic": "orders", "partition": "9"}, "last": {"max": 0}}, 65),
        ):
            with self.subTest(bound):
                self.assertEqual(exit_code("move-replica", {"/expect/metrics": [bound]}), code)

    def test_only_a_lenient_run_ignores_tiered_storage_with_zookeeper(self):
        tiered = {"/cluster/config/remote.log.storage.system.enable": True}
        self.assertEqual(exit_code("move-with-zookeeper", tiered), 65)
        self.assertEqual(exit_code("move-with-zookeeper", tiered, "--lenient-config"), 0)


if __name__ == "__main__":
    main()
