"""A crash soon after the deletion of a whole log makes a follower truncate committed offsets."""

import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import cause_names
from launcher import first_run, main

BUG = "log-start-written-at-once"


def scenario(number: int) -> dict:
    """The followers crash before their checkpoints, and the leader may fail as they return."""
    draw = random.Random(number)
    last_write = draw.randint(6500, 9000)
    crash = last_write + draw.randint(1500, 2500)
    restart = crash + draw.choice([300, 1000, 4000, 12_000])
    timeline: list[dict] = [
        {"at": f"{crash}ms", "do": "crash", "for": f"{restart - crash}ms",
         "target": draw.choice(["broker:2", "broker:3", "broker:[2-3]"])}]
    if draw.random() < 0.5:
        timeline.append({"at": f"{restart - 100}ms", "do": draw.choice(["crash", "isolate"]),
                         "target": "broker:1", "for": "15s"})
    given = {
        "version": 1, "name": "case",
        "run": {"kafka": draw.choice(["3.9", "4.0", "4.4"]), "seed": number, "duration": "60s"},
        "cluster": {"brokers": {"count": 3}, "controllers": {"count": 1}},
        "topics": {"orders": {"assignment": {"0": [1, 2, 3]},
                              "config": {"min.insync.replicas": 2}}},
        "workloads": {
            "shop": {"type": "producer", "topic": "orders", "rate": f"{draw.choice([5, 40])}/s",
                     "start": "5s", "stop": f"{last_write}ms"},
            "later": {"type": "producer", "topic": "orders", "rate": "5/s", "start": "25s"},
            "audit": {"type": "reader", "topics": ["orders"], "start": "4s",
                      "config": {"auto.offset.reset": "earliest"}}},
        "timeline": timeline}
    timeline.insert(0, {"at": f"{last_write + 300}ms", "do": "delete-records", "with": {
        "partitions": [{"topic": "orders", "partition": 0, "offset": -1}]}})
    return given


class UndoneDeletion(unittest.TestCase):
    def test_each_violation_has_a_cause(self) -> None:
        blamed = 0
        for number in range(40):
            run = first_run(scenario(number))
            with self.subTest(number):
                self.assertEqual([one["name"] for one in run["violations"] if "cause" not in one],
                                 [])
                if BUG in cause_names(run):
                    blamed += 1
                    fixed = first_run(scenario(number) | {"protocol": {BUG: "on"}})
                    self.assertEqual(fixed["violations"], [])
        self.assertGreater(blamed, 10)


if __name__ == "__main__":
    main()
