"""Failures with one symptom are told apart by the race, setting or bug behind them."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import cause_names, causes, healthy
from launcher import ROOT, call_json, first_run, main

RACE = "restart-during-controller-failover"
ELR = "eligible.leader.replicas.version"


def step(at, action, target, seconds):
    return {"at": f"{at}s", "do": action, "target": target, "for": f"{seconds}s"}


def allowing(given, *names):
    return given | {"expect": {"allow": [{"cause": name, "because": "test"} for name in names]}}


def one_partition(*timeline):
    given = healthy(timeline=timeline)
    del given["workloads"]["billing"]
    given["topics"] = {"orders": {"assignment": {"0": [1, 2, 3]}}}
    return given


class ControllerFailover(unittest.TestCase):
    def setUp(self):
        self.given = json.loads((ROOT / f"tests/real/differences/{RACE}.json").read_text())

    def test_the_race_has_its_own_cause_and_the_general_ones_accept_it(self):
        for fault, stop in ("power-loss", "7s"), ("power-loss", "30s"), ("disk-wipe", "30s"):
            with self.subTest(fault, stop=stop):
                self.given["timeline"][0]["do"] = fault
                self.given["workloads"]["shop"]["stop"] = stop
                self.assertEqual(cause_names(first_run(allowing(self.given, RACE), code=0)), {RACE})
                first_run(allowing(self.given, "known-kafka-bugs"), code=1)
                for bug in "same-epoch-again", "known-kafka-bugs":
                    first_run(allowing(self.given, "data-lost-on-disk", bug), code=0)

    def test_the_loss_of_all_replicas_is_no_race(self):
        # A dead broker stays registered until its session expires.
        for seed, (delay, seconds) in enumerate(((0, 1), (0, 15), (4, 1), (4, 15), (9, 9)), 1):
            self.given["timeline"] = [step(8, "power-loss", "controller:active", 2),
                                      step(8 + delay, "power-loss", "brokers", seconds)]
            run = first_run(allowing(self.given, RACE), "--seed", seed, code=1)
            self.assertNotIn(RACE, cause_names(run))


class EligibleLeaderReplicas(unittest.TestCase):
    def test_the_feature_is_blamed_only_if_it_prevents_the_loss(self):
        last = one_partition(step(14, "shutdown", "broker:[2-3]", 10),
                             step(18, "power-loss", "broker:1", 2))
        everyone = one_partition(step(14, "power-loss", "brokers", 2))
        for key, level in (ELR, 0), ("metadata.version", "3.9-IV0"):
            with self.subTest(key):
                last["cluster"]["features"] = everyone["cluster"]["features"] = {key: level}
                run = first_run(allowing(last, "data-lost-on-disk"), code=1)
                self.assertEqual({(each["category"], key in each["settings"])
                                  for each in causes(run)}, {("setting", True)})
                first_run(allowing(last, "elr-disabled"), code=0)
                self.assertEqual(cause_names(first_run(everyone)), {"data-lost-on-disk"})


class FailedWork(unittest.TestCase):
    def causes_of_failed_work(self, given, code):
        return [each.get("cause", {}).get("name")
                for each in first_run(given, code=code)["violations"]
                if each["name"] == "work-mostly-fails"]

    def test_a_bug_that_blocks_the_isr_explains_failed_sends(self):
        given = json.loads((ROOT / "scenarios/zookeeper/written-and-not-heard.json").read_text())
        del given["protocol"], given["exhibit"]
        given["run"] |= {"duration": "200s", "maxSettleExtension": "0s"}
        given["topics"]["orders"]["config"]["min.insync.replicas"] = 2
        given["workloads"]["payments"] |= {"rate": "1/s", "config": {
            "delivery.timeout.ms": 3000, "request.timeout.ms": 2000}}
        self.assertEqual(self.causes_of_failed_work(allowing(given, "known-kafka-bugs"), 0),
                         ["written-isr-recognized"])

    def test_an_offline_partition_explains_only_timeouts(self):
        cause = "leader-moved-away"
        given = json.loads((ROOT / f"scenarios/zookeeper/{cause}.json").read_text())
        given["timeline"][3]["with"]["partitions"][0]["replicas"] = given.pop("exhibit")["value"]
        given["expect"]["allow"] += [{"cause": cause, "because": "test"},
                                     {"violation": "step-unfinished", "because": "no leader"}]
        given["run"] |= {"duration": "400s", "maxSettleExtension": "0s"}
        payments = given["workloads"]["payments"]
        payments |= {"rate": "1/s", "config": {
            "delivery.timeout.ms": 3000, "request.timeout.ms": 2000}}
        self.assertEqual(self.causes_of_failed_work(given, 0), [cause])
        payments["value"] = {"size": {"dist": "uniform", "min": 50, "max": 900}}
        payments["config"]["max.request.size"] = 600
        (found,) = self.causes_of_failed_work(given, 1)
        self.assertNotEqual(found, cause)


class LostMetadata(unittest.TestCase):
    def check_election(self, version, quorum, down, seeds, cause):
        """A lagging voter and an emptied one return together, and can reuse an epoch."""
        given = {"version": 1, "name": "case",
                 "run": {"kafka": version, "duration": "100s", "maxSettleExtension": "0s"},
                 "cluster": {"brokers": {"count": 3, "racks": list("abc")}, **quorum},
                 "topics": {"orders": {"replicationFactor": 3}},
                 "timeline": [step(15, "power-loss", "rack:c", down),
                              step(down + 7, "disk-wipe", "rack:a", 8)]}
        result = call_json("run", allowing(given, cause), "--seeds", seeds, code=0)[1]
        self.assertIn({cause}, map(cause_names, result["variants"][0]["runs"]))

    def test_kraft_nodes_survive_contradicting_records(self):
        self.check_election("4.4", {"controllers": {"count": 3, "racks": list("abc")}}, 25, 40,
                            "metadata-quorum-data-lost")

    def test_a_lagging_zookeeper_leader_has_a_cause(self):
        quorum = {"controllers": {"mode": "zookeeper"}, "zookeeper": {"racks": list("abc")}}
        self.check_election("3.9", quorum, 43, 3, "zookeeper-data-lost")


class LateShareDeletion(unittest.TestCase):
    def test_it_explains_failed_acknowledgements(self):
        run = first_run("share-late-deletion", "--set", "/chaos/profile=heavy", code=1)
        self.assertEqual([(one["name"], one["cause"]["name"]) for one in run["violations"]],
                         [("work-mostly-fails", "share-late-deletion")])


if __name__ == "__main__":
    main()
