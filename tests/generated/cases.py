"""The description of a test case, and the random choices that both generators share."""

import random
from dataclasses import dataclass

SECOND = 10**9
KEYS = 7  # Record n of a producer has the key n % KEYS.
VERSIONS = ("3.9", "4.0", "4.1", "4.2", "4.3", "4.4")


@dataclass
class Removal:
    """The only legitimate way in which the topic `events` can shrink."""

    kind: str  # retention, compaction, delete-records or delete-topic
    earliest_ns: int
    below: int = 0  # The offset of delete-records, in partition 0.


@dataclass
class Case:
    scenario: dict
    label: str
    safe: bool
    probed: bool = False
    removal: Removal | None = None


class Random(random.Random):
    def one(self, *options):
        return self.choice(options)

    def percent(self, share):
        return self.randrange(100) < share

    def subset(self, settings):
        return {key: value for key, value in settings.items() if self.percent(25)}


def step(at, action, target=None, seconds=None, between=None, **arguments):
    fields = {
        "at": f"{round(at * 1000)}ms",
        "do": action,
        "target": target,
        "between": between,
        "for": seconds and f"{round(seconds * 1000)}ms",
        "with": arguments,
    }
    return {key: value for key, value in fields.items() if value}


def empty_cluster(rng, seed, duration, zookeeper):
    """Failure detection is fast, so that a short run contains whole failovers."""
    config = {
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.num.partitions": 1,
        "group.initial.rebalance.delay.ms": 0,
        "auto.create.topics.enable": False,
        "min.insync.replicas": 2,
        "replica.lag.time.max.ms": rng.one(3000, 5000),
    }
    if zookeeper:
        controllers = {"mode": "zookeeper"}
        config["zookeeper.session.timeout.ms"] = rng.one(4000, 6000)
    else:
        controllers = {"mode": "kraft", "count": rng.one(1, 1, 3)}
        config["broker.session.timeout.ms"] = rng.one(3000, 5000)
        config["broker.heartbeat.interval.ms"] = 1000
    return {
        "version": 1,
        "name": f"generated-{seed}",
        "run": {
            "kafka": "3.9" if zookeeper else rng.choice(VERSIONS),
            "seed": seed,
            "duration": f"{duration}s",
            "settle": "120s",
            "maxEvents": 5_000_000,
        },
        "cluster": {
            "controllers": controllers,
            "brokers": {"count": rng.one(3, 3, 4)},
            "config": config,
        },
        "topics": {},
        "workloads": {},
        "timeline": [],
    }
