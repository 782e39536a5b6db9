"""The group coordinators' writes while __consumer_offsets cannot replicate.

The coordinator of Kafka 3.9 appends with acks=all, so the leader refuses a write below
min.insync.replicas. The one of KIP-848 appends with acks=1, and waits for the high watermark.
"""

import itertools
import pathlib
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import EARLIEST, cause_names
from launcher import call, first_run, main

LEGACY: dict[str, dict] = {
    "zookeeper": {"controllers": {"mode": "zookeeper"}, "zookeeper": {"count": 1}},
    "kraft": {"controllers": {"count": 1}}}
GROUP = {"type": "consumer-group", "config": EARLIEST}
CONSUMERS = {
    "auto": GROUP,
    "async": {**GROUP, "commit": "async"},
    "sync": {**GROUP, "commit": "sync"},
    "librdkafka": {"type": "consumer-group", "librdkafkaConfig": EARLIEST},
    "transform": {"type": "transform", "to": "invoices", "consumerConfig": EARLIEST},
}
REFUSAL = "__consumer_offsets-0: rejects an acks=all write"
FOLLOWER_STOPS = {"at": "15s", "do": "shutdown", "target": "broker:2", "for": "25s"}


def scenario(consumer, kafka="3.9", cluster=LEGACY["kraft"], steps=(FOLLOWER_STOPS,)):
    def topic(*brokers, **config):
        return {"assignment": {"0": brokers}, "config": {"min.insync.replicas": len(brokers),
                                                         **config}}

    compact = {"cleanup.policy": "compact"}
    return {
        "version": 1, "name": "case", "run": {"kafka": kafka, "seed": 1, "duration": "50s"},
        "cluster": {"brokers": {"count": 3}, **cluster},
        "topics": {"orders": topic(1), "invoices": topic(1),
                   "__consumer_offsets": topic(1, 2, **compact),
                   "__transaction_state": topic(1, **compact)},
        "workloads": {
            "shop": {"type": "producer", "topic": "orders", "rate": "5/s", "start": "5s"},
            "billing": {"group": "billing", "topics": ["orders"], "start": "5s", **consumer}},
        "timeline": list(steps)}


def story(case):
    return call("run", case, "--story", "--from", "16s", "--to", "39s", code=0).stdout


class CommitsBelowMinIsr(unittest.TestCase):
    def test_the_legacy_coordinator_refuses_commits_before_it_appends_them(self):
        for (mode, cluster), (name, consumer) in itertools.product(LEGACY.items(),
                                                                   CONSUMERS.items()):
            with self.subTest(mode=mode, consumer=name):
                self.assertIn(REFUSAL, story(scenario(consumer, cluster=cluster)))

    def test_members_join_and_leave_the_legacy_coordinator_during_the_outage(self):
        for lifetime in {"start": "20s"}, {"stop": "20s"}:
            with self.subTest(lifetime):
                self.assertIn(REFUSAL, story(scenario({**GROUP, **lifetime})))

    def test_the_legacy_coordinator_reports_a_replication_timeout_by_request(self):
        stall = {"at": "15s", "do": "partition", "between": ["broker:1", "broker:2"], "for": "9s"}
        for error, consumer in (("failed: REQUEST_TIMED_OUT", CONSUMERS["sync"]),
                                ("REBALANCE_IN_PROGRESS", {**GROUP, "start": "15s"})):
            with self.subTest(error):
                self.assertIn(error, story(scenario(consumer, steps=[stall])))
                self.assertNotIn(error, story(scenario(consumer, "4.4", steps=[stall])))

    def test_a_run_reports_where_the_legacy_coordinator_follows_kafka_4(self):
        def differences(case, code):
            found = first_run(case, code=code)["notices"]
            return [notice["about"] for notice in found if notice["name"] == "model-differs"]

        stall = {"at": "15s", "do": "partition", "between": ["broker:1", "broker:2"], "for": "9s"}
        delete = {"at": "16s", "do": "delete-group", "with": {"group": "billing"}}
        repeats = {"metrics": [{"metric": "group.records.repeated", "total": {"max": 1000}}]}
        self.assertEqual(differences(scenario(GROUP, steps=[stall]), 0), ["billing"])
        self.assertEqual(differences(scenario(GROUP, steps=[stall]) | {"expect": repeats}, 2),
                         ["billing"])
        self.assertEqual(
            differences(scenario(GROUP, "4.4", steps=[stall]) | {"expect": repeats}, 0), [])
        lags = {"never": [{"name": "lags",
                           "when": {"metric": "consumer.lag", "op": ">", "value": 10**6}}]}
        self.assertEqual(differences(scenario(GROUP, steps=[stall]) | {"expect": lags}, 2),
                         ["billing"])
        stopped = scenario({**GROUP, "stop": "10s"}, steps=[stall, delete])
        self.assertEqual(differences(stopped, (0, 2)), ["delete-group"])

    def test_the_new_coordinator_appends_them_and_can_reorder_them(self):
        enabled = {**LEGACY["kraft"],
                   "config": {"group.coordinator.rebalance.protocols": "classic,consumer"}}
        eager = CONSUMERS["async"]
        for case in (scenario(eager, "3.9", enabled), scenario(eager, "4.0"),
                     scenario(eager, "4.4")):
            with self.subTest(case["run"]["kafka"]):
                self.assertEqual(cause_names(first_run(case, code=1)), {"commits-in-order"})
                case["protocol"] = {"commits-in-order": "on"}
                self.assertNotIn(REFUSAL, story(case))


if __name__ == "__main__":
    main()
