"""The matching of ACLs, and the APIs whose authorization has further rules.

compare.py lists the settings for a real cluster.
"""
from api_requests import Resources
from group_members import Consumer, Group
from probe import eventually
from record_requests import fetched, position, produce
from secure_probe import DENY, OPERATIONS, PREFIXED, SECURITY, exact_filter  # noqa: F401
from share_members import ACCEPT, ShareGroup, ShareMember
from wire_client import record_batch


def names_of(bits):
    return [name for code, name in enumerate(OPERATIONS) if bits >> code & 1] if bits >= 0 else bits


def topic_operations(user, name):
    topic = user.call(1, "Metadata", topics=[{"name": name}], allow_auto_topic_creation=False,
                      include_topic_authorized_operations=True)["topics"][0]
    return [topic["error_code"], names_of(topic["topic_authorized_operations"])]


def case_operations(probe):
    """The implied operations, as the authorized_operations fields report them."""
    the = Resources(probe, "groups")
    kinds = ("Topic", "Group", "Cluster")
    acls = {}
    for operation in OPERATIONS[2:13]:
        acls[f"allow {operation}"] = [f"{operation} {kind}" for kind in kinds]
        acls[f"deny {operation}"] = [f"All {kind}" for kind in kinds] + [
            probe.acl(f"{operation} {kind}", permission=DENY) for kind in kinds]
    for label, user in zip([*acls, "super user"], [*probe.users(*acls.values()), probe]):
        group = user.call(the.nodes["group"], "DescribeGroups", groups=the.groups,
                          include_authorized_operations=True)["groups"][0]
        cluster = user.call(1, "DescribeCluster", include_cluster_authorized_operations=True)
        metadata = user.call(1, "Metadata", 10, include_cluster_authorized_operations=True)
        probe.record(label, {
            "topic": topic_operations(user, the.topics[0][0]),
            "group": [group["error_code"], names_of(group["authorized_operations"])],
            "cluster": names_of(cluster["cluster_authorized_operations"]),
            "cluster in Metadata": names_of(metadata["cluster_authorized_operations"])})
        user.disconnect()


def case_patterns(probe):
    name, _ = probe.create_topic("topic", [[1]])

    def read(*pattern, **fields):
        return probe.acl("Read Topic", *pattern, **fields)

    acls = {
        "literal": [read(name)], "literal prefix": [read(name[:-1])],
        "other case": [read(name.upper())], "literal with a star": [read(name[:-1] + "*")],
        "prefix": [read(name[:-1], PREFIXED)], "whole name as prefix": [read(name, PREFIXED)],
        "longer prefix": [read(name + "x", PREFIXED)], "wildcard": [read("*")],
        "star as prefix": [read("*", PREFIXED)], "other type": ["Read Group"],
        "own host": [read(host="127.0.0.1")], "other host": [read(host="127.0.0.2")],
        "host name": [read(host="localhost")], "own subnet": [read(host="127.0.0.0/30")],
        "other subnet": [read(host="127.0.1.0/24")],
        "deny and allow": [read(name), read(name, permission=DENY)],
        "deny prefix": [read(name), read(permission=DENY)],
        "deny wildcard": [read(name), read("*", permission=DENY)],
        "deny literal": [read("*"), read(name, permission=DENY)],
        "deny own host": [read(), read(permission=DENY, host="127.0.0.1")],
        "deny other host": [read(), read(permission=DENY, host="127.0.0.2")],
        "only deny": [read(permission=DENY)],
    }
    for label, user in zip(acls, probe.users(*acls.values())):
        probe.record(label, topic_operations(user, name))
        user.disconnect()


def case_principals(probe):
    name, _ = probe.create_topic("t", [[1]])
    user, = probe.users([])
    for operation, principal, fields in (
        ("Read", "Group:" + user.login[0], {}), ("Read", "user:" + user.login[0], {}),
        ("Read", "Group:*", {}), ("Read", "User:*", {}), ("All", None, {}),
        ("Delete", "User:*", {"permission": DENY}), ("All", "User:admin", {"permission": DENY}),
    ):
        probe.grant(user, probe.acl(f"{operation} Topic", principal=principal, **fields))
        probe.record("after the next ACL", [operation, principal, fields,
                                            topic_operations(user, name)])
    probe.record("super user", topic_operations(probe, name))


def case_topic_listings(probe):
    names = [probe.create_topic(one, [[1]])[0] for one in "abc"]
    user, = probe.users([probe.acl("Describe Topic", name) for name in names[::2]])
    for api, version, topics in (("Metadata", 0, []), ("Metadata", 13, None),
                                 ("DescribeTopicPartitions", 0, [])):
        listed = user.call(1, api, version, topics=topics)["topics"]
        probe.record(f"{api} v{version}",
                     sorted(one["name"] for one in listed if probe.prefix in one["name"]))
    for first in (0, 1):
        user.check("one page", 1, "DescribeTopicPartitions", response_partition_limit=1,
                   topics=[{"name": one} for one in names], cursor={"topic_name": names[first]})


def case_topic_creation(probe):
    existing, _ = probe.create_topic("t", [[1]])
    acls: list[list] = [
        [], ["Describe Topic"], ["Create Topic"], ["Create Cluster"],
        ["Describe Topic", "Create Topic"], ["Describe Topic", "Create Cluster"],
        ["Create Cluster", "DescribeConfigs Topic"],
        ["Create Cluster", "Describe Topic", probe.acl("Create Topic", permission=DENY)],
        ["Delete Cluster"]]
    names = [probe.name(f"auto{index}") for index in range(len(acls))]
    for index, user in enumerate(probe.users(*acls)):
        label = ", ".join(one if isinstance(one, str) else "deny" for one in acls[index])
        for version in (0, 13):
            topics = user.call(1, "Metadata", version, topics=[
                {"name": f"{names[index]}-{version}"}, {"name": existing}])["topics"]
            probe.record(f"Metadata v{version}: {label}",
                         sorted([one["name"], one["error_code"]] for one in topics))
        created = user.call(1, "CreateTopics", topics=[
            {"name": names[index], "num_partitions": 1, "replication_factor": 1}])["topics"][0]
        probe.record(f"CreateTopics: {label}", created | {"configs": bool(created["configs"])})
        user.check(label, 1, "DeleteTopics", timeout_ms=60_000, topics=[{"name": probe.name("x")}])

    def automatic():
        return sorted(one["name"] for one in probe.call(1, "Metadata", topics=None)["topics"]
                      if one["name"].startswith(probe.name("auto")) and one["name"].count("-") == 2)

    eventually(lambda: len(automatic()) >= 6)
    probe.synchronize()
    probe.record("created by Metadata", automatic())


def case_invalid_and_denied(probe):
    """The order of validation and authorization."""
    user, = probe.users([])
    name = probe.name("t")
    requests: tuple[tuple[str, dict], ...] = (
        ("CreateTopics", {"topics": [{"name": one} for one in (name, name, "a b")]}),
        ("CreateTopics", {"topics": [{"name": "__cluster_metadata"}]}),
        ("CreatePartitions", {"timeout_ms": 60_000, "topics": [{"name": name}] * 2}),
        ("DeleteTopics", {"timeout_ms": 60_000, "topics": [{"name": name}] * 2}),
        ("Produce", produce((name, None), record_batch([b"v"]), acks=2) | {"version": 12}),
        ("JoinGroup", {}), ("SyncGroup", {}), ("ConsumerGroupHeartbeat", {}),
        ("ShareGroupHeartbeat", {}), ("ShareFetch", {}), ("ShareAcknowledge", {}),
        ("InitProducerId", {"transactional_id": ""}),
        ("FindCoordinator", {"key_type": 2, "coordinator_keys": ["x"]}),
        ("DescribeQuorum", {}), ("CreateAcls", {"creations": [probe.acl("Any Any", principal="")]}),
        ("DescribeLogDirs", {"topics": None}), ("ElectLeaders", {"topic_partitions": None}),
        *(("DescribeConfigs", {"resources": [{"resource_type": kind, "resource_name": "1"}]})
          for kind in (8, 16, 99)),
        *((api, {"resources": [{"resource_type": kind, "resource_name": one}]})
          for api in ("AlterConfigs", "IncrementalAlterConfigs")
          for kind, one in ((4, ""), (4, "2"), (8, "1"), (16, name), (99, name))),
    )
    for api, fields in requests:
        user.check("no ACL", 1, api, fields.pop("version", None), **fields)
    probe.record("invalid name", user.call(1, "Metadata", topics=[{"name": "a b"}])["topics"])
    user.connection(1).send("Produce", 12, **produce((name, None), record_batch([b"v"]), acks=0))
    user.check("after a denied Produce with acks=0", 1, "Heartbeat")


def case_replica_requests(probe):
    topic = Resources(probe, "records").topics[0]
    for label, user in zip(("Read", "ClusterAction"),
                           probe.users(["Read Topic"], ["ClusterAction Cluster"])):
        user.check(label, 1, "OffsetForLeaderEpoch",
                   topics=[{"topic": topic[0], "partitions": [{}]}])
        if label == "Read":
            for version in (12, 18):
                user.check("as a follower", 1, "Fetch", version, replica_id=2,
                           replica_state={"replica_id": 2}, topics=[position(topic)])
        else:
            user.check("as a consumer", 1, "Fetch", topics=[position(topic)])


def case_fetch_session(probe):
    topics = Resources(probe, "records", 2).topics
    user, = probe.users([probe.acl("Read Topic", topics[0][0])])
    first, second = user.bind(user.login[0], [probe.acl("Read Topic", one[0]) for one in topics])
    session = user.check("open", 1, "Fetch", session_epoch=0, sort=["responses"],
                         topics=[position(one, 1) for one in topics])["session_id"]
    user.check("unchanged", 1, "Fetch", session_id=session, session_epoch=1)
    probe.call(1, "DeleteAcls", filters=[exact_filter(first)])
    probe.grant(user, second)
    for epoch in (2, 3):
        user.check("swapped ACLs", 1, "Fetch", session_id=session, session_epoch=epoch,
                   sort=["responses"])
    response = user.call(1, "Fetch", max_wait_ms=120_000, min_bytes=1, topics=[position(topics[0])])
    probe.record("a denied Fetch does not wait", fetched(response))


def case_idempotent_producer(probe):
    """Without IdempotentWrite, InitProducerId needs Write for any topic name."""
    name, _ = topic = probe.create_topic("t", [[1]])

    def write(*pattern, **fields):
        return probe.acl("Write Topic", *pattern, **fields)

    acls = {
        "literal": [write(probe.name("missing"))], "prefix": [write()], "wildcard": [write("*")],
        "All": ["All Topic"], "Read": ["Read Topic"], "other host": [write(host="127.0.0.2")],
        "TransactionalId": ["Write TransactionalId"], "Cluster": ["IdempotentWrite Cluster"],
        "denied literal": [write(name), write(name, permission=DENY)],
        "denied prefix": [write(name), write(permission=DENY)],
        "denied shorter prefix": [write(name, PREFIXED), write(permission=DENY)],
        "denied wildcard": [write(name), write("*", permission=DENY)],
        "denied part of a prefix": [write(), write(name, permission=DENY)],
        "denied part of the wildcard": [write("*"), write(permission=DENY)],
        "denied IdempotentWrite": [write(), probe.acl("IdempotentWrite Cluster", permission=DENY)],
    }
    users = dict(zip(acls, probe.users(*acls.values())))
    ids = eventually(lambda: (one := probe.call(1, "InitProducerId", transactional_id=None))[
        "error_code"] == 0 and one)
    for label, user in users.items():
        probe.record(label, user.call(1, "InitProducerId", transactional_id=None)["error_code"])
    for label in ("Cluster", "denied IdempotentWrite"):
        users[label].check(label, 1, "Produce",
                           **produce(topic, record_batch([b"v"], (ids["producer_id"], 0), 0)))
    users["prefix"].check("only the request is transactional", 1, "Produce",
                          **produce(topic, record_batch([b"v"]), transactional_id=name))
    users["All"].check("only the batch is transactional", 1, "Produce",
                       **produce(topic, record_batch([b"v"], (ids["producer_id"], 0), 1, 0x10)))


def case_transaction_topics(probe):
    the = Resources(probe, "transactions", 2)
    add = next(one for one in the.requests("transactions") if one.api == "AddPartitionsToTxn")
    probe.call(add.node, add.api, 3, **add.fields)
    user, cluster = probe.users(
        ["Describe TransactionalId", probe.acl("Describe Topic", the.topics[0][0])],
        ["Describe Cluster"])
    user.check("one topic is hidden", add.node, "DescribeTransactions",
               mask=["transaction_start_time_ms"], transactional_ids=the.transactional_ids[:1])
    for api, node, key in (("ListTransactions", add.node, "transaction_states"),
                           ("ListGroups", the.nodes["group"], "groups")):
        probe.record(f"{api} with Describe Cluster",
                     any(probe.prefix in str(one) for one in cluster.call(node, api)[key]))


def case_consumer_topics(probe):
    topics = [probe.create_topic(one, [[1]])[0] for one in "ab"]
    user, = probe.users(["Read Group", probe.acl("Describe Topic", topics[0])])
    member = Consumer(Group(probe, probe.name("names")), "a", topics)
    member.join()
    member.wait_for(2)
    member.group.probe = user
    member.group.describe_consumers("an assigned topic is hidden")
    probe.record("heartbeat without the names", member.heartbeat()["error_code"])
    member = Consumer(Group(probe, probe.name("regex")), "a", [])
    member.group.probe = user
    member.join(subscribed_topic_regex=probe.name(".*"))
    eventually(lambda: member.heartbeat() and member.assigned)
    probe.record("assigned by the regex", member.assigned)


def case_share_topics(probe):
    the = Resources(probe, "shares")
    user, = probe.users(["Read Group", "Read Topic"])
    group = ShareGroup(probe, the.groups[0], the.topics[0])
    group.probe = user
    member = ShareMember(group, "a")
    member.join()
    eventually(lambda: member.heartbeat() and member.assigned)
    member.fetch("allowed")
    probe.grant(user, probe.acl("All Topic", permission=DENY))
    group.describe_shares("an assigned topic is hidden")
    member.acknowledge("denied", (0, 0, ACCEPT))
    member.fetch("denied, with acknowledgements", (0, 0, ACCEPT), max_wait_ms=0)
    group.probe = probe
    group.offsets("not acknowledged")
