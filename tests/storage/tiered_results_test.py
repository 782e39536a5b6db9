"""Verdicts, record accounting and result tables of tiered runs."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import SCENARIOS, first_run, main, overrides

STEADY = "measured/tiered-steady-state"
TOPIC = "/topics/orders/config/"


def run(name, changes=None, options=()):
    return first_run(SCENARIOS / f"tiered/{name}.json", *options, *overrides(changes or {}))


def exhibit(name, changes=None):
    return run(f"found/{name}", changes, ["--exhibit", name])


def timeline(name):
    return json.loads((SCENARIOS / f"tiered/found/{name}.json").read_text())["timeline"]


def step(at, action, **parameters):
    return {"at": f"{at}s", "do": action, "with": {"topic": "orders", **parameters}}


def account(result):
    return {state: count for state, count in result["records"].items() if count and state != "sent"}


def causes(result):
    return {one["name"]: one.get("cause", {}).get("name") for one in result["violations"]}


class Accounting(unittest.TestCase):
    def test_intended_removals_are_not_losses(self):
        disable = {"remote.storage.enable": False, "remote.log.delete.on.disable": True}
        for action, expected in [
            (step(14, "config", set={"retention.bytes": 5 << 20}),
             {"inLog": 550, "removedByRetention": 500}),
            (step(14, "config", set={"retention.ms": 1000}), {"removedByRetention": 1050}),
            (step(14, "delete-records", offset=250), {"inLog": 800, "removedByOperator": 250}),
            (step(14, "config", set=disable), {"inLog": 350, "removedByOperator": 700}),
            (step(14, "delete-topic"), {"removedByOperator": 1050}),
        ]:
            with self.subTest(action):
                # The new leader has never had the remote records on its disk.
                move = {"partitions": [{"topic": "orders", "partition": 0, "replicas": [1]}]}
                steps = [{"at": "11s", "do": "reassign", "with": move}, action]
                result = run(STEADY, {"/timeline": steps, "/expect": {}})
                self.assertEqual((account(result), result["violations"]), (expected, []))

    def test_each_bug_loses_exactly_its_records_and_is_named(self):
        for name, invariant, lost, kept in [
            ("half-built-replica-leads", "tiered-replica-state", 300, 250),
            ("reenabled-tiering-leaves-gap", "remote-read-correct", 500, 250),
            ("remote-offset-survives-truncation", "remote-offset-covered", 850, 300),
            ("truncation-forgets-remote-log", "tiered-log-start", 350, 120),
        ]:
            with self.subTest(name):
                result = exhibit(name)
                self.assertEqual(account(result), {"lost": lost, "inLog": kept})
                self.assertEqual(causes(result)[invariant], name)
                self.assertNotIn(None, causes(result).values())

    def test_a_later_deletion_does_not_hide_a_loss(self):
        name = "reenabled-tiering-leaves-gap"
        for action in [step(34, "delete-records", offset=600), step(34, "delete-topic"),
                       step(34, "config", set={"retention.ms": 1000})]:
            with self.subTest(action):
                result = exhibit(name, {"/timeline": [*timeline(name), action]})
                self.assertEqual(result["records"]["lost"], 500)

    def test_a_leader_without_epochs_cannot_find_remote_records(self):
        name = "half-built-replica-leads"
        steps = [*timeline(name)[:-2], {"at": "55s", "do": "reset-offsets", "with": {
            "group": "g", "topics": ["orders"], "byDuration": "50s"}}]
        result = exhibit(name, {
            "/timeline": steps,
            "/workloads/audit": {"type": "consumer-group", "group": "g", "topics": ["orders"],
                                 "stop": "20s"},
        })
        self.assertEqual(account(result), {"lost": 300, "inLog": 250, "unreadable": 200})
        self.assertEqual(causes(result)["tiered-offset-lookup"], name)

    def test_expired_metadata_loses_the_remote_records(self):
        result = run(STEADY, {
            "/run/duration": "40s",
            "/timeline": [
                step(13, "config", topic="__remote_log_metadata", set={"retention.ms": 1000}),
                {"at": "20s", "do": "clean-restart", "target": ["broker:2", "broker:3"]}],
        })
        self.assertEqual(account(result), {"lost": 700, "inLog": 350})
        self.assertEqual(causes(result)["lost-write"], "remote-metadata-lost")


class Results(unittest.TestCase):
    def test_an_outage_explains_the_local_segments(self):
        tables = run("measured/tiered-store-outage", options=["--until", "17s"])["tieredStorage"]
        self.assertEqual(
            [(row["firstOffset"], row["lastOffset"], row["reason"])
             for row in tables["localSegments"] if row["broker"] == 1],
            [(300, 699, "the last upload failed"), (700, 749, "active segment")])

    def test_the_backlog_and_the_rebuild_are_measured(self):
        tables = run("measured/tiered-store-outage")["tieredStorage"]
        self.assertEqual(tables["partitions"][0]["peakCopyLagBytes"], 4 * 1047200)
        self.assertLess(tables["partitions"][0]["catchUpNs"], 2e9)
        self.assertAlmostEqual(tables["rebuilds"][0]["inSyncAfterNs"], 8e9, delta=1e9)

    def test_the_estimated_outage_is_the_one_that_fills_the_disk(self):
        def with_outage(seconds):
            return run(STEADY, {
                "/run/duration": "90s",
                "/storage": {"default": {"capacity": "50MiB"}},
                TOPIC + "file.delete.delay.ms": 0,
                "/workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "5/s",
                                        "value": {"size": 200000}}},
                "/timeline": [{"at": "20s", "do": "remote-store", "for": f"{seconds:.0f}s",
                               "with": {"outage": True}}],
                "/expect": {},
            })

        estimate = with_outage(1)["tieredStorage"]["disks"][0]["toleratedOutageNs"] / 1e9
        self.assertEqual(with_outage(estimate)["counts"]["processHalts"], 0)
        self.assertGreater(with_outage(estimate * 1.2)["counts"]["processHalts"], 0)

    def test_a_topic_without_uploads_gets_a_notice(self):
        for change, reason in [({TOPIC + "segment.bytes": 1 << 30}, "no segment was closed"),
                               ({"/cluster/remoteStore/errors": 1}, "the last upload failed")]:
            notices = {one["name"]: one["what"] for one in run(STEADY, change)["notices"]}
            self.assertIn(reason, notices["nothing-uploaded"])

    def test_a_backlog_that_is_not_checked_gets_a_notice(self):
        for bandwidth, expected in [("100KB/s", ["tiering-unfinished"]), ("100MB/s", [])]:
            result = run(STEADY, {"/cluster/remoteStore/bandwidth": bandwidth, "/expect": {},
                                  "/run/maxSettleExtension": "0s"})
            self.assertEqual([one["name"] for one in result.get("notices", [])], expected)


if __name__ == "__main__":
    main()
