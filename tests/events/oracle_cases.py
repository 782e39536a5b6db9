"""Generates the small scenarios that the oracle checks."""

import random
from dataclasses import dataclass, field

from modes import CLIENT_MODES, Mode, consumer, producer, small_scenario, step

GROUP = "billing"
OFFSETS_TOPIC = "__consumer_offsets"


@dataclass
class Case:
    mode: Mode
    scenario: dict
    seconds: int
    brokers: list[int]
    members: list[str] = field(default_factory=list)  # Each is a workload with one client.
    producers: list[str] = field(default_factory=list)
    without_retries: set[str] = field(default_factory=set)
    is_static: bool = False
    stop: float | None = None  # That of all members.
    kills: list[tuple[float, str]] = field(default_factory=list)
    # The start of the first fault of a server or the network, and of the first one that stalls a
    # running member.
    first_server_fault: float = float("inf")
    first_stall: float = float("inf")
    # The coordinator's broker has no fault, and neither has the controller.
    has_safe_coordinator: bool = False


def add_topics(case, chance):
    for name in ["orders", "refunds"][: chance.randint(1, 2)]:
        replicas = chance.randint(1, min(3, len(case.brokers)))
        case.scenario["topics"][name] = {
            "assignment": {
                str(index): chance.sample(case.brokers, replicas)
                for index in range(chance.randint(1, 3))
            },
            "config": {
                "min.insync.replicas": chance.randint(1, min(2, replicas)),
                "unclean.leader.election.enable": chance.random() < 0.5,
            },
        }


def add_producers(case, chance):
    for topic in case.scenario["topics"]:
        name = f"{topic}-writer"
        config: dict = {"acks": chance.choice(["all", "all", "1"]), "enable.idempotence": False}
        fields: dict = {"rate": f"{chance.randint(2, 5)}/s"}
        style = chance.choice(["patient", "idempotent", "expiring", "no retries", "oversized"])
        if style == "idempotent":
            config |= {"acks": "all", "enable.idempotence": True}
        if style in ("idempotent", "expiring"):
            config |= {"request.timeout.ms": 700, "delivery.timeout.ms": 1500}
        if style == "no retries":  # No batch expires in flight, which would be a second error.
            config |= {"request.timeout.ms": 700, "retries": 0}
            case.without_retries.add(name)
        if style == "oversized":
            config["max.request.size"] = 2000
            fields["value"] = {"size": {"dist": "uniform", "min": 100, "max": 2500}}
        case.scenario["workloads"][name] = producer(case.mode, topic, config, **fields)
        case.producers.append(name)


def add_members(case, chance):
    config: dict = {"auto.commit.interval.ms": 1000}
    if case.mode.protocol == "classic" and chance.random() < 0.5:
        config["partition.assignment.strategy"] = (
            "cooperative-sticky"
            if case.mode.library == "librdkafka"
            else "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
        )
    fields = {"commit": chance.choice(["auto", "sync", "async"])}
    config["enable.auto.commit"] = fields["commit"] == "auto"
    if chance.random() < 0.3:
        fields["processing"] = f"{chance.randint(5, 400)}ms"
    if chance.random() < 0.15:
        case.stop = case.seconds - 1.513
        fields["stop"] = f"{case.stop:.3f}s"
    case.is_static = chance.random() < 0.2
    for number in range(chance.randint(1, 3)):
        name = f"member{number}"
        start = chance.choice([0, chance.randint(1, 5)]) + 0.013 if number else 0
        own = config | ({"group.instance.id": name} if case.is_static else {})
        case.scenario["workloads"][name] = consumer(
            case.mode,
            GROUP,
            list(case.scenario["topics"]),
            own,
            start=f"{start}s",
            onCrash="stay-dead",
            **fields,
        )
        case.members.append(name)


def server_steps(case, chance, at):
    brokers = case.brokers[1:] if case.has_safe_coordinator else case.brokers
    topic = chance.choice(list(case.scenario["topics"]))
    replicas = case.scenario["topics"][topic]["assignment"]["0"]
    targets = [broker for broker in replicas if broker in brokers] or brokers
    target, lasting = f"broker:{chance.choice(targets)}", chance.uniform(0.5, 6)
    kind = chance.choice(
        [
            "crash",
            "shutdown",
            "pause",
            "isolate",
            "power-loss",
            "in turn",
            "together",
            "follower cut",
            "reassign",
            "elect",
            "controller",
        ]
    )
    case.first_server_fault = min(case.first_server_fault, at)
    if kind == "in turn":  # The replica that failed first returns first, without being in sync.
        first, *others = chance.sample(targets, len(targets))
        return [step(at, "shutdown", f"broker:{first}", 3)] + [
            step(at + 1, "crash", f"broker:{broker}", 7) for broker in others
        ]
    if kind == "together":
        return [step(at, "crash", [f"broker:{broker}" for broker in targets[:2]], lasting)]
    if kind == "follower cut":
        return [
            step(at, "partition", None, lasting) | {"between": [target, ["brokers", f"!{target}"]]}
        ]
    if kind == "reassign":
        moved = chance.sample(case.brokers, len(replicas))
        return [
            step(at, "reassign", partitions=[{"topic": topic, "partition": 0, "replicas": moved}])
        ]
    if kind == "elect":
        return [
            step(at, "shutdown", target, 1),
            step(at + 3.5, "elect-leaders", type=chance.choice(["preferred", "unclean"])),
        ]
    if kind == "controller":
        return [
            step(
                at,
                chance.choice(["crash", "pause"]),
                target if case.has_safe_coordinator else "controller:active",
                lasting,
            )
        ]
    return [step(at, kind, target, lasting)]


def client_steps(case, chance, at, member):
    target, lasting = f"client:{member}", chance.uniform(0.5, 5)
    kind = chance.choice(
        [
            "kill-client",
            "kill for good",
            "shutdown",
            "pause",
            "isolate",
            "slow",
            "stop polling",
            "cut producer",
        ]
    )
    if kind.startswith("kill"):
        case.kills.append((at, member))
        return [step(at, "kill-client", target, lasting if kind == "kill-client" else None)]
    if kind == "stop polling":
        return [step(at, "set-workload", workload=member, paused=True)]
    if kind == "cut producer":
        case.first_server_fault = min(case.first_server_fault, at)
        return [step(at, "isolate", f"client:{chance.choice(case.producers)}", lasting)]
    if kind != "shutdown":
        case.first_stall = min(case.first_stall, at)
    if kind == "slow":
        return [
            step(at, "set-workload", workload=member, processing="3700ms"),
            step(at + 2, "set-workload", workload=member, processing="1ms"),
        ]
    return [step(at, kind, target, lasting)]


def add_faults(case, chance):
    def instant():  # No step coincides with a sample of a gauge, which is taken every 100 ms.
        return round(chance.randint(20, (case.seconds - 5) * 10) / 10 + 0.037, 3)

    timeline = case.scenario["timeline"]
    for _ in range(chance.choice([0, 1, 1, 2, 3])):
        timeline += server_steps(case, chance, instant())
    for member in chance.sample(case.members, chance.randint(0, len(case.members))):
        start = float(case.scenario["workloads"][member]["start"][:-1])
        timeline += client_steps(case, chance, round(max(instant(), start + 1.024), 3), member)


def generate(seed):
    chance = random.Random(seed)
    mode = CLIENT_MODES[seed % len(CLIENT_MODES)]
    brokers, seconds = chance.randint(2, 4), chance.randint(12, 16)
    scenario = small_scenario(mode, f"oracle-{seed}", brokers, seconds)
    scenario["run"]["seed"] = seed
    case = Case(mode, scenario, seconds, list(range(1, brokers + 1)))
    if mode.is_kraft:
        scenario["cluster"]["controllers"]["count"] = chance.choice([1, 1, 3])
        scenario["run"]["kafka"] = chance.choice(["4.0", "4.4", "4.4"])  # 4.1 enables the ELR.
    add_topics(case, chance)
    add_producers(case, chance)
    add_members(case, chance)
    case.has_safe_coordinator = chance.random() < 0.5
    add_faults(case, chance)
    if case.has_safe_coordinator:
        scenario["topics"][OFFSETS_TOPIC] = {
            "assignment": {"0": [1]},
            "config": {"cleanup.policy": "compact"},
        }
    return case
