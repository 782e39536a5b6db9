"""Large scenarios, and scenarios in which one quantity grows."""

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

Scenario = dict[str, Any]


def scenario(seconds: int, brokers: int = 3, **parts: Any) -> Scenario:
    """A cluster without faults."""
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


def large_cluster_topics() -> Iterator[str]:
    """The output of kafka-topics for 30 brokers. One topic in fifty has a minimum ISR of 1."""
    for number in range(2000):
        config = (f"min.insync.replicas={2 if number % 50 != 7 else 1},"
                  f"retention.ms={(1 + number % 7) * 86_400_000}"
                  + (",cleanup.policy=compact" if number % 4 == 1 else ""))
        yield f"Topic: t{number}\tPartitionCount: 10\tReplicationFactor: 3\tConfigs: {config}\n"
        distance = 1 + 3 * (number // 30 % 10)  # Keeps the replicas in three racks.
        for partition in range(10):
            brokers = [1 + (number + partition + step) % 30 for step in (0, distance, distance + 1)]
            ids = ",".join(map(str, brokers))
            yield (f"\tTopic: t{number}\tPartition: {partition}\tLeader: {brokers[0]}\t"
                   f"Replicas: {ids}\tIsr: {ids}\n")


class Growing(NamedTuple):
    """A quantity, its initial value, and a generator of the scenario for a multiple of it."""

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
