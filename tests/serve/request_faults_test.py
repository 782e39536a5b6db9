"""Faults that are aimed at the requests of external clients."""
import unittest

from served_orders import only_run
from server import Server, odradek
from wire_client import Connection, record_batch

SCENARIO = {
    "version": 1, "run": {"kafka": "4.4"}, "cluster": {"brokers": {"count": 3}},
    "topics": {name: {"assignment": {"0": [1, 2, 3]}} for name in ("orders", "audit")},
}


class RequestFaults(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(Server(SCENARIO))

    def call(self, api, version, client_id="test", timeout=60, **fields):
        connection = Connection(self.server.brokers[1], client_id, timeout)
        self.addCleanup(connection.close)
        return connection.call(api, version, **fields)

    def produce(self, topic="orders", acks=-1, **options):
        """Returns the offset of the record."""
        response = self.call("Produce", 9, **options, acks=acks, timeout_ms=30000, topic_data=[
            {"name": topic, "partition_data": [{"records": record_batch([b"x"])}]}])
        return response["responses"][0]["partition_responses"][0]["base_offset"]

    def test_a_dropped_request_is_not_appended(self):
        self.server.step("drop-request", details={"api": "Produce"})
        self.assertRaises(ConnectionError, self.produce)
        self.assertEqual(self.produce(), 0)
        self.assertEqual(self.server.stop()[0], 0)

    def test_a_request_whose_response_is_dropped_is_appended(self):
        self.server.step("drop-response", details={"api": "Produce"})
        self.assertRaises(ConnectionError, self.produce)
        self.assertEqual(self.produce(), 1)

    def test_without_disconnect_the_client_times_out(self):
        self.server.step("drop-response", details={"api": "Produce", "disconnect": False})
        self.assertRaises(TimeoutError, self.produce, timeout=0.5)

    def test_only_matching_requests_count(self):
        self.server.step("drop-request", "broker:2", {"api": "Produce"})
        self.server.step("drop-request", "broker:1", {
            "api": "Produce", "topic": "orders", "clientId": "shop", "skip": 1, "count": 2})
        self.assertEqual(self.produce(client_id="shop"), 0)
        self.assertEqual(self.produce(client_id="other"), 1)
        self.assertEqual(self.produce("audit", client_id="shop"), 0)
        for _ in range(2):
            self.assertRaises(ConnectionError, self.produce, client_id="shop")
        self.assertEqual(self.produce(client_id="shop"), 2)

    def test_a_fault_that_never_fires_makes_the_run_inconclusive(self):
        self.server.step("drop-response", details={"api": "EndTxn"})
        self.produce()
        code, result = self.server.stop()
        self.assertEqual(code, 2)
        self.assertIn("step-met-nobody", [one["name"] for one in only_run(result)["notices"]])

    def test_a_broker_can_crash_between_an_append_and_its_response(self):
        self.server.step("crash", "there", when={
            "event": "RequestReceived", "where": {"api": "Produce", "clientId": "shop"}})
        self.assertEqual(self.produce(), 0)
        self.assertRaises(ConnectionError, self.produce, acks=1, client_id="shop")
        self.assertRaises(ConnectionRefusedError, self.produce)
        self.server.stop()
        traced = odradek("explain", self.server.run_folder(), "--record", "shop#0")
        self.assertRegex(traced.stdout, r"broker-1: .*appends it at offset 1")

    def test_a_partition_cuts_a_client_off_until_it_heals(self):
        self.server.step("partition", between=["client:external", "broker:1"])
        self.assertRaises(TimeoutError, self.call, "ApiVersions", 0, timeout=0.5)
        self.server.step("heal")
        self.assertEqual(self.produce(), 0)

    def test_a_seek_of_an_external_client_is_rejected(self):
        self.server.step("seek", "clients", {"to": "beginning"})
        _, result = self.server.stop()
        self.assertIn("step-refused", [one["name"] for one in only_run(result)["notices"]])


class BesideSimulatedClients(unittest.TestCase):
    def test_a_simulated_client_is_affected_only_if_the_step_names_it(self):
        workloads = {"shop": {"type": "producer", "topic": "orders", "rate": "200/s"}}
        with Server(SCENARIO | {"workloads": workloads}) as server:
            server.step("drop-response", details={"api": "Produce"})
            server.step("drop-response", "broker:1", {"api": "Produce"})
            server.step("drop-response", "client:shop", {"api": "Produce"})
            server.step("drop-response", details={"api": "Produce", "clientId": "shop"})
            self.assertTrue(server.control("/v1/wait", {"until": "step-fired"})["met"])
            steps = server.control("/v1/steps")["steps"]
            self.assertEqual([step["fired"] for step in steps], [0, 0, 1, 1])


if __name__ == "__main__":
    unittest.main()
