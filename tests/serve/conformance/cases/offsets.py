"""Committing, fetching and deleting offsets, also in transactions."""
import uuid

from group_members import ClassicMember, Consumer, Group, offsets, prepare, subscription
from probe import eventually

MISSING = ("missing-topic", uuid.UUID(int=7))


def first_error(response):
    return response["topics"][0]["partitions"][0]["error_code"]


class Transaction:
    def __init__(self, group, suffix):
        self.group = group
        self.identity = {"transactional_id": group.probe.name(suffix)}
        self.coordinator = group.probe.coordinator(group.probe.name(suffix), transactional=True)
        producer = self.call("InitProducerId", transaction_timeout_ms=120_000)
        self.identity |= {key: producer[key] for key in ("producer_id", "producer_epoch")}

    def call(self, api, version=3, **fields):
        def attempt():
            reply = self.group.probe.call(self.coordinator, api, version, **self.identity, **fields)
            return reply["error_code"] == 0 and reply

        return eventually(attempt)

    def commit(self, label, topics, version, generation=-1, **fields):
        self.group.call("TxnOffsetCommit", label, version, **self.identity | {
            "group_id": self.group.name, "topics": topics,
            "generation_id_or_member_epoch": generation} | fields)


def case_versions(probe):
    group, topic = prepare(probe)
    for version in probe.versions("OffsetFetch"):
        if version in probe.versions("OffsetCommit"):
            group.commit("no member", [offsets(topic, 0, offset=version, metadata="é")], version)
        group.fetch("one partition", {topic: [0]}, version)
    for version in (2, 8, 10):
        group.fetch("all", None, version)
        group.fetch("none", {}, version)
    group.describe("only offsets")
    group.delete("only offsets")
    group.fetch("deleted group", None)


def case_values(probe):
    group, topic = prepare(probe)
    for version in (9, 10):
        group.commit("unknown partitions",
                     [offsets(topic, 0, 2**31 - 1, -1), offsets(MISSING, 0)], version)
        group.commit("unknown topic last", [offsets(topic, 0), offsets(MISSING, 0)], version)
        group.fetch("unknown partitions", {MISSING: [0], topic: [1, -1, 0, 0]}, version)
    group.commit("no topics", [])
    group.commit("no partitions", [offsets(topic), offsets(MISSING)])
    group.commit("repeated topic", [offsets(topic, 0, offset=1), offsets(topic, 0, 0, offset=2)])
    group.fetch("last commit wins", {topic: [0]})
    for character, count in (("x", 4096), ("x", 4097), ("é", 4096), ("\U0001f600", 2049)):
        group.commit(f"{count} of {character}", [offsets(topic, 0, metadata=character * count)])
    for offset in (-7, 2**63 - 1):
        group.commit("extreme offset", [offsets(topic, 0, offset=offset, metadata=None)])
        group.fetch("extreme offset", {topic: [0]})
    group.commit("retention", [offsets(topic, 0)], 2, retention_time_ms=2**62)
    group.fetch("retention", {topic: [0]})
    group.call("OffsetFetch", "no groups", None)
    group.call("OffsetFetch", "two groups", 8, groups=[
        {"group_id": group.name, "topics": topics} for topics in (None, [{"name": topic[0]}])])
    unnamed = Group(probe, "")
    unnamed.commit("empty group ID", [offsets(topic, 0)])
    unnamed.fetch("empty group ID", {topic: [0]})
    unnamed.delete_offsets("empty group ID", {topic: [0]})
    unnamed.delete("empty group ID")


def case_no_group(probe):
    group, topic = prepare(probe)
    for version in (8, 9):
        group.commit("generation", [offsets(topic, 0)], version, "ghost", 1)
    group.delete_offsets("unknown group", {topic: [0], MISSING: [0]})
    group.commit("member without generation", [offsets(topic, 0)], 9, "ghost")
    group.coordinator = group.coordinator % 3 + 1
    group.commit("not the coordinator", [offsets(topic, 0, 9)])
    group.delete_offsets("not the coordinator", {topic: [0]})
    for version in (1, 2, 8, 10):
        group.fetch("not the coordinator", {topic: [0]}, version)


def case_classic(probe):
    group, topic = prepare(probe)
    member = ClassicMember(group, instance="i")
    member.join()
    one = [offsets(topic, 0)]
    group.commit("completing", one, 9, member.id, 1)
    member.sync()
    group.commit("stable", one, 9, member.id, 1)
    group.commit("other generation", one, 9, member.id, 2)
    group.commit("no member", one, 9)
    group.commit("fenced", one, 9, "ghost", 1, group_instance_id="i")
    group.fetch("member is ignored", None, member_id="ghost", member_epoch=9)
    group.delete_offsets("not consumers", {topic: [0]})
    member.leave()
    for label, metadata in (("subscribed", subscription(topic[0])), ("malformed", b"\0"),
                            ("valid as version 0", subscription("other")[:-1])):
        member = ClassicMember(group, metadata, "consumer").start()
        group.delete_offsets(label, {topic: [0]})
        member.leave()
    group.fetch("deleted", None)
    group.delete_offsets("unknown partitions", {topic: [1, 9, -1], MISSING: [0]})
    group.delete_offsets("no topics", {})


def case_consumer(probe):
    group, topic = prepare(probe)
    member = Consumer(group, "a", [topic[0]])
    member.join()
    transaction = Transaction(group, "x")
    one = [offsets(topic, 0)]
    group.commit("old version", one, 8, "a", member.epoch)
    for name, epoch in (("a", member.epoch), ("a", 99), ("a", -1), ("ghost", 1), ("", -1)):
        label = f"member {name!r}, epoch {epoch}"
        group.commit(label, one, 9, name, epoch)
        group.fetch(label, {}, member_id=name, member_epoch=epoch)
        for version in (5, 6):
            transaction.commit(label, one, version, epoch, member_id=name)
    group.fetch("null member with an epoch", {}, member_epoch=1)
    transaction.call("EndTxn", 5, committed=False)


def case_transactions(probe):
    group, topic = prepare(probe)
    for version in probe.versions("TxnOffsetCommit"):
        transaction = Transaction(group, version)
        one = [offsets(topic, 0, offset=version, metadata="m")]
        if version < 5:
            transaction.commit("not in the transaction", one, version)
            transaction.call("AddOffsetsToTxn", group_id=group.name)
        transaction.commit("pending", one, version)
        if version in (0, 6):
            group.fetch("pending", {topic: [0]}, 7)
            group.fetch("pending, stable", {topic: [0]}, 7, stable=True)
            group.fetch("pending, all stable", None, 7, stable=True)
        transaction.call("EndTxn", 3 if version < 5 else 5, committed=version != 3)
        eventually(lambda: first_error(group.fetch(None, {topic: [0]}, 7, stable=True)) == 0)
        group.fetch("ended", {topic: [0]}, 7, stable=True)


def case_transaction_errors(probe):
    group, topic = prepare(probe)
    transaction = Transaction(group, "x")
    one = [offsets(topic, 0)]
    for version in (3, 6):
        transaction.commit("empty group ID", one, version, group_id="")
        transaction.commit("other epoch", one, version, producer_epoch=9)
        transaction.commit("other producer", one, version, producer_id=2**40)
        transaction.commit("no producer", one, version, producer_id=-1, producer_epoch=-1)
        transaction.commit("unknown ID", one, version, transactional_id=probe.name("unknown"))
    for version in (5, 6):
        transaction.commit("unknown group", one, version, 1, member_id="ghost")
    for version in (5, 6):
        transaction.commit("unknown partitions", [offsets(topic, 0, 9), offsets(MISSING, 0)],
                           version)
    transaction.commit("large metadata", [offsets(topic, 0, metadata="x" * 4097)], 6)
    transaction.call("EndTxn", 5, committed=False)
    group.coordinator = group.coordinator % 3 + 1
    transaction.commit("not the coordinator", one, 6)
