"""The verdict on the committed offsets and the assignments of external consumers."""
import unittest

from conformance.probe import eventually
from server import Server
from verdict_fixtures import Client, Transactional, VerdictCase, named, scenario


class Member:
    """It uses the KIP-848 protocol."""

    def __init__(self, client, name, topic):
        self.client, self.name, self.epoch, self.assigned = client, name, 0, []
        self.heartbeat(subscribed_topic_names=[topic], rebalance_timeout_ms=600000,
                       topic_partitions=[])

    def heartbeat(self, **fields):
        """Returns the number of assigned partitions."""
        response = self.client.call(
            self.client.coordinator("billing"), "ConsumerGroupHeartbeat", group_id="billing",
            member_id=self.name, member_epoch=self.epoch, **fields)
        assert response["error_code"] == 0, response
        self.epoch = response["member_epoch"]
        if response["assignment"]:
            self.assigned = response["assignment"]["topic_partitions"]
        return sum(len(topic["partitions"]) for topic in self.assigned)


class GroupsTest(VerdictCase):
    def test_a_partition_that_is_assigned_before_its_revocation_is_caught(self):
        with Server(scenario(protocol={"released-before-assigned": "off"})) as server:
            client = Client(server)
            topic, _ = client.create_topic("two", [[1], [2]])
            eventually(Member(client, "a", topic).heartbeat)
            eventually(Member(client, "b", topic).heartbeat)
            violation, = self.finish(server, 1)["violations"]
        self.assertEqual(violation["name"], "group-single-owner")

    def test_a_partition_may_move_after_a_revocation_or_a_removal(self):
        with Server(scenario()) as server:
            client = Client(server)
            topic, _ = client.create_topic("two", [[1], [2]])
            first, second = (Member(client, name, topic) for name in "ab")
            eventually(lambda: first.heartbeat() == 1)
            first.heartbeat(topic_partitions=first.assigned)
            eventually(second.heartbeat)
            client.call(client.coordinator("billing"), "LeaveGroup", 5, group_id="billing",
                        members=[{"member_id": "a"}])
            eventually(lambda: second.heartbeat() == 2)
            self.assert_exercised(self.finish(server), "group-single-owner")

    def test_a_lost_commit_is_caught_although_a_later_one_replaces_it(self):
        with Server(scenario(kafka="4.0")) as server:
            client = Client(server, kafka="4.0")
            client.commit(5)
            server.step("power-loss", "brokers", {"powerLoss": "lose-unsynced"}, **{"for": "2s"})
            self.assertTrue(server.control("/v1/wait", {"until": "healthy"})["met"])
            client.disconnect()
            self.assertEqual(client.committed(), -1)
            client.commit(6)
            violations = named(self.finish(server, 1)["violations"])
        self.assertRegex(violations["committed-offset-monotonic"]["what"], "offset 5 .*OffsetFetch")

    def test_an_earlier_deletion_does_not_excuse_a_lost_commit(self):
        with Server(scenario(kafka="4.0")) as server:
            client = Client(server, kafka="4.0")
            client.commit(5)
            client.call(client.coordinator("billing"), "DeleteGroups", groups_names=["billing"])
            self.assertEqual(client.committed(), -1)
            client.commit(6)
            server.step("power-loss", "brokers", {"powerLoss": "lose-unsynced"})
            violation = named(self.finish(server, 1)["violations"])["committed-offset-monotonic"]
        self.assertIn("offset 6 ", violation["what"])

    def test_a_commit_that_an_unclean_election_loses_gets_a_notice(self):
        with Server(scenario()) as server:
            Client(server).commit(5)
            server.step("power-loss", "brokers", {"powerLoss": "lose-unsynced"})
            notices = named(self.finish(server)["notices"])
        self.assertIn("unclean election", notices["stale-committed-offset"]["what"])

    def test_the_stale_offset_of_a_deposed_coordinator_gets_a_notice(self):
        with Server(scenario()) as server:
            client = Client(server)
            client.commit(5)
            deposed = client.coordinator("billing")
            others = [broker for broker in server.brokers if broker != deposed]
            server.step("partition", between=[f"broker:{deposed}", "controllers"])
            eventually(lambda: any(
                client.call(broker, "OffsetCommit", 8, group_id="billing", topics=client.offsets(6))
                ["topics"][0]["partitions"][0]["error_code"] == 0 for broker in others))
            self.assertEqual(client.committed(deposed), 5)
            notices = named(self.finish(server)["notices"])
        self.assertIn("no longer the coordinator", notices["stale-committed-offset"]["what"])

    def test_a_later_commit_replaces_that_of_an_open_transaction(self):
        with Server(scenario()) as server:
            client = Client(server)
            client.commit(1)
            producer = Transactional(client, "offsets")
            producer.send_offset(7)
            client.commit(3)
            self.assertEqual((producer.end(False), client.committed()), (0, 3))
            self.assert_exercised(self.finish(server), "committed-offset-monotonic")

    def test_a_lost_commit_for_a_recreated_topic_gets_a_notice(self):
        with Server(scenario(kafka="4.0")) as server:
            client = Client(server, kafka="4.0")
            client.delete_topic()
            client.create_topic("orders")
            client.commit(5)
            server.step("power-loss", "brokers", {"powerLoss": "lose-unsynced"})
            notices = named(self.finish(server)["notices"])
        self.assertIn("topic was recreated", notices["stale-committed-offset"]["what"])

    def test_offsets_of_transactions_and_recreated_topics_are_checked(self):
        with Server(scenario()) as server:
            client = Client(server)
            client.commit(9)
            client.delete_topic()
            client.create_topic("orders")
            self.assertEqual(client.committed(), -1)
            producer = Transactional(client, "offsets")
            for offset, commit in ((3, True), (7, False)):
                producer.send_offset(offset)
                self.assertEqual((producer.end(commit), client.committed()), (0, 3))
            run = self.finish(server)
        self.assertEqual(named(run["laws"])["txn-atomic"]["exercised"], 3)
        self.assertNotIn("stale-committed-offset", named(run["notices"]))


if __name__ == "__main__":
    unittest.main()
