"""Reads the events and metrics from the schema, and finds out which of them fire in a scenario."""

import copy
import json
import re
import tempfile
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from modes import counting, run_once, violation_counts

from launcher import call, call_json, odradek

UNUSED = "unused"
CLIENT_FIELDS = {"client", "group", "transactionalId", "workload"}
INTERNAL_TOPICS = ["__consumer_offsets", "__transaction_state"]
FIRST_CONTROLLER_ID = 3000
# The values to try for the fields that do not name a part of the scenario. The last is wrong.
VALUES = {
    "partition": [0, 1, 99],
    "directory": [0, 1, 99],
    "epoch": [*range(6), 9999],
    "generation": [*range(6), 9999],
    "transaction": [*range(12), 9999],
    "error": [
        "NONE",
        "REQUEST_TIMED_OUT",
        "NETWORK_EXCEPTION",
        "NOT_LEADER_OR_FOLLOWER",
        "PRODUCER_FENCED",
        "INVALID_PRODUCER_EPOCH",
        "ILLEGAL_SASL_STATE",
    ],
    "key": ["retention.ms", "group.version", "cleanup.policy", "preallocate"],
    "value": [1, 500, "compact", 9999],
    "offsets": [0, 1, 2, "0-5", 999999],
    "deliveryCount": [1, 99],
    "api": ["Produce", "DeleteAcls"],
    "clientId": ["small", UNUSED],
    "service": ["store", UNUSED],
    "contains": ["echo", UNUSED],
}


@dataclass(frozen=True)
class Entry:
    """An event or a metric; with `field`, one of its fields or labels; or one listed `value`."""

    kind: str
    name: str
    field: str = ""
    value: str = ""

    def __str__(self):
        return self.name + (self.field and f".{self.field}") + (self.value and f"={self.value}")


@cache
def definitions():
    return json.loads(odradek("schema", code=0).stdout)["definitions"]


def unsimulated_events():
    events = definitions()["event"]
    return [
        name
        for name, need in zip(events["enum"], events["x-needs"], strict=True)
        if need == "a feature that is not simulated"
    ]


@cache
def table():
    """Maps each event and metric to its fields, and those to their listed values."""
    events, metrics = definitions()["event"], definitions()["metric"]
    rows = {
        Entry("event", name): {field["name"]: field["values"] for field in fields}
        for name, fields in zip(events["enum"], events["x-fields"], strict=True)
        if name not in unsimulated_events()
    }
    return rows | {
        Entry("metric", name): {label: [] for label in labels}
        for name, labels in zip(metrics["enum"], metrics["x-labels"], strict=True)
    }


def is_about_clients(entry):
    return bool(CLIENT_FIELDS & table()[Entry(entry.kind, entry.name)].keys())


def with_unused_parts(original):
    """Adds a broker, a topic and workloads that never start. Their names are the wrong values."""
    scenario = copy.deepcopy(original)
    brokers = scenario["cluster"]["brokers"]
    brokers["count"] += 1
    brokers["spare"] = [brokers["count"]]
    scenario["timeline"].append(
        {
            "when": {"event": "RecordsAppended", "count": 10**9},
            "do": "create-topic",
            "with": {"topic": UNUSED, "assignment": {"0": [1]}},
        }
    )
    for name, workload in original["workloads"].items():
        if workload["type"] != "program":
            twin = copy.deepcopy(workload) | {"start": "2h"}
            twin.pop("stop", None)
            for holder in twin, twin.get("config", {}), twin.get("librdkafkaConfig", {}):
                for key in {"group", "transactional.id"} & holder.keys():
                    holder[key] = f"{UNUSED}-{holder[key]}"
            scenario["workloads"][f"{UNUSED}-{name}"] = twin
    return scenario


def candidates(scenario, field):
    """Returns the values that the field may have in the scenario, and some that it cannot have."""
    if field in VALUES:
        return VALUES[field][:-1], VALUES[field][-1:]
    if field in ("broker", "leader"):
        spare = scenario["cluster"]["brokers"]["count"]
        controllers = scenario["cluster"]["controllers"].get("count", 0)
        return [*range(1, spare), *(FIRST_CONTROLLER_ID + i for i in range(controllers))], [spare]
    workloads = scenario["workloads"]
    configs = [one.get("config") or one.get("librdkafkaConfig", {}) for one in workloads.values()]
    names = {
        "topic": [*scenario["topics"], *INTERNAL_TOPICS, UNUSED],
        "workload": list(workloads),
        "client": [*(f"{name}[0]" for name in workloads), "admin", "broker-1"],
        "group": [one["group"] for one in workloads.values() if "group" in one],
        "transactionalId": [
            one["transactional.id"] for one in configs if "transactional.id" in one
        ],
    }[field]
    names = list(dict.fromkeys(names))
    return (
        [name for name in names if not name.startswith(UNUSED)],
        [name for name in names if name.startswith(UNUSED)],
    )


def condition(entry, value=None):
    labels = {} if value is None else {entry.field: value}
    if entry.kind == "event":
        return {"event": entry.name, "where": labels}
    return {"metric": entry.name, "labels": labels, "op": ">", "value": zero_of(entry.name)}


def diagnostics(scenario, expect, severity):
    """Returns the indexes of the `never` entries that have an error, or a warning."""
    done = call("validate", scenario | {"expect": expect}, "--format", "json", code=(0, 65))
    (file,) = json.loads(done.stdout)["files"]
    places = [re.match(r"/expect/never/(\d+)/", one["pointer"]) for one in file[severity]]
    assert severity == "warnings" or all(places), file["errors"]
    return {int(place[1]) for place in places if place}


@cache
def zero_of(metric):
    """The parser knows whether the metric is a duration."""
    bound = {"metric": metric, "max": {"max": "0s"}}
    scenario = {
        "version": 1,
        "name": "unit",
        "cluster": {"brokers": {"count": 1}},
        "expect": {"metrics": [bound]},
    }
    errors = json.loads(call("validate", scenario, "--format", "json").stdout)["files"][0]["errors"]
    return 0 if any(one["pointer"].endswith("/max/max") for one in errors) else "0s"


def run_scenario(scenario):
    if "services" not in scenario:
        return run_once(scenario)
    with tempfile.TemporaryDirectory(prefix="odradek-entries-") as folder:
        _, summary = call_json("test", scenario, "--seed", 1, "--allow-programs", "--out", folder)
        result = Path(summary["results"][0]["folder"], "result.json").read_text()
    return json.loads(result)["variants"][0]["runs"][0]


@dataclass
class Outcome:
    is_valid: bool = False
    is_allowed: bool = False  # The product has no doubt about the condition.
    count: int = 0


def try_conditions(scenario, conditions):
    """Runs the scenario with a `never` for each valid condition, and returns their outcomes."""
    valid = list(range(len(conditions)))
    while errors := diagnostics(scenario, counting([conditions[i] for i in valid]), "errors"):
        valid = [index for i, index in enumerate(valid) if i not in errors]
    expect = counting([conditions[i] for i in valid])
    doubts = diagnostics(scenario, expect, "warnings")
    counts = violation_counts(run_scenario(scenario | {"expect": expect}), len(valid))
    outcomes = [Outcome() for _ in conditions]
    for i, index in enumerate(valid):
        outcomes[index] = Outcome(True, i not in doubts, counts[i])
    return outcomes
