"""The lifecycle of program instances and the phases of a run, in virtual time."""

import json
import unittest
from pathlib import Path

from harness import ProgramTest, fixture

PASSED, VIOLATED, INCONCLUSIVE = 0, 1, 2


def scenario(*timeline, **program):
    return {
        "version": 1,
        "name": "lifecycle",
        "run": {"duration": "30s"},
        "cluster": {"brokers": {"count": 1}},
        "topics": {"orders": {"partitions": 1, "replicationFactor": 1}},
        "workloads": {"app": {"type": "program", **program}},
        "timeline": list(timeline),
        "application": {"drain": "20s"},
    }


def with_unmet_flow(document):
    document["workloads"]["shop"] = {
        "type": "producer", "topic": "orders", "rate": "5/s",
        "template": {"key": "{id}", "value": "order"},
    }
    document["application"]["flows"] = [
        {"name": "order", "input": {"topic": "orders"}, "output": {"line": "billed {id}"}}
    ]
    return document


def step(action, **fields):
    return {"at": "15s", "do": action, "target": "programs", **fields}


class LifecycleTest(ProgramTest):
    def run_script(self, expected_code, document, script, *options):
        code, output, stderr = self.run_test(
            document, "--seed", "1", *options, command=fixture("scripted", *script.split())
        )
        self.assertEqual(code, expected_code, (output, stderr))
        self.summary = output["results"][0]
        self.folder = Path(self.summary["folder"])
        saved = json.loads((self.folder / "result.json").read_text())
        self.result = saved["variants"][0]["runs"][0]
        self.violations = {one["name"]: one["message"] for one in self.summary["violations"]}
        self.notices = {one["name"]: one["what"] for one in self.result["notices"]}
        self.journal = (self.folder / "programs/data/journal").read_text().splitlines()
        self.started = sorted(line.split()[0] for line in self.journal if "started" in line)

    def test_topics_exist_at_the_start_and_the_run_ends_with_the_programs(self):
        self.run_script(PASSED, scenario(), "produce")
        self.assertEqual(self.journal, ["0.0 started", "0.0 produced"])
        self.assertLess(self.summary["virtualSeconds"], 15)

    def test_a_request_just_before_the_exit_reaches_the_broker(self):
        slow = step("link", at="1ms", **{"with": {"latency": "200ms"}})
        self.run_script(PASSED, scenario(slow), "send-and-exit")
        self.assertEqual(self.result["partitions"][0]["highWatermark"], 1)

    def test_a_stopping_instance_keeps_its_connection(self):
        for status in (0, 143):
            self.run_script(PASSED, scenario(), f"on-sigterm={status} wait")
            self.assertEqual(self.journal, ["0.0 started", "0.0 produced"])

    def test_an_unusual_status_after_sigterm_is_a_failure(self):
        self.run_script(VIOLATED, scenario(), "on-sigterm=1 wait")
        self.assertIn("after SIGTERM", self.violations["program-failed"])

    def test_an_instance_that_ignores_sigterm_is_killed(self):
        self.run_script(PASSED, scenario(stopTimeout="2s"), "produce ignore-sigterm wait")
        self.assertIn("app[0] was killed once", self.notices["program-stop-timeout"])

    def test_a_send_that_the_end_of_the_run_interrupts_is_no_client_error(self):
        _, output, _ = self.run_test(with_unmet_flow(scenario()), "--seed", "1", command=["false"])
        self.assertNotIn("client-errors", json.dumps(output))

    def test_a_failure_ends_the_run_and_is_its_only_violation(self):
        document = with_unmet_flow(scenario(count=2, start="10s"))
        self.run_script(VIOLATED, document, "fail=3@1 wait", "--check", "false")
        self.assertEqual(list(self.violations), ["program-failed"])
        self.assertIn("app[1] exited with status 3", self.violations["program-failed"])
        self.assertIn(r"no database \x1b\xff", self.violations["program-failed"])
        self.assertLess(self.summary["virtualSeconds"], 15)
        story = self.odradek("replay", self.folder, "--story").stdout
        self.assertRegex(story, r"app\[1\] +stderr\s+-> no database")
        self.assertNotIn("\x1b", story)

    def test_an_allowed_failure_does_not_hide_missing_output(self):
        document = with_unmet_flow(scenario(start="10s"))
        document["expect"] = {"allow": [{"violation": "program-failed", "because": "it is known"}]}
        self.run_script(VIOLATED, document, "fail=3")
        self.assertIn("output-missing", self.violations)

    def test_on_failure_restart_counts_the_failures(self):
        self.run_script(PASSED, scenario(onFailure="restart"), "fail=3@0.0 fail=4@0.1 produce")
        self.assertEqual(self.started, ["0.0", "0.1", "0.2"])
        self.assertIn("failed 2 times", self.notices["program-restarted"])
        self.assertIn("app[0] exited with status 0", self.notices["program-exited"])

    def test_a_crash_loop_is_inconclusive_unless_it_ends(self):
        self.run_script(INCONCLUSIVE, scenario(onFailure="restart"), "produce fail=3")
        self.assertRegex(self.notices["programs-not-tested"], "every restart.*no database")
        failures = " ".join(f"fail=3@0.{incarnation}" for incarnation in range(5))
        self.run_script(PASSED, scenario(onFailure="restart"), f"produce {failures} wait")

    def test_a_program_that_uses_no_records_gets_a_notice(self):
        self.run_script(PASSED, scenario(), "wait")
        self.assertIn("programs-idle", self.notices)

    def test_actions_restart_only_instances_that_have_not_finished(self):
        for action in ("kill-client", "restart", "bounce", "shutdown"):
            with self.subTest(action):
                self.run_script(PASSED, scenario(step(action), count=2), "produce wait@1")
                self.assertEqual(self.started, ["0.0", "1.0", "1.1"])

    def test_the_drain_phase_resumes_a_paused_instance(self):
        self.run_script(PASSED, scenario(step("pause")), "produce wait")
        self.assertEqual(self.journal, ["0.0 started", "0.0 produced", "0.0 was paused"])

    def test_a_bounce_does_not_continue_into_the_drain_phase(self):
        bounce = step("bounce", **{"with": {"each": "15500ms"}})
        self.run_script(PASSED, scenario(bounce, count=2), "produce wait")
        self.assertEqual(self.started, ["0.0", "0.1", "1.0"])

    def test_requester_selects_the_sender(self):
        when = {"event": "RequestReceived", "where": {"api": "Produce"}}
        kill = {"when": when, "do": "kill-client", "target": "requester"}
        self.run_script(PASSED, scenario(kill, count=3), "produce@1 wait")
        self.assertEqual(self.started, ["0.0", "1.0", "1.1", "2.0"])
        self.assertNotIn("1.0 produced", self.journal)

    def test_a_kill_before_the_first_start_is_inconclusive(self):
        self.run_script(INCONCLUSIVE, scenario(step("kill-client"), start="20s"), "produce")
        self.assertIn("step-met-nobody", self.notices)

    def test_a_failed_check_replays_and_a_truncated_recording_is_inconclusive(self):
        self.run_script(VIOLATED, scenario(), "produce wait", "--check", "echo 2 rows; exit 5")
        self.assertRegex(self.violations["check-failed"], "status 5.*2 rows")
        self.assertIn("check-failed", self.odradek("replay", self.folder).stdout)
        inputs = self.folder / "inputs.bin"
        inputs.write_bytes(inputs.read_bytes()[: inputs.stat().st_size // 2])
        done = self.odradek("replay", self.folder)
        self.assertEqual(done.returncode, INCONCLUSIVE, done)
        self.assertIn("cut short", done.stdout)

    def test_a_program_without_requests_is_inconclusive(self):
        code, output, _ = self.run_test(scenario(), "--seed", "1", command=["true"])
        self.assertEqual(code, INCONCLUSIVE, output)


if __name__ == "__main__":
    unittest.main(verbosity=2)
