"""A variable that is defined, but whose value is unknown, selects no branch of an operator."""

import json
import unittest
from dataclasses import replace

from harness import ImportTest
from variable_chains import Chains

KEY = "log.retention.bytes"
VARIABLE = "KAFKA_LOG_RETENTION_BYTES"
PLACES = ["environment", "env_file", "override", "properties", "spring"]
SPRING = "spring.kafka.producer.batch-size=%s\nspring.kafka.bootstrap-servers=a:9092\n"


def compose(environment=None, **fields):
    return json.dumps({"services": {"kafka": {
        "image": "apache/kafka:4.1.0", **fields, "environment": {
            "KAFKA_NODE_ID": 1, "KAFKA_PROCESS_ROLES": "broker,controller",
            **(environment or {})}}}},
        indent=1)


def env_file(*lines):
    return "\n".join(["OTHER=1", *lines, ""])


def generated_project(seed, place):
    """Returns the files, and the value of the setting at that place."""
    chains = Chains(seed)
    project, own = {}, {}
    files = {".env": env_file(*chains.define({}, project))}
    if place in ("environment", "properties"):
        value = chains.number(project)
        if place == "environment":
            return files | {"compose.yaml": compose({VARIABLE: value.written})}, value
        return files | {"server.properties": "process.roles=broker,controller\nnode.id=1\n"
                                             f"{KEY}={value.written}\n"}, value
    if place == "spring":
        name = chains.draws.choice(list(project))
        value = replace(project[name], text="1" + project[name].text)
        return files | {"application.properties": SPRING % f"1${{{name}:2}}"}, value
    name = chains.draws.choice(chains.names)
    declared = {name: chains.value(project)}
    environment = {name: declared[name].written}
    outer = declared | project
    first = chains.define(outer, own)
    if place == "env_file":
        second = chains.define(outer, own)
        value = chains.number(own | outer)
        # `new` assumes that Compose also gets an env file that defines a required variable.
        value.is_certain &= not any(f"${{{key}}}" in environment[name]
                                    for key in own if key not in project)
        return files | {"compose.yaml": compose(environment, env_file=["a.env", "b.env"]),
                        "a.env": env_file(*first),
                        "b.env": env_file(*second, f"{VARIABLE}={value.written}")}, value
    value = chains.number(own | declared)  # The container's shell expands it.
    # `new` does not tell such a reference from one to an unknown variable of the project.
    value.is_certain &= all(one.is_certain for key, one in project.items() if key in value.written)
    script = f"kafka-server-start.sh x --override {KEY}={value.written.replace('$', '$$')}"
    return files | {"a.env": env_file(*first), "compose.yaml": compose(
        environment, env_file="a.env", command=["sh", "-c", script])}, value


class VariablesTest(ImportTest):
    def value_in(self, result):
        if KEY in result.scenario["cluster"].get("config", {}):
            return str(result.scenario["cluster"]["config"][KEY])
        return next(str(workload["config"]["batch.size"])
                    for workload in result.scenario["workloads"].values()
                    if "batch.size" in workload.get("config", {}))

    def test_a_generated_value_is_right_or_unresolved(self):
        for place in PLACES:
            compared = 0
            for seed in range(60):
                files, value = generated_project(seed, place)
                result = self.run_import(files)
                # Inputs must agree on a variable, and a long number exceeds the setting's range.
                if "has a different value" in result.stderr or len(value.text) > 9:
                    continue
                compared += 1
                with self.subTest(place=place, seed=seed, files=files):
                    if result.exit_code == 0:
                        self.assertEqual(self.value_in(result), value.text)
                    else:
                        self.assertIn("depends on the unresolved variable", result.stderr)
                        self.assertFalse(value.is_certain, result.stderr)
            self.assertGreater(compared, 30, place)

    def test_the_error_names_the_variable_and_its_remedy_works(self):
        files = {"compose.yaml": compose({VARIABLE: "${RF:-2}"}), ".env": "RF=${UNSET}3\n"}
        self.assert_refused(files, "unresolved variable RF", "--var RF=")
        for option in "RF=3", "UNSET=":
            self.assertEqual(self.value_in(self.imported(files, "--var", option)), "3")

    def test_no_other_field_takes_the_default(self):
        start = f"kafka-server-start.sh x --override {KEY}="
        for fields in ({"image": "apache/kafka:${RF:-3.9.0}"}, {"restart": "${RF:-always}"},
                       {"command": start + "${RF:-2}"}):
            with self.subTest(fields):
                self.assert_refused({"compose.yaml": compose({"RF": 2}, **fields),
                                     ".env": "RF=${UNSET}3\n"}, "unresolved variable RF")

    def test_a_variable_that_is_only_passed_through_is_unset(self):
        files = {"compose.yaml": compose({"RF": None}, env_file="a.env"),
                 "a.env": f"{VARIABLE}=${{RF:-2}}\n"}
        self.assertEqual(self.value_in(self.imported(files)), "2")

    def test_a_variable_of_another_env_file_is_not_unset(self):
        files = {"a.env": "X_A=3\n", "b.env": "RF=${X_A:-2}\n"}
        self.assert_refused(files | {"compose.yaml": compose({VARIABLE: "$RF"})}, "variable RF")
        self.assert_refused({"a.env": "RF=2\n", "b.env": "RF=${UNSET}3\n",
                             "compose.yaml": compose({VARIABLE: "$RF"})}, "variable RF")
        result = self.imported({"b.env": files["b.env"], ".env": files["a.env"],
                                "compose.yaml": compose(env_file="b.env"),
                                "application.properties": SPRING % "${RF}"})
        self.assertEqual(self.value_in(result), "3")

    def test_a_secret_spring_property_selects_no_default(self):
        self.assert_refused({"application.properties": SPRING % "${a.secret:2}" + "a.secret=3\n"},
                            "unresolved variable a.secret")

    def test_no_part_of_a_secret_becomes_the_name_of_a_variable(self):
        for line in "${A_PASSWORD:-2}", "$UNSET${B_PASSWORD}":
            result = self.run_import({
                "compose.yaml": compose(env_file="a.env"),
                "a.env": f"A_PASSWORD=open$sesame\nB_PASSWORD=sesame\n{VARIABLE}={line}\n"})
            self.assertEqual(result.exit_code, 65, line)
            self.assertNotIn("sesame", result.stderr)

    def test_the_profiles_of_compose(self):
        project = json.loads(compose(env_file="a.env"))
        project["services"]["b"] = json.loads(compose({"KAFKA_NODE_ID": 2}, profiles=["large"]))[
            "services"]["kafka"]
        files = {"compose.yaml": json.dumps(project, indent=1), "a.env": "SIZE=small\n"}
        result = self.imported(files | {".env": "COMPOSE_PROFILES=${SIZE:-large}\n"})
        self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 2)
        result = self.imported(
            files | {".env": "SIZE=${UNSET}large\nCOMPOSE_PROFILES=${SIZE:-x}\n"})
        self.assertRegex(result.stdout, r'(?s)"doubts".*COMPOSE_PROFILES')


if __name__ == "__main__":
    unittest.main(verbosity=2)
