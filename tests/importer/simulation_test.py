"""Runs imported scenarios: an unsafe cluster must not be simulated as a safe one."""

import json
import re
import tempfile
import unittest

from harness import ImportTest, odradek, parse_scenario
from merge_test import MIN_ISR, UNCLEAN, effective, node, topic


def running(broker, setting, source="STATIC_BROKER"):
    return (f"All configs for broker {broker} are:\n"
            f"  {setting} sensitive=false synonyms={{{source}_CONFIG:{setting}}}\n")


class Simulation(ImportTest):
    def topics_at(self, scenario, time):
        """Runs the scenario, and returns the output of kafka-topics at that time."""
        with tempfile.TemporaryDirectory() as folder:
            for command in ("run - --out out --set=/doubts=[]",
                            f"kafka-topics --describe --at {time}"):
                done = odradek(*command.split(), input=scenario, cwd=folder, timeout=600, code=0)
            return done.stdout

    def test_a_running_default_overrides_a_safer_file(self):
        result = self.imported({"a.properties": node(1, f"{MIN_ISR}=2"),
                                "b.txt": running(1, f"{MIN_ISR}=1", "DEFAULT")})
        self.assertIn("the running cluster has Kafka's default", result.differences)
        self.assertRegex(self.topics_at(result.stdout, "9s"), f"orders.*{MIN_ISR}=1")

    def test_the_running_default_of_a_topic_overrides_a_safer_file(self):
        described = running(1, f"{MIN_ISR}=1", "DEFAULT").replace("broker 1", "topic a")
        result = self.imported({"a.properties": node(1, f"{MIN_ISR}=2"), "b.txt": described})
        self.assertEqual(result.scenario["topics"]["a"].get("config"), {MIN_ISR: "1"})

    def test_an_outdated_manifest_does_not_make_the_controllers_safer(self):
        head = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: "
        manifest = (head + "Kafka\nmetadata: {name: c}\n"
                    f"spec: {{kafka: {{config: {{{UNCLEAN}: false}}}}}}\n")
        for role in ("broker", "controller"):
            manifest += (f"{head}KafkaNodePool\n"
                         f"metadata: {{name: {role}, labels: {{strimzi.io/cluster: c}}}}\n"
                         f"spec: {{replicas: 1, roles: [{role}]}}\n")
        result = self.imported({"k.yaml": manifest, "b.txt": running(0, f"{UNCLEAN}=true")})
        self.assertEqual(effective(result, "controller:0")[UNCLEAN], "true")

    def test_an_assumed_feature_does_not_raise_the_brokers_minimum(self):
        result = self.imported({"b.properties": node(1),
                                "c.properties": node(100, f"{MIN_ISR}=2", roles="controller")})
        self.assertNotIn(f"{MIN_ISR}=2", self.topics_at(result.stdout, "9s"))
        self.assertIn("/cluster/features/eligible.leader.replicas.version", result.assumed)

    def test_a_weak_topic_value_stays_if_another_server_is_safer(self):
        for key, weak, safe in ((MIN_ISR, "1", "2"), (UNCLEAN, "true", "false")):
            result = self.imported({
                "b.txt": running(1, f"{key}={weak}") + running(2, f"{key}={safe}"),
                "t.txt": topic("a", "2,1", config=f"{key}={weak}")})
            self.assertEqual(result.scenario["topics"]["a"].get("config"), {key: weak})

    def test_small_unsafe_topics_get_producers(self):
        text = "".join(topic(f"big{n}", "1,2,3", "2,3,1") for n in range(40))
        text += topic("single", "1") + topic("unclean", "1,2,3", config=f"{UNCLEAN}=true")
        workloads = self.imported({"t.txt": text}).scenario["workloads"]
        self.assertLessEqual({"single", "unclean"}, {w.get("topic") for w in workloads.values()})
        self.assertLess(len(workloads), 40)

    def test_all_topics_exist_before_the_workloads_start(self):
        result = self.imported({"a.properties": node(1, "controller.quorum.append.linger.ms=200")},
                               "--topics", "70x1")
        start = min(int(w["start"][:-1]) for w in result.scenario["workloads"].values())
        self.assertEqual(result.scenario["timeline"][0]["at"], f"{start + 20}s")
        described = self.topics_at(result.stdout, f"{start}s")
        self.assertEqual(len(set(re.findall(r"topic-\d+", described))), 70)
        self.assertEqual(self.imported({}, "--topics=40x12").scenario["timeline"][0]["at"], "30s")

    def test_the_commented_step_stops_a_broker_that_is_in_no_isr(self):
        text = topic("a", "30,50,10").replace("Isr: 30,50,10", "Isr: 30,50")
        result = self.imported({"t.txt": text})
        self.assertRegex(result.differences, "node 10: .*tolerates more failures")
        scenario = result.stdout.replace('// { "at"', '{ "at"')
        self.assertEqual(parse_scenario(scenario)["timeline"][1]["target"], "broker:11")
        self.assertRegex(self.topics_at(scenario, "29s"), r"Topic: a\t.*Isr: 11,12\s")

    def test_auto_commit_can_be_disabled_without_choosing_a_commit_mode(self):
        result = self.imported({})
        [group] = [w for w in result.scenario["workloads"].values() if "group" in w]
        group.pop("commit", None)
        group["config"]["enable.auto.commit"] = False
        result.stdout = json.dumps(result.scenario)
        self.assert_passes(result)

    def test_names_stay_inside_comments_and_strings(self):
        plain = self.imported({"a.properties": node(1, "authorizer.class.name=x")})
        for text in ('\n"x": 1,', "\r{", "*/ {", "\u2028{", "\x1b[2J", "\\", " {" * 90):
            with self.subTest(text):
                key = "".join(f"\\u{ord(c):04x}" for c in text)
                result = self.imported(
                    {f"a{text}.properties": node(1, "authorizer.class.name=x", f"k{key}=1")})
                self.assertEqual(result.scenario, plain.scenario)
                self.assertTrue((result.stdout + result.stderr).replace("\n", "").isprintable())


if __name__ == "__main__":
    unittest.main()
