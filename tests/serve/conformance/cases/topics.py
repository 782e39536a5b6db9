"""CreateTopics, DeleteTopics and CreatePartitions."""
import uuid

from probe import eventually

UNKNOWN_ID = uuid.UUID(int=12345)


def topic(name, partitions=1, factor=1, replicas=(), configs=()):
    """`replicas` and `configs` are lists of pairs."""
    return {"name": name, "num_partitions": partitions, "replication_factor": factor,
            "assignments": [{"partition_index": index, "broker_ids": ids}
                            for index, ids in replicas],
            "configs": [{"name": key, "value": value} for key, value in configs]}


def create(probe, label, *topics, version=7, **fields):
    """Omits the built-in defaults, which case_create_returns_configs records."""
    response = probe.call(2, "CreateTopics", version, topics=topics, **fields)
    for result in response["topics"]:
        if result.get("configs"):
            result["configs"] = [list(one.values()) for one in result["configs"]
                                 if one["config_source"] != 5]
    return probe.record(f"CreateTopics v{version}: {label}", response)["topics"]


def replicas_of(probe, name):
    found = probe.call(1, "Metadata", topics=[{"name": name}], allow_auto_topic_creation=False)
    return sorted((one["partition_index"], one["replica_nodes"])
                  for one in found["topics"][0]["partitions"])


def case_create_versions(probe):
    for version in probe.versions("CreateTopics"):
        new = topic(probe.name(version), 2, configs=[("retention.ms", "1000")])
        create(probe, "validate", new, version=version, validate_only=True)
        create(probe, "new", new, version=version)
        create(probe, "exists", new, version=version)


def case_create_returns_configs(probe):
    probe.check("defaults", 1, "CreateTopics", topics=[topic(probe.name("t"), -1, -1)])


def case_create_names(probe):
    name = probe.name("t")
    create(probe, "no topics")
    for invalid in ("", ".", "..", "a b", "é", "x" * 250, "__cluster_metadata"):
        create(probe, "invalid name", topic(invalid))
    create(probe, "duplicate", topic(name), topic(name + ".a"), topic(name))
    create(probe, "collision", topic(name + "_a"))


def case_create_counts(probe):
    name = probe.name("t")
    for counts in ((0, 1), (-2, 1), (1, 0), (1, -2), (0, 0), (1, 4), (1, 32767), (10000, 1),
                   (10001, 1), (2**31 - 1, 1)):
        create(probe, str(counts), topic(name, *counts), validate_only=True)
    create(probe, "sum", topic(name, 6000), topic(name + "2", 6000), validate_only=True)
    for timeout in (0, -1, -2**31, 2**31 - 1):
        create(probe, f"timeout {timeout}", topic(probe.name(timeout)), timeout_ms=timeout)


def case_create_assignments(probe):
    name = probe.name("t")
    create(probe, "with factor", topic(name, -1, 1, [(0, [1])]))
    create(probe, "with count", topic(name, 1, -1, [(0, [1])]))
    for replicas in ([(0, [])], [(0, [1, 1])], [(0, [9])], [(0, [-1])], [(0, [1]), (1, [1, 2])],
                     [(1, [1])], [(-1, [1])], [(0, [1]), (0, [2])], [(1, [3, 1]), (0, [2, 3])]):
        create(probe, str(replicas), topic(name, -1, -1, replicas))
    probe.record("replicas", eventually(lambda: replicas_of(probe, name)))


def case_create_configs(probe):
    for configs in (
        [("no.such.key", "1")], [("retention.ms", None), ("segment.ms", None)],
        [("retention.ms", "x")], [("retention.ms", "x"), ("retention.ms", " +05 ")],
        [("min.compaction.lag.ms", "2"), ("max.compaction.lag.ms", "1")],
        [("cleanup.policy", "compact, delete"), ("retention.ms", str(2**63 - 1)),
         ("message.timestamp.type", "CreateTime"), ("segment.bytes", "52428800"),
         ("min.cleanable.dirty.ratio", ".010"), ("preallocate", "TRUE")],
    ):
        create(probe, str(configs), topic(probe.name("t"), configs=configs), validate_only=True)


def case_delete_versions(probe):
    for version in probe.versions("DeleteTopics"):
        name, _ = probe.create_topic(version, [[1]])
        for label, names in (("duplicate", [name, name]), ("exists", [name]), ("gone", [name])):
            probe.check(label, 3, "DeleteTopics", version, topic_names=names, timeout_ms=60000,
                        topics=[{"name": one} for one in names])


def case_delete_by_id(probe):
    name, topic_id = probe.create_topic("t", [[1]])
    by_id = {"topic_id": topic_id}
    for label, topics in (
        ("no topics", []), ("neither", [{}]), ("both", [{"name": name, **by_id}]),
        ("duplicate", [by_id, by_id]), ("name and ID", [by_id, {"name": name}]),
        ("unknown", [{"topic_id": UNKNOWN_ID}]), ("invalid name", [{"name": ""}]),
        ("exists", [by_id]), ("gone", [by_id]),
    ):
        probe.check(label, 2, "DeleteTopics", topics=topics, timeout_ms=60000)
    create(probe, "same name", topic(name))
    probe.check("old ID", 2, "DeleteTopics", topics=[by_id], timeout_ms=60000)


def case_create_partitions(probe):
    name, _ = probe.create_topic("t", [[1, 2]])

    def grow(label, count, replicas=None, version=None, names=(name,), **fields):
        assignments = replicas and [{"broker_ids": ids} for ids in replicas]
        probe.check(label, 2, "CreatePartitions", version, timeout_ms=60000, **fields, topics=[
            {"name": one, "count": count, "assignments": assignments} for one in names])

    for count in (1, 0, -2**31, 20000):
        grow(f"count {count}", count, validate_only=True)
    for replicas in ([], [[]], [[1]], [[1, 1]], [[1, 9]], [[1, 2], [2, 3]]):
        grow(str(replicas), 2, replicas)
    grow("unknown", 2, names=[probe.name("unknown")])
    grow("duplicate", 2, names=[name, name])
    for version in probe.versions("CreatePartitions"):
        grow("validate", version + 2, None, version, validate_only=True)
        grow("assigned", version + 2, [[3, 1]], version)
    grow("placed", 6)
    eventually(lambda: len(replicas_of(probe, name)) == 6)
    probe.record("replicas", replicas_of(probe, name)[:5])
