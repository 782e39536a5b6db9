"""`drop-request` and `drop-response` apply to every simulated client and every API that it sends.

SEEDS=N repeats the generated cases with N draws each.
"""

import itertools
import json
import os
import random
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "events"))
from modes import CLIENT_MODES, consumer, group_config, producer, small_scenario, step

from launcher import CASE_STRIDE, ROOT, call, first_run, main, odradek, rotating_sample

sys.path.insert(0, str(ROOT / "tools/integrations/python/src"))
from odradek import Simulation

SEEDS = range(int(os.environ.get("SEEDS", "1")))
MODE = CLIENT_MODES[0]
ACTIONS = ["drop-request", "drop-response"]
KNOWN_BUGS = {"cause": "known-kafka-bugs", "because": "they are in Kafka"}
DROPPED = re.compile(r"s  (\S+) +\w+ from \S+\n +-> a fault drops the (\w+) (\w+) from (\S+)")
CLASSIC_APIS = {"JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup"}
# With KRaft, transaction.version 2 replaces them.
OLD_TRANSACTION_APIS = {"AddPartitionsToTxn", "AddOffsetsToTxn"}


def cluster_with(mode, workloads, seconds=6):
    scenario = small_scenario(mode, "drops", 3, seconds)
    del scenario["run"]["maxSettleExtension"]
    scenario["topics"] = {name: {"partitions": 2, "replicationFactor": 3} for name in "ab"}
    return scenario | {"workloads": workloads, "expect": {"allow": [KNOWN_BUGS]}}


def all_clients(mode):
    committed = {"isolation.level": "read_committed"}
    workloads = {
        "shop": producer(mode, "a", {"enable.idempotence": True}),
        "audit": consumer(mode, "audit", ["b"], committed, commit="sync"),
        "biller": {"type": "transform", "group": "biller", "topics": ["a"], "to": "b",
                   "consumerConfig": group_config(mode)},
    }
    scenario = cluster_with(mode, workloads)
    if mode.is_kraft:
        scenario["cluster"]["config"] |= {
            "share.coordinator.state.topic.num.partitions": 1,
            "group.share.min.heartbeat.interval.ms": 400, "group.share.heartbeat.interval.ms": 400}
        workloads["jobs"] = {"type": "share-group", "group": "jobs", "topics": ["a"]}
        scenario["groups"] = {"jobs": {"config": {"share.auto.offset.reset": "earliest"}}}
    return scenario


def sends(mode, api):
    if api in CLASSIC_APIS or api == "ConsumerGroupHeartbeat":
        return (mode.protocol == "classic") == (api in CLASSIC_APIS)
    if api in OLD_TRANSACTION_APIS or api.startswith("Share"):
        return mode.is_kraft == api.startswith("Share")
    return True


def story(scenario, *options, code=0):
    return call("run", scenario, "--story", *options, code=code).stdout


def drops(text):
    """Returns the API, the client and the server of each message that a fault has dropped."""
    return [(api, sender, receiver) if kind == "request" else (api, receiver, sender)
            for receiver, api, kind, sender in DROPPED.findall(text)]


def two_producers(*timeline):
    workloads = {"first": producer(MODE, "a", count=2),
                 "second": producer(MODE, "b", {"client.id": "till"})}
    scenario = cluster_with(MODE, workloads)
    scenario["topics"] = {"a": {"assignment": {"0": [1, 2, 3]}}, "b": {"assignment": {"0": [2, 3]}}}
    return scenario | {"timeline": list(timeline)}


def without_idempotence(action, **parameters):
    config = {"enable.idempotence": False, "max.in.flight.requests.per.connection": 1}
    scenario = cluster_with(MODE, {"shop": producer(MODE, "a", config)})
    return scenario | {"timeline": [step(2, action, api="Produce", **parameters)]}


class Generated(unittest.TestCase):
    def test_every_api_can_be_dropped_and_the_clients_recover(self):
        error = call("run", two_producers(step(2, "drop-request", api="CreateTopics")), code=65)
        apis = re.search(r"send no CreateTopics requests; they send (.*)", error.stderr)[1]
        cases = list(itertools.product(SEEDS, apis.split(", "), ACTIONS))
        for seed, api, action in rotating_sample(cases, CASE_STRIDE):
            draw = random.Random(f"{seed} {api} {action}")
            scenario = all_clients(draw.choice([mode for mode in CLIENT_MODES if sends(mode, api)]))
            if draw.random() < 0.25:
                scenario["cluster"]["brokers"]["machine"] = {"cores": 4}
            scenario["timeline"] = [step(0, action, api=api, disconnect=draw.random() < 0.5)]
            if api in ("LeaveGroup", "ShareAcknowledge"):
                scenario["timeline"].append(step(3, "shutdown", "clients", 1))
            if api == "OffsetForLeaderEpoch":
                scenario["timeline"].append(step(3, "shutdown", "leader:a-0", 1))
            scenario["run"]["seed"] = seed + 1
            with self.subTest(scenario=json.dumps(scenario)):
                [(dropped, client, _)] = drops(story(scenario, "--check-reckoning"))
                self.assertEqual(dropped, api)
                self.assertIn(client.split("[")[0], scenario["workloads"])

    def test_an_idle_fetch_is_dropped_as_without_fast_forwarding(self):
        for mode, seed in itertools.product(CLIENT_MODES, SEEDS):
            draw = random.Random(f"{mode} {seed}")
            scenario = cluster_with(mode, {"audit": consumer(mode, "audit", ["a"])}, 60)
            scenario["timeline"] = [
                step(draw.uniform(8, 12), draw.choice(ACTIONS), api="Fetch", count=2,
                     skip=draw.randint(5, 20), disconnect=draw.random() < 0.5)]
            with self.subTest(scenario=json.dumps(scenario)):
                self.assertEqual([client for _, client, _ in
                                  drops(story(scenario, "--check-reckoning"))], ["audit[0]"] * 2)


class Meaning(unittest.TestCase):
    def test_only_a_lost_response_causes_a_duplicate(self):
        for disconnect in True, False:
            run = first_run(without_idempotence("drop-request", disconnect=disconnect), code=0)
            self.assertEqual(run["records"]["duplicated"], 0)
            # A silent connection fails only after request.timeout.ms.
            self.assertEqual(run["clients"][0]["latencyUs"]["max"] >= 30e6, not disconnect)
            run = first_run(without_idempotence("drop-response", disconnect=disconnect), code=1)
            self.assertGreaterEqual(run["records"]["duplicated"], 1)
            self.assertEqual(run["clients"][0]["latencyUs"]["max"] >= 30e6, not disconnect)

    def test_a_drop_excuses_only_its_own_workload(self):
        def mostly_fails(action, victim, bandwidth):
            impatient = {"request.timeout.ms": 1500, "delivery.timeout.ms": 1500, "linger.ms": 0,
                         "batch.size": 100, "max.in.flight.requests.per.connection": 1}
            first = producer(MODE, "a", impatient, rate="20/s", value={"size": 4000})
            scenario = cluster_with(MODE, {"first": first, "second": producer(MODE, "b")}, 10)
            scenario["network"] = {
                "links": [{"between": ["client:first", "brokers"], "is": {"bandwidth": bandwidth}}]}
            scenario["timeline"] = [{"at": "1s", "do": action, "with": {
                "api": "Produce", "count": 1000, "clientId": victim}}]
            run = first_run(scenario)
            self.assertLess(run["clients"][0]["recordsAcknowledged"], 100)
            return "work-mostly-fails" in [one["name"] for one in run["violations"]]

        for action in ACTIONS:
            with self.subTest(action):
                self.assertFalse(mostly_fails(action, "first", "1GB/s"))
                self.assertTrue(mostly_fails(action, "second", "5KB/s"))

    def test_the_parameters_select_the_messages(self):
        for action, (target, parameters, clients) in itertools.product(
                ACTIONS, (
                    (None, {"topic": "b"}, {"second[0]"}),
                    (None, {"clientId": "till"}, {"second[0]"}),
                    (None, {"clientId": "first"}, {"first[0]", "first[1]"}),
                    (None, {"clientId": "first[1]"}, {"first[1]"}),
                    ("client:first[0]", {}, {"first[0]"}),
                    ("broker:2", {}, {"second[0]"}))):
            fault = step(2, action, target, api="Produce", count=4, **parameters)
            dropped = drops(story(two_producers(fault)))
            self.assertEqual((len(dropped), {client for _, client, _ in dropped}), (4, clients))

    def test_a_fault_that_matches_no_client_is_no_pass(self):
        for fault in (step(2, "drop-request", api="Fetch"),  # Only followers fetch.
                      step(2, "drop-response", api="EndTxn"),
                      step(2, "drop-response", api="Produce", clientId="second"),
                      step(2, "drop-response", api="Produce", skip=1000),
                      step(2, "drop-response", lasting=1, api="Produce", skip=20)):
            notices = first_run(two_producers(fault), code=2)["notices"]
            self.assertEqual([one["name"] for one in notices if one["untried"]],
                             ["step-met-nobody"])


class Commands(unittest.TestCase):
    def test_the_coordinator_commits_although_the_response_is_lost(self):
        till = producer(MODE, "a", {"transactional.id": "till"}, transactions={"records": 2})
        scenario = cluster_with(MODE, {"till": till})
        scenario["expect"] = {"never": [
            {"name": "confirmed", "when": {"event": "TransactionCommitted"}}]}
        for action, commits in ("drop-response", True), ("drop-request", False):
            scenario["timeline"] = [step(0, action, api="EndTxn", disconnect=False)]
            text = story(scenario, "--until", "5s", code=2)
            self.assertEqual("PrepareCommit -> CompleteCommit" in text, commits)
            self.assertNotIn("confirmed", text)

    def test_a_copy_has_its_own_faults(self):
        cluster = Simulation(without_idempotence("drop-response") | {"timeline": []})
        cluster.run_for(2)
        before = cluster.copy()
        cluster.apply({"do": "drop-response", "with": {"api": "Produce", "disconnect": False}})
        armed = cluster.copy()
        cluster.run_for(1)
        silent = cluster.copy()
        before.finish().check()
        runs = [one.finish() for one in (cluster, armed, silent)]
        self.assertEqual(len({run.digest for run in runs}), 1)
        for run in runs:
            with self.assertRaisesRegex(AssertionError, "duplicate"):
                run.check()

    def test_shrink_and_explain_find_the_random_fault_that_fired(self):
        scenario = without_idempotence("drop-response") | {"timeline": []}
        scenario["chaos"] = {"profile": "none", "from": "1s", "swarm": False, "faults": [
            {"do": action, "every": "1s", "for": "500ms", "with": {"api": "Produce"}}
            for action in ACTIONS]}
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "case.json").write_text(json.dumps(scenario))
            odradek("shrink", "case.json", "--out", "small.json", cwd=folder, code=(0, 1))
            small = json.loads(Path(folder, "small.json").read_text())
        self.assertEqual([one["do"] for one in small["timeline"]], ["drop-response"])
        self.assertIn("drop 1 Produce response", call("explain", small, code=(0, 1)).stdout)

    def test_a_run_in_real_time_refuses_it(self):
        done = call("run", without_idempotence("drop-request"), "--real", "4.4.0", code=65)
        self.assertIn("drop-request is not supported with --real in real time", done.stderr)


if __name__ == "__main__":
    main()
