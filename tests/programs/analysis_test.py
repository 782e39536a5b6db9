"""shrink, explain, replay and reports on runs with programs, and the tools that start none."""

import http.client
import json
import os
import shlex
import subprocess
import unittest
from urllib.parse import urlsplit

from harness import PROGRAM, ProgramTest, fixture

WORKER = fixture("forgetful_worker")
AT_REQUEST: dict = {"event": "RequestReceived", "where": {"api": "Metadata"}}
QUIET: dict = {
    "version": 1,
    "name": "jobs",
    "run": {"duration": "60s", "settle": "10s", "kafka": "4.4"},
    "cluster": {"brokers": {"count": 3}},
    "topics": {"orders": {"partitions": 2, "replicationFactor": 3}},
    "workloads": {"app": {"type": "program"}},
    "application": {
        "drain": "10s",
        "flows": [
            {"name": "job", "input": {"line": "accepted {id}"}, "output": {"line": "done {id}"}}
        ],
    },
}
# The pauses are harmless, but each one shifts the later requests.
CHAOTIC: dict = {
    **QUIET,
    "timeline": [
        {"at": "3s", "do": "add-partitions", "with": {"topic": "orders", "partitions": 3}}
    ],
    "chaos": {
        "faults": [
            {"every": "4s", "do": "pause", "target": "programs", "for": "730ms"},
            {
                "every": "30s",
                "when": AT_REQUEST,
                "limit": 1,
                "do": "kill-client",
                "target": "requester",
                "for": "1s",
            },
        ]
    },
}


class AnalysisTest(ProgramTest):
    def saved_run(self, scenario=CHAOTIC, *options, exit_code=1):
        code, document, _ = self.run_test(scenario, "--seed", 1, command=[*WORKER, *options])
        self.assertEqual(code, exit_code, document)
        return document["results"][0]["folder"]

    def call(self, exit_code, *args, **keywords):
        done = self.odradek(*args, **keywords)
        self.assertEqual(done.returncode, exit_code, done)
        return done

    def document(self, command, *args, exit_code=0):
        return json.loads(self.call(exit_code, command, "--format", "json", *args).stdout)


class Shrink(AnalysisTest):
    def test_keeps_the_fault_at_its_request_for_any_number_of_jobs(self):
        arguments = ["shrink", self.saved_run(), "--allow-programs", "-o", "small.json"]
        result = self.document(*arguments, "--jobs", 1)
        self.assertGreater(result["before"]["faults"], 10)
        self.assertEqual(result["after"]["faults"], 1)
        self.assertLess(result["runs"], 15)
        self.assertLess(result["after"]["durationNs"], 30e9)
        self.assertTrue(result["repeated"])
        setup, fault = result["scenario"]["timeline"]
        self.assertEqual(setup["do"], "add-partitions")
        self.assertEqual(
            (fault["do"], fault["when"]["where"]), ("kill-client", {"api": "Metadata"})
        )
        for section in ("topics", "application"):
            self.assertEqual(result["scenario"][section], QUIET[section])
        self.assertIn("output-missing", self.call(1, *shlex.split(result["command"])[1:]).stdout)
        self.assertEqual(self.document(*arguments, "--jobs", 3), result)

    def test_does_not_drift_to_another_failure(self):
        file = self.write_scenario(CHAOTIC)
        result = self.document("shrink", file, "--seed", 1, "--", *WORKER, "--fragile")
        self.assertIn("status 3", result["violation"]["what"])
        self.assertEqual(result["after"]["faults"], 1)

    def test_refusals(self):
        folder = self.saved_run()
        self.assertIn("--allow-programs", self.call(64, "shrink", folder).stderr)
        refusal = self.call(64, "shrink", folder, "--allow-programs", "--doctest", "test.cpp")
        self.assertIn("starts no programs", refusal.stderr)
        fixed = self.call(2, "shrink", folder, "--", *WORKER, "--fixed")
        self.assertIn("did not recur", fixed.stderr)


class Explain(AnalysisTest):
    def test_shows_the_fault_the_request_and_the_line(self):
        folder = self.saved_run()
        text = self.call(0, "explain", folder).stdout
        self.assertRegex(text, r"(?s)stdout: accepted.*Metadata request.*\nF [^\n]*is killed")
        self.assertEqual(text.count("Metadata request"), 1, "only the trigger is shown")
        self.assertNotIn("cause:", text)
        trace = self.document("explain", folder)["programTrace"]
        kinds = {event["kind"] for event in trace["events"]}
        self.assertEqual(kinds, {"fault", "lifecycle", "output", "request"})
        self.assertGreater(trace["omitted"], 0)

    def test_shows_the_last_lines_of_a_failed_program(self):
        text = self.call(0, "explain", self.saved_run(CHAOTIC, "--fragile")).stdout
        self.assertIn("app[0]: stderr: cannot recover", text)

    def test_names_a_target_that_matched_nothing(self):
        step = {"at": "0s", "do": "pause", "target": "leader:orders-0", "for": "1s"}
        scenario = {name: QUIET[name] for name in ("version", "name", "run", "cluster", "topics")}
        file = self.write_scenario({**scenario, "timeline": [step]})
        text = " ".join(self.call(0, "explain", file, "--full").stdout.split())
        self.assertIn("the pause step finds no process that matches leader:orders-0", text)


class Replay(AnalysisTest):
    def test_tools_reach_the_drain_phase(self):
        folder = self.saved_run()
        self.assertTrue(self.document("replay", folder, exit_code=1)["sameAsSaved"])
        session = self.call(0, "debug", folder, input="run 65s\nshow app[0]\n")
        self.assertIn("program instance", session.stdout)
        self.call(0, "diff", folder, folder)
        topics = ["kafka-topics", "--run", folder, "--at", "65s"]
        self.assertIn("PartitionCount: 3", self.call(0, *topics, "--describe").stdout)

    def test_a_refused_change_names_a_working_command(self):
        folder = self.saved_run(QUIET, exit_code=0)
        self.assertRegex(self.call(64, "replay", folder, "--seed", 9).stderr, "test .* --seed 9")
        step = json.dumps({"when": AT_REQUEST, "do": "kill-client", "target": "requester"})
        refusal = self.call(64, "replay", folder, "--until", "5s", "--then", step).stderr
        command = refusal.split("again with: odradek ")[1].splitlines()[0]
        self.assertIn("output-missing", self.call(1, *shlex.split(command)).stdout)


class Report(AnalysisTest):
    def test_has_bounded_output_the_drain_phase_and_a_headline(self):
        folder = self.saved_run(CHAOTIC, "--markup", "6000")
        self.call(0, "explain", folder, "--report", "html=report.html")
        page = (self.directory / "report.html").read_text(encoding="utf-8")
        data = page.split('<script type="application/json" id="report">')[1].split("</script>")[0]
        run = json.loads(data)["runs"][0]
        self.assertEqual(run["summary"][0], "1 input has no output.")
        (finding,) = run["findings"]
        self.assertTrue(finding["application"])
        self.assertIn("is killed", str([run["steps"][step]["what"] for step in finding["steps"]]))
        self.assertEqual(run["draining"], 60_000_000)
        self.assertGreater(run["settling"], run["draining"])
        lines = run["output"]["lines"]
        self.assertEqual(len(lines), 10_000)
        self.assertGreater(run["output"]["omitted"], 2000)
        self.assertEqual({run["processes"][line[1]]["name"] for line in lines}, {"app[0]"})
        markup = next(line[3] for line in lines if line[2] == "stderr")
        self.assertTrue(markup.startswith("</script><b>") and markup.isprintable(), markup)


class NoPrograms(AnalysisTest):
    def setUp(self):
        super().setUp()
        self.marker = self.directory / "started"
        self.workloads = {"app": {"type": "program", "command": ["touch", str(self.marker)]}}
        self.file = self.write_scenario({**QUIET, "workloads": self.workloads})

    def tearDown(self):
        self.assertFalse(self.marker.exists())

    def first_line_of_server(self, *args):
        environment = {**os.environ, "DISPLAY": "", "WAYLAND_DISPLAY": ""}
        server = subprocess.Popen(
            [PROGRAM, *args, "--port", "0"],
            cwd=self.directory,
            text=True,
            env=environment,
            stdout=subprocess.PIPE,
        )
        self.addCleanup(server.communicate)
        self.addCleanup(server.kill)
        assert server.stdout
        return server.stdout.readline().strip()

    def post(self, url, body):
        address = urlsplit(url)
        connection = http.client.HTTPConnection(address.netloc, timeout=60)
        self.addCleanup(connection.close)
        headers = {"Content-Type": "application/json"}
        connection.request("POST", address.path, json.dumps(body), headers)
        response = connection.getresponse()
        return response.status, response.read().decode()

    def test_commands(self):
        for command in ("explain", "replay", "shrink", "risk"):
            self.assertIn("odradek test", self.call(65, command, self.file).stderr)
        self.call(65, "serve", self.file, "--port", 0, "--duration", "1s")

    def test_run_folder(self):
        _, result, _ = self.run_test({**QUIET, "workloads": self.workloads}, "--allow-programs")
        self.marker.unlink()
        folder = result["results"][0]["folder"]
        self.call(2, "replay", folder)
        self.call(0, "explain", folder, "--report", "html=report.html")
        self.call(64, "shrink", folder)

    def test_course(self):
        (self.directory / "lesson.md").write_text(
            "# Jobs\n\n```\n$ odradek run scenario.json\n```\n"
        )
        status, text = self.post(self.first_line_of_server("course", "lesson.md"), {"settings": {}})
        self.assertEqual(status, 422, text)
        self.assertIn("does not start programs", text)

    def test_control_api(self):
        url = json.loads(self.first_line_of_server("serve", "--format", "json"))["controlUrl"]
        self.assertLess(self.post(url + "/v1/steps", {"do": "heal"})[0], 300)
        change: dict = {"workload": "external", **self.workloads["app"]}
        for step in (
            {"do": "restart", "target": "programs"},
            {"do": "heal", "workloads": self.workloads},
            {"do": "set-workload", "with": change},
        ):
            status, text = self.post(url + "/v1/steps", step)
            self.assertIn(status, (400, 422), text)


if __name__ == "__main__":
    unittest.main(verbosity=2)
