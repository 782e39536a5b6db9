"""Imports the settings of Java, librdkafka and Spring clients, and joins them with groups."""

import json
import unittest
from typing import Any

from harness import Imported, ImportTest
from live_test import LiveTest, eventually

ASSIGNORS = "org.apache.kafka.clients.consumer."


def workloads(result: Imported, kind: str) -> list[Any]:
    return [one for one in result.scenario["workloads"].values() if one["type"] == kind]


def producer(result: Imported) -> Any:
    (only,) = workloads(result, "producer")
    return only


def consumer(result: Imported) -> Any:
    (only,) = workloads(result, "consumer-group")
    return only


def properties(*lines: str) -> dict[str, str]:
    return {"app.properties": "\n".join(["bootstrap.servers=localhost:9092", *lines, ""])}


def spring(*lines: str) -> dict[str, str]:
    return {"application.properties": "".join(f"spring.kafka.{line}\n" for line in lines)}


def described(**members: int) -> dict[str, str]:
    """The output of kafka-consumer-groups. Each group reads the topic GROUP-events."""
    text = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
    for group, count in members.items():
        for index in range(max(count, 1)):
            member = f"member-{index} /127.0.0.1 client" if count else "- - -"
            text += f"{group} {group}-events {index} 5 5 0 {member}\n"
    return {"groups.txt": text}


class ClientTest(ImportTest):
    def assert_has(self, actual: Any, expected: dict[str, Any]) -> None:
        self.assertEqual({key: actual.get(key) for key in expected}, expected)


class JavaClientTest(ClientTest):
    def test_shared_file_configures_both_roles(self) -> None:
        result = self.imported(properties("acks=0", "acks=1", "group.id=billing",
                                          "enable.auto.commit=false", "retry.backoff.ms=250"))
        self.assertEqual(producer(result)["config"],
                         {"acks": "1", "retry.backoff.ms": "250"})
        self.assert_has(consumer(result), {"group": "billing", "commit": "sync"})
        self.assertEqual(consumer(result)["config"],
                         {"enable.auto.commit": "false", "retry.backoff.ms": "250"})
        self.assertEqual(result.statuses("acks"), ["ignored", "used"])

    def test_values_copied_from_a_log(self) -> None:
        result = self.imported(properties("transactional.id = null", "interceptor.classes = []"))
        self.assertNotIn("transactions", producer(result))
        self.assertEqual(result.differences, "")

    def test_custom_classes_are_differences(self) -> None:
        lines = ["partitioner.class=shop.RoundRobinPartitioner", "interceptor.classes=shop.Audit",
                 f"partition.assignment.strategy=shop.Mine,{ASSIGNORS}StickyAssignor"]
        result = self.imported(properties(*lines))
        for line in lines:
            self.assertEqual(result.statuses(line.split("=")[0]), ["difference"])
        self.assertNotIn("config", producer(result))
        self.assertEqual(consumer(result)["config"],
                         {"partition.assignment.strategy": ASSIGNORS + "StickyAssignor"})

    def test_unsupported_and_invalid_files_are_refused(self) -> None:
        for line, fragment in [("application.id=counts", "Kafka Streams"),
                               ("key.converter=shop.Json", "Kafka Connect"),
                               ("group.id=${GROUP}", "GROUP"), ("acks=2", "acks"),
                               ("session.timeout.ms=4000", "group.min.session.timeout.ms"),
                               ("delivery.timeout.ms=10", "request.timeout.ms"),
                               ("partitioner=crc", "partitioner"),
                               ("queue.buffering.max.kbytes=9223372036854775807", "kbytes")]:
            with self.subTest(line):
                self.assert_refused(properties(line), "app.properties:2", fragment)


class LibrdkafkaTest(ClientTest):
    def test_option_decides_only_a_file_that_fits_both_libraries(self) -> None:
        files = properties("acks=all")
        self.assertIn("/workloads/app", self.imported(files).assumed)
        result = self.imported(files, "--client-library", "librdkafka")
        self.assertNotIn("/workloads/app", result.assumed)
        self.assertEqual(producer(result)["librdkafkaConfig"], {"acks": "all"})
        self.assertNotIn("config", producer(result))
        java = self.imported(properties("max.block.ms=900"), "--client-library", "librdkafka")
        self.assertEqual(producer(java)["config"], {"max.block.ms": "900"})

    def test_keys_keep_their_spelling_and_the_last_alias_wins(self) -> None:
        result = self.imported(properties(
            "acks=0", "topic.request.required.acks=1", "queue.buffering.max.ms=19.5",
            "queue.buffering.max.kbytes=65536", "partitioner=fnv1a"))
        self.assertEqual(producer(result)["librdkafkaConfig"], {
            "topic.request.required.acks": "1", "queue.buffering.max.ms": "19.5",
            "queue.buffering.max.kbytes": "65536", "partitioner": "fnv1a"})
        self.assertEqual(result.statuses("acks"), ["ignored"])
        self.assertEqual(result.statuses("queue.buffering.max.ms"), ["used"])

    def test_a_transactional_producer_runs(self) -> None:
        result = self.imported(properties("transactional.id=pay", "compression.codec=lz4"))
        self.assert_has(producer(result)["librdkafkaConfig"], {"transactional.id": "pay"})
        self.assert_passes(result)

    def test_consumer_has_only_its_own_settings(self) -> None:
        result = self.imported(properties("group.id=g", "auto.offset.reset=smallest"))
        self.assertEqual(consumer(result)["librdkafkaConfig"], {"auto.offset.reset": "earliest"})
        result = self.imported(properties("group.protocol=consumer", "enable.auto.offset.store=0"))
        self.assertEqual(consumer(result)["librdkafkaConfig"],
                         {"group.protocol": "consumer", "enable.auto.offset.store": "false"})
        self.assertEqual(result.statuses("enable.auto.offset.store"), ["used"])


class SpringTest(ClientTest):
    def test_relaxed_names_and_units(self) -> None:
        result = self.imported(spring(
            "producer.batchSize=32KB", "producer.transaction-id-prefix=tx-",
            "consumer.fetch_max_wait=2s", "consumer.max-poll-interval=PT2M",
            "consumer.isolation-level=READ-COMMITTED", "listener.concurrency=3",
            "template.default-topic=invoices"))
        self.assert_has(producer(result), {
            "topic": "invoices", "config": {"batch.size": "32768", "transactional.id": "tx-0"}})
        self.assert_has(consumer(result), {"count": 3, "commit": "sync", "config": {
            "fetch.max.wait.ms": "2000", "max.poll.interval.ms": "120000",
            "isolation.level": "read_committed", "enable.auto.commit": "false"}})
        self.assert_passes(result)

    def test_precedence_of_properties_maps(self) -> None:
        result = self.imported(spring(
            "producer.properties[retries]=3", "producer.retries=2", "producer.batch-size=200",
            "properties.batch.size=100", "properties.linger.ms=7",
            "properties.isolation.level=read_committed", "producer.enable-idempotence=false"))
        self.assertEqual(producer(result)["config"],
                         {"retries": "3", "batch.size": "200", "linger.ms": "7"})
        self.assertNotIn("isolation.level", consumer(result)["config"])
        self.assertIn("producer.enable-idempotence", result.differences)

    def test_profiles(self) -> None:
        files = {"application-eu.properties": "spring.kafka.producer.retries=4\n",
                 "application.yml": "spring.profiles: {active: dev, group: {live: [prod, eu]}}\n"
                                    "spring.kafka.producer.retries: 1\n---\n"
                                    "spring.profiles: dev\nspring.kafka.producer.retries: 2\n---\n"
                                    "spring.config.activate.on-profile: prod & !(dev | test)\n"
                                    "spring.kafka.producer.retries: 3\n"}
        for profiles, retries in [("", "2"), ("prod", "3"), ("prod test", "1"), ("live", "4")]:
            with self.subTest(profiles):
                result = self.imported(files, *(f"--profile={name}" for name in profiles.split()))
                self.assertEqual(producer(result)["config"], {"retries": retries})
                self.assertEqual("--profile" in result.differences, not profiles)

    def test_placeholders_are_resolved_and_other_values_stay_private(self) -> None:
        result = self.imported({"application.yml": """
shop: {team: sales, motto: private-1}
spring:
  datasource.password: private-2
  kafka:
    bootstrap-servers: ${BROKERS}
    properties.sasl.jaas.config: Module required password="private-3";
    consumer.group-id: ${shop.team}-${app.region}-${STAGE:test}
"""}, "--var", "APP_REGION=eu")
        self.assertEqual(consumer(result)["group"], "sales-eu-test")
        self.assertEqual(result.statuses("spring.datasource.*"), ["ignored"])
        self.assertNotIn("private-", result.stdout + result.stderr + json.dumps(result.report))

    def test_ack_modes(self) -> None:
        manual, automatic = "listener.ack-mode=MANUAL_IMMEDIATE", "consumer.enable-auto-commit=on"
        self.assertIn("ack-mode", self.imported(spring(manual)).differences)
        self.assertEqual(consumer(self.imported(spring(automatic)))["commit"], "auto")
        self.assert_refused(spring(manual, automatic), "properties:1", "properties:2")

    def test_unsupported_and_invalid_files_are_refused(self) -> None:
        self.assert_refused(spring("streams.application-id=a"), "Kafka Streams")
        self.assert_refused(spring("producer.batch-size=1 ton"), "properties:1", "16KB")
        self.assert_refused({"a.yml": "spring.cloud.stream.bindings.in.group: g\n"}, "Cloud Stream")
        self.assert_refused({"a.yml": "spring: {profiles: prod, kafka.client-id: a}\n"}, "prod")

    def test_precedence_is_that_of_spring_boot(self) -> None:
        key, main = "spring.kafka.producer.retries=", "application.properties"
        profiles = {"application-a.properties": key + "1", "application-b.properties": key + "2"}
        for files, variable in [
            ({main: key + "2", "config/" + main: key + "1"}, ""),
            ({main: key + "2"}, "SPRING_KAFKA_PRODUCER_RETRIES=1"),
            ({main: "spring.profiles.active=b", **profiles}, "SPRING_PROFILES_ACTIVE=a"),
            ({main: key + "${TRIES:1}\ntries=2"}, ""),
            ({main: key + "${tries}\ntries=${TRIES:1}"}, ""),
            ({main: key + "${maxTries:2}\nmaxTries=1"}, ""),
            ({main: f"{key}1\n#---\nspring.config.activate.on-profile=a\n# b\n#---\n{key}2"}, ""),
            ({"application.yml": "spring.profiles.active: [a, b]",
              main: "spring.profiles.active=a", **profiles}, ""),
            ({"application.yml": "spring.profiles.include: a",
              main: "spring.profiles.include=b", **profiles}, ""),
        ]:
            with self.subTest(files):
                result = self.imported(files, *(["--var", variable] if variable else []))
                self.assertEqual(producer(result)["config"]["retries"], "1")


class WorkloadTest(ClientTest):
    def test_group_is_joined_with_its_client_in_any_order(self) -> None:
        client = spring("consumer.group-id=billing", "listener.concurrency=2",
                        "consumer.properties.group.instance.id=pod")
        groups = described(billing=3, retired=0)
        result = self.imported(client | groups)
        self.assert_has(consumer(result), {"count": 3, "topics": ["billing-events"]})
        self.assertEqual(consumer(result)["config"]["group.instance.id"], "pod-{member}")
        self.assertEqual(result.scenario, self.imported(groups | client).scenario)

    def test_consumer_without_reset_policy_has_initial_offsets(self) -> None:
        result = self.imported(properties("group.id=g", "auto.offset.reset=none"))
        self.assertEqual(consumer(result)["config"], {"auto.offset.reset": "none"})
        self.assert_passes(result)

    def test_copies_of_a_producer_do_not_fence_each_other(self) -> None:
        result = self.imported(properties("transactional.id=pay"), "--topics", "a:1,b:1")
        ids = {one["config"]["transactional.id"] for one in workloads(result, "producer")}
        self.assertEqual(len(ids), 2)

    def test_limits_are_differences(self) -> None:
        result = self.imported(described(**{f"g{index}": 20 for index in range(201)}))
        self.assertEqual([one["count"] for one in workloads(result, "consumer-group")], [10] * 200)
        self.assertIn("first 200 groups", result.differences)
        self.assertIn("from 4000", result.differences)

    def test_excessive_traffic_is_scaled(self) -> None:
        files = {f"{index}.properties": f"group.id=g{index}\n" for index in range(100)}
        result = self.imported(files, "--topics", "2x1")
        self.assertEqual(producer(result)["rate"], "50/s")
        self.assertIn("divided by 2", result.differences)

    def test_quota_without_a_client_is_a_difference(self) -> None:
        quota = {"quotas.txt": "Quota configs for client-id 'shop' are producer_byte_rate=9000.0\n"}
        self.assertIn("quota", self.imported(quota).differences)
        self.assertEqual(self.imported(quota | properties("client.id=shop")).differences, "")


class IdleTopicTest(LiveTest):
    def test_only_the_active_topic_gets_the_imported_producer(self) -> None:
        server, _ = self.serve(topics={"idle": {"partitions": 2}, "busy": {"partitions": 1}},
                               workloads={"writer": {"type": "producer", "topic": "busy"}})

        def written() -> list[Any]:
            result = self.imported(properties("linger.ms=9"), "--sample-interval", "500ms",
                                   "--bootstrap-server", server.bootstrap)
            return [(one["topic"], one["config"]) for one in workloads(result, "producer")]

        eventually(lambda: written() == [("busy", {"linger.ms": "9"})])


if __name__ == "__main__":
    unittest.main(verbosity=2)
