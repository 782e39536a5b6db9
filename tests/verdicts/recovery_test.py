"""A run waits for Kafka's timeouts, and passes only if it recovered and had something to check."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, call, call_json, main

SECOND = 10**9
PRODUCER: dict = {"type": "producer", "topic": "t", "rate": "5/s", "start": "3s"}
GROUP: dict = {"type": "consumer-group", "group": "g", "topics": ["t"], "start": "3s",
         "config": {"auto.offset.reset": "earliest"}}
TOPIC: dict = {"assignment": {"0": [1, 2, 3]}, "config": {"min.insync.replicas": 2}}
NO_EXTENSION = ("--set", "/run/maxSettleExtension=0s")


def scenario(*timeline, expect=None, topic=TOPIC, config=None, settle="5s", **workloads):
    return {
        "version": 1, "name": "case",
        "run": {"kafka": "4.4", "duration": "30s", "settle": settle},
        "cluster": {"brokers": {"count": 3},
                    "config": {"offsets.topic.num.partitions": 1,
                               "transaction.state.log.num.partitions": 1, **(config or {})}},
        "topics": {"t": topic}, "workloads": {"p": PRODUCER, **workloads},
        "timeline": list(timeline), "expect": expect or {},
    }


def step(at, action, target=None, lasts=None, **details):
    fields = {"at": at, "do": action, "target": target, "for": lasts, "with": details}
    return {key: value for key, value in fields.items() if value}


def final(*states):
    return {"final": states}


def at_most(metric, limit, **fields):
    return {"metrics": [{"metric": metric, "max": {"max": limit}, **fields}]}


def notices(run):
    return {notice["name"]: notice["what"] for notice in run["notices"]}


def failed(run):
    return [entry["name"] for entry in run["expectations"] if not entry["held"]]


class RunCase(unittest.TestCase):
    def ends_with(self, code, case, *arguments):
        actual, output = call_json("run", case, *arguments)
        run = output["variants"][0]["runs"][0]
        self.assertEqual(actual, code, (run["violations"], failed(run), notices(run)))
        return run

    def is_inconclusive_unless_required(self, notice, case):
        run = self.ends_with(2, case)
        expect = {**case["expect"], "require": [{"violation": notice}]}
        self.ends_with(0, {**case, "expect": expect})
        return notices(run)[notice]


class SettleExtension(RunCase):
    def needs_extension(self, case, code_without=1):
        self.ends_with(code_without, case, *NO_EXTENSION)
        run = self.ends_with(0, case)
        self.assertIn("settle-extended", notices(run))
        return run

    def test_a_recovered_run_ends_on_time(self):
        run = self.ends_with(0, scenario(step("8s", "crash", "broker:1", "2s"), c=GROUP))
        self.assertEqual(run["endNs"], 35 * SECOND)
        self.assertNotIn("settle-extended", notices(run))

    def test_a_member_that_is_killed_while_joining_expires(self):
        case = scenario(step("15s", "kill-client", "client:c[1]"),
                        step("20s", "kill-client", "client:c[1]"), settle="60s",
                        topic={"partitions": 3, "replicationFactor": 3}, c={**GROUP, "count": 2})
        self.needs_extension(case, code_without=2)
        self.ends_with(0, case, "--check-reckoning")

    def test_the_session_of_a_kip_848_member_expires(self):
        group = {**GROUP, "config": {**GROUP["config"], "group.protocol": "consumer"}}
        self.needs_extension(scenario(step("28s", "kill-client", "client:c"), c=group,
                                      expect=final("lag-zero", "groups-stable")))

    def test_a_group_finds_new_partitions_when_its_metadata_expires(self):
        self.needs_extension(scenario(step("20s", "add-partitions", topic="t", partitions=2),
                                      c=GROUP, expect=final("groups-stable")))

    def test_a_broker_waits_for_its_old_session(self):
        self.needs_extension(scenario(step("29s", "crash", "broker:1"), settle="1s",
                                      expect=final("isr-full")))

    def test_a_rolling_restart_that_a_fault_delayed_finishes(self):
        case = scenario(step("15s", "rolling-restart"), step("16s", "isolate", "broker:1", "13s"))
        self.assertNotIn("step-unfinished", notices(self.needs_extension(case, code_without=2)))

    def test_a_broker_that_hangs_by_an_accepted_bug_is_no_further_problem(self):
        case = json.loads((ROOT / "scenarios/kraft/registration-of-a-former-life.json").read_text())
        del case["exhibit"], case["protocol"]
        case["expect"] = {"allow": [{"cause": "known-kafka-bugs", "because": "a Kafka bug"}]}
        self.assertEqual(self.ends_with(0, case)["outcome"], "expected")

    def test_the_transaction_of_a_dead_producer_times_out(self):
        producer = {**PRODUCER, "config": {"transactional.id": "x"}, "onCrash": "stay-dead",
                    "transactions": {"records": 50}}
        self.needs_extension(scenario(step("20s", "kill-client", "client:p"), p=producer,
                                      expect=final("no-hanging-transactions")))

    def test_a_backlog_drains_up_to_the_limit(self):
        slow = {**GROUP, "processing": "4s", "config": {**GROUP["config"], "max.poll.records": 1}}
        case = scenario(c=slow, expect=final("lag-zero"))
        self.assertGreater(self.needs_extension(case)["endNs"], 500 * SECOND)
        run = self.ends_with(1, case, "--set", "/run/maxSettleExtension=10s")
        self.assertEqual(run["endNs"], 45 * SECOND)

    def test_a_share_group_finishes_its_records(self):
        members = {"type": "share-group", "group": "g", "topics": ["t"], "start": "3s"}
        case = scenario(step("25s", "crash", "broker:*"), c=members, settle="1s",
                        config={"share.coordinator.state.topic.num.partitions": 1},
                        expect=final("lag-zero"))
        case["groups"] = {"g": {"config": {"share.auto.offset.reset": "earliest"}}}
        self.needs_extension(case)

    def test_an_offline_offsets_topic_does_not_pass(self):
        case = scenario(step("20s", "disk-wipe", "coordinator:g", "12s"),
                        c={**GROUP, "commit": "sync"},
                        config={"offsets.topic.replication.factor": 1})
        case["network"] = {"default": {"latency": "20ms"}}  # The new disk is reported late.
        self.ends_with(1, case)  # The preferred leader election reveals the lost commits.
        case["cluster"]["config"]["auto.leader.rebalance.enable"] = False
        self.assertIn("__consumer_offsets-0",
                      self.is_inconclusive_unless_required("not-recovered", case))


class Evidence(RunCase):
    def test_labels_that_select_nothing_are_rejected(self):
        for metric, limit, labels in [
            ("partition.unwritable.time", "1s", {"topic": "t", "partition": 7}),
            ("produce.records.failed", 0, {"client": "p[1]"}),
            ("produce.records.failed", 0, {"workload": "q"}),
            ("produce.records.failed", 0, {"broker": 1}),
            ("directory.moves", 0, {"broker": 4}),
        ]:
            with self.subTest(labels):
                done = call("run", scenario(c=GROUP, expect=at_most(metric, limit, labels=labels)))
                self.assertEqual(done.returncode, 65)

    def test_a_bound_may_name_a_partition_that_a_step_adds(self):
        bound = at_most("partition.leaderless.time", "5s", labels={"topic": "t", "partition": 1})
        self.ends_with(0, scenario(step("9s", "add-partitions", topic="t", partitions=2),
                                   expect=bound))

    def test_expectations_with_nothing_to_check(self):
        for expect in [
            at_most("partition.unwritable.time", "1s", labels={"partition": 7}),
            at_most("partition.unwritable.time", "1s", window=["100s", "200s"]),
            at_most("brokers.alive", 3, window=["100s", "200s"]),
            at_most("produce.records.failed", 0, window=["0s", "2s"]),
            at_most("produce.records.failed", 0, window=["32s", "34s"]),
            at_most("produce.records.failed", 0, workload="c"),
            final("lag-zero"),
            final("groups-stable"),
            final("no-hanging-transactions"),
            final("reassignments-complete"),
            {"invariants": ["all", "txn-atomic"]},
            {"invariants": ["tiering-progress"]},
        ]:
            with self.subTest(expect):
                case = scenario(c={**GROUP, "stop": "20s"}, expect=expect)
                self.is_inconclusive_unless_required("nothing-checked", case)

    def test_named_invariants_that_applied_pass(self):
        names = ["lost-write", "unseen", "duplicate", "key-order", "reset-skips-nothing"]
        keyed = {**PRODUCER, "key": {"gen": "sequence", "cardinality": 5}}
        self.ends_with(0, scenario(p=keyed, c=GROUP, expect={"invariants": names}))

    def test_a_workload_that_starts_too_late(self):
        for late in ({**GROUP, "start": "100s"}, {**PRODUCER, "start": "32s"}):
            self.is_inconclusive_unless_required("workload-not-started", scenario(late=late))

    def test_a_producer_that_never_gets_its_transactional_id(self):
        config = {"transactional.id": "writer", "retry.backoff.ms": 1500,
                  "retry.backoff.max.ms": 1500, "max.block.ms": 10000}
        old = {**PRODUCER, "rate": "4/s", "transactions": {"records": 20}, "config": config}
        one_replica = {"transaction.state.log.replication.factor": 1,
                       "transaction.state.log.min.isr": 1}
        case = scenario(p=old, new={**old, "start": "25s"}, config=one_replica,
                        topic={"replicationFactor": 1})
        case["cluster"]["brokers"]["count"] = 1
        case["run"]["duration"] = "45s"
        case["expect"]["allow"] = [{"violation": "work-mostly-fails", "because": "p is fenced"}]
        self.assertIn('"writer"',
                      self.is_inconclusive_unless_required("workload-not-started", case))

    def test_the_records_of_a_killed_producer_are_unknown(self):
        for on_crash in ("restart", "stay-dead"):
            case = scenario(step("10s", "crash", "broker:1"),
                            step("15s", "kill-client", "client:p"),
                            p={**PRODUCER, "onCrash": on_crash},
                            expect=at_most("produce.records.unknown", 0))
            run = self.ends_with(1, case)
            client = run["clients"][0]
            self.assertEqual((run["expectations"][0]["measured"], client["recordsUnknown"],
                              client["recordsUnsettled"]), (25, 25, 0))

    def test_reads_of_a_deleted_topic_count_and_admin_requests_are_no_faults(self):
        case = scenario(step("18s", "delete-topic", topic="t"),
                        step("20s", "create-topic", topic="t"),
                        c={**GROUP, "stop": "15s"})
        run = self.ends_with(0, case)
        self.assertIn("not-received", notices(run))
        self.assertEqual(run["counts"]["faults"], 0)
        case["timeline"][1]["with"]["partitions"] = 2  # The producer recreates it with one.
        self.assertIn("step-refused", notices(self.ends_with(2, case)))


class FinalStates(RunCase):
    def test_a_consumer_that_died_of_an_exception(self):
        case = scenario(step("2s", "reset-offsets", group="g", topics=["t"], to=0),
                        step("15s", "pause", "client:c", "10s"),
                        step("23s", "delete-records", topic="t", offset=-1),
                        c={**GROUP, "start": "8s", "config": {"auto.offset.reset": "none"}},
                        expect=final("lag-zero", "groups-stable"))
        self.assertEqual(failed(self.ends_with(1, case)), ["lag-zero", "groups-stable"])
        self.is_inconclusive_unless_required("not-recovered", {**case, "expect": {}})

    def test_a_healthy_group_does_not_hide_one_that_was_shut_down(self):
        case = scenario(step("15s", "shutdown", "client:c"), c=GROUP, d={**GROUP, "group": "h"},
                        expect=final("lag-zero"))
        self.assertEqual(failed(self.ends_with(1, case)), ["lag-zero"])

    def test_replicas_with_a_hole_differ(self):
        case = scenario(step("15.4s", "power-loss", "broker:1", "25s"),
                        topic={**TOPIC, "config": {**TOPIC["config"], "segment.bytes": 1048576}},
                        p={**PRODUCER, "rate": "200/s", "start": "6s", "stop": "20s",
                           "value": {"size": 10000}},
                        expect=final("replicas-identical"))
        case["storage"] = {"default": {"powerLoss": "lose-random-unsynced", "fsync": "200ms"}}
        self.assertEqual(failed(self.ends_with(1, case)), ["replicas-identical"])

    def test_replicas_compact_independently(self):
        case = scenario(step("22s", "crash", "broker:3"), settle="12s",
                        topic={**TOPIC,
                               "config": {"cleanup.policy": "compact", "segment.ms": 5000}},
                        p={**PRODUCER, "rate": "2/s", "key": {"gen": "sequence", "cardinality": 5}},
                        expect=final("replicas-identical"))
        self.ends_with(0, case, "--seeds", 4, "--set", "/run/duration=40s")


if __name__ == "__main__":
    main()
