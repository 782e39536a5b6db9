"""A property with `notFollowedBy` breaks exactly if an occurrence misses its deadline."""

import itertools
import json
import os
import random
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from modes import CLIENT_MODES, consumer, producer, run_once, small_scenario, step

from launcher import ROOT, call, first_run, main, odradek

sys.path.insert(0, str(ROOT / "tools/integrations/python/src"))
from odradek import Simulation

SEEDS = range(int(os.environ.get("SEEDS", "3")))
NAME = "late <again>"
MODE = CLIENT_MODES[0]
# The name of each event in `run --client-events`.
LINES = {
    "RecordsSent": "send",
    "RecordsAcknowledged": "acknowledged",
    "PartitionsAssigned": "assigned",
    "RecordsProcessed": "processed",
    "TransactionBegin": "begin",
    "TransactionCommitted": "committed",
}
KEYS = [[], ["topic"], ["partition"], ["client"], ["partition", "client"]]
PAIRS = [
    *(("RecordsSent", "RecordsAcknowledged", key) for key in KEYS),
    *(("RecordsSent", "RecordsSent", key) for key in KEYS),
    ("RecordsAcknowledged", "RecordsProcessed", ["partition"]),
    ("PartitionsAssigned", "RecordsProcessed", ["partition"]),
    ("PartitionsAssigned", "RecordsProcessed", ["client", "partition"]),
    ("RecordsProcessed", "PartitionsAssigned", ["partition"]),
    ("TransactionBegin", "TransactionCommitted", ["client"]),
    ("TransactionBegin", "TransactionCommitted", ["transaction"]),
]


def busy_scenario(mode, draw):
    scenario = small_scenario(mode, "follow-up", 3, 10)
    scenario["run"]["seed"] = draw.randrange(1000)
    scenario["topics"] = {name: {"partitions": 2, "replicationFactor": 3} for name in "ab"}
    transactions = {"records": 3, "abort": 0.3}
    scenario["workloads"] = {
        "plain": producer(mode, "a", count=2),
        "till": producer(mode, "b", {"transactional.id": "till"}, transactions=transactions),
        "audit": consumer(mode, "audit", ["a", "b"], members=2),
    }
    scenario["timeline"] = [
        step(draw.uniform(2, 6), "pause", f"broker:{draw.randint(1, 3)}", draw.uniform(0.2, 3)),
        step(draw.uniform(3, 7), "kill-client", "client:audit[0]", 1),
    ]
    scenario["expect"] = {"invariants": ["hw-monotonic"]}
    return scenario


def client_events(scenario):
    """Returns the run, and its events with the fields that a key can have."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "events.jsonl")
        run = first_run(scenario, "--client-events", path)
        events = [json.loads(line) for line in path.read_text().splitlines()]
    begun = Counter()
    for event in events:
        begun[event.get("client")] += event["event"] == "begin"
        event["transaction"] = event.get("client"), begun[event.get("client")]
        event["event"] = event.get("outcome", event["event"])
        event["topic"] = event.get("partition", [None])[0]
    return run, events


def obligations(events, first, second, key, count):
    """Returns the time of each `first`, and the delay until `count` of `second` have followed."""
    found = []
    for index, event in enumerate(events):
        if event["event"] != LINES[first]:
            continue
        later = (
            other["time"] - event["time"]
            for other in events[index + 1 :]
            if other["event"] == LINES[second] and all(other[name] == event[name] for name in key)
        )
        found.append((event["time"], next(itertools.islice(later, count - 1, None), None)))
    return found


def deadline(when, follow_up, within, **fields):
    return {"name": NAME, "when": when, "notFollowedBy": follow_up, "within": within, **fields}


def event(name, **where):
    return {"event": name, "where": where}


def outages(*lengths, **fields):
    """Broker 2 leaves both ISRs once for each length. Each must have it back within 5 s."""
    scenario = small_scenario(MODE, "outages", 3, 20 * len(lengths) or 5)
    scenario["run"]["maxSettleExtension"] = "1m"
    scenario["topics"] = {name: {"assignment": {"0": [1, 2, 3]}} for name in "ab"}
    scenario["timeline"] = [
        step(2 + 20 * i, "crash", "broker:2", length) for i, length in enumerate(lengths)
    ]
    entry = deadline(event("IsrShrunk"), event("IsrExpanded"), "5s", match=["partition"])
    scenario["expect"] = {"never": [entry | fields]}
    return scenario


def broken(run):
    return sorted((one["partition"], one["count"]) for one in run["violations"])


class Oracle(unittest.TestCase):
    def test_it_counts_the_deadlines_that_the_client_events_miss(self):
        for seed in SEEDS:
            draw = random.Random(seed)
            scenario = busy_scenario(CLIENT_MODES[seed % len(CLIENT_MODES)], draw)
            plain, events = client_events(scenario)
            entries, expected = [], {}
            for (first, second, key), count in itertools.product(PAIRS, (1, 2)):
                found = obligations(events, first, second, key, count)
                delays = [delay for _, delay in found if delay]
                limit = draw.choice(delays or [10**9])
                for within in limit, limit - 1:  # A follow-up at the deadline is in time.
                    name = f"{first} {count} {second} {key} {within}"
                    follow_up = event(second) | {"count": count}
                    entries.append(
                        deadline(event(first), follow_up, f"{within}ns", match=key, name=name)
                    )
                    late = [at + within for at, delay in found if delay is None or delay > within]
                    missed = [at for at in late if at < plain["endNs"]]
                    expected[name] = len(found), len(missed), min(missed, default=None)
            scenario["expect"] |= {
                "never": entries,
                "allow": [{"violation": name, "because": "it counts"} for name in expected],
            }
            run = run_once(scenario)
            self.assertEqual(run["digest"], plain["digest"])
            for law in run["laws"]:
                if law["name"] in expected:
                    own = [one for one in run["violations"] if one["name"] == law["name"]]
                    self.assertEqual(sum(one["count"] for one in own), law["violated"])
                    first_miss = min((one["timeNs"] for one in own), default=None)
                    self.assertEqual(
                        (law["exercised"], law["violated"], first_miss),
                        expected.pop(law["name"]),
                        f"seed {seed}: {law['name']}",
                    )
            self.assertEqual(expected, {})


class Verdicts(unittest.TestCase):
    def test_the_violation_names_the_event_its_key_and_the_deadline(self):
        first_run(outages(4), code=0)
        run = first_run(outages(4, 12), code=1)
        self.assertEqual(broken(run), [("a-0", 1), ("b-0", 1)])
        self.assertRegex(
            run["violations"][0]["what"],
            r"^IsrShrunk for partition a-0 at 2(\d)\.(\d+) s was not followed by IsrExpanded "
            r"within 5 s, by 2\d\.\2 s$",
        )

    def test_a_metric_follows_with_the_labels_of_the_key(self):
        full = {"metric": "partition.isr", "op": "==", "value": 3}
        for holds, expected in ("0s", [("a-0", 1)]), ("4500ms", [("a-0", 1), ("b-0", 1)]):
            scenario = outages(4, notFollowedBy=full | {"holds": holds})
            scenario["cluster"]["brokers"]["count"] = 4
            scenario["topics"]["a"]["assignment"]["0"] = [1, 2, 4]
            scenario["timeline"].append(step(2, "crash", "broker:4", 14))
            scenario["expect"]["never"][0]["when"]["where"] = {"broker": 2}
            self.assertEqual(broken(first_run(scenario, code=1)), expected)

    def test_a_metric_opens_an_obligation_each_time_that_it_becomes_true(self):
        down = {"metric": "brokers.alive", "op": "<", "value": 3, "holds": "1s"}
        scenario = outages(12, 4, 12, when=down, match=[])
        self.assertEqual(broken(first_run(scenario, code=1)), [("", 2)])

    def test_a_group_is_matched(self):
        scenario = small_scenario(MODE, "groups", 3, 12)
        scenario["topics"] = {"a": {"replicationFactor": 3}}
        scenario["workloads"] = {name: consumer(MODE, name, ["a"]) for name in ("back", "gone")}
        scenario["workloads"]["gone"]["onCrash"] = "stay-dead"
        scenario["timeline"] = [
            step(3, "kill-client", "client:gone"),
            step(3, "kill-client", "client:back", 4),
        ]
        removed = event("GroupMemberRemoved")
        scenario["expect"] = {"never": [deadline(removed, event("GroupStable"), "5s")]}
        self.assertEqual(broken(first_run(scenario)), [])
        scenario["expect"]["never"][0]["match"] = ["group"]
        [violation] = first_run(scenario, code=1)["violations"]
        self.assertIn("for group gone at", violation["what"])

    def test_min_allow_and_require_count_missed_deadlines(self):
        first_run(outages(12, min=3), code=0)
        first_run(outages(12, min=2), code=1)
        allowed = {"violation": NAME, "because": "it is tested"}
        for expect, code in (
            ({"allow": [allowed]}, 0),
            ({"allow": [allowed | {"topic": "a"}]}, 1),
            ({"allow": [allowed | {"topic": "b"}]}, 1),
            ({"require": [{"violation": NAME, "min": 2}]}, 0),
            ({"require": [{"violation": NAME, "min": 3}]}, 1),
        ):
            scenario = outages(12)
            scenario["expect"] |= expect
            first_run(scenario, code=code)

    def test_allow_selects_the_topic_of_the_event_whatever_is_matched(self):
        allowed = {"violation": NAME, "because": "it is tested"}
        for match in (["partition"], ["topic"], ["broker"], []):
            for topics, code in (("ab", 0), ("a", 1), ("b", 1)):
                with self.subTest(match, topics=topics):
                    scenario = outages(12)
                    scenario["expect"]["never"][0]["match"] = match
                    scenario["expect"]["allow"] = [allowed | {"topic": one} for one in topics]
                    first_run(scenario, code=code)

    def test_it_must_be_tested_by_one_seed(self):
        done = call("run", outages(), "--seeds", 2, code=2)
        self.assertIn("IsrShrunk never occurred in 2 runs", done.stdout)
        sometimes = outages(4, when=event("IsrShrunk", broker=2))
        sometimes["timeline"][0]["target"] = "broker:[2-3](1)"
        codes = {call("run", sometimes, "--seed", seed).returncode for seed in range(1, 7)}
        self.assertEqual(codes, {0, 2})
        call("sweep", sometimes, "--seeds", "1..6", code=0)

    def test_the_run_continues_until_the_deadline_or_is_inconclusive(self):
        scenario = outages(4, notFollowedBy=event("PowerLost"), within="50s", match=[])
        self.assertEqual(broken(first_run(scenario, code=1)), [("a-0", 1), ("b-0", 1)])
        scenario["run"]["maxSettleExtension"] = "5s"
        notices = first_run(scenario, code=2)["notices"]
        self.assertEqual([one["name"] for one in notices if one["untried"]], ["property-undecided"])

    def test_a_condition_that_cannot_match_is_no_pass(self):
        either = {"any": [event("IsrExpanded"), event("OffsetCommitted")]}
        for fields in {"notFollowedBy": either}, {"when": either, "min": 99}:
            done = call("run", outages(4, match=[], **fields), code=2)
            self.assertIn("needs a consumer group", done.stderr)


class Commands(unittest.TestCase):
    def test_explain_and_shrink_find_the_long_outage(self):
        scenario = outages(4, 12)
        text = call("explain", scenario, code=(0, 1)).stdout
        self.assertIn(NAME, text)
        self.assertIn("broker-2", text)
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "case.json").write_text(json.dumps(scenario))
            odradek("shrink", "case.json", "--out", "small.json", cwd=folder, code=(0, 1))
            small = json.loads(Path(folder, "small.json").read_text())
        self.assertEqual(len(small["timeline"]), 1)
        self.assertEqual({one["name"] for one in first_run(small, code=1)["violations"]}, {NAME})

    def test_a_copy_of_a_simulation_has_its_own_obligations(self):
        scenario = outages(4) | {"timeline": []}
        cluster = Simulation(scenario)
        cluster.run_for(2)
        cluster.apply({"do": "crash", "target": "broker:2"})
        cluster.run_for(4)
        repaired = cluster.copy()
        repaired.apply({"do": "restart", "target": "broker:2"})
        repaired.finish().check()
        with self.assertRaisesRegex(AssertionError, "was not followed by"):
            cluster.finish().check()

    def test_a_real_run_refuses_it(self):
        done = call("run", outages(4), "--real", "4.4.0", code=(65, 69))
        self.assertIn("expect.never", done.stderr)


if __name__ == "__main__":
    main()
