"""Imports properties files and the output of Kafka's tools."""

import unittest

from harness import ImportTest
from transcripts import entry, offsets, table, topic

ORDERS = topic("orders", ["1,2,3", "2,3,1"], "retention.ms=7200000")
SERVER = "node.id=1\nprocess.roles=broker\n"


class TextTest(ImportTest):
    def read(self, text, *options):
        return self.imported({"in.txt": text}, *options)

    def cluster(self, text, *options):
        return self.read(text, *options).scenario["cluster"]

    def topics(self, text):
        return self.read(text).scenario["topics"]


class Topics(TextTest):
    def test_a_shebang_is_a_comment_only_in_a_properties_file(self):
        text = "#!/bin/sh\nbroker.id=1\nnum.partitions=4\n"
        result = self.imported({"server.properties": text})
        self.assertEqual(result.scenario["cluster"]["config"]["num.partitions"], "4")
        self.assert_refused({"start.sh": text}, "shell script")

    def test_layouts_and_encodings_give_the_same_topic(self):
        for text in (ORDERS, ORDERS * 2, ORDERS.replace(": ", ":"), ORDERS.replace("\t", "\xa0"),
                     ORDERS.replace("\tElr: \tLastKnownElr: ", "\tOffline: "),
                     ORDERS.replace("Elr: ", "Elr: N/A"), ORDERS.replace("\n", "\r\r\n"),
                     ORDERS.encode("utf-16"), b"# Z\xfcrich\n" + ORDERS.encode()):
            with self.subTest(text):
                self.assertEqual(self.topics(text), {"orders": {
                    "assignment": {"0": [1, 2, 3], "1": [2, 3, 1]},
                    "config": {"retention.ms": "7200000"}}})

    def test_properties_are_latin_1_unless_they_have_a_byte_order_mark(self):
        text = "bootstrap.servers=a:9092\ngroup.id=caf\xe9\n"
        for encoding in "latin-1", "utf-8-sig", "utf-16":
            with self.subTest(encoding):
                result = self.imported({"consumer.properties": text.encode(encoding)})
                self.assertIn("caf\xe9", str(result.scenario["workloads"]))

    def test_other_encodings_are_not_guessed(self):
        self.assert_refused({"in.txt": SERVER.encode() + b"broker.rack=Z\xfcrich\n"},
                            "in.txt:3", "0xfc is not valid UTF-8")
        self.assert_refused({"in.txt": SERVER.encode("utf-16-le")}, "a text file in UTF-8")

    def test_a_filtered_description_updates_the_partition(self):
        line = "\tTopic: orders\tPartition: 1\tLeader: none\tReplicas: 2,3,1\tIsr: \n"
        self.assertIn("orders-1", self.read(ORDERS + line).differences)

    def test_a_reassignment_gives_its_target(self):
        for text in ("Current partition reassignments:\n"
                     "a-b-0: replicas: 3,2,1. adding: 3. removing: 1.\n",
                     "Topic: a-b Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 1,2 "
                     "Adding Replicas: 3 Removing Replicas: 1\n"):
            self.assertEqual(self.topics(text)["a-b"]["assignment"], {"0": [3, 2]})

    def test_a_list_gives_names(self):
        for start in ("__consumer_offsets", "$ kafka-topics --bootstrap-server a:9092 --list",
                      "$ kafka-topics --list \\\n> --bootstrap-server $SERVER",
                      "$ kafka-topics --list\n[2024-05-01 10:00:00,000] WARN slow connection"):
            with self.subTest(start):
                text = f"{start}\naudit\nthe.longest.topic-name\nz\n$ \n"
                self.assertEqual(set(self.topics(text if "$" in start else text[:-3])),
                                 {"audit", "the.longest.topic-name", "z"})


class Configs(TextTest):
    def test_synonyms_decide_the_precedence(self):
        text = ("All configs for broker 1 are:\n"
                + entry("min.insync.replicas", 3, "DYNAMIC_DEFAULT_BROKER",
                        "STATIC_BROKER_CONFIG:min.insync.replicas=2")
                + entry("log.cleanup.policy", "compact,delete", "DYNAMIC_DEFAULT_BROKER",
                        "DEFAULT_CONFIG:log.cleanup.policy=delete")
                + entry("num.partitions", 1, "DEFAULT") + entry("broker.rack", "null")
                + "  ssl.key.password=null sensitive=true synonyms={}\n")
        result = self.imported({"a": ORDERS + text, "b": SERVER + "min.insync.replicas=1\n"})
        self.assertEqual(result.scenario["cluster"]["config"],
                         {"min.insync.replicas": "3", "log.cleanup.policy": "compact,delete"})
        self.assertNotIn("racks", result.scenario["cluster"]["brokers"])
        self.assertEqual(result.statuses("ssl.key.password"), ["ignored"])

    def test_inherited_values_of_a_topic_are_kept(self):
        scenario = self.read(
            "All configs for topic a are:\n" + entry("retention.ms", 3600000)
            + entry("segment.ms", 604800000) + entry("min.insync.replicas", 3, "DYNAMIC_BROKER")
            + entry("max.message.bytes", 5000, "STATIC_BROKER_CONFIG:message.max.bytes=5000")
        ).scenario
        self.assertEqual(scenario["topics"]["a"]["config"], {"retention.ms": "3600000"})
        self.assertEqual(scenario["cluster"]["config"], {"message.max.bytes": "5000"})

    def test_the_heading_or_the_command_names_the_topic(self):
        line = entry("segment.ms", 60000, "DYNAMIC_TOPIC")
        for text in ("Configs for topic 'sales' are segment.ms=60000\n",
                     "Dynamic configs for topic sales are:\n" + line.lstrip(),
                     "$ kafka-configs --describe --topic sales | grep segment\n" + line):
            self.assertEqual(self.topics(text)["sales"]["config"], {"segment.ms": "60000"})
        self.assert_refused({"in.txt": line}, "in.txt:1", "no heading")

    def test_quotas_and_credentials(self):
        result = self.read(
            "Quota configs for user-principal 'CN=a, O=b', the default client-id are "
            "producer_byte_rate=1.048576E7, consumer_byte_rate=2048.0\n"
            "SCRAM credential configs for user-principal 'c' are SCRAM-SHA-512=iterations=4096\n"
            "Quota configs for the default ip are connection_creation_rate=5.0\n")
        self.assertEqual(result.scenario["quotas"], [{
            "user": "CN=a, O=b", "clientId": "<default>",
            "config": {"producer_byte_rate": "10485760", "consumer_byte_rate": "2048"}}])
        self.assertEqual(result.statuses("SCRAM-SHA-512"), ["ignored"])
        self.assertIn("IP addresses", result.differences)


class GroupsAndNodes(TextTest):
    def test_offsets_give_members_and_partitions(self):
        scenario = self.read(offsets("a", "sales", 5) + offsets("b", "sales", 3)).scenario
        self.assertEqual([scenario["workloads"][name]["count"] for name in "ab"], [5, 3])
        self.assertEqual(scenario["topics"]["sales"]["partitions"], 5)

    def test_a_long_table_is_not_taken_for_a_wrapped_line(self):
        text = table("GROUP|TOPIC|PARTITION|LAG", *(f"g|sales|{i}|0" for i in range(400)))
        self.assertEqual(self.topics(text)["sales"]["partitions"], 400)

    def test_state_and_members_include_idle_members(self):
        for text, key, value in (
            (table("GROUP|COORDINATOR (ID)|ASSIGNMENT-STRATEGY|STATE|#MEMBERS",
                   "a|k:9092  (1)|sticky|Stable|3", "idle|k:9092 (1)||Empty|0"),
             "partition.assignment.strategy", "org.apache.kafka.clients.consumer.StickyAssignor"),
            (table("GROUP|CONSUMER-ID|HOST|CLIENT-ID|#PARTITIONS|CURRENT-EPOCH|CURRENT-ASSIGNMENT",
                   "a|x|/h|c|2|4|orders:0,1", "a|y|/h|c|0|4|-", "a|z|/h|c|0|4|-"),
             "group.protocol", "consumer"),
        ):
            group = self.read(ORDERS + text + offsets("a", "orders", 2)).scenario["workloads"]["a"]
            self.assertEqual((group["count"], group["config"][key]), (3, value))

    def test_racks(self):
        for text in ("a:9092 (id: 1 rack: east) -> (\n\tProduce(0): 0 to 9 [usable: 9],\n)\n"
                     "b:9092 (id: 2 rack: west isFenced: false) -> (\n\tVote(52): UNSUPPORTED\n)\n",
                     table("ID|HOST|PORT|RACK|STATE|ENDPOINT_TYPE", "2|b|9092|west|unfenced|broker",
                           "1|a|9092|east|unfenced|broker")):
            self.assertEqual(self.cluster(text)["brokers"], {"count": 2, "racks": ["east", "west"]})

    def test_voters_and_observers(self):
        for text in ("CurrentVoters:  [8,9]\nCurrentObservers:  [1,2,3,4]\n",
                     'CurrentVoters: [{"id": 8, "endpoints": ["C://a:1", "D://a:2"]}, {"id": 9}]\n'
                     'CurrentObservers: [{"id": 1}, {"id": 2}, {"id": 3}, {"id": 4}]\n',
                     table("NodeId|Lag|LastFetchTimestamp|Status", "8|0|3 ms ago|Leader",
                           "9|0|-1|Follower", *(f"{i}|0|17|Observer" for i in "1234"))):
            cluster = self.cluster(text)
            self.assertEqual((cluster["controllers"]["count"], cluster["brokers"]["count"]), (2, 4))

    def test_features_give_the_version(self):
        scenario = self.read("Feature: metadata.version  SupportedMinVersion: 3.3-IV3  "
                             "SupportedMaxVersion: 4.1-IV1  FinalizedVersionLevel: 4.0-IV3  "
                             "Epoch: 7\n").scenario
        self.assertEqual(scenario["run"]["kafka"], "4.1")
        self.assertEqual(scenario["cluster"]["features"]["metadata.version"], "4.0-IV3")


class Sessions(TextTest):
    def test_skipped_lines_are_reported_at_their_place(self):
        result = self.read("Here is our cluster\n$ kafka-topics --describe\nSLF4J: no binding\n"
                           + ORDERS + "Error while executing topic command\n$ cat a.properties\n"
                           + SERVER + "\nnum.partitions=4\n")
        statuses = {one["line"]: one["status"] for one in result.report["settings"]}
        self.assertEqual([statuses[line] for line in (1, 2, 3, 7, 12)],
                         ["difference", "ignored", "ignored", "difference", "used"])

    def test_the_logged_settings_of_a_tool_are_skipped(self):
        log = "[main] INFO AdminClientConfig values: \n\tretries = 5\n\tclient.id = \n\n"
        self.assertEqual(self.read(log + ORDERS).scenario, self.read(ORDERS).scenario)

    def test_surrounding_text_does_not_change_the_topic(self):
        for text in ("kafka$ kafka-topics --bootstrap-server=a:1 --describe\n" + ORDERS + "exit\n",
                     "export KAFKA_OPTS=-Da=b\nJMX_PORT= kafka-topics --describe\n" + ORDERS,
                     ORDERS + 'pod "k-0" deleted\nreal\t0m1.2s\nMac-2:kafka me$ \n',
                     ORDERS + "Current ACLs for resource `a`:\n\t(principal=User:a, host=*)\n",
                     ORDERS.replace("\n", "\tMarkedForDeletion: false\n"),
                     "".join(f"> {line}\n" for line in ORDERS.splitlines()),
                     "".join(line.split("\tIsr")[0] + "\n" for line in ORDERS.splitlines())):
            with self.subTest(text):
                self.assertEqual(self.topics(text), self.topics(ORDERS))

    def test_the_zookeeper_option_selects_the_mode_but_not_the_size(self):
        text = "$ kafka-topics --zookeeper z:2181 --describe\n" + ORDERS
        self.assertEqual(self.cluster(text)["controllers"]["mode"], "zookeeper")
        result = self.imported({"a": text, "b": "zookeeper.connect=z:2181\n"})
        self.assertEqual(result.scenario["cluster"]["zookeeper"]["count"], 1)

    def test_each_printed_file_is_a_server(self):
        text = "".join(f"$ ssh k{i} cat server.properties\nnode.id={i}\nbroker.rack=r{i}\n"
                       for i in "123")
        self.assertEqual(self.cluster(text)["brokers"]["racks"], ["r1", "r2", "r3"])

    def test_damaged_output_is_refused_at_its_line(self):
        summary = "Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: "
        for text, line in (
            ("\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2\n", 4),
            (summary + "retention.ms=1000,min.ins\n", 4), (summary + "retention.ms=\n", 4),
            (summary + "cleanup.policy=\n", 4), (summary + "retention.ms=10\n00\n", 5),
            (summary + "segment.ms=10\n\n\nmin.insync.replicas=2\n", 7),
            ("Partition: 2\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\n", 4),
            ("Dynamic configs for topic a are:\n  retention.ms=10\n" + entry("segment.ms", 9), 5),
            (offsets("g", "orders", 1) + "g orders 1\n", 7),
        ):
            with self.subTest(text):
                self.assert_refused({"in.txt": ORDERS + text}, f"in.txt:{line}:")


class Properties(TextTest):
    def test_a_fragment_in_any_java_syntax_configures_the_brokers(self):
        text = "! MSK\nmin.insync.replicas : 2 \nnum.partitions 1\\\n  2\nlog.roll.hours=\\u0039\n"
        self.assertEqual(self.cluster(text)["config"], {
            "min.insync.replicas": "2", "num.partitions": "12", "log.roll.hours": "9"})

    def test_wrapped_or_concatenated_files_are_refused(self):
        for text, place in (("log.retention.ms=6048\n00000\n", 4), ("\nbroker.r\nack=a\n", 5),
                            ("zookeeper.connect=a:2181,\nb.example:2181,c.example:2181\n", 4),
                            (SERVER.replace("1", "2"), 3)):
            self.assert_refused({"in.txt": SERVER + text}, f"in.txt:{place}:")

    def test_stray_lines_of_a_secret_are_not_printed(self):
        result = self.read(SERVER + "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nswordfish\n"
                           "swordfish==\n-----END PRIVATE KEY-----\nssl.key.password=a$SWORDFISH\n")
        self.assertNotIn("swordfish", repr(result).lower())

    def test_a_stray_line_that_is_a_valid_property_is_not_printed(self):
        secret = "ssl.key.password=a\nswordfish=b$SWORDFISH\nswordfish.c=d\n"
        for start in (SERVER + "num.partitions=2\n", "acks=1\n", "metadata.broker.list=a:1\n",
                      "tickTime=2000\ninitLimit=5\n", "spring.kafka.client-id=a\n",
                      "$ cat server.properties\n" + SERVER):
            with self.subTest(start):
                self.assertNotIn("swordfish", repr(self.read(start + secret)).lower())
        values = ("controller: {replicaCount: 3}\nextraConfig: |\n  "
                  + secret.replace("\n", "\n  "))
        for files in {"a": SERVER, ".env": "PASSWORD=a\nswordfish=b\n"}, {"values.yaml": values}:
            self.assertNotIn("swordfish", repr(self.imported(files)).lower())

    def test_markup_and_foreign_keys_do_not_hide_a_server(self):
        for line in ("```", "; old", "// old", "[kafka]", "...", "cluster.id=a",
                     "log4j.rootLogger=INFO", "dataDir=/z\nclientPort=2181"):
            with self.subTest(line):
                config = self.cluster(f"{SERVER}num.partitions=4\n{line}\n")["config"]
                self.assertEqual(config, {"num.partitions": "4"})
        result = self.read("min.insync.replicas=2\nown.key=1\n")
        self.assertEqual(result.statuses("min.insync.replicas"), ["used"])

    def test_a_template_needs_no_id_or_zookeeper_address(self):
        result = self.read("broker.id=%ID%\nzookeeper.connect=${ZK}\n")
        self.assertEqual(result.scenario["cluster"]["controllers"]["mode"], "zookeeper")
        for name in "ID", "ZK":
            self.assertIn(f"--var {name}=", result.differences)

    def test_a_server_log_gives_its_configuration(self):
        text = ("[2024-05-01 10:00:00,000] INFO KafkaConfig values: \n\tbroker.id = 1\n"
                "\tbroker.rack = null\n\tlog.cleanup.policy = [compact]\n\tnode.id = -1\n"
                " (kafka.server.KafkaConfig)\nINFO ProducerConfig values:\n"
                "\tcompression.type = lz4\n")
        self.assertEqual(self.cluster(text)["config"], {"log.cleanup.policy": "compact"})
        prefixed = "".join(f"kafka-1  | {line}\n" for line in text.splitlines())
        self.assertEqual(self.cluster("$ docker compose logs\n" + prefixed), self.cluster(text))
        self.assert_refused({"in.txt": text.replace("compact", "com\npact")}, "in.txt:5")

    def test_zoo_cfg_counts_the_voting_servers(self):
        text = "tickTime=3000\nserver.9=z:1:2:observer\n"
        text += "".join(f"server.{i}=z:1:2\n" for i in "12345")
        self.assertEqual(self.cluster(text)["zookeeper"]["count"], 5)

    def test_variables_are_named_until_they_are_set(self):
        for value in "${N}", "$N", "${env:N}", "${file:/a/b:N}", "{{ N }}", "${M:-${N}}":
            with self.subTest(value):
                text = f"{SERVER}num.partitions={value}\n"
                self.assert_refused({"in.txt": text}, "in.txt:3", "--var N=")
                config = self.cluster(text, "--var", "N=7")["config"]
                self.assertEqual(config["num.partitions"], "7")
        self.assertIn("HOST_IP", str(self.read(SERVER + "listeners=A://${HOST_IP}:1\n").report))

    def test_an_env_file_supplies_variables(self):
        files = {"a": SERVER + "num.partitions=${N:-2}\n",
                 ".env": "# sizes\nexport M='1' # tens\n\nEMPTY=\nN=${M}5  # all\n"}
        for options, count in ((), "15"), (("--var", "N=3"), "3"):
            result = self.imported(files, *options)
            self.assertEqual(result.scenario["cluster"]["config"]["num.partitions"], count)
        self.assert_refused({**files, "b.env": "N=4\n"}, "b.env:1", ".env:5")

    def test_single_quotes_in_an_env_file_prevent_expansion(self):
        result = self.imported({"a": "group.id=${G}\n", ".env": "G='$Default'\n"})
        self.assertIn('"$Default"', result.stdout)

    def test_other_formats_are_refused_by_name(self):
        for name, text in {
            "Kafka Connect": "bootstrap.servers=a:1\ngroup.id=c\nkey.converter=x\n",
            "MirrorMaker": "a->b.enabled=true\nclusters=a,b\n",
            "log4j": "log4j.rootLogger=INFO\n",
            "JAAS": 'KafkaServer {\n  a.PlainLoginModule required password="x";\n};\n',
            "Terraform": 'resource "aws_msk_configuration" "a" {\nnum.partitions=3\n}\n',
            "kcat": "Metadata for all topics (from broker 1: a:9092/1):\n 1 brokers:\n",
            "XML": '<?xml version="1.0"?>\n<a/>\n',
            "binary": b"\x1f\x8b\x08\x00\x00",
            "Odradek scenario": '// mine\n{"version": 1, "cluster": {}}',
            "meta.properties": "node.id=1\nversion=1\ncluster.id=a\n",
            ".env": "KAFKA_NODE_ID=1\n",
            "topic name": "retention.ms=5\nmin.insync.replicas=2\n",
            "unrecognized": "app.name=shop\napp.port=1\nnum.partitions=3\n",
            "empty": " \n",
        }.items():
            with self.subTest(name):
                self.assert_refused({"in.txt": text}, name)


if __name__ == "__main__":
    unittest.main()
