"""Generates scenarios whose verdict is not known by construction.

Their faults overlap, last either much less or more than the timeouts, and coincide with operations.
"""

import random

from generator import EARLIEST, Json, base, group, step

SHORT_SESSION: Json = {"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}
# In seconds: within every timeout, around a request timeout, a group session and a broker session.
FAULT_LENGTHS = [(0.1, 0.6), (0.1, 0.6), (1, 4), (5, 8), (10, 13)]


def use_zookeeper(scenario: Json) -> None:
    scenario["run"]["kafka"] = "3.9"
    scenario["cluster"] |= {"controllers": {"mode": "zookeeper"}, "zookeeper": {"count": 1}}
    scenario["cluster"]["config"]["zookeeper.session.timeout.ms"] = 9000


def vary_topic(scenario: Json, draw: random.Random) -> None:
    topic, broker = scenario["topics"]["orders"]["config"], scenario["cluster"]["config"]
    broker["replica.lag.time.max.ms"] = draw.choice([4000, 30_000])
    broker["min.insync.replicas"] = topic["min.insync.replicas"] = draw.choice([1, 2, 2, 2])
    if draw.random() < 0.3:
        topic |= {"cleanup.policy": "compact", "segment.ms": 3000, "min.cleanable.dirty.ratio": 0}
        broker["log.cleaner.backoff.ms"] = 2000
    if draw.random() < 0.15:
        topic["unclean.leader.election.enable"] = True


def vary_producer(scenario: Json, draw: random.Random) -> list[str]:
    """Returns the additional targets of faults, as `add_consumer` does."""
    shop = scenario["workloads"]["shop"]
    shop["rate"] = draw.choice(["4/s", "8/s"])
    if draw.random() < 0.4:
        shop["config"] |= {"request.timeout.ms": 2000, "delivery.timeout.ms": 6000}
    if draw.random() < 0.6:
        return []
    timeout = draw.choice([4000, 20_000])
    shop["config"] |= {"transactional.id": "shop", "transaction.timeout.ms": timeout}
    shop["transactions"] = {"records": draw.choice([3, 10])}
    return ["txn-coordinator:shop"]


def add_consumer(scenario: Json, draw: random.Random, kind: str) -> list[str]:
    broker = scenario["cluster"]["config"]
    config = {"isolation.level": "read_committed"}
    common = {"group": "billing", "topics": ["orders"], "start": "2s"}
    targets = ["coordinator:billing"]
    if kind == "share":
        broker["share.coordinator.state.topic.num.partitions"] = 1
        broker["group.share.min.heartbeat.interval.ms"] = 1000
        broker["group.share.heartbeat.interval.ms"] = 1000
        scenario["groups"] = {"billing": {"config": {"share.auto.offset.reset": "earliest"}}}
        workload = common | {"type": "share-group"}
        targets.append("leader:__share_group_state-0")
    elif kind == "pipeline":
        scenario["topics"]["invoices"] = {"assignment": {"0": draw.sample([1, 2, 3], 3)}}
        workload = common | {"type": "transform", "to": "invoices", "pattern": "exactly-once"}
        workload["consumerConfig"] = EARLIEST | config | SHORT_SESSION
        targets.append("leader:__transaction_state-0")
    else:
        protocol = SHORT_SESSION if kind == "classic" else {"group.protocol": kind}
        workload = group(
            config | protocol, members=draw.choice([1, 2]), commit=draw.choice(["sync", "auto"])
        )
    scenario["workloads"]["billing"] = workload
    return targets


def fault(draw: random.Random, at: float, targets: list[str]) -> Json:
    length = draw.uniform(*draw.choice(FAULT_LENGTHS))
    target = draw.choice(targets)
    pair = [f"broker:{number}" for number in draw.sample([1, 2, 3], 2)]
    client = f"client:{draw.choice(['shop', 'billing'])}[0]"
    on_broker = ["crash", "crash", "power-loss", "power-loss", "shutdown", "pause", "isolate"]
    return draw.choice(
        [
            *(step(at, action, length, target=target) for action in on_broker),
            step(at, "partition", length, between=pair, symmetric=draw.random() < 0.5),
            step(at, "pause", length, target="controller:active"),
            step(at, draw.choice(["kill-client", "isolate"]), length, target=client),
        ]
    )


def operation(scenario: Json, draw: random.Random, at: float) -> Json:
    orders: Json = {"topic": "orders"}
    move = orders | {"partition": 0, "replicas": draw.sample([1, 2, 3], draw.choice([2, 3]))}
    choices = [
        ("reassign", {"partitions": [move]}),
        ("elect-leaders", {"type": "preferred"}),
        ("add-partitions", orders | {"partitions": 3}),
    ]
    if "cleanup.policy" not in scenario["topics"]["orders"]["config"]:
        choices.append(("delete-records", orders | {"partition": 0, "offset": 5}))
    action, details = draw.choice(choices)
    return step(at, action) | {"with": details}


def generate_hard(number: int) -> Json:
    draw = random.Random(number)
    scenario = base(number, draw)
    scenario["cluster"]["config"] |= {
        "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1000
    }
    kinds = ["classic", "pipeline"]
    if draw.random() < 0.15:
        use_zookeeper(scenario)
    else:
        kinds += ["consumer", "share"]
    vary_topic(scenario, draw)
    roles = ["leader:orders-0", *vary_producer(scenario, draw)]
    roles += add_consumer(scenario, draw, draw.choice(kinds))
    brokers = [f"broker:{broker}" for broker in draw.sample([1, 2, 3], 3)]
    at = draw.uniform(7, 9)
    # After the first fault, a role may be vacant.
    for targets in [roles, *([broker] for broker in brokers[: draw.randint(1, 3)])]:
        scenario["timeline"].append(fault(draw, at, targets))
        at += draw.uniform(0.1, 2.5)
    if draw.random() < 0.6:
        scenario["timeline"].append(operation(scenario, draw, draw.uniform(at - 2, 26)))
    return scenario
