"""The fuzzed clusters, their faults, and invalid input for the control API."""
import copy
import json

from fuzzing.knowledge import HOSTILE, structs_in

PROFILES = {"4.4": "4.4", "4.0": "4.0", "zookeeper": "3.9", "machines": "4.3"}  # Their releases.
# Short intervals let expiry, retention and compaction happen within seconds.
CONFIG = {
    "default.replication.factor": 3, "num.partitions": 2, "offsets.topic.num.partitions": 2,
    "transaction.state.log.num.partitions": 2, "group.initial.rebalance.delay.ms": 0,
    "group.min.session.timeout.ms": 100, "log.retention.check.interval.ms": 1000,
    "log.initial.task.delay.ms": 1000, "log.cleaner.backoff.ms": 1000,
    "offsets.retention.check.interval.ms": 2000, "replica.lag.time.max.ms": 2000,
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500,
}
KRAFT_CONFIG = {
    "broker.session.timeout.ms": 900, "broker.heartbeat.interval.ms": 300,
    "group.consumer.min.session.timeout.ms": 500, "group.consumer.session.timeout.ms": 2000,
    "group.consumer.min.heartbeat.interval.ms": 100, "group.consumer.heartbeat.interval.ms": 400,
}
WORKLOADS = {
    "external": {"type": "external"},
    "writer": {"type": "producer", "topic": "plain", "rate": "10/s"},
    "audit": {"type": "reader", "topics": ["plain", "compacted"]},
    "members": {"type": "consumer-group", "group": "mixed", "topics": ["plain"]},
    "copier": {"type": "transform", "group": "simulated", "topics": ["plain"], "to": "extra"},
}
FAULTS = [
    *({"do": action, "target": "broker:*(1)", "for": "300ms"}
      for action in ("crash", "crash", "shutdown", "pause", "isolate")),
    {"do": "crash", "target": "controller:active", "for": "200ms"},
    {"do": "drop-response", "with": {"api": "Produce", "count": 2, "skip": 1}},
    {"do": "drop-response", "with": {"api": "EndTxn", "disconnect": True}},
    {"do": "drop-request", "with": {"api": "SyncGroup", "clientId": "fuzz"}},
    {"do": "crash", "target": "there", "for": "200ms",
     "when": {"event": "ResponseSent", "where": {"api": "EndTxn"}}},
]
STEPS = FAULTS + [
    {"do": "note", "id": "first", "with": {"text": "text"}, "at": "9s"},
    {"do": "heal", "after": "first", "delay": "1s"},
    {"do": "snapshot", "every": "1s", "count": 2},
    {"do": "pause", "target": "leader:plain-0", "for": "10ms"},
    {"do": "partition", "between": ["broker:1", "clients"], "for": "10ms"},
    {"do": "link", "target": "broker:1", "with": {"latency": "5ms", "loss": 0.1}, "for": "1s"},
    {"do": "clock", "target": "broker:2", "with": {"skew": "1s", "driftPpm": 9}, "for": "1s"},
    {"do": "create-topic", "with": {"topic": "late", "partitions": 2, "replicationFactor": 2}},
    {"do": "delete-topic", "with": {"topic": "extra"}},
    {"do": "elect-leaders", "with": {"type": "preferred", "topic": "extra", "partition": 1}},
    {"do": "delete-records", "with": {"topic": "other.topic", "partitions": [1], "offset": 1}},
    {"do": "set-workload", "with": {"workload": "external", "rate": "5/s"}},
    {"do": "kill-client", "target": "clients"},
]
WAITS = [
    {"until": "healthy"}, {"until": "group-stable", "group": "mixed", "members": 1},
    {"until": "step-fired", "step": 0},
    {"until": {"event": "LeaderElected", "where": {"topic": "extra", "partition": 0}, "count": 1}},
    {"until": {"metric": "partition.isr", "labels": {"topic": "extra", "partition": 0},
               "op": "==", "value": 2, "holds": "1ms"}},
]
JSON_VALUES = [None, True, -1, 0, 99, 2**31 - 1, 2**63, 1e308, [], {}, [[]], [99], "", HOSTILE,
               "0s", "-1s", "2562047h", "broker:99", "leader:unknown-7", "leader:extra-99", "there",
               "clients", "coordinator:unknown", "unknown", "__consumer_offsets", "restart",
               "__cluster_metadata"]


def scenario(profile, seed):
    zookeeper, machines = profile == "zookeeper", profile == "machines"
    compacted = {"cleanup.policy": "compact", "segment.ms": 300, "delete.retention.ms": 500}
    return {
        "version": 1, "name": "fuzz", "run": {"kafka": PROFILES[profile], "seed": seed},
        "cluster": {
            "controllers": {"mode": "zookeeper"} if zookeeper else {
                "mode": "kraft", "count": 3 if profile == "4.0" else 1},
            **({"features": {"kraft.version": 1}} if profile == "4.0" else {}),
            "brokers": {"count": 3, **({"machine": {}} if machines else {})},
            "config": CONFIG | ({"zookeeper.session.timeout.ms": 1000} if zookeeper
                                else KRAFT_CONFIG)},
        "topics": {"plain": {}, "compacted": {"config": compacted},
                   **({"extra": {}} if machines else {})},
        "workloads": WORKLOADS if machines else {"external": WORKLOADS["external"]},
        **({"security": {"acls": [], "allowEveryoneIfNoAcl": True}} if machines else {}),
        "expect": {"allow": [{"violation": "authentication-failed",
                              "because": "The generator sends SASL requests too."}]},
    }


def control_request(random):
    """Returns a route and a body with one wrong or extreme value."""
    route, templates = random.choice([("/v1/steps", STEPS)] * 2 + [("/v1/wait", WAITS)])
    body = copy.deepcopy(random.choice(templates))
    parent = random.choice(list(structs_in(body)))
    key = random.choice(list(parent))
    similar = [one for one in JSON_VALUES if type(one) is type(parent[key])]
    parent[key] = random.choice(random.choice([JSON_VALUES, similar, similar]))
    if route == "/v1/wait":
        body["timeout"] = random.choice(["1ms"] * 9 + ["0s", "-1s", "2562047h", []])
    text = json.dumps(body).encode()
    return route, random.choice([text] * 20 + [text[:-2], b"[%b]" % text, b"", b"[" * 60000,
                                               text.replace(b"e", b"\xff", 1)])
