"""Executes a call sequence with the scripted clients. Interpreter.java has the same structure."""
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from script import BROKERS, QUIET_MS, SERVER_CONFIG, TOPIC_CONFIG, VICTIM, Step
from sequences import Sequence

sys.path.append(str(Path(__file__).resolve().parents[3] / "tools/integrations/python/src"))
from odradek import KafkaError, Simulation, SimulationError  # noqa: E402

Result = dict[str, Any]
Partition = tuple[str, int]

WAIT_LIMIT = 120
POLL = 0.1
DOWNTIME = "6s"  # About the time that a JVM needs to start a broker.


def name_of(error: KafkaError) -> str:
    return error.name + (f"/{error.cause}" if error.cause else "")


def outcome_of(future: Any) -> object:
    try:
        sent = future.get()
    except KafkaError as error:
        return name_of(error)
    return "ok" if sent is None else [sent.partition, sent.offset]


def partition(name: str) -> Partition:
    topic, _, index = name.rpartition("-")
    return topic, int(index)


def names(partitions: Any) -> list[str]:
    return sorted(f"{topic}-{index}" for topic, index in partitions)


def by_name(offsets: dict[Partition, int]) -> dict[str, int]:
    return {f"{topic}-{index}": offset for (topic, index), offset in offsets.items()}


def by_partition(offsets: dict[str, int]) -> dict[Partition, int]:
    return {partition(name): offset for name, offset in offsets.items()}


def text(value: str | bytes | None) -> str | None:
    return value.decode() if isinstance(value, bytes) else value


class Listener:
    def __init__(self, interpreter: Interpreter, name: str, kind: str) -> None:
        self.consumer = interpreter.consumers[name]
        self.append = lambda value: interpreter.append(f"callbacks {name}", value)
        self.kind = kind

    def on_partitions_revoked(self, partitions: list[Partition]) -> None:
        if self.note("revoked", partitions) and self.kind == "commit":
            try:
                self.consumer.commit_sync()
            except KafkaError as error:
                self.append(name_of(error))

    def on_partitions_assigned(self, partitions: list[Partition]) -> None:
        if self.note("assigned", partitions) and self.kind == "rewind":
            self.consumer.seek_to_beginning(partitions)
        elif self.kind == "seek":
            for one in partitions:
                self.consumer.seek(one, 1)

    def on_partitions_lost(self, partitions: list[Partition]) -> None:
        self.note("lost", partitions)

    def note(self, event: str, partitions: list[Partition]) -> bool:
        if partitions:
            self.append([event, names(partitions)])
        return bool(partitions)


class Interpreter:
    def __init__(self, cluster: Simulation) -> None:
        self.cluster = cluster
        self.view = cluster.view
        self.producers: dict[str, Any] = {}
        self.consumers: dict[str, Any] = {}
        self.isolation: dict[str, str] = {}
        self.metadata: dict[str, Any] = {}
        self.latest_future: dict[str, Any] = {}
        self.results: list[Result] = []

    def run(self, steps: list[Step]) -> list[Result]:
        self.cluster.run_until(lambda view: view.healthy, WAIT_LIMIT)
        for step in steps:
            self.results.append({})
            try:
                self.execute(step, step["call"], step.get("client", ""))
            except KafkaError as error:
                self.put("thrown", name_of(error))
            except SimulationError as error:
                self.put("thrown", str(error))
        for result in self.results:
            if "future" in result:
                future = result["future"]
                result["future"] = outcome_of(future) if future.done() else "pending"
        return self.results

    def execute(self, step: Step, call: str, name: str) -> None:
        match call:
            case "producer":
                self.producers[name] = self.cluster.producer(name, step["config"])
            case "consumer":
                self.consumers[name] = self.cluster.consumer(name, step["config"])
                self.isolation[name] = step["config"]["isolation.level"]
            case "get":
                self.put("value", outcome_of(self.latest_future[name]))
            case "read":
                self.read(step)
            case "await_markers":
                self.wait(lambda: self.has_settled(step))
            case "await_recovery":
                self.wait(self.has_recovered)
            case "crash":
                self.cluster.run_for(f"{QUIET_MS}ms")
                self.cluster.apply({"do": "crash", "target": f"broker:{VICTIM}", "for": DOWNTIME})
            case "sleep":
                self.cluster.run_for(f"{step['ms']}ms")
            case _ if name in self.producers:
                self.call_producer(step, call, name)
            case _:
                self.call_consumer(step, call, name)

    def call_producer(self, step: Step, call: str, name: str) -> None:
        producer = self.producers[name]
        match call:
            case "send":
                self.keep(name, producer.send(
                    step["topic"], step["value"], key=step.get("key"),
                    partition=step.get("partition"),
                    headers=[tuple(header) for header in step.get("headers", [])]))
            case "send_offsets_to_transaction":
                producer.send_offsets_to_transaction(
                    by_partition(step.get("offsets") or self.positions(step["positions_of"])),
                    step.get("group") or self.metadata[step["metadata_of"]])
            case _:
                getattr(producer, call)()

    def call_consumer(self, step: Step, call: str, name: str) -> None:
        consumer = self.consumers[name]
        partitions = [partition(one) for one in step.get("partitions", [])]
        offsets = by_partition(step["offsets"]) if "offsets" in step else None
        match call:
            case "subscribe":
                kind = step.get("listener")
                consumer.subscribe(step["topics"], Listener(self, name, kind) if kind else None)
            case "poll":
                self.poll(name, step["ms"] / 1000)
            case "commit_sync":
                consumer.commit_sync(offsets)
            case "commit_async":
                self.keep(name, consumer.commit_async(offsets))
            case "seek":
                consumer.seek(partition(step["partition"]), step["offset"])
            case "position":
                self.put("value", consumer.position(partition(step["partition"])))
            case "positions":
                self.put("value", self.positions(name))
            case "committed":
                self.put("value", by_name(consumer.committed(partitions)))
            case "assignment" | "paused":
                self.put("value", names(getattr(consumer, call)()))
            case "group_metadata":
                self.metadata[name] = consumer.group_metadata()
            case "close" | "unsubscribe":
                getattr(consumer, call)()
            case _:
                getattr(consumer, call)(partitions)

    def poll(self, name: str, timeout: float) -> int:
        records = self.consumers[name].poll(timeout)
        for one in records:
            self.append(f"records {name} {one.topic}-{one.partition}", [
                one.offset, one.key, one.value, [[key, text(value)] for key, value in one.headers]])
        return len(records)

    def read(self, step: Step) -> None:
        clients = step["clients"]
        deadline = self.view.now + WAIT_LIMIT
        count = rounds = 0
        while rounds < 2:
            count += sum(self.poll(name, POLL) for name in clients)
            if "limit" in step and count >= step["limit"]:
                return
            if self.view.now > deadline:
                self.put("stuck", True)
                return
            is_done = self.share(clients, step["partitions"]) and all(map(self.is_at_end, clients))
            rounds = rounds + 1 if is_done else 0

    def share(self, clients: list[str], partitions: list[str]) -> bool:
        members = [self.consumers[name] for name in clients]
        owned = [member.assignment() for member in members]
        return names(one for some in owned for one in some) == partitions and all(owned) and (
            len(members) == 1 or len({one.group_metadata().generation_id for one in members}) == 1)

    def is_at_end(self, name: str) -> bool:
        consumer = self.consumers[name]
        for one in consumer.assignment():
            leader = self.view.leader(*one)
            if not (leader and leader.running and leader.high_watermark == leader.log_end):
                return False
            end = (leader.last_stable_offset if self.isolation[name] == "read_committed"
                   else leader.high_watermark)
            if consumer.position(one) != end and one not in consumer.paused():
                return False
        return True

    def has_settled(self, step: Step) -> bool:
        return not any(
            one.pending or one.state.startswith("Prepare")
            or step["expired"] and one.state == "Ongoing" for one in self.view.transactions())

    def has_recovered(self) -> bool:
        return self.view.healthy and all(len(one.isr) == len(one.replicas)
                                           for one in self.view.partitions())

    def wait(self, condition: Callable[[], bool]) -> None:
        deadline = self.view.now + WAIT_LIMIT
        while not condition():
            if self.view.now > deadline:
                self.put("stuck", True)
                return
            self.cluster.run_for(POLL)

    def positions(self, name: str) -> dict[str, int]:
        consumer = self.consumers[name]
        return by_name({one: consumer.position(one) for one in consumer.assignment()})

    def put(self, key: str, value: object) -> None:
        self.results[-1][key] = value

    def append(self, key: str, value: object) -> None:
        self.results[-1].setdefault(key, []).append(value)

    def keep(self, name: str, future: Any) -> None:
        self.latest_future[name] = future
        self.put("future", future)


def scenario_of(sequence: Sequence) -> dict[str, object]:
    return {
        "version": 1, "name": f"calls-{sequence['number']}",
        "run": {"kafka": "4.4", "duration": "15m"},
        "cluster": {"controllers": {"mode": "kraft", "count": 1},
                    "brokers": {"count": len(BROKERS)}, "config": SERVER_CONFIG},
        "topics": {name: {"assignment": dict(enumerate(replicas)), "config": TOPIC_CONFIG}
                   for name, replicas in sequence["topics"].items()}}


def simulate(sequence: Sequence) -> list[Result]:
    """Returns one result for each step. The sequence's number is the seed."""
    cluster = Simulation(scenario_of(sequence), seed=sequence["number"])
    return Interpreter(cluster).run(sequence["steps"])
