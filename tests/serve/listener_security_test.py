"""Each listener has its own security. properties/compare.py compares this with a real Kafka; these
tests cover the scenario's fields and the rules of container images, and need no Java."""
import json
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from sasl_client import MECHANISMS, SHA256, SHA512, log_in
from server import Server, odradek
from wire_client import Connection

sys.path.append(str(Path(__file__).resolve().parent / "properties"))
from certificates import NO_IDS, Identity, Issuer  # noqa: E402
from generator import free_ports  # noqa: E402

COORDINATOR_ERRORS = (14, 15, 16)
PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def accepted_mechanisms(address, user, password):
    def is_accepted(mechanism):
        with closing(Connection(address)) as connection:
            return log_in(connection, user, password, mechanism)["error_code"] == 0

    return [one for one in MECHANISMS if is_accepted(one)]


class ListenerSecurity(unittest.TestCase):
    issuer: Issuer
    ca: Identity
    other_ca: Identity
    namesake: Identity

    @classmethod
    def setUpClass(cls):
        keys = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, keys)
        cls.issuer = Issuer(keys)
        cls.ca, cls.other_ca = cls.issuer.roots[:2]
        cls.namesake = cls.issuer.issue(cls.ca.subject, cls.ca,
                                        NO_IDS + "basicConstraints=CA:false")

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def accepts(self, address, client=None):
        context = ssl.create_default_context(cafile=self.ca.certificate)
        context.verify_flags = ssl.VERIFY_DEFAULT
        if client:
            context.load_cert_chain(client.certificate, client.key)
        try:
            with closing(Connection(address, tls=context)) as connection:
                return connection.call("ApiVersions", 0)["error_code"] == 0
        except (ssl.SSLError, ConnectionError):
            return False

    def compose(self, image, protocols, variables, volumes=(), services=None):
        """Returns the server, and the address of each listener."""
        prefix = "KAFKA_CFG_" if "bitnami" in image else "KAFKA_"
        ports = dict(zip(protocols, free_ports(len(protocols))))
        settings = {
            "NODE_ID": 1, "PROCESS_ROLES": "broker,controller",
            "CONTROLLER_LISTENER_NAMES": "CONTROLLER", "CONTROLLER_QUORUM_VOTERS": "1@kafka:1",
            "LISTENERS": "CONTROLLER://:1," + ",".join(f"{n}://:{p}" for n, p in ports.items()),
            "ADVERTISED_LISTENERS": ",".join(f"{n}://localhost:{p}" for n, p in ports.items()),
            "LISTENER_SECURITY_PROTOCOL_MAP": "CONTROLLER:PLAINTEXT," + ",".join(
                f"{name}:{protocol}" for name, protocol in protocols.items())}
        (self.folder / "compose.yaml").write_text(json.dumps({"services": (services or {}) | {
            "kafka": {"image": image, "ports": [f"{one}:{one}" for one in ports.values()],
                      "volumes": list(volumes),
                      "environment": {prefix + key: value for key, value in settings.items()}
                      | variables}}}))
        return (Server(None, str(self.folder / "compose.yaml"), port=None),
                {name: f"127.0.0.1:{port}" for name, port in ports.items()})

    def test_the_fields_of_a_scenario(self):
        (self.folder / "broker.pem").write_text(self.issuer.brokers[0].pem())

        def sasl(**fields):
            return {"type": "external", "protocol": "SASL_PLAINTEXT", **fields}

        def tls(**fields):
            return {"type": "external", "protocol": "SSL", "tls": fields}

        scenario = {"version": 1, "cluster": {"brokers": {"count": 1}}, "workloads": {
            "app": sasl(sasl={"mechanisms": ["PLAIN"],
                              "users": {"app": {"password": "own-secret"}}}),
            "any": sasl(), "shut": sasl(sasl={"mechanisms": []}), "open": tls(),
            "ours": tls(clientAuth="required", ca=str(self.ca.certificate)),
            "theirs": tls(clientAuth="required", ca=str(self.other_ca.certificate))},
            "security": {"tls": {"certificate": str(self.folder / "broker.pem")},
                         "scramCredentials": [
                             {"user": "app", "mechanism": SHA512, "password": "scram-secret"}]}}
        with Server(scenario) as server:
            at = {name[:-3]: address for name, address in server.ready["clients"].items()}
            self.assertEqual(
                [accepted_mechanisms(at[name], "app", password) for name in ("app", "any", "shut")
                 for password in ("own-secret", "scram-secret")],
                [["PLAIN"], [], [], [SHA512], [], []])
            self.assertEqual([self.accepts(at[name], client) for name in ("open", "ours", "theirs")
                              for client in (None, self.namesake)],
                             [True, True, False, True, False, False])
            server.step("change-password", details={"user": "app", "password": "next-secret"})
            self.assertEqual([accepted_mechanisms(at[name], "app", "next-secret")
                              for name in ("app", "any")], [["PLAIN"], [SHA512]])
            code, _ = server.stop()
            for path in server.run_folder().resolve().iterdir():
                self.assertNotRegex(path.read_bytes(), b"(own|scram|next)-secret")
            self.assertEqual(odradek("replay", server.run_folder()).returncode, code)

    def test_a_broker_key_completes_a_handshake_or_has_a_warning(self):
        parameters, key, certificate = (self.folder / name for name in ("dsa", "key", "crt"))
        subprocess.run(["openssl", "dsaparam", "-out", parameters, "1024"], check=True,
                       capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        for kind in ("rsa:2048", "ed25519", f"dsa:{parameters}"):
            subprocess.run(["openssl", "req", "-x509", "-newkey", kind, "-nodes", "-subj",
                            "/CN=localhost", "-keyout", key, "-out", certificate], check=True,
                           capture_output=True)
            with (self.subTest(kind),
                  Server(None, "--tls-cert", str(certificate), "--tls-key", str(key)) as server):
                if "is a DSA key" in server.stderr():
                    self.assertTrue(kind.startswith("dsa"))
                    continue
                with closing(Connection(server.brokers[1], tls=context)) as connection:
                    self.assertEqual(connection.call("ApiVersions", 0)["error_code"], 0)

    def test_any_variable_with_jvm_options_can_name_the_jaas_file(self):
        (self.folder / "jaas.conf").write_text(
            f'KafkaServer {{ {PLAIN_MODULE} user_app="app-secret"; }};')
        for name in ("KAFKA_OPTS", "KAFKA_JMX_OPTS", "JAVA_TOOL_OPTIONS"):
            server, at = self.compose(
                "apache/kafka:4.1.0", {"USERS": "SASL_PLAINTEXT"},
                {"KAFKA_SASL_ENABLED_MECHANISMS": "PLAIN",
                 name: "-Djava.security.auth.login.config=/conf/jaas.conf"}, [".:/conf"])
            with self.subTest(name), server:
                self.assertEqual(accepted_mechanisms(at["USERS"], "app", "app-secret"), ["PLAIN"])

    def test_the_defaults_of_bitnami(self):
        broker = self.issuer.brokers[0]
        for name, source in (("keystore.key", broker.key), ("keystore.pem", broker.certificate),
                             ("truststore.pem", self.ca.certificate)):
            shutil.copy(source, self.folder / f"kafka.{name}")
        for folder in ("/bitnami/kafka/config/certs", "/opt/bitnami/kafka/config/certs"):
            server, at = self.compose(
                "bitnami/kafka:3.9", {"USERS": "SASL_PLAINTEXT", "STRICT": "SSL", "LAX": "SSL"},
                {"KAFKA_TLS_TYPE": "PEM", "KAFKA_TLS_LAX_CLIENT_AUTH": "none"}, [f".:{folder}"])
            with self.subTest(folder), server:
                self.assertEqual(accepted_mechanisms(at["USERS"], "user", "bitnami"),
                                 list(MECHANISMS))
                self.assertEqual([self.accepts(at["STRICT"]), self.accepts(at["LAX"]),
                                  self.accepts(at["STRICT"], self.namesake)], [False, True, True])

    def test_a_script_creates_a_credential_for_one_mechanism(self):
        script = ("kafka-configs --bootstrap-server kafka:9092 --alter --add-config "
                  "SCRAM-SHA-256=[password=scram-secret] --entity-type users --entity-name app")
        server, at = self.compose(
            "confluentinc/cp-kafka:8.0.0", {"HOST": "SASL_PLAINTEXT", "OPEN": "PLAINTEXT"},
            {"KAFKA_SASL_ENABLED_MECHANISMS": ",".join(MECHANISMS),
             "CLUSTER_ID": "MkU3OEVBNTcwNTJENDM2Qk",
             "KAFKA_LISTENER_NAME_HOST_PLAIN_SASL_JAAS_CONFIG":
                 f'{PLAIN_MODULE} user_app="plain-secret";'},
            services={"users": {"image": "confluentinc/cp-kafka:8.0.0", "command": script}})
        with server, closing(Connection(at["OPEN"])) as connection:
            self.assertEqual([accepted_mechanisms(at["HOST"], "app", password)
                              for password in ("plain-secret", "scram-secret")],
                             [["PLAIN"], [SHA256]])
            self.assertEqual(connection.call("Metadata", 9)["cluster_id"], "MkU3OEVBNTcwNTJENDM2Qk")
            directories = connection.call("DescribeLogDirs", 4)["results"]
            self.assertEqual([one["log_dir"] for one in directories], ["/var/lib/kafka/data"])

    def test_localhost_is_also_served_over_ipv6(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6")
        server, at = self.compose("apache/kafka:4.1.0", {"HOST": "PLAINTEXT"}, {})
        with server, closing(Connection(at["HOST"].replace("127.0.0.1", "::1"))) as connection:
            self.assertEqual(connection.call("ApiVersions", 0)["error_code"], 0)

    def test_a_member_has_the_address_of_its_connection(self):
        scenario = {"version": 1, "cluster": {"brokers": {"count": 1}, "config": {
            "offsets.topic.replication.factor": 1, "offsets.topic.num.partitions": 1}}}
        with Server(scenario) as server, closing(Connection(server.bootstrap)) as near, \
                closing(Connection(server.bootstrap)) as far:
            far.close()
            try:
                far.socket = socket.create_connection(near.socket.getpeername(), 60,
                                                      ("127.0.0.2", 0))
            except OSError:
                self.skipTest("this machine has only one loopback address")
            far.stream = far.socket.makefile("rb")
            for name, connection in (("near", near), ("far", far)):
                error = 1
                while error:
                    connection.call("FindCoordinator", 3, key="g")
                    error = connection.call(
                        "ConsumerGroupHeartbeat", 1, group_id="g", member_id=name,
                        rebalance_timeout_ms=60000, subscribed_topic_names=["t"],
                        topic_partitions=[])["error_code"]
                    self.assertIn(error, (0, *COORDINATOR_ERRORS))
            members = near.call("ConsumerGroupDescribe", 0, group_ids=["g"])["groups"][0]["members"]
            self.assertEqual({one["member_id"]: one["client_host"] for one in members},
                             {"near": "/127.0.0.1", "far": "/127.0.0.2"})


if __name__ == "__main__":
    unittest.main()
