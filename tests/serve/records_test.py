"""External records keep their bytes through replication, compaction and retention."""
import sys
import time
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent / "conformance"))
from probe import Probe, eventually  # noqa: E402
from server import Server  # noqa: E402
from wire_client import read_batches, record_batch  # noqa: E402

INVALID_TIMESTAMP, INVALID_RECORD = 32, 87
EARLIEST, MAX_TIMESTAMP = -2, -3
YEAR_9999 = 253_402_300_799_000
SCENARIO = {"version": 1, "name": "records", "run": {"kafka": "4.4"}, "cluster": {
    "brokers": {"count": 3},
    "config": {"log.cleaner.backoff.ms": 50, "log.retention.check.interval.ms": 50,
               "log.initial.task.delay.ms": 0, "log.segment.delete.delay.ms": 0}}}
RECORDS: list = [
    {"key": b"\xff\0", "value": bytes(range(256)), "headers": [(b"h", b"1"), (b"h", None)]},
    {"key": None, "value": b"", "time_delta": 7}, {"key": b"", "value": None}]


def now():
    return int(time.time() * 1000)


class Partition:
    """The only partition of a new topic. Broker 1 is its leader."""

    def __init__(self, probe, name, configs):
        self.probe = probe
        self.topic, _ = probe.create_topic(name, configs=configs)

    def produce(self, batch, error=0):
        response = self.probe.call(1, "Produce", 9, acks=-1, timeout_ms=30000, topic_data=[
            {"name": self.topic, "partition_data": [{"records": batch}]},
        ])["responses"][0]["partition_responses"][0]
        assert response["error_code"] == error, response
        return response

    def fetch(self, offset=0):
        return self.probe.call(1, "Fetch", 12, topics=[{"topic": self.topic, "partitions": [
            {"fetch_offset": offset, "partition_max_bytes": 1 << 20}],
        }])["responses"][0]["partitions"][0]["records"]

    def records(self):
        """By offset."""
        found, offset = {}, 0
        while batches := read_batches(self.fetch(offset)):
            found.update({batch["base_offset"] + record["delta"]: record
                          for batch in batches for record in batch["records"]})
            offset = batches[-1]["base_offset"] + batches[-1]["last_offset_delta"] + 1
        return found

    def offset(self, timestamp):
        return self.probe.call(1, "ListOffsets", 7, replica_id=-1, topics=[
            {"name": self.topic, "partitions": [{"timestamp": timestamp}]},
        ])["topics"][0]["partitions"][0]["offset"]


class RecordsTest(unittest.TestCase):
    def setUp(self):
        self.server = Server(SCENARIO)
        self.addCleanup(self.server.__exit__, None)
        self.probe = Probe(self.server.brokers, "4.4")

    def partition(self, configs=None, name="records"):
        return Partition(self.probe, name, configs)

    def assert_passes(self, *exercised):
        for connection in self.probe.connections.values():
            connection.close()
        code, result = self.server.stop()
        self.assertEqual(code, 0, result["findings"])
        counts = {law["name"]: law["exercised"] for law in result["variants"][0]["runs"][0]["laws"]}
        for name in ("committed-prefix-agree", *exercised):
            self.assertGreater(counts[name], 0, name)

    def test_a_fetch_returns_the_produced_bytes(self):
        partition = self.partition()
        for attributes in (0, 1):
            batch = record_batch(RECORDS, attributes=attributes)
            offset = partition.produce(batch)["base_offset"]
            self.assertEqual(partition.fetch(offset)[16:], batch[16:])
        self.assert_passes()

    def test_the_topic_sets_compression_and_append_time(self):
        partition = self.partition({"compression.type": "gzip",
                                    "message.timestamp.type": "LogAppendTime"})
        sent = record_batch(RECORDS, timestamp=YEAR_9999)
        response = partition.produce(sent)
        [batch] = read_batches(partition.fetch())
        self.assertEqual(batch["attributes"], 1 | 8)
        self.assertEqual(batch["max_timestamp"], response["log_append_time_ms"])
        self.assertEqual(batch["records"], read_batches(sent)[0]["records"])
        self.assert_passes()

    def test_search_by_time_is_exact_for_distant_timestamps(self):
        self.partition(name="default").produce(record_batch([b""], timestamp=YEAR_9999),
                                               INVALID_TIMESTAMP)
        partition = self.partition({"message.timestamp.after.max.ms": str(2**63 - 1),
                                    "index.interval.bytes": "1"})
        for timestamp in (now(), YEAR_9999, 2**63 - 8, YEAR_9999 + 100):
            partition.produce(record_batch(RECORDS, timestamp=timestamp))
        self.assertEqual([partition.offset(one) for one in (
            0, YEAR_9999, YEAR_9999 + 1, YEAR_9999 + 8, MAX_TIMESTAMP)], [0, 3, 4, 6, 7])
        self.assert_passes()

    def test_sequences_wrap_around(self):
        partition = self.partition()
        partition.produce(record_batch(RECORDS))
        wrapping = record_batch(RECORDS, (6, 0), 2**31 - 2)
        self.assertEqual([partition.produce(batch)["base_offset"] for batch in (
            wrapping, record_batch(RECORDS, (6, 0), 1), wrapping)], [3, 6, 3])
        self.assert_passes()

    def test_compaction_keeps_the_latest_record_of_each_key(self):
        partition = self.partition({"cleanup.policy": "compact", "segment.ms": "1",
                                    "min.cleanable.dirty.ratio": "0", "delete.retention.ms": "0"})
        rejected = partition.produce(record_batch(RECORDS), INVALID_RECORD)
        self.assertEqual([one["batch_index"] for one in rejected["record_errors"]], [1])
        partition.produce(record_batch(
            [{"key": b"a", "value": b"old"}, RECORDS[0], {"key": b"", "value": b"deleted"}],
            attributes=1))
        partition.produce(record_batch([{"key": b""}, {"key": b"a", "value": b"new"}]))

        def compacted():
            partition.produce(record_batch([{"key": b"rolls the segment", "value": b""}]))
            return [offset for offset in partition.records() if offset < 5] == [1, 4]

        eventually(compacted)
        self.assertEqual(partition.records()[1], {**RECORDS[0], "delta": 1, "time_delta": 0})
        self.assert_passes("compaction-keeps-latest")

    def test_retention_uses_the_append_time_of_records_without_timestamps(self):
        untimed = self.partition(name="untimed")
        untimed.produce(record_batch([b"stays"], timestamp=-1))
        partition = self.partition()
        partition.produce(record_batch(RECORDS, timestamp=1000))
        partition.produce(record_batch(RECORDS))
        eventually(lambda: partition.offset(EARLIEST) == 3)
        self.assertEqual(untimed.records()[0]["value"], b"stays")
        self.assert_passes()


if __name__ == "__main__":
    unittest.main(verbosity=2)
