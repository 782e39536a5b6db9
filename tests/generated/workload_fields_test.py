"""No field of a simulated workload is ignored in silence.

The fields come from the schema. Changing one must change the run, or cause a warning at that field.
A new field fails this test until VALUES has a value for it, unless it is a choice or a boolean.
"""

import copy
import functools
import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import VERDICTS, call, main, odradek

SCHEMA = json.loads(odradek("schema", code=0).stdout)
REAL_CLIENTS = {"external", "program", "http"}
# These decide which other fields are valid, so they cannot change alone.
SELECTORS = {"type", "value/size/dist"}
# These name, embed or describe files. tests/programs checks the records that they produce.
FILE_FIELDS = {f"template/{name}" for name in ("keySchema", "valueSchema", "samples", "contents",
                                               "sampleForm", "literal")}
# These buffers apply, but the client's small messages in that direction never fill them.
UNREACHED = {("producer", "machine/sysctl/net.core.rmem_max"),
             *((kind, "machine/sysctl/net.core.wmem_max")
               for kind in ("reader", "consumer-group", "share-group"))}
# A script's few calls fill no heap and no buffer, and meet no pause.
UNREACHED |= {(f"scripted-{kind}", f"machine/{name}") for kind in ("producer", "consumer")
              for name in ("heap", "gc", "maxGcPause", "pauses/every", "sysctl/net.core.wmem_max")}
UNREACHED |= {("scripted-producer", "machine/sysctl/net.core.rmem_max")}

EARLIEST = {"auto.offset.reset": "earliest"}
KEYS = {"gen": "uniform", "cardinality": 50}
# The events that fields can depend on: a kill, a quota, a distant rack and transaction markers.
SCENARIO: dict = {
    "version": 1,
    "name": "workload-fields",
    "run": {"kafka": "4.4", "seed": 1, "duration": "12s"},
    "cluster": {
        "brokers": {"count": 2, "racks": ["near", "far"]},
        "config": {
            "group.initial.rebalance.delay.ms": 0,
            "group.share.heartbeat.interval.ms": 500, "group.share.min.heartbeat.interval.ms": 500,
            **{f"{topic}.{key}": value
               for topic in ("offsets.topic", "transaction.state.log",
                             "share.coordinator.state.topic")
               for key, value in (("num.partitions", 1), ("replication.factor", 2))}}},
    "network": {"links": [{"between": ["rack:far", "rack:near"], "is": {"latency": "3ms"}}]},
    "topics": {name: {"partitions": 3, "replicationFactor": 1} for name in ("t-0", "t-1", "out")},
    "quotas": [{"user": "limited", "config": {"producer_byte_rate": 50, "consumer_byte_rate": 50}}],
    "workloads": {"source": {"type": "producer", "topic": "t-[0-1]", "rate": "10/s", "key": KEYS,
                             "config": {"transactional.id": "source", "linger.ms": 300},
                             "transactions": {"records": 10}}},
    "timeline": [{"at": "10s", "do": "kill-client", "target": "client:tested[0]"}],
}
WORKLOADS: dict = {
    "producer": {"topic": "out", "rate": "10/s"},
    "reader": {"topics": ["t-0"], "config": EARLIEST},
    "consumer-group": {"group": "g", "topics": ["t-0"], "config": EARLIEST},
    "transform": {"group": "g", "topics": ["t-0"], "to": "out", "consumerConfig": EARLIEST},
    "share-group": {"group": "g", "topics": ["t-0", "t-1"],
                    "config": {"share.acknowledgement.mode": "explicit"}},
    "scripted-producer": {},
    "scripted-consumer": {},
}
CALLS: dict = {
    "scripted-producer": [{"method": "send", "topic": "out", "value": "x" * 500},
                          {"method": "flush"}],
    "scripted-consumer": [{"method": "assign", "partitions": [{"topic": "t-0", "partition": 0}]},
                          {"method": "poll", "timeout": "1s"}],
}

VALUES: dict = {
    "count": 2, "members": 2, "rack": "far", "user": "limited", "start": "4s", "stop": "6s",
    "group": "other", "topic": "t-1", "topics": ["t-1"], "topicPattern": "t-.*", "to": "t-1",
    "rate": "7/s", "records": 5, "polls": 2, "batch": 1, "from": "end", "partitions": [1],
    "behind": "1s", "processing": "700ms", "processingPerRecord": "200ms", "pollTimeout": "2s",
    "reportingInterval": "1s", "renewInterval": "300ms", "transactionalId": "other", "abort": 0.5,
    "config": {"metadata.max.age.ms": 900}, "consumerConfig": {"metadata.max.age.ms": 900},
    "producerConfig": {"metadata.max.age.ms": 900},
    "throwsAt": "3s",
    "librdkafkaConfig": {}, "bootstrap": [2], "processingByTopic": {"t-0": "200ms"},
    "key/prefix": "customer-", "key/cardinality": 3, "key/s": 3,
    "value/size": 300, "value/size/min": 150, "value/size/max": 400, "value/size/median": 150,
    "value/size/p99": 900, "value/tombstones": 0.5, "value/text": "{number}",
    "value/json": {"n": "{number}"}, "value/headers": {"h": "x"},
    "template/key": "{id}", "template/value": "order {id}", "template/headers": {"h": "x"},
    "partitioner/stickyLinger": "1s", "partitioner/keys": {"0-49": 2},
    "partitioner/shares": [0, 1, 1],
    "transactions/records": 3, "transactions/within": "1s", "transactions/abort": 1,
    "rules/0/topic": "t-1", "rules/0/partition": 1, "rules/0/member": 1, "rules/0/offsets": "5-9",
    "rules/0/deliveryCount": 1, "rules/0/every": 3, "rules/0/probability": 0.5,
    "rules/0/from": "6s", "rules/0/until": "6s", "rules/0/for": "2s",
    "machine/host": "shared", "machine/cores": 1, "machine/speed": 0.1, "machine/memory": "2GiB",
    "machine/heap": "8GiB", "machine/maxGcPause": "1s", "machine/pauses/length": "500ms",
    "machine/pauses/every": "1s", "machine/network": "1MB/s", "machine/nofile": 64,
    "machine/sysctl/vm.dirty_background_ratio": 1, "machine/sysctl/vm.dirty_ratio": 11,
    "machine/sysctl/vm.dirty_expire_centisecs": 1, "machine/sysctl/vm.max_map_count": 1,
    "machine/sysctl/net.core.rmem_max": 2304, "machine/sysctl/net.core.wmem_max": 4608,
}

LOAD = {"machine": {"heap": "256MiB", "maxGcPause": "1ms"},
        "/workloads/source/value/size": "900KiB"}
# Fields that both runs get, for a field and those below it. The longest match applies. An entry
# must not hide a dependency that neither the field's description nor a diagnostic states.
CONTEXTS: dict = {
    "machine": {"machine": {}},
    **{f"machine/{name}": LOAD for name in ("heap", "gc", "maxGcPause", "sysctl")},
    "machine/host": {**LOAD, "count": 2, "machine/cores": 1},
    "machine/cores": {**LOAD, "machine/warm": False},
    "commitPartitions": {"commit": "sync"},
    "afterAbort": {"abort": 0.5},
    "behind": {"/topics/out/config/message.timestamp.before.max.ms": 500},
    "machine/pauses": {"machine/pauses": {"length": "200ms", "every": "2s"}},
    "topicPattern": {"topics": None, "topicPattern": "t-0"},
    "key": {"key": KEYS},
    "key/s": {"key": {**KEYS, "gen": "zipf", "s": 1}},
    "value/size": {"value/size": {"dist": "uniform", "min": 50, "max": 200}},
    **{f"value/size/{name}": {"value/size": {"dist": "lognormal", "median": 99, "p99": 300}}
       for name in ("median", "p99")},
    "partitioner/stickyLinger": {"partitioner/name": "murmur2_random"},
    "transactions": {"config/transactional.id": "tested", "transactions/records": 20},
    "transactions/sharedId": {"config/transactional.id": "tested", "count": 2},
    "rules": {"rules": [{"do": "release"}], "count": 2},
    **{f"rules/0/{name}": {"rules": [{"do": "hold", "for": "1s"}]} for name in ("for", "then")},
}


def resolve(node):
    """Returns the alternatives of a schema, with references replaced."""
    if not isinstance(node, dict):
        return []
    parts = node.get("oneOf", []) + node.get("anyOf", []) + node.get("allOf", [])
    if "$ref" in node:
        parts.append(SCHEMA["definitions"][node["$ref"].split("/")[-1]])
    return [node, *(each for part in parts for each in resolve(part))]


def changes(path, node):
    """Yields the path of each field at or below `path`, with each value to try."""
    if path in SELECTORS or path in FILE_FIELDS:
        return
    if path in VALUES:
        yield path, VALUES[path]
        if not any(other.startswith(path + "/") for other in VALUES):
            return
    found = []
    for form in resolve(node):
        choices = [False, True] if form.get("type") == "boolean" else form.get("enum", [])
        found += [(path, value) for value in choices]
        children = {"0": form["items"]} if "items" in form else form.get("properties", {})
        for name, child in children.items():
            found += changes(f"{path}/{name}".lstrip("/"), child)
    assert found, f"add a value for {path} to VALUES"
    yield from found


def with_fields(scenario, fields):
    """A path starts at the tested workload, unless it begins with a slash. None removes."""
    scenario = copy.deepcopy(scenario)
    for path, value in fields.items():
        node = scenario if path.startswith("/") else scenario["workloads"]["tested"]
        *parents, last = path.lstrip("/").split("/")
        for name in parents:
            node = node[int(name)] if isinstance(node, list) else node.setdefault(name, {})
        node[last] = copy.deepcopy(value)
        if value is None:
            del node[last]
    return scenario


@functools.cache
def fingerprint(text):
    """Identifies the run of a scenario. Returns None if the scenario is rejected."""
    # --until skips the settle phase and the search for causes.
    done = odradek("run", "-", "--until", "12s", "--format", "json", input=text,
                   code=(*VERDICTS, 65))
    if done.returncode == 65:
        return None
    run = json.loads(done.stdout)["variants"][0]["runs"][0]
    return run["digest"], run["clients"]


def has_warning(scenario, path):
    done = call("validate", scenario, "--format", "json", code=0)
    return any(warning["pointer"] == "/workloads/tested/" + path
               for warning in json.loads(done.stdout)["files"][0]["warnings"])


def scenario_for(kind, path):
    scenario = with_fields(SCENARIO, {"/workloads/tested": {"type": kind, **WORKLOADS[kind]}})
    scenario["timeline"] += [
        {"at": f"{second}s", "do": "call", "target": "client:tested", "with": details}
        for second in range(2, 10) for details in CALLS.get(kind, [])]
    matches = [key for key in CONTEXTS if (path + "/").startswith(key + "/")]
    if path.startswith("machine/") and kind in ("producer", "transform"):
        scenario = with_fields(scenario, {"value/size": "900KiB"})
    if path == "value/gen":  # The digest covers the size of a batch, but not its bytes.
        config = "producerConfig" if kind == "transform" else "config"
        scenario = with_fields(scenario, {f"{config}/compression.type": "gzip", "value/size": 999})
    return with_fields(scenario, CONTEXTS[max(matches, key=len)] if matches else {})


class WorkloadFields(unittest.TestCase):
    def check_field(self, kind, path, values):
        base = scenario_for(kind, path)
        before = fingerprint(json.dumps(base))
        self.assertIsNotNone(before, "the context is invalid")
        effective, ignored = [], []
        for value in values:
            scenario = with_fields(base, {path: value})
            after = fingerprint(json.dumps(scenario))
            if after == before and not has_warning(scenario, path):
                ignored.append(value)
            elif after is not None:
                effective.append(value)
        self.assertTrue(effective, f"no valid value has an effect; ignored: {ignored}")
        self.assertLessEqual(len(ignored), 1, f"only one of {ignored} can be the default")

    def test_each_field_changes_the_run_or_causes_a_warning(self):
        forms = {form["if"]["properties"]["type"]["const"]: form["then"]
                 for form in SCHEMA["definitions"]["workload"]["allOf"]}
        self.assertEqual(set(forms) - REAL_CLIENTS, set(WORKLOADS))
        for kind in WORKLOADS:
            fields: dict = {}
            for path, value in changes("", forms[kind]):
                if (kind, path) not in UNREACHED:
                    fields.setdefault(path, []).append(value)
            for path, values in fields.items():
                with self.subTest(type=kind, field=path):
                    self.check_field(kind, path, values)

    def test_a_field_without_an_effect_is_detected(self):
        with self.assertRaisesRegex(AssertionError, "no valid value"):
            self.check_field("producer", "_why", ["a comment"])


if __name__ == "__main__":
    main()
