"""The checkers catch violations on the records of external clients, and accept legal behaviour."""
import unittest

from conformance.probe import eventually
from server import Server
from verdict_fixtures import Client, Transactional, VerdictCase, named, scenario
from wire_client import Connection, record_batch


class VerdictTest(VerdictCase):
    def test_a_run_without_clients_passes_and_lists_its_limits(self):
        with Server() as server:
            run = self.finish(server, sent=0)
        self.assertEqual([named(run["laws"])[name]["external"]
                          for name in ("lost-write", "duplicate", "lost-processing")],
                         ["checked", "partlyChecked", "notChecked"])
        self.assertIn("not-checked", named(run["notices"]))

    def test_records_lost_with_acks_1_are_named(self):
        with Server(scenario()) as server:
            client = Client(server)
            self.assertEqual(client.produce(record_batch([b"kept"])), 0)
            server.step("partition", between=["broker:1", ["broker:2", "broker:3"]])
            self.assertEqual(client.produce(record_batch([b"lost"] * 3), acks=1), 0)
            self.assertEqual(client.produce(record_batch([{"key": b"k\n\xff"}]), acks=1), 0)
            server.step("crash", "broker:1")
            eventually(lambda: client.produce(record_batch([b"next"] * 4), broker=2, acks=1) == 0)
            violation = named(self.finish(server, 1, lost=4)["violations"])["lost-write"]
        self.assertEqual(violation["count"], 4)
        self.assertEqual([tuple(one.values()) for one in violation["missingRecords"]], [
            ("test#1", 1, None), ("test#2", 2, None), ("test#3", 3, None),
            ("test#4", 4, "k\\n\ufffd")])
        self.assertRegex(violation["what"], rf"test#1\.\.3 .*acks=1.* {client.topic}-0 offset 1")

    def test_a_refused_batch_that_is_not_counted_has_a_notice(self):
        batch = record_batch([b"a"])
        for options in ({"batch": batch[:-1] + b"x"}, {"batch": batch, "partition": 7}):
            with self.subTest(options), Server(scenario()) as server:
                self.assertNotEqual(Client(server).produce(**options), 0)
                run = self.finish(server, sent=0)
                self.assertIn("records-not-counted", named(run["notices"]))

    def test_a_fetch_that_waits_for_its_minimum_size_explains_the_delay(self):
        with Server(scenario()) as server:
            client = Client(server)
            self.assertEqual(client.produce(record_batch([b"first"])), 0)
            self.assertTrue(client.fetch())
            self.assertEqual(client.produce(record_batch([b"second"])), 0)
            position = {"partition": 0, "fetch_offset": 1, "partition_max_bytes": 1 << 20}
            client.call(1, "Fetch", 12, replica_id=-1, min_bytes=100_000, max_wait_ms=3000,
                        topics=[{"topic": client.topic, "partitions": [position]}])
            run = self.finish(server, sent=2)
        parts = [part for one in run["delays"] for part in one["longest"]["parts"]]
        self.assertEqual(max(parts, key=lambda part: part["ns"])["kind"], "fetch")

    def test_a_lost_response_is_unknown_until_a_retry_succeeds(self):
        bounds = [{"metric": "produce.records.acked", "total": {"min": 2, "max": 2}}]
        with Server(scenario(expect={"metrics": bounds})) as server:
            client = Client(server)
            batches = [record_batch([b"a", b"b"], (7, 0), 0), record_batch([b"c"], (7, 0), 2)]
            for batch in batches:
                server.step("drop-response", details={"api": "Produce", "disconnect": True})
                self.assertEqual(client.produce(batch), "closed")
            self.assertEqual(client.produce(batches[0]), 0)
            row = named(self.finish(server, sent=3, inLog=3, duplicated=0)["clients"])["test"]
        self.assertEqual((row["recordsAcknowledged"], row["recordsUnknown"]), (2, 1))

    def test_a_retry_that_the_broker_appends_again_is_a_duplicate(self):
        config = {"log.retention.ms": 100, "log.retention.check.interval.ms": 100,
                  "log.initial.task.delay.ms": 0}
        with Server(scenario(config, protocol={"producers-outlive-records": "off"})) as server:
            client = Client(server)
            fields = client.produce_fields(record_batch([b"a"], (7, 0), 0))
            eventually(lambda: client.call(1, "Produce", 11, **fields)["responses"][0][
                "partition_responses"][0]["base_offset"] > 0)
            self.assertIn("duplicate", named(self.finish(server, 1, sent=1)["violations"]))

    def test_a_fetch_of_an_open_transaction_is_caught(self):
        with Server(scenario(protocol={"last-stable-offset-exclusive": "off"})) as server:
            client = Client(server)
            client.produce(record_batch([b"a"]))
            Transactional(client, "open").send()
            self.assertEqual(len(client.fetch(isolation=1)), 2)
            self.assertIn("precommitted-read", named(self.finish(server, 1)["violations"]))

    def test_a_power_loss_breaks_a_transaction_and_loses_a_commit(self):
        # With ELR, the election after the power loss is unclean, which excuses the lost commit.
        with Server(scenario(kafka="4.0")) as server:
            client = Client(server, kafka="4.0")
            producer = Transactional(client, "lost")
            producer.send()
            self.assertEqual(producer.end(True), 0)
            client.commit(1)
            server.step("power-loss", "brokers", {"powerLoss": "lose-unsynced"})
            self.assertLessEqual({"txn-atomic", "committed-offset-monotonic"},
                                 set(named(self.finish(server, 1, lost=1)["violations"])))

    def test_equal_bytes_repeated_fetches_and_arbitrary_commits_are_legal(self):
        with Server(scenario()) as server:
            client = Client(server, replicas=[1])
            batch = record_batch([b"a"], sequence=0)
            self.assertEqual([client.produce(batch) for _ in range(3)], [0, 0, 0])
            self.assertEqual([len(client.fetch(offset)) for offset in (0, 2, 0)], [3, 1, 3])
            for offset in (2**63 - 1, -7, 3, 1):
                client.commit(offset)
            run = self.finish(server, sent=3, inLog=3, duplicated=0)
            self.assert_history_is_valid(server)
        self.assertEqual(named(run["clients"])["test"]["recordsFetched"], 7)
        self.assert_exercised(run, "committed-offset-monotonic", "int-poll-skip", "phantom-read")

    def test_wrong_sequences_and_partitions_are_not_violations(self):
        with Server(scenario()) as server:
            client = Client(server)
            first, second, gap = (record_batch([b"a"], (7, 0), number) for number in (0, 1, 9))
            self.assertEqual([client.produce(batch) for batch in (first, gap, second)], [0, 45, 0])
            for partition in (-1, 2**31 - 1):
                self.assertEqual(client.produce(first, partition=partition), 3)
            without_id = record_batch([b"a"], (8, 0), 0, attributes=0x10)
            self.assertEqual(client.produce(without_id), 53)
            self.finish(server, sent=4, inLog=2, failed=2)

    def test_deleted_records_and_recreated_topics_are_accounted_for(self):
        with Server(scenario()) as server:
            client = Client(server)
            batch = record_batch([b"a"] * 4, (7, 0), 0)
            self.assertEqual(client.produce(batch), 0)
            client.commit(4)
            client.delete_topic()
            client.create_topic("orders")
            self.assertEqual(client.produce(batch), 0)
            client.call(1, "DeleteRecords", timeout_ms=30000, topics=[
                {"name": client.topic, "partitions": [{"partition_index": 0, "offset": 3}]}])
            run = self.finish(server, sent=8, removedByOperator=7, inLog=1)
        self.assert_exercised(run, "deleted-stays-deleted", "log-start-asked")

    def test_interleaved_fenced_and_abandoned_transactions_pass(self):
        expect = {"final": ["no-hanging-transactions"]}
        with Server(scenario(settle="60s", expect=expect)) as server:
            client = Client(server)
            producers = [Transactional(client, f"v{protocol}", protocol) for protocol in (1, 2)]
            for offset, commit in ((5, True), (9, False)):
                for producer in producers:
                    producer.send()
                    producer.send_offset(offset)
                self.assertEqual([producer.end(commit) for producer in producers], [0, 0])
            for zombie in producers:
                zombie.send()
                Transactional(client, zombie.name, zombie.protocol).send()
                self.assertNotEqual(zombie.end(True), 0)
            self.assertTrue(client.fetch(isolation=1))
            run = self.finish(server, sent=8, inLog=2, aborted=4, unknown=2)
            self.assert_history_is_valid(server)
        self.assert_exercised(run, "txn-atomic", "G1a", "precommitted-read", "zombie-never-commits",
                              "hanging-transaction", "epochs-not-wasted")

    def test_continuing_after_a_lost_commit_response_is_reported_as_not_checked(self):
        with Server(scenario()) as server:
            client = Client(server)
            producer = Transactional(client, "impatient", protocol=1)
            producer.send()
            server.step("drop-response", details={"api": "EndTxn", "disconnect": True})
            client.call(producer.broker, "EndTxn", 3, committed=True, **producer.identity())
            producer.send()
            self.assertEqual(producer.end(False), 0)
            run = self.finish(server, inLog=1, aborted=1)
        self.assertIn("transactions-not-checked", named(run["notices"]))

    def test_a_member_may_vanish_during_a_rebalance(self):
        config = {"group.initial.rebalance.delay.ms": 0}
        with Server(scenario(config, settle="60s")) as server:
            client = Client(server)
            joined = client.call(client.coordinator("billing"), "JoinGroup", 3, group_id="billing",
                                 session_timeout_ms=600000, rebalance_timeout_ms=600000,
                                 protocol_type="custom", protocols=[{"name": "any"}])
            self.assertEqual(joined["error_code"], 0)
            self.assertTrue(named(self.finish(server)["groups"])["billing"]["external"])

    def test_client_ids_become_distinct_safe_names(self):
        with Server(scenario()) as server:
            fields = Client(server).produce_fields(record_batch([b"a"]))
            for client_id in ('<b>"\x1b', "_b___", "<b>  ", "admin", "a" * 70 + "z", ""):
                connection = Connection(server.brokers[1], client_id)
                connection.call("Produce", 11, **fields)
                connection.close()
            rows = self.finish(server, inLog=6)["clients"]
            self.assert_history_is_valid(server)
        self.assertEqual([row["recordsSent"] for row in rows], [1] * 6)
        self.assertRegex(" ".join(named(rows)), r"^external\[0\] _b___ _b___@external\[0\] "
                         r"_b___@external\[0\]~\d+ a{30}\.\.\.a{29}z admin@external\[0\]$")


if __name__ == "__main__":
    unittest.main()
