"""Tests the limits that keep small requests from exhausting the server's memory or time."""
import json
import signal
import subprocess
import tempfile
import unittest

from conformance.probe import Probe, eventually
from server import PROGRAM, Server

UNKNOWN_TOPIC, POLICY_VIOLATION, INVALID_REGULAR_EXPRESSION = 3, 44, 128
GROUP = 32


class GrowthLimitsTest(unittest.TestCase):
    def serve(self, release="4.4", **cluster):
        self.server = self.enterContext(Server({
            "version": 1, "name": "limits", "run": {"kafka": release},
            "cluster": {"brokers": {"count": 3}, **cluster},
            "topics": {"first": {"partitions": 2}}}))
        self.probe = Probe(self.server.brokers, release)
        self.addCleanup(lambda: [one.close() for one in self.probe.connections.values()])

    def set_quotas(self, names, remove=False):
        response = self.probe.call(1, "AlterClientQuotas", entries=[{
            "entity": [{"entity_type": "client-id", "entity_name": name}],
            "ops": [{"key": "producer_byte_rate", "value": 1e6, "remove": remove}],
        } for name in names])
        return sorted(entry["error_code"] for entry in response["entries"])

    def configure_groups(self, names):
        response = self.probe.call(1, "IncrementalAlterConfigs", resources=[{
            "resource_type": GROUP, "resource_name": name,
            "configs": [{"name": "consumer.session.timeout.ms", "value": "50000"}],
        } for name in names])
        return sorted(entry["error_code"] for entry in response["responses"])

    def wait_for_quotas(self, count):
        """The limits use the broker's metadata, which follows the controller's response."""
        eventually(lambda: len(self.probe.call(1, "DescribeClientQuotas")["entries"]) == count)

    def test_a_long_start_shows_its_progress_and_can_be_interrupted(self):
        topics = {"topic-[1-1000]": {"partitions": 100, "replicationFactor": 3}}
        server = self.enterContext(subprocess.Popen(
            [PROGRAM, "serve", "-", "--port", "0", "--control-port", "0", "--duration", "600s"],
            cwd=self.enterContext(tempfile.TemporaryDirectory()), text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(server.kill)
        with server.stdin:
            json.dump({"version": 1, "run": {"kafka": "4.4"}, "cluster": {"brokers": {"count": 50}},
                       "topics": topics}, server.stdin)
        self.assertIn("of 1000 topics created", server.stderr.readline())
        server.terminate()
        self.assertEqual(server.wait(), -signal.SIGTERM)

    def test_groups_and_quota_entities_share_a_limit(self):
        self.serve()
        self.assertEqual(self.set_quotas(["a"]), [0])
        self.wait_for_quotas(1)
        self.assertEqual(self.configure_groups(map(str, range(1000))),
                         [0] * 999 + [POLICY_VIOLATION])
        eventually(lambda: self.probe.call(1, "ListConfigResources",
                                           resource_types=[GROUP])["config_resources"])
        self.assertEqual(self.set_quotas(["a", "b"]), [0, POLICY_VIOLATION])
        self.assertEqual(self.set_quotas(["a"], remove=True), [0])
        self.wait_for_quotas(0)
        self.assertEqual(self.set_quotas(["b"]), [0])

    def test_long_entity_names_are_limited_in_zookeeper_mode(self):
        self.serve("3.9", controllers={"mode": "zookeeper"})
        self.assertEqual(self.set_quotas(letter * 30000 for letter in "abcdefgh"), [0] * 8)
        self.wait_for_quotas(8)
        self.assertEqual(self.set_quotas(["i" * 30000]), [POLICY_VIOLATION])

    def test_a_huge_partition_count_is_refused_in_zookeeper_mode(self):
        self.serve("3.9", controllers={"mode": "zookeeper"})
        response = self.probe.call(1, "CreatePartitions", timeout_ms=1000, topics=[
            {"name": "first", "count": 2**31 - 1, "assignments": None}])
        self.assertEqual(response["results"][0]["error_code"], POLICY_VIOLATION)

    def test_automatic_creation_stops_at_its_partition_limit(self):
        self.serve("3.9", controllers={"mode": "zookeeper"}, config={"num.partitions": 9999})
        eventually(lambda: self.probe.call(1, "Metadata", topics=None)["topics"])
        [topic] = self.probe.call(1, "Metadata", topics=[{"name": "second"}])["topics"]
        self.assertEqual(topic["error_code"], UNKNOWN_TOPIC)  # Not LEADER_NOT_AVAILABLE.
        eventually(lambda: "not created automatically beyond 10000" in self.server.stderr())

    def test_the_metadata_topic_is_not_created_automatically(self):
        def errors():
            topics = [{"name": "__cluster_metadata"}, {"name": "later"}]
            response = self.probe.call(1, "Metadata", topics=topics)
            return {topic["name"]: topic["error_code"] for topic in response["topics"]}

        self.serve()
        eventually(lambda: errors()["later"] == 0)
        self.assertEqual(errors()["__cluster_metadata"], UNKNOWN_TOPIC)

    def test_a_short_pattern_with_a_huge_program_is_refused(self):
        self.serve()
        for pattern, error in ((r"\pL{1000}", INVALID_REGULAR_EXPRESSION), (r"\pL+.{1,249}", 0),
                               ("|".join(f"{index}-orders" for index in range(1000)), 0)):
            response = self.probe.call(1, "ListTransactions", transactional_id_pattern=pattern)
            self.assertEqual(response["error_code"], error)
        response = self.probe.call(1, "ConsumerGroupHeartbeat", group_id="g", member_id="m",
                                   rebalance_timeout_ms=1000, topic_partitions=[],
                                   subscribed_topic_regex=r"\pL{1000}")
        self.assertEqual(response["error_code"], INVALID_REGULAR_EXPRESSION)


if __name__ == "__main__":
    unittest.main()
