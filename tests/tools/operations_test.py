"""The operations of the guide: scaling, probes, networks, racks and deciding settings."""

import re
import sys
import unittest
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call_json, first_run, main, overrides

ZOOKEEPER = {"/run/kafka": "3.9", "/cluster/controllers": {"mode": "zookeeper"}}


def run(example, changes=None, code=0):
    return first_run(example, *overrides(changes or {}), code=code)


def notices(result):
    return {notice["name"]: notice["what"] for notice in result["notices"]}


def causes(result):
    return {violation["cause"]["name"] for violation in result["violations"]}


def step(result):
    return result["scaling"]["steps"][0]


def replica_counts(result):
    return Counter(broker for each in result["partitions"] for broker in each["replicas"])


def slowest_write_s(result):
    return max(client["latencyUs"]["max"] for client in result["clients"]) / 1e6


class ScaleOut(unittest.TestCase):
    def test_the_generated_plan_is_even_and_uses_every_rack(self):
        for mode in ({}, ZOOKEEPER):
            result = run("add-broker", mode)
            self.assertEqual(replica_counts(result), dict.fromkeys(range(1, 7), 3))
            for partition in result["partitions"]:
                self.assertEqual({broker % 3 for broker in partition["replicas"]}, {0, 1, 2})
            self.assertEqual((step(result)["state"], step(result)["replicas"]), ("finished", 9))

    def test_the_throttle_decides_the_duration_also_beyond_the_end_of_the_run(self):
        for rate in (250_000, 2_000_000):
            done = step(run("add-broker", {"/timeline/0/with/throttle": f"{rate}B/s"}))
            self.assertAlmostEqual(done["copyNs"] / 1e9 * rate * 3 / done["copiedBytes"], 1,
                                   delta=0.35)

    def test_only_the_partitions_of_a_given_plan_move(self):
        plan = {"version": 1, "partitions": [
            {"topic": "orders", "partition": 2, "replicas": [4, 5, 6], "log_dirs": ["any"] * 3}]}
        result = run("add-broker", {"/timeline/0/with": plan})
        self.assertEqual(result["partitions"][2]["replicas"], [4, 5, 6])
        self.assertEqual(step(result)["partitions"], 1)

    def test_a_plan_that_kafka_rejects_is_no_pass(self):
        plan = {"partitions": [{"topic": "orders", "partition": 2, "replicas": [4, 5, 6]}]}
        result = run("add-broker", {"/timeline/0/with": plan, "/timeline/0/target": "broker:4"}, 2)
        self.assertIn("step-refused", notices(result))

    def test_spare_brokers_stay_down_under_chaos(self):
        result = run("add-broker", {"/timeline": [], "/expect": {}, "/chaos": {"faults": [
            {"every": "10s", "do": "crash", "target": "broker:*(1)", "for": "2s"}]}})
        self.assertEqual(set(replica_counts(result)), {1, 2, 3})

    def test_the_copy_survives_crashes(self):
        result = run("add-broker", {"/timeline": [
            {"at": "30s", "do": "add-broker", "with": {"throttle": "1MB/s"}},
            {"at": "35s", "do": "crash", "target": "broker:4", "for": "15s"},
            {"at": "40s", "do": "crash", "target": "controller:active", "for": "5s"}]})
        self.assertEqual(replica_counts(result), dict.fromkeys(range(1, 7), 3))


class Removal(unittest.TestCase):
    def test_a_safe_removal_keeps_every_replica(self):
        for mode in ({}, ZOOKEEPER):
            result = run("remove-broker", mode)
            self.assertEqual(set(replica_counts(result)), {1, 2, 3})
            self.assertEqual(replica_counts(result).total(), 14)

    def test_too_few_remaining_brokers_refuse_the_step_before_anything_moves(self):
        result = run("remove-broker", {"/timeline/0/target": ["broker:3", "broker:4"]}, 2)
        self.assertEqual((step(result)["state"], step(result)["stranded"]), ("refused", 4))
        self.assertEqual(result["partitions"][-1]["replicas"], [4, 1, 2])

    def test_a_forced_removal_fails_with_its_cause(self):
        result = run("remove-broker", {"/timeline/0/with": {"reassign": False, "force": True}}, 1)
        self.assertEqual((step(result)["stranded"], step(result)["offline"]), (4, 1))
        self.assertEqual(causes(result), {"broker-removed-with-replicas"})

    def test_an_unregistered_broker_does_not_return_in_the_settle_phase(self):
        result = run("remove-broker", {"/timeline": [
            {"at": "25s", "do": "shutdown", "target": "broker:4"},
            {"at": "40s", "do": "unregister-broker", "with": {"broker": 4}}]}, 1)
        self.assertEqual(causes(result), {"broker-removed-with-replicas"})


class Probes(unittest.TestCase):
    def test_a_startup_probe_ends_the_restart_loop(self):
        self.assertEqual(causes(run("probe-during-recovery", {"/expect": {}}, 1)),
                         {"probe-restart-loop"})
        result = run("probe-during-recovery",
                     {"/expect": {}, "/cluster/supervisor/startupProbe": {"failureThreshold": 30}})
        self.assertNotIn("probe-failed", notices(result))

    def test_only_a_request_detects_a_paused_broker(self):
        for check in ("port", "request"):
            result = run("unreachable-address", {
                "/cluster/supervisor": {"livenessProbe": {"check": check, "period": "5s"}},
                "/timeline": [{"at": "10s", "do": "pause", "target": "broker:2", "for": "25s"}]})
            self.assertEqual("probe-failed" in notices(result), check == "request")


class Network(unittest.TestCase):
    def test_a_silent_drop_costs_a_request_timeout(self):
        result = run("idle-connections")
        self.assertIn("idle-connection-dropped", notices(result))
        self.assertGreater(slowest_write_s(result), 30)

    def test_a_reset_or_a_shorter_idle_time_on_either_side_avoids_the_wait(self):
        for change in ({"/network/loadBalancer/reset": True},
                       {"/workloads/reporter/config": {"connections.max.idle.ms": 180_000}},
                       {"/cluster/config": {"connections.max.idle.ms": 180_000}}):
            with self.subTest(change):
                self.assertLess(slowest_write_s(run("idle-connections", change)), 2)

    def test_an_unreachable_address_blocks_only_new_connections(self):
        for failure in ("timeout", "refused", "unresolved"):
            result = run("unreachable-address", {"/timeline/1/with/failure": failure})
            self.assertGreater(slowest_write_s(result), 25)
        result = run("unreachable-address", {"/timeline/0": {"at": "1s", "do": "snapshot"}})
        self.assertLess(slowest_write_s(result), 1)

    def test_fetching_from_followers_removes_the_consumers_traffic_between_racks(self):
        _, table = call_json("tune", "cross-rack-traffic", "--try", "client.rack=,b", code=0)
        leader, follower = (row["crossRackBytes"] for row in table["rows"])
        written = 3000 * 10_000
        for purpose, share in {"producing": 2 / 3, "replication": 2, "consuming": 2 / 3}.items():
            self.assertAlmostEqual(leader[purpose] / written, share, delta=share / 10)
        self.assertLess(follower["consuming"], written / 100)


class DecidingSettings(unittest.TestCase):
    def assert_named(self, example, notice, setting, remedy):
        """The example has the notice, and loses it with the remedy. Returns the second run."""
        self.assertIn(setting, notices(run(example))[notice])
        result = run(example, {"/expect": {}} | remedy)
        self.assertNotIn(notice, notices(result))
        return result

    def test_retention(self):
        key = "log.retention.check.interval.ms"
        result = self.assert_named("purge-a-topic", "retention-not-applied", key,
                                   {"/cluster/config": {key: 10_000}})
        self.assertIn("retention.ms", notices(result)["records-deleted"])

    def test_compaction(self):
        result = self.assert_named("compaction-waits", "compaction-pending", "segment.ms",
                                   {"/topics/prices/config/segment.ms": 30_000})
        self.assertIn("records-compacted", notices(result))

    def test_record_size(self):
        self.assert_named("large-records", "records-rejected", "max.message.bytes",
                          {"/topics/uploads/config": {"max.message.bytes": 5_000_000}})

    def test_a_rejection_names_the_limit_that_applied_at_the_time(self):
        change = {"topic": "uploads", "set": {"max.message.bytes": 5_000_000}}
        result = run("large-records", {
            "/topics/uploads/config": {"max.message.bytes": 1_500_000},
            "/timeline": [{"at": "13s", "do": "config", "with": change}]})
        self.assertIn("max.message.bytes=1500000", notices(result)["records-rejected"])

    def test_the_estimated_disk_size_is_enough(self):
        size = re.search(r"about (\d+) MB", notices(run("disk-sizing"))["disk-too-small"])[1]
        for share, is_full in ((1, False), (0.8, True)):
            result = run("disk-sizing", {"/storage/default/capacity": f"{int(int(size) * share)}MB",
                                         "/run/duration": "8m", "/expect": {}}, int(is_full))
            self.assertEqual("disk-too-small" in notices(result), is_full)
            self.assertEqual(causes(result), {"disk-too-small"} if is_full else set())

    def test_a_slow_consumer(self):
        self.assert_named("slow-consumer", "consumer-too-slow", "add partitions",
                          {"/topics/orders/partitions": 6, "/workloads/billing/members": 3})
        _, table = call_json("tune", "slow-consumer", "--try", "linger.ms=5", code=0)
        self.assertIn("billing", table["rows"][0]["bottleneck"])


if __name__ == "__main__":
    main()
