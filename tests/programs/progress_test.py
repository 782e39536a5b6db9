"""The checks that need only a program's requests, and the end of the drain phase."""

import unittest

from harness import ProgramTest, fixture
from launcher import case_sample

load_tests = case_sample
CONFIG = {
    "offsets.topic.num.partitions": 1,
    "offsets.topic.replication.factor": 1,
    "transaction.state.log.num.partitions": 1,
    "transaction.state.log.replication.factor": 1,
    "transaction.state.log.min.isr": 1,
    "share.coordinator.state.topic.num.partitions": 1,
    "share.coordinator.state.topic.replication.factor": 1,
    "share.coordinator.state.topic.min.isr": 1,
    "group.initial.rebalance.delay.ms": 0,
    "message.max.bytes": 2000,
}
SHOP = {"type": "producer", "topic": "orders", "rate": "2/s", "template": {"value": "{id}"}}
KILL = {"at": "8s", "do": "kill-client", "target": "programs", "for": "3s"}
ORDERS = {"topic": "orders", "id": "value"}
FLOWS = [{"name": "order", "input": ORDERS, "output": {"line": "billed {id}"}}]


def scenario(seconds=15, feed=True, timeline=(), allow=(), policy=None, **application):
    """`policy` adds the topic "state" with this cleanup policy, and a producer."""
    state = {"partitions": 1, "replicationFactor": 1, "config": {"cleanup.policy": policy}}
    other = {**SHOP, "topic": "state", "template": {"key": "{id}", "value": "{id}"}}
    return {
        "version": 1,
        "name": "progress",
        "run": {"kafka": "4.4", "duration": f"{seconds}s"},
        "cluster": {"brokers": {"count": 1}, "config": CONFIG},
        "topics": {
            "orders": {"partitions": 1, "replicationFactor": 1},
            **({"state": state} if policy else {}),
        },
        "workloads": {
            "app": {"type": "program"},
            **({"shop": SHOP} if feed else {}),
            **({"other": other} if policy else {}),
        },
        "timeline": list(timeline),
        "expect": {"allow": [{"violation": name, "because": "intended"} for name in allow]},
        "application": {"drain": "120s", "maxRepeatedRequests": 30, **application},
    }


class ProgressCase(ProgramTest):
    def run_client(self, behaviour, **options):
        code, document, stderr = self.run_test(
            scenario(**options), "--seed", 1, command=fixture("progress_client", behaviour)
        )
        self.assertIn("results", document, (document, stderr))
        result = document["results"][0]
        self.virtual_seconds = result["virtualSeconds"]
        self.violations = {one["name"]: one["message"] for one in result["violations"]}
        self.notices = {one["name"] for one in document["variants"][0]["notices"]} - {"not-checked"}
        return code

    def assert_passes(self, behaviour, *notices, **options):
        code = self.run_client(behaviour, **options)
        self.assertEqual((code, self.violations, self.notices), (0, {}, set(notices)))

    def assert_passes_without_records(self, behaviour, *notices, **options):
        name = "nothing-received"
        self.assert_passes(behaviour, name, *notices, feed=False, allow=[name], **options)

    def assert_violates(self, behaviour, name, pattern, **options):
        self.assertEqual((self.run_client(behaviour, **options), set(self.violations)), (1, {name}))
        self.assertRegex(self.violations[name], pattern)


class SkippedRecordsTest(ProgressCase):
    def test_a_commit_past_unfetched_records_is_reported(self):
        self.assert_violates("skips", "commit-past-unfetched", r"app\[0\] committed .* orders-0")

    def test_a_transactional_commit_is_checked(self):
        self.assert_violates("skips-in-transaction", "commit-past-unfetched", "fetched offset 0")

    def test_records_may_be_fetched_after_the_commit(self):
        self.assert_passes("skips-and-rereads")

    def test_aborted_records_and_markers_may_be_skipped(self):
        self.assert_passes("skips-aborted", "commit-outside-transaction", feed=False)

    def test_a_first_start_at_latest_is_a_notice(self):
        self.assert_passes("latest", "started-at-latest")

    def test_a_step_may_reset_offsets(self):
        reset = {"group": "billing", "topics": ["orders"], "to": "latest"}
        step = {"at": "10s", "do": "reset-offsets", "with": reset}
        self.assert_passes("correct", timeline=[KILL, step])

    def test_deleted_records_may_be_skipped(self):
        step = {"at": "5s", "do": "delete-records", "with": {"topic": "orders", "offset": 3}}
        self.assert_passes("late", timeline=[step])


class StuckGroupTest(ProgressCase):
    def test_a_consumer_that_stops_fetching_is_stuck(self):
        self.assert_violates("hangs", "group-stuck", "no running instance has fetched")

    def test_a_restarted_instance_is_responsible_for_its_group(self):
        self.assert_violates("hangs-after-restart", "group-stuck", "no running instance",
                             timeline=[KILL])

    def test_a_kip_848_member_is_responsible_until_it_leaves(self):
        self.assert_violates("kip-848-hangs", "group-stuck", "no running instance")
        self.assert_passes("kip-848-leaves", "group-lag-remains")

    def test_commits_that_keep_failing_are_reported(self):
        self.assert_violates("commits-fail", "group-stuck", "commits keep failing")

    def test_a_stall_without_any_commit_is_inconclusive(self):
        self.assertEqual((self.run_client("hangs-without-commit"), self.violations), (2, {}))
        self.assertIn("programs-not-tested", self.notices)

    def test_a_deleted_topic_is_no_backlog(self):
        step = {"at": "14s", "do": "delete-topic", "with": {"topic": "orders"}}
        self.assertEqual((self.run_client("hangs", timeline=[step]), self.violations), (0, {}))

    def test_a_changelog_is_no_backlog(self):
        self.assert_passes("pauses-own-topic", policy="compact")
        self.assert_violates("pauses-own-topic", "group-stuck", "in state-0", policy="delete")
        self.assert_violates("pauses-other-topic", "group-stuck", "in state-0", policy="compact")

    def test_a_changelog_is_known_by_its_policy_with_zookeeper_too(self):
        document = scenario(policy="compact")
        document["run"]["kafka"] = "3.9"
        document["cluster"].update(controllers={"mode": "zookeeper"}, config={
            key: value for key, value in CONFIG.items() if not key.startswith("share.")})
        code, result, _ = self.run_test(
            document, "--seed", 1, command=fixture("progress_client", "pauses-own-topic"))
        self.assertEqual(code, 0, result)

    def test_a_program_may_pause_its_own_topic_if_its_flows_are_complete(self):
        self.assert_passes("pauses-own-topic", "group-lag-remains",
                           policy="delete", flows=FLOWS)
        self.assert_violates("pauses-other-topic", "group-stuck", "in state-0",
                             policy="delete", flows=FLOWS)

    def test_a_consumer_that_retries_one_record_is_stuck(self):
        self.assert_violates("poison", "group-stuck", "keeps fetching the same records")

    def test_a_hung_handler_is_stuck_although_its_client_prefetches(self):
        self.assert_violates("handler-hangs", "group-stuck", "max.poll.interval.ms", drain="6m")
        self.assert_violates("heartbeats-stop", "group-stuck", "max.poll.interval.ms", drain="6m")
        self.assert_passes("commits-rarely", "group-lag-remains", drain="6m")
        self.assert_passes("closes", "group-lag-remains", drain="6m")

    def test_a_consumer_that_still_prints_outputs_is_inconclusive(self):
        self.assertEqual(self.run_client("prints-slowly", flows=FLOWS, seconds=30), 2)

    def test_endless_rebalances_are_reported(self):
        self.assert_violates("rejoins", "group-stuck", "keeps rebalancing")

    def test_commits_must_not_stop_while_records_arrive(self):
        self.assert_violates("stops-committing", "group-stuck", "commits stopped", seconds=70)

    def test_the_last_commits_may_be_missing(self):
        self.assert_passes("stops-committing", "group-lag-remains")

    def test_a_group_need_not_commit(self):
        self.assert_passes("never-commits", seconds=70)

    def test_slow_and_finished_programs_are_not_stuck(self):
        self.assert_passes("slow", "group-lag-remains")
        self.assert_passes("finishes", "group-lag-remains")

    def test_a_group_may_be_abandoned(self):
        self.assert_passes("throw-away", "group-lag-remains", "started-at-latest", timeline=[KILL])


class RequestStormTest(ProgressCase):
    def test_a_sustained_storm_is_reported(self):
        self.assert_violates("storm", "request-storm", r"app\[0\] repeated Fetch", feed=False)

    def test_share_fetches_are_a_storm_only_if_they_fail(self):
        self.assert_violates("share-storm", "request-storm", "repeated ShareFetch", feed=False)
        self.assert_passes_without_records("share-idle-polls", "share-groups-not-checked")

    def test_a_short_burst_is_a_notice(self):
        self.assert_passes_without_records("burst", "request-burst")

    def test_the_limit_is_configurable(self):
        self.assert_passes_without_records("storm", maxRepeatedRequests=200)

    def test_high_throughput_and_idle_polling_are_no_storms(self):
        self.assert_passes("fast-writes", feed=False)
        self.assert_passes_without_records("idle-polls")


class DrainTest(ProgressCase):
    def test_it_ends_soon_after_the_last_commit(self):
        self.assert_passes("correct", timeline=[KILL])
        self.assertLess(self.virtual_seconds, 35)

    def test_it_ends_for_an_endless_producer_whose_kill_loses_no_write(self):
        self.assert_passes("writes-forever", feed=False, timeline=[KILL])
        self.assertLess(self.virtual_seconds, 90)

    def test_it_waits_for_a_dead_member_to_expire(self):
        self.assert_passes_without_records("dead-member", timeline=[KILL])
        self.assertGreater(self.virtual_seconds, 70)

    def test_a_missing_output_gets_the_whole_drain_phase(self):
        self.assert_violates("correct", "output-missing", "order", flows=FLOWS, drain="6m")
        self.assertGreater(self.virtual_seconds, 360)


class NoticeTest(ProgressCase):
    def test_a_refused_write_is_noticed(self):
        self.assert_passes("large-write", "write-refused", "client-errors", "records-rejected",
                           feed=False)

    def test_fetching_aborted_records_is_noticed(self):
        self.assert_passes(
            "reads-aborted", "aborted-data-fetched", "commit-outside-transaction", feed=False
        )

    def test_programs_that_move_no_record_are_inconclusive(self):
        self.assertEqual(self.run_client("correct", feed=False), 2)
        self.assertIn("nothing-received", self.notices)
        self.assertEqual(self.run_client("only-large-write"), 2)
        self.assertIn("nothing-acknowledged", self.notices)

    def test_acquired_records_count_as_received(self):
        self.assertEqual(self.run_client("share"), 0, self.notices)

    def test_a_program_without_requests_is_inconclusive(self):
        self.assertEqual(self.run_client("silent"), 2)
        self.assertIn("programs-not-tested", self.notices)


if __name__ == "__main__":
    unittest.main(verbosity=2)
