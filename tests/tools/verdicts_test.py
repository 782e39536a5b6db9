"""A run reports its losses, outages and incidents as they happened."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import VERDICTS, call, main

EARLIEST = {"auto.offset.reset": "earliest"}
READER = {"type": "reader", "topics": ["t"], "start": "5s", "config": EARLIEST}
KEYS = {"gen": "uniform", "cardinality": 20}
UNCLEAN = {"unclean.leader.election.enable": True}
COMPACT = {"cleanup.policy": "compact", "segment.ms": 3000, "min.cleanable.dirty.ratio": 0.01}


def producer(**more):
    return {"type": "producer", "topic": "t", "rate": "20/s", "start": "5s", **more}


def group(**more):
    return {"type": "consumer-group", "group": "g", "topics": ["t"], "start": "1s", **more}


def step(at, do, target=None, lasts=None, details=None, between=None):
    fields = {"at": f"{at}s", "do": do, "target": target, "for": lasts and f"{lasts}s",
              "with": details, "between": between}
    return {key: value for key, value in fields.items() if value}


def scenario(*steps, brokers=2, duration=60, topic=None, config=None, **workloads):
    return {
        "version": 1, "name": "case", "run": {"kafka": "4.4", "duration": f"{duration}s"},
        "cluster": {"brokers": {"count": brokers}, "config": {
            "offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1,
            "log.retention.check.interval.ms": 2000, **(config or {})}},
        "topics": {"t": {"assignment": {"0": list(range(1, brokers + 1))}, "config": topic or {}}},
        "workloads": workloads or {"p": producer()},
        "timeline": list(steps),
    }


def show(command, given, *arguments):
    done = call(command, given, *arguments, code=VERDICTS)
    return json.loads(done.stdout) if "json" in arguments else " ".join(done.stdout.split())


def run(given):
    return show("run", given, "--format", "json")["variants"][0]["runs"][0]


def notice(result, name):
    return " | ".join(one["what"] for one in result["notices"] if one["name"] == name)


def unclean_election(*steps, topic=None, duration=60, **workloads):
    """Broker 1 alone takes the 400 records from 8 s to 28 s; broker 2 is elected without them."""
    return scenario(step(8, "crash", "broker:2", 26), step(32, "crash", "broker:1", 20), *steps,
                    topic=UNCLEAN | (topic or {}), duration=duration,
                    p=producer(stop="28s", key=KEYS), **workloads)


class RecordAccounting(unittest.TestCase):
    def assert_lost(self, given, count):
        result = run(given)
        self.assertEqual(result["records"]["lost"], count)
        self.assertEqual(sum(one["count"] for one in result["violations"]
                             if one["name"] in ("lost-write", "unseen")), count)
        return result["records"]

    def test_a_consumer_does_not_hide_loss(self):
        for reader in ({"r": READER | {"start": start}} for start in ("5s", "55s")):
            self.assertEqual(self.assert_lost(unclean_election(**reader), 400)["inLog"], 60)
            for fault, brokers in (("power-loss", 3), ("disk-wipe", 1)):
                self.assert_lost(scenario(step(21, fault, "brokers", 3), brokers=brokers,
                                          p=producer(stop="20s"), **reader), 300)

    def test_a_later_removal_does_not_hide_loss(self):
        for state, topic, steps in (
            ("removedByRetention", {"retention.ms": 50000, "segment.ms": 5000}, []),
            ("removedByCompaction", COMPACT | {"min.compaction.lag.ms": 50000}, []),
            ("removedByOperator", {}, [step(120, "delete-topic", details={"topic": "t"})]),
            ("removedByOperator", {}, [step(120, "delete-records", details={
                "topic": "t", "partition": 0, "offset": 700})]),
        ):
            with self.subTest(state):
                given = unclean_election(*steps, topic=topic, duration=150, r=READER,
                                         q=producer(start="60s", stop="110s", key=KEYS))
                self.assertGreater(self.assert_lost(given, 400)[state], 460)

    def test_records_without_a_known_offset_can_be_removed(self):
        for state, topic in (("removedByRetention", {"retention.ms": 5000, "segment.ms": 2000}),
                             ("removedByCompaction", COMPACT)):
            given = scenario(topic=topic, p=producer(key=KEYS, config={"acks": 0}))
            self.assertGreater(self.assert_lost(given, 0)[state], 500)

    def test_an_unchecked_loss_is_reported_everywhere(self):
        given = unclean_election(r=READER) | {"expect": {"invariants": ["duplicate"]}}
        self.assertEqual(run(given)["outcome"], "held")
        for command in ("run", "explain"):
            text = show(command, given)
            self.assertIn("400 acknowledged records are lost", text)
            self.assertNotRegex(text, "No records were lost|No violations")
        risk = show("risk", given, "--seeds", "3", "--try", "acks=all", "--format", "json")
        self.assertEqual(risk["configurations"][0]["loss"]["runs"], 3)

    def test_an_unfinished_run_has_no_record_counts_and_risk_excludes_it(self):
        given = unclean_election()
        given["run"]["maxEvents"] = 1000
        self.assertNotIn("records", run(given))
        risk = show("risk", given, "--seeds", "3", "--try", "acks=all", "--format", "json")
        row = risk["configurations"][0]
        self.assertEqual((row["runs"], row["unfinished"]), (0, 3))

    def test_a_reset_after_retention_is_not_the_first_position(self):
        result = run(scenario(topic={"retention.ms": 20000, "segment.ms": 5000}, duration=120,
                              p=producer(rate="100/s", start="15s", value={"size": 1000}),
                              c=group(processingPerRecord="50ms")))
        missed = result["receipts"][0]["missed"]
        self.assertNotIn("reset", missed)
        self.assertGreater(min(missed["deleted"], missed["skipped"]), 0)

    def test_expired_tombstones_leave_stale_keys(self):
        for retention, stale in ((5000, True), (1000000, False)):
            receipt = run(scenario(
                step(40, "shutdown", "client:c[0]", 100), duration=150,
                topic=COMPACT | {"delete.retention.ms": retention}, c=group(config=EARLIEST),
                p=producer(key=KEYS | {"cardinality": 1000},
                           value={"size": 10, "tombstones": 0.3})))["receipts"][0]
            self.assertEqual(receipt["staleKeys"] > 0, stale)
            self.assertLess(receipt["missedTombstones"], receipt["missed"]["compacted"])


class Outages(unittest.TestCase):
    def test_the_outage_is_the_wait_of_a_write_and_names_its_step(self):
        replicas = ["broker:1", "broker:2"]
        for fault in (
            step(20, "disk", "broker:2", 7, {"stall": True}),
            step(20, "disk", "broker:1", 7, {"stall": True}),
            step(20, "link", None, 20, {"loss": 1}, replicas),
            step(20, "hold", None, 6, None, replicas),
            step(20, "disk-wipe", "broker:2", 2),
            step(20, "partition", None, 10, None, ["broker:1", "clients"]),
        ):
            with self.subTest(fault):
                result = run(scenario(fault, duration=80))
                outages = result["outages"]
                self.assertAlmostEqual(outages["unwritable"]["longestNs"] / 1e9,
                                       result["clients"][0]["latencyUs"]["max"] / 1e6, delta=1)
                self.assertEqual([one["what"].split()[0] for one in outages["faults"]],
                                 [fault["do"]])

    def test_a_follower_without_its_directory_blocks_writes_with_or_without_traffic(self):
        for stop in ("60s", "10s"):
            given = scenario(step(20, "disk-fail", "directory:2/1"), config={"log.dirs": "a,b"},
                             p=producer(key=KEYS, stop=stop))
            given["topics"]["t"]["assignment"]["1"] = [1, 2]
            self.assertAlmostEqual(run(given)["outages"]["unwritable"]["longestNs"] / 1e9, 30,
                                   delta=2)  # From its last fetch, which may follow the fault.

    def test_an_isolated_leader_is_one_cause(self):
        faults = run(scenario(step(10, "isolate", "broker:1"), brokers=3))["outages"]["faults"]
        self.assertEqual([one["what"] for one in faults], ["isolate broker:1"])

    def test_a_window_sees_an_outage_that_outlasts_it(self):
        given = scenario(step(20, "crash", "broker:1", 30), brokers=1)
        given["expect"] = {"metrics": [{"metric": "partition.unwritable.time",
                                        "window": ["15s", "40s"], "max": {"max": "5s"}}]}
        self.assertAlmostEqual(run(given)["expectations"][0]["measured"] / 1e9, 20, delta=1)

    def test_a_quota_is_no_outage(self):
        given = scenario(p=producer(value={"size": 5000}))
        given["quotas"] = [{"clientId": "<default>", "config": {"producer_byte_rate": 5000}}]
        result = run(given)
        self.assertGreater(result["clients"][0]["throttled"]["ns"], 10e9)
        self.assertEqual(result["outages"]["unwritable"]["longestNs"], 0)


class Incidents(unittest.TestCase):
    def test_a_fatal_producer_error_is_named(self):
        result = run(scenario(
            brokers=3, duration=100,
            config={"transactional.id.expiration.ms": 10000,
                    "transaction.remove.expired.transaction.cleanup.interval.ms": 2000},
            p=producer(rate="2/m", transactions={"records": 1}, config={"transactional.id": "a"})))
        errors = {one["call"]: one for one in result["clientErrors"]
                  if one["error"] == "INVALID_PRODUCER_ID_MAPPING"}
        self.assertEqual(errors["send"]["count"], result["records"]["failed"])
        self.assertIn("INVALID_PRODUCER_ID_MAPPING (fatal)", notice(result, "client-errors"))

    def test_a_consumer_error_is_named(self):
        result = run(scenario(p=producer(), c=group(config={"auto.offset.reset": "none"})))
        self.assertIn("NoOffsetForPartitionException", notice(result, "client-errors"))

    def test_a_server_that_stops_gives_its_reason(self):
        result = run(scenario(step(10, "crash", "controllers", 80),
                              step(11, "crash", "broker:1", 1), duration=100))
        self.assertIn("not registered within 60 s", notice(result, "server-halted"))
        full = scenario(p=producer(value={"size": 10000}))
        full["storage"] = {"default": {"capacity": "5MB"}}
        self.assertIn("the disk is full", show("explain", full))
        result = run(full)
        self.assertEqual((result["records"]["lost"], result["records"]["unreadable"]),
                         (0, result["clients"][0]["recordsAcknowledged"]))

    def test_running_out_of_heap_is_reported(self):
        given = scenario(brokers=1, duration=20, config={"message.max.bytes": 60000000}, p=producer(
            rate="1/s", count=8, stop="6s", value={"size": 50000000},
            config={"max.request.size": 60000000, "buffer.memory": 200000000}))
        given["cluster"]["brokers"]["machine"] = {"heap": "256MiB"}
        self.assertIn("OutOfMemoryError", notice(run(given), "server-out-of-memory"))

    def test_a_saturated_interval_is_reported(self):
        given = scenario(brokers=1, topic={"flush.messages": 1}, r=READER,
                         p=producer(start="20s", stop="25s", value={"size": 100000}))
        given["cluster"]["brokers"]["machine"] = {}
        given["storage"] = {"default": {"bandwidth": "1MB/s"}}
        result = run(given)
        self.assertRegex(notice(result, "server-saturated"), r"from 2[01] s to 3[01] s: disk")
        self.assertLess(result["machines"][0]["busy"]["disk"], 0.5)
        reader = next(one for one in result["clients"] if one["workload"] == "r")
        self.assertGreater(reader["endToEndUs"]["max"], 3e6)

    def test_a_stuck_migration_is_inconclusive(self):
        given = scenario(step(10, "isolate", "broker:3"), step(40, "migrate"), brokers=3,
                         duration=150)
        given["run"]["kafka"] = "3.9"
        given["cluster"]["controllers"] = {"mode": "zookeeper"}
        result = run(given)
        self.assertEqual(result["outcome"], "inconclusive")
        self.assertIn("broker-3", notice(result, "step-unfinished"))
        self.assertNotIn("", [one["what"] for one in result["outages"]["faults"]])

    def test_a_closed_member_may_own_its_partitions_until_its_session_expires(self):
        for protocol in ("classic", "consumer"):
            result = run(scenario(step(12, "crash", "brokers", 35), duration=50, c=group(
                stop="14050ms", commit="auto", config={"group.protocol": protocol})))
            self.assertEqual(result["violations"], [])

    def test_switches_that_differ_from_the_version_are_named(self):
        for value, named in (("on", True), ("off", False)):
            given = scenario() | {"protocol": {"commits-in-order": value}}
            self.assertEqual("commits-in-order" in notice(run(given), "protocol-differs"), named)

    def test_explain_and_run_agree_on_the_slowest_record(self):
        given = scenario(step(9, "pause", "broker:1", 20), brokers=1,
                         p=producer(rate="1/s", start="10s"))
        longest = run(given)["clients"][0]["latencyUs"]["max"]
        self.assertGreater(longest, 19e6)
        text = show("explain", given)
        self.assertIn(f"took up to {longest / 1e6:.1f}", text)
        self.assertIn("could not reach any broker", text)


class Bounds(unittest.TestCase):
    def holds(self, metric, **bound):
        given = scenario(step(10, "crash", "broker:1", 20), p=producer(), g=group())
        return run(given | {"expect": {"metrics": [{"metric": metric, **bound}]}})[
            "outcome"] == "held"

    def test_a_gauge_without_a_window_is_sampled_throughout_the_run(self):
        isr = {"labels": {"topic": "t"}}
        self.assertFalse(self.holds("partition.isr", min={"min": 2}, **isr))
        self.assertTrue(self.holds("partition.isr", min={"min": 1}, last={"min": 2}, **isr))

    def test_lag_includes_the_unassigned_partitions_of_the_named_group_only(self):
        given = scenario(step(20, "kill-client", "client:g", 1), p=producer(), g=group(),
                         other=group(group="other"))
        # The restarted member waits 45 s for the session of its predecessor to expire.
        given["expect"] = {"metrics": [
            {"metric": "consumer.lag", "labels": {"group": "g"}, "max": {"min": 700, "max": 950}},
            {"metric": "consumer.lag", "labels": {"group": "other"}, "max": {"max": 50}}]}
        self.assertEqual(run(given)["outcome"], "held")

    def test_the_total_of_outages_is_their_sum(self):
        self.assertFalse(self.holds("partition.unwritable.time", total={"max": "1s"}))
        self.assertTrue(self.holds("partition.unwritable.time", labels={"topic": "t"},
                                   total={"min": "5s", "max": "15s"}))

    def test_the_total_of_a_group_counter_in_a_window_is_its_increase(self):
        self.assertTrue(self.holds("group.rebalances", window=["8s", "9s"], total={"max": 0}))


class LenientConfig(unittest.TestCase):
    def test_an_ignored_key_does_not_prevent_topic_creation(self):
        given = scenario(topic={"errors.deadletterqueue.group.enable": True})
        result = show("run", given, "--lenient-config", "--format", "json")
        self.assertEqual(result["variants"][0]["runs"][0]["outcome"], "held")


if __name__ == "__main__":
    main()
