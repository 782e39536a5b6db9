"""A program fetches the records that a producer's template describes."""

import json
import unittest

from harness import ProgramTest, fixture

ORDER = {
    "key": "customer-{key}-eu",
    "value": {"order": "{id}", "label": 'é "{id}"', "customer": "{key}", "cents": [995]},
    "headers": {"order-id": "{id}", "trace": None},
}


def murmur2(data):
    """The hash of Kafka's default partitioner."""
    def multiply(number):
        return number * 0x5BD1E995 & 0xFFFFFFFF

    state = 0x9747B28C ^ len(data)
    while len(data) >= 4:
        word, data = multiply(int.from_bytes(data[:4], "little")), data[4:]
        state = multiply(state) ^ multiply(word ^ word >> 24)
    if data:
        state = multiply(state ^ int.from_bytes(data, "little"))
    state = multiply(state ^ state >> 13)
    return (state ^ state >> 15) & 0x7FFFFFFF


def producer(template, **fields):
    return {"type": "producer", "topic": "orders", "records": 120, "template": template, **fields}


def scenario_with(workloads, partitions=3, config=None, **parts):
    settings = {"offsets.topic.replication.factor": 1, "log.cleaner.backoff.ms": 500}
    return {
        "version": 1,
        "name": "template",
        "run": {"kafka": "4.4", "duration": "15s"},
        "cluster": {"brokers": {"count": 1}, "config": settings},
        "topics": {"orders": {"partitions": partitions, "config": config or {}}},
        "workloads": workloads,
        **parts,
    }


class TemplateTest(ProgramTest):
    def fetch(self, scenario):
        file = self.directory / "records.json"
        partitions = scenario["topics"]["orders"]["partitions"]
        command = fixture("dump_topic", "orders", partitions, 10, file)
        code, document, stderr = self.run_test(scenario, "--seed", "1", command=command)
        self.assertEqual(code, 0, (document, stderr))
        self.folder = document["results"][0]["folder"]
        records = json.loads(file.read_text())
        for record in records:
            self.assertEqual(record["partition"], murmur2(record["key"].encode()) % partitions)
        return records

    def test_key_value_and_headers_agree(self):
        keys = {"gen": "sequence", "cardinality": 20}
        records = self.fetch(scenario_with({"shop": producer(ORDER, key=keys)}))
        self.assertEqual(len(records), 120)
        records.sort(key=lambda record: json.loads(record["value"])["order"])
        for order, record in enumerate(records, 1):
            customer = f"{(order - 1) % 20:02}"
            value = {"order": order, "label": f'é "{order}"', "customer": customer, "cents": [995]}
            self.assertEqual(record["key"], f"customer-{customer}-eu")
            self.assertEqual(json.loads(record["value"]), value)
            self.assertEqual(record["headers"], [["order-id", str(order)], ["trace", None]])
        self.assertEqual(self.odradek("replay", self.folder).returncode, 0)

    def test_keys_with_an_id_vary_in_length(self):
        shop = producer({"key": "{id}", "value": "x"}, config={"compression.type": "gzip"})
        keys = [record["key"] for record in self.fetch(scenario_with({"shop": shop}))]
        self.assertCountEqual(keys, map(str, range(1, 121)))

    def test_a_mask_fixes_the_form_of_an_id_until_it_is_exhausted(self):
        shop = producer({"key": "k{id:A-a.0}", "value": ["{id:000}", "{id:aa}"]})
        records = self.fetch(scenario_with({"shop": shop}))
        values = dict(sorted(json.loads(record["value"]) for record in records))
        self.assertEqual([*values], [f"{number:03}" for number in range(1, 121)])
        self.assertEqual([values[one] for one in ("001", "035", "036")], ["ab", "ff", "1aa"])
        self.assertEqual(len({record["key"] for record in records}), 120)
        for record in records:
            self.assertRegex(record["key"], r"^k[A-F]-[a-f]\.\d$")
        file = self.write_scenario(scenario_with({"shop": producer({"value": "{id:8}"})}))
        self.assertIn("mask", self.odradek("validate", file, code=65).stdout)

    def test_ids_are_unique_over_workloads_clients_and_restarts(self):
        workloads = {"shop": producer(ORDER, count=2, rate="20/s"), "web": producer(ORDER)}
        kill = {"at": "4s", "do": "kill-client", "target": "client:shop"}
        records = self.fetch(scenario_with(workloads, timeline=[kill]))
        ids = [json.loads(record["value"])["order"] for record in records]
        self.assertEqual(len(ids), len(set(ids)))
        self.assertEqual(sorted(ids)[-3:], [358, 359, 360])

    def test_compaction_compares_the_bytes_of_keys(self):
        keys = {"gen": "sequence", "cardinality": 2}
        workloads = {
            "first": producer({"key": "a{key}"}, key=keys),
            "second": producer({"key": "b{key}"}, key=keys),
            "third": producer({"key": "a0"}),
            "roller": producer({"key": "last"}, start="6s", records=1),
        }
        config = {"cleanup.policy": "compact", "segment.ms": 500, "min.cleanable.dirty.ratio": 0}
        records = self.fetch(scenario_with(workloads, 1, config))
        self.assertCountEqual([one["key"] for one in records], ["a0", "a1", "b0", "b1", "last"])

    def test_long_values_can_be_stored_with_every_codec(self):
        template = {"key": "order-{id}", "value": "{id} " + " ".join(map(str, range(1000)))}
        workloads = {
            codec: producer(template, config={"compression.type": codec, "linger.ms": 200})
            for codec in ("gzip", "snappy", "lz4", "zstd")
        }
        path = self.write_scenario(scenario_with(workloads, storage={"backend": "posix"}))
        done = self.odradek("run", path, "--data", "files")
        self.assertEqual(done.returncode, 0, done)
        logs = list(self.directory.glob("files/**/orders-*/*.log"))
        self.assertEqual(len(logs), 3)
        files = ",".join(map(str, logs))
        dump = self.odradek("kafka-dump-log", "--print-data-log", "--files", files)
        self.assertEqual(dump.stdout.count("key: order-"), 480)
        self.assertIn("key: order-480 payload: 480 0 1 2", dump.stdout)


if __name__ == "__main__":
    unittest.main(verbosity=2)
