"""Generates the small scenarios on which the simulator and real Kafka are compared.

A number determines a scenario. Every third one has an unsafe setting or design, and faults that
expose it; the others have safe settings and one to three random faults.
"""

import random
from collections.abc import Callable
from typing import Any

Json = dict[str, Any]
EARLIEST = {"auto.offset.reset": "earliest"}


def seconds(value: float) -> str:
    return f"{round(value * 1000)}ms"


def step(at: float, action: str, length: float | None = None, **fields: object) -> Json:
    result: Json = {"at": seconds(at), "do": action}
    if length is not None:
        result["for"] = seconds(length)
    return result | fields


def base(number: int, draw: random.Random) -> Json:
    replicas = draw.sample([1, 2, 3], 3)
    partitions = draw.choice([1, 2])
    return {
        "version": 1,
        "name": f"generated-{number}",
        "run": {"kafka": "4.4", "seed": number, "duration": "30s", "settle": "40s"},
        "cluster": {
            "brokers": {"count": 3},
            "controllers": {"count": 3, "combined": True} if draw.random() < 0.4 else {"count": 1},
            "config": {
                "offsets.topic.num.partitions": 1,
                "transaction.state.log.num.partitions": 1,
                "group.initial.rebalance.delay.ms": 0,
            },
        },
        "topics": {
            "orders": {
                "assignment": {str(i): replicas[i:] + replicas[:i] for i in range(partitions)},
                "config": {"min.insync.replicas": 2},
            }
        },
        "workloads": {
            "shop": {
                "type": "producer",
                "topic": "orders",
                "rate": f"{draw.choice([5, 10, 20])}/s",
                "start": "2s",
                "stop": "28s",
                "key": {"gen": "sequence", "cardinality": 10},
                "config": {},
            }
        },
        "timeline": [],
    }


def group(config: Json, **fields: object) -> Json:
    return {
        "type": "consumer-group",
        "group": "billing",
        "topics": ["orders"],
        "start": "2s",
        "config": EARLIEST | config,
        **fields,
    }


def add_safe_clients(scenario: Json, draw: random.Random) -> None:
    workloads = scenario["workloads"]
    isolation = {}
    if draw.random() < 0.3:
        workloads["shop"]["config"]["transactional.id"] = "shop"
        workloads["shop"]["transactions"] = {"records": draw.choice([3, 10])}
        isolation = {"isolation.level": "read_committed"}
    kind = draw.choice(["reader", "classic", "consumer", "pipeline"])
    if kind == "reader":
        workloads["billing"] = {
            "type": "reader",
            "topics": ["orders"],
            "start": "2s",
            "config": EARLIEST | isolation,
        }
    elif kind == "pipeline":
        scenario["topics"]["invoices"] = {
            "assignment": {"0": draw.sample([1, 2, 3], 3)},
            "config": {"min.insync.replicas": 2},
        }
        workloads["billing"] = {
            "type": "transform",
            "group": "billing",
            "topics": ["orders"],
            "to": "invoices",
            "start": "2s",
            "pattern": "exactly-once",
            "consumerConfig": EARLIEST | {"isolation.level": "read_committed"},
        }
    else:
        session = {"session.timeout.ms": 10_000} if kind == "classic" else {}
        workloads["billing"] = group(
            {"group.protocol": kind} | session | isolation, members=draw.choice([1, 2])
        )


def safe_fault(draw: random.Random, at: float, length: float) -> Json:
    target = draw.choice(["leader:orders-0", "leader:orders-0", f"broker:{draw.randint(1, 3)}"])
    first, second = draw.sample([1, 2, 3], 2)
    on_broker: list[tuple[str, Json]] = [
        ("crash", {}),
        ("shutdown", {}),
        ("pause", {}),
        ("isolate", {}),
        ("power-loss", {}),
        ("link", {"with": {"latency": f"{draw.choice([50, 300])}ms"}}),
        ("disk", {"with": {"stall": True}}),
        ("clock", {"with": {"skew": f"{draw.choice([-20, 20])}s"}}),
    ]
    return draw.choice(
        [
            *(step(at, action, length, target=target, **more) for action, more in on_broker),
            step(at, "partition", length, between=[f"broker:{first}", f"broker:{second}"]),
            step(at, draw.choice(["crash", "pause"]), length, target="controller:active"),
            step(at, "kill-client", length, target=f"client:{draw.choice(['shop', 'billing'])}[0]"),
        ]
    )


def add_safe_faults(scenario: Json, draw: random.Random) -> None:
    count = draw.randint(1, 3)
    window = 22 / count
    for i in range(count):  # They do not overlap.
        length = draw.uniform(1, window - 1.5)
        at = 6 + i * window + draw.uniform(0, window - 1 - length)
        scenario["timeline"].append(safe_fault(draw, at, length))


def brokers_of(scenario: Json) -> list[str]:
    """The replicas of orders-0, the leader first."""
    return [f"broker:{number}" for number in scenario["topics"]["orders"]["assignment"]["0"]]


def weak_acks(scenario: Json, draw: random.Random) -> None:
    leader, *followers = brokers_of(scenario)
    at, lead = draw.uniform(6, 10), draw.uniform(1, 5)
    scenario["workloads"]["shop"]["config"] = {"acks": "1", "enable.idempotence": False}
    scenario["timeline"] = [
        step(at, "partition", lead + 1, between=[leader, followers]),
        step(at + lead, "crash", draw.uniform(11, 14), target=leader),
    ]


def unclean_election(scenario: Json, draw: random.Random) -> None:
    leader, *followers = brokers_of(scenario)
    at = draw.uniform(4, 6)
    scenario["cluster"]["controllers"] = {"count": 1}
    scenario["run"]["duration"] = "40s"
    scenario["topics"]["orders"]["config"] = {"unclean.leader.election.enable": True}
    scenario["timeline"] = [
        step(at, "shutdown", 8, target=followers),
        step(at + draw.uniform(4, 7), "crash", 22, target=leader),
    ]


def single_replica(scenario: Json, draw: random.Random) -> None:
    leader = scenario["topics"]["orders"]["assignment"]["0"][0]
    scenario["topics"]["orders"] = {"assignment": {"0": [leader]}}
    action = draw.choice(["power-loss", "power-loss", "disk-wipe"])
    scenario["timeline"] = [
        step(draw.uniform(8, 15), action, draw.uniform(1, 5), target=f"broker:{leader}")
    ]


def power_loss_everywhere(scenario: Json, draw: random.Random) -> None:
    scenario["timeline"] = [
        step(draw.uniform(8, 14), "power-loss", draw.uniform(1, 4), target="broker:*")
    ]


def retry_without_idempotence(scenario: Json, draw: random.Random) -> None:
    scenario["workloads"]["shop"]["config"] = {
        "enable.idempotence": False,
        "request.timeout.ms": 2000,
    }
    between = [brokers_of(scenario)[0], "client:shop[0]"]
    scenario["timeline"] = [
        step(draw.uniform(6, 14), "partition", draw.uniform(3, 6), between=between, symmetric=False)
    ]


def commit_before_processing(scenario: Json, draw: random.Random) -> None:
    scenario["workloads"]["shop"] |= {"rate": "20/s", "stop": "14s"}
    scenario["workloads"]["billing"] = group(
        {"auto.commit.interval.ms": 1000, "session.timeout.ms": 10_000},
        commit="auto",
        work="handed-over",
        processingPerRecord=f"{draw.choice([100, 150])}ms",
    )
    scenario["timeline"] = [step(draw.uniform(9, 15), "kill-client", 1, target="client:billing[0]")]


HAZARDS: list[Callable[[Json, random.Random], None]] = [
    weak_acks,
    unclean_election,
    single_replica,
    power_loss_everywhere,
    retry_without_idempotence,
    commit_before_processing,
]


def is_unsafe(number: int) -> bool:
    return number % 3 == 0


def generate(number: int) -> Json:
    draw = random.Random(number)
    scenario = base(number, draw)
    if is_unsafe(number):
        if draw.random() < 0.5:
            scenario["workloads"]["billing"] = group({"session.timeout.ms": 10_000})
        HAZARDS[number // 3 % len(HAZARDS)](scenario, draw)
    else:
        add_safe_clients(scenario, draw)
        add_safe_faults(scenario, draw)
    return scenario
