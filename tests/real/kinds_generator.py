"""Generates scenarios for each kind of fault, including those of disks, clocks and the store."""

import random

from generator import EARLIEST, Json, add_safe_clients, base, group, step

FIRST_KIND_NUMBER = 5001  # These numbers cycle through MACHINE_KINDS,
FIRST_MIXED_NUMBER = 6001  # and these through all kinds.

MACHINE_KINDS = [
    "slow writes",
    "slow flushes",
    "hanging disk",
    "disk-full",
    "disk-fail",
    "clock skew",
    "clock drift",
    "remote-store",
]
OTHER_KINDS = [
    "crash",
    "shutdown",
    "pause",
    "power-loss",
    "disk-wipe",
    "isolate",
    "partition",
    "link",
    "kill-client",
]
DETAIL_KINDS = {
    "write": "slow writes",
    "fsync": "slow flushes",
    "stall": "hanging disk",
    "skew": "clock skew",
    "driftPpm": "clock drift",
}


def kinds_in(scenario: Json) -> set[str]:
    kinds: set[str] = set()
    for entry in scenario["timeline"]:
        if entry["do"] in ("disk", "clock"):
            kinds.update(DETAIL_KINDS[key] for key in entry["with"])
        elif entry["do"] in MACHINE_KINDS + OTHER_KINDS:
            kinds.add(entry["do"])
    return kinds


def use_tiered_storage(scenario: Json) -> None:
    scenario["cluster"]["config"] |= {
        "remote.log.storage.system.enable": True,
        "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
        "remote.log.manager.task.interval.ms": 1000,
        "log.retention.check.interval.ms": 1000,
        "log.initial.task.delay.ms": 1000,
    }
    scenario["topics"]["orders"]["config"] |= {
        "remote.storage.enable": True,
        "retention.ms": -1,
        "segment.ms": 3000,
        "local.retention.ms": 1000,
    }
    scenario["run"]["settle"] = "15s"
    scenario["workloads"]["billing"] = group(EARLIEST, start="16s")


def fault_of_kind(kind: str, draw: random.Random, at: float, target: str) -> Json:
    length = draw.uniform(*draw.choice([(2, 5), (8, 14)]))
    details: dict[str, tuple[str, Json]] = {
        "slow writes": ("disk", {"write": draw.choice(["20ms", "200ms"])}),
        "slow flushes": ("disk", {"fsync": draw.choice(["200ms", "2s"])}),
        "hanging disk": ("disk", {"stall": True}),
        "clock skew": ("clock", {"skew": draw.choice(["-20s", "20s", "2h"])}),
        "clock drift": ("clock", {"driftPpm": draw.choice([-100_000, 100_000])}),
        "link": ("link", {"latency": draw.choice(["50ms", "300ms"])}),
    }
    if kind in details:
        action, fields = details[kind]
        return step(at, action, length, target=target) | {"with": fields}
    if kind == "remote-store":
        return step(at, kind, length) | {"with": {draw.choice(["outage", "stall"]): True}}
    if kind == "partition":
        return step(at, kind, length, between=[f"broker:{n}" for n in draw.sample([1, 2, 3], 2)])
    return step(at, kind, length, target="client:billing[0]" if kind == "kill-client" else target)


def generate_with_kind(number: int) -> Json:
    draw = random.Random(number)
    is_mixed = number >= FIRST_MIXED_NUMBER
    kinds = MACHINE_KINDS + OTHER_KINDS if is_mixed else MACHINE_KINDS
    kind = kinds[(number - (FIRST_MIXED_NUMBER if is_mixed else FIRST_KIND_NUMBER)) % len(kinds)]
    scenario = base(number, draw)
    scenario["cluster"]["controllers"] = {"count": 1}
    scenario["cluster"]["config"]["replica.lag.time.max.ms"] = draw.choice([4000, 30_000])
    scenario["workloads"]["shop"]["rate"] = "5/s"
    if kind == "remote-store":
        use_tiered_storage(scenario)
    else:
        add_safe_clients(scenario, draw)
        if draw.random() < 0.25 and "transactions" not in scenario["workloads"]["shop"]:
            scenario["workloads"]["shop"]["config"] = {"acks": "1", "enable.idempotence": False}
    if kind == "slow flushes":
        scenario["topics"]["orders"]["config"]["flush.messages"] = draw.choice([1, 20])
    leader, follower, _ = scenario["topics"]["orders"]["assignment"]["0"]
    at = draw.uniform(7, 11)
    scenario["timeline"].append(
        fault_of_kind(kind, draw, at, f"broker:{draw.choice([leader, leader, follower])}")
    )
    if draw.random() < 0.5:
        second = draw.choice(["crash", "shutdown", "power-loss"])
        scenario["timeline"].append(
            fault_of_kind(second, draw, at + draw.uniform(1, 5), f"broker:{leader}")
        )
    return scenario
