"""The scenario and the assertions that the tests of services and HTTP workloads share."""

import json
import shlex
from pathlib import Path

from harness import ProgramTest, fixture

STORE: dict = {"command": fixture("peers", "--files", "{files}"), "port": 21300}
ROWS = {"command": shlex.join(fixture("peers", "LIST"))}
ORDERS = {"topic": "orders", "id": "json:/order"}
INVOICES = {"topic": "invoices", "id": "json:/order"}


def script(text):
    return fixture("flow_script", "from peers import *\n" + text)


class ServiceCase(ProgramTest):
    def setUp(self):
        super().setUp()
        self.scenario: dict = {
            "version": 1,
            "name": "services",
            "run": {"duration": "10s", "kafka": "4.4"},
            "cluster": {"brokers": {"count": 1},
                        "config": {"offsets.topic.num.partitions": 1,
                                   "offsets.topic.replication.factor": 1}},
            "topics": {name: {"partitions": 1, "replicationFactor": 1}
                       for name in ("orders", "invoices", "dead")},
            "services": {"store": STORE},
            "workloads": {"app": {"type": "program"}},
        }

    def flows(self, *flows):
        self.scenario["application"] = {"flows": [{"name": "order", **one} for one in flows]}

    def run_script(self, text, *options):
        code, document, stderr = self.run_test(self.scenario, "--seed", 1, "--allow-programs",
                                               *options, command=script(text))
        self.assertIn("results", document, stderr)
        self.summary = document["results"][0]
        self.folder = Path(self.summary["folder"])
        result = json.loads((self.folder / "result.json").read_text())["variants"][0]["runs"][0]
        self.accounts = {one["name"]: one for one in result.get("accounts", [])}
        self.notices = {one["name"]: one["what"] for one in result["notices"]}
        self.violations = {one["name"]: one["message"] for one in self.summary["violations"]}
        return code

    def passes(self, text, *options):
        self.assertEqual(self.run_script(text, *options), 0, (self.violations, self.notices))

    def violates(self, name, text, *options):
        self.assertEqual(self.run_script(text, *options), 1, self.notices)
        self.assertEqual(list(self.violations), [name])
        return self.violations[name]

    def is_inconclusive(self, text, *options):
        self.assertEqual(self.run_script(text, *options), 2, self.violations)
        return self.notices["programs-not-tested"]
