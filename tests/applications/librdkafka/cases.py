"""Generates scenarios with a librdkafka producer, a librdkafka group, a fault and a limit."""
import random
from typing import Any

Json = dict[str, Any]
TRAFFIC_END = 40  # In seconds.
GROUP_START, PRODUCER_START, FAULTS_FROM = 2000, 10_000, 15_000  # In milliseconds.
KEYS = 7


def some(rng: random.Random, chances: dict[str, tuple[float, list[Any]]]) -> Json:
    """Sets each key with its probability, to one of its values."""
    return {key: rng.choice(values) for key, (chance, values) in chances.items()
            if rng.random() < chance}


def producer(rng: random.Random) -> Json:
    config = some(rng, {
        "enable.idempotence": (0.35, [True]), "message.timeout.ms": (0.35, [3000, 8000, 20_000]),
        "socket.timeout.ms": (0.4, [5000, 15_000]), "request.timeout.ms": (0.2, [2000, 5000]),
        "linger.ms": (0.3, [0, 50, 300]), "retries": (0.2, [2, 5]), "max.in.flight": (0.15, [1]),
        "queue.buffering.max.messages": (0.15, [30, 100]),
        "partitioner": (0.3, ["murmur2_random", "fnv1a"])})
    if "enable.idempotence" not in config and rng.random() < 0.3:
        config["acks"] = 1
    return {"type": "producer", "topic": "orders", "rate": f"{rng.choice([5, 10, 20])}/s",
            "start": f"{PRODUCER_START}ms", "key": {"gen": "sequence", "cardinality": KEYS},
            "librdkafkaConfig": config}


def group(rng: random.Random) -> Json:
    config = {"auto.offset.reset": "earliest", "max.poll.records": rng.choice([1, 100]),
              **some(rng, {"session.timeout.ms": (0.5, [10_000, 20_000]),
                           "auto.commit.interval.ms": (0.3, [1000]),
                           "partition.assignment.strategy": (0.25, ["cooperative-sticky"])})}
    style = rng.choice(["auto", "auto", "store", "sync"])
    workload = {"type": "consumer-group", "group": "billing", "topics": ["orders"],
                "count": rng.choice([1, 1, 2]), "start": f"{GROUP_START}ms",
                "processingPerRecord": f"{rng.choice([1, 20, 40])}ms",
                "commit": "sync" if style == "sync" else "auto", "librdkafkaConfig": config}
    if style == "store":
        config["enable.auto.offset.store"] = False
    if style == "sync":
        config["enable.auto.commit"] = False
        workload["commitOffset"] = rng.choice(["last-record", "last-record", "record"])
        workload["commitPartitions"] = "polled"
    return workload


def add_fault(rng: random.Random, scenario: Json) -> None:
    at = f"{FAULTS_FROM + rng.randrange(10_000)}ms"
    broker = f"broker:{rng.randint(1, 3)}"
    length = f"{rng.choice([4, 12, 25, 70])}s"
    short = f"{rng.choice([4, 12, 25])}s"
    steps: dict[str, list[Json]] = {
        "pause": [{"do": "pause", "target": broker, "for": length}],
        "crash": [{"do": "crash", "target": broker, "for": length}],
        "shutdown": [{"do": "shutdown", "target": broker, "for": length}],
        "isolate": [{"do": "isolate", "target": broker, "for": length}],
        "below-min-isr": [{"do": "shutdown", "target": f"broker:{one}", "for": short}
                          for one in rng.sample([1, 2, 3], 2)],
        "all-down": [{"do": "shutdown", "target": "broker:*", "for": short}],
        "kill-consumer": [{"do": "kill-client", "target": "client:billing[0]", "for": "3s"}],
        "exception": []}
    kind = rng.choice([*steps, "pause", "kill-consumer"])
    scenario["name"] += f"-{kind}"
    scenario["timeline"] = [{"at": at, **step} for step in steps[kind]]
    if kind == "exception":
        scenario["workloads"]["billing"]["throwsAt"] = at


def generate(seed: int) -> Json:
    rng = random.Random(seed)
    assignment = {str(n): [1 + (n + i) % 3 for i in range(3)] for n in range(rng.randint(1, 3))}
    scenario = {
        "version": 1, "name": f"librdkafka-{seed}",
        "run": {"kafka": "4.4", "duration": "160s", "settle": "30s"},
        "cluster": {"controllers": {"count": 1}, "brokers": {"count": 3},
                    "config": {"min.insync.replicas": 2, "offsets.topic.num.partitions": 1}},
        "topics": {"orders": {"assignment": assignment}},
        "workloads": {"shop": producer(rng) | {"stop": f"{TRAFFIC_END}s"}, "billing": group(rng)}}
    add_fault(rng, scenario)
    return scenario


def limit_batches(rng: random.Random, scenario: Json) -> None:
    """The backlog of the fault can exceed the topic's largest batch."""
    shop = scenario["workloads"]["shop"]
    shop["value"] = {"size": f"{rng.choice([300, 1000])}B"}
    shop["librdkafkaConfig"] |= some(rng, {"batch.size": (0.3, [8000, 30_000]),
                                           "batch.num.messages": (0.2, [5, 50])})
    scenario["topics"]["orders"]["config"] = {"max.message.bytes": rng.choice([10_000, 25_000])}


def limit_timestamps(rng: random.Random, scenario: Json) -> None:
    scenario["topics"]["orders"]["config"] = {
        "message.timestamp.before.max.ms": rng.choice([2000, 6000, 15_000])}


def change_topic(rng: random.Random, scenario: Json) -> None:
    """For some time, the leader refuses every write, with or without a retriable error."""
    key, strict, usual = rng.choice([("max.message.bytes", 100, 1_000_000),
                                     ("min.insync.replicas", 3, 2)])
    start = rng.randint(15, 25)
    scenario["timeline"] = [
        {"at": f"{at}s", "do": "config", "with": {"topic": "orders", "set": {key: value}}}
        for at, value in ((start, strict), (start + rng.choice([2, 12]), usual))]
    if key == "min.insync.replicas":
        scenario["timeline"].append({"at": f"{start - 1}s", "do": "shutdown", "for": "20s",
                                     "target": f"broker:{rng.randint(1, 3)}"})


def miss_topic(rng: random.Random, scenario: Json) -> None:
    """The topic is created late or deleted, before or after the client's time for propagation."""
    scenario["cluster"]["config"]["auto.create.topics.enable"] = False
    scenario["workloads"]["shop"]["stop"] = "70s"
    billing = scenario["workloads"]["billing"]
    billing.pop("throwsAt", None)
    billing["librdkafkaConfig"]["topic.metadata.refresh.interval.ms"] = 5000
    at = f"{rng.choice([15, 30, 45, 60]) * 1000 + rng.randrange(5000)}ms"
    if rng.random() < 0.3:
        scenario["timeline"] = [{"at": at, "do": "delete-topic", "with": {"topic": "orders"}}]
    else:
        scenario["timeline"] = [{"at": at, "do": "create-topic",
                                 "with": {"topic": "orders"} | scenario["topics"].pop("orders")}]
    scenario["workloads"]["shop"]["librdkafkaConfig"] |= some(
        rng, {"topic.metadata.propagation.max.ms": (0.5, [3000, 10_000, 55_000])})


def refuse_member(rng: random.Random, scenario: Json) -> None:
    """The coordinator refuses a second member until the first one has gone."""
    workloads = scenario["workloads"]
    workloads["billing"]["count"] = 1
    workloads["billing"].pop("throwsAt", None)
    config = dict(workloads["billing"]["librdkafkaConfig"])
    if rng.random() < 0.5:
        scenario["cluster"]["config"]["group.max.size"] = 1
    elif not config.pop("partition.assignment.strategy", None):
        config["partition.assignment.strategy"] = "cooperative-sticky"
    workloads["successor"] = workloads["billing"] | {"start": "12000ms", "librdkafkaConfig": config}
    scenario["timeline"] = [{"at": f"{FAULTS_FROM + rng.randrange(10_000)}ms", "do": "kill-client",
                             "target": "client:billing[0]", "for": "140s"}]


def generate_with_limit(seed: int) -> Json:
    rng, scenario = random.Random(-seed - 0.5), generate(seed)
    add_limit = rng.choice([limit_batches, limit_batches, limit_timestamps, change_topic,
                            miss_topic, refuse_member])
    faults = scenario["timeline"]
    add_limit(rng, scenario)
    if scenario["timeline"] is not faults:
        scenario["name"] = f"librdkafka-{seed}"
    scenario["name"] += "-" + add_limit.__name__.replace("_", "-")
    return scenario


def use_transactions(rng: random.Random, scenario: Json) -> None:
    shop = scenario["workloads"]["shop"]
    config = shop["librdkafkaConfig"]
    for key in "acks", "enable.idempotence", "queue.buffering.max.messages":
        config.pop(key, None)
    config |= {"transactional.id": "shop", "transaction.timeout.ms": rng.choice([20_000, 60_000])}
    shop["transactions"] = {"records": rng.choice([5, 25])}
    scenario["cluster"]["config"]["transaction.state.log.num.partitions"] = 1
    if rng.random() < 0.3:
        change_topic(rng, scenario)


def use_consumer_protocol(rng: random.Random, scenario: Json) -> None:
    """KIP-848. With a short poll interval, the backlog of the fault can exceed it."""
    billing = scenario["workloads"]["billing"]
    config = billing["librdkafkaConfig"]
    for key in "session.timeout.ms", "partition.assignment.strategy":
        config.pop(key, None)
    config["group.protocol"] = "consumer"
    if rng.random() < 0.4:
        config |= {"max.poll.interval.ms": 3000, "max.poll.records": 100}
        billing["processingPerRecord"] = "40ms"


def generate_with_protocol(seed: int) -> Json:
    rng, scenario = random.Random(-seed - 0.25), generate(seed)
    change = (use_transactions, use_consumer_protocol)[seed % 2]
    faults = scenario["timeline"]
    change(rng, scenario)
    if scenario["timeline"] is not faults:
        scenario["name"] = f"librdkafka-{seed}-change-topic"
    scenario["name"] += change.__name__.removeprefix("use").replace("_", "-")
    return scenario


def generate_with_frozen_leader(seed: int) -> Json:
    """With acks=1, a leader resumes while the client waits for ApiVersions, or soon after that."""
    rng, scenario = random.Random(-seed - 0.125), generate(seed)
    scenario["name"] = f"librdkafka-{seed}-frozen-leader"
    scenario["workloads"]["billing"].pop("throwsAt", None)
    scenario["workloads"]["shop"]["librdkafkaConfig"] = {
        "acks": 1,
        rng.choice(["message.timeout.ms", "socket.timeout.ms"]): rng.choice([3000, 7000]),
        **some(rng, {"api.version.request.timeout.ms": (0.4, [1000, 20_000])})}
    scenario["timeline"] = [{"at": f"{FAULTS_FROM + rng.randrange(5000)}ms", "do": "pause",
                             "target": "broker:1", "for": f"{rng.randint(11, 19)}s"}]
    return scenario


def generate_with_stalled_leader(seed: int) -> Json:
    """A leader waits for a follower, and the requests behind the first may fill the socket."""
    rng, scenario = random.Random(-seed - 0.03125), generate(seed)
    scenario["name"] = f"librdkafka-{seed}-stalled-leader"
    scenario["topics"] = {"orders": {"assignment": {"0": [1, 2, 3]},
                                     "config": {"max.message.bytes": 50_000}}}
    scenario["workloads"]["billing"].pop("throwsAt", None)
    scenario["workloads"]["shop"] |= {
        "rate": "20/s", "value": {"size": f"{round(100 * 300 ** rng.random())}B"},
        "librdkafkaConfig": some(rng, {"batch.size": (0.2, [40_000])})}
    scenario["timeline"] = [{"at": f"{FAULTS_FROM + rng.randrange(5000)}ms", "do": "pause",
                             "target": f"broker:{rng.randint(2, 3)}",
                             "for": f"{rng.randint(3, 8)}s"}]
    return scenario


def generate_with_frozen_coordinator(seed: int) -> Json:
    """The group's coordinator, which leads no partition of the topic, outlasts the timeouts."""
    rng, scenario = random.Random(-seed - 0.0625), generate(seed)
    scenario["name"] = f"librdkafka-{seed}-frozen-coordinator"
    scenario["cluster"]["brokers"]["count"] = 4
    scenario["topics"] = {"orders": {"assignment": {"0": [1, 2, 3]}},
                          "__consumer_offsets": {"assignment": {"0": [4, 2, 3]}}}
    scenario["workloads"]["billing"].pop("throwsAt", None)
    # Otherwise commits, heartbeats and records coincide, and the client's startup time orders them.
    scenario["workloads"]["billing"]["start"] = f"{GROUP_START + rng.randrange(1000)}ms"
    scenario["workloads"]["shop"] |= {"stop": "130s", "rate": "5/s", "librdkafkaConfig": {}}
    scenario["timeline"] = [{"at": f"{FAULTS_FROM + rng.randrange(5000)}ms", "do": "pause",
                             "target": "broker:4", "for": f"{rng.randint(70, 100)}s"}]
    return scenario
