"""Imports Compose files with the conventions of each Kafka image."""

import unittest

from harness import ImportTest

KRAFT = """x-server: &server
  image: apache/kafka:4.1.0
  restart: always
  stop_grace_period: 1m15s
x-env: &env
  KAFKA_PROCESS_ROLES: broker
  KAFKA_CONTROLLER_QUORUM_VOTERS: 9@c:9093
  KAFKA_NUM_PARTITIONS: ${PARTITIONS:-4}
  KAFKA_SSL_KEY_PASSWORD: open$sesame
services:
  c: {<<: *server, environment: {KAFKA_PROCESS_ROLES: controller, <<: *env, KAFKA_NODE_ID: 9}}
  b1: {<<: *server, environment: {<<: *env, KAFKA_NODE_ID: 1}}
  b2: {extends: b1, environment: [KAFKA_NODE_ID=2]}
  b3: {extends: {service: b2}, environment: [KAFKA_NODE_ID=3], profiles: [large]}
"""


def with_zookeeper(image, variables="", fields=""):
    return f"""services:
  zk:
    image: zookeeper
    environment:
      ZOO_SERVERS: server.1=zk:2888:3888;2181 server.2=y:2888:3888;2181 server.3=z:2888:3888;2181
  kafka:
    image: {image}
    environment: ["KAFKA_ZOOKEEPER_CONNECT=zk:2181", {variables}]
    {fields}
"""


class ComposeTest(ImportTest):
    def cluster(self, text, *options):
        return self.imported({"compose.yml": text}, *options).scenario["cluster"]

    def test_addresses_that_cannot_work(self):
        def differences(*addresses):
            text = KRAFT.replace("KAFKA_NODE_ID: 1", "KAFKA_NODE_ID: 1, "
                                 f"KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://{addresses[0]}'")
            text = text.replace("KAFKA_NODE_ID=2", "KAFKA_NODE_ID=2, "
                                f"'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://{addresses[1]}'")
            return self.imported({"compose.yml": text}).differences

        self.assertIn("the same address", differences("kafka:9092", "kafka:9092"))
        self.assertIn("own container", differences("localhost:9092", "localhost:9094"))
        self.assertIn("refuses to start", differences("0.0.0.0:9092", "b2:9092"))
        self.assertNotIn("advertise", differences("b1:9092", "b2:9092"))

    def test_anchors_extends_and_restart_policy(self):
        result = self.imported({"compose.yml": KRAFT})
        cluster = result.scenario["cluster"]
        self.assertEqual(cluster["controllers"], {"mode": "kraft", "count": 1})
        self.assertEqual(cluster["brokers"], {"count": 2})
        self.assertEqual(cluster["config"], {"num.partitions": "4"})
        self.assertTrue(cluster["supervisor"]["restart"])
        self.assertEqual(cluster["supervisor"]["terminationGracePeriod"], "75s")
        self.assertEqual(result.statuses("services.b3"), ["difference"])
        self.assertNotIn("sesame", repr(result))

    def test_unread_env_file_does_not_select_the_defaults_of_apache(self):
        text = "services:\n  k: {image: 'apache/kafka:4.1.0', env_file: k.env}"
        self.assert_refused({"compose.yml": text}, "k.env", "--from")

    def test_fields_that_change_restarts_are_differences(self):
        for key, field in [("tmpfs", "tmpfs: /data"), ("stop_signal", "stop_signal: SIGKILL"),
                           ("volumes[0]", "volumes: [{type: tmpfs, target: /data}]")]:
            with self.subTest(key):
                result = self.imported({"c.yml": with_zookeeper("bitnami/kafka:3.9", "", field)})
                self.assertEqual(result.statuses("services.kafka." + key), ["difference"])

    def test_parts_of_passwords_are_not_printed_as_names(self):
        for parts in [("KAFKA_CERTIFICATE_PASSWORD=open,sesame", ""),
                      ("", "healthcheck: {test: 'login -p open$sesame ${HOST}'}"),
                      ("", "healthcheck: {test: kafka-topics --create --password open$sesame}")]:
            with self.subTest(parts):
                result = self.imported({"c.yml": with_zookeeper("bitnami/kafka:3.9", *parts)})
                self.assertNotIn("sesame", repr(result))

    def test_override_file_adds_to_hooks_and_configs(self):
        hook = "post_start: [{command: kafka-topics --create --topic %s}]"
        mount = "\n    configs: [{source: s, target: /etc/server.properties}]"
        result = self.imported({
            "compose.yml": with_zookeeper("wurstmeister/kafka", "", hook % "a" + mount),
            "compose.override.yml": "services: {kafka: {configs: [x], " + hook % "b" + "}}"})
        self.assertEqual(set(result.scenario["topics"]), {"a", "b"})
        self.assertEqual(result.statuses("services.kafka.configs[0]"), ["difference"])

    def test_override_file_adds_to_profiles(self):
        files = {"compose.yml": KRAFT, "compose.override.yml": "services: {b3: {profiles: [x]}}"}
        result = self.imported(files, "--profile", "large")
        self.assertEqual(result.scenario["cluster"]["brokers"], {"count": 3})

    def test_profiles_and_variables(self):
        cluster = self.cluster(KRAFT, "--profile", "large", "--var", "PARTITIONS=8")
        self.assertEqual(cluster["brokers"], {"count": 3})
        self.assertEqual(cluster["config"], {"num.partitions": "8"})
        self.assert_refused({"c.yml": KRAFT.replace(":-4", "")}, "c.yml:8", "--var PARTITIONS")

    def test_tools_are_not_brokers_but_create_topics(self):
        result = self.imported({"compose.yml": KRAFT + r"""
  ui: {image: kafbat/kafka-ui, environment: {KAFKA_CLUSTERS_0_NAME: shop}}
  app: {build: ., environment: {KAFKA_NUM_PARTITIONS: 50, KAFKA_ZOOKEEPER_CONNECT: zk}}
  init:
    image: apache/kafka:4.1.0
    entrypoint: [sh, -c]
    command: |
      # kafka-topics.sh --create --topic retired
      kafka-topics.sh --bootstrap-server b1:9092 --create --topic "sales" \
        --partitions=6 --replication-factor 2 --config retention.ms=60000 2>&1
      for t in a b; do kafka-topics.sh --create --topic $$t; done
"""})
        self.assertEqual(result.scenario["cluster"], self.cluster(KRAFT))
        self.assertEqual(result.scenario["topics"], {"sales": {
            "partitions": 6, "replicationFactor": 2, "config": {"retention.ms": "60000"}}})
        self.assertEqual(result.statuses("services.init.command"), ["difference"])

    def test_apache_image_without_settings(self):
        result = self.imported({"compose.yml": "services: {k: {image: 'apache/kafka:4.1.0'}}"})
        cluster = result.scenario["cluster"]
        self.assertEqual(cluster["config"]["offsets.topic.replication.factor"], "1")
        self.assertFalse(cluster["supervisor"]["restart"])
        self.assert_passes(result)

    def test_an_unknown_image_is_a_broker_if_it_is_named_so(self):
        self.assertEqual(self.cluster(with_zookeeper("confluent/kafka"))["brokers"]["count"], 1)
        self.assert_refused({"compose.yml": with_zookeeper("example/lag-exporter")}, "Kafka server")

    def test_confluent_version(self):
        text = KRAFT.replace("apache/kafka:4.1.0", "${MIRROR}/confluentinc/cp-kafka:8.2.1")
        self.assertEqual(self.imported({"c.yml": text}).scenario["run"]["kafka"], "4.2")

    def test_bitnami_reads_only_some_variables_without_cfg(self):
        config = self.cluster(with_zookeeper(
            "bitnami/kafka:3.9", "KAFKA_NUM_PARTITIONS=5, KAFKA_CFG_NUM_PARTITIONS=2, "
            "KAFKA_MIN_INSYNC_REPLICAS=2, KAFKA_CFG_LOG_RETENTION_MS=9000"))["config"]
        self.assertEqual((config["num.partitions"], config["log.retention.ms"]), ("5", "9000"))
        self.assertNotIn("min.insync.replicas", config)

    def test_wurstmeister_replicas_and_topics(self):
        result = self.imported({"c.yml": with_zookeeper(
            "wurstmeister/kafka:2.13-2.8.1", "'KAFKA_CREATE_TOPICS=a:3:2:compact,b:1:1'",
            "deploy: {replicas: 4}")})
        self.assertEqual(result.scenario["cluster"]["brokers"], {"count": 4, "firstId": 1001})
        self.assertEqual(result.scenario["cluster"]["zookeeper"], {"count": 3})
        self.assertEqual(result.scenario["topics"]["a"], {
            "partitions": 3, "replicationFactor": 2, "config": {"cleanup.policy": "compact"}})
        self.assertIn("Kafka 2.8", result.differences)

    def test_referenced_files_are_named_or_read(self):
        settings = "broker.id=7\nnum.partitions=2\nlog.retention.ms=9000\n"
        variables = "KAFKA_BROKER_ID=7\nKAFKA_NUM_PARTITIONS=2\nKAFKA_LOG_RETENTION_MS=9000\n"
        for name, content, field in [
            ("k.env", variables, "env_file: conf/k.env"),
            ("server.properties", settings, "volumes: ['./conf:/mnt/shared/config']"),
        ]:
            files = {"c.yml": with_zookeeper("apache/kafka:3.9.0", "KAFKA_NUM_PARTITIONS=5", field)}
            self.assertIn(name, self.imported(files).differences)
            cluster = self.imported({**files, f"conf/{name}": content}).scenario["cluster"]
            self.assertEqual(cluster["brokers"], {"count": 1, "firstId": 7})
            self.assertEqual(cluster["config"], {"num.partitions": "5", "log.retention.ms": "9000"})

    def test_a_services_env_file_defines_only_required_variables_of_the_project(self):
        for reference, partitions in ("${COUNT:-2}", "2"), ("${COUNT}", "5"):
            text = with_zookeeper("bitnami/kafka:3.9", f"'KAFKA_CFG_NUM_PARTITIONS={reference}'",
                                  "env_file: k.env")
            result = self.imported({"c.yml": text, "k.env": "COUNT=5\n"})
            self.assertEqual(result.scenario["cluster"]["config"]["num.partitions"], partitions)
            self.assertEqual("--env-file" in result.differences, partitions == "5")

    def test_the_variables_of_compose_itself_are_expanded(self):
        for lines in ("COMPOSE_PROFILES=${SIZE:-large}", "SIZE=large\nCOMPOSE_PROFILES=x,$SIZE",
                      'END=rge\nexport COMPOSE_PROFILES="la${END}"'):
            with self.subTest(lines):
                result = self.imported({"compose.yml": KRAFT, ".env": lines + "\n"})
                self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 3)

    def test_only_an_override_file_wins(self):
        base = with_zookeeper("confluentinc/cp-kafka:7.9.0", "KAFKA_NUM_PARTITIONS=2")
        change = "services: {kafka: {environment: {KAFKA_NUM_PARTITIONS: 5}}}"
        result = self.imported({"compose.override.yml": change, "compose.yml": base})
        self.assertEqual(result.scenario["cluster"]["config"], {"num.partitions": "5"})
        self.assert_refused({"a.yml": change, "b.yml": base}, "a.yml:1", "b.yml:8")

    def test_override_arguments(self):
        cluster = self.cluster(with_zookeeper(
            "strimzi/kafka:0.45.0-kafka-3.9.0", "KAFKA_NUM_PARTITIONS=2",
            "command: sh -c 'kafka-server-start.sh server.properties --override num.partitions=6 "
            "--override zookeeper.connect=$${KAFKA_ZOOKEEPER_CONNECT}'"))
        self.assertEqual(cluster["config"], {"num.partitions": "6"})
        self.assertEqual(cluster["zookeeper"], {"count": 3})

    def test_refusals(self):
        for text, fragment in [
            (KRAFT + "  other: {image: apache/kafka}", "different clusters"),
            (with_zookeeper("bitnami/kafka") + "  other: {extends: kafka, environment: "
             "['KAFKA_ZOOKEEPER_CONNECT=zk:2181/other']}", "different clusters"),
            (KRAFT + "  twin: {extends: b1}", "same node ID"),
            (KRAFT + "  loop: {extends: loop}", "cycle"),
            ("services: {r: {image: redpandadata/redpanda}}", "redpanda image"),
            ("services: {k: {image: bitnami/kafka, env_file: k.env}}", "k.env"),
        ]:
            with self.subTest(fragment):
                self.assert_refused({"c.yml": text}, fragment)


if __name__ == "__main__":
    unittest.main(verbosity=2)
