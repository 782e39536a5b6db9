"""The supervisor, Strimzi's rolling restart and librdkafka's partitioners, in whole runs."""

import collections
import ctypes
import ctypes.util
import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import VERDICTS, call, first_run, main

ZOOKEEPER = {"mode": "zookeeper"}


def step(at, action, target, seconds=None):
    lasts = {"for": f"{seconds}s"} if seconds else {}
    return {"at": f"{at}s", "do": action, "target": target} | lasts


def roll(target="all", at=10):
    return step(at, "rolling-restart", target) | {"with": {"policy": "strimzi"}}


def scenario(seconds, *steps, min_isr=2, **cluster):
    version = "3.9" if cluster.get("controllers") == ZOOKEEPER else "4.4"
    return {
        "version": 1,
        "name": "deployment",
        "run": {"kafka": version, "duration": f"{seconds}s", "settle": "25s"},
        "cluster": {"brokers": {"count": 3}} | cluster,
        "topics": {"t": {"replicationFactor": 3, "config": {"min.insync.replicas": min_isr}}},
        "workloads": {"p": {"type": "producer", "topic": "t", "rate": "1/s", "start": "3s"}},
        "timeline": steps,
    }


def output(content, command, *options):
    return call(command, content, *options, code=VERDICTS).stdout


def result(content):
    return first_run(content, "--check-reckoning")


def restarts(content):
    """Return the second and the server of each start, except for the cluster's own start."""
    found = re.findall(r"^ *(\d+)\.\d+ s +(\w+-\d+) +start$", output(content, "run", "--story"),
                       re.M)
    return [(int(second), server) for second, server in found if second != "0"]


class Supervisor(unittest.TestCase):
    def start_times(self, *steps, **supervisor):
        return [second for second, _ in restarts(scenario(70, *steps, supervisor=supervisor))]

    def test_the_delay_doubles_up_to_its_limit_and_is_reset_by_uptime(self):
        crashes = [step(at, "crash", "broker:1") for at in (5, 10, 20, 30, 60)]
        self.assertEqual(self.start_times(*crashes, backoff="3s", maxBackoff="8s",
                                          resetAfter="20s"), [6, 13, 26, 38, 61])

    def test_steps_keep_a_server_down(self):
        crash = step(5, "crash", "broker:1")
        for steps, start in (([step(5, "crash", "broker:1", 9)], 14),
                             ([step(5, "power-loss", "broker:1")], 70),
                             ([step(2, "shutdown", "broker:1"), crash], 70),
                             ([crash, step(5.5, "shutdown", "broker:1")], 70),
                             ([crash, step(5.5, "power-loss", "broker:1", 9)], 14)):
            with self.subTest(steps):
                self.assertEqual(self.start_times(*steps), [start])
        self.assertEqual(self.start_times(crash, restart=False), [70])

    def test_controllers_and_zookeeper_servers_are_restarted(self):
        for target, controllers in (("controller:0", {}), ("zk:0", ZOOKEEPER)):
            content = scenario(10, step(5, "crash", target), controllers=controllers, supervisor={})
            self.assertEqual([second for second, _ in restarts(content)], [6])

    def test_only_a_slow_shutdown_is_killed(self):
        restart = step(10, "clean-restart", "broker:1")
        supervisor = {"terminationGracePeriod": "8s"}
        quick = result(scenario(40, restart, supervisor=supervisor))
        self.assertEqual(quick["counts"]["processCrashes"], 0)
        slow = scenario(40, step(9, "isolate", "broker:1", 20), restart, supervisor=supervisor)
        self.assertEqual(restarts(slow), [(19, "broker-1")])
        self.assertIn("termination grace period of 8s", str(result(slow)["notices"]))

    def test_an_explanation_includes_the_supervisor(self):
        for action, line in (("crash", "is restarted by"), ("clean-restart", "is killed by")):
            sides = ["broker:1", ["broker:2", "controllers"]]
            cut = {"at": "5s", "do": "partition", "between": sides, "for": "5s"}
            content = scenario(30, cut, step(8, action, "broker:1"),
                               supervisor={"terminationGracePeriod": "1s"})
            content["topics"]["t"] = {"assignment": {"0": [1, 2]}}
            content["workloads"]["p"]["config"] = {"acks": 1}
            self.assertIn(f"broker-1: {line} the supervisor", output(content, "explain"))

    def test_a_controller_in_back_off_counts_against_the_chaos_budget(self):
        content = scenario(30, step(3, "crash", "controller:0"), step(5, "crash", "controller:0"),
                           controllers={"count": 3}, supervisor={"backoff": "1m"})
        fault = {"every": "5s", "do": "crash", "target": "controller:1", "for": "1s"}
        content["chaos"] = {"from": "6s", "faults": [fault], "budget": {"keepQuorum": True}}
        self.assertEqual(result(content)["counts"]["processCrashes"], 2)


class StrimziRoll(unittest.TestCase):
    def test_controllers_come_first_and_the_active_one_last(self):
        content = scenario(140, step(9, "resume", "controller:active"), roll(),
                           controllers={"count": 3})
        (active,) = re.findall(r"controller:active = (\S+)", output(content, "run", "--story"))
        times, servers = zip(*restarts(content))
        self.assertEqual(servers[2:], (active, "broker-1", "broker-2", "broker-3"))
        self.assertGreaterEqual(min(b - a for a, b in zip(times, times[1:])), 15)

    def test_every_kind_of_cluster_can_be_rolled(self):
        for controllers in ({"count": 1}, {"count": 2}, {"count": 3, "combined": True}, ZOOKEEPER):
            with self.subTest(controllers):
                run = result(scenario(140, roll(), controllers=controllers))
                self.assertEqual(run["outcome"], "held", run["notices"])

    def test_a_blocked_roll_is_inconclusive(self):
        for down, target, reason in (("broker:3", "broker:1", "min.insync.replicas=2"),
                                     ("controller:2", "controller:0", "caught-up voters"),
                                     ("broker:1", "brokers", "broker-1 is not ready")):
            with self.subTest(down):
                run = result(scenario(40, step(4, "shutdown", down), roll(target),
                                      controllers={"count": 3}))
                self.assertEqual(run["outcome"], "inconclusive")
                self.assertIn(reason, str(run["notices"]))

    def test_a_partition_without_a_spare_replica_does_not_block(self):
        self.assertEqual(result(scenario(40, roll("broker:1"), min_isr=3))["outcome"], "held")

    def test_a_failed_reconciliation_is_reported_and_repeated(self):
        content = scenario(280, step(4, "shutdown", "broker:3", 150), roll("broker:1"))
        self.assertIn(restarts(content)[-1][0], range(251, 256))
        self.assertIn("reconciliation-failed", str(result(content)["notices"]))

    def test_a_server_in_back_off_is_replaced_first(self):
        content = scenario(80, step(4, "crash", "broker:3"), step(6, "crash", "broker:3"),
                           roll("brokers"), supervisor={"backoff": "5m"})
        self.assertEqual(restarts(content)[1], (11, "broker-3"))

    def test_the_last_attempt_does_not_restart_a_recovering_broker(self):
        stall = {"when": {"event": "LogRecovered"}, "count": 1, "do": "isolate", "target": "there"}
        content = scenario(3200, step(5, "crash", "broker:1", 12), stall, roll("broker:1", at=30))
        content["workloads"]["p"]["records"] = 1
        self.assertIn("recovering its logs", str(result(content)["notices"]))

    def test_a_stuck_pod_with_the_current_revision_stops_the_roll(self):
        for target, new_revision, stops in (("brokers", False, True), ("broker:1", True, True),
                                            ("broker:1", False, False)):
            with self.subTest(target=target, new_revision=new_revision):
                restart = roll(target)
                restart["with"]["newRevision"] = new_revision
                content = scenario(40, step(4, "crash", "broker:3"), step(6, "crash", "broker:3"),
                                   restart, min_isr=1, supervisor={"backoff": "5m"})
                self.assertEqual("reconciliation-failed" in str(result(content)["notices"]), stops)
                self.assertEqual(any(10 <= at < 40 for at, _ in restarts(content)), not stops)


class Partitioners(unittest.TestCase):
    PARTITIONS = 37

    def spread(self, partitioner, **producer):
        """Return the number of records in each partition that got any."""
        content = scenario(6)
        content["topics"]["t"] = {"partitions": self.PARTITIONS}
        content["workloads"]["p"] |= {"rate": "100/s", "records": 60, "partitioner": partitioner}
        content["workloads"]["p"] |= producer
        partitions = result(content)["partitions"]
        return {int(one["name"][2:]): one["logEnd"] for one in partitions if one["logEnd"]}

    def librdkafka_spread(self, name, keys):
        library = ctypes.util.find_library("rdkafka") or self.skipTest("librdkafka is missing")
        function = ctypes.CDLL(library)[f"rd_kafka_msg_partitioner_{name}"]
        return collections.Counter(
            function(None, key, ctypes.c_size_t(len(key or b"")), self.PARTITIONS, None, None)
            for key in keys)

    def test_hashes_agree_with_librdkafka(self):
        keys = [f"cliënt-{number:02}".encode() for number in range(60)]
        keyed = {"key": {"gen": "sequence", "cardinality": 60}, "template": {"key": "cliënt-{key}"}}
        for name in ("consistent", "murmur2", "fnv1a"):
            with self.subTest(name):
                self.assertEqual(self.spread(name), self.librdkafka_spread(name, [None] * 60))
                for each in (name, name + "_random"):
                    self.assertEqual(self.spread(each, **keyed), self.librdkafka_spread(each, keys))

    def test_only_consistent_random_treats_an_empty_key_as_null(self):
        self.assertGreater(len(self.spread("consistent_random", template={"key": ""})), 10)
        for name in ("murmur2_random", "fnv1a_random"):
            self.assertEqual(self.spread(name, template={"key": ""}),
                             self.librdkafka_spread(name, [b""] * 60))

    def test_only_records_without_a_key_are_sticky(self):
        sticky = {"name": "random", "stickyLinger": "250ms"}
        self.assertEqual(len(self.spread(sticky)), 3)
        self.assertGreater(len(self.spread(sticky, template={"key": "same"})), 10)

    def test_random_breaks_the_order_of_keys_that_start_no_batch(self):
        content = scenario(8)
        content["topics"]["t"] = {"partitions": 2}
        content["workloads"]["p"] |= {
            "rate": "100/s", "records": 100, "partitioner": "random",
            "key": {"gen": "sequence", "cardinality": 50}, "config": {"linger.ms": 2000}}
        content["workloads"]["r"] = {"type": "reader", "topics": ["t"], "from": "beginning"}
        content["expect"] = {"invariants": ["all", "key-order"]}
        self.assertIn("key-order", str(result(content)["violations"]))


if __name__ == "__main__":
    main()
