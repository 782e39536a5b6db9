"""`sweep` and `explore` cover availability, operations and small ZooKeeper clusters."""

import json
import os
import tempfile
import unittest
from pathlib import Path

from gate_test import gate, generated, with_seeds
from kafka_rules_test import GROUP, PRODUCER, TRANSACTIONAL, scenario, step, with_zookeeper

# isort: split
from launcher import call, call_json, first_run, main, odradek

METRIC = "partition.single-failure.time"
KNOWN_BUGS = {"allow": [{"cause": "known-kafka-bugs", "because": "not the subject"}]}
ONE_CRASH = ("--faults", 1, "--kinds", "crash")
ONE_POWER_LOSS = ("--faults", 1, "--kinds", "power-loss")


def notices(run):
    return {one["name"] for one in run["notices"]}


def resolved(text):
    return json.loads(odradek("run", "-", "--print-resolved", input=text, code=0).stdout)


def plan(*replicas):
    return [{"topic": "t", "partition": 0, "replicas": replicas}]


class Availability(unittest.TestCase):
    def test_a_minimum_isr_of_all_replicas_fails_both_commands(self):
        change = ("--set", "/topics/orders/config/min.insync.replicas=3")
        self.assertEqual(gate(with_seeds("1"), generated(), *change)[0], 1)
        code, result = gate(["explore", "cluster.json", *ONE_CRASH], generated(), *change)
        self.assertEqual(code, 1)
        self.assertEqual([(one["category"], one["remedy"]["change"])
                          for one in result["findings"] if one["fails"]],
                         [("bound", "min.insync.replicas=2")])

    def test_only_a_partition_without_a_spare_replica_exceeds_the_bound(self):
        for replicas, min_isr, code in ((3, 2, 0), (2, 1, 0), (3, 3, 1), (2, 2, 1), (1, 1, 1)):
            case = scenario(step(8, "shutdown", "broker:1", 20), step(9, "pause", "broker:2", 20),
                            topic={"assignment": {"0": [1, 2, 3][:replicas]},
                                   "config": {"min.insync.replicas": min_isr}})
            case["expect"] = {"metrics": [{"metric": METRIC, "max": {"max": "0s"}}]}
            with self.subTest(replicas=replicas, min_isr=min_isr):
                self.assertEqual(first_run(case, code=code)["violations"], [])

    def test_new_bounds_only_topics_with_three_replicas(self):
        def labels(options):
            bounds = resolved(generated(options))["expect"].get("metrics", [])
            return [one.get("labels") for one in bounds if one["metric"] == METRIC]

        self.assertEqual(labels(""), [None])
        self.assertEqual(labels("--brokers 2"), [])
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "server.properties")
            file.write_text("node.id=1\noffsets.topic.replication.factor=1\n")
            self.assertEqual(labels(f"--from {file} --brokers 3 --rf 3"), [{"topic": "orders"}])


class Operations(unittest.TestCase):
    def cluster(self, *steps):
        case = scenario(*steps, config={"min.insync.replicas": 2}, g=GROUP)
        case["cluster"].update(brokers={"count": 4, "racks": ["a", "b", "c", "a"], "spare": [4]},
                               controllers={"count": 3, "racks": ["a", "b", "c"]})
        return {**case, "expect": KNOWN_BUGS}

    def replacement(self):
        return self.cluster(step(10, "add-broker"), step(20, "decommission", "broker:1"))

    def test_explore_searches_both_sides_of_a_replacement(self):
        _, result = call_json("explore", self.replacement(), *ONE_POWER_LOSS, code=0)
        self.assertEqual([(one["afterOperations"], set(one["replicas"]), one["faultsCovered"])
                          for one in result["classes"]],
                         [(False, {1, 2, 3}, 1), (True, {2, 3, 4}, 1)])

    def test_explore_fails_a_plan_that_leaves_one_rack(self):
        case = self.cluster(step(10, "add-broker", partitions=plan(4, 1)))
        with tempfile.TemporaryDirectory() as out:
            _, result = call_json("explore", case, *ONE_POWER_LOSS, "--out", out, code=1)
            loss = next(one for one in result["findings"] if one["category"] == "loss")
            self.assertTrue(result["classes"][loss["classes"][0]]["afterOperations"])
            self.assertLessEqual({"broker:1", "broker:4"}, set(loss["faults"][0]["targets"]))
            self.assertGreater(first_run(loss["file"], code=1)["records"]["lost"], 0)

    def test_an_operation_that_does_not_complete_is_a_gap(self):
        for one in (step(10, "decommission", "broker:1"),
                    {"when": {"event": "PowerLost"}, "do": "add-broker"}):
            call("explore", self.cluster(one), *ONE_CRASH, code=2)

    def test_a_guided_search_aims_at_no_absent_broker(self):
        _, result = call_json("sweep", self.replacement(), "--strategy", "guided", "--seeds", 1,
                              "--runs", 15, code=0)
        self.assertEqual(result["searches"][0]["inconclusiveRuns"], 0)

    def test_a_plan_with_fewer_replicas_is_reported(self):
        for one, lowers in ((step(10, "decommission", "broker:3", partitions=plan(1)), True),
                            (step(10, "reassign", partitions=plan(1, 2)), True),
                            (step(10, "reassign", partitions=plan(3, 2, 1)), False)):
            self.assertEqual(
                "replication-factor-lowered" in notices(first_run(scenario(one), code=0)), lowers)


class SingleZooKeeperBroker(unittest.TestCase):
    def cluster(self, *steps, **workloads):
        config = {f"{topic}.{key}": value for topic in ("offsets.topic", "transaction.state.log")
                  for key, value in (("num.partitions", 50), ("replication.factor", 1))}
        case = with_zookeeper(scenario(*steps, seconds=90, topic={"replicationFactor": 1},
                                       config={**config, "transaction.state.log.min.isr": 1},
                                       **workloads))
        case["cluster"]["brokers"]["count"] = 1
        return {**case, "expect": dict(KNOWN_BUGS)}

    def test_a_key_keeps_its_partition_while_the_topic_is_partly_created(self):
        resets = {**step(10, "link", None, 15, reset=0.02), "between": ["brokers", "zookeepers"]}
        # The hash of "readers" is 28 modulo 50.
        workloads: dict = {
            "__consumer_offsets": {**GROUP, "group": "readers"},
            "__transaction_state": {**TRANSACTIONAL, "config": {"transactional.id": "readers"}}}
        for topic, workload in workloads.items():
            case = self.cluster(resets, step(60, "clean-restart", "broker:1"),
                                c={**workload, "start": "10s"})
            leads: dict = {"event": "BecameLeader", "where": {"topic": topic}}
            last = {**leads, "where": {"topic": topic, "partition": 49}}
            case["expect"]["sometimes"] = [{"name": "the last partition is missing", "when": {
                "all": [leads, {"event": "ProcessStarted", "where": {"broker": 1}},
                        {"not": last}]}}]
            runs = call_json("run", case, "--seeds", 20, code=0)[1]["variants"][0]["runs"]
            self.assertEqual({one["name"] for run in runs for one in run["partitions"]
                              if one["highWatermark"]}, {"t-0", f"{topic}-28"})

    def test_a_dead_member_expires_after_a_restart_of_the_broker(self):
        case = self.cluster(step(20, "kill-client", "client:g", 10),
                            step(21, "clean-restart", "broker:1"), g=GROUP)
        self.assertEqual(first_run(case, code=0)["settleExtensionNs"], 0)

    def test_the_preferred_replica_is_known_while_the_broker_starts(self):
        first_run(self.cluster(step(10, "crash", "broker:1", 1),
                               step(15, "crash", "preferred:t-0", 5)), code=0)

    def test_moderate_chaos_leaves_time_for_writes(self):
        case = {**self.cluster(), "chaos": {"profile": "moderate"}}
        runs = call_json("run", case, "--seeds", 10, code=0)[1]["variants"][0]["runs"]
        # Without faults, each run would write 425 records.
        self.assertGreater(sum(run["records"]["inLog"] for run in runs), 10 * 425 / 4)


class Commands(unittest.TestCase):
    def test_each_sweep_summary_has_the_command_for_real_kafka(self):
        def commands(seeds):
            lines = call("sweep", "first-failure", "--seeds", seeds, code=1).stdout.splitlines()
            return [line for line in lines if " --real " in line]

        self.assertEqual(commands(3), commands(1))

    def test_the_time_budget_ends_a_search_for_causes_without_a_pass(self):
        case = scenario(step(10, "disk-wipe", "broker:1", 5), seconds=120,
                        topic={"partitions": 900, "replicationFactor": 1},
                        p={**PRODUCER, "rate": "500/s",
                           "key": {"gen": "uniform", "cardinality": 9999}})
        case["expect"] = {"allow": [{"cause": "replication-factor-1", "because": "accepted"}]}
        start = os.times().children_user
        call("explore", case, "--time-budget", "2s", "--jobs", 1, code=2)
        # Unlike wall time, CPU time does not grow on a busy machine.
        self.assertLess(os.times().children_user - start, 3)


if __name__ == "__main__":
    main()
