"""A transform that is asked to stop finishes its poll and exits, without a loss or an outage."""

import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

PATTERNS = ["exactly-once", "at-least-once", "at-most-once"]


def case(number: int) -> dict:
    """A busy transform that stops once, at a random point of its loop."""
    draw = random.Random(number)
    topic = {"partitions": draw.randint(1, 3), "replicationFactor": 3}
    return {
        "version": 1, "name": "case",
        "run": {"kafka": draw.choice(["3.9", "4.2"]), "seed": number, "duration": "20s"},
        "cluster": {"brokers": {"count": 3}, "config": {
            "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1,
            "group.initial.rebalance.delay.ms": 0}},
        "network": {"default": {"latency": f"{draw.choice([1, 10, 20])}ms"}},
        "topics": {"in": topic, "out": topic},
        "workloads": {
            "p": {"type": "producer", "topic": "in", "rate": "40/s", "stop": "12s"},
            "t": {"type": "transform", "group": "g", "topics": ["in"], "to": "out",
                  "pattern": PATTERNS[number % 3],
                  "processingPerRecord": f"{draw.choice([2, 20])}ms",
                  "consumerConfig": {"auto.offset.reset": "earliest"}}},
        "timeline": [{"at": f"{draw.randint(7000, 9000)}ms", "do": "shutdown",
                      "target": "client:t", "for": "6s"}]}


class TransformShutdown(unittest.TestCase):
    def test_a_stopped_transform_returns_and_does_no_harm(self) -> None:
        for number in range(24):
            with self.subTest(number):
                run = first_run(case(number))
                self.assertFalse({one["kind"] for one in run["findings"]}
                                 & {"blocked-writes", "unread", "inconclusive", "lost", "repeated",
                                    "duplicates"})
                self.assertEqual([one["name"] for one in run["violations"]], [])


if __name__ == "__main__":
    main()
