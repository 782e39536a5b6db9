"""The chaos profile `application` passes a correct relay and exposes its duplicates."""

import unittest

from harness import ProgramTest, fixture


def scenario_with(delivery):
    topic = {"partitions": 1, "replicationFactor": 3, "config": {"min.insync.replicas": 2}}
    shop = {"type": "producer", "topic": "orders", "rate": "1/s"}
    template = {"key": "{id}", "value": {"order": "{id}"}}
    flow = {"input": {"topic": "orders"}, "output": {"topic": "invoices"}, "delivery": delivery}
    return {
        "version": 1,
        "name": "profile",
        "run": {"kafka": "4.4"},
        "cluster": {"brokers": {"count": 3}},
        "topics": {"orders": topic, "invoices": topic},
        "workloads": {"shop": {**shop, "template": template}},
        "chaos": {"profile": "application"},
        "application": {"flows": [flow]},
    }


class ChaosProfileTest(ProgramTest):
    def sweep(self, delivery):
        return self.run_test(scenario_with(delivery), "--seeds", "1..3", command=fixture("relay"))

    def test_a_correct_relay_loses_nothing(self):
        code, document, stderr = self.sweep("at-least-once")
        self.assertEqual(code, 0, (document, stderr))

    def test_a_relay_without_transactions_duplicates_outputs(self):
        _, document, _ = self.sweep("exactly-once")
        names = {one["name"] for run in document["results"] for one in run["violations"]}
        self.assertEqual(names, {"output-duplicated"})

    def test_the_profile_implies_a_program_workload(self):
        scenario = scenario_with("at-least-once")
        del scenario["application"]
        path = self.write_scenario(scenario)
        self.assertEqual(self.odradek("validate", path).returncode, 0)
        for command in (["run"], ["serve", "--port", "0", "--duration", "6s"]):
            done = self.odradek(*command, path)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn("odradek test", done.stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
