"""The modes of a scenario, and the building blocks that depend on them."""

import sys
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run

SESSION_MS = 2000
HEARTBEAT_MS = 400
POLL_INTERVAL_MS = 3000
LIBRDKAFKA_KEYS = {
    "delivery.timeout.ms": "message.timeout.ms",
    "max.request.size": "message.max.bytes",
}


@dataclass(frozen=True)
class Mode:
    """Without a protocol and a library, it stands for a cluster with any clients."""

    controller: str
    protocol: str = ""
    library: str = ""

    def __str__(self):
        return "/".join(filter(None, (self.controller, self.protocol, self.library)))

    @property
    def is_kraft(self):
        return self.controller == "kraft"


CLUSTER_MODES = [Mode("kraft"), Mode("zookeeper")]
# Kafka has no KIP-848 groups in ZooKeeper mode.
CLIENT_MODES = [
    Mode(controller, protocol, library)
    for controller, protocol in [
        ("kraft", "classic"),
        ("kraft", "consumer"),
        ("zookeeper", "classic"),
    ]
    for library in ("java", "librdkafka")
]


def small_scenario(mode, name, brokers, seconds, config=None):
    """Returns a cluster with few internal partitions and short timeouts."""
    replicas = min(brokers, 3)
    settings = {
        "offsets.topic.num.partitions": 1,
        "offsets.topic.replication.factor": replicas,
        "transaction.state.log.num.partitions": 1,
        "transaction.state.log.replication.factor": replicas,
        "transaction.state.log.min.isr": 1,
        "group.initial.rebalance.delay.ms": 0,
        "group.min.session.timeout.ms": SESSION_MS,
        "replica.lag.time.max.ms": 2000,
    }
    cluster: dict = {"controllers": {"mode": mode.controller}, "brokers": {"count": brokers}}
    if mode.is_kraft:
        settings |= {
            "broker.session.timeout.ms": SESSION_MS,
            "broker.heartbeat.interval.ms": HEARTBEAT_MS,
            "group.consumer.min.session.timeout.ms": SESSION_MS,
            "group.consumer.session.timeout.ms": SESSION_MS,
            "group.consumer.min.heartbeat.interval.ms": HEARTBEAT_MS,
            "group.consumer.heartbeat.interval.ms": HEARTBEAT_MS,
        }
    else:
        settings["zookeeper.session.timeout.ms"] = SESSION_MS
        cluster["zookeeper"] = {"count": 1, "config": {"tickTime": 500}}
    return {
        "version": 1,
        "name": name,
        "run": {
            "kafka": "4.4" if mode.is_kraft else "3.9",
            "duration": f"{seconds}s",
            "settle": "6s",
            "maxSettleExtension": "0s",
        },
        "cluster": cluster | {"config": settings | (config or {})},
        "topics": {},
        "workloads": {},
        "timeline": [],
    }


def client_config(mode, config):
    if mode.library != "librdkafka":
        return {"config": config}
    return {"librdkafkaConfig": {LIBRDKAFKA_KEYS.get(key, key): config[key] for key in config}}


def producer(mode, topic, config=None, **fields):
    return {
        "type": "producer",
        "topic": topic,
        "rate": "4/s",
        "key": {"gen": "sequence", "cardinality": 7},
        **client_config(mode, config or {}),
        **fields,
    }


def group_config(mode):
    config: dict = {"auto.offset.reset": "earliest", "max.poll.interval.ms": POLL_INTERVAL_MS}
    if mode.protocol == "consumer":
        return config | {"group.protocol": "consumer"}
    return config | {"session.timeout.ms": SESSION_MS, "heartbeat.interval.ms": HEARTBEAT_MS}


def consumer(mode, group, topics, config=None, **fields):
    return {
        "type": "consumer-group",
        "group": group,
        "topics": topics,
        **client_config(mode, group_config(mode) | (config or {})),
        **fields,
    }


def step(seconds, action, target=None, lasting=None, **parameters):
    fields = {
        "at": f"{seconds:.3f}s",
        "do": action,
        "target": target,
        "for": lasting and f"{lasting:.3f}s",
        "with": parameters,
    }
    return {name: value for name, value in fields.items() if value}


def counting(conditions):
    """Returns an `expect` section with a `never` for each condition, named by its index.

    They are allowed, and Kafka's invariants are off, to avoid the reruns that search for causes.
    """
    return {
        "invariants": ["hw-monotonic"],
        "never": [{"name": f"p{i}", "when": when} for i, when in enumerate(conditions)],
        "allow": [{"violation": f"p{i}", "because": "it counts"} for i in range(len(conditions))],
    }


def run_once(scenario, *options):
    """A limit that the run does not reach turns off the reruns that search for a bad setting."""
    return first_run(scenario, "--until", "1h", *options)


def violation_counts(run, size):
    """Returns the count of each property of counting()."""
    counts = {violation["name"]: violation["count"] for violation in run["violations"]}
    return [counts.get(f"p{i}", 0) for i in range(size)]
