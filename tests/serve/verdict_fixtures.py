"""Scripted clients and assertions for the tests of the verdict on external clients."""
import json
import unittest

from conformance.probe import Probe, eventually
from server import odradek
from wire_client import read_batches, record_batch

CONFIG = {"broker.session.timeout.ms": 1000, "broker.heartbeat.interval.ms": 200,
          "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
CONCURRENT_TRANSACTIONS = 51


def scenario(config=None, kafka="4.4", brokers=3, settle="15s", **sections):
    return {"version": 1, "name": "verdict", "run": {"kafka": kafka, "settle": settle}, **sections,
            "cluster": {"brokers": {"count": brokers}, "config": {**CONFIG, **(config or {})}}}


class Client(Probe):
    """It has one topic with one partition, which broker 1 leads."""

    def __init__(self, server, replicas=(1, 2, 3), kafka="4.4"):
        super().__init__(server.brokers, kafka)
        self.topic, _ = self.create_topic("orders", [replicas])

    def __del__(self):
        self.disconnect()

    def disconnect(self):
        while self.connections:
            self.connections.popitem()[1].close()

    def delete_topic(self):
        self.call(1, "DeleteTopics", 5, topic_names=[self.topic], timeout_ms=30000)
        eventually(lambda: all(self.produce(b"", broker) == 3 for broker in self.brokers))

    def produce_fields(self, batch, acks=-1, partition=0, transactional_id=None):
        return {"acks": acks, "timeout_ms": 30000, "transactional_id": transactional_id,
                "topic_data": [{"name": self.topic,
                                "partition_data": [{"index": partition, "records": batch}]}]}

    def produce(self, batch, broker=1, version=11, **options):
        """Returns the error code, or "closed"."""
        response = self.call(broker, "Produce", version, **self.produce_fields(batch, **options))
        if response == "closed":
            return response
        return response["responses"][0]["partition_responses"][0]["error_code"]

    def fetch(self, offset=0, isolation=0):
        partition = {"partition": 0, "fetch_offset": offset, "partition_max_bytes": 1 << 20}
        response = self.call(1, "Fetch", 12, replica_id=-1, isolation_level=isolation,
                             topics=[{"topic": self.topic, "partitions": [partition]}])
        return read_batches(response["responses"][0]["partitions"][0]["records"] or b"")

    def offsets(self, offset):
        return [{"name": self.topic,
                 "partitions": [{"partition_index": 0, "committed_offset": offset}]}]

    def commit(self, offset):
        response = self.call(self.coordinator("billing"), "OffsetCommit", 8, group_id="billing",
                             topics=self.offsets(offset))
        assert response["topics"][0]["partitions"][0]["error_code"] == 0, response

    def committed(self, broker=None):
        """Waits for a stable offset."""
        def attempt():
            response = self.call(
                broker or self.coordinator("billing"), "OffsetFetch", 7, group_id="billing",
                require_stable=True, topics=[{"name": self.topic, "partition_indexes": [0]}])
            return [one["committed_offset"] for topic in response["topics"]
                    for one in topic["partitions"] if one["error_code"] == 0]
        return eventually(attempt)[0]


class Transactional:
    """A producer that uses transaction protocol 1 or 2."""

    def __init__(self, client, name, protocol=2):
        self.client, self.name, self.protocol = client, name, protocol
        self.broker = client.coordinator(name, transactional=True)
        self.adopt(self.call("InitProducerId", 4, transactional_id=name,
                             transaction_timeout_ms=900000))

    def call(self, api, version, **fields):
        def attempt():
            response = self.client.call(self.broker, api, version, **fields)
            return response["error_code"] not in (14, CONCURRENT_TRANSACTIONS) and response
        return eventually(attempt)

    def adopt(self, response):
        self.producer = response["producer_id"], response["producer_epoch"]
        self.sequence = 0

    def identity(self, prefix=""):
        return {prefix + "transactional_id": self.name, prefix + "producer_id": self.producer[0],
                prefix + "producer_epoch": self.producer[1]}

    def send(self):
        batch = record_batch([b"a"], self.producer, self.sequence, attributes=0x10)
        self.sequence += 1

        def attempt():
            if self.protocol == 1:
                topics = [{"name": self.client.topic, "partitions": [0]}]
                self.client.call(self.broker, "AddPartitionsToTxn", 3, v3_and_below_topics=topics,
                                 **self.identity("v3_and_below_"))
            version = 11 if self.protocol == 1 else 12
            return self.client.produce(batch, version=version, transactional_id=self.name) == 0
        eventually(attempt)

    def send_offset(self, offset):
        if self.protocol == 1:
            self.call("AddOffsetsToTxn", 3, group_id="billing", **self.identity())
        response = self.client.call(
            self.client.coordinator("billing"), "TxnOffsetCommit", 3 if self.protocol == 1 else 5,
            group_id="billing", topics=self.client.offsets(offset), **self.identity())
        assert response["topics"][0]["partitions"][0]["error_code"] == 0, response

    def end(self, commit):
        response = self.call("EndTxn", 3 if self.protocol == 1 else 5, committed=commit,
                             **self.identity())
        if self.protocol == 2 and response["error_code"] == 0:
            self.adopt(response)
        return response["error_code"]


def named(entries):
    return {entry["name"]: entry for entry in entries}


class VerdictCase(unittest.TestCase):
    def finish(self, server, code=0, **records):
        actual, result = server.stop()
        run = result["variants"][0]["runs"][0]
        self.assertEqual(actual, code, (run["violations"], run["notices"], run.get("error")))
        self.assertEqual({state: run["records"][state] for state in records}, records)
        self.assertEqual(result["durationNs"] + result["settleNs"], run["endNs"])
        return run

    def assert_exercised(self, run, *invariants):
        for name in invariants:
            self.assertGreater(named(run["laws"])[name]["exercised"], 0, name)

    def assert_history_is_valid(self, server):
        odradek("check", server.run_folder() / "history.ndjson", code=0)

    def assert_replay_is_equal(self, server, run):
        replayed = odradek("replay", server.run_folder(), "--format", "json")
        again = json.loads(replayed.stdout)["variants"][0]["runs"][0]
        self.assertEqual({key: (run.get(key), again.get(key)) for key in run | again
                          if run.get(key) != again.get(key) and key not in ("folder", "repeat")},
                         {})
