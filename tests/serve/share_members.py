"""A share group and its members, for conformance cases and tests. A label records the response."""
from group_members import Group
from probe import eventually

ACCEPT, RELEASE, REJECT, RENEW = 1, 2, 3, 4
TIMES = ("base_timestamp", "max_timestamp")


class ShareGroup(Group):
    """`topic` is a name and an ID."""

    def __init__(self, probe, name, topic):
        super().__init__(probe, name)
        self.topic = topic

    def describe_shares(self, label=None, **fields):
        return self.call("ShareGroupDescribe", label, None, sort=("members", "partitions"),
                         group_ids=[self.name], **fields)["groups"][0]

    def offsets(self, label=None, topics=None, version=None):
        """Returns the start offset and the lag of each partition."""
        response = self.call("DescribeShareGroupOffsets", label, version,
                             sort=("partitions", "topics"),
                             groups=[{"group_id": self.name, "topics": topics}])
        return [(one["start_offset"], one.get("lag"))
                for topic in response["groups"][0]["topics"] for one in topic["partitions"]]

    def reset(self, label, offset, topic=None, partition=0):
        return self.call("AlterShareGroupOffsets", label, None, group_id=self.name, topics=[{
            "topic_name": topic or self.topic[0],
            "partitions": [{"partition_index": partition, "start_offset": offset}]}])

    def start_at(self, offset):
        eventually(lambda: self.reset(None, offset) and self.offsets())

    def delete_offsets(self, label, topic=None):
        return self.call("DeleteShareGroupOffsets", label, None, group_id=self.name,
                         topics=[{"topic_name": topic or self.topic[0]}])


class ShareMember:
    """Reads partition 0 from broker 1, on its own connection."""

    def __init__(self, group, letter):
        self.group = group
        self.ids = {"group_id": group.name, "member_id": letter * 21 + "A"}
        self.connection = group.probe.connection(1, letter)
        self.epoch = self.session_epoch = 0
        self.assigned = []

    def heartbeat(self, label=None, **fields):
        response = self.group.call("ShareGroupHeartbeat", label, None, sort=("partitions",),
                                   **self.ids | {"member_epoch": self.epoch} | fields)
        if response["error_code"] == 0:
            self.epoch = response["member_epoch"]
        if response["assignment"]:
            self.assigned = [index for topic in response["assignment"]["topic_partitions"]
                             for index in topic["partitions"]]
        return response

    def join(self, label=None, **fields):
        return self.heartbeat(
            label, **{"member_epoch": 0, "subscribed_topic_names": [self.group.topic[0]]} | fields)

    def send(self, api, label, ranges, **fields):
        """A range is a first offset, a last offset and one or more acknowledgement types."""
        batches = [{"first_offset": first, "last_offset": last, "acknowledge_types": types}
                   for first, last, *types in ranges]
        request: dict = self.ids | {"share_session_epoch": self.session_epoch, "topics": [
            {"topic_id": self.group.topic[1], "partitions": [{"acknowledgement_batches": batches}]}]
        } | fields
        response = self.connection.call(api, self.group.probe.versions(api)[-1], **request)
        if response["error_code"] == 0:
            self.session_epoch = request["share_session_epoch"] + 1
        if label:  # Kafka's detailed messages are not simulated.
            self.group.probe.record(f"{api}: {label}", response,
                                    mask=(*TIMES, "error_message", "acknowledge_error_message"))
        return response

    def acknowledge(self, label, *ranges, **fields):
        return self.send("ShareAcknowledge", label, ranges, **fields)

    def fetch(self, label=None, *ranges, **fields):
        """Returns the acquired ranges with their delivery counts."""
        limits = {"max_wait_ms": 20_000, "min_bytes": 1, "max_records": 500, "batch_size": 500}
        response = self.send("ShareFetch", label, ranges, **limits | fields)
        return [tuple(one.values()) for topic in response["responses"]
                for partition in topic["partitions"] for one in partition["acquired_records"]]
