"""The interface through which a conformance case sends requests and records the responses."""
import time
import uuid

from wire_client import APIS, Connection, read_batches

# The values of these fields are IDs or addresses. Each is replaced with a numbered placeholder, so
# that equal values stay equal. Negative numbers and empty values are kept.
IDS = {"producer_id", "member_id", "cluster_id", "session_id", "host", "port", "client_host"}


def eventually(attempt, seconds=60):
    """Calls attempt() until its result is true, and returns that."""
    deadline = time.monotonic() + seconds
    while not (result := attempt()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)
    return result


class Probe:
    """The cluster has the brokers 1 to 3, and other cases use it at the same time."""

    def __init__(self, brokers, release):
        self.brokers = brokers
        self.release = release
        self.prefix = "c" + uuid.uuid4().hex[:11]
        self.aliases: dict = {self.prefix: "<case>"}
        self.connections = {}
        self.records = []

    def name(self, suffix):
        """A name for a topic, group or transactional ID that only this case uses."""
        return f"{self.prefix}-{suffix}"

    def versions(self, api):
        return APIS[api].releases[self.release]

    def connection(self, broker, lane=0):
        """`lane` is any key. Each lane has its own connection to the broker."""
        if (broker, lane) not in self.connections:
            self.connections[broker, lane] = Connection(self.brokers[broker])
        return self.connections[broker, lane]

    def close(self):
        for connection in self.connections.values():
            connection.close()

    def call(self, broker, api, version=None, /, **fields):
        """Returns the response, or "closed". The default version is the newest."""
        version = self.versions(api)[-1] if version is None else version
        try:
            return self.connection(broker).call(api, version, **fields)
        except ConnectionError:
            self.connections.pop((broker, 0)).close()
            return "closed"

    def check(self, label, broker, api, version=None, /, *, mask=(), sort=(), **fields):
        """Like call(), and records the response."""
        label = f"{api}{'' if version is None else f' v{version}'}: {label}"
        return self.record(label, self.call(broker, api, version, **fields), mask, sort)

    def record(self, label, value, mask=(), sort=()):
        """`mask` names further ID and time fields; `sort` names lists in Kafka's hash order."""
        self.records.append([label, self.normalize(value, "", mask, sort)])
        return value

    def alias(self, kind, value):
        key = value if isinstance(value, str) else (kind, value)
        count = sum(alias.startswith(f"<{kind} ") for alias in self.aliases.values())
        return self.aliases.setdefault(key, f"<{kind} {count}>")

    def normalize(self, value, name, mask, sort):
        if name == "records" and isinstance(value, bytes):
            value = read_batches(value)
        if isinstance(value, dict):
            return {key: self.normalize(one, key, mask, sort) for key, one in value.items()}
        if isinstance(value, (list, tuple)):
            values = [self.normalize(one, name, mask, sort) for one in value]
            return sorted(values, key=repr) if name in sort else values
        if value in (None, "", uuid.UUID(int=0)) or (isinstance(value, int) and value < 0):
            return "<zero uuid>" if isinstance(value, uuid.UUID) else value
        if name in mask:
            return "<masked>"
        if isinstance(value, uuid.UUID):
            return self.alias("uuid", value)
        if name in IDS and (name, value) != ("session_id", 0):
            return self.alias(name, value)
        text = repr(value) if isinstance(value, bytes) else value
        if isinstance(text, str):
            for known in sorted((key for key in self.aliases if isinstance(key, str)), key=len,
                                reverse=True):
                text = text.replace(known, self.aliases[known]) if len(known) > 8 else text
        return text

    def create_topic(self, suffix, replicas=((1, 2, 3),), configs=None):
        """Returns the name and the ID when all brokers know the topic and its leaders serve it."""
        name = self.name(suffix)
        created = self.call(1, "CreateTopics", topics=[{
            "name": name, "num_partitions": -1, "replication_factor": -1,
            "assignments": [{"partition_index": index, "broker_ids": brokers}
                            for index, brokers in enumerate(replicas)],
            "configs": [{"name": key, "value": value} for key, value in (configs or {}).items()],
        }])["topics"][0]
        assert created["error_code"] == 0, created
        eventually(lambda: all(
            self.call(broker, "Metadata", topics=[{"name": name}],
                      allow_auto_topic_creation=False)["topics"][0]["error_code"] == 0
            for broker in self.brokers))
        eventually(lambda: all(
            self.call(brokers[0], "ListOffsets", replica_id=-1, topics=[{
                "name": name, "partitions": [{"partition_index": index, "timestamp": -1}],
            }])["topics"][0]["partitions"][0]["error_code"] == 0
            for index, brokers in enumerate(replicas)))
        self.alias("uuid", created["topic_id"])
        return name, created["topic_id"]

    def coordinator(self, key, transactional=False):
        """Returns the ID of the coordinator when it has loaded its partition."""
        def loaded():
            node = self.call(1, "FindCoordinator", 3, key=key, key_type=transactional)["node_id"]
            if node < 0:
                return None
            if transactional:
                states = self.call(node, "DescribeTransactions",
                                   transactional_ids=[key])["transaction_states"]
            else:
                states = self.call(node, "DescribeGroups", groups=[key])["groups"]
            return states[0]["error_code"] not in (14, 15, 16) and node

        return eventually(loaded)
