"""Group members for tests, on top of the conformance Probe. A `label` records the response."""
import struct

from probe import eventually


def sized(data, code):
    return struct.pack(code, -1) if data is None else struct.pack(code, len(data)) + data


def partition_list(partitions):
    return struct.pack(">i", len(partitions)) + b"".join(
        sized(topic.encode(), ">h") + struct.pack(f">i{len(indexes)}i", len(indexes), *indexes)
        for topic, indexes in partitions.items())


def subscription(topic, user_data=None, owned=None):
    """ConsumerProtocolSubscription, version 1."""
    return (struct.pack(">hi", 1, 1) + sized(topic.encode(), ">h") + sized(user_data, ">i")
            + partition_list(owned or {}))


def assignment(partitions, user_data=None):
    """ConsumerProtocolAssignment, version 1."""
    return struct.pack(">h", 1) + partition_list(partitions) + sized(user_data, ">i")


def offsets(topic, *partitions, offset=5, metadata=""):
    """An element of a commit's `topics`. `topic` is a name and an ID."""
    return {"name": topic[0], "topic_id": topic[1], "partitions": [
        {"partition_index": index, "committed_offset": offset, "committed_leader_epoch": 0,
         "committed_metadata": metadata} for index in partitions]}


class Group:
    def __init__(self, probe, name):
        self.probe = probe
        self.name = name
        self.coordinator = probe.coordinator(name)

    def call(self, api, label, version, /, sort=("members",), **fields):
        if label is None:
            return self.probe.call(self.coordinator, api, version, **fields)
        return self.probe.check(label, self.coordinator, api, version, sort=sort, **fields)

    def describe(self, label=None, version=None, **fields):
        return self.call("DescribeGroups", label, version, groups=[self.name],
                         **fields)["groups"][0]

    def describe_consumers(self, label=None, version=None, **fields):
        return self.call("ConsumerGroupDescribe", label, version, sort=("members", "partitions"),
                         group_ids=[self.name], **fields)["groups"][0]

    def wait_for(self, state):
        eventually(lambda: self.describe()["group_state"] == state)

    def commit(self, label, topics, version=None, member="", generation=-1, **fields):
        return self.call("OffsetCommit", label, version, group_id=self.name, topics=topics,
                         member_id=member, generation_id_or_member_epoch=generation, **fields)

    def fetch(self, label, partitions, version=None, stable=False, **member):
        """`partitions` maps a topic's name and ID to partition indexes; None fetches all."""
        by_name = by_id = None
        if partitions is not None:
            by_name = [{"name": topic[0], "partition_indexes": indexes}
                       for topic, indexes in partitions.items()]
            by_id = [{**one, "topic_id": topic[1]} for one, topic in zip(by_name, partitions)]
        return self.call("OffsetFetch", label, version, group_id=self.name, topics=by_name,
                         sort=() if partitions else ("topics", "partitions"), require_stable=stable,
                         groups=[{"group_id": self.name, "topics": by_id, **member}])

    def delete(self, label, version=None):
        return self.call("DeleteGroups", label, version, groups_names=[self.name])

    def delete_offsets(self, label, partitions):
        return self.call("OffsetDelete", label, None, group_id=self.name, topics=[
            {"name": topic[0], "partitions": [{"partition_index": index} for index in indexes]}
            for topic, indexes in partitions.items()])


class ClassicMember:
    def __init__(self, group, metadata=b"\xff\0m", kind="custom", protocol="p", instance=None):
        self.group = group
        self.kind = kind
        self.protocols = {protocol: metadata}
        self.protocol = protocol
        self.instance = instance
        self.id = ""
        self.generation = -1

    def identity(self):
        return {"group_id": self.group.name, "member_id": self.id,
                "group_instance_id": self.instance}

    def connection(self):
        return self.group.probe.connection(self.group.coordinator, self)

    def send_join(self, version=9, **fields):
        self.connection().send("JoinGroup", version, **self.identity() | {
            "session_timeout_ms": 120_000, "rebalance_timeout_ms": 120_000,
            "protocol_type": self.kind,
            "protocols": [{"name": name, "metadata": data}
                          for name, data in self.protocols.items()],
        } | fields)

    def receive(self, label=None):
        response = self.connection().receive()
        api, version = self.connection().sent[-1]
        if api == "JoinGroup" and response["error_code"] in (0, 79):
            self.id, self.generation = response["member_id"], response["generation_id"]
            self.protocol = response["protocol_name"]
            self.group.probe.alias("member_id", self.id)
        if label is not None:
            self.group.probe.record(f"{api} v{version}: {label}", response, sort=["members"])
        return response

    def join(self, label=None, version=9, **fields):
        self.send_join(version, **fields)
        return self.receive(label)

    def send_sync(self, shares=None, version=5, **fields):
        self.connection().send("SyncGroup", version, **self.identity() | {
            "generation_id": self.generation, "protocol_type": self.kind,
            "protocol_name": self.protocol,
            "assignments": [{"member_id": member, "assignment": data}
                            for member, data in (shares or {}).items()],
        } | fields)

    def sync(self, label=None, shares=None, version=5, **fields):
        self.send_sync(shares, version, **fields)
        return self.receive(label)

    def start(self, share=b"\xfe\0a", **fields):
        """Becomes the only member of a stable group."""
        if self.join(**fields)["error_code"] == 79:
            self.join(**fields)
        assert self.sync(shares={self.id: share})["assignment"] == share
        return self

    def heartbeat(self, label=None, version=None, **fields):
        fields = self.identity() | {"generation_id": self.generation} | fields
        return self.group.call("Heartbeat", label, version, **fields)["error_code"]

    def leave(self, label=None, version=None, **fields):
        return self.group.call("LeaveGroup", label, version, sort=(), **{
            "group_id": self.group.name, "member_id": self.id,
            "members": [{"member_id": self.id, "group_instance_id": self.instance}]} | fields)


class Consumer:
    """A member that uses the protocol of KIP-848."""

    def __init__(self, group, name, topics, instance=None):
        self.group = group
        self.id = name
        self.topics = topics
        self.instance = instance
        self.epoch = 0
        self.assigned = []

    def heartbeat(self, label=None, version=None, **fields):
        fields = {"group_id": self.group.name, "member_id": self.id, "member_epoch": self.epoch,
                  "instance_id": self.instance, "sort": ["partitions"]} | fields
        response = self.group.call("ConsumerGroupHeartbeat", label, version, **fields)
        if response["error_code"] == 0:
            self.id, self.epoch = response["member_id"], response["member_epoch"]
            self.group.probe.alias("member_id", self.id)
            if response["assignment"] is not None:
                self.assigned = response["assignment"]["topic_partitions"]
        return response

    def join(self, label=None, version=None, **fields):
        return self.heartbeat(label, version, **{
            "member_epoch": 0, "rebalance_timeout_ms": 120_000,
            "subscribed_topic_names": self.topics, "topic_partitions": []} | fields)

    def acknowledge(self, label=None):
        return self.heartbeat(label, topic_partitions=self.assigned)

    def wait_for(self, count):
        """Sends heartbeats until the assignment has that many partitions."""
        eventually(lambda: self.heartbeat()["error_code"] == 0
                   and sum(len(topic["partitions"]) for topic in self.assigned) == count)


def prepare(probe, suffix=""):
    """Returns an unused group, and a topic with two partitions that its coordinator knows."""
    group = Group(probe, probe.name(f"g{suffix}"))
    topic = probe.create_topic(f"t{suffix}", [[1], [2]])
    # Kafka's coordinator learns of a topic later than its broker's Metadata API.
    member = Consumer(group, "a", [topic[0]])
    member.join()
    member.wait_for(2)
    member.heartbeat(member_epoch=-1)
    group.delete(None)
    return group, topic
