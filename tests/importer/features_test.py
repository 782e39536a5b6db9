"""Imports tiered storage, share groups and separate disks."""

import unittest

from harness import ImportTest
from transcripts import LOG_DIRS, SHARE_OFFSETS, SHARE_STATE

TIERED = "remote.log.storage.system.enable"
METADATA_TOPIC = "rlmm.config.remote.log.metadata.topic."
BROKER = "node.id=1\nprocess.roles=broker\ncontroller.quorum.voters=9@a:9093\n"


def topic(name, configs):
    return (f"Topic: {name}\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: {configs}\n"
            f"\tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n")


TIERED_TOPIC = topic("jobs", "remote.storage.enable=true,local.retention.ms=1000,segment.ms=9000")


class TieredStorageTest(ImportTest):
    def test_the_simulated_store_replaces_the_plug_in(self):
        result = self.imported({"a.properties": BROKER + (
            f"{TIERED}=true\n{METADATA_TOPIC}num.partitions=5\n"
            "remote.log.storage.manager.class.name=com.example.Store\n"
            "rsm.config.storage.aws.secret.access.key=hunter2\n"
            "remote.log.metadata.manager.class.name=com.example.Metadata\n")})
        self.assertEqual(result.scenario["cluster"]["config"],
                         {TIERED: "true", METADATA_TOPIC + "num.partitions": "5"})
        self.assertIn("/cluster/remoteStore", result.assumed)
        self.assertEqual(result.statuses("remote.log.metadata.manager.class.name"), ["difference"])
        self.assertNotIn("hunter2", repr(result))

    def test_topics_imply_the_broker_settings(self):
        result = self.imported({
            "t.txt": TIERED_TOPIC + topic("__remote_log_metadata", "retention.ms=-1"),
            "c.txt": "All configs for broker 1 are:\n"
                     f"  {METADATA_TOPIC}num.partitions=null sensitive=true synonyms="
                     f"{{STATIC_BROKER_CONFIG:{METADATA_TOPIC}num.partitions=null}}\n"})
        self.assertIn(f"/cluster/config/{TIERED}", result.assumed)
        self.assertEqual(result.scenario["cluster"]["config"][METADATA_TOPIC + "num.partitions"],
                         "1")
        self.assert_only_doubts_prevent_a_pass(result)

    def test_a_local_retention_above_the_unknown_total_is_a_difference(self):
        result = self.imported(
            {"t.txt": topic("jobs", "remote.storage.enable=true,local.retention.ms=1000000000")})
        self.assertEqual(result.statuses("local.retention.ms"), ["difference"])

    def test_a_trailing_comma_is_no_second_log_directory(self):
        result = self.imported({"a.properties": BROKER + "log.dirs=/a,\n"})
        self.assertNotIn("directories", result.scenario.get("storage", {}))

    def test_a_controller_without_the_key_is_a_difference(self):
        result = self.imported({"a.properties": f"{BROKER}{TIERED}=true\n", "t.txt": TIERED_TOPIC,
                                "c.properties": "node.id=9\nprocess.roles=controller\n"})
        self.assertIn("on all brokers and controllers", result.differences)

    def test_zookeeper_mode_is_a_difference(self):
        result = self.imported({"a.properties": f"zookeeper.connect=z:2181\n{TIERED}=true\n",
                                "t.txt": TIERED_TOPIC})
        self.assertEqual(result.statuses("remote.storage.enable"), ["difference"])

    def test_compose_and_helm_values(self):
        compose = """services:
  kafka:
    image: apache/kafka:4.2.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: "true"
      KAFKA_RLMM_CONFIG_REMOTE_LOG_METADATA_TOPIC_REPLICATION_FACTOR: 1
"""
        helm = (f"controller:\n  replicaCount: 3\n  extraConfig: |\n    {TIERED}=true\n"
                f"    {METADATA_TOPIC}replication.factor=1\n")
        for name, text in (("compose.yaml", compose), ("values.yaml", helm)):
            with self.subTest(name):
                result = self.imported({name: text})
                config = result.scenario["cluster"]["config"]
                self.assertEqual((config[TIERED], config[METADATA_TOPIC + "replication.factor"]),
                                 ("true", "1"))
                self.assertNotIn("tiered", result.differences)


class ShareGroupTest(ImportTest):
    def test_tables_and_client_settings_are_joined(self):
        result = self.imported({"g.txt": SHARE_OFFSETS + SHARE_STATE, "c.properties": (
            "group.id=workers\nmax.poll.records=5\nauto.offset.reset=earliest\n")})
        workload = result.scenario["workloads"]["workers"]
        self.assertEqual([workload[field] for field in ("type", "count", "topics", "config")],
                         ["share-group", 3, ["jobs"], {"max.poll.records": "5"}])
        self.assertEqual(result.statuses("auto.offset.reset"), ["difference"])
        self.assert_only_doubts_prevent_a_pass(result)

    def test_a_share_key_identifies_the_consumer(self):
        files = {"c.properties": "group.id=workers\nshare.acknowledgement.mode=explicit\n"}
        scenario = self.imported(files, "--kafka", "4.1").scenario
        self.assertEqual(scenario["workloads"]["workers"]["type"], "share-group")
        self.assertEqual(scenario["cluster"]["features"], {"kraft.version": 1, "share.version": 1})
        self.assertIn("before Kafka 4.1", self.imported(files, "--kafka", "4.0").differences)


class DiskTest(ImportTest):
    def test_log_directories_get_their_own_disks(self):
        cordoned = ("Dynamic configs for broker 1 are:\n  cordoned.log.dirs=/a sensitive=false "
                    "synonyms={DYNAMIC_BROKER_CONFIG:cordoned.log.dirs=/a}\n")
        scenario = self.imported({"d.txt": LOG_DIRS + cordoned}, "--brokers", "1").scenario
        self.assertEqual(scenario["cluster"]["config"]["log.dirs"], "/a,/b")
        self.assertEqual(scenario["cluster"]["config"]["cordoned.log.dirs"], "/a")
        self.assertEqual(scenario["storage"], {"directories": {"*/0": {}, "*/1": {}}})
        self.assertIn("log.dirs is unknown", self.imported({"c.txt": cordoned}).differences)

    def test_truncated_output_is_refused(self):
        self.assert_refused({"d.txt": LOG_DIRS[:-20] + "\n"}, "d.txt:3", "kafka-log-dirs")


if __name__ == "__main__":
    unittest.main()
