"""Independent failures in one scenario keep their own causes, and are accepted separately.

CI puts each mistake into one seeded pair. INDEPENDENT_PAIRS=all tries every pair.
"""

import itertools
import os
import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import EARLIEST, causes
from launcher import call, call_json, first_run, main

SIDES = {"left": 4, "right": 5}  # Each side has its own broker, topics and clients.


def mistakes(side):
    """Returns the cause of each mistake, and the parts of a scenario that make it."""
    def change(key, value):
        # Most sends must fail after the other side's faults.
        return {"run": {"duration": "120s"}, "writer": {"stop": "120s"}, "timeline": [
            {"at": "8s", "do": "config", "with": {"topic": side, "set": {key: value}}}]}

    kill = [{"at": "12s", "do": "kill-client", "target": f"client:{side}-reader", "for": "14s"}]
    broker = f"broker:{SIDES[side]}"
    short = {"retention.ms": 4000, "segment.ms": 2000}
    return [
        ("max.message.bytes", change("max.message.bytes", 100)),
        ("cleanup.policy", change("cleanup.policy", "compact")),
        ("max.message.bytes", {"topic": {"config": {"max.message.bytes": 100}}}),
        ("max.request.size", {"writer": {"config": {"max.request.size": 100}}}),
        ("linger.ms", {"writer": {"config": {"linger.ms": 3000}}, "metrics": [
            {"metric": "produce.ack.latency", "workload": f"{side}-writer",
             "max": {"max": "2s"}}]}),
        ("replication-factor-1", {
            "topic": {"assignment": {"0": [SIDES[side]]}},
            "timeline": [{"at": "12s", "do": "power-loss", "target": broker, "for": "2s"}]}),
        ("acks-1", {
            "topic": {"assignment": {"0": [SIDES[side], 1, 2]}}, "writer": {"config": {"acks": 1}},
            "timeline": [{"at": "8s", "do": "partition", "between": [broker, "broker:[1-2]"],
                          "for": "15s"}, {"at": "12s", "do": "crash",
                                         "target": broker, "for": "12s"}]}),
        ("retention-too-short", {"topic": {"config": short}, "reader": {}, "timeline": kill}),
        ("commit-before-processing", {
            "reader": {"pattern": "at-most-once", "commit": "sync", "processing": "900ms"},
            "timeline": kill}),
        ("offset-reset-none", {"reader": {"config": {"auto.offset.reset": "none"}}}),
        ("work-handed-over-and-committed-by-the-clock", {
            "reader": {"work": "handed-over", "processingPerRecord": "3s"}, "timeline": kill}),
        ("auto-commit-omits-current-poll", {
            "reader": {"processing": "2s", "config": {
                **EARLIEST, "group.protocol": "consumer", "auto.commit.interval.ms": 500}}}),
    ]


def combined(parts, seed=1):
    given: dict = {
        "version": 1, "name": "case", "run": {"kafka": "4.4", "seed": seed, "duration": "30s"},
        "cluster": {"brokers": {"count": 5}, "config": {
            "min.insync.replicas": 2, "offsets.topic.num.partitions": 1,
            "log.retention.check.interval.ms": 2000, "log.initial.task.delay.ms": 1000}},
        "topics": {"__consumer_offsets": {"assignment": {"0": [1, 2, 3]}}},
        "workloads": {}, "timeline": [], "expect": {"metrics": [], "final": ["isr-full"]}}
    for side, part in parts.items():
        given["topics"][side] = {"assignment": {"0": [1, 2, 3]}, **part.get("topic", {})}
        given["workloads"][f"{side}-writer"] = {
            "type": "producer", "topic": side, "rate": "2/s", "start": "4s", "stop": "30s",
            **part.get("writer", {})}
        if "reader" in part:
            given["workloads"][f"{side}-reader"] = {
                "type": "consumer-group", "group": f"{side}-group", "topics": [side], "start": "2s",
                "config": {**EARLIEST, "session.timeout.ms": 7000}, **part["reader"]}
            given["expect"]["final"] = ["isr-full", "lag-zero"]
        given["run"] |= part.get("run", {})
        given["timeline"] += part.get("timeline", [])
        given["expect"]["metrics"] += part.get("metrics", [])
    return given


def failures(side, given, run):
    """Returns the unaccepted violations, notices and bounds of one side."""
    found = [each for each in run["violations"] + run["notices"]
             if not each["expected"] and each.get("untried", True) and any(
                 each.get(key, "").startswith(side)
                 for key in ("partition", "group", "workload", "about"))]
    bounds = [each for each in run["expectations"] if each["kind"] == "metric"]
    return found + [result for bound, result in zip(given["expect"]["metrics"], bounds, strict=True)
                    if bound["workload"].startswith(side) and not result["held"]]


def printed_entry(cause):
    """The JSON result also limits the entry of a named cause to one invariant."""
    entry = cause["allow"]
    return {k: v for k, v in entry.items() if k != "violation" or "cause" not in entry}


def pairs():
    indexes = list(range(len(mistakes("left"))))
    if os.environ.get("INDEPENDENT_PAIRS") == "all":
        return list(itertools.combinations_with_replacement(indexes, 2))
    random.Random(1).shuffle(indexes)
    return [*zip(indexes[::2], indexes[1::2], strict=True), (0, 1), (2, 2), (4, 4), (6, 6)]


class IndependentFailures(unittest.TestCase):
    def test_a_fault_excuses_no_failed_work_after_its_repair(self):
        cut = {"id": "a", "at": "5s", "do": "partition", "between": ["broker:1", "broker:2"]}
        pause = {"at": "5s", "do": "pause", "target": "broker:1"}
        restart = {"do": "restart", "target": "broker:1"}
        for fault, repair in ((cut, {"do": "heal"}), (cut, {"do": "heal", "with": {"step": "a"}}),
                              (cut, {"do": "heal", "target": "brokers"}),
                              (pause, {"do": "resume", "target": "broker:[1-2]"}),
                              (pause | {"do": "power-loss"}, restart),
                              (pause | {"do": "disk-wipe"}, restart)):
            for length in ({}, {"for": "110s"}):
                with self.subTest(repair=repair, length=length):
                    given = combined({"left": mistakes("left")[0][1]})
                    given["timeline"] += [fault | length, repair | {"at": "6s"}]
                    self.assertIn("work-mostly-fails",
                                  [each["name"] for each in first_run(given)["violations"]])

    def test_work_fails_only_while_a_repair_has_had_no_effect(self):
        def violations(*timeline):
            given = combined({"left": {
                "run": {"duration": "200s"}, "topic": {"assignment": {"0": [4]}},
                "timeline": list(timeline), "writer": {"start": "8s", "stop": "190s", "config": {
                    "delivery.timeout.ms": 3000, "request.timeout.ms": 1000}}}})
            return first_run(given)["violations"]

        fault = {"id": "a", "at": "5s", "target": "broker:4"}
        self.assertEqual(violations(fault | {"do": "isolate"},
                                    {"at": "30s", "do": "heal", "target": "leader:left-0"}), [])
        self.assertEqual(violations(fault | {"do": "power-loss", "for": "190s"},
                                    {"at": "10s", "do": "restart", "target": "broker:4"}), [])

    def check_pair(self, chosen, seed):
        given = combined({side: part for side, (_, part) in chosen.items()}, seed)
        run = first_run(given, code=(1, 2))
        entries = {}
        for side, (name, _) in chosen.items():
            own = failures(side, given, run)
            self.assertEqual([each for each in own if "cause" not in each], [])
            blamed = causes({"violations": own})
            self.assertEqual({cause["name"] for cause in blamed}, {name})
            for cause in blamed:
                self.assertLessEqual({one for one in SIDES if one in (cause["pointer"] or "")},
                                     {side})
            if blamed[0]["allow"]:  # No entry accepts an exceeded bound.
                entries[side] = printed_entry(blamed[0])
        for side, entry in entries.items():
            given["expect"]["allow"] = [entry]
            after = first_run(given, code=(1, 2))
            self.assertEqual(
                {each: len(failures(each, given, after)) for each in SIDES},
                {each: 0 if each == side else len(failures(each, given, run)) for each in SIDES})
        if len(entries) == len(SIDES):
            given["expect"]["allow"] = list(entries.values())
            first_run(given, code=0)

    def test_each_failure_has_its_own_cause_and_entry(self):
        for left, right in pairs():
            with self.subTest(left=left, right=right):
                self.check_pair({"left": mistakes("left")[left], "right": mistakes("right")[right]},
                                seed=1 + left + right)

    def test_explain_keeps_the_causes_apart(self):
        given = combined({"left": mistakes("left")[0][1], "right": mistakes("right")[1][1]})
        found = call_json("explain", given)[1]["complaints"]
        self.assertEqual([each["cause"]["name"] for each in found],
                         ["max.message.bytes", "cleanup.policy"])

    def test_a_setting_is_found_among_hundreds_of_equal_ones(self):
        given = combined({"left": mistakes("left")[2][1]})
        given["run"] |= {"settle": "5s"}
        given["topics"]["idle-[0-199]"] = given["topics"]["left"]
        self.assertEqual([cause["pointer"] for cause in causes(first_run(given))],
                         ["/topics/left/config/max.message.bytes"])


class Entries(unittest.TestCase):
    def check(self, given, code, **entry):
        given["expect"]["allow"] = [{**entry, "because": "test"}]
        return call("run", given, code=code)

    def test_a_topic_covers_a_producer_that_writes_no_other(self):
        given = combined({side: mistakes(side)[0][1] for side in SIDES})
        del given["workloads"]["right-writer"]
        self.check(given, 0, violation="work-mostly-fails", topic="left")
        self.check(given, 1, violation="work-mostly-fails", topic="right")

    def test_a_workload_does_not_cover_the_losses_of_another(self):
        given = combined({"left": mistakes("left")[6][1]})
        self.check(given, 0, cause="acks-1", workload="left-writer")
        given["workloads"]["twin"] = given["workloads"]["left-writer"]
        for name in given["workloads"]:
            self.check(given, 1, cause="acks-1", workload=name)

    def test_an_unknown_name_allows_nothing(self):
        given = combined({"left": mistakes("left")[6][1]})
        for key in "workload", "group":
            done = self.check(given, 1, cause="acks-1", **{key: "misspelled"})
            self.assertIn("/expect/allow/0", done.stderr)
            self.check(given, 65, cause="acks-1", **{key: ""})


if __name__ == "__main__":
    main()
