"""`serve` with a user's own definition of the cluster, and with a command to run."""
import json
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
from contextlib import ExitStack, closing
from pathlib import Path

from sasl_client import log_in
from server import Server, odradek
from wire_client import Connection

HERE = Path(__file__).resolve().parent
COMPOSE = """
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["{0}:9092", "{1}:9094", "{2}:9096"]
    volumes: ["./secrets:/etc/kafka/secrets"]
    environment:
      KAFKA_NODE_ID: 7
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 7@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: OPEN://:9092,APP://:9094,TLS://:9096,INNER://:9098,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS:
        OPEN://localhost:1234,APP://localhost:{1},TLS://localhost:{2},INNER://kafka:9098
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP:
        OPEN:PLAINTEXT,APP:SASL_PLAINTEXT,TLS:SSL,INNER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN,OAUTHBEARER
      KAFKA_LISTENER_NAME_APP_PLAIN_SASL_JAAS_CONFIG: Module required user_app="app-secret";
      KAFKA_SSL_KEYSTORE_FILENAME: broker.p12
      KAFKA_SSL_KEYSTORE_PASSWORD: store-secret
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:ANONYMOUS
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  topics:
    image: apache/kafka:4.1.0
    command: kafka-topics.sh --bootstrap-server kafka:9098 --create --topic orders --partitions 4
"""
SUITE = f"""
import os, sys, time
sys.path.insert(0, {str(HERE)!r})
from sasl_client import log_in
from wire_client import Connection, record_batch
connection = Connection(os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")[0])
def produce(value):
    return connection.call("Produce", 9, acks=-1, timeout_ms=10000, topic_data=[
        {{"name": "t", "partition_data": [{{"records": record_batch([value], (7, 0), 0)}}]}}
    ])["responses"][0]["partition_responses"][0]["error_code"]
"""
TOPIC_DENIED, MESSAGE_TOO_LARGE = 29, 10


def free_ports(count):
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0)))
                   for _ in range(count)]
        return [one.getsockname()[1] for one in sockets]


def metadata(connection):
    return connection.call("Metadata", 9, topics=[{"name": "orders"}])


class SuiteCase(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name


class Definitions(SuiteCase):
    def write_key_store(self, password):
        (self.folder / "secrets").mkdir()
        for command in (
            "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem "
            "-out own.pem -subj /CN=localhost -addext subjectAltName=DNS:localhost",
            f"pkcs12 -export -in own.pem -inkey key.pem -out secrets/broker.p12 -passout {password}"
        ):
            subprocess.run(["openssl", *command.split()], cwd=self.folder, check=True,
                           capture_output=True)

    def test_a_compose_file_gives_listeners_users_keys_and_topics(self):
        ports = free_ports(3)
        self.write_key_store("pass:store-secret")
        file = self.write("compose.yaml", COMPOSE.format(*ports))
        with Server(None, str(file), port=None) as server, ExitStack() as stack:
            plain, sasl, tls = (stack.enter_context(closing(Connection(f"127.0.0.1:{port}")))
                                for port in ports)
            self.assertEqual(log_in(sasl, "app", "app-secret", "PLAIN")["error_code"], 0)
            tls.stream.close()
            tls.socket = ssl.create_default_context(cafile=self.folder / "own.pem").wrap_socket(
                tls.socket, server_hostname="localhost")
            tls.stream = tls.socket.makefile("rb")
            responses = [metadata(one) for one in (plain, sasl, tls)]
            self.assertEqual(
                [[one["brokers"][0][key] for key in ("node_id", "host", "port")]
                 for one in responses], [[7, "localhost", port] for port in (1234, *ports[1:])])
            self.assertEqual([one["topics"][0]["error_code"] for one in responses],
                             [0, TOPIC_DENIED, 0])
            self.assertEqual(len(responses[0]["topics"][0]["partitions"]), 4)
            self.assertEqual(server.control("/v1/steps")["steps"], [])
            for name in ("INNER", "OAUTHBEARER"):
                self.assertIn(name, server.stderr())
            server.stop()
            for path in server.run_folder().resolve().iterdir():
                self.assertNotRegex(path.read_bytes(), b"app-secret|store-secret|PRIVATE KEY")
            replay = odradek("replay", server.run_folder(), code=2)
            self.assertIn("OAUTHBEARER", replay.stdout)

    def test_a_wrong_password_of_a_key_store_names_the_file(self):
        self.write_key_store("pass:another")
        refused = odradek("serve", self.write("compose.yaml", COMPOSE.format(1, 2, 3)))
        self.assertEqual(refused.returncode, 74)
        self.assertIn("broker.p12", refused.stderr)

    def test_each_properties_file_is_a_broker(self):
        for count in (1, 2):
            ports = free_ports(count)
            files = [self.write(f"server-{i}.properties", f"node.id={i}\nnum.partitions=5\n"
                                "process.roles=broker,controller\n"
                                f"listeners=PLAINTEXT://:{port},CONTROLLER://:1\n")
                     for i, port in enumerate(ports)]
            with Server(None, *map(str, files), port=None) as server:
                self.assertEqual([(one["id"], one["port"]) for one in server.ready["brokers"]],
                                 list(enumerate(ports)))

    def test_kafka_replaces_redpanda(self):
        kafka, registry = free_ports(2)
        file = self.write("compose.yaml", json.dumps({"services": {"log": {
            "image": "redpandadata/redpanda:v24.1.1", "ports": [f"{kafka}:9", f"{registry}:8081"],
            "command": ["redpanda", "start", "--kafka-addr in://0.0.0.0:8,out://0.0.0.0:9",
                        f"--advertise-kafka-addr=in://log:8,out://localhost:{kafka}"]}}}))
        with Server(None, str(file), port=None) as server:
            self.assertEqual(server.bootstrap, f"localhost:{kafka}")
            self.assertTrue(server.ready["schemaRegistry"].endswith(f":{registry}"))
            self.assertIn("Redpanda", server.stderr())

    def test_a_file_without_a_broker_is_refused(self):
        refused = odradek("serve", self.write("compose.yaml", "services: {db: {image: postgres}}"))
        self.assertEqual(refused.returncode, 65)
        self.assertIn("compose.yaml", refused.stderr)

    def test_a_mounted_file_with_binary_data_is_refused(self):
        self.write("server.properties", "node.id=1\nx\1\n")
        refused = odradek("serve", self.write("compose.yaml", """
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["./server.properties:/mnt/shared/config/server.properties"]"""))
        self.assertEqual(refused.returncode, 65, refused.stderr)
        self.assertIn("server.properties:2", refused.stderr)


class Commands(SuiteCase):
    def wrap(self, code, *options):
        scenario = {"version": 1, "cluster": {"brokers": {"count": 1}},
                    "topics": {"t": {"partitions": 1, "replicationFactor": 1}}}
        return odradek("serve", self.write("cluster.json", json.dumps(scenario)), "--port", 0,
                       "--out", self.folder / "runs", *options, "--", sys.executable, "-c", code)

    def test_it_fails_if_the_command_or_the_verdict_does(self):
        for code, expected in ((SUITE + "print('suite', produce(b'a'))", 0),
                               (SUITE + "produce(b'a'); sys.exit(3)", 1),
                               (SUITE + "produce(b'a'); produce(b'b')", 1), ("pass", 2)):
            with self.subTest(code.splitlines()[-1]):
                result = self.wrap(code)
                self.assertEqual(result.returncode, expected, result.stdout + result.stderr)
                self.assertEqual("suite 0" in result.stdout, expected == 0)

    def test_a_missing_command_is_an_error(self):
        result = odradek("serve", "--port", 0, "--out", self.folder, "--", "./absent")
        self.assertGreater(result.returncode, 2)
        self.assertIn("./absent", result.stderr)

    def test_a_refused_login_does_not_fail_the_suite(self):
        result = self.wrap(SUITE + "assert log_in(connection, 'a', 'x', 'PLAIN')['error_code']",
                           "--user", "a:secret")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_a_refused_write_is_no_stall(self):
        code = f"assert produce(bytes(1_100_000)) == {MESSAGE_TOO_LARGE}; time.sleep(2)"
        result = self.wrap(SUITE + code)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertNotRegex(result.stdout, r"failed after [\d.]+ s")

    def test_a_bug_of_the_client_is_the_cause_of_its_loss(self):
        self.wrap(SUITE + "produce(b'a'); produce(b'b')")
        explained = odradek("explain", next(self.folder.glob("runs/*/latest")))
        self.assertIn("sequence-reused", explained.stdout)


if __name__ == "__main__":
    unittest.main()
