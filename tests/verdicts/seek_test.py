"""A seek that the scenario requests is no violation, and excuses only its own records.

    seek_test.py            # CASES=600 runs more scenarios
"""

import json
import os
import pathlib
import random
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import EARLIEST, healthy
from launcher import first_run, main

CASES = int(os.environ.get("CASES", "32"))
CLIENTS = [{"config": EARLIEST}, {"config": {**EARLIEST, "group.protocol": "consumer"}},
           {"librdkafkaConfig": EARLIEST},
           {"librdkafkaConfig": {**EARLIEST, "group.protocol": "consumer"}}]
APPLICATIONS = [{"commit": "auto"}, {"commit": "sync"}, {"commit": "async"},
                {"commit": "sync", "pattern": "at-most-once"}, {"commit": "sync", "assign": True},
                {"commit": "async", "work": "paused"}]


def consumer(draw):
    """Returns a workload that takes several polls to read a partition again."""
    if draw.random() < 0.25:
        protocol = draw.choice(["classic", "consumer"])
        return {"type": "transform", "to": "invoices", "batch": 5,
                "pattern": draw.choice(["exactly-once", "exactly-once", "at-least-once"]),
                "consumerConfig": {**EARLIEST, "group.protocol": protocol}}
    [(field, config)] = draw.choice(CLIENTS).items()
    extra = {"max.poll.records": 5} if field == "config" else {}
    return {"type": "consumer-group", field: config | extra, **draw.choice(APPLICATIONS)}


def seek(at_ms, to, **where):
    return {"at": f"{at_ms}ms", "do": "seek", "target": "client:billing",
            "with": {"to": to, **where}}


def scenario(workload, steps, seed=1):
    case = healthy(timeline=steps)
    case["run"] |= {"seed": seed, "duration": "30s"}
    case["cluster"]["controllers"] = {"count": 1}
    case["workloads"]["shop"]["rate"] = "10/s"
    case["workloads"]["billing"] = {"group": "billing", "topics": ["orders"], "start": "5s",
                                    "processingPerRecord": "40ms", **workload}
    del case["expect"]
    return case


def generated(seed):
    draw = random.Random(seed)
    steps, time = [], draw.randint(16_000, 22_000)
    for _ in range(draw.choice([1, 1, 2, 3])):
        where = draw.choice([{}, {"topic": "orders", "partition": draw.randrange(2)}])
        steps.append(seek(time, draw.choice(["beginning", "end", 2, draw.randrange(30)]), **where))
        time += draw.choice([0, 1, 300, 2500])
    workload = consumer(draw) | {"members": draw.choice([1, 2])}
    case = scenario(workload, steps, seed)
    # The other clients commit in the background, which can precede the processing without a seek.
    if workload.get("commit") == "auto" and ("config" not in workload
                                             or "group.protocol" in workload["config"]):
        case["expect"] = {"skip": ["early-commit"]}
    return case


def violations(run):
    return {(each["name"], each["partition"]) for each in run["violations"]}


class Seek(unittest.TestCase):
    def assert_harmless(self, case):
        run = first_run(case, code=0)
        self.assertEqual([each["what"] for each in run["findings"]
                          if each["kind"] in ("repeated", "lost", "duplicates")
                          and not each.get("harmless")], [])
        self.assertNotRegex(json.dumps([run["findings"], run["notices"]]), r"offsets? -\d")
        self.assertNotIn("never received", json.dumps(run["notices"]))

    def test_a_seek_is_harmless(self):
        for seed in range(CASES):
            with self.subTest(seed):
                self.assert_harmless(generated(seed))

    def test_a_seek_past_unread_records_or_past_the_log_is_harmless(self):
        for to in "end", 60, 100_000:
            for commit in "sync", "async", "auto":
                with self.subTest(to=to, commit=commit):
                    slow = {"type": "consumer-group", "commit": commit,
                            "config": {**EARLIEST, "max.poll.records": 5},
                            "processingPerRecord": "150ms"}
                    case = scenario(slow, [seek(20_000, to)])
                    case["run"]["settle"] = "60s"
                    notices = first_run(case, code=0)["notices"]
                    self.assertNotIn("reset-skips-nothing", [each["name"] for each in notices])

    def test_a_stale_commit_beside_or_after_a_seek_still_fails(self):
        """The coordinator cannot replicate, so it applies commits of closed connections late."""
        def failures(*steps):
            case = scenario({"type": "consumer-group", "commit": "async", "config": EARLIEST}, [
                *steps, {"at": "25s", "do": "shutdown", "target": "broker:2", "for": "25s"}])
            case["run"]["duration"] = "60s"
            case["topics"] = {
                "orders": {"assignment": {"0": [1, 3], "1": [3, 1]}},
                "__consumer_offsets": {"assignment": {"0": [1, 2]},
                                       "config": {"cleanup.policy": "compact"}}}
            case["workloads"]["shop"]["key"] = {"gen": "sequence", "cardinality": 100}
            return violations(first_run(case, code=1))

        expected = {("committed-offset-monotonic", f"orders-{number}") for number in (0, 1)}
        self.assertEqual(failures(), expected)
        for to in "beginning", "end", 2:
            with self.subTest(to):
                self.assertEqual(failures(seek(15_000, to)), expected)
                self.assertIn(("committed-offset-monotonic", "orders-1"),
                              failures(seek(40_000, to, topic="orders", partition=0)))

    def test_a_seek_does_not_excuse_an_early_commit(self):
        early = {"type": "consumer-group", "work": "handed-over", "commit": "auto",
                 "config": EARLIEST, "processingPerRecord": "150ms"}
        for to in "beginning", "end", 2, 100_000:
            with self.subTest(to):
                run = first_run(scenario(early, [seek(9000, to)]), code=1)
                self.assertIn("early-commit", {law for law, _ in violations(run)})


if __name__ == "__main__":
    main()
