"""FindCoordinator, the classic group protocol, and listing, describing and deleting groups."""
from group_members import ClassicMember, Group
from probe import eventually


def case_find(probe):
    group = Group(probe, probe.name("g"))
    probe.coordinator(group.name, transactional=True)

    def find(label, version, key_type, keys=(group.name,)):
        probe.check(label, 1, "FindCoordinator", version, mask=["node_id", "port"], key=group.name,
                    key_type=key_type, coordinator_keys=keys)

    for version in probe.versions("FindCoordinator"):
        find("group", version, 0)
    for version in (1, 4, 6):
        find("transaction", version, 1)
        find("invalid share key", version, 2)
        find("unknown type", version, 9)
    find("no keys", 6, 0, [])
    find("empty and repeated keys", 6, 0, ["", group.name, group.name])


def case_versions(probe):
    for version in probe.versions("JoinGroup"):
        group = Group(probe, probe.name(version))
        member = ClassicMember(group)

        def label(api, text, version=version):
            return text if version in probe.versions(api) else None

        if member.join("new member", version)["error_code"] == 79:
            member.join("with the ID", version)
        member.sync(label("SyncGroup", "leader"), {member.id: b"\xfe\0a"}, min(version, 5))
        member.heartbeat(label("Heartbeat", "stable"), min(version, 4))
        group.describe(label("DescribeGroups", "stable"), min(version, 6),
                       include_authorized_operations=version % 2)
        group.delete(label("DeleteGroups", "not empty"), min(version, 3))
        member.leave(label("LeaveGroup", "member"), min(version, 5))
        member.leave(label("LeaveGroup", "again"), min(version, 5))
        group.delete(label("DeleteGroups", "empty"), min(version, 3))


def case_no_group(probe):
    group = Group(probe, probe.name("g"))
    member = ClassicMember(group)
    member.id = "ghost"
    for label in ("unknown group", "not the coordinator"):
        for version in (2, 9):
            member.join(label, version)
        member.join(f"{label}, short session", session_timeout_ms=1)
        member.sync(label)
        member.heartbeat(label)
        for version in (0, 5):
            member.leave(label, version)
        member.leave(f"{label}, no members", members=[])
        for version in (5, 6):
            group.describe(label, version, include_authorized_operations=True)
        group.call("DescribeGroups", f"{label}, twice", 0, groups=[group.name] * 2)
        group.call("DeleteGroups", f"{label}, twice", None, groups_names=[group.name] * 2)
        group.coordinator = group.coordinator % 3 + 1
    member.join("empty group ID", group_id="")
    member.sync("empty group ID", group_id="")
    member.heartbeat("empty group ID", group_id="")
    member.leave("empty group ID", group_id="")
    group.call("DescribeGroups", "no groups", None)
    group.call("DeleteGroups", "no groups", None)


def case_errors(probe):
    group = Group(probe, probe.name("g"))
    other = ClassicMember(group)
    other.join("no protocols", protocols=[])
    other.join("no protocol type", protocol_type="")
    for timeout in (-1, 5999, 1_800_001):
        other.join(f"session of {timeout}", session_timeout_ms=timeout)
    member = ClassicMember(group).start()
    other.join("other type", protocol_type="consumer")
    other.join("other protocol", protocols=[{"name": "q"}])
    member.join("member with other type", protocol_type="consumer")
    for send in (member.join, member.sync, member.heartbeat):
        send("unknown member", member_id="ghost")
        send("unknown instance", group_instance_id="i")
    for send in (member.sync, member.heartbeat):
        send("other generation", generation_id=7)
    for field in ("protocol_type", "protocol_name"):
        for value in (None, "", "other"):
            member.sync(f"{field} {value!r}", **{field: value})
    member.sync("stable group ignores assignments", {member.id: b"new"})
    other.join()
    other.heartbeat("pending member")
    other.join("pending member with instance", group_instance_id="i")
    other.leave("pending member")
    member.heartbeat("after the pending member left")


def case_rebalance(probe):
    group = Group(probe, probe.name("g"))
    leader, follower = ClassicMember(group, b"1p"), ClassicMember(group, b"2q", protocol="q")
    leader.protocols["q"] = b"1q"
    leader.start()
    follower.join()
    follower.send_join()
    group.wait_for("PreparingRebalance")
    group.describe("preparing")
    leader.heartbeat("preparing")
    leader.sync("preparing")
    leader.sync("preparing, other protocol", protocol_name="q")
    leader.join("common protocol")
    follower.receive("follower")
    group.describe("completing")
    leader.heartbeat("completing")
    leader.join("completing, same bytes")
    follower.send_sync()
    leader.sync("last assignment wins", assignments=[
        {"member_id": member, "assignment": data}
        for member, data in ((leader.id, b"a"), ("ghost", b"b"), (leader.id, b"c"))])
    follower.receive("omitted by the leader")
    follower.join("stable, same bytes")
    group.describe("stable")
    follower.protocols["q"] = b"2Q"
    follower.send_join()
    group.wait_for("PreparingRebalance")
    leader.leave()
    follower.receive("other bytes, new leader")
    follower.leave()
    group.describe("empty")
    ClassicMember(group, kind="connect").start()
    group.describe("reused with another type")


def case_static(probe):
    group = Group(probe, probe.name("g"))
    first = member = ClassicMember(group, instance="i").start()
    for version in (5, 8, 9):
        member = ClassicMember(group, b"v%d" % version, instance="i")
        member.join("leader returns", version)
        member.sync("keeps its assignment")
    for send in (first.join, first.sync, first.heartbeat, first.leave):
        send("fenced")
    member.heartbeat("without the instance", group_instance_id=None)
    group.describe("static member")
    member.leave("several", members=[
        {"group_instance_id": "unknown"}, {}, {"group_instance_id": "i"}, {"member_id": member.id}])
    group.describe("empty")


def case_timeouts(probe):
    for timeout in (-5, 0, 50):
        group = Group(probe, probe.name(timeout))
        member = ClassicMember(group)
        member.join(f"rebalance timeout {timeout}", 3, rebalance_timeout_ms=timeout)
        eventually(lambda member=member: member.heartbeat() == 25)
        member.sync("too late")


def case_large_assignment(probe):
    member = ClassicMember(Group(probe, probe.name("g")))
    member.join(version=3)
    member.sync("too large for the log", {member.id: bytes(1_100_000)})
    member.heartbeat("rebalances again")


def case_list(probe):
    group = Group(probe, probe.name("é"))
    ClassicMember(group).start()

    def check(version, **filters):
        response = group.call("ListGroups", None, version, **filters)
        response["groups"] = [one for one in response["groups"] if one["group_id"] == group.name]
        probe.record(f"ListGroups v{version}: {filters}", response)

    eventually(lambda: group.call("ListGroups", None, None)["error_code"] == 0)
    for version in probe.versions("ListGroups"):
        check(version)
    for states in (["Empty"], ["bogus", " sTABLE "], [""]):
        check(4, states_filter=states)
    for types in (["CLASSIC"], ["consumer", "bogus"], [" classic"]):
        check(5, types_filter=types)
