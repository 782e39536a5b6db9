"""Odradek and another library agree on every type of Avro, Protobuf and JSON Schema."""
import json
from dataclasses import dataclass

from launch import HERE, require_passes
from schema_registry import python_with_serializers

DECIMAL: dict = {"logicalType": "decimal", "precision": 9, "scale": 2}
# Each row has a type, and a value in Odradek's JSON.
AVRO: list = [
    ("null", None), ("boolean", True), ("int", -2**31), ("long", 2**63 - 1), ("float", 1.5),
    ("double", -0.1), ("bytes", "a\xff"), ("string", "grüß"),
    ({"type": "fixed", "name": "Four", "size": 4}, "ab\x01\xfe"),
    ({"type": "enum", "name": "Kind", "symbols": ["A", "B"]}, "B"),
    ({"type": "array", "items": "Four"}, ["abcd", "efgh"]), ({"type": "array", "items": "int"}, []),
    ({"type": "map", "values": "Four"}, {"a": "abcd"}), (["null", "Four"], "abcd"),
    ({"type": "record", "name": "Node", "fields": [{"name": "next", "type": ["null", "Node"]}]},
     {"next": {"next": None}}),
    ({"type": "bytes", **DECIMAL}, -1.29),
    ({"type": "fixed", "name": "Money", "size": 8, **DECIMAL}, -1.29),
    ({"type": "fixed", "name": "Span", "size": 12, "logicalType": "duration"}, "abcdefghijkl"),
    ({"type": "string", "logicalType": "uuid"}, "123e4567-e89b-12d3-a456-426614174000"),
    *(({"type": "int", "logicalType": name}, 19000) for name in ("date", "time-millis")),
    *(({"type": "long", "logicalType": name}, 86_000_000_000)
      for name in ("time-micros", "timestamp-millis", "timestamp-micros")),
]
PROTOBUF: list = [
    ("double", -0.1), ("float", 1.5), ("bool", True), ("string", "grüß"), ("bytes", "AP8="),
    *((name + "32", -2**31) for name in ("int", "sint", "sfixed")),
    *((name + "64", str(-2**63)) for name in ("int", "sint", "sfixed")),
    *((name + "32", 2**32 - 1) for name in ("uint", "fixed")),
    *((name + "64", str(2**64 - 1)) for name in ("uint", "fixed")),
    ("Kind", "B"), ("Part", {"number": 1}), ("repeated int32", [1, -1]),
    ("map<string, int32>", {"a": 1}),
]
JSON: list = [("null", None), ("boolean", True), ("integer", -2**53), ("number", -0.1),
              ("string", "grüß\n"), ("array", [1, "a"]), ("object", {"a": []})]


def fields(rows, column):
    return {f"f{number}": row[column] for number, row in enumerate(rows, 1)}


@dataclass
class Types:
    file: str
    schema: str
    rows: list
    source = HERE / "relays/reencode.py"

    def test(self, launcher, _arguments):
        value, copy = fields(self.rows, 1), launcher.folder / "invoices.jsonl"
        (launcher.folder / self.file).write_text(self.schema)
        topics = ("orders", "invoices")
        scenario = {
            "version": 1, "name": "types", "run": {"kafka": "4.4", "duration": "10s"},
            "cluster": {"brokers": {"count": 3}},
            "topics": {name: {"partitions": 1, "replicationFactor": 1} for name in topics},
            "schemas": {f"{name}-value": {"file": self.file} for name in topics},
            "workloads": {"shop": {"type": "producer", "topic": "orders", "records": 1,
                                   "template": {"value": value}}}}
        command = [*python_with_serializers(self.source), self.file, json.dumps(self.rows)]
        require_passes(launcher.test("types", scenario, command, 1,
                                     "--check", f'cp "$ODRADEK_TOPICS/invoices.jsonl" "{copy}"'))
        decoded = json.loads(copy.read_text())["decodedValue"]
        assert decoded == value, decoded
        return f"{len(value)} types"


CASES = {
    "avro-types": Types("all.avsc", json.dumps({"type": "record", "name": "All", "fields": [
        {"name": name, "type": kind} for name, kind in fields(AVRO, 0).items()]}), AVRO),
    "protobuf-types": Types(
        "all.proto",
        'syntax = "proto3"; message All {'
        + "".join(f"{kind} {name} = {name[1:]};" for name, kind in fields(PROTOBUF, 0).items())
        + "} enum Kind { A = 0; B = 1; } message Part { oneof one { int32 number = 1; } }",
        PROTOBUF),
    "json-types": Types("all.json", json.dumps({"type": "object", "properties": {
        name: {"type": kind} for name, kind in fields(JSON, 0).items()}}), JSON),
}
