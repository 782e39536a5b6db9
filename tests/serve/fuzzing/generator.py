"""Generates requests from the API table: plausible values by field name, and boundary values."""
import io
import struct
import uuid
import zlib
from dataclasses import replace

from fuzzing.knowledge import HOSTILE, TOPICS, Knowledge, Subject
from wire_client import APIS, Format, crc32c, default_of, record_batch

GROUP_APIS = {"JoinGroup": 40, "SyncGroup": 10, "Heartbeat": 20, "LeaveGroup": 5,
              "ConsumerGroupHeartbeat": 50, "OffsetCommit": 20, "OffsetFetch": 8, "OffsetDelete": 4,
              "DescribeGroups": 4, "ConsumerGroupDescribe": 4, "DeleteGroups": 4,
              "TxnOffsetCommit": 12}
TRANSACTION_APIS = {"InitProducerId": 5, "AddPartitionsToTxn": 16, "AddOffsetsToTxn": 10,
                    "EndTxn": 14, "DescribeTransactions": 4}
PARTITION_APIS = {"Produce": 60, "Fetch": 40, "ListOffsets": 12, "DeleteRecords": 4,
                  "OffsetForLeaderEpoch": 5, "DescribeProducers": 4}
WEIGHTS = {**dict.fromkeys(APIS, 4), **GROUP_APIS, **TRANSACTION_APIS, **PARTITION_APIS,
           "Metadata": 12, "FindCoordinator": 25, "IncrementalAlterConfigs": 14,
           "DeleteTopics": 1, "UnregisterBroker": 1}
STRINGS = ["", " ", ".", "..", "a/b", "<default>", "x" * 249, "y" * 250, "z" * 32767, HOSTILE,
           HOSTILE, "\xed\xa0\x80", "__consumer_offsets", "__transaction_state",
           "__cluster_metadata", "other_topic", "simulated", "(a*)*{999}", "-1", "1"]
CONFIG_VALUES = ["0", "1", "-1", "2", "100", "2147483647", "9223372036854775807", "4611686018427",
                 "-9223372036854775808", "0.5", "1e308", "true", "false", "", "*", "0:1", "compact",
                 "LogAppendTime", "zstd", "snappy", "uncompressed"]
FEATURES = ["metadata.version", "group.version", "transaction.version", "kraft.version",
            "eligible.leader.replicas.version"]
CHOICES: dict[str, list] = {
    "acks": [-1, -1, -1, 1, 1, 0], "timeout_ms": [50, 1000], "max_wait_ms": [0, 50],
    "min_bytes": [0, 1, 9999], "partition_max_bytes": [1, 200, 9999], "isolation_level": [0, 1],
    "replica_id": [-1] * 9 + [-2], "timestamp": [-1, -2, -3, -4, 0], "leader_epoch": [0, 1, 2],
    "last_fetched_epoch": [-1, -1, -1, 0, 1], "current_leader_epoch": [-1] * 6 + [0, 1],
    "session_timeout_ms": [500, 3000], "rebalance_timeout_ms": [50, 400],
    "transaction_timeout_ms": [300, 9000], "protocol_type": ["consumer"] * 19 + [HOSTILE],
    "protocol_name": ["range"], "protocols.name": ["range"] * 9 + [HOSTILE],
    "committed": [True, True, False], "committed_metadata": ["", HOSTILE],
    "reason": [None, HOSTILE], "client_software_name": ["fuzz"], "client_software_version": ["1"],
    "num_partitions": [-1, 2, 3], "replication_factor": [-1, 1, 3], "count": [2, 3, 4, 5],
    "election_type": [0, 1], "config_operation": [0] * 6 + [1, 1, 2, 3], "rack_id": ["a", HOSTILE],
    "entity_type": ["client-id"] * 9 + ["user"], "entity_name": [HOSTILE, "unused"],
    "match": [HOSTILE], "ops.value": [50.0, 1e4, 1e9], "resource_types": [2, 4, 32],
    "ops.key": ["producer_byte_rate", "consumer_byte_rate", "request_percentage"],
    "feature": FEATURES, "max_version_level": [0, 1, 1, 2, 2, 7, 19, 21, 22, 25, 27, 29],
    "upgrade_type": [1, 2, 3], "broker_id": [99] * 9 + [3], "listeners.name": ["CONTROLLER"],
    "host": ["controller.invalid"], "port": [9093], "states_filter": ["Stable", "Empty"],
    "state_filters": ["Ongoing"], "types_filter": ["classic", "consumer"],
    "subscribed_topic_names": TOPICS, "subscribed_topic_regex": [None] * 5 + ["", ".*", "p.*"],
    "server_assignor": [None, "range", "uniform"], "transactional_id_pattern": [None, "t.*"],
    "DescribeQuorum.topic_name": ["__cluster_metadata"], "DescribeQuorum.partition_index": [0],
    "resource_type_filter": [1, 2, 3], "pattern_type_filter": [1, 2, 3, 4],
    "CreateAcls.resource_type": [2, 3, 5], "CreateAcls.resource_name": ["extra", "x", HOSTILE],
    "resource_pattern_type": [3, 4], "principal": ["User:a", "User:*", "User:" + HOSTILE],
    "creations.host": ["*", "127.0.0.1", "10.0.0.0/8"], "operation": [1, 2, 3, 4, 8],
    "permission_type": [1, 2, 3, 3], "AlterUserScramCredentials.mechanism": [1, 2],
    "iterations": [4096, 16384],
}
PARTITION_FIELDS = "index partition partitions partition_index partition_indexes"
ENTITY_NAMES = ("name topic topic_names group_id group_ids groups groups_names member_id "
                "transactional_id transactional_ids coordinator_keys resource_name configs.name "
                "entity.entity_name ConsumerGroupHeartbeat.subscribed_topic_names").split()
USUALLY_DEFAULT = {"topics.assignments", "forgotten_topics_data", "cursor", "configuration_keys"}


class StrictFormat(Format):
    """Keeps the bytes of strings, and rejects the responses that a Java client would reject."""

    def encode_element(self, field, value):
        return super().encode_element(
            field, value.encode("latin-1") if isinstance(value, str) else value)

    def decode_element(self, field, stream):
        if field.type != "string":
            return super().decode_element(field, stream)
        size = self.read_length(stream, "h")
        assert -1 <= size < 2**15, f"{field.name} has {size} bytes"
        return None if size < 0 else stream.read(size).decode("latin-1")

    def decode_field(self, field, stream):
        value = super().decode_field(field, stream)
        assert value is not None or self.version in field.nullable, f"{field.name} is null"
        return value


def decode_response(subject, body):
    layout, stream = StrictFormat(subject.api, subject.version), io.BytesIO(body)
    if subject.api != "ApiVersions":
        layout.decode([], stream)
    response = layout.decode(APIS[subject.api].response, stream)
    assert not stream.read(), "trailing bytes"
    return response


def short_string(text):
    return struct.pack(">h", len(text)) + text.encode("latin-1")


class Generator:
    def __init__(self, random, release, clock_ms, apis=APIS):
        self.random, self.release, self.clock_ms = random, release, clock_ms
        self.known = Knowledge()
        self.apis = [name for name in apis if release in APIS[name].releases]
        # Each seed neglects other APIs, so that deletions do not always undo the progress.
        self.weights = [WEIGHTS[name] * random.choice([0.1, 1, 1, 1, 2]) for name in self.apis]
        self.wildness = 0.0  # The probability of a boundary value, per field.
        self.bulk = 0  # If set, one of the next arrays gets this many elements.

    def chance(self, probability):
        return self.random.random() < probability

    def subject(self):
        pick, known = self.random.choice, self.known
        api = self.random.choices(self.apis, self.weights)[0]
        member, producer = pick(known.members), pick(known.producers)
        if "Txn" in api:
            producer = pick([one for one in known.producers if one.name])
        topic, partition = pick(TOPICS + TOPICS[:2]), pick([0, 1])
        if known.lookup and known.lookup.api in self.apis:
            lookup, known.lookup = known.lookup, None
            return lookup
        if api in GROUP_APIS and (due := [one for one in known.members if one.next_api]):
            member = pick(due)
            api, member.next_api = member.next_api, None
        elif api in ("JoinGroup", "ConsumerGroupHeartbeat"):
            other = "modern" if api == "JoinGroup" else "classic"
            member = pick([one for one in known.members if one.group != other])
        elif api in GROUP_APIS and self.chance(0.7):
            member = pick([one for one in known.members if one.id] or [member])
        elif api in TRANSACTION_APIS and producer.next_api in self.apis:
            api, producer.next_api = producer.next_api, None
        if api == "Produce" and producer.added and self.chance(0.7):
            topic, partition = producer.added
        versions = APIS[api].releases[self.release]
        broker = (known.coordinators.get((0, member.group)) if api in GROUP_APIS else
                  known.coordinators.get((1, producer.name)) if api in TRANSACTION_APIS else
                  known.leaders.get((topic, partition)) if api in PARTITION_APIS else
                  known.controller)
        if broker not in (1, 2, 3) or self.chance(0.05):
            broker = pick([1, 2, 3])
        return Subject(api, pick([versions[-1], pick(versions), pick(versions)]), topic, partition,
                       member, producer, broker)

    def request(self, correlation):
        """Returns the subject, the fields, and the frame without its size prefix."""
        subject = self.subject()
        api, layout = APIS[subject.api], StrictFormat(subject.api, subject.version)
        self.wildness = self.random.choice([0, 0, 0, 0.04, 0.08, 0.25])
        fields = self.struct(subject, "", api.request, self.hints(subject))
        client = self.random.choice(STRINGS if self.chance(self.wildness) else
                                    ["fuzz"] * 7 + [HOSTILE])
        rest = short_string(client) + b"\0" * layout.flexible + layout.encode(api.request, fields)
        return subject, fields, (struct.pack(">hhi", api.key, subject.version, correlation)
                                 + (self.mutated(rest) if self.chance(0.04) else rest))

    def hints(self, subject):
        """Plausible values for the subject, by `field`, `parent.field` or `API.field`."""
        pick, known = self.random.choice, self.known
        member, producer = subject.member, subject.producer
        key_type = pick([0, 1]) if subject.version else 0
        kind = 2 if subject.api == "CreateTopics" else pick([2, 2, 2, 4, 4, 32])
        key, value = pick(list(known.configs[kind].items()))
        session = pick([(0, -1), (0, 0)] + [known.fetch_sessions.get(subject.broker, (0, 0))] * 3)
        voter = pick(list(known.directories.items()) or [(1, uuid.UUID(int=7))])
        end = known.end_offsets.get((subject.topic, subject.partition), 0)
        fresh = self.chance(0.7)
        hints = {
            "name topic topic_name topic_names": subject.topic,
            "topic_id": known.topic_ids[subject.topic],
            "DeleteTopics.topic_id Metadata.topic_id": uuid.UUID(int=0),
            PARTITION_FIELDS: subject.partition,
            "fetch_offset offset committed_offset": pick([end, self.random.randint(0, end)]),
            "group_id group_ids groups groups_names": member.group,
            "member_id": member.id, "group_instance_id instance_id": member.instance,
            "assignments.member_id": pick(member.peers or [member.id]),
            "ConsumerGroupHeartbeat.member_id": member.id or pick(["m1", "m2", "m3", HOSTILE]),
            "generation_id member_epoch": member.epoch if self.chance(0.93) else pick([0, -1, -2]),
            "generation_id_or_member_epoch": member.epoch if member.id else -1,
            "transactional_id transactional_ids": producer.name,
            "producer_id producer_id_filters": producer.id, "producer_epoch": producer.epoch,
            "InitProducerId.producer_id": -1 if fresh else producer.id,
            "InitProducerId.producer_epoch": -1 if fresh else producer.epoch,
            "key_type": key_type,
            "key coordinator_keys": producer.name if key_type else member.group,
            "resource_type": kind, "configs.name configuration_keys": key,
            "resource_name": {2: subject.topic, 4: pick(["", str(subject.broker)]),
                              32: member.group}[kind],
            "configs.value": pick([value, pick(CONFIG_VALUES), pick(CONFIG_VALUES[:8])]),
            "session_id": session[0], "session_epoch": session[1], "cluster_id": known.cluster_id,
            "ApiVersions.cluster_id": None, "voter_id": voter[0], "voter_directory_id": voter[1],
        }
        return {name: value for names, value in hints.items() for name in names.split()}

    def struct(self, subject, parent, fields, hints):
        return {field.name: self.field(subject, parent, field, hints) for field in fields
                if subject.version in field.versions and (field.tag is None or self.chance(0.2))}

    def field(self, subject, parent, field, hints):
        if field.is_array and self.bulk and self.chance(0.7):
            return self.long_array(subject, parent, field, hints)
        nullable, wild = subject.version in field.nullable, self.chance(self.wildness)
        if nullable and self.chance(0.3 if wild else 0.15 * field.is_array):
            return None
        if {field.name, f"{parent}.{field.name}"} & USUALLY_DEFAULT and self.chance(0.8):
            return None if nullable else []
        if not field.is_array:
            return self.element(subject, parent, field, hints)
        if field.name in ("replicas", "broker_ids") and not wild:
            return self.random.sample([1, 2, 3], self.random.choice([1, 2, 3, 3]))
        if (subject.api, field.name) == ("ConsumerGroupHeartbeat", "topic_partitions") and not wild:
            return subject.member.owned if subject.member.epoch else []
        elements = []
        for _ in range(self.random.choice([0, 2, 5] if wild else [1] * 7 + [2])):
            elements.append(self.element(subject, parent, field, hints))
            if self.chance(0.8):  # Otherwise the next element is a duplicate.
                subject = replace(subject, partition=1 - subject.partition,
                                  topic=self.random.choice(TOPICS))
                hints = self.hints(subject)
        return elements

    def long_array(self, subject, parent, field, hints):
        """Its elements are about one entity, or each about another one."""
        size, self.bulk = self.bulk, 0
        if self.chance(0.4):
            return [self.element(subject, parent, field, hints)] * size
        prefix = self.random.randrange(1000)
        return [self.element(subject, parent, field, hints
                             | dict.fromkeys(ENTITY_NAMES, f"n{prefix}-{index}")
                             | dict.fromkeys(PARTITION_FIELDS.split(), index))
                for index in range(size)]

    def element(self, subject, parent, field, hints):
        if field.fields:
            return self.struct(subject, field.name, field.fields, hints)
        if field.type == "records":
            return self.records(subject)
        if field.type == "bytes":
            return self.consumer_protocol(subject, field.name)
        name = field.name.removeprefix("v3_and_below_")
        value = self.chance(0.15) != bool(field.default) if field.type == "bool" else default_of(
            replace(field, is_array=False, default=None) if field.is_array else field)
        for key in (name, f"{parent}.{name}", f"{subject.api}.{name}"):
            value = self.random.choice(CHOICES[key]) if key in CHOICES else hints.get(key, value)
        if value is None and (field.is_array or subject.version not in field.nullable):
            value = ""
        return self.perturbed(field.type, value)

    def perturbed(self, kind, value):
        pick = self.random.choice
        if not self.chance(self.wildness):
            return value
        if kind.startswith("int"):
            limit = 2 ** (int(kind[3:]) - 1)
            value = pick([0, 1, -1, -2, value + 1, value - 1, limit - 1, limit - 1, limit - 2,
                          -limit, self.random.randrange(limit), (limit - 1) // 2_000_000])
            return max(-limit, min(value, limit - 1))
        return pick({"string": STRINGS, "bool": [True, False], "uint16": [0, 65535],
                     "float64": [0.0, -1.0, 1.0, 1e-17, 5e-324, 1e15, 9.2e18, 1e308, float("nan")],
                     "uuid": [*self.known.topic_ids.values(),
                              *(uuid.UUID(int=one) for one in (0, 1, 2**128 - 1))]}[kind])

    def mutated(self, data):
        at = self.random.randrange(len(data))
        patch = self.random.choice([b"", b"\0", b"\xff" * 4, b"\x7f\xff\xff\xff", b"\x80" * 9,
                                    self.random.randbytes(1)])
        end = self.random.choice([at, len(data)] + [at + max(len(patch), 1)] * 4)
        return data[:at] + patch + data[end:]

    def consumer_protocol(self, subject, name):
        topic = short_string(self.perturbed("string", subject.topic))
        one, null = struct.pack(">i", 1), struct.pack(">i", -1)
        owned = one + topic + one + struct.pack(">i", self.perturbed("int32", subject.partition))
        data = struct.pack(">h", self.perturbed("int16", self.random.randrange(4))) + (
            owned + null if name == "assignment" else
            one + topic + null + self.random.choice([owned, bytes(4)]) + null + short_string("a"))
        return self.mutated(data) if self.chance(self.wildness) else data

    def records(self, subject):
        pick, producer, vary = self.random.choice, subject.producer, self.perturbed
        texts = [b"a", b"b", b"", b"c" * 200, HOSTILE.encode("latin-1")]
        timestamp = vary("int64", self.clock_ms())
        if subject.version < 3 and self.chance(0.8):
            body = pick([b"\0\0", struct.pack(">bbq", 1, 0, timestamp)]) + b"\0\0\0\1k\0\0\0\1v"
            return struct.pack(">qiI", 0, len(body) + 4, zlib.crc32(body)) + body
        records = [{"key": pick(texts * 4 + [None]), "value": pick(texts + [None]),
                    "time_delta": vary("int32", 0) if abs(timestamp) < 2**62 else 0,
                    "headers": [(b"h", pick(texts))] * pick([0, 1])}
                   for _ in range(pick([1, 1, 2, 5]))]
        identity, sequence, attributes = (-1, -1), -1, pick([0, 0, 1])
        if self.chance(0.65):
            identity = producer.id, producer.epoch
            sequence = producer.sequences[subject.topic, subject.partition]
            attributes |= 0x10 * (producer.name is not None)
            subject.records = len(records)
        if self.chance(self.wildness):
            attributes ^= 1 << self.random.randrange(8)
        batch = record_batch(records, (vary("int64", identity[0]), vary("int16", identity[1])),
                             vary("int32", sequence), attributes, timestamp)
        checked = self.mutated(batch[21:]) if self.chance(self.wildness) else batch[21:]
        return struct.pack(">qiibI", vary("int64", 0), len(checked) + 9, vary("int32", -1), 2,
                           crc32c(checked)) + checked
