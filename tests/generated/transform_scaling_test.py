"""`set-workload` scales, slows and pauses a transform. SEEDS=N runs N generated cases."""

import json
import os
import random
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "events"))
from modes import CLIENT_MODES, group_config, producer, small_scenario, step

from launcher import call, first_run, main

SEEDS = range(int(os.environ.get("SEEDS", "9")))
MODES = [mode for mode in CLIENT_MODES if mode.library == "java"]
PATTERNS = ["exactly-once", "at-least-once", "at-most-once"]
PARTITIONS = 4


def pipeline(timeline, mode=MODES[0], **fields):
    scenario = small_scenario(mode, "scaling", 3, 16)
    del scenario["run"]["maxSettleExtension"]
    scenario["topics"] = {name: {"partitions": PARTITIONS, "replicationFactor": 3} for name in "ab"}
    scenario["workloads"] = {
        "shop": producer(mode, "a", rate="8/s", key={"gen": "sequence", "cardinality": 32}),
        "biller": {"type": "transform", "group": "billing", "topics": ["a"], "to": "b",
                   "consumerConfig": group_config(mode), **fields},
    }
    return scenario | {"timeline": timeline, "expect": {"final": ["lag-zero", "groups-stable"]}}


def change(seconds, lasting=None, **settings):
    return step(seconds, "set-workload", lasting=lasting, workload="biller", **settings)


def transforms(scenario, code=0):
    """Returns the run, and the time in seconds and the client of each transformed batch."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "events.jsonl")
        run = first_run(scenario, "--client-events", path, code=code)
        events = [json.loads(line) for line in path.read_text().splitlines()]
    batches = [one for one in events if one["event"] == "transform"]
    return run, [(one["time"] / 1e9, one["client"]) for one in batches]


class Scaling(unittest.TestCase):
    def test_each_input_is_transformed_once_and_the_last_members_share_the_work(self):
        for seed in SEEDS:
            draw = random.Random(seed)
            members = draw.randint(1, PARTITIONS)
            # The first steps can find a member that is still starting or stopping.
            times = sorted(draw.choice([0, draw.uniform(0, 1), draw.uniform(1, 7)]) for _ in "abc")
            timeline = [change(at, draw.choice([None, 0.01, 1]), members=draw.randint(0, 5))
                        for at in times]
            timeline += [change(draw.choice(times), 1, paused=True),
                         change(draw.choice(times), 1, processingPerRecord="20ms"),
                         change(8.5, members=members)]
            scenario = pipeline(timeline, MODES[seed % 3], members=draw.randint(1, 3),
                                pattern=PATTERNS[seed // 3 % 3])
            with self.subTest(scenario=json.dumps(scenario)):
                run, batches = transforms(scenario)
                [account] = [one for one in run["accounts"] if one["kind"] == "transform"]
                self.assertEqual((account["inputs"], account["done"]), (128, 128))
                self.assertEqual({client for time, client in batches if time > 12},
                                 {f"biller[{i}]" for i in range(members)})

    def test_a_pause_applies_to_starting_and_restarted_members(self):
        for start, others in ((0, []), (3, []), (3, [change(4, members=2)]),
                              (3, [step(4, "kill-client", "client:biller")])):
            _, batches = transforms(pipeline([change(start, 9 - start, paused=True), *others]))
            self.assertEqual([time for time, _ in batches if start < time < 9], [])

    def test_the_processing_time_changes_and_returns(self):
        _, batches = transforms(pipeline([change(3, 6, processing="1s")]))
        polls = {round(time, 3) for time, _ in batches}
        self.assertLessEqual(len([time for time in polls if 4 < time < 9]), 5)
        self.assertGreater(len([time for time in polls if 11 < time < 16]), 10)

    def test_a_transform_without_members_leaves_its_input_unread(self):
        run, batches = transforms(pipeline([change(8, members=0)]), code=(1, 2))
        self.assertLess(max(time for time, _ in batches), 8.1)
        [account] = [one for one in run["accounts"] if one["kind"] == "transform"]
        self.assertLess(account["done"], 70)

    def test_a_rate_is_refused_and_a_shared_id_gets_a_warning(self):
        done = call("validate", pipeline([change(1, rate="1/s")]), code=65)
        self.assertIn("biller is a transform workload and has no rate", done.stdout)
        done = call("validate", pipeline([change(1, members=2)], transactionalId="one"))
        self.assertIn("will fence each other", done.stdout)


if __name__ == "__main__":
    main()
