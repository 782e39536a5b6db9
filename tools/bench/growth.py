"""What ten times as much costs: scenarios of which one thing grows."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

Scenario = dict[str, Any]


def scenario(seconds: int, brokers: int = 3, **parts: Any) -> Scenario:
    """A cluster on which nothing goes wrong."""
    return {
        "version": 1,
        "name": "growth",
        "run": {"kafka": "4.0", "seed": 1, "duration": f"{seconds}s", "settle": "5s"},
        "cluster": {"controllers": {"mode": "kraft", "count": 1}, "brokers": {"count": brokers}},
        **parts,
    }


def topic(partitions: int) -> Scenario:
    return {"orders": {"partitions": partitions, "replicationFactor": 3}}


def producer(rate: int, **more: Any) -> Scenario:
    return {"type": "producer", "topic": "orders", "rate": f"{rate}/s", "start": "5s",
            "config": {"acks": "all"}, **more}


def group(name: str, members: int, start: str = "5s") -> Scenario:
    return {"type": "consumer-group", "group": name, "members": members, "topics": ["orders"],
            "start": start, "config": {"auto.offset.reset": "earliest"}}


def records(times: int) -> Scenario:
    load = producer(10_000, records=200_000 * times, value={"gen": "sequence", "size": 1024})
    return scenario(20 * times + 8, topics=topic(6), workloads={"load": load})


def partitions(times: int) -> Scenario:
    return scenario(60, topics=topic(900 * times), workloads={"load": producer(1000)})


def topics(times: int) -> Scenario:
    """Imported topics usually have settings."""
    config = {"retention.ms": 86_400_000, "min.insync.replicas": 2}
    idle = {f"topic-{i}": {"partitions": 3, "replicationFactor": 3, "config": config}
            for i in range(200 * times)}
    return scenario(60, topics=topic(6) | idle, workloads={"load": producer(100)})


def read_partitions(times: int) -> Scenario:
    load = producer(300, arrival="poisson", key={"gen": "uniform", "cardinality": 100_000})
    audit = {"type": "reader", "topics": ["orders"], "start": "5s"}
    return scenario(60, topics=topic(600 * times), workloads={"load": load, "audit": audit})


def brokers(times: int) -> Scenario:
    return scenario(60, brokers=30 * times, topics=topic(3000), workloads={"load": producer(1000)})


def members(times: int) -> Scenario:
    return scenario(60, topics=topic(1000), workloads={"load": producer(500),
                                                       "shop": group("shop", 50 * times)})


def groups(times: int) -> Scenario:
    shops = {f"shop-{i}": group(f"shop-{i}", 2) for i in range(5 * times)}
    return scenario(60, topics=topic(20), workloads={"load": producer(500), **shops})


def virtual_time(times: int) -> Scenario:
    return scenario(600 * times, topics=topic(20),
                    workloads={"load": producer(50), "shop": group("shop", 2)})


def seeds(_: int) -> Scenario:
    return scenario(60, topics=topic(6), workloads={"load": producer(20)},
                    chaos={"profile": "moderate", "until": "55s", "swarm": True, "rotate": "20s"})


class Growing(NamedTuple):
    """What grows, from how many, and the scenario with so many times as much of it."""

    what: str
    first: int
    at: Callable[[int], Scenario]
    commands: tuple[str, ...] = ("run",)


# The options of each command. `serve` runs in real time, and its clients start after 5 s.
COMMANDS = {
    "run": ["--jobs", "1", "--quiet"],
    "explain": [],
    "explore": ["--faults", "1", "--jobs", "1"],
    "serve": ["--port", "0", "--duration", "10s"],
}

GROWING = [
    Growing("records", 200_000, records),
    Growing("topics", 200, topics, tuple(COMMANDS)),
    Growing("partitions", 900, partitions, tuple(COMMANDS)),
    Growing("consumed partitions", 600, read_partitions),
    Growing("brokers", 30, brokers),
    Growing("group members", 50, members),
    Growing("groups", 5, groups, tuple(COMMANDS)),
    Growing("seeds", 20, seeds),
    Growing("minutes", 10, virtual_time),
]
