"""The APIs that manage ACLs and SCRAM credentials.

compare.py lists the settings for a real cluster.
"""
from dialogue import Dialogue, run_all
from sasl_client import MECHANISMS, SHA256, SHA512, credential
from secure_probe import (
    ALLOW,
    ANY_ACL,
    DENY,
    LITERAL,
    MATCH,
    PASSWORD,
    PREFIXED,
    SECURITY,  # noqa: F401
    exact_filter,
)

LISTS = ("resources", "acls", "matching_acls")


def case_acl_versions(probe):
    acl = probe.acl("Read Topic", principal="User:" + probe.name("u"))
    for version in probe.versions("CreateAcls"):
        probe.check("twice", 2, "CreateAcls", version, creations=[acl, acl])
        probe.check("again", 2, "CreateAcls", version, creations=[acl])
        probe.wait_for_acl(acl)
        probe.check("one", 3, "DescribeAcls", version, **exact_filter(acl))
        probe.check("twice", 2, "DeleteAcls", version, filters=[exact_filter(acl)] * 2)
        probe.check("again", 2, "DeleteAcls", version, filters=[exact_filter(acl)])
        probe.wait_for_acl(acl, present=False)
        probe.check("none", 3, "DescribeAcls", version, **exact_filter(acl))
    probe.check("empty", 2, "CreateAcls")
    probe.check("empty", 2, "DeleteAcls")


def case_invalid_acls(probe):
    acl = probe.acl("Read Group", probe.name("g"), principal="User:" + probe.name("u"))
    values: dict[str, list] = {
        "resource_type": [0, 1, 4, 6, 7, 99], "resource_name": ["", "a b"],
        "resource_pattern_type": [0, 1, 2, 99], "operation": [0, 1, 12, 13, 15, 99],
        "principal": ["", "name", "User:", ":name", "User:a:b"], "permission_type": [0, 1, 99],
        "host": ["", "not a host", "::1", "127.0.0.0/8", "127.0.0.0/99"]}
    changes = [{key: value} for key in values for value in values[key]]
    changes.append({"resource_type": 4, "resource_name": "kafka-cluster",
                    "resource_pattern_type": PREFIXED})
    for change in changes:
        probe.check(f"{change} and a valid ACL", 2, "CreateAcls", creations=[acl | change, acl])
    probe.synchronize()
    own = ANY_ACL | {"principal_filter": acl["principal"]}
    probe.check("created", 1, "DescribeAcls", sort=LISTS, **own)
    for key in ("resource_type_filter", "pattern_type_filter", "operation", "permission_type"):
        for value in (0, 99):
            probe.check(f"{key} {value}", 1, "DescribeAcls", **own | {key: value})
            probe.check(f"{key} {value}", 1, "DeleteAcls",
                        filters=[own | {key: value}, own | {"host_filter": "none"}])


def case_acl_filters(probe):
    name, principal = probe.name("topic"), "User:" + probe.name("u")
    probe.apply("CreateAcls", creations=[one | {"principal": principal} for one in (
        probe.acl("Read Topic", name), probe.acl("All Topic", name, host="127.0.0.1"),
        probe.acl("Write Topic", name, permission=DENY), probe.acl("Read Topic", name, PREFIXED),
        probe.acl("Read Topic"), probe.acl("Read Topic", "*"), probe.acl("Read Group", name),
        probe.acl("Read Topic", name + "x", PREFIXED), probe.acl("Alter Cluster"))])
    probe.apply("CreateAcls", creations=[probe.acl("Read Topic", name, principal="User:*")])
    probe.synchronize()
    own = ANY_ACL | {"principal_filter": principal}
    filters: dict = {
        f"pattern {pattern}, {label}": {"pattern_type_filter": pattern, "resource_name_filter": one}
        for pattern in (1, MATCH, LITERAL, PREFIXED)
        for label, one in (("no name", None), ("name", name), ("star", "*"))}
    values: dict[str, list] = {
        "resource_type_filter": [3, 4], "resource_name_filter": [""],
        "host_filter": ["*", "127.0.0.1", ""], "operation": [2, 3, 8],
        "permission_type": [DENY, ALLOW], "principal_filter": ["", "x"]}
    filters |= {f"{key} {value!r}": {key: value} for key in values for value in values[key]}
    for one in (None, "User:*"):
        filters[f"principal {one}"] = {"principal_filter": one, "resource_name_filter": name}
    for label, change in filters.items():
        probe.check(label, 1, "DescribeAcls", sort=LISTS, **own | change)
    for labels in (["operation 8", "permission_type 2"], ["pattern 3, name", "host_filter ''"],
                   ["pattern 2, name", "pattern 4, no name"], ["pattern 1, no name"]):
        probe.check(str(labels), 2, "DeleteAcls", sort=LISTS,
                    filters=[own | filters[one] for one in labels])


def describe(probe, label, *names):
    probe.check(label, 1, "DescribeUserScramCredentials", sort=["results", "credential_infos"],
                users=[{"name": name} for name in names])


def alter(probe, label, upsertions=(), deletions=()):
    probe.check(label, 2, "AlterUserScramCredentials", sort=["results"], upsertions=upsertions,
                deletions=[{"name": name, "mechanism": code} for name, code in deletions])


def case_credentials(probe):
    name = probe.name("u")

    def logins(label, password=PASSWORD):
        probe.synchronize()
        describe(probe, label, name)
        run_all(probe, {f"{label}: {mechanism}": lambda one, mechanism=mechanism: one.log_in(
            mechanism, name, password) for mechanism in MECHANISMS})

    alter(probe, "create", [credential(name, PASSWORD)])
    logins("created")
    session = Dialogue(probe, "a session outlives its user").log_in(SHA256, name, PASSWORD)
    alter(probe, "add", [credential(name, "new", SHA512, 8192, b"other salt")])
    logins("another password for SHA-512", "new")
    users: list | None
    for users in (None, []):
        results = probe.call(1, "DescribeUserScramCredentials", users=users)["results"]
        probe.record(f"all users: {users}", [one for one in results if one["user"] in (
            name, "alice")], sort=["", "credential_infos"])
    alter(probe, "replace", [credential(name, "new", SHA256, 4097)])
    alter(probe, "delete one", deletions=[(name, 2)])
    logins("replaced", "new")
    alter(probe, "delete the last", deletions=[(name, 1)])
    alter(probe, "delete again", deletions=[(name, 1)])
    logins("deleted", "new")
    session.ping()


def case_invalid_credentials(probe):
    name, other = probe.name("u"), probe.name("v")
    valid = credential(name, PASSWORD)
    values: dict[str, list] = {"name": [""], "mechanism": [0, 3, -1], "salt": [b""],
                               "iterations": [-1, 0, 4095, 16384, 16385],
                               "salted_password": [b"", b"short"]}
    for key in values:
        for value in values[key]:
            alter(probe, f"{key} {value!r}", [valid | {key: value}])
    alter(probe, "all invalid", [valid | {"name": "", "mechanism": 0, "iterations": 0}])
    alter(probe, "mechanism and iterations", [valid | {"mechanism": 0, "iterations": 0}])
    alter(probe, "empty")
    alter(probe, "valid", [valid])
    for label, deletions in {"no name": [("", 1)], "mechanism": [(name, 0)],
                             "unknown user": [(other, 1)], "other mechanism": [(name, 2)],
                             "twice": [(name, 1)] * 2, "both": [(name, 1), (name, 2)]}.items():
        alter(probe, f"delete: {label}", deletions=deletions)
    alter(probe, "twice", [valid, valid])
    alter(probe, "both mechanisms", [valid, credential(name, PASSWORD, SHA512)])
    alter(probe, "change and delete", [valid], [(name, 1)])
    alter(probe, "add and delete", [credential(name, PASSWORD, SHA512)], [(name, 1)])
    alter(probe, "one of two users", [valid | {"iterations": 1}, valid | {"name": other}])
    probe.synchronize()
    describe(probe, "known and unknown", name, other, probe.name("unknown"), "")
    describe(probe, "duplicates", name, name, other, probe.name("unknown"), probe.name("unknown"))
