"""`odradek new` writes a scenario from options, or from the output of Kafka's tools."""

import json
import os
import re
import tempfile

from harness import HERE, Case, main

DESCRIBED = os.path.join(HERE, "described")
TOPICS = os.path.join(DESCRIBED, "topics.txt")


class New(Case):
    def setUp(self):
        # pylint: disable=consider-using-with
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)

    def file(self, name, content):
        path = os.path.join(self.folder.name, name)
        with open(path, "wb") as file:
            file.write(content)
        return path

    def generate(self, *arguments):
        """Runs `new` into made.json. Returns its text, and the scenario with defaults resolved."""
        text = self.exits(0, "new", "-q", *arguments).stdout
        path = self.file("made.json", text.encode())
        return text, self.loads(0, "run", path, "--print-resolved", "-q")

    def test_options_alone_generate_a_scenario_that_passes(self):
        text, made = self.generate("--brokers", "5", "--racks", "3", "--topics", "4x3", "--rf", "3")
        self.assertIn("// ", text)
        self.assertEqual(made["cluster"]["brokers"]["count"], 5)
        self.assertEqual(len(made["cluster"]["brokers"]["racks"]), 3)
        self.assertEqual(len(made["topics"]), 4)
        for line in text.splitlines():
            self.assertLessEqual(len(line), 100, line)
        done = self.exits(0, "run", os.path.join(self.folder.name, "made.json"))
        self.assertIn("PASS", done.stdout)

    def test_one_broker_is_a_cluster_too(self):
        self.generate("--brokers", "1", "--topics", "2x3", "--rf", "1")
        done = self.exits(0, "run", os.path.join(self.folder.name, "made.json"))
        self.assertIn("PASS", done.stdout)

    def test_assignments_are_imported_from_kafka_topics(self):
        text, made = self.generate("--from", TOPICS)
        topics = made["topics"]
        self.assertEqual(sorted(topics), ["orders", "payments.v2"])
        self.assertEqual(topics["orders"]["config"]["cleanup.policy"], "compact,delete")
        # The input has the brokers 1, 2, 3, 5 and 6. The scenario numbers them consecutively.
        self.assertEqual(topics["orders"]["assignment"]["2"], [3, 4, 5])
        self.assertIn("5 becomes 4, 6 becomes 5", text.replace("\n// ", " "))
        self.assertEqual(made["cluster"]["config"]["offsets.topic.num.partitions"], "10")

    def test_files_are_read_however_they_were_saved(self):
        with open(TOPICS, encoding="utf-8") as file:
            text = file.read()
        expected = self.generate("--from", TOPICS)[1]["topics"]
        crlf = text.replace("\n", "\r\n")
        for name, content in {
            "mark": b"\xef\xbb\xbf" + text.encode(),
            "windows": crlf.encode(),
            "powershell": b"\xff\xfe" + crlf.encode("utf-16-le"),
            "copied": text.replace("\t", "    ").encode(),
            "web": text.replace("\t", "\u00a0").encode(),
            "session": b"$ kafka-topics.sh --describe\n" + text.encode() + b"\n$ \n",
            "old": text.replace(": ", ":").encode(),
        }.items():
            with self.subTest(name):
                path = self.file(name + ".txt", content)
                self.assertEqual(self.generate("--from", path)[1]["topics"], expected)

    def test_configurations_come_with_their_topics_and_brokers(self):
        configs = os.path.join(DESCRIBED, "topic-configs.txt")
        made = self.generate("--from", TOPICS, "--from", configs)[1]
        self.assertEqual(made["topics"]["orders"]["config"]["retention.ms"], "86400000")
        made = self.generate("--from", os.path.join(DESCRIBED, "broker-configs.txt"))[1]
        self.assertEqual(made["cluster"]["brokers"]["racks"], ["az1", "az2", "az1"])
        self.assertEqual(made["cluster"]["config"]["default.replication.factor"], "3")
        self.assertNotIn("num.io.threads", made["cluster"]["config"])  # Kafka's default.

    def test_server_properties_give_the_controllers_and_leak_no_password(self):
        text, made = self.generate("--from", os.path.join(DESCRIBED, "server.properties"))
        self.assertEqual(made["cluster"]["controllers"]["count"], 3)
        self.assertTrue(made["cluster"]["controllers"]["combined"])
        self.assertEqual(made["cluster"]["config"]["min.insync.replicas"], "2")
        self.assertNotIn("hunter2", text)
        self.assertIn("sasl.jaas.config", text)

    def test_four_hundred_partitions_run(self):
        lines = []
        for topic in range(40):
            lines.append(f"Topic: t{topic}\tPartitionCount: 10\tReplicationFactor: 3\tConfigs: ")
            for partition in range(10):
                ids = ",".join(str((topic + partition + i) % 6) for i in range(3))
                lines.append(f"\tTopic: t{topic}\tPartition: {partition}\tLeader: {ids[0]}\t"
                             f"Replicas: {ids}\tIsr: {ids}")
        _, made = self.generate("--from", self.file("many.txt", "\n".join(lines).encode()))
        brokers = made["cluster"]["brokers"]
        self.assertEqual((brokers["count"], brokers["firstId"]), (6, 0))
        self.exits(0, "run", os.path.join(self.folder.name, "made.json"), "-q")

    def test_invalid_input_is_refused_with_a_hint(self):
        for content, code, message in (
            (b"hello\n", 65, "kafka-topics --describe"),
            (b"", 65, "kafka-topics --describe"),
            (b"Topic: a\tPartitionCount: many\tReplicationFactor: 3\n", 65,
             'x.txt:1: expected a number after "PartitionCount:"'),
            (b"\tTopic: a\tPartition: 0\tReplicas: one,two\n", 65, "x.txt:1: invalid broker ID"),
        ):
            with self.subTest(content):
                done = self.exits(code, "new", "--from", self.file("x.txt", content))
                self.assertIn(message, done.stderr)
                self.assertEqual(done.stdout, "")
        for arguments, message in (
            (("--topics", "40"), "40x12"),
            (("--rf", "5"), "lower --rf or raise --brokers"),
            (("--min-isr", "4"), "each partition has only 3 replicas"),
            (("--racks", "4"), "4 racks but only 3 brokers"),
            (("--racks", "a,,b"), "a rack name must not be empty"),
            (("--kafka", "2.8"), "is not simulated"),
            (("--from", TOPICS, "--brokers", "3"), "already describes 5 brokers"),
        ):
            with self.subTest(arguments):
                self.assertIn(message, self.exits(64, "new", *arguments).stderr)

    def test_input_can_come_from_stdin(self):
        with open(TOPICS, "rb") as file:
            done = self.exits(0, "new", "-q", "--from", "-", stdin=file)
        without_comments = re.sub(r"^\s*//.*$", "", done.stdout, flags=re.M)
        self.assertIn("orders", json.loads(without_comments)["topics"])


if __name__ == "__main__":
    main()
