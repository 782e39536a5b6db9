#!/usr/bin/env python3
"""Checks the verdicts and result tables of share groups."""

import sys
import unittest
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import SCENARIOS, first_run, main


def run(name: str, *changes: str) -> Any:
    path = next(SCENARIOS.glob(f"share/**/share-{name}.json"))
    return first_run(path, *(f"--set={change}" for change in ("/expect={}", *changes)))


def records(result: Any) -> list[tuple[int, int, str, int]]:
    rows = result["shareGroups"]["records"]
    return [
        (row["firstOffset"], row["lastOffset"], row["state"], row["deliveries"]) for row in rows
    ]


def violations(result: Any) -> list[tuple[str, int, str]]:
    return [
        (each["name"], each["count"], each.get("cause", {}).get("name"))
        for each in result["violations"]
        if each["name"].startswith("share-")
    ]


class ShareResults(unittest.TestCase):
    def test_redeliveries_have_reasons(self) -> None:
        for name, expected in {
            "leader-killed": {"released": 5, "leader-changed": 15},
            "consumer-killed": {"session-ended": 10},
            "consumer-stalls": {"lock-expired": 10},
        }.items():
            rows = run(name)["shareGroups"]["redeliveries"]
            self.assertEqual({row["reason"]: row["deliveries"] for row in rows}, expected)

    def test_failover_before_the_first_write_skips_records_with_no_lag(self) -> None:
        result = run("start-lost-in-failover", "/workloads/first/rules/0/offsets=0-9")
        self.assertEqual(
            records(result), [(0, 9, "skipped", 1), (10, 19, "skipped", 0), (20, 20, "accepted", 1)]
        )
        self.assertEqual(result["shareGroups"]["partitions"][0]["lag"], 0)
        self.assertEqual(
            violations(result), [("share-record-skipped", 20, "share-start-persisted")]
        )

    def test_new_records_at_truncated_offsets_are_skipped(self) -> None:
        result = run("truncation-resets-start", "/timeline/0/for=20s")
        self.assertEqual(
            records(result),
            [(0, 9, "accepted", 1), (10, 99, "skipped", 0), (100, 119, "accepted", 1)],
        )
        self.assertEqual(
            violations(result), [("share-record-skipped", 90, "share-truncation-resets-start")]
        )

    def test_poison_record_is_given_up_alone(self) -> None:
        result = run("first-member", '/workloads/first/rules=[{"offsets": 4, "do": "crash"}]')
        self.assertEqual(
            [row for row in records(result) if row[2] != "accepted"], [(4, 4, "exhausted", 5)]
        )

    def test_work_that_outlasts_every_lock_exhausts_healthy_records(self) -> None:
        result = run(
            "first-member",
            "/workloads/first/processing=31s",
            "/workloads/jobs/records=1",
            "/run/duration=180s",
        )
        self.assertEqual(records(result), [(0, 0, "exhausted", 5)])
        self.assertEqual(result["shareGroups"]["groups"][0]["exhaustedWithoutFailure"], 1)

    def test_close_does_not_accept_implicitly(self) -> None:
        implicit = ("/workloads/first/config={}", "/workloads/first/commit=none")
        self.assertEqual(records(run("first-member", *implicit)), [(0, 9, "accepted", 1)])
        closed = run("first-member", *implicit, "/workloads/first/polls=1")
        self.assertEqual(records(closed), [(0, 9, "unfinished", 1)])

    def test_group_that_starts_after_all_records_is_inconclusive(self) -> None:
        result = run("first-member", "/groups={}")
        self.assertEqual(records(result), [(0, 9, "before-start", 0)])
        self.assertEqual(result["outcome"], "inconclusive")

    def test_stalled_group_never_passes(self) -> None:
        stalled = ("aborted-moves-start", "/workloads/source/records=3099")
        short = (*stalled, "/run/settle=5s")
        self.assertEqual(run(*short)["outcome"], "violated")
        self.assertEqual(run(*short, "/run/maxSettleExtension=0s")["outcome"], "inconclusive")
        self.assertEqual(
            violations(run(*stalled, "/run/duration=70s", "/workloads/second/stop=65s")),
            [("share-group-drains", 10, "share-aborted-moves-start")],
        )


if __name__ == "__main__":
    main()
