"""The group protocol of KIP-848, and migration from and to the classic protocol."""
import uuid

from group_members import ClassicMember, Consumer, Group, assignment, offsets, prepare, subscription
from probe import eventually


def case_versions(probe):
    for version in probe.versions("ConsumerGroupHeartbeat"):
        group, topic = prepare(probe, version)
        member = Consumer(group, "a" * version, [topic[0], topic[0]])
        member.join("join", version, rack_id="r")
        member.heartbeat("no changes", version)
        member.join("all fields", version, member_epoch=member.epoch,
                    topic_partitions=member.assigned)
        group.describe_consumers("stable", version, include_authorized_operations=version)
        group.describe("consumer group", 5 + version)
        listed = group.call("ListGroups", None, None, types_filter=["Consumer"])["groups"]
        probe.record("ListGroups", [one for one in listed if one["group_id"] == group.name])
        group.delete("not empty")
        member.heartbeat("leave", version, member_epoch=-1)
        group.describe_consumers("empty", version)
        member.join("assigned at once in an empty group", version)
        member.heartbeat(member_epoch=-1)
        group.delete("empty")


def case_invalid(probe):
    group = Group(probe, probe.name("g"))
    member = Consumer(group, "a", [])
    invalid: dict[str, list] = {
        "member_id": ["", " "], "group_id": ["", " "], "instance_id": [""], "rack_id": [""],
        "rebalance_timeout_ms": [-1], "topic_partitions": [None, [{}]],
        "subscribed_topic_names": [None], "member_epoch": [-3, -2, -1, 1],
        "server_assignor": ["", "bogus"], "subscribed_topic_regex": ["[", "a**"],
    }
    for field, values in invalid.items():
        for value in values:
            member.join(f"{field} {value!r}", **{field: value})
    member.heartbeat("no member ID", 0, member_id="", member_epoch=1)
    group.describe_consumers("unknown group")
    group.call("ConsumerGroupDescribe", "empty ID", None, group_ids=[group.name, ""])
    member.join("too large for the log",
                subscribed_topic_names=[f"{index:030000}" for index in range(40)])
    member.join("no topics")
    group.describe_consumers("no topics")
    group.coordinator = group.coordinator % 3 + 1
    member.join("not the coordinator")
    group.describe_consumers("not the coordinator")


def case_reconcile(probe):
    group, topic = prepare(probe)
    first, second = Consumer(group, "a", [topic[0]]), Consumer(group, "b", [topic[0]])
    first.join("first", server_assignor="range")
    both, old_epoch = first.assigned, first.epoch
    for epoch in (-1, old_epoch):
        second.heartbeat("unknown member", member_epoch=epoch)
    second.join()
    first.wait_for(1)
    first.heartbeat("null does not revoke")
    first.heartbeat("still owns both", topic_partitions=both)
    second.heartbeat()
    group.describe_consumers("reconciling")
    first.acknowledge("revoked")
    second.heartbeat("released partition")
    first.heartbeat("future epoch", member_epoch=99)
    claims: dict[str, object] = {
        "null": None, "both": both, "subset": first.assigned, "nothing": [],
        "unknown topic": [{"topic_id": uuid.UUID(int=7), "partitions": [0]}],
        "unknown partitions": [{"topic_id": topic[1], "partitions": [2**31 - 1, -1]}],
    }
    for label, owned in claims.items():
        first.heartbeat(f"previous epoch, owns {label}", member_epoch=old_epoch,
                        topic_partitions=owned)
    first.heartbeat("unknown topic",
                    topic_partitions=[{"topic_id": uuid.UUID(int=7), "partitions": [0]}])
    for partition in (0, 1):
        group.commit("previous epoch", [offsets(topic, partition)], 9, first.id, old_epoch)
    first.join("rejoin with epoch 0")


def case_static(probe):
    group, topic = prepare(probe)
    first, second = Consumer(group, "a", [topic[0]], "i"), Consumer(group, "b", [topic[0]], "i")
    first.join("join")
    second.join("unreleased")
    for epoch in (first.epoch, -2):
        second.heartbeat("fenced", member_epoch=epoch)
        first.heartbeat("unknown instance", member_epoch=epoch, instance_id="j")
    first.heartbeat("temporary leave", member_epoch=-2)
    group.describe_consumers("away")
    second.join("replacement")
    group.commit("epochs of partitions were reset", [offsets(topic, 0)], 9, second.id, 1)
    ClassicMember(group, instance="i").leave("by an administrator")
    group.describe_consumers("empty")


def case_regex(probe):
    group, topic = prepare(probe)
    member = Consumer(group, "a", None)
    member.join("unresolved", subscribed_topic_regex=probe.name(".*"))
    member.wait_for(2)
    group.describe_consumers("resolved")
    group.delete_offsets("subscribed by regex", {topic: [0]})
    member.heartbeat("unsubscribe", subscribed_topic_regex="")
    eventually(lambda: member.acknowledge()
               and group.describe_consumers()["group_state"] == "Stable")
    group.describe_consumers("unsubscribed")


def case_deleted_topic(probe):
    group, topic = prepare(probe)
    member = Consumer(group, "a", [topic[0]])
    member.join()
    owned = member.assigned
    probe.call(1, "DeleteTopics", 5, topic_names=[topic[0]], timeout_ms=30_000)
    member.wait_for(0)
    member.heartbeat("still owns it", topic_partitions=owned)
    member.acknowledge("revoked")


def case_migration(probe):
    group, (topic, _) = prepare(probe)
    classic = ClassicMember(group, subscription(topic, b"user"), "consumer", instance="i")
    classic.start(assignment({topic: [0, 1]}))
    modern = Consumer(group, "a", [topic])
    group.describe_consumers("classic group")
    for epoch in (1, -1):
        modern.heartbeat("classic group", member_epoch=epoch)
    modern.join("upgrade", server_assignor="range")
    group.describe_consumers("upgraded")
    classic.heartbeat("must rejoin")
    classic.join("consumer group")
    classic.sync("other type", protocol_type="connect")
    classic.sync("assigned by the coordinator")
    modern.heartbeat("released partition")
    other = ClassicMember(group, b"\0", "consumer")
    other.join("other type", protocol_type="connect")
    other.join("short session", session_timeout_ms=1)
    other.join("malformed subscription", 3)
    other.join("new member")
    modern.heartbeat("downgrade", member_epoch=-1)
    classic.heartbeat("downgraded")
    classic.join("downgraded")
    classic.leave()
    modern.join("empty classic group")
    modern.heartbeat(member_epoch=-1)
    ClassicMember(group).join("empty consumer group", 3)


def case_no_upgrade(probe):
    for label, kind, metadata, share in (
        ("type", "connect", b"", b""),
        ("subscription", "consumer", b"\0", b""),
        ("truncated", "consumer", subscription("t")[:-1], b""),
        ("assignment", "consumer", subscription("t"), b"\0"),
        ("user-data", "consumer", subscription("t"), assignment({}, b"tasks")),
    ):
        group = Group(probe, probe.name(label))
        classic = ClassicMember(group, metadata, kind).start(share)
        Consumer(group, "a", []).join(label)
        classic.heartbeat("unaffected")
