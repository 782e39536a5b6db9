"""A call sequence under construction, and the cluster that it runs on.

A step is a dict with a `call`, usually a `client`, and the call's arguments. A partition is a text
such as "s1-in-0". Besides the clients' methods, the interpreters know these calls:

    producer, consumer   opens the client with `config`
    get                  waits for the client's latest future
    positions            calls position() for each assigned partition
    read                 polls `clients` in turn until they share `partitions`, are in the same
                         generation and have reached the end of each unpaused partition; or, with
                         `limit`, until that many records have arrived
    await_markers        waits until the transaction has no markers left to write; with `expired`,
                         also until it has ended
    crash                kills the broker VICTIM on a quiet cluster, and restarts it
    await_recovery       waits until the sequence's partitions have complete ISRs
    sleep                waits for `ms`
"""
import contextlib
import random
from collections.abc import Iterator
from typing import Any

Step = dict[str, Any]
Config = dict[str, object]

BROKERS = [1, 2, 3]
VICTIM = 2
QUIET_MS = 1000  # Before a crash, so that no request is in flight.
SERVER_CONFIG: Config = {
    "auto.create.topics.enable": False,
    "auto.leader.rebalance.enable": False,
    "broker.heartbeat.interval.ms": 500,
    "broker.session.timeout.ms": 5000,
    "group.consumer.heartbeat.interval.ms": 500,
    "group.consumer.min.heartbeat.interval.ms": 500,
    "group.initial.rebalance.delay.ms": 0,
    "offsets.topic.num.partitions": 3,
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1000,
    "transaction.state.log.num.partitions": 3,
}
MAX_MESSAGE_BYTES = 4000
TOPIC_CONFIG: Config = {"min.insync.replicas": 2, "max.message.bytes": MAX_MESSAGE_BYTES}
# Longer than any run, so timers with this period never fire.
NEVER_MS = 900_000


class Script:
    """Appends steps. Names start with the sequence's number, so sequences can share a cluster."""

    def __init__(self, number: int) -> None:
        self.rng = random.Random(number)
        self.prefix = f"s{number}"
        self.input, self.output = f"{self.prefix}-in", f"{self.prefix}-out"
        self.group, self.transactional_id = f"{self.prefix}-group", f"{self.prefix}-txn"
        self.protocol = self.rng.choice(["classic", "consumer"])
        # With an odd count, random member IDs would decide which of two members gets more.
        counts = {self.input: self.rng.choice([2, 2, 4]), self.output: self.rng.choice([1, 2])}
        self.topics = {topic: [self.rng.sample(BROKERS, len(BROKERS)) for _ in range(count)]
                       for topic, count in counts.items()}
        # A lower bound of each log's end offset.
        self.sizes = dict.fromkeys(self.partitions(*self.topics), 0)
        self.steps: list[Step] = []
        self.crash_points: list[int] = []
        self.may_crash = True
        self.names = 0

    def partitions(self, *topics: str) -> list[str]:
        return [f"{topic}-{index}" for topic in topics for index in range(len(self.topics[topic]))]

    def chance(self, probability: float) -> bool:
        return self.rng.random() < probability

    def some(self, items: list[str]) -> list[str]:
        return sorted(self.rng.sample(items, self.rng.randint(1, len(items))))

    def name(self, kind: str) -> str:
        self.names += 1
        return f"{self.prefix}-{kind}{self.names:02}"

    def call(self, client: str | None, call: str, **arguments: object) -> None:
        if self.may_crash:
            self.crash_points.append(len(self.steps))
        self.steps.append({"call": call, **({"client": client} if client else {}), **arguments})

    @contextlib.contextmanager
    def without_crash(self) -> Iterator[None]:
        before, self.may_crash = self.may_crash, False
        yield
        self.may_crash = before

    @contextlib.contextmanager
    def healthy_cluster(self) -> Iterator[None]:
        """For clients with short timeouts, which would race with a failover."""
        with self.without_crash():
            self.call(None, "await_recovery")
            yield

    def producer(self, config: Config | None = None, name: str | None = None) -> str:
        name = name or self.name("p")
        self.call(name, "producer", config=config or {})
        return name

    def transactional(self, config: Config | None = None, *, init: bool = True) -> str:
        name = self.producer({"transactional.id": self.transactional_id,
                              "transaction.timeout.ms": NEVER_MS, **(config or {})})
        if init:
            self.call(name, "init_transactions")
        return name

    def consumer(self, config: Config | None = None) -> str:
        """A setting of None removes the default."""
        defaults = {
            "group.id": self.group, "group.protocol": self.protocol, "enable.auto.commit": False,
            "auto.commit.interval.ms": NEVER_MS, "auto.offset.reset": "earliest",
            "isolation.level": self.rng.choice(["read_committed", "read_uncommitted"]),
            "fetch.max.wait.ms": 200, "max.poll.interval.ms": NEVER_MS,
            "heartbeat.interval.ms": 500 if self.protocol == "classic" else None}
        name = self.name("c")
        self.call(name, "consumer", config={
            key: value for key, value in (defaults | (config or {})).items() if value is not None})
        return name

    def send(self, producer: str, topic: str | None = None, partition: int | None = None) -> None:
        """Sends a valid record. It has a key or a partition, because Kafka draws the others'."""
        topic = topic or self.rng.choice(list(self.topics))
        if partition is None and self.chance(0.5):
            partition = self.rng.randrange(len(self.topics[topic]))
        record: Step = {"topic": topic}
        if partition is not None:
            record["partition"] = partition
        if partition is None or self.chance(0.5):
            record["key"] = self.rng.choice(["ada", "bob", "cy", "dée", "k" * 9, ""])
        record["value"] = self.rng.choices([f"v{len(self.steps)}", None, ""], [8, 1, 1])[0]
        if self.chance(0.25):
            record["headers"] = [[self.rng.choice("hi"), self.rng.choice(["1", "é", "", None])]
                                 for _ in range(self.rng.randint(1, 3))]
        self.call(producer, "send", **record)

    def sends(self, producer: str, topic: str | None = None) -> None:
        """Sends a few records, which must all reach the log."""
        for _ in range(self.rng.randint(1, 4)):
            self.send(producer, topic)
            if "partition" in (step := self.steps[-1]):
                self.sizes[f"{step['topic']}-{step['partition']}"] += 1

    def flush_failure(self, producer: str) -> None:
        """Java completes a failed batch's futures just before it changes the producer's state."""
        self.call(producer, "flush")
        self.call(None, "sleep", ms=500)

    def end_transaction(self, producer: str, commit_probability: float = 0.6) -> None:
        if self.chance(commit_probability):
            self.call(producer, "commit_transaction")
        else:
            self.call(producer, "flush")  # An abort would race with the unsent records.
            self.call(producer, "abort_transaction")

    def await_markers(self, *, expired: bool = False) -> None:
        self.call(None, "await_markers", id=self.transactional_id, expired=expired)

    def read(self, consumers: list[str], partitions: list[str], **arguments: object) -> None:
        self.call(None, "read", clients=list(consumers), partitions=partitions, **arguments)

    def offsets(self, partitions: list[str]) -> dict[str, int]:
        return {one: self.rng.randint(0, self.sizes[one]) for one in self.some(partitions)}

    def committed(self, consumer: str) -> None:
        self.call(consumer, "committed", partitions=self.partitions(*self.topics))

    @contextlib.contextmanager
    def known_coordinator(self, consumer: str) -> Iterator[None]:
        """For calls that do not retry after a failover: commit_async(), and leaving a group."""
        self.committed(consumer)
        with self.without_crash():
            yield

    def leave(self, consumer: str) -> None:
        with self.known_coordinator(consumer):
            self.call(consumer, "close")
