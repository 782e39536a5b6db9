"""Share groups (KIP-932), and AlterReplicaLogDirs with its errors."""
import time
import uuid

from group_members import ClassicMember, Consumer, offsets
from probe import eventually
from record_requests import produce
from share_members import ACCEPT, REJECT, RELEASE, RENEW, ShareGroup, ShareMember
from wire_client import record_batch


def unused_group(probe):
    """Its topic has two batches of five records."""
    topic = probe.create_topic("t", [[1]])
    for _ in range(2):
        probe.call(1, "Produce", **produce(topic, record_batch([b"v"] * 5)))
    # This also creates __share_group_state, and gives the coordinators time to see the topic.
    ShareGroup(probe, probe.name("warm-up"), topic).start_at(0)
    return ShareGroup(probe, probe.name("g"), topic)


def case_membership(probe):
    group = unused_group(probe)
    member = ShareMember(group, "a")
    invalid: dict[str, list] = {
        "member_id": ["", " ", "x" * 37], "group_id": [""], "rack_id": [""],
        "subscribed_topic_names": [None, []], "member_epoch": [-2, -1, 1]}
    for field, values in invalid.items():
        for value in values:
            member.join(f"{field} {value!r}", **{field: value})
    group.describe_shares("unknown group")
    member.join("only initializes", rack_id="r")
    eventually(group.offsets)
    group.offsets("initialized")
    time.sleep(1.1)  # The assignment interval.
    member.heartbeat("assigned")
    member.heartbeat("previous epoch", member_epoch=member.epoch - 1)
    probe.record("future epoch", member.heartbeat(member_epoch=99)["error_code"])
    ShareMember(group, "b").heartbeat("unknown member", member_epoch=1)
    member.join("again")
    group.describe_shares("stable", include_authorized_operations=True)
    listed = group.call("ListGroups", None, None, types_filter=["Share"])["groups"]
    probe.record("ListGroups", [one for one in listed if one["group_id"] == group.name])
    group.delete("not empty")
    group.reset("not empty", 0)
    group.delete_offsets("not empty")
    member.heartbeat("leave", member_epoch=-1)
    group.describe_shares("empty")
    group.delete("empty")
    group.describe_shares("deleted")


def case_other_group_types(probe):
    group = unused_group(probe)
    group.start_at(0)
    Consumer(group, "a", []).join("share group")
    ClassicMember(group).join("share group")
    group.commit("share group", [offsets(group.topic, 0)])
    group.fetch("share group", None)
    group.describe("share group")
    group.describe_consumers("share group")
    group.delete(None)
    Consumer(group, "a", []).join()
    ShareMember(group, "a").join("consumer group")
    group.describe_shares("consumer group")
    group.reset("consumer group", 0)
    group.delete_offsets("consumer group")


def case_offsets(probe):
    group = unused_group(probe)
    group.offsets("unknown group")
    group.delete_offsets("unknown group")
    group.reset("creates the group", 3)
    eventually(group.offsets)
    group.describe_shares("after a reset")
    for version in probe.versions("DescribeShareGroupOffsets"):
        group.offsets("all", version=version)
    group.offsets("unknown topic", [{"topic_name": probe.name("x"), "partitions": [0]}])
    group.reset("unknown topic", 0, probe.name("x"))
    group.reset("unknown partition", 0, partition=7)
    group.reset("beyond the end", 25)
    group.offsets("beyond the end")
    group.delete_offsets("unknown topic", probe.name("x"))
    group.delete_offsets("known topic")
    group.delete_offsets("again")
    group.offsets("deleted", [{"topic_name": group.topic[0], "partitions": [0]}])


def case_acknowledgements(probe):
    group = unused_group(probe)
    group.start_at(0)
    first, second = ShareMember(group, "a"), ShareMember(group, "b")
    first.fetch("a whole batch", max_records=2)
    second.fetch("record limit", max_records=2, share_acquire_mode=1)
    second.acknowledge("held by another member", (0, 0, ACCEPT))
    first.acknowledge("not tracked", (50, 50, ACCEPT))
    for bad in ((3, 1, ACCEPT), (0, 0, 9), (0, 4, ACCEPT, ACCEPT), (0, 0), (0, 0, RENEW)):
        first.acknowledge(f"invalid {bad}", bad)
    first.acknowledge("renew", (0, 4, RENEW), is_renew_ack=True)
    first.acknowledge("by offset", (0, 4, ACCEPT, RELEASE, REJECT, ACCEPT, ACCEPT))
    group.offsets("four are finished")
    first.acknowledge("below the start", (0, 0, ACCEPT))
    first.acknowledge("already finished", (3, 3, ACCEPT))
    first.fetch("released and new records")
    first.fetch("with acknowledgements", (1, 1, ACCEPT), (7, 9, ACCEPT), max_wait_ms=100)
    first.fetch("nothing", max_wait_ms=100)
    second.acknowledge("close", share_session_epoch=-1, topics=[])
    first.fetch("released by the close")
    group.offsets("two are held")


def case_sessions(probe):
    group = unused_group(probe)
    group.start_at(10)
    member = ShareMember(group, "a")
    member.fetch("no session", share_session_epoch=1)
    member.acknowledge("no session", share_session_epoch=1)
    member.acknowledge("epoch 0")
    member.fetch("acknowledgements in epoch 0", (0, 0, ACCEPT))
    member.fetch("no member ID", member_id="")
    member.fetch("open", max_wait_ms=500)
    member.fetch("wrong epoch", share_session_epoch=5)
    member.fetch("close", share_session_epoch=-1, topics=[], max_wait_ms=0)
    member.fetch("unknown topic", max_wait_ms=0,
                 topics=[{"topic_id": uuid.UUID(int=77), "partitions": [{}]}])
    member.connection = probe.connection(2, "a")
    member.fetch("not the leader", share_session_epoch=0, max_wait_ms=500)


def case_alter_replica_log_dirs(probe):
    name, _ = probe.create_topic("t", [[1]])
    current = probe.call(1, "DescribeLogDirs", topics=[])["results"][0]["log_dir"]
    for version in probe.versions("AlterReplicaLogDirs"):
        for label, path, index in (("same", current, 0), ("unknown path", "/nowhere", 0),
                                   ("unknown partition", current, 5)):
            probe.check(label, 1, "AlterReplicaLogDirs", version,
                        dirs=[{"path": path, "topics": [{"name": name, "partitions": [index]}]}])
