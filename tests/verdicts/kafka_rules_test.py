"""Rules of Kafka that decide a verdict, and the notices for the remaining differences."""

import json
import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, call, call_json, first_run, main

PRODUCER: dict = {"type": "producer", "topic": "t", "rate": "5/s", "start": "5s"}
TRANSACTIONAL: dict = {**PRODUCER, "transactions": {"records": 10},
                 "config": {"transactional.id": "x", "max.block.ms": 3000}}
GROUP: dict = {"type": "consumer-group", "group": "g", "topics": ["t"],
         "config": {"auto.offset.reset": "earliest"}}
POSIX = ("--backend", "posix", "--data", "files")


def step(at, action, target=None, seconds=None, **details):
    fields = {"at": f"{at}s", "do": action, "target": target, "for": seconds and f"{seconds}s",
              "with": details}
    return {key: value for key, value in fields.items() if value}


def scenario(*timeline, seconds=40, topic=None, config=None, **workloads):
    return {
        "version": 1, "name": "case", "run": {"kafka": "4.4", "seed": 1, "duration": f"{seconds}s"},
        "cluster": {"brokers": {"count": 3},
                    "config": {"offsets.topic.num.partitions": 1,
                               "transaction.state.log.num.partitions": 1, **(config or {})}},
        "topics": {"t": topic or {"assignment": {"0": [1, 2, 3]}}},
        "workloads": {"p": PRODUCER, **workloads}, "timeline": list(timeline)}


def with_zookeeper(case):
    case["run"]["kafka"] = "3.9"
    case["cluster"].update(controllers={"mode": "zookeeper"}, zookeeper={"count": 1})
    return case


def notices(result, name):
    return [notice for notice in result["notices"] if notice["name"] == name]


def errors(result):
    """Returns (call, error) pairs. The call "attempt" is one try at sending a batch."""
    return {(error["call"], error["error"]) for error in result["clientErrors"]}


def per_client(result, field="recordsConsumed"):
    return {client["workload"]: client[field] for client in result["clients"] if field in client}


def longest_write(result):
    """In whole seconds."""
    return result["clients"][0]["latencyUs"]["max"] // 1_000_000


class Case(unittest.TestCase):
    def result(self, case, *arguments, code=0):
        """Runs the scenario, asserts the exit code, and returns the result of its only run."""
        status, output = call_json("run", case, *arguments)
        (result,) = output["variants"][0]["runs"]
        self.assertEqual(status, code, (result["violations"], result["notices"]))
        return result


class Brokers(Case):
    def test_a_broker_exits_if_zookeeper_has_another_cluster_id(self):
        loss = [step(10, "shutdown", "brokers", 25), step(30, "disk-wipe", "zookeepers")]
        for more, halted in ([], 3), ([step(30, "disk-wipe", "broker:1")], 2):
            result = self.result(with_zookeeper(scenario(*loss, *more)), code=1)
            self.assertEqual(halted, sum("cluster.id" in str(notice)
                                         for notice in notices(result, "server-halted")))

    def test_brokers_that_restart_before_they_reach_zookeeper_join(self):
        case = scenario(step(0, "crash", "zookeepers", 4), step(1, "crash", "brokers", 1),
                        step(20, "rolling-restart"))
        self.assertFalse(notices(self.result(with_zookeeper(case)), "server-halted"))

    def test_a_broker_in_controlled_shutdown_stops_fetching_when_it_leaves_the_isr(self):
        # Broker 3 leads u, so its shutdown waits two seconds for the other brokers' heartbeats.
        case = scenario(step(9.9, "shutdown", "broker:3", 8), step(14.9, "crash", "broker:1", 20),
                        topic={"assignment": {"0": [1, 3]},
                               "config": {"unclean.leader.election.enable": True}})
        case["topics"]["u"] = {"assignment": {"0": [3, 2]}}
        self.assertEqual(self.result(case, code=1)["records"]["lost"], 25)

    def test_a_record_is_not_committed_before_its_flush(self):
        case = scenario(
            step(9.5, "disk", "broker:1", 1, fsync="500ms"),
            step(10.2, "power-loss", "broker:1", 5),
            topic={"assignment": {"0": [1]}, "config": {"flush.messages": 1}},
            p={**PRODUCER, "rate": "1/s"})
        case["run"]["kafka"] = "3.9"
        self.result(case)

    def test_a_wiped_disk_is_not_reported_as_losing_flushed_records_without_a_leader(self):
        self.result(with_zookeeper(scenario(
            step(10, "disk-wipe", "broker:2", 55), step(40, "crash", "broker:1", 50),
            step(75, "clean-restart", "broker:2"), seconds=100, p={**PRODUCER, "stop": "8s"},
            topic={"assignment": {"0": [1, 2]}, "config": {"flush.messages": 1}})))

    def test_static_replication_throttles_are_ignored_with_a_warning(self):
        for side in "leader", "follower":
            key = f"{side}.replication.throttled."
            case = scenario(
                step(30, "reassign", partitions=[
                    {"topic": "t", "partition": 0, "replicas": [1, 2, 3]}]),
                topic={"assignment": {"0": [1, 2]}, "config": {key + "replicas": "*"}},
                config={key + "rate": 100}, p={**PRODUCER, "value": {"size": 500000}})
            case["expect"] = {"final": ["reassignments-complete"]}
            done = call("run", case)
            self.assertEqual(done.returncode, 0, done)
            self.assertIn(key + "rate", done.stderr)


class Clients(Case):
    def test_a_client_recreates_a_deleted_topic_unless_that_is_disabled(self):
        for start in "5s", "25s":
            case = scenario(step(20, "delete-topic", topic="t"), topic={"partitions": 6},
                            p={**PRODUCER, "start": start})
            self.assertIn("1 instead of 6", str(notices(self.result(case), "topic-recreated")))
        case = scenario(step(20, "delete-topic", topic="t"),
                        config={"auto.create.topics.enable": False})
        self.assertFalse(notices(self.result(case), "topic-recreated"))

    def test_transactional_calls_time_out_and_are_repeated(self):
        for at, abort, name in ((4, 0, "initTransactions"), (10, 0, "commitTransaction"),
                                (10, 1, "abortTransaction")):
            producer = {**TRANSACTIONAL, "transactions": {"records": 10, "abort": abort}}
            result = self.result(scenario(step(at, "isolate", "client:p", 8), p=producer))
            self.assertIn((name, "TimeoutException"), errors(result))

    def test_a_pipeline_aborts_when_sending_offsets_times_out(self):
        case = scenario(
            step(15, "isolate", "client:x", 8),
            x={"type": "transform", "group": "g", "topics": ["t"], "to": "u", "processing": "1s",
               "pattern": "exactly-once", "producerConfig": {"max.block.ms": 2000},
               "consumerConfig": GROUP["config"]})
        case["topics"]["u"] = {"replicationFactor": 3}
        self.assertIn(("sendOffsetsToTransaction", "TimeoutException"), errors(self.result(case)))

    def test_an_open_transaction_continues_on_a_recreated_topic(self):
        for version, records in ("3.9", 1), ("3.9", 10), ("4.4", 10):
            case = scenario(step(20.1, "delete-topic", topic="t"), q={
                **TRANSACTIONAL, "transactions": {"records": records},
                "config": {"transactional.id": "x", "metadata.max.age.ms": 5000}})
            case["run"]["kafka"] = version
            self.assertNotIn(("commitTransaction", "TimeoutException"), errors(self.result(case)))

    def test_unsent_records_of_an_aborted_transaction_have_no_broker_error(self):
        producer = {**TRANSACTIONAL, "transactions": {"records": 10, "abort": 0.5}}
        self.assertEqual(errors(self.result(scenario(p=producer))),
                         {("send", "TransactionAbortedException")})


class Steps(Case):
    def test_an_unmatched_heal_heals_nothing(self):
        self.result(scenario(
            {**step(10, "partition"), "between": ["broker:1", "broker:[2-3]"]},
            step(11, "heal", ["broker:2", "!broker:2"]), step(20, "crash", "broker:1"),
            p={**PRODUCER, "config": {"acks": "1"}}), code=1)

    def test_a_partition_with_an_empty_side_is_inconclusive(self):
        case = scenario({**step(10, "partition"), "between": ["leader:t-0", "follower:t-0"]},
                        topic={"replicationFactor": 1})
        self.assertTrue(notices(self.result(case, code=2), "step-met-nobody"))

    def test_steps_can_name_the_topics_of_coordinators(self):
        for name in "__consumer_offsets", "__transaction_state":
            self.result(scenario(
                step(15, "reassign", partitions=[
                    {"topic": name, "partition": 0, "replicas": [3, 2, 1]}]),
                step(20, "clean-restart", f"leader:{name}-0"), p=TRANSACTIONAL, c=GROUP))

    def test_a_wiped_broker_restarts_without_a_duration(self):
        self.result(scenario(step(10, "disk-wipe", "broker:3"),
                             step(35, "pause", ["isr:t-0", "!broker:[1-2]"], 1)))


class Files(Case):
    def test_long_texts_can_be_written_with_every_codec(self):
        draw = random.Random(1)
        texts = ["the quick brown fox " * 500, " ".join(map(str, range(400))),
                 "".join(draw.choices("01", k=3000)), draw.randbytes(20000).hex()]
        workloads = {
            f"{codec}{index}": {**PRODUCER, "rate": "unlimited", "records": 100000 // len(text) + 2,
                                "value": {"text": "{number} " + text},
                                "config": {"compression.type": codec, "batch.size": 500000}}
            for codec in ("gzip", "snappy", "lz4", "zstd") for index, text in enumerate(texts)}
        self.result(scenario(seconds=8, topic={"replicationFactor": 1}, **workloads), *POSIX)

    def test_a_topic_with_the_longest_name_can_be_deleted(self):
        case = scenario(step(6, "delete-topic", topic="n" * 249), seconds=8)
        case["topics"]["n" * 249] = {"partitions": 4}
        self.result(case, *POSIX)


class ResumedLeadership(Case):
    def test_a_damaged_epoch_cache_is_attributed_to_leadership_before_registration(self):
        # The writeback at 35 s saves a part of epoch 0. Broker 2 then leads a later epoch.
        case = {
            "version": 1, "name": "case", "run": {"kafka": "4.4", "duration": "70s"},
            "cluster": {"brokers": {"count": 3}},
            "topics": {"t": {"assignment": {"0": [1, 2, 3]}}},
            "workloads": {"p": {"type": "producer", "topic": "t", "rate": "10/s", "start": "1s"}},
            "timeline": [{"at": "40s", "do": "shutdown", "target": "broker:1", "for": "2s"},
                         {"at": "45s", "do": "power-loss", "target": "broker:2", "for": "1s"},
                         {"at": "62s", "do": "crash", "target": "broker:2", "for": "1s"}]}
        found = self.result(case, code=1)["violations"]
        self.assertEqual({one["name"]: one["cause"]["name"] for one in found},
                         {"leader-epochs-recovered": "leadership-awaits-registration"})


class ComparedWithKafka(Case):
    """The scenarios of tests/real/differences, which ran on Kafka 4.4.0, and their variations."""

    def load(self, name):
        path = Path(__file__).resolve().parents[1] / "real" / "differences" / f"{name}.json"
        return json.loads(path.read_text(encoding="utf-8"))

    def causes(self, name, *arguments, code=1):
        result = self.result(self.load(name), *arguments, code=code)
        return {one["name"]: one["cause"]["name"] for one in result["violations"]}

    def test_a_restarted_transaction_coordinator_acts_before_its_registration(self):
        bug = "leadership-awaits-registration"
        for name, invariant in (("resumed-coordinator-crash", "txn-atomic"),
                                ("resumed-coordinator-defaults", "offset-epoch-unique")):
            self.assertEqual(self.causes(name)[invariant], bug)
            self.assertFalse(self.causes(name, "--set", f"/protocol/{bug}=on", code=0))

    def test_a_closed_port_loses_no_records_with_acks_0(self):
        self.assertFalse(self.causes("closed-port", code=0))

    def test_combined_nodes_and_zookeeper_brokers_also_start_with_a_closed_port(self):
        combined = self.load("closed-port")
        combined["cluster"]["controllers"]["combined"] = True
        for case in (combined, with_zookeeper(self.load("closed-port"))):
            self.assertEqual(self.result(case)["records"]["inLog"], 80)

    def test_a_new_client_recreates_a_deleted_topic(self):
        case = self.load("deleted-topic-recreated")
        self.assertEqual(per_client(self.result(case), "recordsAcknowledged")["late"], 10)
        deletion = {"when": {"event": "RecordsAcknowledged"}, "do": "delete-topic",
                    "with": {"topic": "t"}}
        for consumer in (GROUP, {"type": "share-group", "group": "g", "topics": ["t"]}):
            case = scenario(deletion, seconds=15, p={**PRODUCER, "records": 1},
                            c={**consumer, "start": "8s"})
            (result,) = call_json("run", case)[1]["variants"][0]["runs"]
            self.assertTrue(notices(result, "topic-recreated"), consumer)

    def test_a_producer_learns_the_transaction_version_only_when_it_reconnects(self):
        case = self.load("transaction-version-learned")
        self.assertIn("PRODUCER_FENCED", {error for _, error in errors(self.result(case))})
        reset = step(6.1, "link", seconds=0.2, reset=1)
        case["timeline"].append({**reset, "between": ["client:clerk[0]", "broker:1"]})
        self.assertNotIn("PRODUCER_FENCED", {error for _, error in errors(self.result(case))})

    def test_a_fenced_member_returns_no_records_before_its_callback(self):
        case = self.load("lost-partitions-fetched")
        self.assertEqual(per_client(self.result(case)), {"first": 0, "second": 20})
        case["workloads"]["first"]["config"]["fetch.max.wait.ms"] = 20000  # Delays the callback.
        for version, records in (("4.2", 20), ("4.3", 0)):
            case["run"]["kafka"] = version
            self.assertEqual(per_client(self.result(case))["first"], records)

    def test_a_member_takes_its_assignment_during_a_long_poll(self):
        case = self.load("lost-partitions-fetched")
        case["workloads"]["shop"]["start"] = "3s"
        case["workloads"]["first"]["stop"] = "5s"
        del case["timeline"], case["workloads"]["second"]
        self.assertEqual(per_client(self.result(case)), {"first": 20})

    def test_range_wins_a_tie_with_cooperative_sticky(self):
        consumed = per_client(self.result(self.load("group-tie-break")))
        self.assertEqual(sorted(consumed.values()), [0, 20])

    def test_the_move_of_a_tiered_replica_waits_for_the_remote_store(self):
        (move,) = self.result(self.load("tiered-move-during-outage"))["logDirectories"]["moves"]
        self.assertEqual(move["state"], "Completed")
        self.assertAlmostEqual(move["durationNs"] / 1e9, 6.5, delta=1)

    def test_a_rejected_fetch_is_retried_without_the_retry_backoff(self):
        self.assertEqual(per_client(self.result(self.load("fetch-backoff"))), {"audit": 10})

    def test_transaction_timeout_checks_count_from_the_start_of_the_broker(self):
        self.assertEqual(self.causes("transaction-check-phase"),
                         {"work-mostly-fails": "transaction.timeout.ms"})


class Outages(Case):
    def test_a_missing_coordinator_is_not_blamed_on_min_insync_replicas(self):
        config = {"transactional.id": "x", "request.timeout.ms": 1000, "delivery.timeout.ms": 2000}
        result = self.result(scenario(
            step(10.5, "crash", "txn-coordinator:x", 5),
            topic={"assignment": {"0": [1]}},
            p={**TRANSACTIONAL, "rate": "1/s", "transactions": {"records": 1}, "config": config}))
        self.assertLessEqual({("attempt", "NOT_ENOUGH_REPLICAS"), ("send", "REQUEST_TIMED_OUT")},
                             errors(result))
        self.assertFalse(notices(result, "records-rejected"))

    def test_overlapping_crashes_are_traced_with_one_restart(self):
        case = scenario(step(10, "crash", "broker:3", 9), step(12, "crash", "broker:3", 2))
        self.assertEqual(call("run", case, "--story").stdout.count("broker-3 restarts"), 1)

    def test_a_share_start_offset_that_was_lost_skips_no_records(self):
        case = scenario(step(10, "power-loss", "brokers", 1),
                        config={"share.coordinator.state.topic.num.partitions": 1},
                        c={"type": "share-group", "group": "g", "topics": ["t"]})
        case["run"]["maxSettleExtension"] = "0s"
        # In some seeds, the consumer fails before any leader tries to load the state.
        for run in call_json("run", case, "--seeds", 8)[1]["variants"][0]["runs"]:
            names = {each["name"] for each in run["violations"]}
            self.assertIn("share-group-drains", names)
            self.assertNotIn("share-record-skipped", names)

    def test_brokers_whose_sessions_expire_together_are_fenced_in_any_order_from_4_0_on(self):
        case = scenario(step(6, "crash", "brokers", 20), step(6, "crash", "controllers", 1))
        for version, varies in ("3.9", False), ("4.0", True):
            case["run"]["kafka"] = version
            _, output = call_json("run", case, "--seeds", "6")
            elections = {run["counts"]["elections"] for run in output["variants"][0]["runs"]}
            self.assertEqual(len(elections) > 1, varies)

    def test_a_producer_sends_no_records_on_a_new_connection_to_a_paused_broker(self):
        config = {"request.timeout.ms": 1000, "delivery.timeout.ms": 2000}
        result = self.result(scenario(step(10, "pause", "broker:1", 6),
                                      p={**PRODUCER, "config": config}))
        self.assertLessEqual(per_client(result, "recordsUnknown")["p"], 5)
        self.assertGreater(per_client(result, "recordsFailed")["p"], 15)

    def test_send_blocks_once_a_producer_without_brokers_has_rebootstrapped(self):
        for strategy, blocks in ("rebootstrap", True), ("none", False):
            config = {"request.timeout.ms": 1000, "delivery.timeout.ms": 2000,
                      "metadata.recovery.strategy": strategy}
            case = scenario(step(10, "crash", "brokers", 10), p={**PRODUCER, "config": config},
                            topic={"assignment": {"0": [1]}})
            case["cluster"]["brokers"]["count"] = 1
            # --check-reckoning also verifies that fast-forwarding does not change the outcome.
            result = self.result(case, "--check-reckoning")
            self.assertEqual(per_client(result, "recordsFailed")["p"] < 10, blocks)


class Operators(Case):
    def test_strimzi_respects_the_minimum_isr_of_a_topic_with_zookeeper(self):
        cut = {"at": "6s", "do": "partition", "between": ["broker:1", "broker:2"], "for": "30s"}
        case = scenario(cut, step(20, "rolling-restart", "broker:3", policy="strimzi"), seconds=90,
                        topic={"assignment": {"0": [1, 2, 3]},
                               "config": {"min.insync.replicas": 2}},
                        config={"replica.lag.time.max.ms": 5000})
        case["expect"] = {"metrics": [{"metric": "partition.isr", "labels": {"topic": "t"},
                                       "window": ["5s", "90s"], "min": {"min": 2}}]}
        self.assertEqual(self.result(with_zookeeper(case))["outcome"], "held")


class ClientsAfterOutages(Case):
    def test_send_blocks_in_some_seeds_while_all_brokers_are_down(self):
        # After a rebootstrap, only the records that were already queued time out.
        config = {"request.timeout.ms": 2000, "delivery.timeout.ms": 6000}
        case = scenario(step(10, "crash", "brokers", 12), p={**PRODUCER, "config": config})
        runs = call_json("run", case, "--seeds", 10)[1]["variants"][0]["runs"]
        self.assertLess(min(per_client(run, "recordsFailed")["p"] for run in runs), 15)

    def test_on_3_9_a_producer_that_loses_its_id_during_a_commit_cannot_abort(self):
        # These counts are those of Kafka 3.9.1.
        run = first_run(ROOT / "tests/real/differences/unmapped-producer-id.json")
        self.assertEqual([per_client(run, field)["shop"]
                          for field in ("recordsSent", "recordsAcknowledged")], [22, 19])
        self.assertEqual({error for call, error in errors(run) if call != "attempt"},
                         {"INVALID_PRODUCER_ID_MAPPING"})


class Bounds(Case):
    def test_an_isr_that_shrinks_for_a_few_milliseconds_fails_its_bound(self):
        shrunk = {"metric": "partition.isr", "op": "==", "value": 1}
        case = scenario(step(10, "pause", "broker:2"),
                        {"when": shrunk, "do": "resume", "target": "broker:2"},
                        topic={"assignment": {"0": [1, 2]}},
                        config={"replica.lag.time.max.ms": 2000})
        case["expect"] = {"metrics": [{"metric": "partition.isr", "window": ["8s", "20s"],
                                       "min": {"min": 2}}]}
        runs = call_json("run", case, "--seeds", 5)[1]["variants"][0]["runs"]
        self.assertEqual({run["outcome"] for run in runs}, {"violated"})


class TransactionalWorkloads(Case):
    def test_no_empty_transaction_follows_one_that_ends_after_the_stop(self):
        case = scenario(step(12, "pause", "brokers", 8),
                        p={**TRANSACTIONAL, "stop": "15s", "config": {"transactional.id": "x"}})
        story = call("run", case, "--story", code=0).stdout
        self.assertIn("with 10 records", story)
        self.assertNotIn("with 0 records", story)


class Disks(Case):
    def test_a_leader_with_a_hanging_disk_keeps_its_followers_in_the_isr(self):
        case = scenario(step(10, "disk", "broker:1", 45, stall=True),
                        step(50, "disk-wipe", "broker:1", 14), seconds=68,
                        config={"min.insync.replicas": 2})
        case["run"]["kafka"] = "3.9"
        case["expect"] = {"metrics": [{"metric": "partition.isr", "labels": {"topic": "t"},
                                       "window": ["10s", "50s"], "min": {"min": 3}}]}
        self.result(case)

    def test_an_append_waits_for_three_fsync_calls_from_4_4_on(self):
        for version, calls in ("4.3", 1), ("4.4", 3):
            case = scenario(step(10, "disk", "broker:1", 20, fsync="100ms"),
                            topic={"assignment": {"0": [1]}, "config": {"flush.messages": 1}},
                            p={**PRODUCER, "rate": "1/s"})
            case["run"]["kafka"] = version
            (producer,) = self.result(case)["clients"]
            self.assertIn(producer["latencyUs"]["max"] // 100_000, (calls, calls + 1))

    def test_a_flush_is_fast_again_when_its_fault_has_ended(self):
        case = scenario(step(10, "disk", "broker:1", 1, fsync="2s"),
                        topic={"assignment": {"0": [1]}, "config": {"flush.messages": 1}})
        self.assertIn(longest_write(self.result(case)), (1, 2, 3))

    def test_a_halting_broker_keeps_its_connections_so_a_retry_is_reordered(self):
        case = scenario(step(10, "disk-full", "broker:1", 12),
                        p={**PRODUCER, "rate": "20/s",
                           "config": {"acks": "1", "enable.idempotence": False}})
        found = {violation["name"] for violation in self.result(case, code=1)["violations"]}
        self.assertIn("nonmonotonic-send", found)

    def test_a_stopping_broker_closes_its_connections_although_its_disk_hangs(self):
        case = scenario(step(10, "disk", "broker:1", 20, stall=True),
                        step(12, "shutdown", "broker:1", 3))
        self.assertLess(longest_write(self.result(case)), 6)

    def test_a_broker_with_a_new_disk_loses_its_leaderships_before_its_session_ends(self):
        case = scenario(step(10, "disk-wipe", "broker:1", 2))
        self.assertLess(longest_write(self.result(case)), 4)

    def test_a_new_disk_blocks_a_reassignment_only_if_that_began_before_the_restart(self):
        cut = {"at": "3500ms", "do": "partition", "between": ["broker:1", "broker:2"], "for": "5s"}
        for start, code in (10, 0), (4, 1):
            move = step(start, "reassign", partitions=[{"topic": "t", "partition": 0,
                                                        "replicas": [2]}])
            case = scenario(cut, move, step(5, "disk-wipe", "broker:2"),
                            topic={"assignment": {"0": [1]}})
            del case["workloads"]
            result = self.result(case, code=code)
            self.assertEqual({found["cause"]["name"] for found in result["violations"]},
                             {"reassignment-keeps-leader"} if code else set())


class Pauses(Case):
    def test_a_heartbeat_races_with_the_session_timeout_when_its_coordinator_resumes(self):
        config = GROUP["config"] | {"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}
        # The heartbeat waits behind a commit, which keeps its connection busy.
        case = scenario(step(15, "pause", "coordinator:g", 6.5),
                        c={**GROUP, "commit": "sync", "config": config},
                        config={"group.coordinator.append.linger.ms": 400})
        _, output = call_json("run", case, "--seeds", "12")
        rebalances = [run["groups"][0]["rebalances"] for run in output["variants"][0]["runs"]]
        self.assertEqual({count > 1 for count in rebalances}, {True, False})


class IdleFetches(Case):
    def test_an_idle_consumer_costs_few_events(self):
        idle = {**PRODUCER, "records": 1}
        reader = {"type": "reader", "topics": ["t"], "config": {"fetch.max.wait.ms": 10}}
        without, with_reader = (self.result(case)["counts"]["events"]
                                for case in (scenario(p=idle), scenario(p=idle, r=reader)))
        self.assertLess(with_reader - without, 500)  # It fetches 4,000 times.

    def test_parked_fetches_of_consumers_change_no_outcome(self):
        for protocol, commit in ("classic", "sync"), ("consumer", "auto"):
            group = {**GROUP, "count": 2, "commit": commit, "processing": "700ms",
                     "config": {"group.protocol": protocol, "metadata.max.age.ms": 7000}}
            case = scenario(topic={"partitions": 4, "replicationFactor": 3}, c=group,
                            p={**PRODUCER, "rate": "12/m",
                               "key": {"gen": "uniform", "cardinality": 9}},
                            r={"type": "reader", "topics": ["t"]})
            case["chaos"] = {"profile": "moderate"}
            status, _ = call_json("run", case, "--seeds", "10", "--check-reckoning")
            self.assertIn(status, (0, 1, 2))  # A difference gives 3.


class Differences(Case):
    def test_a_violation_says_if_its_kind_of_fault_was_never_compared_with_kafka(self):
        for fault, is_compared in ((step(8, "clock", "broker:2", 1, freeze=True), False),
                                   (step(8, "clock", "broker:2", 1, skew="1s"), True)):
            case = scenario(fault, step(10, "disk-wipe", "broker:1", 1),
                            topic={"assignment": {"0": [1]}})
            self.assertEqual(not notices(self.result(case, code=1), "fault-not-compared"),
                             is_compared)

    def test_only_a_run_that_hits_a_known_difference_from_kafka_reports_it(self):
        self.assertFalse(notices(self.result(scenario(c=GROUP)), "model-differs"))
        for case in (
            with_zookeeper(scenario(step(10, "crash", "broker:3", 1))),
            with_zookeeper(scenario(step(0, "crash", "zookeepers", 22))),
            scenario(step(10, "config", set={"producer.id.expiration.ms": 100000})),
        ):
            self.assertTrue(notices(self.result(case), "model-differs"), case)
        # This difference can hide a failure, so the run is inconclusive.
        early = scenario(step(10, "create-topic", topic="u"), q={**PRODUCER, "topic": "u"})
        self.assertTrue(notices(self.result(early, code=2), "model-differs"))

    def test_a_retried_startup_puts_a_bound_over_time_in_doubt(self):
        for down, statistic, code in (1, "last", 0), (1, "min", 2), (22, "min", 0):
            case = with_zookeeper(scenario(step(10, "crash", "broker:3", down)))
            case["expect"] = {"metrics": [{"metric": "brokers.alive", "window": ["5s", "40s"],
                                           statistic: {"min": 2}}]}
            if statistic == "last":
                del case["expect"]["metrics"][0]["window"]
            found = notices(self.result(case, code=code), "model-differs")
            self.assertEqual(len(found), down == 1)

    def test_a_startup_that_the_settle_phase_retries_puts_no_bound_in_doubt(self):
        for seed in range(12):
            draw = random.Random(seed)
            broker, session = draw.randint(1, 3), draw.randint(8, 30)
            late = 40 - draw.randint(1, 4)  # The session outlasts run.duration.
            fault = (step(draw.randint(10, 25), "disk-fail", f"directory:{broker}/0", 8),
                     step(late, "crash", f"broker:{broker}"),
                     step(late, "power-loss", f"broker:{broker}", 60))[seed % 3]
            case = with_zookeeper(scenario(fault, config={
                "log.dirs": "a,b", "zookeeper.session.timeout.ms": session * 1000}))
            case["run"]["settle"] = "90s"
            case["expect"] = {"metrics": [{"metric": "brokers.alive", "window": ["5s", "40s"],
                                           "min": {"min": 2}}]}
            with self.subTest(seed=seed):
                self.assertEqual(len(notices(self.result(case), "model-differs")), 1)
                case["timeline"].insert(0, step(6, "crash", f"broker:{broker}", 1))
                self.result(case, code=2)


if __name__ == "__main__":
    main()
