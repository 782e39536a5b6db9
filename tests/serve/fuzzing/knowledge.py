"""The cluster's state as far as responses have shown it. Strings hold one byte per character."""
import uuid
from collections import Counter
from dataclasses import dataclass, field, replace

# Injection markers that clients send. Odradek's output must never contain them unescaped.
MARKUP, TERMINAL, NEW_LINE = "</script><img src=fuzz>", "\x1b]0;fuzz\x07", "\nforged-line"
INVALID_UTF8 = "\xff\xed\xa0\x80\xe0\x80\xbc\xf4\x90\x80\x80"
HOSTILE = f"{MARKUP}{TERMINAL}{NEW_LINE}{INVALID_UTF8}\xc2\x9b\0\"'{{}}%s"
TOPICS = ["plain", "compacted", "extra", "other.topic"]
GROUPS = ["classic", "modern", "mixed", HOSTILE]
# NOT_LEADER_OR_FOLLOWER, NOT_COORDINATOR, NOT_CONTROLLER and UNKNOWN_TOPIC_ID need a new lookup.
LOOKUP_AFTER_ERROR = {6: "Metadata", 16: "FindCoordinator", 41: "Metadata", 100: "Metadata"}


@dataclass
class Member:
    group: str
    instance: str | None = None
    id: str = ""
    epoch: int = 0
    owned: list = field(default_factory=list)
    peers: list = field(default_factory=list)
    next_api: str | None = None


@dataclass
class Producer:
    name: str | None
    id: int
    epoch: int = 0
    sequences: Counter = field(default_factory=Counter)
    added: tuple | None = None  # The topic and partition that last joined its transaction.
    next_api: str | None = "InitProducerId"


@dataclass
class Subject:
    """The entities that a request is about, so that its fields agree with each other."""
    api: str
    version: int
    topic: str
    partition: int
    member: Member
    producer: Producer
    broker: int = 1
    records: int = 0


def predicted_topic_id(index):
    """Like uuid_of() in model/base/protocol/topic_uuid.h, for runs without responses."""
    def mix(word):
        word = (word ^ word >> 30) * 0xBF58476D1CE4E5B9 % 2**64
        word = (word ^ word >> 27) * 0x94D049BB133111EB % 2**64
        return word ^ word >> 31

    return uuid.UUID(int=mix(2 * index + 1) % 2**63 << 64 | mix(2 * index + 2), version=4)


def structs_in(value):
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    for child in value if isinstance(value, list) else []:
        yield from structs_in(child)


def first_error(response):
    return next((code for one in structs_in(response) for name, code in one.items()
                 if name.endswith("error_code") and code), 0)


class Knowledge:
    def __init__(self):
        self.members = [Member(group, instance) for group in GROUPS
                        for instance in (None, None, HOSTILE)]
        self.producers = [Producer(name, index)
                          for index, name in enumerate([None, "txn-a", "txn-b", HOSTILE])]
        self.topic_ids = {name: predicted_topic_id(index) for index, name in enumerate(TOPICS)}
        self.leaders = {}
        self.end_offsets = {}
        self.coordinators = {}
        self.fetch_sessions = {}
        self.directories = {}
        # By resource type: 2 is a topic, 4 a broker and 32 a group.
        self.configs = {2: {"retention.ms": "500", "segment.ms": "100", "compression.type": "lz4",
                            "min.insync.replicas": "2", "cleanup.policy": "compact,delete"},
                        4: {"num.io.threads": "8", "log.retention.ms": "9000", HOSTILE: HOSTILE},
                        32: {"consumer.session.timeout.ms": "1000"}}
        self.cluster_id = None
        self.controller = 1
        self.lookup = None  # The subject of a request that refreshes stale knowledge.

    def learn(self, subject, request, response):
        if api := LOOKUP_AFTER_ERROR.get(first_error(response)):
            self.lookup = replace(subject, api=api, version=12 if api == "Metadata" else 4)
        if subject.api in ("JoinGroup", "SyncGroup", "Heartbeat", "ConsumerGroupHeartbeat"):
            self.learn_membership(subject.member, subject.api, response)
        elif subject.api in ("InitProducerId", "Produce") or "Txn" in subject.api:
            self.learn_producer(subject, response)
        elif subject.api == "Fetch" and response.get("session_id"):
            self.fetch_sessions[subject.broker] = (response["session_id"],
                                                   (request["session_epoch"] + 1) % 2**31)
        for one in structs_in(response):
            self.learn_struct(subject, request, one)

    def learn_struct(self, subject, request, one):
        if "is_internal" in one and not one["error_code"]:
            if "topic_id" in one:
                self.topic_ids[one["name"]] = one["topic_id"]
            for partition in one["partitions"]:
                self.leaders[one["name"], partition["partition_index"]] = partition["leader_id"]
        elif subject.api == "FindCoordinator" and one.get("error_code") == 0:
            key = one.get("key", request.get("key"))
            self.coordinators[request.get("key_type", 0), key] = one["node_id"]
        elif one.get("cluster_id"):
            self.cluster_id, self.controller = one["cluster_id"], one["controller_id"]
        elif "replica_directory_id" in one:
            self.directories[one["replica_id"]] = one["replica_directory_id"]
        elif one.get("base_offset", -1) >= 0:
            self.end_offsets[subject.topic, subject.partition] = one["base_offset"]
        elif "configs" in one and one.get("resource_type") in self.configs:
            for config in one["configs"]:
                if not config["read_only"] and config["value"] is not None:
                    self.configs[one["resource_type"]].setdefault(config["name"], config["value"])

    def learn_membership(self, member, api, response):
        error = response["error_code"]
        member_id_required, rebalance_in_progress, unknown_or_fenced = 79, 27, (25, 82, 110)
        if error in (0, member_id_required):
            member.id = response.get("member_id") or member.id
        if error in unknown_or_fenced:
            member.id, member.epoch, member.owned = "", 0, []
        elif error in (member_id_required, rebalance_in_progress):
            member.next_api = "JoinGroup"
        elif not error and api == "JoinGroup":
            member.epoch, member.next_api = response["generation_id"], "SyncGroup"
            member.peers = [one["member_id"] for one in response["members"]]
        elif not error and api == "ConsumerGroupHeartbeat":
            member.epoch = max(response["member_epoch"], 0)
            if response["assignment"]:
                member.owned = response["assignment"]["topic_partitions"]

    def learn_producer(self, subject, response):
        producer, error = subject.producer, first_error(response)
        if error in (45, 47, 49, 90):  # A wrong sequence, epoch or ID.
            producer.next_api = "InitProducerId"
        elif not error and response.get("producer_id", -1) >= 0:
            producer.id, producer.epoch = response["producer_id"], response["producer_epoch"]
            producer.sequences.clear()
            producer.next_api = None
        elif not error and subject.api == "AddPartitionsToTxn":
            producer.added, producer.next_api = (subject.topic, subject.partition), "Produce"
        elif not error:
            producer.sequences[subject.topic, subject.partition] += subject.records
