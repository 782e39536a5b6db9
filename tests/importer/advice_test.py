"""The importer's advice works when it is followed, and risky guesses get a remark."""

import json
import unittest

from harness import ImportTest, odradek

PROPERTIES = "process.roles=broker,controller\nnode.id=1\nnum.partitions=8\n"
MOUNT = ["./server.properties:/kafka/config/kraft/server.properties"]
BROKER = {"image": "apache/kafka:4.1.1", "hostname": "broker", "environment": {
    "KAFKA_NODE_ID": 1, "KAFKA_PROCESS_ROLES": "broker,controller",
    "KAFKA_LISTENERS": "HOST://:9092,DOCKER://:29092",
    "KAFKA_ADVERTISED_LISTENERS": "HOST://localhost:19092,DOCKER://kafka:29092"}}


def compose(**services):
    return {"compose.yml": json.dumps({"services": services})}


class AdviceTest(ImportTest):
    def test_an_own_image_reads_its_mounted_file(self):
        for source in {"image": "acme:1.0"}, {"build": ".", "command": "/start.sh"}:
            files = compose(k1={**source, "volumes": MOUNT},
                            app={"build": ".", "volumes": [".:/app"]})
            self.assert_refused(files, "server.properties", "--from")
            cluster = self.imported({**files, "server.properties": PROPERTIES}).scenario["cluster"]
            self.assertEqual((cluster["brokers"]["count"], cluster["config"]["num.partitions"]),
                             (1, "8"))

    def test_a_tool_that_mounts_a_servers_file_is_no_server(self):
        files = compose(kafka={**BROKER, "image": "acme", "volumes": MOUNT},
                        exporter={"image": "exporter", "volumes": MOUNT},
                        game={"image": "game", "volumes": ["./game:/data/server.properties"]})
        result = self.imported({**files, "server.properties": PROPERTIES})
        self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 1)

    def test_a_derived_image_has_the_version_of_its_tag(self):
        latest = self.imported({}).scenario["run"]["kafka"]
        for image, version in (("acme/cp-server-tools:8.2.0", "4.2"), ("acme-kafka:3.9.1", "3.9"),
                               ("acme-kafka:1.0.0", latest)):
            result = self.imported(compose(kafka={**BROKER, "image": image}))
            self.assertEqual(result.scenario["run"]["kafka"], version)
            self.assertIn("/run/kafka", result.assumed)

    def test_a_suggested_variable_resolves_its_reference(self):
        for value in "${ ID }", "{{ ID | default(1) | int }}":
            files = {"a.properties": f"broker.id={value}\nzookeeper.connect=zk:2181"}
            self.assertIn("--var ID=VALUE", self.imported(files).differences)
            self.assertEqual(self.imported(files, "--var", "ID=2").differences, "")
        files = {"a.properties": "broker.id={{ ID + 1 }}\nzookeeper.connect=zk:2181"}
        self.assertIn("replace the expression", self.imported(files).differences)

    def test_a_container_that_cannot_use_its_broker_address(self):
        def differences(address, **fields):
            app = {"image": "app", **fields, "environment": [
                f"BOOTSTRAP_SERVERS={address}", "JMX=kafka:9997", "SELF=localhost:8080"]}
            return self.imported(compose(kafka=BROKER, app=app)).differences

        self.assertIn("advertises localhost", differences("PLAINTEXT://broker:9092"))
        self.assertIn("advertises localhost",
                      differences("", command="app --bootstrap-server kafka:9092"))
        self.assertIn("no listener", differences("kafka:19092"))
        self.assertIn("own container", differences("localhost:19092"))
        self.assertNotIn("services.app", differences("kafka:29092"))
        self.assertNotIn("services.app", differences("localhost:19092", network_mode="host"))

    def test_content_that_belongs_in_a_scenario(self):
        scenario = self.imported({}).scenario
        plan = {"version": 1, "partitions": [
            {"topic": next(iter(scenario["topics"])), "partition": 0, "replicas": [3, 2, 1]}]}
        for title in "", "Proposed partition reassignment configuration\n":
            self.assert_refused({"plan": title + json.dumps(plan)}, '"reassign"')
        scenario["timeline"] = [{"at": "10s", "do": "reassign", "with": plan}]
        odradek("validate", "-", input=json.dumps(scenario), code=0)
        self.assert_refused({"a.avsc": '{"type": "record", "fields": [{}]}'}, '"schemas"')
        self.assert_refused({"a.proto": 'syntax = "proto3";'}, '"schemas"')

    def test_a_guessed_command_leads_to_the_real_one(self):
        for words in ["import", "compose.yml"], ["help", "import"]:
            self.assertIn("odradek new --from", odradek(*words, code=64).stderr)

    def test_the_timeline_spares_an_assumed_majority_of_the_quorum(self):
        result = self.imported({}, "--brokers", "4", "--racks", "a,b")
        self.assertIn("the rack a is assumed to have 2 of", result.differences)
        self.assertEqual([step["target"] for step in result.scenario["timeline"]
                          if step["do"] == "power-loss"], ["rack:b"])
        self.assertEqual(self.imported({}, "--racks", "a,b,c").differences, "")

    def test_combined_nodes_in_three_racks_lose_one_rack(self):
        voters = "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093"
        result = self.imported({
            f"server-{i}.properties":
                f"process.roles=broker,controller\nnode.id={i}\nbroker.rack=r{i}\n{voters}\n"
            for i in (1, 2, 3)})
        self.assertNotIn("the rack", result.differences)
        self.assertIn("rack:r1", [step.get("target") for step in result.scenario["timeline"]])


if __name__ == "__main__":
    unittest.main()
