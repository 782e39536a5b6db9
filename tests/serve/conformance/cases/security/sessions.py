"""Sessions that expire (KIP-368), a disabled mechanism, and allow.everyone.if.no.acl.found.

A real cluster needs the settings that compare.py lists, for the SECURITY below. One broker is
enough.
"""
import time

import secure_probe
from dialogue import Dialogue, run_all
from sasl_client import SHA256, SHA512
from secure_probe import DENY

SECURITY = secure_probe.SECURITY | {"mechanisms": ["PLAIN", SHA256], "sessionLifetime": "2s",
                                    "allowEveryoneIfNoAcl": True}


def case_lifetime(probe):
    scripts = {f"{mechanism} v{version}": lambda one, login=(mechanism, version): one.log_in(
        login[0], version=login[1]) for mechanism in ("PLAIN", SHA256) for version in (0, 1, 2)}
    run_all(probe, scripts | {"disabled mechanism": lambda one: one.handshake(SHA512),
                              "wrong password": lambda one: one.log_in(password="wrong")})


def case_reauthentication(probe):
    run_all(probe, {
        "same user": lambda one: one.log_in().ping().log_in(),
        "same user, SCRAM": lambda one: one.log_in(SHA256).log_in(SHA256),
        "twice within a second": lambda one: one.log_in().log_in().log_in(),
        "wrong password": lambda one: one.log_in().log_in(password="wrong"),
        "other user": lambda one: one.log_in().log_in("PLAIN", "admin", "admin-secret"),
        "other user, SCRAM": lambda one: one.log_in(SHA256).log_in(SHA256, "admin", "admin-secret"),
        "other mechanism": lambda one: one.log_in().log_in(SHA256),
        "disabled mechanism": lambda one: one.log_in().handshake(SHA512),
        "raw tokens": lambda one: one.log_in(version=None).log_in(version=None),
        "request after the handshake": lambda one: one.log_in().handshake().send("Heartbeat", 4),
        "no handshake": lambda one: one.log_in().authenticate(b"\0alice\0alice-secret"),
    })


def case_expiry(probe):
    topic = {"name": probe.name("t"), "num_partitions": 1, "replication_factor": 1}
    request, versions, token, late, renewed = (Dialogue(probe, label).log_in() for label in (
        "request", "ApiVersions", "SaslAuthenticate", "late login", "renewed in time"))
    old = [Dialogue(probe, f"client without lifetimes, {version}").log_in(version=version)
           for version in (None, 0)]
    time.sleep(1.2)
    renewed.log_in()
    time.sleep(0.9)
    renewed.ping()
    request.send("CreateTopics", 7, topics=[topic])
    versions.api_versions()
    token.authenticate(b"\0alice\0alice-secret")
    late.log_in().ping()
    for dialogue in old:
        dialogue.ping()
    probe.check("not created", 1, "CreateTopics", 4, topics=[topic], validate_only=True)


def case_allow_everyone(probe):
    """Any ACL that matches the resource ends the default, also an ACL for another user."""
    other = "User:" + probe.name("other")
    acls = {"no ACL": [], "literal": [probe.acl("Read Group", probe.name("literal"))],
            "denied": [probe.acl("Delete Group", probe.name("denied"), permission=DENY)],
            "prefixed": [probe.acl("Read Group", probe.name("pre"), secure_probe.PREFIXED)],
            "other type": [probe.acl("Read Topic", probe.name("other type"))]}
    probe.apply("CreateAcls",
                creations=[one | {"principal": other} for one in sum(acls.values(), [])])
    probe.disconnect()  # A session is short.
    probe.synchronize()
    alice = probe.acting_as("alice", "alice-secret")
    # The error codes 30 and 31 are GROUP_ and CLUSTER_AUTHORIZATION_FAILED.
    for label in acls:
        probe.record(label, alice.call(1, "FindCoordinator", 3,
                                       key=probe.name(label))["error_code"] != 30)
    alice.disconnect()
    cluster = alice.call(1, "DescribeCluster", include_cluster_authorized_operations=True)
    probe.record("cluster", cluster["cluster_authorized_operations"])
    probe.record("idempotent producer",
                 alice.call(1, "InitProducerId", transactional_id=None)["error_code"] != 31)
