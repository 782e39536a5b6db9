"""Kafka's own tools on a run folder, to the character."""

import json
import os
import shutil
import subprocess
import tempfile

from harness import HERE, PROGRAM, Case, main, odradek


class Tools(Case):
    @classmethod
    def setUpClass(cls):
        cls.temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.temporary.cleanup)
        for name in ("quiet", "broker-down", "moving", "hanging", "group"):
            odradek("run", f"{name}.json", "--out", cls.temporary.name)

    def tool(self, verb, name, *arguments, code=0):
        run = os.path.join(self.temporary.name, name, "latest")
        return self.exits(code, verb, *arguments, "--run", run)

    def prints(self, text, verb, name, *arguments, code=0):
        self.assertEqual(self.tool(verb, name, *arguments, code=code).stdout, text)

    def json(self, verb, name, *arguments):
        return json.loads(self.tool(verb, name, *arguments, "--format", "json").stdout)

    def newer(self, verb, *arguments, code=0):
        """The same of a run of Kafka 4.1."""
        out = os.path.join(self.temporary.name, "newer")
        if not os.path.isdir(out):
            odradek("run", "group.json", "--set", "/run/kafka=4.1", "--out", out)
        return self.exits(code, verb, *arguments, "--run", os.path.join(out, "group", "latest"))

    def write(self, name, content):
        path = os.path.join(self.temporary.name, name)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(content, file)
        return path


class KafkaTopics(Tools):
    def describe(self, name, *arguments, code=0):
        return self.tool("kafka-topics", name, "--describe", *arguments, code=code).stdout

    def test_the_layout_is_kafkas_to_the_character(self):
        lines = self.describe("quiet").splitlines()
        self.assertEqual(len(lines), 5)
        self.assertRegex(
            lines[0],
            r"^Topic: audit\tTopicId: [A-Za-z0-9_][A-Za-z0-9_-]{20}[AQgw]\tPartitionCount: 1"
            r"\tReplicationFactor: 1\tConfigs: min\.insync\.replicas=1$",
        )
        self.assertRegex(
            lines[1],
            r"^\tTopic: audit\tPartition: 0\tLeader: (\d)\tReplicas: \1\tIsr: \1\t"
            r"Elr: \tLastKnownElr: $",
        )
        self.assertRegex(lines[2], r"^Topic: orders\t.*\tConfigs: min\.insync\.replicas=2$")
        partition = r"^\tTopic: orders\tPartition: 1\tLeader: \d\tReplicas: \d,\d,\d\t"
        self.assertRegex(lines[4], partition)
        self.assertNotEqual(lines[0].split("\t")[1], lines[2].split("\t")[1])

    def test_topics_are_chosen_by_a_pattern_of_the_whole_name(self):
        self.assertEqual(self.describe("quiet", "--topic", "or.*").count("PartitionCount"), 1)
        both = self.describe("quiet", "--topic", "orders,audit")
        self.assertEqual(both.count("PartitionCount"), 2)
        self.assertEqual(
            self.describe("quiet", "--topic", "order", code=1),
            "Error while executing topic command : "
            "Topic 'Optional[order]' does not exist as expected\n",
        )

    def test_a_moment_of_the_run_can_be_looked_at(self):
        at = ("--at", "19s")
        now = self.describe("broker-down", *at)
        self.assertIn("\tTopic: alone\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: 1\t", now)
        self.assertIn("\tTopic: both\tPartition: 0\tLeader: 2\tReplicas: 1,2\tIsr: 2\t", now)
        later = self.describe("broker-down")
        self.assertRegex(later, r"\tTopic: both\t.*\tReplicas: 1,2\tIsr: (1,2|2,1)\t")
        self.assertIn("\tTopic: alone\tPartition: 0\tLeader: 1\t", later)

    def test_filters_print_partitions_only(self):
        at = ("--at", "19s")
        for option, wanted in (
            ("--under-replicated-partitions", ["both"]),
            ("--unavailable-partitions", ["alone"]),
            ("--under-min-isr-partitions", ["alone", "both"]),
            ("--at-min-isr-partitions", ["alone"]),
        ):
            lines = self.describe("broker-down", option, *at).splitlines()
            topics = [line.split("\t")[1].removeprefix("Topic: ") for line in lines]
            self.assertEqual(topics, wanted)
        overrides = self.describe("broker-down", "--topics-with-overrides", *at).splitlines()
        self.assertEqual(len(overrides), 1)
        self.assertTrue(overrides[0].startswith("Topic: both\t"))

    def test_filters_of_partitions_add_up_and_exclude_overrides(self):
        text = self.describe("broker-down", "--unavailable-partitions",
                             "--under-replicated-partitions", "--at", "19s")
        self.assertEqual(len(text.splitlines()), 2)
        self.tool("kafka-topics", "quiet", "--describe", "--topics-with-overrides",
                  "--at-min-isr-partitions", code=64)

    def test_names_are_listed(self):
        self.prints("audit\norders\n", "kafka-topics", "quiet", "--list")
        self.prints("orders\n", "kafka-topics", "quiet", "--list", "--topic", "o.*")
        self.prints("\n", "kafka-topics", "quiet", "--list", "--topic", "x")

    def test_a_topic_is_found_by_its_id_as_by_the_older_api(self):
        topic = self.json("kafka-topics", "quiet", "--describe", "--topic", "audit")["topics"][0]
        text = self.describe("quiet", "--topic-id", topic["topicId"])
        self.assertIn(f"Topic: audit\tTopicId: {topic['topicId']}\t", text)
        self.assertIn("\tElr: N/A\tLastKnownElr: N/A\n", text)
        self.prints("Error while executing topic command : "
                    "TopicId 'x' does not exist as expected\n",
                    "kafka-topics", "quiet", "--describe", "--topic-id", "x", code=1)
        self.prints("", "kafka-topics", "quiet", "--describe", "--topic", "x", "--if-exists")

    def test_eligible_leader_replicas_have_their_columns(self):
        self.assertIn("\tTopic: orders\tPartition: 0\tLeader: 4\tReplicas: 4,2,3\tIsr: 4\tElr: 2"
                      "\tLastKnownElr: \n", self.describe("moving", "--at", "55s"))

    def test_json_has_the_same_facts(self):
        both = self.json("kafka-topics", "broker-down", "--describe", "--at", "19s")["topics"][1]
        self.assertEqual(both["configs"], {"min.insync.replicas": "2"})
        partition = both["partitions"][0]
        self.assertEqual((partition["leader"], partition["replicas"], partition["isr"]),
                         (2, [1, 2], [2]))
        alone = self.json("kafka-topics", "broker-down", "--describe", "--at", "19s",
                          "--topic", "alone")["topics"][0]["partitions"][0]
        self.assertIsNone(alone["leader"])


class KafkaConfigs(Tools):
    def configs(self, text, name, *arguments, code=0):
        self.prints(text, "kafka-configs", name, "--describe", *arguments, code=code)

    def test_dynamic_configurations_of_a_topic_stand_before_what_is_behind_them(self):
        self.configs(
            "Dynamic configs for topic audit are:\n"
            "  min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:"
            "min.insync.replicas=1, STATIC_BROKER_CONFIG:min.insync.replicas=2, "
            "DEFAULT_CONFIG:min.insync.replicas=1}\n",
            "quiet", "--entity-type", "topics", "--entity-name", "audit")
        self.configs(
            "Dynamic configs for topic audit are:\n"
            "  min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:"
            "min.insync.replicas=1, STATIC_BROKER_CONFIG:min.insync.replicas=2, "
            "DEFAULT_CONFIG:min.insync.replicas=1}\n"
            "Dynamic configs for topic orders are:\n",
            "quiet", "--entity-type", "topics")

    def test_all_configurations_are_by_name_with_their_source(self):
        lines = self.tool("kafka-configs", "quiet", "--describe", "--topic", "orders",
                          "--all").stdout.splitlines()
        self.assertEqual(lines[0], "All configs for topic orders are:")
        names = [line.split("=")[0] for line in lines[1:]]
        self.assertEqual(names, sorted(names))
        self.assertIn("  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:"
                      "min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}", lines)
        self.assertIn("  retention.ms=604800000 sensitive=false synonyms={DEFAULT_CONFIG:"
                      "log.retention.hours=168}".replace("{DEFAULT_CONFIG:log.retention.hours=168}",
                                                         "{}"), lines)

    def test_brokers_have_their_own_and_their_defaults(self):
        self.configs("Dynamic configs for broker 1 are:\n", "quiet", "--broker", "1")
        self.configs("Default configs for brokers in the cluster are:\n", "quiet",
                     "--broker-defaults")
        lines = self.tool("kafka-configs", "quiet", "--describe", "--entity-type", "brokers",
                          "--entity-name", "2", "--all").stdout.splitlines()
        self.assertIn("  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:"
                      "min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}", lines)

    def test_a_broker_tells_what_it_was_started_with_but_no_password(self):
        lines = self.tool("kafka-configs", "quiet", "--describe", "--broker", "2",
                          "--all").stdout.splitlines()
        for name, value in (("node.id", "2"), ("log.dirs", "/sim/broker-2"),
                            ("process.roles", "broker")):
            self.assertIn(f"  {name}={value} sensitive=false synonyms={{STATIC_BROKER_CONFIG:"
                          f"{name}={value}}}", lines)
        self.assertIn("  ssl.keystore.password=null sensitive=true synonyms={}", lines)
        self.assertNotIn("unstable.api.versions.enable", "\n".join(lines))

    def test_a_topic_has_what_its_broker_says_in_another_unit(self):
        out = os.path.join(self.temporary.name, "minutes")
        self.exits(0, "run", "quiet.json", "--set", "/cluster/config/log.retention.minutes=5",
                   "--set", "/run/kafka=4.4", "--out", out)
        asked = ("kafka-configs", "--describe", "--run", os.path.join(out, "quiet", "latest"))
        self.assertIn("  retention.ms=300000 sensitive=false synonyms={}",
                      self.exits(0, *asked, "--topic", "orders", "--all").stdout.splitlines())
        for kind in ("topic", "group", "broker"):
            self.assertEqual(self.exits(0, *asked, f"--{kind}", "7").stdout,
                             f"The {kind} '7' doesn't exist and doesn't have dynamic config.\n")

    def test_groups_have_what_was_set_for_them_alone(self):
        own = ("  consumer.session.timeout.ms=50000 sensitive=false synonyms={DYNAMIC_GROUP_CONFIG:"
               "consumer.session.timeout.ms=50000}\n")
        self.configs("Dynamic configs for group billing are:\n" + own, "group",
                     "--entity-type", "groups", "--entity-name", "billing")
        self.configs("Dynamic configs for group audit are:\n"
                     "Dynamic configs for group billing are:\n" + own,
                     "group", "--entity-type", "groups")
        lines = self.tool("kafka-configs", "group", "--describe", "--group", "billing",
                          "--all").stdout.splitlines()
        self.assertEqual(lines[0], "All configs for group billing are:")
        self.assertIn("  consumer.heartbeat.interval.ms=5000 sensitive=false synonyms={"
                      "DEFAULT_CONFIG:consumer.heartbeat.interval.ms=5000}", lines)
        self.tool("kafka-configs", "group", "--describe", "--entity-type", "groups",
                  "--entity-default", code=64)

    def test_quotas_are_told_as_a_real_4_1_tells_them(self):
        quotas = [
            {"clientId": "<default>",
             "config": {"producer_byte_rate": 1000000, "consumer_byte_rate": 20000000}},
            {"user": "<default>", "clientId": "<default>",
             "config": {"producer_byte_rate": 1250000}},
            {"user": "<default>", "config": {"consumer_byte_rate": 1}},
        ]
        for mode in ("kraft", "zookeeper"):
            out = os.path.join(self.temporary.name, mode)
            odradek("run", "quiet.json", "--out", out, "--set", "/run/kafka=3.9",
                    "--set", f"/cluster/controllers={{\"mode\": \"{mode}\"}}",
                             "--set", f"/quotas={json.dumps(quotas)}")
            asked = ("kafka-configs", "--describe", "--run", os.path.join(out, "quiet", "latest"))
            self.assertEqual(self.exits(0, *asked, "--entity-type", "clients").stdout,
                             "Quota configs for the default client-id are "
                             "consumer_byte_rate=2.0E7, producer_byte_rate=1000000.0\n")
            self.assertEqual(self.exits(0, *asked, "--entity-type", "users").stdout,
                             "Quota configs for the default user-principal are "
                             "consumer_byte_rate=1.0\n")
            self.assertEqual(self.exits(0, *asked, "--user-defaults", "--client-defaults").stdout,
                             "Quota configs for the default user-principal, the default client-id "
                             "are producer_byte_rate=1250000.0\n")

    def test_who_does_not_answer_is_an_error_of_kafkas(self):
        done = self.tool("kafka-configs", "quiet", "--describe", "--topic", "x", code=1)
        self.assertEqual(done.stdout, "Dynamic configs for topic x are:\n")
        self.assertIn("Error while executing config command with args '--describe --topic x",
                      done.stderr)
        self.assertIn("UnknownTopicOrPartitionException", done.stderr)
        done = self.tool("kafka-configs", "broker-down", "--describe", "--broker", "1",
                         "--at", "19s", code=1)
        self.assertIn("TimeoutException", done.stderr)
        self.tool("kafka-configs", "quiet", "--describe", "--broker", "one", code=64)
        self.tool("kafka-configs", "quiet", "--describe", "--entity-type", "ips", code=64)


class KafkaFeatures(Tools):
    def test_features_are_those_of_the_version(self):
        lines = self.tool("kafka-features", "quiet", "describe").stdout.splitlines()
        names = [line.split("\t")[0] for line in lines]
        self.assertEqual(names, ["Feature: eligible.leader.replicas.version",
                                 "Feature: group.version", "Feature: kraft.version",
                                 "Feature: metadata.version", "Feature: transaction.version"])
        self.assertRegex(
            lines[3], r"^Feature: metadata\.version\tSupportedMinVersion: 3\.3-IV3"
            r"\tSupportedMaxVersion: 4\.0-IV3\tFinalizedVersionLevel: 4\.0-IV3\tEpoch: \d+$")
        lines = self.newer("kafka-features", "describe").stdout.splitlines()
        self.assertEqual(
            [[word.split(": ")[1] for word in line.split("\t")[:4]] for line in lines],
            [["eligible.leader.replicas.version", "0", "1", "1"], ["group.version", "0", "1", "1"],
             ["kraft.version", "0", "1", "0"],
             ["metadata.version", "3.3-IV3", "4.1-IV1", "4.1-IV1"],
             ["share.version", "0", "1", "0"], ["transaction.version", "0", "2", "2"]])
        lines = self.tool("kafka-features", "moving", "describe").stdout.splitlines()
        self.assertRegex(
            lines[0], r"^Feature: eligible\.leader\.replicas\.version\tSupportedMinVersion: 0"
            r"\tSupportedMaxVersion: 1\tFinalizedVersionLevel: 1\tEpoch: \d+$")
        self.tool("kafka-features", "quiet", "upgrade", code=64)


class KafkaMetadataQuorum(Tools):
    def test_status_is_a_summary_with_values_from_column_25_on(self):
        lines = self.tool("kafka-metadata-quorum", "quiet", "describe",
                          "--status").stdout.splitlines()
        self.assertEqual([line[:24].rstrip() for line in lines],
                         ["ClusterId:", "LeaderId:", "LeaderEpoch:", "HighWatermark:",
                          "MaxFollowerLag:", "MaxFollowerLagTimeMs:", "CurrentVoters:",
                          "CurrentObservers:"])
        values = [line[24:] for line in lines]
        self.assertRegex(values[0], r"^[A-Za-z0-9_][A-Za-z0-9_-]{21}$")
        self.assertEqual(values[1], "3000")
        self.assertGreater(int(values[3]), 0)
        self.assertEqual(values[4:6], ["0", "0"])
        self.assertEqual(values[6], '[{"id": 3000, "directoryId": null, "endpoints": '
                                    '["CONTROLLER://controller-3000:9093"]}]')
        observers = json.loads(values[7])
        self.assertEqual([observer["id"] for observer in observers], [1, 2, 3])
        for observer in observers:
            self.assertEqual(len(observer["directoryId"]), 22)

    def test_since_4_1_a_voter_without_a_directory_has_no_key_for_it(self):
        newer = self.newer("kafka-metadata-quorum", "describe", "--status").stdout
        self.assertIn('CurrentVoters:          [{"id": 3000, "endpoints": [', newer)

    def test_replication_has_the_leader_first_and_a_tab_behind_each_cell(self):
        text = self.tool("kafka-metadata-quorum", "quiet", "describe", "--replication").stdout
        lines = text.splitlines()
        self.assertRegex(lines[0], r"^NodeId\tDirectoryId +\tLogEndOffset\tLag\t"
                                   r"LastFetchTimestamp\tLastCaughtUpTimestamp\tStatus +\t$")
        cells = [[cell.strip() for cell in line.split("\t")] for line in lines]
        self.assertEqual([row[0] for row in cells[1:]], ["3000", "1", "2", "3"])
        self.assertEqual([row[6] for row in cells[1:]], ["Leader"] + 3 * ["Observer"])
        self.assertTrue(cells[1][4].startswith("17040672"), cells[1])
        human = self.tool("kafka-metadata-quorum", "quiet", "describe", "--replication",
                          "--human-readable").stdout.splitlines()
        self.assertRegex(human[2], r"\t\d+ ms ago +\t\d+ ms ago +\tObserver\t$")

    def test_what_kafka_refuses_is_refused(self):
        for arguments in (["describe"], ["describe", "--status", "--replication"],
                          ["describe", "--status", "--human-readable"], ["add-controller"], []):
            self.tool("kafka-metadata-quorum", "quiet", *arguments, code=64)


class KafkaReassignPartitions(Tools):
    def test_what_is_as_the_file_says_is_completed(self):
        path = self.write("moves.json", {"version": 1, "partitions": [
            {"topic": "both", "partition": 0, "replicas": [1, 2], "log_dirs": ["any", "any"]},
            {"topic": "alone", "partition": 0, "replicas": [2]},
            {"topic": "x", "partition": 3, "replicas": [1]}]})
        self.prints(
            "Status of partition reassignment:\n"
            "There is no active reassignment of partition alone-0, but replica set is 1 rather "
            "than 2.\n"
            "Reassignment of partition both-0 is completed.\n"
            "There is no active reassignment of partition x-3, but replica set is  rather "
            "than 1.\n"
            "\n"
            "Clearing broker-level throttles on brokers 1,2\n"
            "Clearing topic-level throttles on topics alone,both,x\n"
            "Error: org.apache.kafka.common.errors.UnknownTopicOrPartitionException: The topic 'x' "
            "does not exist.\n",
            "kafka-reassign-partitions", "broker-down", "--verify",
            "--reassignment-json-file", path, code=1)

    def test_without_a_reassignment_none_is_listed(self):
        self.prints("No partition reassignments found.\n", "kafka-reassign-partitions", "quiet",
                    "--list")

    def test_what_moves_is_listed_verified_and_described(self):
        at = ("--at", "18s")
        self.prints("Current partition reassignments:\n"
                    "orders-0: replicas: 4,2,3,1. adding: 4. removing: 1.\n",
                    "kafka-reassign-partitions", "moving", "--list", *at)
        verify = ("kafka-reassign-partitions", "moving", "--verify", "--reassignment-json-file",
                  self.moves())
        self.prints("Status of partition reassignment:\n"
                    "Reassignment of partition orders-0 is still in progress.\n\n", *verify, *at)
        self.prints("Status of partition reassignment:\n"
                    "Reassignment of partition orders-0 is completed.\n\n"
                    "Clearing broker-level throttles on brokers 1,2,3,4\n"
                    "Clearing topic-level throttles on topic orders\n", *verify)
        described = self.tool("kafka-topics", "moving", "--describe", *at).stdout.splitlines()
        self.assertIn("\tReplicationFactor: 3\t", described[0])
        self.assertEqual(
            described[1],
            "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 4,2,3,1\tIsr: 1,2,3"
            "\tAdding Replicas: broker-4:9092 (id: 4 rack: b)"
            "\tRemoving Replicas: broker-1:9092 (id: 1 rack: a)\tElr: \tLastKnownElr: ")
        self.prints("", "kafka-topics", "moving", "--describe", "--under-replicated-partitions",
                    *at)

    def test_what_would_come_of_a_reassignment_is_told_and_the_folder_stays(self):
        execute = ("kafka-reassign-partitions", "moving", "--execute", "--reassignment-json-file",
                   self.moves())
        self.prints(
            "Current partition replica assignment\n\n"
            '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3],'
            '"log_dirs":["any","any","any"]}]}\n\n'
            "Save this to use as the --reassignment-json-file option during rollback\n"
            "Successfully started partition reassignment for orders-0\n", *execute, "--at", "9s")
        done = self.tool(*execute, "--at", "18s", code=1)
        self.assertTrue(done.stdout.startswith(
            "Cannot execute because there is an existing partition assignment.  Use --additional "))
        nobody = self.write("nobody.json", {"partitions": [
            {"topic": "orders", "partition": 0, "replicas": [9]}]})
        self.prints("Error: Unknown broker id 9\n", "kafka-reassign-partitions", "moving",
                    "--execute", "--reassignment-json-file", nobody, "--at", "9s", code=1)
        self.prints(
            "Successfully cancelled partition reassignment for: orders-0\n"
            "None of the specified partition moves are active.Clearing broker-level throttles on "
            "brokers 1,2,3,4\nClearing topic-level throttles on topic orders\n",
            "kafka-reassign-partitions", "moving", "--cancel", "--reassignment-json-file",
            self.moves(), "--at", "18s")

    def moves(self):
        return self.write("moves-4.json", {"version": 1, "partitions": [
            {"topic": "orders", "partition": 0, "replicas": [4, 2, 3],
             "log_dirs": ["any", "any", "any"]}]})

    def test_a_broken_file_is_told_in_kafkas_words(self):
        path = self.write("broken.json", {"version": 2})
        self.prints("Error: Not supported version field value 2\n", "kafka-reassign-partitions",
                    "quiet", "--verify", "--reassignment-json-file", path, code=1)
        self.tool("kafka-reassign-partitions", "quiet", "--execute", code=64)
        self.tool("kafka-reassign-partitions", "quiet", "--generate", code=64)

    def test_a_proposal_moves_whole_topics_to_the_brokers_that_are_named(self):
        def generate(topics, brokers, code=0):
            path = self.write("topics.json",
                              {"version": 1, "topics": [{"topic": topic} for topic in topics]})
            return self.tool("kafka-reassign-partitions", "moving", "--generate", "--broker-list",
                             brokers, "--topics-to-move-json-file", path, code=code).stdout

        lines = generate(["orders"], "2,3,4").splitlines()
        self.assertEqual([lines[0], lines[2], lines[3]],
                         ["Current partition replica assignment", "",
                          "Proposed partition reassignment configuration"])
        for partition in json.loads(lines[4])["partitions"]:
            self.assertLessEqual(set(partition["replicas"]), {2, 3, 4})
        self.assertEqual(generate(["orders"], "2,3,4").splitlines(), lines)
        for topics, brokers, said in (
                (["orders"], "2,2", "Broker list contains duplicate entries: [2]"),
                (["orders", "orders"], "2", "List of topics to reassign contains duplicate "
                                            "entries: [orders]"),
                (["x"], "2", "org.apache.kafka.common.errors.UnknownTopicOrPartitionException: "
                             "Topic x not found.")):
            self.assertEqual(generate(topics, brokers, code=1), f"Error: {said}\n")

    def test_a_throttle_is_told_and_another_number_of_replicas_refused_where_asked_to(self):
        path = self.write("fewer.json", {"version": 1, "partitions": [
            {"topic": "orders", "partition": 0, "replicas": [4, 2]}]})
        execute = ("--execute", "--throttle", "1000000", "--reassignment-json-file")
        told = self.tool("kafka-reassign-partitions", "moving", *execute, self.moves()).stdout
        self.assertIn("The inter-broker throttle limit was set to 1000000 B/s\n", told)
        told = self.tool("kafka-reassign-partitions", "moving", *execute, path,
                         "--disallow-replication-factor-change", code=1).stdout
        self.assertTrue(told.endswith(
            "Error reassigning partition(s):\n"
            "orders-0: The replication factor is changed from 3 to 2\n"), told)

    def test_what_is_missing_or_contradicts_itself_is_refused(self):
        self.tool("kafka-reassign-partitions", "quiet", "--list", "--verify", code=64)


class KafkaGetOffsets(Tools):
    def offsets(self, text, name, *arguments, code=0):
        self.prints(text, "kafka-get-offsets", name, *arguments, code=code)

    def test_ends_and_beginnings_are_told_by_the_leaders(self):
        told = self.tool("kafka-get-offsets", "quiet").stdout.splitlines()
        self.assertEqual([line.rsplit(":", 1)[0] for line in told],
                         ["audit:0", "orders:0", "orders:1"])
        ends = [int(line.rsplit(":", 1)[1]) for line in told]
        self.assertEqual(ends[0], 0)
        self.assertGreater(ends[1] + ends[2], 150)
        self.offsets("audit:0:0\norders:0:0\norders:1:0\n", "quiet", "--time", "earliest")
        self.assertEqual(self.tool("kafka-get-offsets", "quiet", "--time", "-1").stdout,
                         "\n".join(told) + "\n")
        self.offsets("", "quiet", "--time", "latest-tiered")

    def test_a_time_leads_to_the_first_record_from_then_on(self):
        told = self.json("kafka-get-offsets", "quiet", "--topic", "orders", "--time",
                         "max-timestamp")
        self.assertEqual(told["schema"], "odradek/kafka-get-offsets/1")
        for partition in told["partitions"]:
            at = str(partition["timestamp"])
            found = self.json("kafka-get-offsets", "quiet", "--topic-partitions",
                              f"orders:{partition['partition']}", "--time", at)["partitions"][0]
            self.assertEqual(found, partition)
            self.assertEqual(found["error"], "NONE")
#Records bear the time of the run; behind the last there is no offset to print.
        self.offsets("orders:0:0\norders:1:0\n", "quiet", "--topic", "orders", "--time", "100")
        self.offsets("", "quiet", "--topic", "orders", "--time", "1704067300000")

    def test_partitions_are_chosen_as_kafka_does(self):
        def chosen(*arguments):
            text = self.tool("kafka-get-offsets", "quiet", "--time", "earliest", *arguments).stdout
            return [line.rsplit(":", 1)[0] for line in text.splitlines()]
        self.assertEqual(chosen("--topic", "o.*"), ["orders:0", "orders:1"])
        self.assertEqual(chosen("--partitions", "1,7"), ["orders:1"])
        self.assertEqual(chosen("--topic-partitions", ":0"), ["audit:0", "orders:0"])
        self.assertEqual(chosen("--topic-partitions", "orders:1-"), ["orders:1"])
        self.assertEqual(chosen("--topic-partitions", "orders:-1,audit"), ["audit:0", "orders:0"])
        self.assertEqual(chosen("--topic-partitions", "orders:0-2"), ["orders:0", "orders:1"])
        self.assertEqual(chosen("--exclude-internal-topics", "--topic", "audit"), ["audit:0"])

    def test_what_cannot_be_is_told_in_kafkas_words(self):
        for arguments, words in (
                (["--topic", "x"],
                 "Could not match any topic-partitions with the specified filters"),
                (["--time", "noon"], "Malformed time argument noon. Please use -1 or latest"),
                (["--partitions", "one"], "--partitions expects a comma separated list of numeric"),
                (["--topic-partitions", "a:b"], "Invalid rule specification: a:b"),
                (["--topic-partitions", "a", "--topic", "b"],
                 "--topic-partitions cannot be used with --topic or --partitions")):
            done = self.tool("kafka-get-offsets", "quiet", *arguments, code=1)
            self.assertIn("Error occurred: " + words, done.stderr)

    def test_a_partition_that_nobody_leads_is_asked_for_until_somebody_does(self):
        told = self.json("kafka-get-offsets", "broker-down", "--at", "19s")
        self.assertEqual([(p["topic"], p["offset"]) for p in told["partitions"]],
                         [("alone", 0), ("both", 0)])
        self.assertGreater(told["answeredAtNs"], 20_000_000_000)


class KafkaDeleteRecords(Tools):
    def delete(self, name, partitions, *arguments, code=0):
        path = self.write("offsets.json", partitions)
        return self.tool("kafka-delete-records", name, "--offset-json-file", path, *arguments,
                         code=code)

    def test_what_would_come_of_it_is_told_by_partition_and_the_folder_stays(self):
        done = self.delete("quiet", {"version": 1, "partitions": [
            {"topic": "orders", "partition": 1, "offset": 100000},
            {"topic": "orders", "partition": 0, "offset": 5},
            {"topic": "audit", "partition": 0, "offset": -1}]}, "--at", "6s")
        self.assertEqual(
            done.stdout,
            "Executing records delete operation\n"
            "Records delete operation completed:\n"
            "partition: audit-0\tlow_watermark: 0\n"
            "partition: orders-0\tlow_watermark: 5\n"
            "partition: orders-1\terror: org.apache.kafka.common.errors."
            "OffsetOutOfRangeException: The requested offset is not within the range of offsets "
            "maintained by the server.\n")
        self.prints("orders:0:0\n", "kafka-get-offsets", "quiet", "--topic-partitions", "orders:0",
                    "--time", "earliest")

    def test_json_has_the_same_facts(self):
        path = self.write("one.json", {"partitions": [
            {"topic": "orders", "partition": 0, "offset": 5}]})
        told = self.json("kafka-delete-records", "quiet", "--offset-json-file", path, "--at", "6s")
        self.assertEqual(told["partitions"], [
            {"topic": "orders", "partition": 0, "error": "NONE", "lowWatermark": 5}])

    def test_a_broken_file_is_told_in_kafkas_words(self):
        for content, words in (
                ({"version": 2, "partitions": []}, "Not supported version field value 2"),
                ({"version": 1}, "Missing partitions field"),
                ({"partitions": [{"topic": "orders", "partition": 0, "offset": 1}] * 2},
                 "Offset json file contains duplicate topic partitions: orders-0"),
                ({"partitions": [{"topic": "orders", "partition": 0}]},
                 "No such field exists: `offset`")):
            self.assertIn(words, self.delete("quiet", content, code=1).stderr)
        self.tool("kafka-delete-records", "quiet", code=64)


class KafkaLogDirs(Tools):
    def test_two_lines_and_then_json_on_one(self):
        lines = self.tool("kafka-log-dirs", "quiet", "--describe", "--broker-list", "2,1",
                          "--topic-list", "orders").stdout.splitlines()
        self.assertEqual(lines[:2], ["Querying brokers for log directories information",
                                     "Received log directory information from brokers 1,2"])
        self.assertEqual(len(lines), 3)
        self.assertTrue(lines[2].startswith(
            '{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/sim/broker-1","error":null,'
            '"partitions":[{"partition":"orders-0","size":'))
        for broker in json.loads(lines[2])["brokers"]:
            for partition in broker["logDirs"][0]["partitions"]:
                self.assertGreater(partition["size"], 1000)
                self.assertEqual((partition["offsetLag"], partition["isFuture"]), (0, False))

    def test_who_is_not_alive_is_not_asked(self):
        done = self.tool("kafka-log-dirs", "broker-down", "--describe", "--at", "19s")
        self.assertIn("from brokers 2\n", done.stdout)
        done = self.tool("kafka-log-dirs", "broker-down", "--describe", "--broker-list", "1,2",
                         "--at", "19s", code=1)
        self.assertIn("ERROR: The given brokers do not exist from --broker-list: 1. Current "
                      "existent brokers: 2", done.stderr)
        self.tool("kafka-log-dirs", "quiet", code=64)
        self.tool("kafka-log-dirs", "quiet", "--describe", "--broker-list", "one", code=64)

    def test_json_has_the_same_facts(self):
        told = self.json("kafka-log-dirs", "quiet", "--describe")
        self.assertEqual([broker["broker"] for broker in told["brokers"]], [1, 2, 3])


class KafkaTransactions(Tools):
    def rows(self, *arguments):
        text = self.tool("kafka-transactions", "hanging", *arguments).stdout
        return [[cell.strip() for cell in line.split("\t")[:-1]] for line in text.splitlines()]

    def test_what_coordinators_know_is_listed(self):
        self.prints("TransactionalId\tCoordinator\tProducerId\tTransactionState\t\n"
                    "clerk          \t3          \t0         \tOngoing         \t\n",
                    "kafka-transactions", "hanging", "list", "--at", "10s")
        self.assertEqual(self.rows("list")[1], ["clerk", "3", "0", "CompleteAbort"])
        self.assertEqual(self.rows("list", "--at", "1s")[1:], [])
        for option, value, ids in (("--duration-filter", "900", ["clerk"]),
                                   ("--duration-filter", "1000", []),
                                   ("--transactional-id-pattern", "c.*k", ["clerk"]),
                                   ("--transactional-id-pattern", "c", [])):
            rows = self.rows("list", "--at", "10s", option, value)
            self.assertEqual([row[0] for row in rows[1:]], ids, (option, value))

    def test_a_transaction_is_described_with_its_times_on_the_clock_of_the_records(self):
        named = ("describe", "--transactional-id", "clerk")
        self.assertEqual(self.rows(*named, "--at", "10s")[1],
                         ["3", "clerk", "0", "0", "Ongoing", "60000", "1704067209020", "980",
                          "bills-0"])
        over = self.rows(*named)[1]
        self.assertEqual(over[4:6], ["CompleteAbort", "60000"])
        self.assertRegex(over[6], r"^17040672\d{5}$")
        self.assertEqual(over[8:], [""])
        nobody = self.tool("kafka-transactions", "hanging", "describe", "--transactional-id",
                           "nobody", code=1)
        self.assertEqual(
            nobody.stderr,
            "Failed to describe transaction state of transactional-id `nobody`: "
            "DescribeTransactions request for transactionalId `nobody` failed because the ID could "
            "not be found. Enable debug logging for additional detail.\n")

    def test_what_hangs_is_found_and_aborted(self):
        found = self.rows("find-hanging", "--broker-id", "1", "--max-transaction-timeout", "0")
        self.assertEqual(found[0][:4], ["Topic", "Partition", "ProducerId", "ProducerEpoch"])
        self.assertEqual(len(found), 2)
        self.assertEqual(found[1][:3], ["bills", "0", "0"])
        start = found[1][5]
        of = ("--topic", "bills", "--partition", "0")
        self.assertEqual(self.rows("describe-producers", *of)[1][5], start)
        here = ("find-hanging", "--topic", "bills")
        self.assertEqual(len(self.rows(*here)), 1)  # Not yet for fifteen minutes.
        self.assertEqual(self.rows(*here, "--partition", "0", "--max-transaction-timeout", "0"),
                         found)
        told = self.json("kafka-transactions", "hanging", *here, "--max-transaction-timeout", "0")
        self.assertEqual(told["rows"][0]["StartOffset"], start)
        self.tool("kafka-transactions", "hanging", "abort", *of, "--start-offset", start)
        missed = self.tool("kafka-transactions", "hanging", "abort", *of, "--start-offset", "3",
                           code=1)
        self.assertIn("Could not find any open transactions starting at offset 3 on partition "
                      "bills-0", missed.stderr)

    def test_a_search_for_what_hangs_must_have_a_scope(self):
        wide = self.tool("kafka-transactions", "hanging", "find-hanging", code=1)
        self.assertIn("requires either --topic or --broker-id", wide.stderr)
        loose = self.tool("kafka-transactions", "hanging", "find-hanging", "--broker-id", "1",
                          "--partition", "0", code=1)
        self.assertIn("The --partition argument requires --topic to be provided", loose.stderr)

    def test_what_is_missing_or_unknown_is_named(self):
        for arguments in ((), ("frob",), ("describe",), ("describe-producers",),
                          ("abort", "--topic", "bills", "--partition", "0")):
            self.tool("kafka-transactions", "hanging", *arguments, code=64)
        for action, topic, partition, said in (
                ("describe-producers", "bills", "9", "Failed to describe producers for partition "
                                                     "bills-9 on leader: "),
                ("describe-producers", "x", "0", "Failed to describe producers for partition x-0"),
                ("abort", "x", "0", "Failed to validate producer state for partition x-0: ")):
            done = self.tool("kafka-transactions", "hanging", action, "--topic", topic,
                             "--partition", partition, "--start-offset", "0", code=1)
            self.assertTrue(done.stderr.startswith(said), done.stderr)
        done = self.tool("kafka-transactions", "hanging", "find-hanging", "--topic", "x", code=1)
        self.assertIn("Failed to describe 1 topics: This server does not host this", done.stderr)


class KafkaConsumerGroups(Tools):
    def groups(self, *arguments, code=0):
        return self.tool("kafka-consumer-groups", "group", *arguments, code=code)

    def test_an_expression_is_looked_at_without_a_run(self):
        for regex, said in (("orders-.*", "valid"), ("orders-(", "invalid: missing closing )")):
            self.assertEqual(
                self.exits(0, "kafka-consumer-groups", "--validate-regex", regex).stdout,
                f"The regular expression `{regex}` is {said}.\n")

    def test_groups_are_listed(self):
        self.prints("audit\nbilling\n", "kafka-consumer-groups", "group", "--list")
        self.prints("", "kafka-consumer-groups", "group", "--list", "--at", "500ms")
        self.assertEqual(self.json("kafka-consumer-groups", "group", "--list")["groups"],
                         ["audit", "billing"])

    def test_offsets_and_their_lag_stand_beside_who_has_the_partition(self):
        lines = self.groups("--describe", "--group", "billing").stdout.splitlines()
        self.assertEqual(len(lines), 6)
        self.assertEqual(lines[0], "")
        self.assertEqual(lines[1].split(),
                         ["GROUP", "TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG",
                          "CONSUMER-ID", "HOST", "CLIENT-ID"])
        self.assertRegex(lines[4], r"^billing         orders          2          (\d+) +\1 +0 +"
                         r"billing\[1\]-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12} "
                         r"/billing\[1\]     billing\[1\]$")
        told = self.groups("--describe", "--group", "billing", "--verbose").stdout.splitlines()
        self.assertEqual(told[1].split()[3], "LEADER-EPOCH")
        self.assertEqual(told[4].split()[3], "0")

    def test_a_group_that_everybody_has_left_keeps_its_offsets(self):
        done = self.groups("--describe", "--group", "audit")
        self.assertEqual(done.stderr, "\nConsumer group 'audit' has no active members.\n")
        for line in done.stdout.splitlines()[2:]:
            self.assertEqual(line.split()[5:], ["0", "-", "-", "-"])
        before = self.groups("--describe", "--group", "audit", "--at", "14s")
        self.assertEqual(before.stderr, "")
        self.assertIn(" auditor-", before.stdout)
        self.assertEqual(self.groups("--describe", "--group", "nobody").stdout,
                         "\nError: Executing consumer group command failed due to "
                         "org.apache.kafka.common.errors.GroupIdNotFoundException: Group nobody "
                         "not found.\n")

    def test_members_are_told_with_what_they_are_assigned(self):
        lines = self.groups("--describe", "--group", "billing", "--members",
                            "--verbose").stdout.splitlines()
        self.assertEqual(lines[1].split(),
                         ["GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS",
                          "CURRENT-EPOCH", "CURRENT-ASSIGNMENT", "TARGET-EPOCH",
                          "TARGET-ASSIGNMENT"])
        self.assertEqual([line.split()[4:] for line in lines[2:]],
                         [["2", "-", "orders:0,1", "-", "-"], ["2", "-", "orders:2,3", "-", "-"]])
        static = self.groups("--describe", "--group", "audit", "--members", "--at", "10s").stdout
        self.assertEqual(static.splitlines()[1].split()[2], "GROUP-INSTANCE-ID")
        self.assertEqual(static.splitlines()[2].split()[2], "auditor")

    def test_the_state_names_the_coordinator_and_the_assignor(self):
        told = self.groups("--describe", "--all-groups", "--state").stdout
        self.assertRegex(told,
                         r"\nbilling {9}broker-(\d):9092  \(\1\) {8}range {16}Stable {15}2\n")
        audit = self.json("kafka-consumer-groups", "group", "--describe", "--group",
                          "audit")["groups"][0]
        self.assertEqual([audit["state"], audit["members"]], ["Empty", []])
        self.assertEqual(len(audit["offsets"]), 4)

    def test_a_list_says_states_and_looks_for_them(self):
        told = self.groups("--list", "--state").stdout
        self.assertEqual([line.split() for line in told.splitlines()],
                         [["GROUP", "STATE"], ["audit", "Empty"], ["billing", "Stable"]])
        told = self.groups("--list", "--type", "--state", "stable").stdout
        self.assertEqual([line.split() for line in told.splitlines()],
                         [["GROUP", "TYPE", "STATE"], ["billing", "Classic", "Stable"]])

    def test_new_offsets_are_told_exported_and_read_again(self):
        reset = ("--reset-offsets", "--group", "audit")
        told = self.groups(*reset, "--all-topics", "--to-offset", "5").stdout
        self.assertEqual(told.splitlines()[1],
                         f"{'GROUP':30} {'TOPIC':30} {'PARTITION':10} {'NEW-OFFSET':15}")
        self.assertEqual(told.splitlines()[5], f"{'audit':30} {'orders':30} {'3':10} {'5':15}")
        lines = self.groups(*reset, "--topic", "orders:0,2", "--to-offset", "5", "--export").stdout
        self.assertEqual(lines, "orders,0,0\norders,2,5\n\n")
        path = os.path.join(self.temporary.name, "offsets.csv")
        with open(path, "w", encoding="utf-8") as file:
            file.write(lines)
        again = self.groups(*reset, "--from-file", path, "--execute", "--export").stdout
        self.assertEqual(again, lines)

    def test_a_group_with_members_is_neither_reset_nor_deleted(self):
        done = self.groups("--reset-offsets", "--group", "billing", "--all-topics", "--to-latest")
        self.assertIn("\nError: Assignments can only be reset if the group 'billing' is inactive, "
                      "but the current state is Stable.\n", done.stdout)
        done = self.groups("--delete", "--all-groups")
        self.assertEqual(
            done.stdout,
            "\nError: Deletion of some consumer groups failed:\n"
            "* Group 'billing' could not be deleted due to: "
            "org.apache.kafka.common.errors.GroupNotEmptyException: The group is not empty.\n"
            "\nThese consumer groups were deleted successfully: 'audit'\n")

    def test_offsets_that_members_need_are_not_deleted(self):
        delete = ("--delete-offsets", "--topic", "orders:1", "--group")
        told = self.groups(*delete, "audit").stdout
        self.assertEqual(told,
                         "Request succeed for deleting offsets with topic orders:1 group audit"
                         f"\n\n{'TOPIC':30} {'PARTITION':15} {'STATUS':15}"
                         f"\n{'orders':30} {'1':15} {'Successful':15}\n")
        told = self.groups(*delete, "billing").stdout
        self.assertIn("\nError: Encounter some partition level error", told)
        self.assertIn("GroupSubscribedToTopicException", told)
        newer = self.newer("kafka-consumer-groups", "--delete-offsets", "--group", "audit",
                           "--topic", "orders:1", "--topic", "x")
        self.assertEqual(newer.stdout,
                         "Request succeeded for deleting offsets from group audit.\n"
                         f"\n{'TOPIC':15} {'PARTITION':10} {'STATUS':15}"
                         f"\n{'x':15} {'-':10} Error: org.apache.kafka.common.errors."
                         "UnknownTopicOrPartitionException: This server does not host this "
                         f"topic-partition.\n{'orders':15} {'1':10} {'Successful':15}\n")

    def test_what_is_missing_or_contradicts_itself_is_named(self):
        for arguments in ((), ("--describe",), ("--list", "--members"), ("--list", "--state", "x"),
                          ("--describe", "--group", "billing", "--members", "--state"),
                          ("--reset-offsets", "--group", "audit", "--all-topics"),
                          ("--reset-offsets", "--group", "audit", "--to-latest"),
                          ("--reset-offsets", "--group", "audit", "--all-topics", "--to-latest",
                           "--shift-by", "1"),
                          ("--delete",), ("--delete", "--list"), ("--delete-offsets",)):
            self.groups(*arguments, code=64)


class KafkaLeaderElection(Tools):
    def elect(self, text, name, *arguments, code=0):
        self.prints(text, "kafka-leader-election", name, *arguments, code=code)

    def test_a_valid_leader_is_not_elected_again(self):
        self.elect("Valid replica already elected for partitions orders-0\n", "quiet",
                   "--election-type", "preferred", "--topic", "orders", "--partition", "0")
        self.elect("", "quiet", "--election-type", "unclean", "--all-topic-partitions")

    def test_the_preferred_replica_leads_again_when_it_is_back(self):
#Broker 1 comes back when all is healed, at 20 s.
        path = self.write("election.json", {"partitions": [{"topic": "both", "partition": 0}]})
        self.elect("Successfully completed leader election (PREFERRED) for partitions both-0\n",
                   "broker-down", "--election-type", "PREFERRED", "--path-to-json-file", path)

    def test_what_cannot_be_elected_is_told_with_the_exception(self):
        done = self.tool("kafka-leader-election", "broker-down", "--election-type", "preferred",
                         "--topic", "both", "--partition", "0", "--at", "19s", code=1)
        self.assertEqual(
            done.stdout,
            "Error completing leader election (PREFERRED) for partition: both-0: "
            "org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred "
            "leader was not available.\n")
        self.assertIn("1 replica(s) could not be elected\n", done.stderr)
        done = self.tool("kafka-leader-election", "quiet", "--election-type", "preferred",
                         "--topic", "x", "--partition", "0", code=1)
        self.assertIn("UnknownTopicOrPartitionException: No such topic as x\n", done.stdout)

    def test_the_folder_stays_as_it_is(self):
        before = self.describe_all()
        self.tool("kafka-leader-election", "broker-down", "--election-type", "preferred",
                  "--all-topic-partitions")
        self.assertEqual(self.describe_all(), before)

    def describe_all(self):
        return self.tool("kafka-topics", "broker-down", "--describe").stdout


class KafkaDumpLog(Tools):
    def test_who_leads_the_quorum_stands_behind_a_colon(self):
        log = "controller-0/__cluster_metadata-0/00000000000000000000.log"
        text = self.tool("kafka-dump-log", "quiet", "--cluster-metadata-decoder", "--files", log)
        self.assertIn(' LeaderChange: {"version":0,"leaderId":3000,', text.stdout)

    def test_a_real_brokers_groups_are_printed_as_kafka_prints_them(self):
        folder = "kafka-4.1.2/__consumer_offsets-4"
        done = self.exits(0, "kafka-dump-log", "--offsets-decoder", "--files",
                          f"{folder}/00000000000000000000.log")
        with open(os.path.join(HERE, folder, "as-kafka-prints-it.txt"),
                  encoding="utf-8") as file:
            self.assertEqual(done.stdout, file.read())


class AsInACourse(Tools):
    """Commands as they stand in courses and handbooks."""

    def test_the_newest_run_is_asked_and_named(self):
        here = os.path.join(self.temporary.name, "work")
        asked = ("kafka-topics.sh", "--describe", "--topic", "orders", "--bootstrap-server",
                 "localhost:9092")
        os.makedirs(here, exist_ok=True)
        done = self.exits(64, *asked, cwd=here)
        self.assertIn("none was found in ./out; save one with `odradek run leader-crash --out out`",
                      done.stderr)
        for name in ("group", "quiet"):
            self.exits(0, "run", os.path.join(HERE, f"{name}.json"), "--out", "out",
                       cwd=here)
        done = self.exits(0, *asked, cwd=here)
        self.assertTrue(done.stdout.startswith("Topic: orders\t"))
        self.assertTrue(done.stderr.startswith("odradek: using out/quiet/-/"), done.stderr)
        files = self.exits(0, "kafka-dump-log.sh", cwd=here).stdout.splitlines()
        log = next(name for name in files if name.endswith("orders-0/00000000000000000000.log"))
        self.assertIn("baseOffset: 0 ", self.exits(0, "kafka-dump-log", "--files", log,
                                                   cwd=here).stdout)
        self.assertIn("the newest run in ./out (select another with --run DIR)", done.stderr)

    def test_a_link_with_a_tools_name_is_that_tool(self):
        link = os.path.join(self.temporary.name, "kafka-topics.sh")
        os.symlink(PROGRAM, link)
        run = os.path.join(self.temporary.name, "quiet", "latest")
        done = subprocess.run([link, "--list", "--run", run], stdout=subprocess.PIPE, text=True,
                              check=True)
        self.assertEqual(done.stdout, "audit\norders\n")

    def test_a_tool_or_an_option_that_is_missing_names_what_does_its_job(self):
        for arguments, said in (
                (("kafka-storage.sh", "format", "-t", "x"), "`odradek storage verify DIR`"),
                (("kafka-metadata-shell", "--snapshot", "x"), "--cluster-metadata-decoder"),
                (("bin/kafka-server-start.sh", "config/server.properties"), "`odradek run FILE`"),
                (("kafka-topics", "--create", "--topic", "x"), 'under "topics" in the scenario')):
            self.assertIn(said, self.exits(64, *arguments).stderr)

    def test_a_change_that_is_only_told_says_so(self):
        audit = ("--group", "audit", "--reset-offsets", "--to-earliest", "--all-topics")
        done = self.tool("kafka-consumer-groups", "group", *audit, "--execute")
        self.assertIn("the saved run is unchanged", done.stderr)
        self.assertEqual(self.tool("kafka-consumer-groups", "group", *audit).stderr, "")

    def test_offsets_are_read_as_kafka_and_spreadsheets_save_them(self):
        for text in ('"orders",2,5\n', "\ufefforders,2,5\r\n\r\n", '"audit","orders",2,5\n',
                     'audit, orders, 2, 5'):
            path = os.path.join(self.temporary.name, "saved.csv")
            with open(path, "w", encoding="utf-8", newline="") as file:
                file.write(text)
            done = self.tool("kafka-consumer-groups", "group", "--group", "audit",
                             "--reset-offsets", "--from-file", path, "--export")
            self.assertEqual(done.stdout, "orders,2,5\n\n", text)

    def test_properties_are_read_as_java_saves_them(self):
        path = os.path.join(self.temporary.name, "producer.properties")
        with open(path, "wb") as file:
            file.write(b"# of a course\nacks : all\ntransactional.id=caf\xe9\n"
                       b"sasl.jaas.config=PlainLoginModule required \\\n"
                       b'    username="alice" \\\r\n    password="x";\n')
        self.exits(0, "kafka-producer-perf-test.sh", "--topic", "orders", "--num-records", "10",
                   "--record-size", "10", "--throughput", "-1", "--producer.config", path)
        with open(path, "w", encoding="utf-8") as file:
            file.write("acks=\\u00g1\n")
        done = self.exits(65, "kafka-producer-perf-test", "--topic", "orders", "--num-records",
                          "10", "--record-size", "10", "--throughput", "-1", "--producer.config",
                          path)
        self.assertIn("producer.properties:1: \\u must be followed by four hex", done.stderr)

    def test_a_run_of_another_build_is_told_with_a_warning(self):
        folder = os.path.join(self.temporary.name, "of-another-build")
        shutil.copytree(os.path.join(self.temporary.name, "quiet", "latest"), folder)
        path = os.path.join(folder, "run.json")
        with open(path, encoding="utf-8") as file:
            saved = json.load(file)
        saved |= {"build": "0000000", "digest": "0" * 32}
        with open(path, "w", encoding="utf-8") as file:
            json.dump(saved, file)
        for arguments in (("kafka-topics", "--list", "--run", folder),
                          ("kafka-get-offsets", "--run", folder),
                          ("kafka-topics", "--describe", "--at", "4s", "--run", folder),
                          ("explain", folder)):
            self.assertIn("saved by build 0000000", self.exits(0, *arguments).stderr)


class PerfTests(Case):
    def test_a_producer_says_in_kafkas_words_how_fast_it_was(self):
        done = self.exits(0, "kafka-producer-perf-test", "--topic", "orders",
                          "--num-records", "20000", "--record-size", "100",
                          "--throughput", "2000", "--producer-props", "acks=all")
        first, last = done.stdout.splitlines()
        self.assertRegex(
            first,
            r"^\d+ records sent, [\d.]+ records/sec \(0\.19 MB/sec\), [\d.]+ ms avg latency, "
            r"[\d.]+ ms max latency\.$")
        self.assertRegex(
            last,
            r"^20000 records sent, (1999|2000)\.\d+ records/sec \(0\.19 MB/sec\), [\d.]+ ms avg "
            r"latency, [\d.]+ ms max latency, \d+ ms 50th, \d+ ms 95th, \d+ ms 99th, "
            r"\d+ ms 99\.9th\.$")

    def test_a_property_without_effect_is_told(self):
        tool = ("kafka-producer-perf-test", "--topic", "orders", "--num-records", "10",
                "--record-size", "10", "--throughput", "-1", "--producer-props")
        done = self.exits(0, *tool, "client.dns.lookup=use_all_dns_ips")
        self.assertIn("odradek: client.dns.lookup has no effect in a simulation\n", done.stderr)
        self.assertEqual(self.exits(0, *tool, "linger.ms=1").stderr, "")
        self.assertIn("write it as 2147483647",
                      self.exits(65, *tool, "retries=Integer.MAX_VALUE").stderr)

    def test_a_consumer_prints_kafkas_table(self):
        header, row = self.exits(0, "kafka-consumer-perf-test", "--topic", "orders",
                                 "--num-records", "5000").stdout.splitlines()
        self.assertEqual(
            header,
            "start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, "
            "rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec")
        self.assertEqual(row.split(", ")[4], "5000")


if __name__ == "__main__":
    main()
