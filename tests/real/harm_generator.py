"""Generates the scenarios that measure whether the model predicts Kafka's findings.

Four of five have an ordinary mistake, and every third has overlapping faults. The faults are drawn
near the mistake, but their kinds, times and lengths are random, so the harm is not certain.
"""

import random
from collections.abc import Callable

from generator import EARLIEST, Json, add_safe_clients, base, brokers_of, group, step

FIRST_HARM_NUMBER = 7001
SESSION: Json = {"session.timeout.ms": 8000, "heartbeat.interval.ms": 1000}
CONSUMER = "client:billing[0]"
# In seconds: within the timeouts, around a client's timeout, and beyond a broker's session.
FAULT_LENGTHS = [(0.5, 2), (4, 8), (10, 15), (10, 15)]


# Each mistake returns the targets of its faults, the most relevant one first.
def acks_1(scenario: Json, _: random.Random) -> list[str]:
    scenario["workloads"]["shop"]["config"] = {"acks": "1", "enable.idempotence": False}
    return brokers_of(scenario)


def one_replica(scenario: Json, _: random.Random) -> list[str]:
    brokers = brokers_of(scenario)
    scenario["topics"]["orders"] = {
        "assignment": {"0": scenario["topics"]["orders"]["assignment"]["0"][:1]}
    }
    return brokers


def unclean_election(scenario: Json, _: random.Random) -> list[str]:
    leader, follower, _other = brokers_of(scenario)
    scenario["cluster"]["config"]["replica.lag.time.max.ms"] = 2000
    scenario["topics"]["orders"] = {
        "assignment": {"0": scenario["topics"]["orders"]["assignment"]["0"][:2]},
        "config": {"min.insync.replicas": 1, "unclean.leader.election.enable": True},
    }
    return [follower, leader]


def minimum_isr_of_all(scenario: Json, _: random.Random) -> list[str]:
    scenario["topics"]["orders"]["config"]["min.insync.replicas"] = 3
    scenario["workloads"]["shop"]["config"] = {"retries": 3}
    return brokers_of(scenario)[::-1]


def no_idempotence(scenario: Json, _: random.Random) -> list[str]:
    scenario["workloads"]["shop"]["config"] = {
        "enable.idempotence": False,
        "request.timeout.ms": 2000,
    }
    return brokers_of(scenario)[::-1]


def short_delivery_timeout(scenario: Json, _: random.Random) -> list[str]:
    scenario["workloads"]["shop"]["config"] = {
        "request.timeout.ms": 2000,
        "delivery.timeout.ms": 4000,
    }
    return brokers_of(scenario)


def commit_before_worker(scenario: Json, draw: random.Random) -> list[str]:
    scenario["workloads"]["shop"] |= {"rate": "20/s", "stop": "16s"}
    scenario["workloads"]["billing"] = group(
        SESSION | {"auto.commit.interval.ms": 1000},
        work="handed-over",
        processingPerRecord=f"{draw.choice([60, 100])}ms",
    )
    return [CONSUMER, *brokers_of(scenario)]


def commit_before_processing(scenario: Json, draw: random.Random) -> list[str]:
    scenario["workloads"]["shop"]["rate"] = "10/s"
    scenario["workloads"]["billing"] = group(
        SESSION, pattern="at-most-once", processingPerRecord=f"{draw.choice([50, 90])}ms"
    )
    return [CONSUMER, *brokers_of(scenario)]


def short_poll_interval(scenario: Json, _: random.Random) -> list[str]:
    scenario["workloads"]["shop"] |= {"rate": "5/s", "stop": "20s"}
    scenario["workloads"]["billing"] = group(
        SESSION | {"max.poll.interval.ms": 3000}, commit="sync", processingPerRecord="100ms"
    )
    return brokers_of(scenario)


def new_partitions_from_latest(scenario: Json, draw: random.Random) -> list[str]:
    scenario["workloads"]["shop"]["config"] = {"metadata.max.age.ms": 2000}
    scenario["workloads"]["billing"] = group(
        SESSION | {"auto.offset.reset": "latest", "metadata.max.age.ms": 15_000}, start="0s"
    )
    scenario["timeline"].append(
        step(draw.uniform(5, 20), "add-partitions") | {"with": {"topic": "orders", "partitions": 4}}
    )
    return brokers_of(scenario)


def short_retention(scenario: Json, _: random.Random) -> list[str]:
    scenario["cluster"]["config"] |= {
        "log.retention.check.interval.ms": 1000,
        "log.initial.task.delay.ms": 1000,
    }
    scenario["topics"]["orders"]["config"] |= {"retention.ms": 5000, "segment.ms": 2000}
    return [CONSUMER, *brokers_of(scenario)]


def pipeline_without_transactions(scenario: Json, draw: random.Random) -> list[str]:
    scenario["topics"]["invoices"] = {"assignment": {"0": draw.sample([1, 2, 3], 3)}}
    scenario["workloads"]["billing"] = {
        "type": "transform",
        "group": "billing",
        "topics": ["orders"],
        "to": "invoices",
        "start": "2s",
        "pattern": "at-least-once",
        "processingPerRecord": "40ms",
        "consumerConfig": EARLIEST | SESSION,
    }
    return [CONSUMER, *brokers_of(scenario)]


MISTAKES: list[Callable[[Json, random.Random], list[str]]] = [
    acks_1,
    one_replica,
    unclean_election,
    minimum_isr_of_all,
    no_idempotence,
    short_delivery_timeout,
    commit_before_worker,
    commit_before_processing,
    short_poll_interval,
    new_partitions_from_latest,
    short_retention,
    pipeline_without_transactions,
]


def has_mistake(number: int) -> bool:
    return number % 5 != 0


def has_overlap(number: int) -> bool:
    return number % 3 == 0


def generate_harm(number: int) -> Json:
    draw = random.Random(number)
    scenario = base(number, draw)
    if has_mistake(number):
        scenario["workloads"]["billing"] = group(SESSION)
        earlier = sum(map(has_mistake, range(FIRST_HARM_NUMBER, number)))
        targets = MISTAKES[earlier % len(MISTAKES)](scenario, draw)
    else:
        add_safe_clients(scenario, draw)
        targets = brokers_of(scenario)
    at = draw.uniform(7, 11)
    for target in targets[: draw.randint(2, 3) if has_overlap(number) else 1]:
        actions = ["crash", "power-loss", "pause", "isolate", "shutdown"]
        action = "kill-client" if target == CONSUMER else draw.choice(actions)
        length = draw.uniform(*draw.choice(FAULT_LENGTHS))
        scenario["timeline"].append(step(at, action, length, target=target))
        at += draw.uniform(0.2, 0.9) * min(length, 5)
    return scenario
