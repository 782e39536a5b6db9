"""A partition is idle from the moment its consumer is fenced, however long closing takes."""

import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

ERROR_SECONDS = 30  # The member's error follows within TOLERANCE_SECONDS.
TOLERANCE_SECONDS = 4  # More than a heartbeat interval.
END_SECONDS = 80


def member(config, **fields):
    return {"type": "consumer-group", "group": "g", "topics": ["t"], "config": config, **fields}


def scenario(draw, workloads, timeline):
    """Member `a` loses its connection to the leader of t-0, so it cannot end that fetch session."""
    cut = {"at": f"{draw.randint(24, 29)}s", "do": "partition", "for": "45s",
           "between": ["client:a", "broker:1"]}
    return {
        "version": 1, "name": "case",
        "run": {"kafka": "4.4", "seed": draw.randint(1, 999), "duration": f"{END_SECONDS}s"},
        "cluster": {"brokers": {"count": 3}, "config": {"min.insync.replicas": 1}},
        "topics": {"t": {"assignment": {"0": [1], "1": [2]}},
                   "__consumer_offsets": {"assignment": {"0": [3]}}},
        "workloads": {"p": {"type": "producer", "topic": "t", "start": "5s",
                            "rate": f"{draw.randint(5, 40)}/s"}, **workloads},
        "timeline": [cut, *timeline],
        "expect": {"metrics": [{"metric": "group.idle.time", "last": {"max": "1s"}}]}}


def fenced(draw):
    """Its replacement takes the instance ID, and is killed for good."""
    config = {"auto.offset.reset": "earliest", "group.instance.id": "static"}
    kill = {"at": f"{ERROR_SECONDS + 1}s", "do": "kill-client", "target": "client:b",
            "for": f"{END_SECONDS}s"}
    return scenario(draw, {"a": member(config, stop=f"{END_SECONDS}s"),
                           "b": member(config, start=f"{ERROR_SECONDS}s", stop=f"{END_SECONDS}s")},
                    [kill])


class IdleTime(unittest.TestCase):
    def test_it_includes_the_time_that_a_failed_consumer_takes_to_close(self):
        for number in range(8):
            with self.subTest(number):
                run = first_run(fenced(random.Random(number)), code=1)
                bound = next(one for one in run["expectations"] if one["kind"] == "metric")
                self.assertAlmostEqual(bound["measured"] / 2 / 1e9, END_SECONDS - ERROR_SECONDS,
                                       delta=TOLERANCE_SECONDS)


if __name__ == "__main__":
    main()
