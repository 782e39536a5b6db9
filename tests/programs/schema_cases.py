"""The scenario that the tests of records with schemas share."""

import json
import sys

from harness import HERE
from service_cases import INVOICES, ORDERS, ServiceCase

sys.path.append(str(HERE.parent / "serve"))
from registry_client import FILES, ORDER, ORDER_SCHEMAS  # noqa: E402, F401

# A prelude for flow scripts. inputs() waits for the three orders, and commits them.
PRELUDE = """
from registry_client import *
URL = os.environ.get("SCHEMA_REGISTRY_URL")
def inputs():
    while len(found := client.fetch("orders", 0, 0)[0]) < 3: time.sleep(0.2)
    consume()
    return [value for _, value, _ in found]
"""


class SchemaCase(ServiceCase):
    def setUp(self):
        super().setUp()
        del self.scenario["services"]
        self.scenario["run"].update(duration="4s", settle="2s")
        self.use("avro")
        self.flows({"input": ORDERS, "output": INVOICES})

    def use(self, schema, template=None, **fields):
        """`schema` is a format or an entry, and applies to the values of orders and invoices."""
        entry = {**(ORDER_SCHEMAS[schema] if isinstance(schema, str) else schema), **fields}
        self.scenario["schemas"] = {"orders-value": entry, "invoices-value": entry}
        self.scenario["workloads"]["shop"] = {
            "type": "producer", "topic": "orders", "records": 3,
            "template": template or {"value": ORDER}}

    def file(self, name, content):
        (self.directory / name).write_text(
            content if isinstance(content, str) else json.dumps(content), newline="")
        return name

    def run_script(self, text, *options):
        return super().run_script(PRELUDE + text, *options)

    def topic_after(self, text, topic):
        """Runs the script without flows, and returns the check command's view of the topic."""
        self.scenario.pop("application", None)
        copy = self.directory / "topic.jsonl"
        self.passes(text, "--check", f'cp "$ODRADEK_TOPICS/{topic}.jsonl" {copy}')
        return [json.loads(line) for line in copy.read_text().split("\n") if line]

    def validate(self):
        return self.odradek("validate", self.write_scenario(self.scenario))

    def is_refused(self, *parts):
        done = self.validate()
        self.assertEqual(done.returncode, 65, done)
        for part in parts:
            self.assertIn(part, done.stdout)
