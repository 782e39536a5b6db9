"""TLS, SASL and ACLs in `odradek serve`. conformance/ compares the responses with Kafka's."""
import base64
import contextlib
import itertools
import json
import os
import socket
import ssl
import subprocess
import tempfile
import unittest
from pathlib import Path
from random import Random
from unittest import mock

from sasl_client import SHA256, SHA512, Scram, credential, log_in
from server import Server, odradek
from wire_client import Connection, record_batch, request_frame

PASSWORD = "correct-horse"
USER = ("--user", f"alice:{PASSWORD}")
WRITE = {"principal": "User:alice", "operations": ["Write"], "topic": "orders"}
TOPIC_DENIED, GROUP_DENIED, LOGIN_FAILED = 29, 30, 58
TLS_HANDSHAKE = 22


def scenario(**security):
    return {"version": 1, "cluster": {"brokers": {"count": 1}}, "security": security,
            "topics": {"orders": {"partitions": 1, "replicationFactor": 1}}}


def produce(connection):
    response = connection.call("Produce", 9, acks=1, timeout_ms=10_000, topic_data=[
        {"name": "orders", "partition_data": [{"records": record_batch([b"v"])}]}])
    return response["responses"][0]["partition_responses"][0]["error_code"]


def trusting(server, client=None):
    context = ssl.create_default_context(cafile=server.ready["security"]["caFile"])
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    if client:
        context.load_cert_chain(Path(server.ready["security"]["caFile"]).with_name(client))
    return context


def client_hello(context):
    hello = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        context.wrap_bio(ssl.MemoryBIO(), hello, server_hostname="localhost").do_handshake()
    return hello.read()


def with_java_extension(hello):
    """Appends signature_algorithms_cert, which Java sends and OpenSSL does not."""
    extension = bytes.fromhex("0032 0006 0004 0403 0804")
    extensions = 43  # After the headers, the version and the random bytes.
    for width in (1, 2, 1):  # The session id, the cipher suites and the compression methods.
        extensions += width + int.from_bytes(hello[extensions:extensions + width], "big")
    result = bytearray(hello + extension)
    for place in (3, 7, extensions):  # The lengths of the record, the message and the extensions.
        result[place:place + 2] = (len(result) - place - 2).to_bytes(2, "big")
    return result


class SecurityCase(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.directory = Path(temporary.name)

    def connect(self, server, tls=None, password=None, mechanism=SHA256, user="alice"):
        connection = Connection(server.brokers[1])
        self.addCleanup(connection.close)
        if tls:
            connection.stream.close()
            connection.socket = tls.wrap_socket(connection.socket, server_hostname="127.0.0.1")
            connection.stream = connection.socket.makefile("rb")
        if password:
            self.assertEqual(log_in(connection, user, password, mechanism)["error_code"], 0)
        return connection

    def finish(self, server, code=0):
        """Returns the run, after checking that its recording gives the same result."""
        actual, result = server.stop()
        run = result["variants"][0]["runs"][0]
        self.assertEqual(actual, code, run["violations"])
        replay = odradek("replay", server.run_folder(), "--format", "json")
        self.assertEqual(json.loads(replay.stdout)["variants"][0]["runs"][0]["digest"],
                         run["digest"])
        self.assertEqual(replay.returncode, code)
        return run

    def assert_login_failed(self, server, words):
        [violation] = self.finish(server, 1)["violations"]
        self.assertEqual(violation["name"], "authentication-failed")
        self.assertIn(words, json.dumps(violation))


class WrongClientTest(SecurityCase):
    def send_raw_token(self, server):
        connection = self.connect(server)
        connection.send_frame(b"\0alice\0wrong")
        connection.receive_frame()

    def test_each_mistake_is_named_and_fails_the_run(self):
        anyone = ssl.create_default_context()
        mistakes = {
            "without logging in": (USER, lambda s: produce(self.connect(s))),
            "wrong password": (USER, lambda s: log_in(self.connect(s), "alice", "x", SHA512)),
            "no such user": (USER, lambda s: log_in(self.connect(s), "bob", "x")),
            "an invalid request": (USER, lambda s: self.send_raw_token(s)),
            "OAUTHBEARER": (USER, lambda s: log_in(self.connect(s), "alice", "x", "OAUTHBEARER")),
            "uses SASL, but": ((), lambda s: log_in(self.connect(s), "alice", "x")),
            "uses TLS, but": ((), lambda s: self.connect(s, anyone)),
            "does not use TLS": (["--tls"], lambda s: produce(self.connect(s))),
            "rejected the brokers' certificate": (["--tls"], lambda s: self.connect(s, anyone)),
            "has no certificate": (["--tls-client-auth"],
                                   lambda s: produce(self.connect(s, trusting(s)))),
        }
        for words, (options, attempt) in mistakes.items():
            with self.subTest(words), Server(scenario(), *options) as server:
                with contextlib.suppress(OSError):
                    attempt(server)
                server.control("/v1/cluster")  # The server has now read the client's alert.
                self.assert_login_failed(server, words)

    def test_a_tls_probe_fails_the_run_only_if_no_client_follows(self):
        for has_client in (False, True):
            with self.subTest(has_client), Server(scenario(), "--tls") as server:
                probe = self.connect(server, trusting(server))
                probe.socket.unwrap()
                probe.close()
                server.control("/v1/cluster")
                if has_client:
                    self.assertEqual(produce(self.connect(server, trusting(server))), 0)
                    self.assertIn("tls-abandoned", json.dumps(self.finish(server)["notices"]))
                else:
                    self.assert_login_failed(server, "never sent a request")

    def test_a_silent_rejection_fails_the_run_although_another_client_works(self):
        with Server(scenario(), "--tls") as server:
            working = self.connect(server, trusting(server))
            self.assertEqual(produce(working), 0)
            self.connect(server, trusting(server)).close()
            self.assertEqual(produce(working), 0)
            self.assert_login_failed(server, "never sent a request")

    def test_a_rejection_while_another_client_closes_is_inconclusive(self):
        for order in (1, -1):
            with self.subTest(order), Server(scenario(), "--tls") as server:
                staying, *ending = [self.connect(server, trusting(server)) for _ in range(3)]
                self.assertEqual([produce(staying), produce(ending[0])], [0, 0])
                for connection in ending[::order]:
                    connection.close()
                self.assertEqual(produce(staying), 0)
                self.assertIn("tls-unconfirmed", json.dumps(self.finish(server, 2)["notices"]))

    def test_a_rejection_during_a_shutdown_is_inconclusive(self):
        for order in (1, -1):
            with self.subTest(order), Server(scenario(), "--tls") as server:
                connections = [self.connect(server, trusting(server)) for _ in range(2)]
                self.assertEqual(produce(connections[0]), 0)
                for connection in connections[::order]:
                    connection.close()
                server.control("/v1/cluster")
                self.assertIn("tls-unconfirmed", json.dumps(self.finish(server, 2)["notices"]))

    def test_a_client_that_has_not_read_the_certificate_has_not_rejected_it(self):
        for has_arrived in (False, True):
            with self.subTest(has_arrived), Server(scenario(), "--tls") as server:
                working, leaving = self.connect(server, trusting(server)), self.connect(server)
                self.assertEqual(produce(working), 0)
                leaving.socket.sendall(client_hello(trusting(server)))
                if has_arrived:
                    leaving.socket.recv(1, socket.MSG_PEEK)
                leaving.close()
                self.assertEqual(produce(working), 0)
                self.assertIn("tls-abandoned", json.dumps(self.finish(server)["notices"]))

    def test_a_java_handshake_may_end_with_a_java_client_that_sends_alerts(self):
        java = "apache-kafka-java"
        # The working client, whether it closes, whether the handshake is Java's, and the exit code.
        cases = [(java, "3.2.0", True, True, 0), (java, "3.10.0-SNAPSHOT", True, True, 0),
                 (java, "7.2.1-ccs", True, True, 0), (java, "7.1.9-ccs", True, True, 2),
                 (java, "3.1.2", True, True, 2), (java, "unknown", True, True, 2),
                 ("other", "4.0.0", True, True, 2), (java, "4.0.0", True, False, 2),
                 (java, "4.0.0", False, True, 1)]
        for tls, case in itertools.product((ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3), cases):
            name, version, closes, is_java, code = case
            with self.subTest(tls=tls, case=case), Server(scenario(), "--tls") as server:
                context = trusting(server)
                context.maximum_version = tls
                working, leaving = self.connect(server, context), self.connect(server)
                working.call("ApiVersions", 3, client_software_name=name,
                             client_software_version=version)
                self.assertEqual(produce(working), 0)
                hello = client_hello(context)
                leaving.socket.sendall(with_java_extension(hello) if is_java else hello)
                self.assertEqual(leaving.socket.recv(1 << 16)[0], TLS_HANDSHAKE)
                leaving.close()
                if closes:
                    working.close()
                server.control("/v1/cluster")
                self.finish(server, code)


class TlsTest(SecurityCase):
    def test_large_requests_and_responses_cross_tls(self):
        with Server(scenario(), "--tls", *USER) as server:
            self.assertEqual(server.ready["security"]["protocol"], "SASL_SSL")
            connection = self.connect(server, trusting(server), PASSWORD, SHA512)
            names = [f"{index:0200}" for index in range(5000)]
            response = connection.call("Metadata", 9, topics=[{"name": one} for one in names],
                                       allow_auto_topic_creation=False)
            self.assertEqual([one["name"] for one in response["topics"]], names)
            self.finish(server)
            self.assertFalse(Path(server.ready["security"]["caFile"]).exists())

    def test_the_openssl_configuration_of_the_host_does_not_select_the_algorithms(self):
        config = self.directory / "openssl.cnf"
        config.write_text("openssl_conf=init\n[init]\nssl_conf=ssl\n[ssl]\nsystem_default=tls\n"
                          "[tls]\nCiphersuites=TLS_AES_128_CCM_8_SHA256\nMaxProtocol=TLSv1.2\n")
        with (mock.patch.dict(os.environ, OPENSSL_CONF=str(config)),
              Server(scenario(), "--tls") as server):
            connection = self.connect(server, trusting(server))
            self.assertEqual(connection.socket.cipher()[:2], ("TLS_AES_256_GCM_SHA384", "TLSv1.3"))
            self.assertEqual(produce(connection), 0)

    def test_the_described_listener_has_the_protocol_of_the_cluster(self):
        with Server(scenario(), "--tls", *USER) as server:
            connection = self.connect(server, trusting(server), PASSWORD)
            [result] = connection.call("DescribeConfigs", 4, resources=[
                {"resource_type": 4, "resource_name": "1",
                 "configuration_keys": ["advertised.listeners"]}])["results"]
            self.assertEqual(result["configs"][0]["value"].partition(":")[0], "SASL_SSL")
            self.finish(server)

    def test_the_broker_announces_the_end_of_a_session(self):
        with Server(scenario(), "--tls") as server:
            context = trusting(server)
            context.options &= ~getattr(ssl, "OP_IGNORE_UNEXPECTED_EOF", 0)
            connection = self.connect(server, context)
            connection.socket.suppress_ragged_eofs = False
            connection.send_frame(b"invalid")
            self.assertEqual(connection.socket.recv(1), b"")

    def test_a_certificate_names_the_principal(self):
        security = scenario(tls={"clientAuth": "requested", "clients": ["shop"]},
                            acls=[WRITE | {"principal": "User:CN=shop"}])
        with Server(security) as server:
            codes = [produce(self.connect(server, trusting(server, name)))
                     for name in ("shop.pem", "client.pem", None)]
            self.assertEqual(codes, [0, TOPIC_DENIED, TOPIC_DENIED])
            denials = json.dumps(self.finish(server)["notices"])
            self.assertIn("User:CN=client Write on topic orders", denials)
            self.assertIn("User:ANONYMOUS Write on topic orders", denials)

    def test_keys_on_real_ports_do_not_depend_on_the_seed(self):
        seen = set()
        for _ in range(2):
            with Server(scenario(), "--tls", *USER, "--seed", "1") as server:
                connection = self.connect(server, trusting(server))
                connection.call("SaslHandshake", 1, mechanism=SHA256)
                first = Scram(SHA256, "alice", "").first()
                seen |= {connection.socket.getpeercert(True),
                         connection.call("SaslAuthenticate", 2, auth_bytes=first)["auth_bytes"],
                         self.connect(server, trusting(server), PASSWORD).call(
                             "DescribeCluster", 0)["cluster_id"]}
        self.assertEqual(len(seen), 6)

    def make_certificate(self, name, *options):
        paths = [self.directory / f"{name.split('/')[0]}.{kind}" for kind in ("crt", "key")]
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-subj", f"/O=Shop, Inc./CN={name}", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-out", paths[0], "-keyout", paths[1],
                        *(options or ["-noenc"])], check=True, capture_output=True)
        return paths

    def test_the_users_own_certificates_work(self):
        certificate, key = self.make_certificate("broker")
        client = self.make_certificate("app#1+UID=a=b/emailAddress=a@b.c")
        saved = b"\xef\xbb\xbf" + certificate.read_bytes().replace(b"\n", b"\r\n")
        (self.directory / "windows.crt").write_bytes(saved)
        principal = r"User:1.2.840.113549.1.9.1=#16056140622e63,CN=app\#1+UID=a\=b,O=Shop\, Inc."
        security = scenario(acls=[WRITE | {"principal": principal}])
        with Server(security, "--tls-cert", self.directory / "windows.crt", "--tls-key", key,
                    "--tls-ca", client[0], "--tls-client-auth") as server:
            context = ssl.create_default_context(cafile=certificate)
            context.load_cert_chain(*client)
            self.assertEqual(produce(self.connect(server, context)), 0)
            context = ssl.create_default_context(cafile=certificate)
            context.load_cert_chain(*self.make_certificate("stranger"))
            self.assertRaises(OSError, lambda: produce(self.connect(server, context)))
            self.assert_login_failed(server, "a certificate that the brokers reject")

    def test_the_users_own_files_are_not_replaced(self):
        for _ in range(2):
            with Server(scenario(), "--tls", "--tls-dir", self.directory / "tls") as server:
                self.finish(server)
        (self.directory / "client.pem").write_text("mine")
        done = odradek("serve", "--port", "0", "--tls-client-auth", "--tls-dir", ".",
                       cwd=self.directory)
        self.assertEqual((done.returncode, (self.directory / "client.pem").read_text()),
                         (74, "mine"))

    def test_bad_files_are_named(self):
        certificate, key = self.make_certificate("a")
        locked = self.make_certificate("b", "-passout", "pass:secret")
        damaged = self.directory / "damaged.crt"
        damaged.write_text(certificate.read_text().replace("MII", "AAA", 1))
        for words, files in {"cannot be read": (self.directory / "absent", key),
                             "no PEM certificate": (key, key), "is damaged": (damaged, key),
                             "no PEM private key": (certificate, certificate), "encrypted": locked,
                             "does not belong": (locked[0], key)}.items():
            with self.subTest(words):
                done = odradek("serve", "--port", "0", "--tls-cert", files[0],
                               "--tls-key", files[1], cwd=self.directory)
                self.assertEqual(done.returncode, 74)
                self.assertIn(words, done.stderr)


class StepTest(SecurityCase):
    def test_an_old_password_fails_the_run_unless_the_client_recovers(self):
        for recovers in (True, False):
            with self.subTest(recovers), Server(scenario(), *USER) as server:
                session = self.connect(server, password=PASSWORD)
                server.step("change-password", details={"user": "alice", "password": "battery"})
                self.assertEqual(produce(session), 0)
                response = log_in(self.connect(server), "alice", PASSWORD, SHA256)
                self.assertEqual(response["error_code"], LOGIN_FAILED)
                if recovers:
                    self.connect(server, password="battery", mechanism="PLAIN")
                    self.finish(server)
                else:
                    self.assert_login_failed(server, "wrong password")

    def test_the_login_of_another_application_is_no_recovery(self):
        for client_id, code in (("producer-2", 0), ("billing", 1)):
            with self.subTest(client_id), Server(scenario(), *USER) as server:
                server.step("change-password", details={"user": "alice", "password": "battery"})
                for name, password in (("producer-1", PASSWORD), (client_id, "battery")):
                    connection = self.connect(server)
                    connection.client_id = name
                    log_in(connection, "alice", password)
                self.finish(server, code)

    def test_overlapping_temporary_passwords_end_with_the_original(self):
        with Server(scenario(), *USER) as server:
            for password, time in (("first", "500ms"), ("second", "1s")):
                server.step("change-password", details={"user": "alice", "password": password},
                            id=password, **{"for": time})
            server.step("note", details={"text": "over"}, id="over", after="second")
            server.control("/v1/wait", {"until": "step-fired", "step": "over"})
            self.connect(server, password=PASSWORD)
            self.finish(server)

    def test_a_revoked_acl_is_reported_and_returns(self):
        with Server(scenario(acls=[WRITE]), *USER) as server:
            connection = self.connect(server, password=PASSWORD)
            self.assertEqual(produce(connection), 0)
            server.step("revoke-acl", details=WRITE, id="revoke", **{"for": "2s"})
            server.step("note", details={"text": "over"}, id="over", after="revoke")
            self.assertEqual(produce(connection), TOPIC_DENIED)
            server.control("/v1/wait", {"until": "step-fired", "step": "over"})
            self.assertEqual(produce(connection), 0)
            self.assertIn("no ACL allows User:alice Write on topic orders",
                          json.dumps(self.finish(server)["notices"]))

    def test_overlapping_acl_steps_last_until_the_last_one_ends(self):
        for action, acls, code in (("grant-acl", [], 0), ("revoke-acl", [WRITE], TOPIC_DENIED)):
            for is_permanent in (False, True):
                with self.subTest(action), Server(scenario(acls=acls), *USER) as server:
                    server.control("/v1/steps", [
                        {"do": action, "with": WRITE, "id": "first", "for": "300ms"},
                        {"do": action, "with": WRITE, **({} if is_permanent else {"for": "1h"})},
                        {"do": "note", "with": {"text": "over"}, "id": "over", "after": "first"}])
                    server.control("/v1/wait", {"until": "step-fired", "step": "over"})
                    self.assertEqual(produce(self.connect(server, password=PASSWORD)), code)

    def test_revoking_an_absent_acl_is_inconclusive(self):
        with Server(scenario(acls=[WRITE]), *USER) as server:
            server.step("revoke-acl", details=WRITE | {"topic": "order"})
            self.assertIn("step-met-nobody", json.dumps(self.finish(server, 2)["notices"]))


class RequiredAclTest(SecurityCase):
    def use(self, server):
        connection = self.connect(server, password=PASSWORD)
        [topic] = connection.call("Metadata", 9, topics=[{"name": "orders"}])["topics"]
        return [topic["error_code"],
                connection.call("InitProducerId", 4, transactional_id=None)["error_code"] == 31,
                produce(connection),
                connection.call("Heartbeat", 4, group_id="it's")["error_code"] == GROUP_DENIED]

    def test_the_printed_acls_are_sufficient_and_necessary(self):
        with Server(scenario(), *USER, "--print-acls") as server:
            self.assertFalse(any(self.use(server)))
            commands = self.finish(server)["external"]["requiredAcls"]
        acls = []
        for command in commands:
            words = subprocess.run(["sh", "-c", command.replace("kafka-acls", "printf '%s\n'", 1)],
                                   capture_output=True, text=True).stdout.splitlines()[5:]
            acls.append({"principal": words[1], "operations": [words[3]], words[4][2:]: words[5]})
        self.assertEqual(len(acls), 2, commands)
        for granted in (acls, acls[:1], acls[1:]):
            with Server(scenario(acls=granted), *USER) as server:
                self.assertEqual(any(self.use(server)), granted != acls)


class StorageTest(SecurityCase):
    def test_no_file_or_output_has_a_password_or_a_key(self):
        secrets = [PASSWORD, "file-secret", "step-secret", "mistyped-secret", "set-secret"]
        created = credential("carol", "admin-api-secret")
        description = scenario(users={"bob": {"password": secrets[1]}})
        with Server(description, *USER, "--tls-client-auth", "--report",
                    f"html={self.directory}/report.html", "--set",
                    f"/security/users/dave/password={secrets[4]}") as server:
            tls = trusting(server, "client.pem")
            self.connect(server, tls, secrets[1], "PLAIN", "bob")
            self.connect(server, tls, secrets[4], "PLAIN", "dave").call(
                "AlterUserScramCredentials", 0, upsertions=[created])
            step = server.step("change-password", details={"user": "bob", "password": secrets[2]})
            log_in(self.connect(server, tls), "alice", secrets[3])
            log_in(self.connect(server, tls), PASSWORD, "alice")
            self.connect(server, tls).send_frame(f"\0alice\0{PASSWORD}".encode())
            raw = self.connect(server, tls)
            raw.call("SaslHandshake", 0, mechanism="PLAIN")
            raw.send_frame(f"\0alice\0{PASSWORD}".encode())
            self.assertEqual(raw.receive_frame(), b"")
            texts = [step, server.control("/v1/steps"), server.ready, server.stop(),
                     server.stderr(), odradek("explain", server.run_folder()).stdout]
            files = [*(server.directory / "runs").rglob("*"), self.directory / "report.html"]
            everything = json.dumps(texts).encode() + b"".join(
                path.read_bytes() for path in files if path.is_file())
            saved = json.loads((server.run_folder() / "scenario.json").read_text())
        for secret in [*map(str.encode, secrets), created["salted_password"], b"PRIVATE KEY"]:
            self.assertNotIn(secret, everything)
            self.assertNotIn(base64.b64encode(secret)[:12], everything)
        with Server(scenario(users=saved["security"]["users"])) as server:
            self.connect(server, password=PASSWORD)
            hashed = saved["security"]["users"]["alice"]["password"]
            self.assertEqual(log_in(self.connect(server), "alice", hashed)["error_code"],
                             LOGIN_FAILED)

    def test_an_error_does_not_quote_a_password(self):
        for user in (PASSWORD, {"pasword": PASSWORD}, {"password": PASSWORD, "other": 1}):
            path = self.directory / "scenario.json"
            path.write_text(json.dumps(scenario(users={"alice": user})))
            done = odradek("serve", path, "--port", "0", cwd=self.directory)
            self.assertEqual(done.returncode, 65)
            self.assertNotIn(PASSWORD, done.stdout + done.stderr)
        key = "-----BEGIN PRIVATE KEY-----\ncorrect\n-----END PRIVATE KEY-----"
        repeated = scenario(users={"alice": {"password": PASSWORD}}) | {"unknown": PASSWORD}
        for description, options in ((scenario(tls={"certificate": key}), ()), (repeated, ()),
                                     (scenario(), ("--set", f"/security/users/a={PASSWORD}")),
                                     (None, ("--user", "alice", PASSWORD))):
            path.write_text(json.dumps(description))
            done = odradek("serve", *([path] if description else []), *options, "--port", "0",
                           cwd=self.directory)
            self.assertIn(done.returncode, (64, 65))
            self.assertNotIn("correc", done.stdout + done.stderr)

    def test_a_restart_keeps_the_users_and_acls_of_clients(self):
        description = scenario(acls=[], superUsers=["alice"])
        options = (*USER, "--backend", "posix", "--data", self.directory / "data")
        with Server(description, *options) as server:
            admin = self.connect(server, password=PASSWORD)
            admin.call("AlterUserScramCredentials", 0, upsertions=[credential("carol", "secret")])
            admin.call("CreateAcls", 3, creations=[{
                "resource_type": 2, "resource_name": "orders", "principal": "User:carol",
                "host": "127.0.0.1", "operation": 4, "permission_type": 3}])
        for _ in range(2):  # The first server was killed.
            with Server(description, *options) as server:
                self.assertEqual(produce(self.connect(server, password="secret", user="carol")), 0)
                self.finish(server)


class FuzzTest(SecurityCase):
    def mutated(self, random, data):
        data = bytearray(data)
        for _ in range(random.randint(1, 3)):
            at = random.randrange(len(data) + 1)
            data[at:at + random.choice([0, 1, 1, 9])] = random.choice(
                [b"", b",", b"=", b"\0", b"\xff", b"=2", b",,", b"A" * 300, random.randbytes(2)])
        return bytes(data)

    def test_damaged_logins_are_never_accepted_without_the_password(self):
        random = Random(1)
        with Server(scenario(), *USER, "--allow", "authentication-failed") as server:
            for index in range(400):
                mechanism = random.choice(["PLAIN", SHA256, SHA512])
                scram = Scram(SHA256 if mechanism == "PLAIN" else mechanism, "alice", "wrong")
                connection = self.connect(server)
                with contextlib.closing(connection), contextlib.suppress(ConnectionError):
                    connection.call("SaslHandshake", 1, mechanism=mechanism)
                    token = b"\0alice\0wrong" if mechanism == "PLAIN" else scram.first()
                    if mechanism != "PLAIN" and index % 2:
                        token = scram.final(connection.call(
                            "SaslAuthenticate", 2, auth_bytes=token)["auth_bytes"])
                    if index % 5 == 0:
                        frame = request_frame("SaslAuthenticate", 2, {"auth_bytes": token})
                        connection.send_frame(self.mutated(random, frame))
                        connection.receive_frame()
                    else:
                        connection.call("SaslAuthenticate", 2,
                                        auth_bytes=self.mutated(random, token))
                    self.assertNotEqual(produce(connection), 0)
            self.assertEqual(produce(self.connect(server, password=PASSWORD)), 0)
            self.finish(server)

    def test_damaged_handshakes_affect_only_their_connection(self):
        random = Random(1)
        with Server(scenario(), "--tls", "--allow", "authentication-failed") as server:
            output = ssl.MemoryBIO()
            client = trusting(server).wrap_bio(ssl.MemoryBIO(), output, False, "localhost")
            self.assertRaises(ssl.SSLWantReadError, client.do_handshake)
            hello = output.read()
            for _ in range(200):
                with contextlib.closing(self.connect(server)) as connection:
                    connection.socket.sendall(self.mutated(random, hello))
            self.assertEqual(produce(self.connect(server, trusting(server))), 0)
            self.finish(server)


if __name__ == "__main__":
    unittest.main()
