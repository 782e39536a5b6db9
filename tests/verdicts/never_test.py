"""An entry of `expect.never` is a finding under its own name, in every command."""

import json
import pathlib
import random
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import cause_names, healthy
from launcher import call, first_run, main, odradek

NAME = 'under-replicated <for> "long" & more'
ORDERS = {"topic": "orders"}


def metric(name, op, value, **fields):
    return {"metric": name, "op": op, "value": value, **fields}


def under_replicated(holds):
    return metric("partition.isr", "<", 3, labels=ORDERS, holds=holds)


def crash(lasts, at=10, target="broker:2"):
    return {"at": f"{at}s", "do": "crash", "target": target, "for": f"{lasts}s"}


def forbidding(condition, *timeline, **fields):
    given = healthy("classic", timeline)
    given["expect"]["never"] = [{"name": NAME, "when": condition, **fields}]
    return given


def broken(run):
    return [each["name"] for each in run["findings"] if each["kind"] == "property"]


def deciding_notices(run):
    return [each["name"] for each in run["notices"] if each["untried"]]


class Conditions(unittest.TestCase):
    def test_a_deadline_breaks_exactly_if_the_outage_is_longer(self):
        # A bound measures the same outage independently.
        for seed in range(12):
            draw = random.Random(seed)
            given = healthy("classic", [crash(draw.randint(12, 30), draw.randint(6, 14))])
            given["run"]["seed"] = seed
            given["topics"]["orders"]["config"] = {"min.insync.replicas": 3}
            bound = {"metric": "partition.under-min-isr.time", "labels": ORDERS,
                     "max": {"max": "1h"}}
            plain = first_run(given | {"expect": {"metrics": [bound]}})
            outage = plain["expectations"][-1]["measured"] // 1_000_000
            for margin in (-100, 100):
                given["expect"]["never"] = [
                    {"name": NAME, "when": under_replicated(f"{outage + margin}ms")}]
                run = first_run(given, code=int(margin < 0))
                self.assertEqual(broken(run), [NAME] * (margin < 0), json.dumps(given))
                self.assertEqual(run["digest"], plain["digest"])

    def test_each_of_several_deadlines_is_checked(self):
        both = {"all": [under_replicated("1s"), under_replicated("9s")]}
        self.assertEqual(broken(first_run(forbidding(both, crash(30)), code=1)), [NAME])

    def test_min_counts_the_occurrences(self):
        crashes = [crash(2, at) for at in (10, 20, 30)]
        for times in (3, 4):
            run = first_run(forbidding({"event": "ProcessCrashed"}, *crashes, min=times))
            self.assertEqual(broken(run), [NAME] * (times == 3))

    def test_any_partition_breaks_it(self):
        for leaders in ([1, 2, 3], [3, 1], [1, 1, 2], [3, 3]):
            for condition, is_broken in (
                    (metric("partition.leader", "==", 2, labels=ORDERS), lambda one: one == 2),
                    (metric("partition.leader", ">", 1, labels=ORDERS), lambda one: one > 1),
                    ({"not": metric("partition.leader", "<", 3, labels=ORDERS)},
                     lambda one: one == 3)):
                given = forbidding(condition)
                given["topics"]["orders"] = {"assignment": {
                    str(index): [leader, leader % 3 + 1] for index, leader in enumerate(leaders)}}
                first = [f"orders-{index}" for index, one in enumerate(leaders) if is_broken(one)]
                self.assertEqual([each["partition"] for each in first_run(given)["findings"]
                                  if each["kind"] == "property"], first[:1], json.dumps(given))

    def test_the_latency_of_writes_can_be_limited(self):
        slow = metric("produce.ack.latency", ">", "3s")
        first_run(forbidding(slow), code=0)
        self.assertEqual(broken(first_run(forbidding(slow, crash(20)), code=1)), [NAME])

    def test_a_setting_can_be_its_cause(self):
        refused = {"event": "ProduceError", "where": {"error": "NOT_ENOUGH_REPLICAS"}}
        given = forbidding(refused, crash(30, target="broker:[2-3]"))
        self.assertEqual(cause_names(first_run(given, code=1)), {"min.insync.replicas"})

    def test_the_startup_breaks_no_property(self):
        for condition in (metric("brokers.alive", "<", 3),
                          {"not": metric("partition.isr", "==", 3, labels=ORDERS)}):
            first_run(forbidding(condition), code=0)
            first_run(forbidding(condition, crash(20)), code=1)

    def test_the_run_continues_until_a_deadline_is_decided(self):
        given = forbidding(metric("brokers.alive", "==", 3, holds="3m"))
        self.assertEqual(broken(first_run(given, code=1)), [NAME])
        given["run"]["maxSettleExtension"] = "10s"
        self.assertEqual(deciding_notices(first_run(given, code=2)), ["property-undecided"])

    def test_a_property_that_cannot_break_is_no_pass(self):
        for condition in (metric("tiered.uploads", ">", 0),
                          {"event": "LeaderElected", "where": {"group": "billing"}},
                          {"event": "ProcessCrashed", "where": {"topic": "orders"}}):
            run = first_run(forbidding(condition, crash(20)), code=2)
            self.assertIn("input-ignored", deciding_notices(run), condition)

    def test_a_misspelt_value_is_refused(self):
        for event, field, value in (
                ("ProduceError", "error", "NOT_ENOUGH_REPLICA"), ("GroupStable", "group", "biling"),
                ("GroupStateChanged", "state", "empty"), ("LeaderElected", "topic", "order"),
                ("BrokerFenced", "broker", 7), ("OffsetReset", "client", "billing")):
            given = forbidding({"any": [{"event": event, "where": {field: value}}]})
            self.assertIn(str(value), call("run", given, code=65).stderr)

    def test_names_are_unique(self):
        for name in (NAME, "lost-write", ""):
            given = forbidding({"event": "PowerLost"})
            given["expect"]["never"].append({"name": name, "when": {"event": "PowerLost"}})
            self.assertIn("case.json:1:", call("run", given, code=65).stderr)

    def test_allow_and_require_take_its_name(self):
        for key, entry in (("allow", {"violation": NAME, "because": "it is tested"}),
                           ("require", {"violation": NAME})):
            given = forbidding(under_replicated("5s"), crash(30))
            given["expect"][key] = [entry]
            self.assertEqual(broken(first_run(given, code=0)), [NAME])


class Commands(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_in_folder(self, command, given, *arguments, code):
        (self.folder / "case.json").write_text(json.dumps(given))
        return odradek(command, "case.json", *arguments, cwd=self.folder, code=code)

    def test_junit_has_a_case_for_it(self):
        for timeline, code in (([], 0), ([crash(30)], 1)):
            self.run_in_folder("sweep", forbidding(under_replicated("5s"), *timeline), "--seeds", 2,
                               "--report", "junit=junit.xml", code=code)
            [case] = [each for each in ET.parse(self.folder / "junit.xml").iter("testcase")
                      if each.get("name") == NAME]
            self.assertEqual([child.tag for child in case if child.tag != "system-out"],
                             ["failure"] * code)

    def test_explain_and_shrink_find_the_step_that_breaks_it(self):
        given = forbidding(under_replicated("5s"), crash(1, 8, "controller:0"), crash(25, 15),
                           {"at": "12s", "do": "kill-client", "target": "client:shop", "for": "1s"})
        text = self.run_in_folder("explain", given, code=(0, 1)).stdout
        self.assertIn(NAME, text)
        self.assertIn("broker-2", text)
        self.run_in_folder("shrink", given, "--out", "small.json", code=(0, 1))
        small = json.loads((self.folder / "small.json").read_text())
        self.assertEqual(len(small["timeline"]), 1)
        self.assertEqual(broken(first_run(small, code=1)), [NAME])

    def test_assess_gives_its_faults_time_to_break_a_deadline(self):
        for condition, code in ((under_replicated("200s"), 1),
                                (metric("partition.isr", "<", 2, labels=ORDERS), 0)):
            output = self.run_in_folder("assess", forbidding(condition), "--only", "broker-crash",
                                        "--seeds", 2, "--no-remedies", "--format", "json",
                                        code=code)
            [row] = [each for each in json.loads(output.stdout)["rows"]
                     if each["name"] == "broker-crash"]
            self.assertEqual(NAME in (row["explanation"] or ""), code == 1)

    def test_explore_finds_the_fewest_faults_that_break_it(self):
        given = forbidding(metric("partition.isr", "<", 3, labels=ORDERS))
        del given["workloads"]["billing"], given["topics"]["invoices"]
        output = self.run_in_folder("explore", given, "--faults", 1, code=1)
        self.assertIn(NAME, output.stdout)

    def test_explore_does_not_pass_a_property_that_depends_on_the_traffic(self):
        given = forbidding(metric("produce.records.acked", ">", 100_000))
        del given["workloads"]["billing"], given["topics"]["invoices"]
        self.assertIn(NAME, self.run_in_folder("explore", given, "--faults", 1, code=2).stdout)

    def test_a_real_run_refuses_it(self):
        done = call("run", forbidding({"event": "PowerLost"}), "--real", "4.4.0", code=(65, 69))
        self.assertIn("expect.never", done.stderr)


if __name__ == "__main__":
    main()
