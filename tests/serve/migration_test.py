"""An external client during a migration from ZooKeeper to KRaft."""
import contextlib
import unittest

from served_orders import ORDERS, connect, only_run, produce, wait_until
from server import Server

INVALID_REQUEST = 42
SCENARIO = {
    **ORDERS, "run": {"kafka": "3.9"},
    "cluster": {"brokers": {"count": 3}, "controllers": {"mode": "zookeeper"}, "config": {
        "broker.session.timeout.ms": 500, "broker.heartbeat.interval.ms": 100}},
    "timeline": [{"id": "migration", "do": "migrate", "with": {"controllers": 1, "down": "10ms"},
                  "when": {"event": "ResponseSent", "where": {"api": "Produce"}}}],
}


class Migration(unittest.TestCase):
    def test_records_survive_and_quotas_are_refused(self):
        def has_migrated():
            with contextlib.suppress(ConnectionError, KeyError):
                produce(server, [b"during"])
            wait = {"until": "step-fired", "step": "migration", "timeout": "100ms"}
            return server.control("/v1/wait", wait)["met"]

        with Server(SCENARIO) as server:
            with connect(server) as connection:
                response = connection.call("AlterClientQuotas", 1, entries=[{
                    "entity": [{"entity_type": "client-id", "entity_name": "test"}],
                    "ops": [{"key": "producer_byte_rate", "value": 1}]}])
            self.assertEqual(response["entries"][0]["error_code"], INVALID_REQUEST)
            wait_until(has_migrated)
            with connect(server) as connection:
                created = connection.call("CreateTopics", 7, topics=[
                    {"name": "after", "num_partitions": 1, "replication_factor": 1}])
            self.assertEqual(created["topics"][0]["error_code"], 0)
            code, result = server.stop()
        self.assertEqual(code, 0, only_run(result)["notices"])
        self.assertGreater(only_run(result)["records"]["inLog"], 1)


if __name__ == "__main__":
    unittest.main()
