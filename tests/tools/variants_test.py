"""Variants: their names, their patches, their table, and lists in --set."""

import copy
import csv
import itertools
import json
import random
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import launcher

CONFIG = "/workloads/g/config"
BASE: dict = {
    "version": 1, "name": "v", "run": {"kafka": "4.4", "duration": "8s", "settle": "10s"},
    "cluster": {"controllers": {"count": 1}, "brokers": {"count": 3},
                "config": {"offsets.topic.num.partitions": 1}},
    "topics": {"in": {"partitions": 2, "replicationFactor": 3}},
    "workloads": {
        "p": {"type": "producer", "topic": "in", "rate": "10/s", "config": {}},
        "g": {"type": "consumer-group", "group": "g", "members": 2, "topics": ["in"],
              "config": {"auto.offset.reset": "earliest", "max.poll.records": 7}}}}
KEYS: dict = {"auto.offset.reset": ["earliest", "latest"], "max.poll.records": [7, 9],
        "group.protocol": ["consumer"], "group.instance.id": ["g-{member}"]}
CRASH = {"at": "5s", "do": "crash", "target": "broker:1", "for": "1s"}


def patched(target, patch):
    """RFC 7396."""
    if not isinstance(patch, dict):
        return patch
    result = dict(target) if isinstance(target, dict) else {}
    for key, value in patch.items():
        if value is None:
            result.pop(key, None)
        else:
            result[key] = patched(result.get(key), value)
    return result


def nested(pointer, value):
    for key in reversed(pointer.split("/")[1:]):
        value = {key: value}
    return value


def planned(scenario, *arguments, files=None):
    """Returns the name and the resolved scenario of each variant that `sweep` would run."""
    with tempfile.TemporaryDirectory() as folder:
        for name, content in {"case.json": scenario, **(files or {})}.items():
            Path(folder, name).write_text(json.dumps(content))
        launcher.odradek("sweep", "case.json", "--plan", "--out=o", *arguments, cwd=folder, code=0)
        plan = json.loads(Path(folder, "o/sweep.json").read_text())
    return [(one["scenario"].pop("x-variant", ""), one["scenario"])
            for one in plan["sweeps"][0]["variants"]]


def resolved(scenario, *arguments):
    return json.loads(launcher.call("run", scenario, "--print-resolved", *arguments, code=0).stdout)


def diagnostics(scenario):
    return launcher.call_json("validate", scenario, code=(0, 65))[1]["files"][0]


def random_config(chance, extra=()):
    return {key: chance.choice([*KEYS[key], *extra])
            for key in chance.sample(list(KEYS), chance.randint(0, 3))}


class Names(unittest.TestCase):
    def test_generated_names_are_unique_and_select_their_variant(self):
        for seed in range(15):
            chance = random.Random(seed)
            values = [random_config(chance) for _ in range(6)]
            scenario = BASE | {"sweep": {CONFIG: values}}
            with self.subTest(values):
                variants = planned(scenario)
                self.assertEqual(len(dict(variants)), len(values))
                name, chosen = chance.choice(variants)
                self.assertEqual(planned(scenario, "--variant", name), [(name, chosen)])

    def test_only_an_ambiguous_name_lists_all_its_keys(self):
        static, modern = {"group.instance.id": "g-{member}"}, {"group.protocol": "consumer"}
        values = [{}, static | {"max.poll.records": 9}, modern, modern | static]
        self.assertEqual(list(dict(planned(BASE | {"sweep": {CONFIG: values}}))), [
            "config={}", "group.instance.id=g-{member}", "group.protocol=consumer",
            "group.protocol=consumer,group.instance.id=g-{member}"])


class Patches(unittest.TestCase):
    def test_a_named_variant_is_the_patched_file_at_any_pointer(self):
        for seed, depth in itertools.product(range(3), range(4)):
            chance = random.Random(f"{seed} {depth}")
            steps = CONFIG.split("/")
            pointer, rest = "/".join(steps[:depth + 1]), "/".join(["", *steps[depth + 1:]])
            patches = {"first": random_config(chance, [None]), "no-config": None,
                       "all": {key: values[0] for key, values in KEYS.items()},
                       "v3.9": {"max.poll.records": None, "group.protocol": "consumer"}}
            sweep = {pointer: {name: nested(rest, patch) for name, patch in patches.items()},
                     "/workloads/p/config/acks": ["1", "all"]}
            expected = [(f"{name},acks={acks}",
                         resolved(patched(patched(BASE, nested(CONFIG, patch)),
                                          nested("/workloads/p/config/acks", acks))))
                        for name, patch in patches.items() for acks in ("1", "all")]
            with self.subTest(sweep):
                self.assertEqual(planned(BASE | {"sweep": sweep}), expected)
                base = BASE | {"sweep": {pointer: {"replaced": {}}}}
                self.assertEqual(planned({"extends": "base.json", "sweep": sweep},
                                         files={"base.json": base}), expected)

    def test_only_if_can_name_a_key_that_some_variants_lack(self):
        sweep = {CONFIG: {"same": {}, "other": {"max.poll.records": None, "fetch.min.bytes": 2},
                          "none": None}}
        entry = {"violation": "lost-write", "because": "test"}
        scenario = BASE | {"sweep": sweep, "expect": {"allow": [
            entry | {"onlyIf": {f"{CONFIG}/max.poll.records": 7}},
            entry | {"violation": "duplicate", "onlyIf": {f"{CONFIG}/fetch.min.bytes": 2}}]}}
        self.assertEqual([[one["violation"] for one in variant["expect"]["allow"]]
                          for _, variant in planned(scenario)], [["lost-write"], ["duplicate"], []])
        scenario |= {"expect": {"allow": [entry | {"onlyIf": {f"{CONFIG}/misspelled": 2}}]}}
        self.assertIn("no value at", diagnostics(scenario)["errors"][0]["message"])

    def test_mistakes_are_errors(self):
        for sweep, message in [
            *(({CONFIG: {name: {}}}, "not a name") for name in ("", "12", "a,b", "a b", "-a")),
            ({CONFIG: {}}, "needs an array"), ({"": [{}]}, "not a JSON pointer"),
            ({"": {"a": None}}, "must be an object"), ({"": {"a": {"sweep": {}}}}, "cannot change"),
            ({"/topics/inn/partitions": [1, 2]}, "no value at /topics/inn"),
            ({"/workloads/g/topics/0": {"a": None}}, "cannot be applied"),
            ({CONFIG: {"a": {"no.such.key": 1}}}, "no.such.key"),
            ({CONFIG: {"a": {"max.poll.record": None}}}, "no variant has that key"),
            ({"": {"a": {"workloads": {"h": None}}}}, "null removes /workloads/h,"),
        ]:
            with self.subTest(sweep):
                self.assertIn(message, diagnostics(BASE | {"sweep": sweep})["errors"][0]["message"])

    def test_the_passwords_of_named_variants_stay_hidden(self):
        key, secret = "ssl.key.password", "hunter2hunter2"
        for sweep in ({f"{CONFIG}/{key}": {"a": secret}}, {CONFIG: {"a": {key: secret}}},
                      {"": {"a": nested(CONFIG, {key: secret})}}):
            for mistake in ({}, {"misspelled": 1}):
                done = launcher.call("run", BASE | {"sweep": sweep} | mistake, "--print-resolved",
                                     "--lenient-config")
                self.assertIn("misspelled" if mistake else "workloads", done.stdout + done.stderr)
                self.assertNotIn(secret, done.stdout + done.stderr)


class InstanceIds(unittest.TestCase):
    def test_a_shared_one_gets_a_warning(self):
        for kind, members, text, other in itertools.product(
                ("consumer-group", "transform"), (1, 2), ("a", "a{member}"),
                (None, {}, {"group": "h"}, {"stop": "1s"})):
            workload = {"type": kind, "group": "g", "members": members, "topics": ["in"]}
            config = {"group.instance.id": text}
            workload |= {"config": config} if kind != "transform" else {
                "consumerConfig": config, "to": "out", "pattern": "at-least-once"}
            scenario = copy.deepcopy(BASE)
            scenario["topics"]["out"] = {}
            scenario["workloads"]["g"] = workload | {"start": "2s"}
            if other is not None:
                scenario["workloads"]["h"] = workload | {"members": 1} | other
            with self.subTest(scenario["workloads"]):
                found = diagnostics(scenario)
                self.assertEqual(found["errors"], [])
                self.assertEqual(
                    any(one["pointer"].endswith("/group.instance.id") for one in found["warnings"]),
                    (members == 2 and text == "a") or other == {})


class Lists(unittest.TestCase):
    ARRAYS = [("/timeline", [CRASH, CRASH | {"at": "7s"}]), ("/tags", ["a", "b"]),
              ("/workloads/g/topics", ["in"]), ("/cluster/brokers/racks", ["a", "b", "c"]),
              ("/expect/final", ["isr-full", "lag-zero"]), ("/timeline", [CRASH]), ("/tags", [])]

    def test_an_array_of_a_field_means_the_same_as_in_run(self):
        for pointer, value in self.ARRAYS:
            with self.subTest(pointer, value=value):
                expected = resolved(BASE, *launcher.overrides({pointer: value}))
                for given in (value, [value]):
                    self.assertEqual(planned(BASE, *launcher.overrides({pointer: given})),
                                     [("", expected)])

    def test_any_other_list_creates_variants(self):
        cases: list = [
            ("/run/kafka", ["3.9", "4.4"]), ("/timeline", [[], [CRASH]]), ("/tags", [["a"], []]),
            (CONFIG, [{}, {"max.poll.records": 1}]), (f"{CONFIG}/max.poll.records", [1, 2]),
            ("/timeline/-", [CRASH, CRASH | {"at": "7s"}]), ("/description", ["a", "b"]),
            ("/cluster/brokers", [{"count": 3}, {"count": 4}]),
            ("/timeline/0/target", ["broker:1", "broker:2"]),
        ]
        base = BASE | {"timeline": [CRASH]}
        for pointer, values in cases:
            with self.subTest(pointer):
                self.assertEqual(
                    [one for _, one in planned(base, *launcher.overrides({pointer: values}))],
                    [resolved(base, *launcher.overrides({pointer: one})) for one in values])

    def test_a_mistake_inside_an_array_is_reported_as_in_run(self):
        setting = launcher.overrides({"/timeline": [CRASH | {"do": "crsh"}]})
        self.assertEqual(launcher.call("sweep", BASE, *setting, code=65).stderr,
                         launcher.call("run", BASE, *setting, code=65).stderr)


class Table(unittest.TestCase):
    BOUNDS = {
        "bound:consume.latency:max:workload=g:Us":
            {"metric": "consume.latency", "workload": "g", "max": {"max": "2s"}},
        "bound:consumer.lag:max:group=g:4s..8s":
            {"metric": "consumer.lag", "labels": {"group": "g"}, "window": ["4s", "8s"],
             "max": {"max": 1000}},
        "bound:produce.records.acked:total":
            {"metric": "produce.records.acked", "total": {"min": 1}}}

    def test_it_shows_the_worst_value_of_each_bound(self):
        scenario = patched(BASE, {
            "workloads": {"p": {"rate": "20/s", "arrival": "poisson"}},
            "expect": {"metrics": list(self.BOUNDS.values())},
            "sweep": {CONFIG: {"eager": {}, "lazy": {"fetch.min.bytes": 100000}}}})
        runs = [variant["runs"]
                for variant in launcher.call_json("run", scenario, "--seeds=3")[1]["variants"]]
        table = launcher.call("sweep", scenario, "--seeds=3", "--keep-going", "--format=variants")
        for row, results in zip(csv.DictReader(table.stdout.splitlines()), runs, strict=True):
            for index, (key, bound) in enumerate(self.BOUNDS.items()):
                worst = min if "total" in bound else max
                value = worst(run["expectations"][index]["measured"] for run in results)
                self.assertEqual(int(row[key]), value // 1000 if key.endswith("Us") else value)
        for command in (["run"], ["run", "--seeds=2"], ["sweep", "--keep-going"]):
            text = launcher.call(command[0], scenario, *command[1:]).stdout
            [shown] = re.findall(r"(?ms)^  variant .*?^$", text)
            self.assertLessEqual(max(map(len, shown.splitlines())), 80)
            for bound in self.BOUNDS.values():
                self.assertIn(bound["metric"], shown)


class Cost(unittest.TestCase):
    def test_an_expectation_with_nothing_to_check_gets_no_search_for_a_cause(self):
        scenario = patched(BASE, {"topics": {"in": {"replicationFactor": 1}},
                                  "workloads": {"g": None},
                                  "expect": {"final": ["replicas-identical"]}})
        notices = launcher.first_run(scenario, code=2)["notices"]
        self.assertEqual([one.get("cause") for one in notices if one["name"] == "nothing-checked"],
                         [None])


if __name__ == "__main__":
    launcher.main()
