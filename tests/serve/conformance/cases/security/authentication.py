"""SaslHandshake, SaslAuthenticate, and all other APIs before the authentication.

compare.py lists the settings for a real cluster.
"""
from operator import methodcaller

from api_requests import FAMILIES, Resources
from dialogue import run_all
from sasl_client import HASHES, MECHANISMS, NONCE, SHA256, SHA512, Scram, credential
from secure_probe import SECURITY  # noqa: F401
from wire_client import APIS

TOKEN = b"\0alice\0alice-secret"


def outcome(connection):
    """The responses up to the end of the connection."""
    responses = []
    try:
        while True:
            responses.append(connection.receive())
    except ConnectionError:
        connection.close()
        return [*responses, "closed"]


def case_other_apis(probe):
    the = Resources(probe, "all")
    before = the.state()
    covered = {"ApiVersions", "SaslHandshake", "SaslAuthenticate"}
    for family in FAMILIES:
        pending = {}  # Kafka closes a connection after a delay, so all requests go out first.
        for request in the.requests(family):
            covered.add(request.api)
            oldest, newest = request.versions[0], request.versions[-1]
            for stage, version in (("before", newest), ("after", oldest), ("after", newest)):
                label = f"{request.label} v{version}: {stage} the handshake"
                if label not in pending:
                    pending[label] = connection = probe.connect(request.node)
                    if stage == "after":
                        connection.call("SaslHandshake", 1, mechanism="PLAIN")
                    connection.send(request.api, version, **request.fields)
        for label, connection in pending.items():
            probe.record(label, outcome(connection))
    assert covered == set(APIS), f"api_requests.py lacks {set(APIS) - covered}"
    the.record_changes(before)


def case_order(probe):
    run_all(probe, {
        "ApiVersions first": lambda one: one.api_versions().log_in(),
        "ApiVersions v0 first": lambda one: one.api_versions(0).log_in(),
        "only ApiVersions": lambda one: one.api_versions(),
        "ApiVersions twice": lambda one: one.api_versions().api_versions().log_in(),
        "invalid ApiVersions": lambda one: one.api_versions(3, "a b").api_versions().log_in(),
        "ApiVersions for another node": lambda one: one.send(
            "ApiVersions", 5, client_software_name="a", client_software_version="1",
            cluster_id="x", node_id=2).log_in(),
        "ApiVersions after the handshake": lambda one: one.handshake().api_versions(),
        "ApiVersions at the end": lambda one: one.log_in().api_versions().api_versions(),
        "no handshake": lambda one: one.authenticate(TOKEN),
        "no handshake, raw token": lambda one: one.authenticate(TOKEN, None),
        "two handshakes": lambda one: one.handshake().handshake(),
        "raw token after v1": lambda one: one.handshake().authenticate(TOKEN, None),
        "SaslAuthenticate after v0": lambda one: one.handshake(version=0).authenticate(TOKEN),
        "request within SCRAM": lambda one: one.handshake(SHA256).authenticate(
            Scram(SHA256, "alice", "").first()).send("Heartbeat", 4),
        "SaslAuthenticate at the end": lambda one: one.log_in().authenticate(TOKEN),
        "second login": lambda one: one.log_in().log_in(),
        "second login, other user": lambda one: one.log_in().log_in(
            "PLAIN", "admin", "admin-secret"),
        "second login, other mechanism": lambda one: one.log_in().log_in(SHA256),
        "second handshake v0": lambda one: one.log_in().handshake(version=0),
    })


def case_unsupported_version(probe):
    connection = probe.connect()
    for _ in range(2):
        connection.send_frame(b"\0\x12\0\x63\0\0\0\0\xff\xff\0")  # ApiVersions v99.
        probe.record("ApiVersions v99", connection.receive_frame().hex())
    connection = probe.connect()
    connection.socket.sendall((524_288 + 1).to_bytes(4, "big"))
    probe.record("larger than sasl.server.max.receive.size", outcome(connection))


def case_mechanisms(probe):
    run_all(probe, {f"{name!r} v{version}": methodcaller("handshake", name, version)
                    for name in ("GSSAPI", "OAUTHBEARER", "plain", "") for version in (0, 1)})


def case_passwords(probe):
    run_all(probe, {
        f"{mechanism} {'raw' if version is None else f'v{version}'}: {user} {password}":
        methodcaller("log_in", mechanism, user, password, version)
        for mechanism in MECHANISMS for version in (None, 0, 1, 2)
        for user, password in (("alice", "alice-secret"), ("alice", "wrong"), ("nobody", "x"))})


def tokens(mechanism, *messages):
    return {repr(message): lambda one, message=message: one.handshake(mechanism).authenticate(
        message) for message in messages}


def case_plain_messages(probe):
    run_all(probe, tokens(
        "PLAIN", b"alice" + TOKEN, b"admin" + TOKEN, b"admin\0alice\0wrong", b"", b"alice",
        b"alice\0alice-secret", TOKEN + b"\0", TOKEN + b"\0x\0y", b"\0\0x", b"\0alice\0", b"\0\0",
        b"\0Alice\0alice-secret", b"\0\xff\0x"))


def case_scram_first_messages(probe):
    run_all(probe, tokens(SHA256, b"", b"x", TOKEN, *(one.format(NONCE).encode() for one in (
        "n,,n=alice", "n,,n=alice,r=", "n,,n=,r={}", "n,,r={},n=alice", "y,,n=alice,r={}",
        "p=tls-unique,,n=alice,r={}", "n,,n=a=b,r={}", "n,,n=a=2Xb,r={}", "n,,n=alice,r={} x",
        "n,,n=alice,r={},", "n,,n=alice,r={},x", "n,,n=alice,r={},1=x", "n,,m=x,n=alice,r={}",
        "n,a=,n=alice,r={}"))))


def case_scram_options(probe):
    start = "c={binding},r={nonce}"
    options: list[dict] = [
        {"header": "n,a=alice,"}, {"header": "n,a=admin,"}, {"extensions": ",x=y"},
        {"extensions": ",tokenauth=false"}, {"extensions": ",tokenauth=true"},
        {"extensions": ",x=y,z=a=b"},
        {"final": ["c={binding},r=other"]}, {"final": ["c={binding},r=" + NONCE]},
        {"final": [start + "x"]}, {"final": ["c={binding},r=" + NONCE + "{nonce}"]},
        {"final": ["c=eSws,r={nonce}"]}, {"final": ["c=,r={nonce}"]}, {"final": ["r={nonce}"]},
        {"final": [start + ",x=y"]}, {"final": [start + ",x=y", start]}]
    scripts: dict = {f"{mechanism} {one}": methodcaller("log_in", mechanism, **one)
                     for mechanism in HASHES for one in options[::1 if mechanism == SHA256 else 6]}

    def final(dialogue, text):
        dialogue.handshake(SHA256).authenticate(Scram(SHA256, "alice", "").first())
        dialogue.authenticate(text.format(dialogue.token.decode().split(",")[0]).encode())

    for text in ("", "c=biws,{}", "c=biws,{},p=", "c=biws,{},p=AAAA", "c=biws,{},p=!"):
        scripts[f"final {text!r}"] = lambda one, text=text: final(one, text)
    scripts["other hash"] = lambda one: one.handshake(SHA256).exchange(SHA512, "alice",
                                                                       "alice-secret")
    run_all(probe, scripts)


def case_user_names(probe):
    """Also records whether an ACL for the unescaped name applies."""
    names = {one: probe.name(one) for one in ("a,b=c", "=2C", "a b:c/%", "zoë")}
    probe.apply("AlterUserScramCredentials",
                upsertions=[credential(name, "pä ß") for name in names.values()])
    probe.apply("CreateAcls", creations=[probe.acl("Describe Cluster", principal=f"User:{name}")
                                         for name in names.values()])
    probe.synchronize()
    run_all(probe, {label: lambda one, name=name: one.log_in(SHA256, name, "pä ß").send(
        "ListPartitionReassignments", 0, topics=[]) for label, name in names.items()})
