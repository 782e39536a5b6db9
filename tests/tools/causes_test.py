"""Violations name their cause, and only with evidence."""

import json
import os
import tempfile

from harness import Case, main

DELETED_TOPIC: dict = {
    "cluster/config/auto.create.topics.enable": False, "run/maxSettleExtension": "0s",
    "topics": {"u": {"replicationFactor": 3}},
    "workloads": {"g": {"type": "consumer-group", "group": "g", "topics": ["u"]}},
    "timeline": [
        {"at": "12s", "do": "delete-topic", "with": {"topic": "u"}},
        {"at": "15s", "do": "set-workload", "with": {"workload": "g", "members": 2}},
    ],
}
SLOW_VOTER: dict = {
    "run/kafka": "3.9",
    "cluster/controllers": {"mode": "kraft", "count": 3},
    "workloads": {},
    "timeline": [{"at": at, "do": "partition", "for": "15s",
                  "between": [f"controller:{voter}", ["controllers", f"!controller:{voter}"]]}
                 for voter, at in enumerate(("5s", "30s"))],
    "run/duration": "50s",
}


def scenario(parts):
    """The arguments for a small scenario with these parts replaced."""
    base = {
        "run": {"duration": "25s", "settle": "45s"},
        "cluster": {"brokers": {"count": 3}, "config": {
            "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}},
        "topics": {"t": {"assignment": {"0": [1, 2, 3]}}},
        "workloads": {"p": {"type": "producer", "topic": "t", "rate": "5/s"}},
        "timeline": [],
        "expect": {},
    }
    return ["first-failure", *(word for key, value in {**base, **parts}.items()
                               for word in ("--set", f"/{key}={json.dumps(value)}"))]


class Causes(Case):
    def violations(self, *arguments, code=1):
        result = self.loads(code, "run", *arguments, "--format", "json")
        return [each for run in result["variants"][0]["runs"] for each in run["violations"]]

    def names(self, *arguments):
        return {each.get("cause", {}).get("name") for each in self.violations(*arguments)}

    def test_a_bug_of_an_old_version_has_its_ticket_and_the_release_with_the_fix(self):
        cause = self.violations(*scenario(SLOW_VOTER))[0]["cause"]
        self.assertEqual([cause[key] for key in ("kind", "name", "ticket", "fixedIn")],
                         ["known-bug", "pre-vote", "KIP-996", "4.0"])
        self.exits(0, "run", *scenario({**SLOW_VOTER, "run/kafka": "4.0"}))

    def test_a_pipeline_that_waits_for_a_deleted_topic_is_not_the_auto_commit_bug(self):
        pipeline = scenario({
            "topics/u": {}, "timeline": DELETED_TOPIC["timeline"][:1],
            "workloads/late": {"type": "transform", "group": "g", "topics": ["t"], "to": "u",
                               "start": "15s"},
            "cluster/config/auto.create.topics.enable": False, "run/maxSettleExtension": "0s",
            "workloads/g": {"type": "transform", "group": "g", "topics": ["t"], "to": "u"}})
        self.assertEqual(self.names(*pipeline), {"member-blocked-on-deleted-topic"})

    def test_a_late_commit_is_not_described_as_needing_a_new_coordinator(self):
        text = " ".join(self.exits(0, "causes", "commits-in-order").stdout.split())
        self.assertIn("evidence: a rerun with the fix; or, if the coordinator has changed", text)

    def test_a_violation_without_evidence_gets_no_cause(self):
        too_large = scenario({"workloads/p/value": {
            "size": {"dist": "uniform", "min": "500KiB", "max": "3MiB"}}})
        self.assertEqual(self.names(*too_large), {None})

    def test_the_allow_entry_makes_the_run_pass(self):
        cause = self.violations(*scenario(DELETED_TOPIC))[0]["cause"]
        self.assertEqual((cause["ticket"], cause["fixedIn"]), ("KAFKA-16235", None))
        allowed = scenario({**DELETED_TOPIC, "expect": {"allow": [cause["allow"]]}})
        self.assertTrue(self.violations(*allowed, code=0)[0]["cause"]["accepted"])

    def test_run_explain_sweep_and_the_report_print_the_cause(self):
        with tempfile.TemporaryDirectory() as folder:
            for code, verb, *options in (
                (1, "run", "-v", "--report", "html=report.html"), (0, "explain"),
                (1, "sweep", "--seeds", "1..2"),
            ):
                text = self.exits(code, verb, "first-failure", *options, cwd=folder).stdout
                self.assertIn('{"cause":"unclean-election",', text)
            with open(os.path.join(folder, "report.html"), encoding="utf-8") as report:
                self.assertTrue("Cause: unclean-election" in report.read())

    def test_losses_are_told_apart_by_their_evidence(self):
        self.assertEqual(self.names("first-failure"), {"unclean-election"})
        cut = [{"at": "8s", "do": "hold", "between": ["broker:1", f"broker:{other}"], "for": "15s"}
               for other in (2, 3)] + [{"at": "10s", "do": "crash", "target": "broker:1"}]
        for acks in "01":
            weak = scenario({"timeline": cut, "workloads/p/config": {"acks": acks}})
            self.assertEqual(self.names(*weak), {f"acks-{acks}"})
        outage = [{"at": "10s", "do": "power-loss", "target": "broker:*", "for": "2s"}]
        self.assertEqual(self.names(*scenario({"timeline": outage})), {"data-lost-on-disk"})

    def test_a_replaced_disk_explains_the_outage_and_the_next_election_explains_the_loss(self):
        parts: dict = {"run/kafka": "4.4", "topics/t/config": {"min.insync.replicas": 2},
                       "timeline": [
            {"at": "5s", "do": "crash", "target": ["broker:2", "broker:3"], "for": "15s"},
            {"at": "17s", "do": "disk-wipe", "target": "broker:1", "for": "5s"}]}
        self.assertEqual(self.names(*scenario(parts)), {"last-known-leader-lacks-records"})
        # After its session, the broker registers at once. The report of its new directory needs a
        # new connection, so it now arrives too late.
        parts["timeline"][1]["for"] = "12s"
        parts["run/duration"] = "35s"
        parts["network"] = {"default": {"latency": "20ms"}}
        self.assertEqual(self.names(*scenario(parts)), {"last-leader-disk-replaced"})
        rebalanced = {**parts, "cluster/config/leader.imbalance.check.interval.seconds": 20}
        self.assertEqual(self.names(*scenario(rebalanced)), {"last-known-leader-lacks-records"})

    def test_a_log_start_that_reverts_explains_divergent_replicas(self):
        found = self.violations(*scenario({"run/duration": "50s", "timeline": [
            {"at": "5s", "do": "partition", "for": "20s",
             "between": ["broker:1", ["broker:2", "broker:3"]]},
            {"at": "7s", "do": "crash", "target": "broker:1", "for": "40s"},
            {"at": "28s", "do": "delete-records",
             "with": {"topic": "t", "offset": "high-watermark"}},
            {"at": "29s", "do": "crash", "target": ["broker:2", "broker:3"], "for": "1s"}]}))
        causes = {each["name"]: each["cause"]["name"] for each in found}
        self.assertEqual(causes["committed-prefix-agree"], "log-start-written-at-once")

    def test_a_transaction_hangs_although_its_records_were_deleted(self):
        found = self.violations("--exhibit", "deletion-hides-divergence")
        self.assertEqual({each["name"]: each["cause"]["name"] for each in found}, dict.fromkeys(
            ("isr-has-committed", "hanging-transaction"), "deletion-hides-divergence"))

    def test_an_exhibit_is_attributed_to_its_own_bug(self):
        for name in (
            "commits-in-order", "forgotten-member-owns-nothing", "late-commit-is-fenced",
            "epoch-before-verification", "removed-replica-not-eligible", "leader-moved-away",
            "last-known-leader-lacks-records", "compaction-hides-divergence",
            "fenced-replica-misses-deletion", "deleted-batch-written-again",
            "stale-coordinator-rejects-commit", "leadership-awaits-registration",
            "reassignment-keeps-leader",
        ):
            with self.subTest(name):
                self.assertEqual(self.names("--exhibit", name), {name})

    def test_duplicates_are_told_apart_by_their_evidence(self):
        name = "clean-restart-forgets-sequences"
        self.assertEqual(self.names(name, "--set", "/expect={}"), {name})
        self.assertEqual(self.names("--exhibit", "answers-lost-without-idempotence"),
                         {"no-idempotence"})


class Retention(Case):
    def test_a_follower_tells_its_consumer_of_a_new_log_start(self):
        self.exits(0, "run", *scenario({
            "cluster/brokers/racks": ["a", "b", "c"],
            "cluster/config/replica.selector.class":
                "org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "cluster/nodeConfig": {"broker:1": {"log.retention.check.interval.ms": 2000}},
            "topics/t/config": {"retention.ms": 10000, "segment.ms": 2000},
            "workloads/r": {"type": "reader", "topics": ["t"], "config": {"client.rack": "b"}}}))


if __name__ == "__main__":
    main()
