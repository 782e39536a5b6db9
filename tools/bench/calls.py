#!/usr/bin/env python3
"""Measures the calls of scripted clients from Python.

    tools/bench/calls.py PROGRAM

Each mix runs in ten rounds of about 1,000 calls in one simulation. The CPU time is that of Python
and of the program together. Each round counts with its lowest time in five simulations.
"""

import sys
import time
from collections.abc import Callable
from pathlib import Path

INTEGRATIONS = Path(__file__).resolve().parents[1] / "integrations"
sys.path.insert(0, str(INTEGRATIONS / "python/src"))
from odradek import Consumer, Producer, Simulation  # noqa: E402

REPETITIONS = 5
ROUNDS = 10
CALLS = 1000
Mix = Callable[[Producer, Consumer], int]  # It returns the number of its calls.


def sends(producer: Producer, _: Consumer) -> int:
    for number in range(19):
        producer.send("orders", f"order {number}", key="ada")
    producer.flush()
    return 20


def round_trips(producer: Producer, consumer: Consumer) -> int:
    producer.send("orders", "tea")
    producer.flush()
    assert consumer.poll(10)
    consumer.commit_sync()
    return 4


def transactions(producer: Producer, consumer: Consumer) -> int:
    producer.begin_transaction()
    producer.send("orders", "tea")
    producer.commit_transaction()
    [order] = consumer.poll(10)
    producer.begin_transaction()
    producer.send("invoices", order.value)
    offsets = {("orders", 0): order.offset + 1}
    producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
    producer.commit_transaction()
    return 8


def cpu_seconds(cluster: Simulation) -> float:
    child = Path(f"/proc/{cluster._session._process.pid}/schedstat").read_text()
    return time.process_time() + int(child.split()[0]) / 1e9


def measure(program: str, mix: Mix) -> list[float]:
    """Returns the CPU seconds of a call, in each round."""
    scenario = INTEGRATIONS / "examples/clients/billing.json"
    with Simulation(scenario, settings={"/run/duration": "1h"}, program=program) as cluster:
        is_transactional = mix is transactions
        config = {"transactional.id": "till"} if is_transactional else {}
        producer = cluster.producer("till", config)
        consumer = cluster.consumer("audit", {"group.id": "audit", "auto.offset.reset": "earliest"})
        consumer.subscribe(["orders"])
        if is_transactional:
            producer.init_transactions()
        mix(producer, consumer)
        costs = []
        for _ in range(ROUNDS):
            start, calls = cpu_seconds(cluster), 0
            while calls < CALLS:
                calls += mix(producer, consumer)
            costs.append((cpu_seconds(cluster) - start) / calls)
        return costs


def main() -> None:
    print("| Calls | Per CPU second | Last thousand, relative to the first |\n|---|---|---|")
    for mix in (sends, round_trips, transactions):
        repetitions = [measure(sys.argv[1], mix) for _ in range(REPETITIONS)]
        costs = [min(times) for times in zip(*repetitions)]
        name = mix.__name__.replace("_", " ")
        print(f"| {name} | {len(costs) / sum(costs):,.0f} | {costs[-1] / costs[0]:.2f} |")


if __name__ == "__main__":
    main()
