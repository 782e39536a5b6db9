"""Drives a small client program through the line protocol in README.md, across a leader crash."""
import contextlib
import os
import signal
import subprocess
import threading
import time
import uuid
from dataclasses import dataclass, replace

import toolchains
from target import FAST_FAILOVER, PASSWORD, eventually, scenario, started

CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]
PARTITIONS = 3
RECORDS_PER_COMMAND = 100
TIMEOUT_SECONDS = 300


@contextlib.contextmanager
def running(command, log):
    """Kills the program and its children at the end, or when its time is up."""
    def kill():
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)

    with open(log, "w") as stderr, subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=stderr, text=True,
            cwd=log.parent, start_new_session=True) as process:
        watchdog = threading.Timer(TIMEOUT_SECONDS, kill)
        watchdog.start()
        try:
            yield process
            process.stdin.close()
            assert process.wait() == 0, f"closing the clients: exit code {process.returncode}"
        except Exception:
            print(log.read_text(errors="replace")[-3000:])
            raise
        finally:
            watchdog.cancel()
            kill()


class Driver:
    """Compares the records that a program consumes with those that it has produced."""

    def __init__(self, process, target, topic):
        self.process, self.target, self.topic = process, target, topic
        self.sent = 0
        self.expected = {}  # key: value and header
        self.consumed = {}  # key: partition and offset
        self.last_key = {}  # by partition
        self.committed = {}

    def command(self, *words):
        print(*words, file=self.process.stdin, flush=True)
        lines = []
        while (line := self.process.stdout.readline()) != "done\n":
            assert line, f"the program failed or timed out in `{words[0]}`"
            lines.append(line.split())
        return lines

    def send(self, command):
        header = f"{command}-{self.sent}"
        values = {f"key-{number:06}": f"value-{number}." * 10
                  for number in range(self.sent, self.sent + RECORDS_PER_COMMAND)}
        self.sent += len(values)
        self.command(command, header, *map(":".join, values.items()))
        return {key: [value, header] for key, value in values.items()}

    def produce(self):
        self.expected.update(self.send("produce"))

    def check_record(self, partition, offset, key, contents):
        assert key in self.expected, f"consumed {key}, which was never committed"
        assert contents == self.expected[key], f"{key} has changed to {contents}"
        if key in self.consumed:  # An abort or a rebalance may rewind the consumer.
            assert self.consumed[key] == (partition, offset), f"{key} is in the topic twice"
            return
        assert key > self.last_key.get(partition, ""), f"{key} is out of order"
        self.consumed[key] = (partition, offset)
        self.last_key[partition] = key

    def poll(self):
        for partition, offset, key, *contents in self.command("poll"):
            self.check_record(int(partition), int(offset), key, contents)

    def consume(self):
        deadline = time.monotonic() + TIMEOUT_SECONDS / 2
        while missing := self.expected.keys() - self.consumed.keys():
            assert time.monotonic() < deadline, f"{len(missing)} records missing: {min(missing)}..."
            self.poll()
        assert len(self.last_key) == PARTITIONS, "a partition has no records"

    def send_offsets(self, command):
        """Runs `commit-offsets`, `commit` or `abort`, and checks the group's offsets."""
        positions = {one: self.consumed[key][1] + 1 for one, key in self.last_key.items()}
        self.command(command, *(f"{one}:{offset}" for one, offset in positions.items()))
        if command != "abort":
            self.committed = {(self.topic, one): offset for one, offset in positions.items()}
        self.check_offsets()

    def check_offsets(self):
        eventually(f"the group's offsets are {self.committed}",
                   lambda: self.target.committed_offsets(self.topic) == self.committed)


def stored_codecs(target, topic):
    wanted = [{"topic": topic, "partitions": [{"partition": 0, "partition_max_bytes": 1 << 20}]}]
    for response in target.ask_brokers("Fetch", 11, topics=wanted):
        batches = response["responses"][0]["partitions"][0]["records"]
        while batches:
            yield CODECS[batches[22] & 7]
            batches = batches[12 + int.from_bytes(batches[8:12], "big"):]


@contextlib.contextmanager
def leader_crash(target, topic, restart):
    """The body begins before the election."""
    if not target.server:
        yield
        return
    leader = target.leader(topic)
    target.server.step("crash", f"broker:{leader}")
    yield
    eventually("another broker leads", lambda: target.leader(topic) not in (None, leader))
    if restart:
        target.server.step("restart", f"broker:{leader}")
        eventually("all brokers respond", lambda: len([*target.ask_brokers("Metadata", 9)]) == 3)


def security(mechanism, name):
    """The program's user has the ACLs of an ordinary transactional application."""
    needed = {"topic": ["Read", "Write"], "group": ["Read"], "transactionalId": ["Write"]}
    return {"users": {user: {"password": PASSWORD} for user in ("app", "driver")},
            "superUsers": ["driver"], "mechanisms": [mechanism], "sessionLifetime": "3s",
            "tls": {"clientAuth": "required"},
            "acls": [{"principal": "User:app", "operations": operations, resource: name}
                     for resource, operations in needed.items()]}


def security_variables(ready):
    return [f"SASL_MECHANISM={ready['mechanisms'][0]}", "SASL_USER=app",
            f"SASL_PASSWORD={PASSWORD}", f"TLS_CA={ready['caFile']}",
            f"TLS_TRUST_STORE={ready['trustStore']}", f"TLS_CLIENT={ready['clientCertificate']}"]


@dataclass
class Program:
    toolchain: str
    source: str
    codec: str
    transactions: bool = True
    restart: bool = False
    options: tuple = ()
    kafka: str = "4.4"
    mode: str = "kraft"
    mechanism: str = ""  # Selects SASL_SSL.

    def exercise(self, driver):
        driver.produce()
        driver.consume()
        driver.send_offsets("commit-offsets")
        if self.transactions:
            driver.produce()
            driver.consume()
            driver.send("transact")
            driver.send_offsets("abort")
            driver.produce()
            driver.consume()
            driver.check_offsets()  # Again, now that the abort markers have been written.
            pending = driver.send("transact")
        driver.produce()  # Written by the old leader, and not yet consumed.
        with leader_crash(driver.target, driver.topic, self.restart):
            driver.produce()
        if self.transactions:
            driver.send_offsets("commit")
            driver.expected.update(pending)
        driver.produce()
        driver.consume()
        driver.send_offsets("commit-offsets")

    def test(self, arguments, logs):
        command = getattr(toolchains, self.toolchain)(self.source)
        # The name decides which brokers coordinate the group and the transactions.
        topic = f"{logs.name}-{uuid.uuid4().hex[:8] if arguments.real else arguments.seed}"
        config = FAST_FAILOVER if self.mode == "kraft" else {"zookeeper.session.timeout.ms": 4000}
        sections = {"security": security(self.mechanism, topic)} if self.mechanism else {}
        description = scenario(3, config, self.kafka, self.mode, **sections)
        with started(arguments, logs, description) as target:
            target.create_topic(topic, PARTITIONS, {"min.insync.replicas": 2})
            variables = security_variables(target.security) if self.mechanism else []
            with running(["env", *variables, *command, target.bootstrap, topic, *self.options],
                         logs / "program.log") as process:
                driver = Driver(process, target, topic)
                self.exercise(driver)
            assert self.codec in stored_codecs(target, topic), f"no batch uses {self.codec}"
        return f"{len(driver.consumed)} records, {self.codec}"


# kcat and Streams begin and commit their transactions themselves.
PROGRAMS = {
    "kcat": Program("kcat", "with_kcat.py", "snappy", transactions=False),
    "confluent-kafka": Program("python", "with_confluent_kafka.py", "zstd"),
    # kafka-python drops a transactional request, and hangs, if its coordinator stays unreachable.
    "kafka-python": Program("python", "with_kafka_python.py", "gzip", restart=True),
    "aiokafka": Program("python", "with_aiokafka.py", "gzip"),
    "franz-go": Program("go", "franz", "snappy"),
    "sarama": Program("go", "sarama", "lz4"),
    "kafka-go": Program("go", "kafkago", "snappy", transactions=False),
    # KafkaJS keeps sending heartbeats to an unreachable coordinator.
    "kafkajs": Program("node", "with_kafkajs.cjs", "gzip", restart=True),
    "java-classic": Program("java", "WithClients", "snappy", options=("classic", "snappy")),
    "java-consumer": Program("java", "WithClients", "lz4", options=("consumer", "lz4")),
    "java-3.9-zookeeper": Program("java", "WithClients", "gzip", options=("classic", "gzip"),
                                  kafka="3.9", mode="zookeeper"),
    "java-4.0": Program("java", "WithClients", "zstd", options=("consumer", "zstd"), kafka="4.0"),
    "spring-kafka": Program("java", "WithSpring", "gzip"),
    "kafka-streams": Program("java", "WithStreams", "zstd", transactions=False),
}
SECURE_PROGRAMS = {
    f"{name}-secure": replace(PROGRAMS[name], mechanism=mechanism) for name, mechanism in [
        ("confluent-kafka", "SCRAM-SHA-256"), ("franz-go", "SCRAM-SHA-512"), ("kafkajs", "PLAIN"),
        ("java-classic", "PLAIN"), ("java-consumer", "SCRAM-SHA-512")]}
