"""Lost and duplicated writes that no response reports must appear in the verdict."""
import unittest

from conformance.probe import eventually
from server import Server
from verdict_fixtures import Client, Transactional, VerdictCase, named, scenario
from wire_client import record_batch


class WritesTest(VerdictCase):
    def test_a_reused_sequence_is_a_lost_write_even_if_the_topic_is_deleted(self):
        for deleted, invariant in ((False, "lost-write"), (True, "unseen")):
            with self.subTest(deleted=deleted), Server(scenario()) as server:
                client = Client(server)
                for record in (b"a", b"b", {"key": b"", "value": b"a"}, {"key": b"a"}):
                    self.assertEqual(client.produce(record_batch([record], (7, 0), 0)), 0)
                if deleted:
                    client.delete_topic()
                run = self.finish(server, 1, sent=4, lost=3)
                self.assertEqual(named(run["violations"])[invariant]["count"], 3)
                self.assertIn("test#1", named(run["notices"])["sequence-reused"]["what"])

    def test_reusing_the_sequence_of_an_aborted_batch_is_a_loss(self):
        with Server(scenario()) as server:
            producer = Transactional(Client(server), "rewinds", protocol=1)
            for commit in (False, True):
                producer.sequence = 0
                producer.send()
                self.assertEqual(producer.end(commit), 0)
            run = self.finish(server, 1, sent=2, aborted=1, lost=1)
        self.assertIn("txn-atomic", named(run["violations"]))

    def test_a_retry_may_have_new_timestamps_and_compression(self):
        with Server(scenario()) as server:
            client = Client(server)
            server.step("drop-response", details={"api": "Produce", "disconnect": True})
            self.assertEqual(client.produce(record_batch([b"a", b"b"], (7, 0), 0)), "closed")
            retry = record_batch([b"a", {"value": b"b", "time_delta": 5}], (7, 0), 0, attributes=1)
            self.assertEqual(client.produce(retry), 0)
            run = self.finish(server, sent=2, inLog=2)
        self.assertEqual(list(named(run["notices"])), ["not-checked"])

    def test_a_retry_is_recognized_after_many_batches(self):
        with Server(scenario()) as server:
            client = Client(server)
            for sequence in (*range(45), 40):
                self.assertEqual(client.produce(record_batch([b"a"], (7, 0), sequence)), 0)
            self.finish(server, sent=45, inLog=45)

    def test_probable_losses_and_duplicates_get_a_notice(self):
        with Server(scenario()) as server:
            client = Client(server)
            batch = record_batch([b"a"])
            self.assertEqual(client.produce(batch), 0)
            server.step("drop-response", details={"api": "Produce", "disconnect": True})
            self.assertEqual([client.produce(batch), client.produce(batch)], ["closed", 0])
            self.assertEqual(client.produce(batch, broker=2, acks=0), "closed")
            fields = client.produce_fields(batch)
            fields["topic_data"] *= 2
            client.call(1, "Produce", 11, **fields)
            for attributes in (0, 1):
                self.assertEqual(client.produce(record_batch([b"b"], (7, 0), 0, attributes)), 0)
            notices = named(self.finish(server, sent=7, inLog=5, failed=1, unknown=1)["notices"])
        self.assertRegex(notices["probable-duplicates"]["what"], "offset 1 .* offset 2$")
        self.assertIn("test#3 ", notices["acks-0-dropped"]["what"])
        self.assertIn("test#4 ", notices["batch-replaced"]["what"])
        self.assertIn("retry-not-checked", notices)

    def test_an_unclean_election_loses_only_acknowledged_records(self):
        config = {"unclean.leader.election.enable": True, "replica.lag.time.max.ms": 1000}
        with Server(scenario(config)) as server:
            client = Client(server, replicas=[1, 2])
            server.step("partition", between=["broker:1", "broker:2"])
            self.assertEqual(client.produce(record_batch([b"all"])), 0)
            client.connection(1).send(
                "Produce", 11, **client.produce_fields(record_batch([b"0"] * 2), acks=0))
            unconfirmed = record_batch([b"?"] * 4)
            server.step("drop-response", details={"api": "Produce", "disconnect": True})
            self.assertEqual(client.produce(unconfirmed), "closed")
            server.step("crash", "broker:1")
            for batch in (record_batch([b"next"] * 8), unconfirmed):
                eventually(lambda batch=batch: client.produce(batch, broker=2, acks=1) == 0)
            run = self.finish(server, 1, inLog=12, lost=3, unknown=4)
            self.assert_replay_is_equal(server, run)
        self.assertEqual(set(named(run["violations"])),
                         {"lost-write", "unseen", "inconsistent-offsets"})
        self.assertNotIn("probable-duplicates", named(run["notices"]))

    def test_a_stop_with_requests_in_flight_accounts_for_every_record(self):
        bounds = [{"metric": "consumer.lag", "avg": {"max": 1000}}]
        # If the paused brokers were fenced on a slow machine, acks=0 would lose records.
        config = {"broker.session.timeout.ms": 120000}
        with Server(scenario(config, expect={"metrics": bounds})) as server:
            client = Client(server)
            client.commit(0)
            producer = Transactional(client, "ending")
            producer.send()
            producer.send_offset(1)
            server.step("pause", "brokers")
            for lane, acks in enumerate((0, 1, -1), 1):
                for sequence in range(5):
                    client.connection(1, lane).send("Produce", 11, **client.produce_fields(
                        record_batch([b"a"], (100 + lane, 0), sequence), acks))
            client.connection(producer.broker).send("EndTxn", 5, committed=True,
                                                    **producer.identity())
            server.control("/v1/verdict", {})
            run = self.finish(server, sent=16, lost=0)
            self.assert_replay_is_equal(server, run)
        self.assertEqual(named(run["clients"])["test"]["recordsSent"], 16)

    def test_a_simulated_transformer_reports_that_it_drops_external_keys(self):
        topics = {"in": {"assignment": {"0": [1, 2, 3]}}, "out": {"assignment": {"0": [2, 3, 1]}}}
        workloads = {"app": {"type": "transform", "group": "app", "topics": ["in"], "to": "out",
                             "consumerConfig": {"auto.offset.reset": "earliest"}}}
        with Server(scenario(topics=topics, workloads=workloads)) as server:
            client = Client(server)
            client.topic = "in"
            batch = record_batch([{"key": b"k", "value": b"v"}, {"key": b"gone"}, b"no key"])
            eventually(lambda: client.produce(batch) == 0)
            run = self.finish(server, inLog=6)
        self.assert_exercised(run, "lost-processing", "double-processing")
        self.assertIn("keys-not-copied", named(run["notices"]))

    def test_a_live_upgrade_changes_the_rule_for_reassignments(self):
        with Server(scenario(kafka="4.2", brokers=4)) as server:
            client = Client(server, kafka="4.2")
            server.step("rolling-restart", "controllers", {"kafka": "4.4", "down": "10ms"}, id="up")
            server.control("/v1/wait", {"until": "step-fired", "step": "up"})
            server.step("crash", "broker:2")

            def isr():
                topic, = client.call(1, "Metadata", topics=[{"name": client.topic}])["topics"]
                return set(topic["partitions"][0]["isr_nodes"])
            eventually(lambda: isr() == {1, 3})
            server.step("reassign", details={"partitions": [
                {"topic": client.topic, "partition": 0, "replicas": [1, 2, 4]}]})
            eventually(lambda: isr() == {1, 4})
            self.assert_exercised(self.finish(server), "reassignment-keeps-copies")


if __name__ == "__main__":
    unittest.main()
