"""Checks the view of the clients' work against the logs and coordinators of random pipelines."""

import collections
import contextlib
import itertools
import os
import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import launcher

sys.path.insert(0, str(launcher.ROOT / "tools/integrations/python/src"))
import odradek
from odradek import Simulation

os.environ["ODRADEK_PROGRAM"] = launcher.PROGRAM
SEEDS = range(1, int(os.environ.get("VIEW_SEEDS", "9")) + 1)
MEMBERS = ["copier[0]", "copier[1]"]
HISTORY_KINDS = {"sent", "acknowledged", "failed", "unknown", "consumed", "offset-committed",
                 "transaction-begun", "transaction-committed", "transaction-aborted",
                 "transaction-unknown"}


def pipeline(seed):
    """Each input has its own key, which its outputs inherit."""
    chance = random.Random(seed)
    pattern = ("exactly-once", "at-least-once", "exactly-once", "at-most-once")[seed % 4]
    config = {"auto.offset.reset": "earliest", "isolation.level": "read_committed",
              "max.poll.records": chance.choice([1, 3, 500])}
    config |= chance.choice([{"group.protocol": "consumer"}, {"session.timeout.ms": 6000}])
    work = chance.choice([{}, {"processing": "30ms"}, {"processingPerRecord": "10ms"}])
    faults = [("kill-client", "client:copier[0]"), ("kill-client", "client:copier[1]"),
              ("crash", "coordinator:copiers"), ("crash", "leader:out-0"),
              ("pause", "client:copier[0]")]
    return {
        "version": 1, "name": "pipeline", "run": {"kafka": "4.4", "duration": "25s"},
        "cluster": {"controllers": {"count": 1}, "brokers": {"count": 3}, "config": {
            "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}},
        "topics": {name: {"partitions": 2, "replicationFactor": 3} for name in ("in", "out")},
        "workloads": {
            "source": {"type": "producer", "topic": "in", "rate": "10/s",
                       "key": {"gen": "sequence", "cardinality": 1000},
                       "config": {"linger.ms": chance.choice([0, 700])}},
            "copier": {"type": "transform", "group": "copiers", "members": 2, "topics": ["in"],
                       "to": "out", "pattern": pattern, "consumerConfig": config, **work,
                       **({"abort": 0.2} if pattern == "exactly-once" else {})},
            "audit": {"type": "consumer-group", "group": "audit", "topics": ["in"],
                      "config": config, **work},
            "tail": {"type": "reader", "topics": ["in"], "config": {
                "auto.offset.reset": "earliest"}}},
        "timeline": [{"at": f"{chance.uniform(8, 20):.3f}s", "do": action, "target": target,
                      "for": f"{chance.uniform(0.5, 8):.3f}s"}
                     for action, target in chance.sample(faults, 2)]}


def records(view, topic):
    return {(f"{topic}-{index}", record.offset): record
            for index in range(2) for record in view.log(topic, index)}


class Pipelines(unittest.TestCase):
    def check_processed(self, view, inputs):
        polled = collections.Counter((one.client, one.partition, one.offset)
                                     for one in view.history() if one.kind == "consumed")
        done = collections.Counter((one.client, one.partition, one.offset)
                                   for one in view.processed())
        self.assertLessEqual(done, polled)
        for one in view.processed():
            record = inputs[one.partition, one.offset]
            self.assertEqual((one.kind, one.record, one.key), ("processed", record.id, record.key))
        for client, group in ("audit[0]", "audit"), ("tail[0]", ""):
            self.assertEqual({(one.partition, one.offset, one.group)
                              for one in view.processed() if one.client == client},
                             {(*place, group) for place in inputs})

    def check_inputs(self, view, inputs, is_exact):
        made = collections.Counter()
        for output in records(view, "out").values():
            source = view.input_of(output.id)
            self.assertEqual((source.record, source.key, source.client),
                             (inputs[source.partition, source.offset].id, output.key,
                              output.id.partition("#")[0]))
            made[source.record] += output.transaction != "aborted"
        self.assertGreater(len(made), 100)
        self.assertIsNone(view.input_of(next(iter(inputs.values())).id))
        if is_exact:
            self.assertEqual(+made, collections.Counter(one.id for one in inputs.values()))

    def check_offsets(self, view):
        pending, last = {}, {}
        for one in view.transactional_offsets():
            self.assertEqual(one.group, "copiers")
            if one.kind == "offset-sent":
                self.assertNotIn((one.client, one.partition), pending)
                pending[one.client, one.partition] = one.offset
                continue
            self.assertEqual(pending.pop((one.client, one.partition)), one.offset)
            if one.kind == "offset-committed":
                last[one.partition] = {one.offset}
            elif one.kind == "offset-unknown":
                last.setdefault(one.partition, set()).add(one.offset)
        self.assertEqual(pending, {})
        for partition, offset in view.group("copiers").offsets.items():
            self.assertIn(offset, last[partition])
        self.assertIn("offset-aborted", {one.kind for one in view.transactional_offsets()})

    def test_the_view_agrees_with_the_logs_and_the_coordinator(self):
        for seed in launcher.rotating_sample(SEEDS, launcher.CASE_STRIDE):
            scenario = pipeline(seed)
            with self.subTest(seed=seed):
                cluster = Simulation(scenario, seed)
                cluster.finish()
                view, inputs = cluster.view, records(cluster.view, "in")
                is_exact = "abort" in scenario["workloads"]["copier"]
                self.check_processed(view, inputs)
                self.check_inputs(view, inputs, is_exact)
                if is_exact:
                    self.check_offsets(view)
                else:
                    self.assertEqual(view.transactional_offsets(), [])
                self.assertLessEqual({one.kind for one in view.history()}, HISTORY_KINDS)

    def test_a_condition_stops_at_the_event_that_changes_what_it_reads(self):
        readings = [lambda view: view.processed(), lambda view: view.transactional_offsets(),
                    lambda view: view.input_of("copier[1]#3"),
                    lambda view: [view.assignment(member) for member in MEMBERS]]
        for seed, read in itertools.product((2, 4), readings):
            cluster = Simulation(pipeline(seed), seed)
            cluster.run_for(1)
            changes = 0
            with self.subTest(seed=seed), contextlib.suppress(odradek.WaitTimeout):
                while changes < 3:
                    before, other = read(cluster.view), cluster.copy()
                    cluster.run_until(lambda view, read=read, old=before: read(view) != old, 30)
                    other.run_for(f"{round((cluster.view.now - other.view.now) * 1e9) - 1}ns")
                    self.assertEqual(read(other.view), before)
                    changes += 1
            self.assertGreater(changes, 0)


class Assignments(unittest.TestCase):
    def test_a_client_has_its_own_opinion(self):
        for protocol in ("classic", "consumer"):
            scenario = pipeline(1) | {"timeline": []}
            scenario["run"]["duration"] = "90s"
            scenario["workloads"]["copier"]["consumerConfig"] = {"group.protocol": protocol}
            cluster = Simulation(scenario)
            view = cluster.view
            self.assertEqual(view.assignment(MEMBERS[0]), [])
            cluster.run_for(20)
            first, second = map(view.assignment, MEMBERS)
            self.assertEqual(sorted([first, second]),
                             sorted(member.partitions for member in view.group("copiers").members))
            self.assertEqual((view.assignment("tail[0]"), view.assignment("source[0]")),
                             (["in-0", "in-1"], []))
            cluster.apply({"do": "pause", "target": "client:copier[0]"})
            cluster.run_until(lambda view: len(view.assignment(MEMBERS[1])) == 2, 65)
            self.assertEqual((view.assignment(MEMBERS[0]), len(first)), (first, 1))
            cluster.apply({"do": "kill-client", "target": "client:copier[1]"})
            self.assertEqual(view.assignment(MEMBERS[1]), [])


class Arguments(unittest.TestCase):
    def test_a_record_has_its_headers_and_is_still_hashable(self):
        scenario = pipeline(1)
        scenario["workloads"]["source"]["template"] = {
            "key": "{key}", "value": "v", "headers": {"from": "{sender}", "n": "{number}"}}
        cluster = Simulation(scenario)
        cluster.run_for(5)
        found = set(records(cluster.view, "in").values())
        self.assertGreater(len(found), 10)
        for record in found:
            self.assertEqual(record.headers, tuple(zip(("from", "n"), record.id.split("#"))))

    def test_wrong_names_are_errors(self):
        view = Simulation(pipeline(1)).view
        self.assertIsNone(view.input_of(""))
        for call, argument, message in [
            (view.assignment, "copier", "unknown client"), (view.input_of, "copier[7]#1", "client"),
            *((view.input_of, text, "not a record ID")
              for text in ("12", "copier[0]", "copier[0]#", "copier[0]#-1", "copier[0]#1x"))]:
            with self.subTest(argument), self.assertRaisesRegex(odradek.SimulationError, message):
                call(argument)


if __name__ == "__main__":
    launcher.main()
