"""Real Kafka starts on the data files of a simulated run, and reports the same state.

    ODRADEK_KAFKA=/opt/kafka/libs real_kafka_test.py

ODRADEK_KAFKA is the folder with Kafka's jars. Without it, or without Java, the test is skipped. The
servers listen on loopback, from ODRADEK_KAFKA_PORT on if that is set, or else on free ports.
"""

import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

from harness import main, odradek

JARS = os.environ.get("ODRADEK_KAFKA", "")
SKIPPED = 77
SERVER = "kafka.Kafka"
TOPICS = "org.apache.kafka.tools.TopicCommand"
OFFSETS = "org.apache.kafka.tools.GetOffsetShell"
GROUPS = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand"
TRANSACTIONS = "org.apache.kafka.tools.TransactionsCommand"


def java(*arguments, **options):
    small = ["-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
    return subprocess.Popen(["java", *small, "-cp", os.path.join(JARS, "*"), *arguments],
                            stdin=subprocess.DEVNULL, text=True, **options)


def free_ports(count):
    first = int(os.environ.get("ODRADEK_KAFKA_PORT", "0"))
    if first:
        return list(range(first, first + count))
    sockets = [socket.socket() for _ in range(count)]
    for one in sockets:
        one.bind(("127.0.0.1", 0))
    ports = [one.getsockname()[1] for one in sockets]
    for one in sockets:
        one.close()
    return ports


class RealKafka(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="odradek-test-")
        self.addCleanup(shutil.rmtree, self.folder)
        self.data = os.path.join(self.folder, "data")
        self.servers = []

    def run_scenario(self):
        out = os.path.join(self.folder, "out")
        odradek("run", "left-to-a-real-cluster.json", "-q", "--backend", "posix",
                "--data", self.data, "--out", out, code=0)
        return os.path.join(out, "left-to-a-real-cluster", "latest")

    def log_dirs(self, node):
        """Returns the node's log directories, starting with the one that has the metadata log."""
        found = [folder for folder, _, names in os.walk(os.path.join(self.data, node))
                 if "meta.properties" in names]
        return sorted(found, key=lambda one: (
            not os.path.exists(os.path.join(one, "__cluster_metadata-0")), one))

    def start_servers(self):
        """Configures only identities, addresses and directories. Returns the bootstrap servers."""
        nodes = sorted(name for name in os.listdir(self.data)
                       if name.startswith(("broker-", "controller-")))
        port = dict(zip(nodes, free_ports(len(nodes))))
        ids = {}
        for node in nodes:
            path = os.path.join(self.log_dirs(node)[0], "meta.properties")
            with open(path, encoding="utf-8") as file:
                ids[node] = dict(line.strip().split("=") for line in file)["node.id"]
        voters = ",".join(f"{ids[node]}@127.0.0.1:{port[node]}" for node in nodes
                          if node.startswith("controller-"))
        for node in nodes:
            role = node.split("-")[0]
            name = "CONTROLLER" if role == "controller" else "PLAINTEXT"
            path = os.path.join(self.folder, f"{node}.properties")
            with open(path, "w", encoding="utf-8") as file:
                file.write(f"process.roles={role}\nnode.id={ids[node]}\n"
                           f"log.dirs={','.join(self.log_dirs(node))}\n"
                           f"listeners={name}://127.0.0.1:{port[node]}\n"
                           f"controller.quorum.voters={voters}\n"
                           "controller.listener.names=CONTROLLER\n"
                           "listener.security.protocol.map=CONTROLLER:PLAINTEXT,"
                           "PLAINTEXT:PLAINTEXT\n")
            with open(os.path.join(self.folder, f"{node}.log"), "w", encoding="utf-8") as log:
                self.servers.append(java(SERVER, path, stdout=log, stderr=log))
        self.addCleanup(self.stop_servers)
        return ",".join(f"127.0.0.1:{port[node]}" for node in nodes if node.startswith("broker-"))

    def stop_servers(self):
        for sign in (signal.SIGTERM, signal.SIGKILL):
            for server in self.servers:
                server.send_signal(sign)
            for server in self.servers:
                try:
                    server.wait(timeout=60)
                except subprocess.TimeoutExpired:
                    pass

    def ask_kafka(self, tool, *arguments):
        done = java(tool, "--bootstrap-server", self.address, *arguments, stdout=subprocess.PIPE,
                    stderr=subprocess.PIPE)
        text, _ = done.communicate(timeout=120)
        return text

    def ask_odradek(self, tool, *arguments):
        return odradek(tool, *arguments, "--run", self.run_folder, code=0).stdout

    @staticmethod
    def cells(text, columns):
        rows = [line.split() for line in text.splitlines()]
        return sorted([row[i] for i in columns] for row in rows if len(row) > max(columns))

    def test_it_serves_the_same_topics_groups_lags_and_transactions(self):
        self.run_folder = self.run_scenario()
        self.address = self.start_servers()
        topics = self.cells(self.ask_odradek("kafka-topics", "--describe"), (1, 3, 5))
        self.assertGreater(len(topics), 3)
        deadline = time.monotonic() + 180
        while self.cells(self.ask_kafka(TOPICS, "--describe"), (1, 3, 5)) == []:
            self.assertLess(time.monotonic(), deadline, "no broker has answered")
            for server in self.servers:
                self.assertIsNone(server.poll(), "a server has ended")
        theirs = self.ask_kafka(TOPICS, "--describe")
        ids = [line.split("\t")[:3] for line in theirs.splitlines() if "TopicId" in line]
        ours = self.ask_odradek("kafka-topics", "--describe")
        self.assertEqual(sorted(ids), sorted(line.split("\t")[:3] for line in ours.splitlines()
                                             if "TopicId" in line))
        self.assertEqual(sorted(self.ask_kafka(OFFSETS).split()),
                         sorted(self.ask_odradek("kafka-get-offsets").split()))
        described = ("--describe", "--all-groups")
        # GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG
        self.assert_equal_columns(range(6), self.ask_kafka(GROUPS, *described),
                                  self.ask_odradek("kafka-consumer-groups", *described))
        # TransactionalId, ProducerId, TransactionState.
        self.assert_equal_columns((0, 2, 3), self.ask_kafka(TRANSACTIONS, "list"),
                                  self.ask_odradek("kafka-transactions", "list"))

    def assert_equal_columns(self, columns, theirs, ours):
        rows = self.cells(ours, columns)
        self.assertGreater(len(rows), 1, ours)
        self.assertEqual(self.cells(theirs, columns), rows)


if __name__ == "__main__":
    if not JARS or shutil.which("java") is None:
        print("ODRADEK_KAFKA does not name the folder of Kafka's jars, or there is no Java")
        sys.exit(SKIPPED)
    main()
