"""Produce, Fetch, ListOffsets, OffsetForLeaderEpoch, DeleteRecords, DescribeProducers and
DescribeLogDirs."""
import re
import uuid

from probe import eventually
from record_requests import fetched, list_offsets, position, produce, produced
from wire_client import record_batch

TIME = 1_700_000_000_000
UNKNOWN = ("no-such-topic", uuid.UUID(int=12345))


def batch(*records, timestamp=TIME, **fields):
    return record_batch(records or [b"v"], timestamp=timestamp, **fields)


def filled_topic(probe, suffix="t", replicas=((1, 2),), **configs):
    """Partition 0 has the offsets 0 to 2, in two batches."""
    topic = probe.create_topic(suffix, replicas, {"retention.ms": "-1", **configs})
    for records in (batch({"key": b"a"}, {"key": b"b", "time_delta": 20}),
                    batch({"key": b"c", "value": b"v"}, timestamp=TIME + 10)):
        assert produced(probe.call(1, "Produce", **produce(topic, records)))["error_code"] == 0
    return topic


def case_produce(probe):
    topic = filled_topic(probe, replicas=((1, 2), (1, 2)))
    for version in probe.versions("Produce"):
        probe.check("append", 1, "Produce", version, **produce(topic, batch()))
    probe.check("removed version", 1, "Produce", 2, **produce(topic, batch()))
    for version in (9, 10, 13):
        probe.check("follower", 2, "Produce", version, **produce(topic, batch()))
        probe.check("unknown topic", 1, "Produce", version, **produce(UNKNOWN, batch()))
    probe.check("no replica", 3, "Produce", **produce(topic, batch()))
    probe.check("invalid name", 1, "Produce", 12, **produce(("a b", None), batch()))
    probe.check("no topics", 1, "Produce", acks=1)
    probe.check("acks=2", 1, "Produce", **produce(topic, batch(), acks=2))
    probe.check("acks=1", 1, "Produce", **produce(topic, batch(), acks=1))
    probe.check("the last duplicate wins", 1, "Produce",
                **produce(topic, [(1, batch(b"a", b"b", b"c")), (1, batch())]))
    probe.check("several partitions", 1, "Produce", sort=["partition_responses"],
                **produce(topic, [(index, batch()) for index in (1, -1, 0, 2)]))
    probe.coordinator(probe.name("group"))
    probe.check("internal topic", 1, "Produce", 12,
                **produce(("__consumer_offsets", None), batch()))


def case_acks_zero(probe):
    topic = filled_topic(probe, replicas=((1,),))
    probe.connection(1).send("Produce", 9, **produce(topic, batch(), acks=0))
    probe.check("appended", 1, "ListOffsets", **list_offsets(topic, -1))
    probe.check("not the leader", 2, "Produce", **produce(topic, batch(), acks=0))
    probe.check("unknown topic", 1, "Produce", **produce(UNKNOWN, batch(), acks=0))
    probe.check("one error", 1, "Produce", **produce(topic, [(0, batch()), (7, batch())], acks=0))
    probe.check("the rest is appended", 1, "ListOffsets", **list_offsets(topic, -1))


def case_invalid_records(probe):
    topic = filled_topic(probe, **{"max.message.bytes": "500"})
    corrupt = batch()[:-2] + b"x\0"
    for label, records in {
        "no batch": b"",
        "two batches": batch() * 2,
        "truncated": batch()[:-1],
        "checksum": corrupt,
        "too large": batch(b"x" * 500),
        "control batch": batch(attributes=0x20),
        "no sequence": batch(producer=(1 << 40, 0)),
        "offset gap": batch(b"a", {"delta": 5}, attributes=1),
    }.items():
        probe.check(label, 1, "Produce", 8, **produce(topic, records))
    probe.check("zstd", 1, "Produce", 6, **produce(topic, batch(attributes=4)))
    probe.check("checksum, follower", 2, "Produce", 8, **produce(topic, corrupt))
    probe.check("two batches, follower", 2, "Produce", 8, **produce(topic, batch() * 2))
    late = produced(probe.call(1, "Produce", **produce(topic, batch(timestamp=4 * TIME))))
    probe.record("future timestamp", re.sub(r"\[-?\d+, -?\d+\]", "[<times>]", str(late)))
    compacted = filled_topic(probe, "c", **{"cleanup.policy": "compact"})
    probe.check("no key", 1, "Produce", 8, **produce(compacted, batch({"key": b"k"}, b"v")))


def case_append_time(probe):
    topic = probe.create_topic("t", configs={"message.timestamp.type": "LogAppendTime"})
    appended = probe.check("append", 1, "Produce", mask=["log_append_time_ms"],
                           **produce(topic, batch()))
    read = probe.check("read", 1, "Fetch", mask=["max_timestamp"], topics=[position(topic)])
    probe.record("the same time", produced(appended)["log_append_time_ms"]
                 == int.from_bytes(fetched(read)["records"][35:43], "big"))


def case_idempotence(probe):
    topic = probe.create_topic("t", ((1, 2),))
    producer = eventually(
        lambda: probe.call(1, "InitProducerId", transactional_id=None)["producer_id"] + 1) - 1
    for label, epoch, sequence in (("first", 0, 0), ("next", 0, 2), ("retry", 0, 0), ("gap", 0, 9),
                                   ("overlap", 0, 1), ("new epoch, old sequence", 1, 4),
                                   ("new epoch", 1, 0), ("old epoch", 0, 4)):
        probe.check(label, 1, "Produce", 8, mask=["log_append_time_ms"],
                    **produce(topic, record_batch([b"a", b"b"], (producer, epoch), sequence)))
    for label, other in (("empty", probe.create_topic("e")), ("filled", filled_topic(probe, "f"))):
        probe.check(f"unknown producer, {label} log", 1, "Produce", 8,
                    **produce(other, record_batch([b"a"], (producer, 1), 7)))
    for broker in probe.brokers:
        probe.check(f"broker {broker}", broker, "DescribeProducers", mask=["last_timestamp"],
                    topics=[{"name": topic[0], "partition_indexes": [0, 1]}])
    probe.check("unknown topics", 1, "DescribeProducers", topics=[
        {"name": name, "partition_indexes": [0]} for name in (UNKNOWN[0], "a b")])


def case_fetch(probe):
    topic = filled_topic(probe)
    for version in probe.versions("Fetch"):
        probe.check("read", 1, "Fetch", version, topics=[position(topic, 2)])
    probe.check("inside a batch", 1, "Fetch", topics=[position(topic, 1)])
    probe.check("read_committed", 1, "Fetch", isolation_level=1, topics=[position(topic, 3)])
    probe.check("timeout", 1, "Fetch", min_bytes=1, max_wait_ms=20, topics=[position(topic, 3)])
    probe.check("no topics", 1, "Fetch", min_bytes=1, max_wait_ms=100_000)
    probe.check("debugging", 1, "Fetch", 11, replica_id=-2, topics=[position(topic, 3)])
    probe.check("the last duplicate wins", 1, "Fetch", topics=[position(topic), position(topic, 3)])
    eventually(lambda: fetched(probe.call(2, "Fetch", topics=[position(topic, 2)]))["records"])
    for version in (10, 11):
        probe.check("follower", 2, "Fetch", version, topics=[position(topic, 2)])
    probe.connection(1, 1).send("Fetch", 11, min_bytes=1, max_wait_ms=100_000,
                                topics=[position(topic, 3)])
    probe.call(1, "Produce", **produce(topic, batch({"key": b"", "headers": [(b"h", None)]})))
    probe.record("woken by an append", probe.connection(1, 1).receive())


def case_fetch_limits(probe):
    first, second = filled_topic(probe, "a"), filled_topic(probe, "b")
    for total, each in ((999, 999), (999, 0), (999, 1), (999, 100), (0, 999), (100, 999),
                        (160, 999), (240, 999)):
        response = probe.call(1, "Fetch", max_bytes=total, topics=[
            position(topic, partition_max_bytes=each) for topic in (second, first)])
        probe.record(f"bytes with the limits {total} and {each}",
                     [len(one["partitions"][0]["records"]) for one in response["responses"]])
    response = probe.call(1, "Fetch", max_bytes=110, min_bytes=999, max_wait_ms=100_000,
                          topics=[position(first)])
    probe.record("a partial batch", fetched(response)["records"].hex())


def case_fetch_errors(probe):
    topic = filled_topic(probe)
    for label, one in {
        "after the end": position(topic, 4),
        "negative offset": position(topic, -2**63),
        "unknown partition": position(topic, partition=1),
        "negative partition": position(topic, partition=-1),
        "future epoch": position(topic, current_leader_epoch=1),
        "diverging": position(topic, 9, last_fetched_epoch=0),
        "unknown last epoch": position(topic, 3, last_fetched_epoch=5),
    }.items():
        probe.check(label, 1, "Fetch", min_bytes=1, max_wait_ms=100_000, isolation_level=1,
                    topics=[one])
    probe.check("negative epoch", 1, "Fetch", topics=[position(topic, 3, current_leader_epoch=-5)])
    for version in (12, 16):
        probe.check("no replica", 3, "Fetch", version, topics=[position(topic)])
        probe.check("unknown topic", 1, "Fetch", version,
                    topics=[position(UNKNOWN), position(topic, 3)])
        probe.check("isolation level", 1, "Fetch", version, isolation_level=2,
                    topics=[position(topic)])


def open_session(probe, version, *topics):
    """Returns a function that sends the next incremental fetch."""
    state = {"session_epoch": 0}
    state["session_id"] = probe.check("full", 1, "Fetch", version, topics=topics,
                                      **state)["session_id"]

    def incremental(label, *changed, forget=(), **fields):
        state["session_epoch"] += 1
        probe.check(label, 1, "Fetch", version, topics=changed, **state, **fields,
                    forgotten_topics_data=[{"topic": name, "topic_id": topic_id, "partitions": [0]}
                                           for name, topic_id in forget])
    return incremental


def case_sessions(probe):
    for version in (7, 18):
        first, second = filled_topic(probe, f"a{version}"), filled_topic(probe, f"b{version}")
        incremental = open_session(probe, version, position(first), position(first, 3))
        incremental("no change")
        probe.call(1, "Produce", **produce(first, batch()))
        incremental("new records")
        incremental("add", position(first, 4), position(second, 3), position(UNKNOWN))
        incremental("only the unknown topic", forget=[first, second], min_bytes=1,
                    max_wait_ms=100_000)
        incremental("empty", forget=[UNKNOWN])
        incremental("closed")


def case_session_errors(probe):
    topic = filled_topic(probe)
    session = probe.call(1, "Fetch", session_epoch=0, topics=[position(topic, 3)])["session_id"]
    for label, version, epoch in (("wrong epoch", 18, 2), ("negative epoch", 18, -2),
                                  ("names", 12, 1), ("still valid", 13, 1), ("close", 18, -1),
                                  ("closed", 18, 2), ("no partitions", 18, 0)):
        probe.check(label, 1, "Fetch", version, session_id=session, session_epoch=epoch)


def case_session_topics(probe):
    topic = filled_topic(probe)
    by_name = open_session(probe, 12, position(topic, 3))
    by_id = open_session(probe, 13, position(topic, 3))
    probe.call(1, "DeleteTopics", 5, topic_names=[topic[0]], timeout_ms=30_000)
    eventually(lambda: all(
        fetched(probe.call(broker, "Fetch", topics=[position(topic)]))["error_code"] == 100
        for broker in probe.brokers))
    by_name("deleted")
    by_id("deleted")
    filled_topic(probe)
    by_name("recreated")
    by_id("recreated")


def case_list_offsets(probe):
    topic = filled_topic(probe)
    for version in probe.versions("ListOffsets"):
        probe.check("latest", 1, "ListOffsets", version, **list_offsets(topic, -1))
    for timestamp in (-7, -2, 0, TIME + 1, TIME + 20, TIME + 21, 2**63 - 1):
        probe.check(str(timestamp), 1, "ListOffsets", **list_offsets(topic, timestamp))
    for timestamp, since in ((-3, 7), (-4, 8), (-5, 9), (-6, 11)):
        for version in (since - 1, since):
            probe.check(str(timestamp), 1, "ListOffsets", version, **list_offsets(topic, timestamp))
    for broker, replica in ((2, -1), (3, -1), (2, -2), (1, 0)):
        probe.check(f"broker {broker}, replica {replica}", broker, "ListOffsets",
                    **list_offsets(topic, -1, replica))
    for fields in ({"partition_index": 1}, {"current_leader_epoch": 1},
                   {"current_leader_epoch": -2}):
        probe.check(str(fields), 1, "ListOffsets", **list_offsets(topic, -1, **fields))
    probe.check("unknown topic", 1, "ListOffsets", **list_offsets(UNKNOWN, -1))
    probe.check("duplicate", 1, "ListOffsets", topics=list_offsets(topic, -1)["topics"] * 2)
    probe.check("isolation level", 1, "ListOffsets", isolation_level=2, **list_offsets(topic, -1))
    empty = probe.create_topic("empty")
    for timestamp in (-3, -2, -1, 0):
        probe.check(f"empty log, {timestamp}", 1, "ListOffsets", **list_offsets(empty, timestamp))


def case_leader_epochs(probe):
    topic = filled_topic(probe)
    topics = [{"topic": topic[0], "partitions": [{"leader_epoch": 0}]}]
    for version in probe.versions("OffsetForLeaderEpoch"):
        probe.check("current", 1, "OffsetForLeaderEpoch", version, topics=topics)
    for broker in (2, 3):
        probe.check("not the leader", broker, "OffsetForLeaderEpoch", topics=topics)
    probe.check("errors", 1, "OffsetForLeaderEpoch", topics=[
        {"topic": UNKNOWN[0], "partitions": [{}]},
        {"topic": topic[0], "partitions": [
            {"leader_epoch": 1}, {"leader_epoch": -1}, {"leader_epoch": -2}, {"partition": 1},
            {"current_leader_epoch": 1}, {"current_leader_epoch": -2}]}])


def case_delete_records(probe):
    def delete(label, name, *offsets, broker=1, version=None):
        probe.check(label, broker, "DeleteRecords", version, timeout_ms=30_000, topics=[
            {"name": name, "partitions": [{"offset": offset} for offset in offsets]}])

    topic = filled_topic(probe, replicas=((1,),))
    for version in probe.versions("DeleteRecords"):
        delete("inside a batch", topic[0], 1, version=version)
    probe.check("before the start", 1, "Fetch", topics=[position(topic)])
    probe.check("by time", 1, "ListOffsets", **list_offsets(topic, 0))
    delete("the last duplicate wins", topic[0], 3, 2)
    for offset in (0, 4, -2, -1):
        delete(str(offset), topic[0], offset)
    probe.check("log start offset", 1, "Produce", **produce(topic, batch()))
    delete("not the leader", topic[0], 0, broker=2)
    delete("unknown topic", UNKNOWN[0], 0)
    delete("replicated", filled_topic(probe, "r")[0], 2)
    delete("compacted", filled_topic(probe, "c", **{"cleanup.policy": "compact"})[0], 1)
    probe.coordinator(probe.name("group"))
    delete("internal topic", "__consumer_offsets", 0)


def case_log_dirs(probe):
    name, _ = filled_topic(probe, replicas=((1,), (1,), (2,)))
    of_host = ["log_dir", "total_bytes", "usable_bytes"]
    for version in probe.versions("DescribeLogDirs"):
        probe.check("some", 1, "DescribeLogDirs", version, mask=of_host, topics=[
            {"topic": name, "partitions": [0, 0, 2, 9]}, {"topic": UNKNOWN[0], "partitions": [0]}])
    probe.check("none", 1, "DescribeLogDirs", mask=of_host, topics=[])
    topics = probe.call(1, "DescribeLogDirs", topics=None)["results"][0]["topics"]
    probe.record("all", [one for one in topics if one["name"] == name], sort=["partitions"])
