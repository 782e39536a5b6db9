"""An import neither drops a stated fact silently, nor is safer than the facts."""

import json
import tempfile
import unittest

from harness import ImportTest, odradek
from merge_test import MIN_ISR, node, topic
from simulation_test import running
from yaml_test import COMBINED, TOPIC, kafka, pool, resource

SPRING = {"application.properties": "spring.kafka.producer.acks=all\n"}
FLUSH = "log.flush.interval.messages"
RACKS = "rack: {topologyKey: zone}"
IN_ZONE_A = """template: {pod: {affinity: {nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
    {matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}}}}"""


def config(result):
    return result.scenario["cluster"].get("config", {})


def workloads(result, kind):
    return [each for each in result.scenario["workloads"].values() if each["type"] == kind]


def compose(**service):
    return {"compose.yml": json.dumps({"services": {"k": service}})}


class MinIsr(ImportTest):
    def test_an_assumed_value_covers_the_offsets_topic(self):
        for files, options, expected in (({}, [], "2"), (SPRING, [], "2"),
                                         ({}, ["--brokers=5", "--rf=5"], "2"),
                                         ({}, ["--min-isr=1"], None), ({}, ["--brokers=2"], None)):
            with self.subTest(files=files, options=options):
                self.assertEqual(config(self.imported(files, *options)).get(MIN_ISR), expected)

    def test_nothing_is_assumed_if_an_input_has_the_default(self):
        client = {"application.properties": "spring.kafka.template.default-topic=other\n"}
        for text in (node(1), TOPIC, topic("a", "1,2,3"), topic("__consumer_offsets", "1,2,3"),
                     running(1, f"{MIN_ISR}=1", "DEFAULT")):
            with self.subTest(text):
                files = client | {"input": text}
                self.assertNotIn(f'"{MIN_ISR}": "2"', self.imported(files).stdout)
                self.assertNotIn(MIN_ISR, config(self.imported(files, "--min-isr=2")))

    def test_a_described_offsets_topic_keeps_its_value(self):
        text = topic("__consumer_offsets", "1,2,3", config=f"{MIN_ISR}=2")
        self.assertEqual(config(self.imported({"t.txt": text}))[MIN_ISR], "2")


class Allowances(ImportTest):
    def test_only_known_bugs_are_accepted(self):
        result = self.imported({}, "--kafka=3.9")
        [entry] = result.scenario["expect"]["allow"]
        self.assertEqual((entry["cause"], entry.get("violation")), ("known-kafka-bugs", None))
        done = odradek("explore", "-", "--faults=1", input=result.stdout,
                       cwd=self.enterContext(tempfile.TemporaryDirectory()))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)


class QuorumRacks(ImportTest):
    def racks(self, text, *options):
        cluster = self.imported({"input": text} if text else {}, *options).scenario["cluster"]
        quorum = cluster.get("zookeeper", cluster["controllers"])
        return cluster["brokers"]["racks"], quorum["racks"]

    def test_an_unconstrained_quorum_shares_the_racks_of_the_brokers(self):
        for text in ("", "broker.id=1\nzookeeper.connect=a:1,b:1,c:1\n"):
            self.assertEqual(self.racks(text, "--racks=x,y")[1], ["x", "y", "x"])
        self.assertEqual(
            *self.racks(kafka(RACKS) + pool("b", "broker", 3) + pool("c", "controller", 3)))

    def test_a_pinned_quorum_stays_in_one_zone(self):
        for text in (
            kafka(RACKS) + pool("b", "broker", 3) + pool("c", "controller", 3, IN_ZONE_A),
            resource("Kafka", "shop", f"{{kafka: {{version: 3.9.0, replicas: 3, {RACKS}}}, "
                                      f"zookeeper: {{replicas: 3, {IN_ZONE_A}}}}}"),
            "brokerRackAwareness: {enabled: true}\nbroker: {replicaCount: 3}\n"
            "controller: {controllerOnly: true, nodeSelector: {topology.kubernetes.io/zone: a}}",
        ):
            with self.subTest(text):
                self.assertEqual(self.racks(text), (["a", "zone-a", "zone-b"], ["a"] * 3))
                self.assertEqual(self.racks(text, "--racks=x,y,z")[1], ["x"] * 3)

    def test_a_zone_without_rack_awareness_is_a_difference(self):
        text = kafka() + pool("b", "broker", 3) + pool("c", "controller", 3, IN_ZONE_A)
        self.assertIn("nodeAffinity", self.imported({"k.yaml": text}).differences)


class Timeline(ImportTest):
    def test_the_roll_waits_for_the_readiness_probe(self):
        text = kafka("readinessProbe: {initialDelaySeconds: 70}") + COMBINED
        result = self.imported({"k.yaml": text})
        self.assertEqual(result.scenario["timeline"][-1]["with"]["readinessDelay"], "70s")
        self.assert_passes(result)

    def test_the_crash_hits_the_least_replicated_topic(self):
        result = self.imported({"t.txt": topic("a", "1,2") + topic("b", "3")})
        self.assertEqual(result.scenario["timeline"][0]["target"], "broker:3")

    def test_the_crash_follows_the_placement_of_each_seed(self):
        scenario = self.imported({}, "--brokers=5", "--rf=1", "--topics=2x1").scenario
        del scenario["timeline"][1:]
        output = odradek("run", "-", "--seeds=4", "--format=json", "--set=/run/duration=55s",
                         input=json.dumps(scenario), code=0).stdout
        for run in json.loads(output)["variants"][0]["runs"]:
            [partition] = [each for each in run["partitions"] if each["name"] == "topic-1-0"]
            self.assertGreater(partition["leaderEpoch"], 0)


class PropertiesFiles(ImportTest):
    def test_a_mounted_file_applies_only_where_the_server_reads_it(self):
        identity = "broker.id=1\nzookeeper.connect=zk:2181\n"
        start = "kafka-server-start.sh /a/k.conf --override zookeeper.connect=zk:2181"
        for image, mount, command, applies in (
            ("apache/kafka", "/server.properties:/etc/kafka/server.properties", "", False),
            ("apache/kafka", ":/opt/kafka/config", "", False),
            ("apache/kafka", ":/etc/kafka/docker", "", False),
            ("apache/kafka", "/server.properties:/mnt/shared/config/k.properties", "", False),
            ("apache/kafka", "/:/mnt/shared/config/:ro", "", True),
            ("apache/kafka", ":/mnt/shared/config", start, False),
            ("apache/kafka", "/server.properties:/a/k.conf", start, True),
            ("apache/kafka", ":/b", f"sh -c 'cp /b/server.properties /a/k.conf; {start}'", True),
            ("confluentinc/cp-kafka", "/server.properties:/etc/kafka/kafka.properties", "", False),
            ("bitnami/kafka", ":/mnt/shared/config", "", False),
            ("bitnami/kafka", ":/bitnami/kafka/config", "", True),
            ("wurstmeister/kafka", ":/opt/kafka_2.13-2.8.1/config", "", True),
        ):
            with self.subTest(image=image, mount=mount, command=command):
                files = compose(image=image, volumes=["./conf" + mount], command=command,
                                environment={"KAFKA_ZOOKEEPER_CONNECT": "zk:2181"})
                result = self.imported(files | {"conf/server.properties": f"{identity}{FLUSH}=1\n"})
                self.assertEqual(FLUSH in config(result), applies)
                self.assertEqual(result.statuses(FLUSH) + result.statuses("services.k.volumes[0]"),
                                 ["used", "used"] if applies else ["ignored", "difference"])

    def test_stock_properties_are_assumed(self):
        combined = {"mode": "kraft", "count": 1, "combined": True}
        for version, path, controllers in (("4.1", "config", combined),
                                           ("3.9", "./config/kraft", combined),
                                           ("3.9", "/opt/kafka/config", {"mode": "zookeeper"})):
            with self.subTest(path):
                result = self.imported(compose(
                    image=f"strimzi/kafka:latest-kafka-{version}.0",
                    command=["sh", "-c", f"bin/kafka-storage.sh format -c {path}/server.properties;"
                             f"exec bin/kafka-server-start.sh {path}/server.properties "
                             "--override num.partitions=4"]))
                self.assertEqual(result.scenario["run"]["kafka"], version)
                self.assertEqual(result.scenario["cluster"]["controllers"], controllers)
                self.assertEqual(config(result)["num.partitions"], "4")
                self.assertIn("/cluster/config/offsets.topic.replication.factor", result.assumed)
                self.assert_passes(result)

    def test_a_replaced_file_is_not_stock(self):
        start = "kafka-server-start.sh config/server.properties"
        cases: list = [{"command": start, "volumes": ["./conf:/opt/kafka/config"]},
                       {"command": f"cp /x config/server.properties && {start}"}]
        for service in cases:
            self.assert_refused(compose(image="apache/kafka:4.1.0", **service), "process.roles")


class Spring(ImportTest):
    def test_the_json_variable_overrides_files_and_other_variables(self):
        for text, acks in (('{"spring.kafka.producer.acks":"0"}', "0"),
                           ('{"spring":{"kafka":{"producer":{"acks":0}}}}', "0"),
                           ('{"spring.kafka.producer.acks":null}', "1")):
            result = self.imported(SPRING, "--var", f"SPRING_APPLICATION_JSON={text}",
                                   "--var", "SPRING_KAFKA_PRODUCER_ACKS=1")
            self.assertEqual(workloads(result, "producer")[0]["config"]["acks"], acks)
            self.assertEqual(result.differences, "")

    def test_invalid_json_is_refused_without_quoting_it(self):
        for text in ('{"password":"sesame', "sesame"):
            result = self.run_import(SPRING, "--var", f"SPRING_APPLICATION_JSON={text}")
            self.assertEqual(result.exit_code, 65)
            self.assertNotIn("sesame", repr(result))

    def test_an_unused_variable_is_a_difference(self):
        option = "JAVA_OPTS=-Dspring.kafka.producer.acks=0"
        for result in (self.imported(SPRING, "--var", option),
                       self.imported(SPRING | {".env": option})):
            self.assertEqual(result.statuses("JAVA_OPTS"), ["difference"])

    def test_a_random_value_is_a_difference(self):
        for name in ("consumer.group-id", "producer.transaction-id-prefix",
                     "consumer.properties.group.instance.id"):
            text = f"app.id=${{random.uuid}}\nspring.kafka.{name}=x-${{app.id}}\n"
            result = self.imported({"application.properties": text})
            self.assertEqual(result.statuses(f"spring.kafka.{name}"), ["difference"])

    def test_applications_share_no_random_group(self):
        text = "spring.kafka.consumer.group-id=${random.uuid}\n"
        result = self.imported({f"{name}/application.properties": text for name in "ab"})
        self.assertEqual(len({each["group"] for each in workloads(result, "consumer-group")}), 2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
