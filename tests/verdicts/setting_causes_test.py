"""A group's skipped records are accounted for, and an unsafe setting is named as the cause."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, call_json, main, odradek

EARLIEST = {"auto.offset.reset": "earliest"}


def step(at, action, target, seconds):
    return {"at": f"{at}s", "do": action, "target": target, "for": f"{seconds}s"}


OUTAGE = step(12, "kill-client", "client:g", 20)
LAST_REPLICA = [step(14, "shutdown", "broker:[2-3]", 10), step(18, "power-loss", "broker:1", 2)]


def scenario(timeline, server=None, topic=None, config=None, **group):
    """Returns a safe cluster with one group, apart from the arguments."""
    return {
        "version": 1,
        "name": "case",
        "run": {"kafka": "4.4", "seed": 1, "duration": "45s", "settle": "60s"},
        "cluster": {"brokers": {"count": 3}, "config": {
            "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1,
            "min.insync.replicas": 2, **(server or {})}},
        "topics": {"t": {"assignment": {"0": [1, 2, 3]},
                         "config": {"min.insync.replicas": 2, **(topic or {})}}},
        "workloads": {
            "p": {"type": "producer", "topic": "t", "rate": "5/s", "start": "8s"},
            "g": {"type": "consumer-group", "group": "g", "topics": ["t"], "start": "2s",
                  "commit": "sync", "config": {"session.timeout.ms": 7000, **(config or {})},
                  **group}},
        "timeline": timeline,
    }


def run(given):
    return call_json("run", given)[1]["variants"][0]["runs"][0]


def causes(result, invariant=None):
    return {(each.get("cause", {}).get("category"), each.get("cause", {}).get("name"))
            for each in result["violations"] if invariant in (None, each["name"])}


class SkippedRecords(unittest.TestCase):
    def assert_skips(self, given, reason, cause=None):
        result = run(given)
        receipt = result["receipts"][0]
        skipped = receipt["acknowledged"] - receipt["account"]["processed"]
        self.assertEqual(receipt["account"]["skipped"], {reason: skipped})
        self.assertEqual(causes(result), {("setting", cause)} if cause else set())
        lost = sum(v["count"] for v in result["violations"] if v["name"] == "lost-processing")
        self.assertEqual(lost, skipped if cause else 0)
        self.assertEqual(result["groups"][0]["delivery"]["lost"], lost)

    def test_a_lost_commit(self):
        given = scenario([OUTAGE, *LAST_REPLICA], {"min.insync.replicas": 1})
        self.assert_skips(given, "lostCommit", "offsets-min-insync-replicas-1")
        self.assertEqual(run(scenario([OUTAGE, *LAST_REPLICA]))["violations"], [])

    def test_a_restart_before_the_first_commit(self):
        given = scenario([OUTAGE], config={"auto.commit.interval.ms": 30000}, commit="auto")
        self.assert_skips(given, "offsetReset", "offset-reset")

    def test_a_new_partition(self):
        growth = {"at": "15s", "do": "add-partitions", "with": {"topic": "t", "partitions": 2}}
        given = scenario([growth], config={"metadata.max.age.ms": 30000})
        given["workloads"]["p"] |= {"key": {"gen": "sequence", "cardinality": 7},
                                    "config": {"metadata.max.age.ms": 1000}}
        self.assert_skips(given, "offsetReset", "offset-reset")

    def test_an_expired_commit(self):
        given = scenario([step(12, "kill-client", "client:g", 90)], {
            "offsets.retention.minutes": 1, "offsets.retention.check.interval.ms": 5000})
        given["run"]["duration"] = "115s"
        self.assert_skips(given, "offsetReset", "offsets-retention-too-short")

    def test_retention_fails_only_a_group_that_had_started(self):
        short = ({"log.retention.check.interval.ms": 2000, "log.initial.task.delay.ms": 1000},
                 {"segment.ms": 2000, "retention.ms": 5000}, EARLIEST)
        self.assert_skips(scenario([OUTAGE], *short), "retention", "retention-too-short")
        self.assert_skips(scenario([], *short, start="30s"), "retention")

    def test_a_commit_before_processing(self):
        given = scenario([OUTAGE], pattern="at-most-once", processing="900ms")
        self.assert_skips(given, "earlyCommit", "commit-before-processing")

    def test_aborted_offsets_are_not_processed_twice(self):
        given = scenario([OUTAGE], config={**EARLIEST, "isolation.level": "read_committed"},
                         pattern="at-most-once")
        given["workloads"]["p"] |= {"config": {"transactional.id": "p"},
                                    "transactions": {"records": 3, "abort": 1}}
        self.assertEqual(run(given)["violations"], [])

    def test_intended_skips_pass(self):
        self.assert_skips(scenario([], start="20s"), "beforeStart")
        purge = {"at": "25s", "do": "delete-records", "with": {"topic": "t", "offset": 60}}
        self.assert_skips(scenario([OUTAGE, purge], config=EARLIEST), "deletion")

    def test_a_stopped_group_leaves_records_unread(self):
        receipt = run(scenario([], stop="20s"))["receipts"][0]
        self.assertEqual(receipt["account"], {
            "processed": receipt["received"], "skipped": {}, "unread": receipt["missed"]["notYet"]})


class Settings(unittest.TestCase):
    def assert_setting(self, given, name):
        self.assertEqual(causes(run(given)), {("setting", name)})

    def test_a_lost_commit_fails_even_if_no_record_is_skipped(self):
        given = scenario([step(15, "power-loss", "coordinator:g", 2)],
                         {"offsets.topic.replication.factor": 1}, config=EARLIEST)
        self.assert_setting(given, "offsets-replication-factor-1")

    def test_too_few_replicas_in_each_controller_mode(self):
        for kafka, mode in (("4.4", "kraft"), ("3.9", "kraft"), ("3.9", "zookeeper")):
            for replicas, name in ([1], "replication-factor-1"), ([1, 2], "min-insync-replicas-1"):
                given = scenario(LAST_REPLICA, topic={"min.insync.replicas": 1})
                given["run"]["kafka"] = kafka
                given["cluster"]["controllers"] = {"mode": mode}
                given["topics"]["t"]["assignment"]["0"] = replicas
                del given["workloads"]["g"]
                with self.subTest(kafka=kafka, mode=mode, name=name):
                    self.assert_setting(given, name)

    def test_the_printed_remedy_for_a_minimum_isr_of_1_prevents_the_loss(self):
        timeline = [step(12, "isolate", "broker:2", 30), step(37, "power-loss", "broker:1", 2)]
        for kafka, mode in (("4.4", "kraft"), ("3.9", "kraft"), ("3.9", "zookeeper")):
            given = scenario(timeline, topic={"min.insync.replicas": 1})
            given["run"]["kafka"] = kafka
            given["cluster"]["controllers"] = {"mode": mode}
            given["topics"]["t"]["assignment"]["0"] = [1, 2]
            del given["workloads"]["g"]
            config = given["topics"]["t"]["config"]
            with self.subTest(kafka=kafka, mode=mode):
                (summary,) = {each["cause"]["summary"] for each in run(given)["violations"]}
                self.assertIn("Set min.insync.replicas to 2.", summary)
                config["min.insync.replicas"] = 2
                if "flush.messages=1" in summary:
                    self.assertEqual(causes(run(given)), {("design", "data-lost-on-disk")})
                    config["flush.messages"] = 1
                self.assertEqual(causes(run(given)), set())

    def test_read_uncommitted_after_a_pipeline(self):
        given = scenario([], config=EARLIEST, topics=["u"])
        given["topics"]["u"] = {"replicationFactor": 3}
        given["workloads"]["x"] = {"type": "transform", "group": "x", "topics": ["t"], "to": "u",
                                   "abort": 0.2, "consumerConfig": EARLIEST,
                                   "producerConfig": {"linger.ms": 0}}
        self.assert_setting(given, "read-uncommitted")
        given["workloads"]["g"]["config"]["isolation.level"] = "read_committed"
        self.assertEqual(run(given)["violations"], [])

    def test_producers_that_share_a_transactional_id(self):
        given = scenario([])
        producer: dict = {**given["workloads"]["p"], "config": {"transactional.id": "same"},
                    "rate": "1/s", "transactions": {"records": 100, "within": "500ms"}}
        given["workloads"] = {"p": producer, "q": {**producer, "start": "12300ms"}}
        self.assert_setting(given, "shared-transactional-id")


class OtherCauses(unittest.TestCase):
    def test_a_half_built_replica_that_restarts(self):
        path = next(ROOT.glob("scenarios/**/half-built-replica-leads.json"))
        given = json.loads(path.read_text())
        given["timeline"][0]["at"] = given.pop("exhibit")["value"]
        given["topics"]["orders"]["assignment"]["0"] = [2, 1, 3]
        given["cluster"]["config"] |= {
            "broker.session.timeout.ms": 3000, "broker.heartbeat.interval.ms": 500,
            "replica.high.watermark.checkpoint.interval.ms": 60000}
        given["cluster"]["nodeConfig"] = {"broker:2": {"log.retention.check.interval.ms": 300000}}
        given["timeline"][1]["with"]["partitions"][0]["replicas"] = [1, 2, 3]
        given["timeline"] += [step(18, "shutdown", "broker:3", 9), step(31, "crash", "broker:3", 8)]
        self.assertEqual(causes(run(given)), {("known-bug", "half-built-replica-leads")})

    def test_share_consumers_that_lose_their_group_before_their_first_fetch(self):
        given = scenario([step(5, "power-loss", "brokers", 1)],
                         {"share.coordinator.state.topic.num.partitions": 1})
        given["groups"] = {"g": {"config": {"share.auto.offset.reset": "earliest"}}}
        given["workloads"]["g"] = {"type": "share-group", "group": "g", "topics": ["t"],
                                   "start": "3s"}
        self.assertEqual(causes(run(given), "share-group-drains"),
                         {("design", "missing-group-is-fatal")})

    def test_a_gap_in_a_compacted_log(self):
        slow = {**step(11, "disk", "broker:1", 5), "with": {"fsync": "3s"}}
        given = scenario([slow, step(15.05, "power-loss", "broker:1", 15)],
                         {"leader.imbalance.check.interval.seconds": 20},
                         {"cleanup.policy": "compact", "segment.ms": 2000})
        given["storage"] = {"default": {"powerLoss": "lose-random-unsynced"}}
        given["workloads"] = {
            "p": {**given["workloads"]["p"], "key": {"gen": "sequence", "cardinality": 1000}}}
        runs = call_json("run", given, "--seeds", "1..6", "--jobs", "1")[1]["variants"][0]["runs"]
        self.assertEqual(set().union(*map(causes, runs)),
                         {("known-bug", "recovery-stops-at-a-gap")})

    def test_a_stray_replica_and_an_empty_zookeeper(self):
        stray = [step(10, "crash", "broker:3", 32), *(
            {"at": at, "do": action, "with": arguments} for at, action, arguments in (
                ("12s", "reassign",
                 {"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}),
                ("35s", "delete-topic", {"topic": "t"}),
                ("44s", "create-topic", {"topic": "t", "assignment": {"0": [1, 2, 3]}})))]
        wipe = [step(10, "shutdown", "brokers", 30), step(30, "disk-wipe", "zookeepers", 2)]
        for name, timeline in ("stray-replica-blocks-topic", stray), ("zookeeper-data-lost", wipe):
            given = scenario(timeline, {"auto.create.topics.enable": False})
            given["run"]["kafka"] = "3.9"
            given["cluster"]["controllers"] = {"mode": "zookeeper"}
            del given["workloads"]["g"]
            self.assertEqual(causes(run(given)), {("design", name)})

    def test_a_metadata_quorum_that_loses_its_disks(self):
        for kraft_version in 0, 1:
            given = scenario([step(15, "disk-wipe", "controllers", 5)])
            given["cluster"] |= {"controllers": {"count": 3},
                                 "features": {"kraft.version": kraft_version}}
            self.assertEqual(causes(run(given)), {("design", "metadata-quorum-data-lost")})

    def test_a_failed_snapshot_flush_is_no_clean_shutdown(self):
        done = odradek("run", "--exhibit", "clean-marker-needs-flushed-logs", "--with-fix",
                       "--seeds", "10..16", "--jobs", "1", "--format", "json")
        for result in json.loads(done.stdout)["variants"][0]["runs"]:
            self.assertEqual(result["violations"], [])


if __name__ == "__main__":
    main()
