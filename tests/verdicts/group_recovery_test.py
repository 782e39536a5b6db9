"""The verdict on a group depends neither on a former coordinator nor on the moment of the end."""

import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main


def scenario(draw, group, timeline, **run):
    return {
        "version": 1, "name": "case",
        "run": {"kafka": "4.4", "seed": draw.randint(1, 999), "duration": "30s", **run},
        "cluster": {"brokers": {"count": 3}, "config": {"offsets.topic.num.partitions": 1}},
        "topics": {"t": {"partitions": 1, "replicationFactor": 3}},
        "workloads": {
            "p": {"type": "producer", "topic": "t", "rate": "20/s", "start": "2s", "stop": "10s"},
            "c": {"type": "consumer-group", "group": "g", "topics": ["t"], **group}},
        "timeline": timeline}


def isolated_coordinator(draw):
    """It expires the members before it is fenced, but its successor still has them."""
    config = {"auto.offset.reset": "earliest", "heartbeat.interval.ms": 1000,
              "session.timeout.ms": draw.randint(6000, 8000),
              "group.instance.id": draw.choice([None, "static"])}
    group = {"start": "2s", "config": {key: value for key, value in config.items() if value}}
    fault = {"at": f"{draw.randint(9000, 12000)}ms", "do": "isolate",
             "target": "leader:__consumer_offsets-0", "for": f"{draw.randint(9500, 12000)}ms"}
    return scenario(draw, group, [fault], settle="40s")


class GroupRecovery(unittest.TestCase):
    def test_an_expiry_that_was_never_replicated_takes_no_partition_away(self):
        for number in range(40):
            with self.subTest(number):
                self.assertEqual(first_run(isolated_coordinator(random.Random(number)))["violations"],
                                 [])


if __name__ == "__main__":
    main()
