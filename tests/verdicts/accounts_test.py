"""Every input has one outcome, and the outcomes decide the verdict."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import CONSUMERS, cause_names, causes, healthy
from launcher import first_run, main

OUTCOMES = ("done", "repeated", "rejected", "aborted", "deadLettered", "skipped", "lost", "unknown")
KILL = {"at": "15s", "do": "kill-client", "target": "client:billing", "for": "25s"}
SMALL_RECORDS = {"at": "10s", "do": "config",
                 "with": {"topic": "orders", "set": {"max.message.bytes": 100}}}


def account(run, name):
    return next(each for each in run["accounts"] if each["name"] == name)


def count(run, invariant):
    return sum(each["count"] for each in run["violations"] if each["name"] == invariant)


def auto_committing(timeline):
    given = healthy("kip848", timeline)
    given["workloads"]["billing"] |= {"commit": "auto", "processingPerRecord": "300ms"}
    return given


class Accounts(unittest.TestCase):
    def test_every_record_has_one_outcome_for_each_workload(self):
        for consumer in CONSUMERS:
            run = first_run(healthy(consumer, [KILL]), code=0)
            shop, billing = account(run, "shop"), account(run, "billing")
            self.assertEqual((shop["done"], billing["done"] + billing["repeated"]), (200, 200))
            self.assertEqual([sum(map(each.get, OUTCOMES)) for each in (shop, billing)], [200] * 2)

    def test_a_retry_in_a_recreated_topic_counts_once(self):
        run = first_run("topic-deleted-while-written", code=0)
        self.assertEqual(run["records"]["sent"],
                         sum(client.get("recordsSent", 0) for client in run["clients"]))

    def test_a_reader_has_an_account(self):
        given = healthy()
        given["workloads"]["audit"] = {"type": "reader", "topics": ["orders"], "start": "25s"}
        audit = account(first_run(given, code=0), "audit[0]")
        self.assertEqual((audit["kind"], audit["done"] + audit["skipped"]), ("reader", 200))
        self.assertAlmostEqual(audit["skipped"], 100, delta=5)

    def test_processed_records_of_aborted_transactions_are_counted(self):
        for consumer in CONSUMERS:
            given = healthy(consumer)
            given["workloads"]["shop"] |= {"config": {"transactional.id": "t"},
                                           "transactions": {"records": 4, "abort": 0.2}}
            run = first_run(given, code=0)
            aborted = account(run, "billing")["abortedProcessed"]
            self.assertEqual(aborted > 0, consumer != "transform")  # It has read_committed.
            self.assertLessEqual(aborted, account(run, "shop")["aborted"])

    def test_retention_loses_records_for_every_kind_of_group(self):
        for consumer in CONSUMERS:
            with self.subTest(consumer):
                given = healthy(consumer, [KILL])
                given["topics"]["orders"]["config"] = {"retention.ms": 8000, "segment.ms": 4000}
                given["cluster"]["config"]["log.retention.check.interval.ms"] = 4000
                run = first_run(given, code=1)
                self.assertEqual(cause_names(run), {"retention-too-short"})
                self.assertEqual(account(run, "billing")["lost"],
                                 count(run, "lost-processing") + count(run, "share-record-skipped"))

    def test_work_that_mostly_fails_needs_a_fault_or_an_expectation(self):
        given = healthy(timeline=[SMALL_RECORDS])
        run = first_run(given, code=1)
        self.assertEqual(count(run, "work-mostly-fails"), account(run, "shop")["rejected"])
        self.assertEqual(cause_names(run), {"max.message.bytes"})
        given["expect"]["allow"] = [causes(run)[0]["allow"]]
        first_run(given, code=0)

        given = healthy(timeline=[{"at": "10s", "do": "crash", "target": "brokers", "for": "34s"}])
        given["workloads"]["shop"]["config"] = {"delivery.timeout.ms": 2000,
                                                "request.timeout.ms": 1000,
                                                "metadata.recovery.strategy": "none"}
        self.assertGreater(account(first_run(given, code=0), "shop")["rejected"], 100)

    def test_declared_aborts_do_not_excuse_timeouts(self):
        given = healthy()
        shop = given["workloads"]["shop"]
        shop |= {"config": {"transactional.id": "t"}, "transactions": {"records": 70, "abort": 0.1}}
        first_run(given, code=0)
        shop["config"]["transaction.timeout.ms"] = 2000
        self.assertEqual(cause_names(first_run(given, code=1)), {"transaction.timeout.ms"})

    def test_an_early_commit_is_no_loss_and_passes_as_a_known_bug(self):
        run = first_run(auto_committing([]), code=0)
        self.assertEqual({each["name"] for each in run["violations"]}, {"early-commit"})
        self.assertEqual(account(run, "billing")["lost"], 0)

    def test_an_early_commit_is_a_loss_if_no_member_returns(self):
        given = auto_committing([{"at": "35s", "do": "kill-client", "target": "client:billing"}])
        given["workloads"]["billing"]["onCrash"] = "stay-dead"
        run = first_run(given, code=1)
        self.assertEqual(count(run, "lost-processing"), account(run, "billing")["lost"])

    def test_an_avoidable_loss_needs_its_own_entry(self):
        given = auto_committing([KILL | {"at": "35s", "for": "1s"}])
        run = first_run(given, code=1)
        self.assertEqual(count(run, "lost-processing"), account(run, "billing")["lost"])
        cause = next(each for each in causes(run) if not each["accepted"])
        self.assertIn("enable.auto.commit", cause["workaround"])
        given["expect"]["allow"] = [cause["allow"]]
        first_run(given, code=0)


class Causes(unittest.TestCase):
    def test_an_inconclusive_run_names_its_setting(self):
        given = healthy()
        given["workloads"]["shop"]["config"]["max.request.size"] = 50
        self.assertEqual(cause_names(first_run(given, code=2)), {"max.request.size"})

    def test_two_settings_that_each_suffice_are_both_named(self):
        given = healthy()
        given["workloads"]["shop"]["config"]["max.request.size"] = 50
        given["topics"]["orders"]["config"]["max.message.bytes"] = 50
        self.assertEqual(cause_names(first_run(given, code=2)),
                         {"max.request.size", "max.message.bytes"})

    def test_a_bound_that_no_setting_breaks_has_no_cause(self):
        given = healthy(timeline=[{"at": "10s", "do": "crash", "target": "brokers", "for": "20s"}])
        given["expect"]["metrics"] = [{"metric": "produce.ack.latency", "max": {"max": "5s"}}]
        self.assertEqual(cause_names(first_run(given, code=1)), set())

    def test_replicas_in_one_rack(self):
        given = healthy(timeline=[{"at": "20s", "do": "power-loss", "target": "broker:[1-3]",
                                   "for": "5s"}])
        given["cluster"]["brokers"] = {"count": 5, "racks": list("aaabc")}
        given["topics"]["orders"] = {"assignment": {"0": [1, 2, 3]}}
        self.assertIn("replicas-share-rack", cause_names(first_run(given, code=1)))
        given["timeline"][0]["target"] = "brokers"
        del given["workloads"]["billing"]
        self.assertNotIn("replicas-share-rack", cause_names(first_run(given, code=1)))

    def test_a_shared_rack_is_not_blamed_for_reordered_commits(self):
        racks: dict = {"racks": list("abc")}
        given = {
            "version": 1, "name": "racks", "run": {"kafka": "4.3", "seed": 39, "duration": "52s"},
            "cluster": {"brokers": {"count": 4, **racks}, "controllers": {"count": 3, **racks},
                        "config": {"min.insync.replicas": 2, "offsets.topic.num.partitions": 2},
                        "features": {"kraft.version": 1}},
            "topics": {"beds": {"assignment": {"0": [1, 2, 3], "1": [4, 1, 2]}}},
            "workloads": {
                "g": {"type": "consumer-group", "count": 2, "group": "g-beds", "topics": ["beds"],
                      "commit": "async", "processingPerRecord": "50ms",
                      "config": {"auto.offset.reset": "earliest", "partition.assignment.strategy":
                                 "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}},
                "p": {"type": "producer", "count": 2, "topic": "beds", "rate": "3/s",
                      "key": {"gen": "uniform", "cardinality": 12}}},
            "timeline": [{"at": "21672359us", "do": "power-loss", "for": "25s",
                          "target": ["controller:2", "broker:3"]}],
        }
        self.assertEqual(cause_names(first_run(given, code=1)), {"commits-in-order"})

    def test_controllers_that_lose_flushed_metadata(self):
        given = healthy(timeline=[
            {"at": "30s", "do": "disk", "target": "controllers", "with": {"fsyncLies": 1}},
            {"at": "40s", "do": "power-loss", "target": "controllers", "for": "2s"}])
        given["cluster"]["controllers"] = {"count": 3}
        self.assertEqual(cause_names(first_run(given, code=1)), {"metadata-quorum-data-lost"})


if __name__ == "__main__":
    main()
