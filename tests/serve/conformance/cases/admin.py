"""Elections, reassignments, client quotas, features and the metadata quorum."""
import re
import uuid
from typing import Any

from probe import eventually

RATE = "producer_byte_rate"


def partition_of(probe, name):
    return probe.call(1, "Metadata", topics=[{"name": name}])["topics"][0]["partitions"][0]


def reassign(probe, name, replicas, version=None, index=0, **fields):
    probe.check(f"{index} to {replicas}", 2, "AlterPartitionReassignments", version, **fields,
                topics=[{"name": name,
                         "partitions": [{"partition_index": index, "replicas": replicas}]}])


def case_elect_leaders(probe):
    name, _ = probe.create_topic("t", [[1, 2]])
    first = [{"topic": name, "partitions": [0]}]
    for version in probe.versions("ElectLeaders"):
        probe.check("errors", 2, "ElectLeaders", version, topic_partitions=[
            {"topic": name, "partitions": [0, 1, -1, 0]},
            {"topic": probe.name("unknown"), "partitions": [0]}, {"topic": "", "partitions": []}])
    for kind in (1, 2):
        probe.check(f"type {kind}", 2, "ElectLeaders", election_type=kind, topic_partitions=first)
    probe.check("no topics", 2, "ElectLeaders", topic_partitions=[])
    results = probe.call(2, "ElectLeaders", election_type=1, topic_partitions=None)
    probe.record("all topics", [one for one in results["replica_election_results"]
                                if one["topic"] == name])
    reassign(probe, name, [2, 1])
    probe.check("preferred", 2, "ElectLeaders", topic_partitions=first)
    eventually(lambda: partition_of(probe, name)["leader_id"] == 2)


def case_reassignments(probe):
    name, _ = probe.create_topic("t", [[1, 2]])
    for replicas in (None, [], [1, 1], [9], [-1], [1, 2]):
        reassign(probe, name, replicas)
    reassign(probe, name, [1], index=-1)
    reassign(probe, probe.name("unknown"), [1])
    reassign(probe, name, [1], allow_replication_factor_change=False)
    probe.check("no topics", 2, "AlterPartitionReassignments")
    for version, replicas in ((0, [1, 3]), (1, [3, 2])):
        reassign(probe, name, replicas, version, allow_replication_factor_change=False)
        eventually(lambda target=replicas: partition_of(probe, name)["replica_nodes"] == target)
    probe.check("no topics", 2, "ListPartitionReassignments", topics=[])
    probe.check("complete", 2, "ListPartitionReassignments", topics=[
        {"name": one, "partition_indexes": [0, 7, -1]} for one in (name, probe.name("unknown"))])


def quota(entity, *changes):
    """A change with the value None removes the quota."""
    return {"entity": [{"entity_type": kind, "entity_name": name} for kind, name in entity],
            "ops": [{"key": key, "value": value or 0, "remove": value is None}
                    for key, value in changes]}


def find_quotas(probe, *components, version=None, strict=False):
    return probe.call(1, "DescribeClientQuotas", version, strict=strict, components=[
        dict(zip(("entity_type", "match_type", "match"), one)) for one in components])


def case_quotas(probe):
    user = probe.name("u /%")
    of_user = ("user", 0, user)
    entities = [[("user", user)], [("user", user), ("client-id", None)],
                [("client-id", "c"), ("user", user)]]
    lists = ["entries", "entity", "values"]
    for version in probe.versions("AlterClientQuotas"):
        probe.check("set", 2, "AlterClientQuotas", version, sort=lists, entries=[
            quota(entities[0], (RATE, 1e7), ("request_percentage", 100 / 3)),
            quota(entities[1], (RATE, 2.0**63)), quota(entities[2], (RATE, 1024))])
        eventually(lambda: len(find_quotas(probe, of_user)["entries"]) == 3)
        others: Any
        for others, strict in (([], False), ([], True), ([("client-id", 1, None)], True),
                               ([("client-id", 2, None)], False), ([("client-id", 0, "")], False)):
            found = find_quotas(probe, of_user, *others, version=version, strict=strict)
            probe.record(f"DescribeClientQuotas v{version}: {others} {strict}", found, sort=lists)
        probe.check("remove", 2, "AlterClientQuotas", version, sort=lists, entries=[
            quota(one, (RATE, None), ("request_percentage", None)) for one in entities])
        eventually(lambda: not find_quotas(probe, of_user)["entries"])


def case_invalid_quotas(probe):
    def validate(label, *entries):
        probe.check(label, 2, "AlterClientQuotas", entries=entries, validate_only=True,
                    sort=["entity"])

    client = [("client-id", probe.name("c"))]
    for change in (("x", 1), ("x", None), (RATE, 0), (RATE, -1), (RATE, 1.5), (RATE, 1e19),
                   (RATE, float("inf")), (RATE, 1.0000001), (RATE, 5)):
        validate(str(change), quota(client, change))
    for entity in ([], [("x", "y")], [("user", "")], [("ip", None), ("user", "u")],
                   [("user", "a"), ("user", "b")]):
        validate(str(entity), quota(entity, (RATE, 1)))
    validate("duplicate key", quota([*client, ("user", None)], (RATE, 1), (RATE, 2)))
    validate("duplicate entity", quota(client, (RATE, 1)), quota(client, (RATE, 2)))
    probe.record("only validated", find_quotas(probe, ("client-id", 0, probe.name("c"))))
    components: Any
    for components in ([("", 2, None)], [("x", 2, None)], [("user", 0, None)], [("user", 1, "u")],
                       [("user", 2, "u")], [("user", 3, None)], [("user", 2, None)] * 2,
                       [("ip", 2, None)], [("ip", 2, None), ("user", 2, None)]):
        probe.record(f"DescribeClientQuotas: {components}", find_quotas(probe, *components))


def case_features(probe):
    def update(version, *updates):
        response = probe.call(2, "UpdateFeatures", version, validate_only=True, feature_updates=[
            dict(zip(("feature", "max_version_level", "upgrade_type"), one)) for one in updates])
        message = response["error_message"]
        response["error_message"] = message and re.sub(r"(?<=controller )\d+", "<id>", message)
        probe.record(f"UpdateFeatures v{version}: {updates}", response)

    for version in probe.versions("UpdateFeatures"):  # Version 0 has no validate_only.
        update(version, ("group.version", 1))
        update(version, ("group.version", 1), ("x", 1))
    update(2)
    for one in (("group.version", 0), ("group.version", 0, 2), ("group.version", -1),
                ("group.version", 9), ("group.version", 1, 9), ("x", 0), ("metadata.version", 7),
                ("metadata.version", 7, 2), ("metadata.version", 7, 3), ("metadata.version", 999),
                ("kraft.version", 0), ("kraft.version", 1, 2)):
        update(2, one)


def case_describe_quorum(probe):
    def topics(name, *indexes):
        return [{"topic_name": name, "partitions": [{"partition_index": one} for one in indexes]}]

    for version in probe.versions("DescribeQuorum"):
        response = probe.call(2, "DescribeQuorum", version, topics=topics("__cluster_metadata", 0))
        # The number of controllers is not fixed, and the metadata log grows with time.
        state = response["topics"][0]["partitions"][0]
        probe.record("observers", sorted(one["replica_id"] for one in state.pop("observers")))
        state["current_voters"] = [one for one in state["current_voters"]
                                   if one["replica_id"] == state["leader_id"]]
        del response.get("nodes", [])[1:]
        probe.record(f"DescribeQuorum v{version}", response, mask=[
            "leader_id", "leader_epoch", "replica_id", "node_id", "high_watermark",
            "log_end_offset", "last_fetch_timestamp", "last_caught_up_timestamp"])
    for invalid in ([], topics("x", 0), topics("__cluster_metadata", 0, 1)):
        probe.check("invalid", 2, "DescribeQuorum", topics=invalid)


def case_membership(probe):
    for broker in (99, -1):
        probe.check("unknown", 2, "UnregisterBroker", broker_id=broker)
    cluster = probe.call(1, "Metadata", topics=[])["cluster_id"]
    probe.alias("cluster_id", cluster)
    voter = {"cluster_id": cluster, "voter_id": 99, "voter_directory_id": uuid.UUID(int=12345)}
    # A static quorum rejects the request before it connects to this address.
    listeners = [{"name": "CONTROLLER", "host": "127.0.0.1", "port": 0}]
    for api, fields in (("AddRaftVoter", {**voter, "timeout_ms": 60000, "listeners": listeners}),
                        ("RemoveRaftVoter", voter)):
        for version in probe.versions(api):
            probe.check("static quorum", 2, api, version, **fields)
        change: Any
        for change in ({"cluster_id": "x"}, {"cluster_id": None}, {"voter_id": -1},
                       {"voter_directory_id": uuid.UUID(int=0)}):
            probe.check(str(change), 2, api, **{**fields, **change})
    probe.check("no listeners", 2, "AddRaftVoter", **voter)


def case_expired_timeouts(probe):
    name, _ = probe.create_topic("t", [[1]])
    for api, fields in {
        "DeleteTopics": {"topics": [{"name": name}]},
        "CreatePartitions": {"topics": [{"name": name, "count": 2, "assignments": None}]},
        "ElectLeaders": {"topic_partitions": [{"topic": name, "partitions": [0]}]},
        "AlterPartitionReassignments": {"topics": [{"name": name, "partitions": [{}]}]},
        "ListPartitionReassignments": {"topics": [{"name": name, "partition_indexes": [0]}]},
        "UpdateFeatures": {},
    }.items():
        probe.check("timeout 0", 2, api, timeout_ms=0, **fields)
    probe.check("unchanged", 2, "CreatePartitions", timeout_ms=60000,
                topics=[{"name": name, "count": 1}])
