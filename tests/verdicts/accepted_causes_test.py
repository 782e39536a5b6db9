"""An accepted cause hides no other failure, and sweeps report the same causes as single runs."""

import copy
import csv
import json
import os
import pathlib
import re
import sys
import tempfile
import unittest
from xml.etree import ElementTree

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from launcher import ROOT, call, call_json, first_run, main, odradek, overrides

BUGS = "known-kafka-bugs"
WEAK_ACKS: dict = {
    "version": 1,
    "name": "case",
    "run": {"kafka": "4.4", "duration": "100s", "settle": "40s"},
    "cluster": {"brokers": {"count": 3}, "config": {
        "offsets.topic.num.partitions": 1, "leader.imbalance.check.interval.seconds": 20}},
    "topics": {"t": {"assignment": {"0": [1, 2, 3]},
                     "config": {"min.insync.replicas": 2, "segment.bytes": 1048576}},
               "u": {"replicationFactor": 3}},
    "workloads": {"weak": {"type": "producer", "topic": "t", "rate": "2/s", "start": "65s",
                           "config": {"acks": "1"}}},
    "timeline": [
        {"at": "70s", "do": "partition", "between": ["broker:1", "broker:[2-3]"], "for": "5s"},
        {"at": "74s", "do": "crash", "target": "broker:1"}],
}
LOG_GAP: dict = {
    **WEAK_ACKS,
    "workloads": {"safe": {"type": "producer", "topic": "t", "rate": "200/s", "start": "6s",
                           "value": {"size": 10000}, "stop": "20s"}},
    "timeline": [{"at": "15.4s", "do": "power-loss", "target": "broker:1", "for": "25s"}],
    "storage": {"default": {"powerLoss": "lose-random-unsynced", "fsync": "200ms"}},
}
BOTH: dict = {**LOG_GAP, "workloads": {**LOG_GAP["workloads"], **WEAK_ACKS["workloads"]},
              "timeline": LOG_GAP["timeline"] + WEAK_ACKS["timeline"]}


def allowing(scenario, *causes, final=(), **limits):
    entries = [{"cause": cause, "because": "test", **limits} for cause in causes]
    return {**copy.deepcopy(scenario), "expect": {"allow": entries, "final": final}}


def run(scenario, *arguments):
    code, result = call_json("run", scenario, *arguments)
    return code, result["variants"][0]["runs"][0]


def failing_causes(scenario):
    code, result = run(scenario)
    names = {each.get("cause", {}).get("name") for each in result["violations"]
             if not each["expected"]}
    assert code == (1 if names else 0), (code, names)
    return names


def counts(result):
    return {(each["cause"]["name"], each["accepted"]): each["runs"]
            for each in result["variants"][0]["causes"]}


class Acceptance(unittest.TestCase):
    def test_an_accepted_bug_does_not_hide_a_setting(self):
        self.assertEqual(failing_causes(allowing(WEAK_ACKS, BUGS, "recovery-stops-at-a-gap")),
                         {"acks-1"})

    def test_two_losses_in_one_partition_need_two_entries(self):
        self.assertEqual(failing_causes(allowing(BOTH, BUGS)), {"acks-1"})
        _, result = run(allowing(BOTH, "acks-1"))
        loss = next(each for each in result["violations"] if each["name"] == "lost-write")
        self.assertEqual((loss["expected"], loss["cause"]["name"]),
                         (False, "recovery-stops-at-a-gap"))
        self.assertEqual([each["name"] for each in loss["cause"]["otherCauses"]], ["acks-1"])
        self.assertEqual(failing_causes(allowing(BOTH, BUGS, "acks-1")), set())

    def test_topic_violation_and_max_narrow_an_entry(self):
        cases: list = [({"topic": "t", "max": 1000}, 0), ({"topic": "u"}, 1),
                       ({"violation": "duplicate"}, 1), ({"max": 1}, 1)]
        for limits, code in cases:
            for command in "run", "sweep":
                done = call(command, allowing(WEAK_ACKS, "acks-1", **limits))
                self.assertEqual(done.returncode, code, (command, limits))

    def test_a_final_state_is_accepted_only_if_it_follows_from_the_cause(self):
        code, result = run(allowing(LOG_GAP, BUGS, final=["replicas-identical"]))
        self.assertEqual((code, result["expectations"][0]["cause"]["name"]),
                         (0, "recovery-stops-at-a-gap"))
        unrelated = allowing(WEAK_ACKS, "acks-1", final=["preferred-leaders"])
        unrelated["cluster"]["config"]["auto.leader.rebalance.enable"] = False
        self.assertEqual(run(unrelated)[0], 1)

    def test_the_known_bugs_are_only_those_that_the_version_has_not_fixed(self):
        for exhibit, cause, code in [("truncation-kip-279", BUGS, 1),
                                     ("truncation-kip-279", "truncation", 0),
                                     ("written-isr-recognized", BUGS, 0)]:
            entries = json.dumps([{"cause": cause, "because": "test"}])
            done = odradek("run", "--exhibit", exhibit, "--seed", 1,
                           "--set", f"/expect/allow={entries}")
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)

    def test_a_missing_recovery_has_a_cause_that_can_be_accepted(self):
        name = "written-isr-recognized"
        scenario = json.loads((ROOT / "scenarios/zookeeper/written-and-not-heard.json").read_text())
        scenario["protocol"] = {name: "off"}
        del scenario["exhibit"]
        code, result = run(allowing(scenario), "--seed", 1)
        self.assertEqual((code, result["notices"][0]["cause"]["name"]), (2, name))
        for cause, expected in (BUGS, (0, {(name, True): 1})), ("acks-1", (2, {})):
            code, result = call_json("sweep", allowing(scenario, cause), "--seeds", 1)
            self.assertEqual((code, counts(result)), expected)

    def test_a_replay_has_the_causes_and_verdict_of_the_saved_run(self):
        for causes in list[str](), ["acks-1"]:
            with tempfile.TemporaryDirectory() as folder:
                code, saved = run(allowing(WEAK_ACKS, *causes), "--out", folder)
                done = odradek("replay", f"{folder}/case/-/1", "--format", "json")
            replayed = json.loads(done.stdout)["variants"][0]["runs"][0]
            self.assertEqual((done.returncode, replayed["violations"]), (code, saved["violations"]))

    def test_invalid_entries_are_rejected_with_a_remedy(self):
        cases: list = [({"cause": "known-kafka-bug"}, BUGS), ({}, '"cause"'),
                       ({"cause": BUGS, "violation": "step-refused"}, "notice")]
        for entry, remedy in cases:
            done = call("validate", {**LOG_GAP, "expect": {"allow": [{**entry, "because": "x"}]}})
            self.assertEqual(done.returncode, 65)
            self.assertIn(remedy, done.stdout)

    def test_a_cause_that_is_only_given_as_the_reason_gets_a_warning(self):
        entry = {"violation": "lost-write", "because": "recovery-stops-at-a-gap"}
        self.assertIn('"cause": "recovery-stops-at-a-gap"',
                      call("validate", {**LOG_GAP, "expect": {"allow": [entry]}}).stdout)

    def test_every_documented_or_detected_cause_can_be_accepted(self):
        names = re.findall(r"^\| `([a-z0-9-]+)` \|",
                           (ROOT / "tools/manual/reference/cause-list.md").read_text(),
                           re.MULTILINE)
        self.assertGreater(len(set(names)), 50)
        done = call("validate", allowing(LOG_GAP, *names))
        self.assertEqual(done.returncode, 0, done.stdout)


class Sweeps(unittest.TestCase):
    def test_merged_shards_have_the_causes_of_run_in_every_format(self):
        scenario = allowing(BOTH, BUGS)
        with tempfile.TemporaryDirectory() as folder:
            shards = [pathlib.Path(folder, name) for name in "12"]
            for shard in shards:
                call("sweep", scenario, "--seeds", 2, "--keep-going", "--shard", f"{shard.name}/2",
                     "--out", shard)
            github = {**os.environ, "GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": ""}
            merged = {form: odradek("merge", *shards, "--format", form, env=github)
                      for form in ("json", "junit", "csv", "text")}
        result = json.loads(merged["json"].stdout)
        self.assertEqual(result["failures"][0]["violations"], run(scenario)[1]["violations"])
        self.assertEqual(counts(result),
                         {("acks-1", False): 2, ("recovery-stops-at-a-gap", True): 2})
        junit = ElementTree.fromstring(merged["junit"].stdout)
        self.assertIsNotNone(junit.find(".//testcase[@name='cause acks-1']/failure"))
        row = next(csv.DictReader(merged["csv"].stdout.splitlines()))
        self.assertEqual((row["causes"], row["causeCategories"], row["acceptedCauses"]),
                         ("acks-1", "setting", "recovery-stops-at-a-gap"))
        self.assertEqual(merged["text"].stdout.count("cause: acks-1"), 1)
        self.assertRegex(merged["text"].stderr, "::error.*cause: acks-1")

    def test_a_late_commit_at_a_new_coordinator_is_a_known_bug(self):
        delay = {"at": "12s", "do": "link", "between": ["client:billing[0]", "broker:1"],
                 "symmetric": False, "with": {"latency": "10s"}, "for": "500ms"}
        # The pause makes the delayed commit the first one that the new coordinator gets.
        away_and_back: list = [
            {"at": "18s", "do": "pause", "target": "client:billing[0]", "for": "6s"}]
        for second, replicas in (14, [2, 1, 3]), (18, [1, 2, 3]):
            target = {"topic": "__consumer_offsets", "partition": 0, "replicas": replicas}
            away_and_back += [
                {"at": f"{second}s", "do": "reassign", "with": {"partitions": [target]}},
                {"at": f"{second + 1}s", "do": "elect-leaders"}]
        for evidence, steps in {"disappears": [], "new coordinator": away_and_back}.items():
            (violation, *_) = first_run("commits-in-order",
                                        *overrides({"/timeline": [delay, *steps]}))["violations"]
            self.assertEqual(violation["cause"]["name"], "commits-in-order")
            self.assertIn(evidence, violation["cause"]["evidence"])

    def test_a_guided_search_continues_after_an_accepted_cause(self):
        guided = ("--strategy", "guided", "--seeds", 1, "--runs", 8)
        code, result = call_json("sweep", allowing(WEAK_ACKS, BUGS), *guided)
        self.assertEqual((code, result["searches"][0]["findings"][0]["cause"]["name"]),
                         (1, "acks-1"))
        code, result = call_json("sweep", allowing(WEAK_ACKS, "acks-1", "no-idempotence"), *guided)
        self.assertEqual((code, result["searchTotals"]["runs"]), (0, 8))
        self.assertGreater(counts(result)["acks-1", True], 1)

    def test_a_guided_search_does_not_pass_if_a_run_does_not_recover(self):
        wipe = {"every": "15s", "do": "disk-wipe", "target": "broker:*(1)", "for": "12s"}
        scenario = {"version": 1, "name": "case", "run": {"kafka": "4.4", "duration": "50s"},
                    "cluster": {"brokers": {"count": 3}}, "chaos": {"faults": [wipe]},
                    "network": {"default": {"latency": "20ms"}},  # The new disk is reported late.
                    "protocol": {"reassignment-keeps-leader": "on"},
                    "topics": {"t": {"assignment": {"0": [3]}}}}
        code, result = call_json("sweep", scenario, "--strategy=guided", "--seeds=1", "--runs=8")
        self.assertEqual(code, 2)
        self.assertIn("not-recovered", [one["name"] for one in result["variants"][0]["notices"]])

    def test_the_summary_fits_one_screen_with_one_line_for_each_notice(self):
        scenario: dict = {**allowing(WEAK_ACKS), "chaos": {"profile": "moderate"}}
        for name in "ab":
            scenario["workloads"][name] = {"type": "consumer-group", "group": name, "topics": ["t"]}
        text = call("sweep", scenario, "--seeds", 8, "--keep-going").stdout
        self.assertLessEqual(len(text.splitlines()), 36, text)
        self.assertNotIn("failure not shown", text)
        self.assertLessEqual(len(re.findall(r"\d unknown", text)), 1, text)
        # Three causes leave no room for notices, but one does.
        scenario["expect"] = allowing(WEAK_ACKS, "no-idempotence", "offset-reset")["expect"]
        text = call("sweep", scenario, "--seeds", 8, "--keep-going").stdout
        self.assertLessEqual(len(text.splitlines()), 36, text)
        self.assertEqual(text.count("client-errors"), 1, text)

    def test_inconclusive_runs_pass_only_within_a_stated_share(self):
        scenario = allowing(WEAK_ACKS, "acks-1")
        runs = call_json("run", scenario, "--seeds", 4)[1]["variants"][0]["runs"]
        events = max(each["counts"]["events"] for each in runs)
        for limit, share, code in [(events, "0", 2), (events, "24%", 2), (events, "25%", 0),
                                   (1000, "100%", 2), (events, "few", 64)]:
            scenario["run"]["maxEvents"] = limit
            done = call("sweep", scenario, "--seeds", 4, "--max-inconclusive", share)
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)

    def test_a_verbose_run_prints_one_throughput_line_for_each_producer(self):
        self.assertEqual(call("run", WEAK_ACKS, "-v").stdout.count("records/sec"), 1)


if __name__ == "__main__":
    main()
