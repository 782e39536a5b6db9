"""`odradek explore`: its findings reproduce, and it passes only after a complete search."""

import json
import pathlib
import resource
import signal
import tempfile
from xml.etree import ElementTree

from harness import Case, main
from launcher import case_sample, odradek

load_tests = case_sample

ONE_CRASH = ("--faults", "1", "--kinds", "crash")
ONE_CUT = ("--faults", "1", "--kinds", "network-cut")
OUTAGE = "partition.unwritable.time"


def findings(result, category):
    return [finding for finding in result["findings"] if finding["category"] == category]


def kinds(finding):
    return [fault["kind"] for fault in finding["faults"]]


class Explore(Case):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.producer: dict = {"type": "producer", "topic": "orders", "rate": "10/s"}
        self.topics: dict = {"orders": {"partitions": 3, "replicationFactor": 3}}
        self.cluster: dict = {"brokers": {"count": 3}, "config": {"min.insync.replicas": 2}}
        self.scenario: dict = {
            "version": 1,
            "name": "shop",
            "run": {"kafka": "4.4"},
            "cluster": self.cluster,
            "topics": self.topics,
            "workloads": {"shop": self.producer},
        }

    def command(self, code, *options):
        (self.folder / "shop.json").write_text(json.dumps(self.scenario))
        return self.exits(code, "explore", "shop.json", "-q", *options, cwd=self.folder)

    def explore(self, code, *options):
        return json.loads(self.command(code, "--format", "json", *options).stdout)

    def records(self, code, file):
        result = self.loads(code, "run", file, "--format", "json", cwd=self.folder)
        return result["variants"][0]["runs"][0]["records"]

    def assert_loss_and_remedy(self, result, change):
        (loss,) = findings(result, "loss")
        lost = self.records(1, loss["file"])["lost"]
        self.assertEqual(int(loss["result"].split()[0]), lost)
        self.assertGreater(self.records(1, loss["reducedFile"])["lost"], 0)
        self.assertEqual(loss["remedy"]["change"], change)
        code = 1 if loss["remedy"]["remainingFailures"] else 0
        self.assertEqual(self.records(code, loss["remedy"]["file"])["lost"], 0)
        return loss

    def test_acks_1_fails_with_one_fault_even_if_the_file_allows_loss(self):
        self.producer["config"] = {"acks": 1}
        self.scenario["expect"] = {
            "allow": [{"violation": name, "because": "acks=1"} for name in ("lost-write", "unseen")]
        }
        loss = self.assert_loss_and_remedy(self.explore(1), "acks=all")
        self.assertEqual(len(loss["faults"]), 1)
        self.assertEqual(loss["remedy"]["otherCombinations"], "none-found")

    def test_min_isr_1_loses_unflushed_records_with_two_faults(self):
        self.cluster["config"]["min.insync.replicas"] = 1
        result = self.explore(1, "--kinds", "replication-cut,power-loss")
        loss = self.assert_loss_and_remedy(result, "min.insync.replicas=2")
        self.assertEqual(kinds(loss), ["replication-cut", "power-loss"])

    def test_only_the_partition_with_two_replicas_in_a_rack_is_at_risk(self):
        self.cluster["brokers"] = {"count": 4, "racks": ["a", "b", "c"]}
        self.topics["orders"] = {"assignment": {"0": [1, 2, 3], "1": [1, 4, 2], "2": [3, 4, 2]}}
        result = self.explore(1, "--kinds", "lost-disk")
        self.assertEqual([group["partitions"] for group in result["classes"]], [2, 1])
        (loss,) = findings(result, "loss")
        self.assertEqual((len(loss["faults"]), loss["partitions"]), (2, 1))
        self.assertEqual(loss["remedy"]["change"], "replicas spread evenly over the racks")

    def test_safe_settings_need_three_faults_with_any_number_of_jobs(self):
        self.cluster["controllers"] = {"count": 3}
        dynamic = ("--set", "/cluster/features/kraft.version=1")
        self.assertEqual(self.explore(0, "--faults", "2", *dynamic)["faultsCovered"], 2)
        one, three = (self.explore(1, "--kinds", "power-loss", "--jobs", jobs) for jobs in "13")
        self.assertEqual(one, three)
        self.assertEqual(len(findings(one, "loss")[0]["faults"]), 3)

    def test_a_large_cluster_is_searched_with_fewer_brokers_and_confirmed_with_all(self):
        self.cluster["brokers"] = {"count": 12, "racks": ["a", "b", "c"] * 4}
        self.producer["config"] = {"acks": 1}
        (loss,) = findings(self.explore(1, "--faults", "1"), "loss")
        full, reduced = (json.loads((self.folder / loss[key]).read_text())["cluster"]["brokers"]
                         for key in ("file", "reducedFile"))
        self.assertGreater(self.records(1, loss["reducedFile"])["lost"], 0)
        self.assertEqual((len(full.get("spare", [])), len(reduced["spare"])), (0, 6))

    def test_limits_that_no_run_reaches_do_not_separate_classes(self):
        def class_count(*retentions):
            self.scenario["topics"] = self.topics | {
                f"topic-{ms}": {"replicationFactor": 3, "config": {"retention.ms": ms}}
                for ms in retentions}
            return len(self.explore(0, *ONE_CRASH)["classes"])

        days = [86_400_000 * count for count in (1, 2, 3)]
        self.assertEqual(class_count(*days), class_count(*days[:2]))
        self.assertGreater(class_count(*days, 60_000), class_count(*days))

    def test_a_broker_with_its_own_settings_is_not_symmetric(self):
        self.assertEqual(len(self.explore(0, *ONE_CRASH)["classes"]), 1)
        self.assertEqual(len(self.explore(0, *ONE_CRASH, "--no-pruning")["classes"]), 3)
        self.cluster["nodeConfig"] = {"broker:2": {"replica.lag.time.max.ms": 10000}}
        self.assertEqual(len(self.explore(0, *ONE_CRASH)["classes"]), 2)

    def test_a_second_producer_with_weaker_settings_is_searched(self):
        self.scenario["workloads"]["tracker"] = {**self.producer, "config": {"acks": 1}}
        self.assertTrue(findings(self.explore(1, *ONE_CUT), "loss"))

    def test_a_late_and_slow_weak_producer_is_confirmed(self):
        self.producer["rate"] = "100/s"
        late = {"rate": "5/s", "start": "50s", "config": {"acks": 1}}
        self.scenario["workloads"] = {"p": self.producer, "l": {**self.producer, **late}}
        self.assertTrue(findings(self.explore(1, *ONE_CUT), "loss")[0]["confirmed"])

    def test_a_weak_topic_does_not_hide_a_less_weak_one(self):
        self.topics.update(one={"replicationFactor": 1}, two={"replicationFactor": 2})
        # Replicated topics have two findings, because their losses have two causes.
        everything = [(["one"], 1), (["two"], 2), (["two"], 2), (["orders"], 3), (["orders"], 3)]
        for options, expected in (((), everything[:2]), (("--keep-going",), everything)):
            result = self.explore(1, "--kinds", "power-loss", *options)
            losses = [(loss["topics"], len(loss["faults"])) for loss in findings(result, "loss")]
            self.assertEqual(losses, expected)
            self.assertEqual(any("orders" in line for line in result["notCovered"]), not options)

    def test_combined_nodes_can_lose_every_replica(self):
        self.cluster["controllers"] = {"count": 3, "combined": True}
        options = ("--faults", "2", "--kinds", "lost-disk")
        self.explore(0, *options)
        self.topics["orders"]["replicationFactor"] = 2
        self.assertTrue(findings(self.explore(1, *options), "loss"))

    def test_a_quorum_that_one_fault_destroys_does_not_pass(self):
        self.cluster["controllers"] = {"count": 1}
        self.assertIn("quorum", self.explore(2, "--faults", "1")["gaps"][0])
        self.explore(0, *ONE_CRASH)

    def test_a_static_quorum_fails_whoever_wins_the_first_election(self):
        self.cluster["controllers"] = {"count": 3}
        options = ("--faults", "2", "--kinds", "network-cut,lost-disk")
        (finding,) = (one for one in self.explore(1, *options)["findings"] if one["fails"])
        self.assertEqual((finding["cause"]["name"], finding["remedy"]["change"]),
                         ("metadata-quorum-data-lost", "kraft.version=1"))
        self.records(1, finding["file"])
        self.records(1, finding["reducedFile"])
        self.records(0, finding["remedy"]["file"])

    def test_a_rack_with_a_majority_of_the_voters_fails_with_one_fault(self):
        self.cluster["brokers"]["racks"] = ["a", "b", "c"]
        self.cluster["controllers"] = {"count": 3, "racks": ["a", "a", "b"]}
        result = self.explore(1, "--faults", "1", "--kinds", "lost-disk")
        self.assertIn("metadata-quorum-data-lost", result["causes"])

    def test_shortcuts_save_events_and_change_no_finding(self):
        self.topics["audit"] = {"replicationFactor": 3, "config": {"cleanup.policy": "compact"}}
        options = ("--faults", "2", "--kinds", "crash", "-v")
        short, long = self.explore(0, *options), self.explore(0, *options, "--no-shortcuts")
        self.assertEqual(short["findings"], long["findings"])
        self.assertEqual([one.get("coveredBy") for one in short["classes"]], [None, 0])
        self.assertLess(short["cost"]["events"], 0.7 * long["cost"]["events"])

    def test_the_failure_of_an_internal_topic_is_not_searched_again_in_every_class(self):
        self.topics["audit"] = {"replicationFactor": 3, "config": {"cleanup.policy": "compact"}}
        self.cluster["config"]["offsets.topic.replication.factor"] = 1
        self.scenario["workloads"]["billing"] = {
            "type": "consumer-group", "group": "billing", "topics": ["orders"], "commit": "sync",
            "config": {"auto.offset.reset": "earliest"}}
        result = self.explore(1, "--faults", "2", "--kinds", "power-loss")
        self.assertEqual({topic for one in result["findings"] if one["fails"]
                          for topic in one["topics"]}, {"__consumer_offsets"})
        self.assertEqual([one["topics"] for one in result["classes"] if "coveredBy" in one],
                         [["audit"]])

    def test_a_weak_internal_topic_does_not_pass(self):
        self.producer["config"] = {"transactional.id": "shop"}
        self.cluster["config"]["transaction.state.log.min.isr"] = 1
        gaps = self.explore(2, "--faults", "2", "--kinds", "crash")["gaps"]
        self.assertIn("__transaction_state", gaps[0])
        self.cluster["config"]["transaction.state.log.replication.factor"] = 1
        self.assertIn("1 replica", self.explore(2, *ONE_CRASH)["gaps"][0])

    def test_acks_1_does_not_pass_because_the_followers_kept_up(self):
        self.producer["config"] = {"acks": 1, "retries": 0}
        self.assertIn("acks=all", self.explore(2, *ONE_CRASH)["gaps"][0])

    def test_a_minimum_isr_of_1_does_not_pass_on_combined_nodes(self):
        self.cluster["controllers"] = {"count": 3, "combined": True}
        self.topics["orders"]["config"] = {"min.insync.replicas": 1}
        options = ("--faults", "2", "--kinds", "lost-disk")
        self.assertIn("min.insync.replicas=2", self.explore(2, *options)["gaps"][0])
        self.scenario["expect"] = {"allow": [{"cause": "min-insync-replicas-1", "because": "logs"}]}
        self.explore(0, *options)

    def test_an_outage_close_to_its_limit_does_not_pass(self):
        self.assertIn("margin", self.explore(2, *ONE_CRASH, "--outage", "10s")["gaps"][0])
        self.scenario["expect"] = {"metrics": [{"metric": OUTAGE, "max": {"max": "10s"}}]}
        self.explore(2, *ONE_CRASH)
        self.explore(0, *ONE_CRASH, "--set", "/expect/metrics=[]")

    def test_a_topic_without_a_producer_is_searched(self):
        self.topics["audit"] = {"partitions": 2, "replicationFactor": 1}
        result = self.explore(1, "--kinds", "power-loss")
        loss = self.assert_loss_and_remedy(result, "replication factor 3")
        self.assertEqual(loss["topics"], ["audit"])
        self.assertEqual(loss["recurrence"], {"hits": 20, "runs": 20})
        self.assertIn("reassignment", loss["remedy"]["operations"][0])

    def test_duplicates_fail_unless_the_file_allows_them(self):
        self.producer["config"] = {
            "enable.idempotence": False,
            "max.in.flight.requests.per.connection": 1,
        }
        options = ("--faults", "1", "--kinds", "response-cut")
        (finding,) = findings(self.explore(1, *options), "duplicates")
        self.assertGreater(self.records(1, finding["file"])["duplicated"], 0)
        self.assertEqual(self.records(0, finding["remedy"]["file"])["duplicated"], 0)
        allow: dict = {"violation": "duplicate", "because": "retries"}
        self.scenario["expect"] = {"allow": [allow]}
        self.assertTrue(findings(self.explore(0, *options), "duplicates"))
        allow["max"] = 1000
        self.explore(2, *options)

    def test_retention_is_not_loss(self):
        self.topics["orders"]["config"] = {"retention.ms": 2000, "segment.ms": 1000}
        self.cluster["config"]["log.retention.check.interval.ms"] = 1000
        self.explore(0, *ONE_CRASH)

    def test_an_outage_fails_only_against_a_stated_limit_which_faults_outlast(self):
        self.explore(0, *ONE_CRASH, "--outage", "60s")
        self.cluster["config"]["min.insync.replicas"] = 3
        (outage,) = findings(self.explore(0, *ONE_CRASH), "unavailability")
        self.assertEqual(outage["remedy"]["change"], "min.insync.replicas=2")
        self.explore(1, *ONE_CRASH, "--outage", "60s")
        self.scenario["expect"] = {"metrics": [{"metric": OUTAGE, "max": {"max": "60s"}}]}
        self.explore(1, *ONE_CRASH)

    def test_a_bound_passes_only_if_it_was_verified(self):
        for code, bound in (
            (0, {"metric": OUTAGE, "max": {"max": "20s"}}),
            (1, {"metric": OUTAGE, "max": {"max": "2s"}}),
            (2, {"metric": OUTAGE, "max": {"max": "20s"}, "window": ["1s", "2s"]}),
            (1, {"metric": "produce.ack.latency", "max": {"max": "5s"}}),
            (2, {"metric": "produce.ack.latency", "max": {"max": "60s"}}),
            (2, {"metric": "produce.records.acked", "total": {"min": 1}}),
        ):
            with self.subTest(bound):
                self.scenario["expect"] = {"metrics": [bound]}
                self.explore(code, *ONE_CRASH)

    def test_an_unconfirmed_finding_is_inconclusive(self):
        # The full scenario sends no record during the fault.
        self.producer.update(rate="0.001/s", config={"acks": 1})
        (loss,) = findings(self.explore(2, *ONE_CUT), "loss")
        self.assertEqual((loss["confirmed"], loss["file"], loss["remedy"]), (False, None, None))

    def test_an_incomplete_search_is_inconclusive(self):
        self.assertIn("budget", self.explore(2, "--budget", "1ms")["gaps"][0])
        self.explore(2, *ONE_CRASH, "--set", "/run/maxEvents=2000")
        change = {"topic": "orders", "set": {"min.insync.replicas": 1}}
        self.scenario["timeline"] = [{"at": "9s", "do": "config", "with": change}]
        self.assertIn("timeline", self.explore(2, *ONE_CRASH)["gaps"][0])

    def test_zookeeper_and_combined_nodes(self):
        self.producer["config"] = {"acks": 1}
        self.scenario["run"]["kafka"] = "3.9"
        for controllers in ({"mode": "zookeeper"}, {"count": 3, "combined": True}):
            self.cluster["controllers"] = controllers
            self.assert_loss_and_remedy(self.explore(1, *ONE_CUT), "acks=all")

    def test_reports_keep_the_users_text_as_text(self):
        self.producer["config"] = {"acks": 1}
        reports = ("--report", "junit=r.xml", "--report", "html=r.html")
        text = self.command(1, *ONE_CUT, *reports, "--out", "<b>& c").stdout
        repeat = "odradek run '<b>& c/shop-loss-1.json'"
        self.assertIn(repeat, text)
        failed = ElementTree.parse(self.folder / "r.xml").find(".//testcase[failure]")
        self.assertEqual(failed.get("name"), "loss")
        self.assertIn(repeat, failed.findtext("failure"))
        page = (self.folder / "r.html").read_text()
        self.assertIn("Data loss with 1 fault", page)
        self.assertNotIn("<b>&", page)

    def test_a_full_disk_leaves_the_result_and_no_cut_file(self):
        def limit_files():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))

        self.producer["config"] = {"acks": 1}
        (self.folder / "shop.json").write_text(json.dumps(self.scenario))
        done = odradek("explore", "shop.json", *ONE_CUT, "--out=out", cwd=self.folder,
                       preexec_fn=limit_files, code=74)
        self.assertIn("the smallest failure found has 1 fault", done.stdout)
        self.assertEqual([*(self.folder / "out").iterdir()], [])

    def test_bad_input_is_refused(self):
        for option, value in (("--faults", "0"), ("--kinds", "fire"), ("--fault-duration", "0s")):
            self.assertIn(option, self.command(64, option, value).stderr)
        self.command(64, "--report", "json=./shop.json")
        self.command(74, "--out", "shop.json/findings")
        self.scenario["sweep"] = {"/run/kafka": ["4.3", "4.4"]}
        self.assertIn("--variant", self.command(64).stderr)
        self.scenario["workloads"]["app"] = {"type": "external"}
        self.command(65)


if __name__ == "__main__":
    main()
