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


def slow_member(draw, limit_ms):
    """Its first poll has all 160 records, and takes at least 4.8 s. A late commit is rejected."""
    group = {"start": "12s", "commit": draw.choice(["sync", "async"]),
             "processingPerRecord": f"{draw.randint(30, 60)}ms",
             "config": {"auto.offset.reset": "earliest", "max.poll.interval.ms": limit_ms}}
    return scenario(draw, group, [], settle=f"{draw.randint(20_000, 40_000)}ms",
                    maxSettleExtension=draw.choice(["0s", "1m", "15m"]))


class GroupRecovery(unittest.TestCase):
    def test_an_expiry_that_was_never_replicated_takes_no_partition_away(self):
        for number in range(40):
            with self.subTest(number):
                run = first_run(isolated_coordinator(random.Random(number)))
                self.assertEqual(run["violations"], [])

    def test_a_member_that_repeats_a_slow_poll_for_ever_has_not_recovered(self):
        for number in range(30):
            with self.subTest(number):
                draw = random.Random(number)
                run = first_run(slow_member(draw, draw.randint(2000, 4500)))
                self.assertIn("not-recovered", [notice["name"] for notice in run["notices"]])

    def test_a_member_within_its_poll_interval_passes(self):
        for number in range(10):
            with self.subTest(number):
                first_run(slow_member(random.Random(number), 10_000), code=0)


if __name__ == "__main__":
    main()
