"""Tests the clients that a Simulation's test drives, and the code of their guide."""

import contextlib
import io
import itertools
import json
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import launcher

sys.path.insert(0, str(launcher.ROOT / "tools/integrations/python/src"))
import odradek
from odradek import KafkaError, Simulation, SimulationError, WaitTimeout

os.environ["ODRADEK_PROGRAM"] = launcher.PROGRAM
PAGE = (launcher.ROOT / "tools/manual/guides/clients.md").read_text()
SHOP, SCRIPT = map(json.loads, re.findall(r"```json\n(.*?)```", PAGE, re.S))
EARLIEST = {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False}
FIRST = ("orders", 0)
MEMBERS = {
    "eager": {},
    "cooperative": {
        "partition.assignment.strategy": "org.apache.kafka.clients.consumer."
        "CooperativeStickyAssignor"
    },
    "consumer protocol": {"group.protocol": "consumer"},
}


def values(records):
    return [record.value for record in records]


def fill(cluster, count, partition=0):
    producer = cluster.producer("filler")
    for number in range(count):
        producer.send("orders", str(number), partition=partition)
    producer.flush()


class Base(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def error_of(self, call, *arguments):
        with self.assertRaises(KafkaError) as caught:
            call(*arguments)
        return caught.exception

    def run_file(self, scenario, code):
        Path("file.json").write_text(json.dumps(scenario))
        done = launcher.odradek("run", "file.json", code=code)
        return " ".join((done.stdout + done.stderr).split())


class Guide(Base):
    def test_its_tests_pass(self):
        Path("shop.json").write_text(json.dumps(SHOP))
        names = {}
        exec("\n".join(re.findall(r"```python\n(.*?)```", PAGE, re.S)), names)
        tests = [test for name, test in names.items() if name.startswith("test_")]
        self.assertGreaterEqual(len(tests), 4)
        for test in tests:
            test()

    def test_the_readme_shows_its_output_and_its_fix(self):
        readme = (launcher.ROOT / "README.md").read_text()
        code, shown = re.search(r"```python\n(.*?)```.*?```text\n(.*?)```", readme, re.S).groups()
        fixed = code.replace(', "delivery.timeout.ms": 3000', "")
        for source, expected in (code, shown), (fixed, "first-failure, seed 1: passed"):
            with contextlib.redirect_stdout(io.StringIO()) as output:
                exec(source, {})
            self.assertIn(expected, output.getvalue())

    def test_it_documents_each_method(self):
        page = (launcher.ROOT / "tools/manual/reference/simulation-api.md").read_text()
        for kind in (odradek.Producer, odradek.Consumer, odradek.Future):
            for name in vars(kind):
                self.assertTrue(name.startswith("_") or f"`{name}" in page, name)


class Records(Base):
    def test_bytes_headers_and_partitions_arrive_with_each_codec_and_library(self):
        sent = [
            ("ada", "tea", [("h", "1"), ("h", None)]),
            (b"\xff\x00", b"\x80", [("é", b"\xfe")]),
            (None, "", []),
            ("", None, []),
            ("ada", "x" * 40_000, []),
        ]
        for library, codec in [("java", "none"), ("java", "zstd"), ("librdkafka", "lz4")]:
            with self.subTest(library, codec=codec), Simulation(SHOP) as cluster:
                till = cluster.producer("till", {"compression.type": codec}, library=library)
                futures = [
                    till.send("orders", value, key=key, partition=1, headers=headers)
                    for key, value, headers in sent
                ]
                self.assertEqual([f.get() for f in futures], [("orders", 1, i) for i in range(5)])
                audit = cluster.consumer("audit", EARLIEST, library=library)
                audit.subscribe(["orders"])
                got = []
                while len(got) < len(sent):
                    got += audit.poll(10)
                self.assertEqual(
                    [(r.key_bytes, r.value_bytes) for r in got[:4]],
                    [(b"ada", b"tea"), (b"\xff\x00", b"\x80"), (None, b""), (b"", None)],
                )
                self.assertEqual(got[0].headers, [("h", "1"), ("h", None)])
                self.assertEqual(got[1].headers, [("é", "\udcfe")])
                self.assertEqual([r.id for r in got], [r.id for r in cluster.view.log("orders", 1)])
                self.assertEqual(cluster.view.client("audit[0]").consumed, 5)
                cluster.save("saved.json")

    def test_keys_choose_the_partitions_that_java_chooses(self):
        topics = {"orders": {"partitions": 1000, "replicationFactor": 1}}
        with Simulation({**SHOP, "topics": topics}, settings={"/run/duration": "10s"}) as cluster:
            # Kafka's UtilsTest has these hashes.
            for key, murmur2 in [("21", -973932308), ("foobar", -790332482), ("abc", 479470107)]:
                sent = cluster.producer("till").send("orders", "tea", key=key).get()
                self.assertEqual(sent.partition, (murmur2 & 0x7FFFFFFF) % 1000)

    def test_the_log_is_compacted_split_and_stored_with_the_given_bytes(self):
        config = {
            "cleanup.policy": "compact",
            "segment.ms": 1000,
            "min.cleanable.dirty.ratio": 0.01,
            "max.message.bytes": 3000,
        }
        scenario = {
            **SHOP,
            "topics": {"orders": {"partitions": 1, "replicationFactor": 3, "config": config}},
            "workloads": {"till": {"type": "scripted-producer", "config": {"batch.size": 8000}}},
        }
        with Simulation(scenario, backend="posix", directory="data", sync=False) as cluster:
            till = cluster.producer("till")
            for number in range(12):
                till.send("orders", f"{number:500}", key="ab"[number % 2])
            till.flush()
            error = till.send("orders", "keyless").exception()
            self.assertEqual(error.name, "InvalidRecordException")
            cluster.run_for(5)
            till.send("orders", "last", key="c").get()
            cluster.run_for(40)
            kept = {record.key: record.value.strip() for record in cluster.view.log("orders", 0)}
            self.assertEqual(len(cluster.view.log("orders", 0)), len(kept))
            with self.assertRaisesRegex(SimulationError, 'declare other in "workloads"'):
                cluster.producer("other")

    def test_workloads_and_scripted_clients_read_each_other(self):
        scenario = {
            **SHOP,
            "run": {"duration": "30s"},
            "topics": {**SHOP["topics"], "out": {"partitions": 1, "replicationFactor": 3}},
            "workloads": {
                "shop": {"type": "producer", "topic": "orders", "records": 3,
                         "key": {"gen": "sequence", "cardinality": 2}},
                "biller": {"type": "transform", "group": "b", "topics": ["orders"], "to": "out",
                           "consumerConfig": {"auto.offset.reset": "earliest"}},
            },
        }  # fmt: skip
        with Simulation(scenario) as cluster:
            for number in range(20):
                cluster.producer("till").send("orders", "tea", key=f"key {number}")
            cluster.run_for(10)
            audit = cluster.consumer("audit", {"auto.offset.reset": "earliest"})
            audit.assign([("out", 0)])
            self.assertEqual(len(audit.poll(5)), 23)


class Consumers(Base):
    def test_seek_pause_and_positions(self):
        for group in ({}, {"group.id": "g"}):
            with self.subTest(group), Simulation(SHOP) as cluster:
                fill(cluster, 5)
                audit = cluster.consumer("audit", {**group, "max.poll.records": 2})
                audit.assign([FIRST])
                audit.seek(FIRST, 1)
                audit.pause([FIRST])
                self.assertEqual((audit.poll(1), audit.paused()), ([], [FIRST]))
                audit.resume([FIRST])
                self.assertEqual(values(audit.poll(5)), ["1", "2"])
                self.assertEqual(audit.position(FIRST), 3)
                audit.seek_to_beginning()
                self.assertEqual(values(audit.poll(5)), ["0", "1"])
                audit.seek_to_end([FIRST])
                self.assertEqual(audit.position(FIRST), 5)
                start = cluster.view.now
                self.assertEqual(audit.poll("1500ms"), [])
                self.assertAlmostEqual(cluster.view.now - start, 1.5, places=6)

    def test_commits_and_a_new_instance(self):
        for name, protocol in MEMBERS.items():
            with self.subTest(name), Simulation(SHOP) as cluster:
                fill(cluster, 4)
                audit = cluster.consumer("audit", EARLIEST | protocol)
                self.assertEqual(audit.committed([FIRST, ("missing", 0)]), {})
                audit.subscribe(["orders"])
                self.assertEqual(len(audit.poll(10)), 4)
                audit.commit_sync({})
                self.assertEqual(audit.committed([FIRST]), {})
                audit.commit_async({FIRST: 3})
                audit.close()
                self.assertEqual(self.error_of(audit.poll, 1).name, "IllegalStateException")
                cluster.consumer("audit", EARLIEST | protocol).subscribe(["orders"])
                self.assertEqual(values(audit.poll(10)), ["3"])
                audit.commit_sync()
                self.assertEqual(audit.committed([FIRST]), {FIRST: 4})
                cluster.save("saved.json")

    def test_a_listener_commits_before_the_next_owner_starts(self):
        class Listener:
            def __init__(self, consumer):
                self.consumer, self.calls = consumer, []

            def on_partitions_revoked(self, partitions):
                self.calls.append(("revoked", len(partitions)))
                self.consumer.commit_sync()

            def on_partitions_assigned(self, partitions):
                self.calls.append(("assigned", len(partitions)))

        for name, protocol in MEMBERS.items():
            with self.subTest(name), Simulation(SHOP) as cluster:
                fill(cluster, 2, 0)
                fill(cluster, 2, 1)
                ada, bob = (cluster.consumer(name, EARLIEST | protocol) for name in ("ada", "bob"))
                ada.subscribe(["orders"], listener := Listener(ada))
                self.assertEqual(len(ada.poll(10) + ada.poll(1)), 4)
                bob.subscribe(["orders"])
                polls = [ada.nowait.poll(20), bob.nowait.poll(20)]
                cluster.run_until(lambda view: len(view.assignment("bob[0]")) == 1, 20)
                self.assertEqual([poll.get() for poll in polls], [[], []])
                revoked = ("revoked", 2 if name == "eager" else 1)
                self.assertEqual(listener.calls[:2], [("assigned", 2), revoked])
                cluster.save("saved.json")
                launcher.odradek("run", "saved.json", code=0)

    def test_a_listener_sees_lost_partitions_and_can_throw(self):
        class Listener:
            def on_partitions_lost(self, partitions):
                raise LookupError(partitions)

        for name, protocol in MEMBERS.items():
            with self.subTest(name), Simulation(SHOP) as cluster:
                ada = cluster.consumer("ada", EARLIEST | protocol | {"max.poll.interval.ms": 5000})
                ada.subscribe(["orders"], Listener())
                ada.poll(5)
                cluster.run_for(10)
                with self.assertRaisesRegex(LookupError, "partition=1"):
                    ada.poll(5)
                fill(cluster, 1)
                self.assertEqual(values(ada.poll(10)), ["0"])

    def test_unsubscribe_commits_nothing(self):
        for config, is_manual in itertools.product(MEMBERS.values(), (False, True)):
            with self.subTest(config, manual=is_manual), Simulation(SHOP) as cluster:
                fill(cluster, 2)
                audit = cluster.consumer("audit", EARLIEST | config | {"enable.auto.commit": True})
                audit.assign([FIRST]) if is_manual else audit.subscribe(["orders"])
                self.assertEqual(len(audit.poll(10)), 2)
                before = audit.committed([FIRST])
                cluster.run_for(6)
                audit.unsubscribe()
                cluster.run_for(1)
                self.assertEqual((audit.assignment(), audit.committed([FIRST])), ([], before))

    def test_without_a_reset_policy_poll_throws_until_a_seek(self):
        for group in ({}, {"group.id": "g"}):
            with self.subTest(group), Simulation(SHOP) as cluster:
                fill(cluster, 1)
                audit = cluster.consumer("audit", {**group, "auto.offset.reset": "none"})
                audit.assign([FIRST])
                for call, argument in [(audit.poll, 5), (audit.position, FIRST)] * 2:
                    error = self.error_of(call, argument)
                    self.assertEqual(error.name, "NoOffsetForPartitionException")
                audit.seek(FIRST, 9)
                self.assertEqual(self.error_of(audit.poll, 5).name, "OffsetOutOfRangeException")
                audit.seek(FIRST, 0)
                self.assertEqual(values(audit.poll(5)), ["0"])


class Faults(Base):
    def test_a_commit_that_has_timed_out_must_be_repeated(self):
        with Simulation(SHOP) as cluster:
            till = cluster.producer("till", {"transactional.id": "t", "max.block.ms": 5000})
            till.init_transactions()
            till.begin_transaction()
            till.send("orders", "tea", partition=0).get()
            cluster.apply({"do": "isolate", "target": "client:till", "for": "6s"})
            error = self.error_of(till.commit_transaction)
            self.assertEqual((error.name, error.retriable), ("TimeoutException", True))
            self.assertEqual(self.error_of(till.abort_transaction).name, "IllegalStateException")
            cluster.run_for(10)
            till.commit_transaction()
            cluster.run_for(1)
            self.assertEqual(cluster.view.log("orders", 0)[0].transaction, "committed")
            cluster.save("saved.json")
            launcher.odradek("run", "saved.json", code=0)

    def test_a_killed_client_fails_its_calls_and_restarts(self):
        with Simulation(SHOP) as cluster:
            till = cluster.producer("till", {"linger.ms": 1000})
            lost = till.send("orders", "lost")
            cluster.apply({"do": "kill-client", "target": "client:till"})
            error = lost.exception()
            self.assertEqual((error.name, error.fatal), ("ClientKilled", True))
            self.assertEqual(till.send("orders", "kept").get().offset, 0)

    def test_a_listener_ends_with_its_process(self):
        class Listener:
            def on_partitions_assigned(self, _):
                cluster.apply({"do": "kill-client", "target": "client:audit"})
                cluster.run_for(delay)
                audit.commit_sync()

        for delay in (0, 2):
            with self.subTest(delay), Simulation(SHOP) as cluster:
                audit = cluster.consumer("audit", EARLIEST)
                audit.subscribe(["orders"], Listener())
                self.assertEqual(self.error_of(audit.poll, 10).name, "ClientKilled")

    def test_a_saved_run_repeats_the_creation_of_topics(self):
        for topic, creates in itertools.product(("orders", "new"), (False, True)):
            settings = {"/cluster/config/auto.create.topics.enable": True} if creates else {}
            with self.subTest(topic, creates=creates):
                cluster = Simulation(SHOP, settings=settings)
                till = cluster.producer("till", {"max.block.ms": 2000})
                till.send(topic, "tea").exception()
                for action, details in (("delete", {}), ("create", {"partitions": 2})):
                    if action == "create" or topic == "orders":
                        cluster.apply({"do": f"{action}-topic", "optional": True,
                                       "with": {"topic": topic, **details}})  # fmt: skip
                    cluster.run_for(2)
                self.assertIsNone(till.send(topic, "milk").exception())
                cluster.save("saved.json")
                cluster.finish()

    def test_the_checkers_find_a_lost_write_and_shrinking_removes_calls(self):
        def test(cluster):
            till = cluster.producer("till", {"acks": 1})
            audit = cluster.consumer("audit", EARLIEST)
            audit.assign([("orders", 1)])
            fill(cluster, 3, 1)
            till.send("orders", "early", partition=0).get()
            audit.poll(5)
            cluster.apply({"do": "partition", "for": "20s", "between": [
                "leader:orders-0", ["brokers", "controllers"]]})  # fmt: skip
            till.send("orders", "lost", partition=0).get()
            audit.commit_sync() if cluster.seed == 0 else audit.position(("orders", 1))

        found = odradek.find_counterexample({**SHOP, "run": {"duration": "40s"}}, 1, test)
        self.assertEqual(found.shrunk.records_lost, 1, found.text)
        found.save("found.json")
        launcher.odradek("shrink", "found.json", "-o", "small.json", code=0)
        steps = json.loads(Path("small.json").read_text())["timeline"]
        calls = [step["with"] for step in steps if step["do"] == "call"]
        self.assertLessEqual(len(calls), 2, found.scenario)
        self.assertEqual({call["method"] for call in calls}, {"send"})

    def test_a_counterexample_says_how_to_repeat_it(self):
        def test(cluster):
            sent = []
            cluster.at_end("nothing is sent", lambda view: not sent)
            sent.append(cluster.producer("till", {"acks": 1}).send("orders", "tea").get())

        found = odradek.find_counterexample(SHOP, range(3, 4), test)
        lines = found.text.splitlines()
        self.assertRegex(lines[0], "^VIOLATED: nothing is sent")
        self.assertRegex(lines[-2], "original seed: 3, ")
        self.assertRegex(lines[-1], f"shrunk seed: {found.shrunk.seed}, ")
        self.assertLess(len(lines), 6)
        found.save("found.json")
        self.assertIn("rerun its test with the original scenario and seed",
                      " ".join(launcher.odradek("run", "found.json", code=2).stdout.split()))
        saved = Simulation("found.json")
        with self.assertRaisesRegex(SimulationError, "already has the scripted calls of till"):
            test(saved)
        saved.finish()
        original = Simulation(SHOP, seed=found.original.seed)
        test(original)
        self.assertEqual(original.finish().outcome, "violated")


class Verdicts(Base):
    def test_an_error_that_the_test_ignores_is_no_pass(self):
        for reads in (False, True):
            cluster = Simulation(SHOP)
            till = cluster.producer("till", {"max.request.size": 1000})
            till.send("orders", "tea")
            sent = till.send("orders", "x" * 2000)
            if reads:
                self.assertEqual(sent.exception().name, "RecordTooLargeException")
            cluster.save("saved.json")
            run = cluster.finish()
            self.assertEqual(run.outcome, "held" if reads else "inconclusive", run.text)
            self.assertEqual("RecordTooLargeException" in run.text, not reads)
            launcher.odradek("run", "saved.json", code=0 if reads else 2)

    def test_a_script_states_its_errors(self):
        self.run_file(SCRIPT, 0)
        for step, fields, text in [
            (1, {"method": "begin-transaction"}, "failed with IllegalStateException"),
            (1, {"method": "begin-transaction", "error": "X"}, "but its step expects X"),
            (1, {"method": "flush", "error": "X"}, "succeeded, but its step expects X"),
            (4, {"method": "end-listener"}, "no rebalance invoked the listener"),
        ]:
            changed = json.loads(json.dumps(SCRIPT))
            changed["timeline"][step]["with"] = fields
            self.assertIn(text, self.run_file(changed, 2))

    def test_the_commands_explain_a_consumer_between_two_polls_or_refuse_it(self):
        with Simulation(SHOP, settings={"/run/duration": "40s"}) as cluster:
            audit = cluster.consumer("audit", EARLIEST)
            audit.subscribe(["orders"])
            audit.poll(5)
            fill(cluster, 2)
            cluster.run_for(5)
            audit.poll(5)
            fill(cluster, 1, 1)  # It stays unread.
            cluster.save("saved.json")
        launcher.odradek("run", "saved.json", code=0)
        self.assertIn("scripted client", launcher.odradek("assess", "saved.json", code=64).stderr)

    def test_a_commit_past_unread_records_is_a_violation(self):
        cluster = Simulation(SHOP)
        fill(cluster, 5)
        audit = cluster.consumer("audit", EARLIEST | {"max.poll.records": 2})
        audit.subscribe(["orders"])
        audit.poll(10)
        audit.commit_sync({FIRST: 4})
        self.assertIn("early-commit", [violation.name for violation in cluster.finish().violations])

    def test_mistakes_in_the_test_have_a_remedy(self):
        with Simulation(SHOP, settings={"/run/duration": "20s"}) as cluster:
            fill(cluster, 1)
            audit = cluster.consumer("audit", EARLIEST)
            for call, text in [
                (lambda: cluster.producer("x", {"akcs": 1}), 'did you mean "acks"'),
                (lambda: cluster.producer("a/b"), "invalid workload name"),
                (lambda: cluster.producer("audit"), "not a single scripted producer"),
                (lambda: cluster.consumer("audit", {}), "another configuration"),
                (lambda: audit.commit_sync({FIRST: -1}), "commit_sync: "),
                (lambda: audit.poll("soon"), "poll: "),
            ]:
                with self.assertRaisesRegex(SimulationError, text):
                    call()
            audit.assign([("orders", 1)])
            with self.assertRaisesRegex(WaitTimeout, "run.duration"):
                audit.poll(30)


class Copies(Base):
    def test_a_copy_has_its_own_clients_futures_and_listeners(self):
        class Listener:
            def __init__(self, consumer):
                self.consumer = consumer

            def on_partitions_assigned(self, _):
                self.consumer.seek(FIRST, 1)

        with Simulation(SHOP) as cluster:
            fill(cluster, 2)
            audit = cluster.consumer("audit", EARLIEST)
            audit.subscribe(["orders"], Listener(audit))
            poll = audit.nowait.poll(10)
            now = cluster.view.now
            other, its_poll = cluster.copy_with(poll)
            with other:
                self.assertEqual(values(its_poll.get()), ["1"])
                other.producer("filler").send("orders", "other", partition=0)
                self.assertEqual(values(other.consumer("audit").poll(5)), ["other"])
            self.assertEqual((cluster.view.now, poll.done()), (now, False))
            self.assertEqual(values(poll.get() + audit.poll(1)), ["1"])

    def test_a_further_client_leaves_the_past_and_its_violations_unchanged(self):
        examples = ["chaos/three-brokers", "zookeeper/chaos", "tiered/tiered-chaos"]
        quota = {"/quotas": [{"clientId": "a", "config": {"producer_byte_rate": 1000}}]}
        for seed, example in enumerate(examples):
            with self.subTest(example, seed=seed):
                path = launcher.ROOT / f"scenarios/{example}.json"
                cluster = Simulation(path, seed, settings=None if "zoo" in example else quota)
                cluster.always("early", lambda view: view.now < 1)
                cluster.run_for(20 + 2 * seed)
                topic = cluster.view.partitions()[0].topic
                before = cluster.view.history(), cluster.view.log(topic, 0), cluster.view.groups()
                cluster.consumer("z", {"group.id": "late"}).subscribe([topic])
                cluster.producer("a", {"transactional.id": "late"})
                after = cluster.view.history(), cluster.view.log(topic, 0), cluster.view.groups()
                self.assertEqual(before, after)
                self.assertIn("early", [one.name for one in cluster.finish().violations])


if __name__ == "__main__":
    launcher.main()
