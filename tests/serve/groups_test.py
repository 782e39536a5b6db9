#!/usr/bin/env python3
"""Groups of `odradek serve`: failover, mixed members, offset expiry, old releases and limits."""
import sys
import unittest
from contextlib import contextmanager
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent / "conformance"))
from group_members import (  # noqa: E402
    ClassicMember, Consumer, Group, assignment, offsets, sized, subscription)
from probe import Probe, eventually  # noqa: E402
from server import Server  # noqa: E402

CONFIG = {"group.initial.rebalance.delay.ms": 0, "offsets.topic.num.partitions": 1}
FAST_FAILOVER = {"broker.session.timeout.ms": 600, "broker.heartbeat.interval.ms": 100}
FAST_CONSUMERS = {"group.consumer.min.heartbeat.interval.ms": 50,
                  "group.consumer.heartbeat.interval.ms": 50,
                  "group.consumer.assignment.interval.ms": 0}
ORDERS = ("orders", None)
OPAQUE = bytes(range(256))


def simulated_member(config):
    return {"billing": {"type": "consumer-group", "group": "g", "members": 1, "topics": ["orders"],
                        "config": config}}


def committed(group, version=7):
    partition = group.fetch(None, {ORDERS: [0]}, version)["topics"][0]["partitions"][0]
    return partition["committed_offset"], partition["metadata"]


class GroupsTest(unittest.TestCase):
    @contextmanager
    def cluster(self, config=None, workloads=None, release="4.4", mode="kraft"):
        with Server({
            "version": 1, "name": "groups", "run": {"kafka": release},
            "cluster": {"controllers": {"mode": mode}, "brokers": {"count": 3},
                        "config": CONFIG | (config or {})},
            "topics": {"orders": {"partitions": 2, "replicationFactor": 3}},
            "workloads": workloads or {},
        }) as server:
            probe = Probe(server.brokers, release)
            yield server, Group(probe, "g")
            for connection in probe.connections.values():
                connection.close()
            code, result = server.stop()
            self.assertEqual(code, 0, result)

    def test_opaque_bytes_survive_a_coordinator_crash(self):
        with self.cluster(FAST_FAILOVER) as (server, group):
            member = ClassicMember(group, OPAQUE, "connect", instance="i").start(OPAQUE[::-1])
            group.commit(None, [offsets(ORDERS, 0, offset=0, metadata="é")], 9, member.id, 1)
            before, crashed = group.describe(), group.coordinator
            server.step("crash", f"broker:{crashed}")

            def has_moved():
                group.coordinator = group.probe.call(
                    crashed % 3 + 1, "FindCoordinator", 3, key="g")["node_id"]
                return (group.coordinator not in (-1, crashed)
                        and group.describe()["error_code"] == 0)

            eventually(has_moved)
            self.assertEqual(group.describe(), before)
            self.assertEqual(before["members"][0]["member_metadata"], OPAQUE)
            self.assertEqual(member.heartbeat(), 0)
            restarted = ClassicMember(group, OPAQUE, "connect", instance="i")
            self.assertEqual(restarted.join()["generation_id"], 1)
            self.assertEqual(restarted.sync()["assignment"], OPAQUE[::-1])
            self.assertEqual(committed(group), (0, "é"))
            restarted.leave()

    def test_simulated_and_external_members_lead_each_other(self):
        workloads = simulated_member({"heartbeat.interval.ms": 50, "auto.commit.interval.ms": 100})
        with self.cluster(workloads=workloads) as (_, group):
            group.wait_for("Stable")
            member = ClassicMember(group, subscription("orders"), "consumer", "range", "i")
            simulated = member.join()["leader"]
            self.assertNotEqual(simulated, member.id)
            # The range assignor puts static members first.
            self.assertEqual(member.sync()["assignment"], assignment({"orders": [0]}))

            # Once removed, the simulated member joins again as a follower.
            member.leave(members=[{"member_id": simulated}])
            eventually(lambda: len(group.describe()["members"]) == 2)
            joined = member.join()
            self.assertEqual(joined["leader"], member.id)
            other = next(one for one in joined["members"] if one["member_id"] != member.id)
            self.assertEqual(other["metadata"][:14], b"\0\3\0\0\0\1" + sized(b"orders", ">h"))
            member.sync(shares={member.id: assignment({"orders": [1]}),
                                other["member_id"]: assignment({"orders": [0, -1, 2**31 - 1]})})
            # It commits its position in the partition that the external leader gave it.
            group.commit(None, [offsets(ORDERS, 0, offset=0, metadata="external")], 9, member.id,
                         member.generation)
            eventually(lambda: committed(group) == (0, ""))
            member.leave()

    def test_a_simulated_consumer_releases_a_partition_to_an_external_one(self):
        workloads = simulated_member({"group.protocol": "consumer"})
        with self.cluster(FAST_CONSUMERS, workloads) as (_, group):
            eventually(lambda: group.describe_consumers()["group_state"] == "Stable")
            member = Consumer(group, "external", ["orders"])
            member.join()
            member.wait_for(1)
            shares = [one["assignment"]["topic_partitions"][0]["partitions"]
                      for one in group.describe_consumers()["members"]]
            self.assertEqual(sorted(shares), [[0], [1]])
            member.heartbeat(member_epoch=-1)

    def test_an_offset_expires_after_the_retention_time_of_its_commit(self):
        with self.cluster({"offsets.retention.check.interval.ms": 50}) as (_, group):
            group.commit(None, [offsets(ORDERS, 0, offset=0)], 2)
            self.assertEqual(committed(group), (0, ""))
            group.commit(None, [offsets(ORDERS, 0, offset=0)], 2, retention_time_ms=1)
            eventually(lambda: committed(group) == (-1, ""))

    def test_zookeeper_mode_serves_the_oldest_versions(self):
        with self.cluster(release="3.9", mode="zookeeper") as (_, group):
            member = ClassicMember(group).start(version=0)
            commit = [offsets(ORDERS, 0, offset=0, metadata="v1")]
            group.commit(None, commit, 1, member.id, member.generation)
            self.assertEqual(committed(group, 1), (0, "v1"))
            self.assertEqual(group.commit(None, commit, 0), "closed")
            member.leave()

    def test_a_request_above_a_limit_only_closes_its_connection(self):
        with self.cluster() as (_, group):
            member = ClassicMember(group).start()
            for api, fields in (
                ("DescribeGroups", {"groups": ["g"] * 9}),
                ("JoinGroup", {"group_id": "g", "protocols": [{}] * 65}),
                ("JoinGroup", {"group_id": "g", "group_instance_id": "i" * 32_767}),
                ("LeaveGroup", {"group_id": "g", "members": [{}] * 4097}),
            ):
                self.assertEqual(group.call(api, None, None, **fields), "closed", api)
            self.assertEqual(member.heartbeat(), 0)
            member.leave()


if __name__ == "__main__":
    unittest.main()
