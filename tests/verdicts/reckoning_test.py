"""Fast-forwarding changes no outcome of a producer that wakes for each record.

    reckoning_test.py            # CASES=600 runs more scenarios
"""

import os
import pathlib
import random
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from launcher import call, main

CASES = int(os.environ.get("CASES", "60"))


def scenario(seed):
    """Returns a run whose producer connects to further brokers while its records arrive."""
    draw = random.Random(seed)
    brokers = draw.randint(2, 4)
    config: dict = {"linger.ms": draw.choice([0, 0, 0, 5])}
    producer = {"type": "producer", "topic": "a", "start": "4s", "awaitSend": seed % 2 == 0,
                "rate": f"{draw.choice([8, 50, 2000])}/s", "records": draw.choice([2, 3, 40]),
                "arrival": draw.choice(["steady", "poisson"]),
                "config" if seed % 8 > 5 else "librdkafkaConfig": config}
    if draw.random() < 0.4:
        config["transactional.id"] = "p"
        producer["transactions"] = {"records": draw.choice([1, 2, 10])}
    else:
        config["enable.idempotence"] = draw.random() < 0.3
    faults = [{"at": f"{draw.randint(3500, 5000)}ms", "target": "broker:1", "for": "2s",
               "do": draw.choice(["crash", "pause", "shutdown"])}]
    return {
        "version": 1, "name": "case",
        "run": {"kafka": draw.choice(["3.9", "4.4"]), "seed": seed, "duration": "10s"},
        "cluster": {"brokers": {"count": brokers}, "controllers": {"count": 1}, "config": {
            "transaction.state.log.num.partitions": 1, "transaction.state.log.min.isr": 1,
            "transaction.state.log.replication.factor": 2}},
        "topics": {"a": {"partitions": draw.randint(3, 6), "replicationFactor": 2}},
        "workloads": {"p": producer},
        "timeline": faults if draw.random() < 0.3 else []}


class Reckoning(unittest.TestCase):
    def test_the_outcome_is_the_same_with_an_event_for_each_record(self):
        for seed in range(CASES):
            with self.subTest(seed):
                call("run", scenario(seed), "--check-reckoning", code=(0, 1, 2))


if __name__ == "__main__":
    main()
