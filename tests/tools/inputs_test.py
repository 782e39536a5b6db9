"""Unusual inputs either run or are refused with useful advice."""

import json
import os
import subprocess
import tempfile
import unittest

from harness import PROGRAM, Case, main, odradek


def changed(*settings):
    return ["quiet.json", *(word for one in settings for word in ("--set", one))]


class Scenarios(Case):
    def errors(self, *settings):
        result = self.loads(65, "validate", *changed(*settings), "--format", "json")
        return result["files"][0]["errors"]

    def resolved(self, *settings):
        return self.loads(0, "run", *changed(*settings), "--print-resolved")

    def test_sizes_that_exhaust_memory_are_refused_at_their_cause(self):
        step: dict = {"do": "note", "with": {"text": "again"}}
        for pointer, value in (
            ("/topics/t-[1-9000]", {"partitions": 9000}),
            ("/cluster/config/offsets.topic.num.partitions", 2_000_000_000),
            ("/cluster/config/transaction.state.log.num.partitions", 2_000_000_000),
            ("/timeline", [{"every": "1ns", **step}]),
            ("/chaos/faults", [{"every": {"dist": "exponential", "mean": "5ns"}, **step}]),
        ):
            (error,) = self.errors(f"{pointer}={json.dumps(value)}")
            self.assertIn(pointer, error["pointer"])
            self.assertIn("at most", error["suggestion"])
        self.resolved("/timeline=" + json.dumps([{"every": "1ns", "count": 5, **step}]))

    def test_a_scenario_is_read_by_its_byte_order_mark(self):
        text = ('{"version": 1, "name": "marked", "description": "caf\xe9", // Z\xfcrich\r\n'
                '"cluster": {"brokers": {"count": 3}}, "run": {"duration": "1s"}}')
        files = [("\ufeff" + text).encode(name) for name in ("utf-8", "utf-16-le", "utf-16-be")]
        for content in [*files, text.encode().replace(b"\xc3\xbc", b"\xfc")]:
            with self.subTest(content), tempfile.NamedTemporaryFile(suffix=".json") as file:
                file.write(content)
                file.flush()
                resolved = self.loads(0, "run", file.name, "--print-resolved")
                self.assertEqual(resolved["description"], "caf\xe9")

    def test_too_many_seeds_are_refused_by_name(self):
        for seeds in ("1000000", "10000000000", f"0..{2**64 - 1}"):
            self.assertIn("--seeds", self.exits(64, "risk", "quiet.json", "--seeds", seeds).stderr)
        self.assertIn("seeds", self.exits(64, "shrink", *changed("/run/seeds=2000000000")).stderr)

    def test_a_repeatable_option_does_not_swallow_the_file(self):
        seed, text = "/run/seed=3", "/description=other.json"
        expected = self.resolved(seed, text)
        for words in (
            ("--set", seed, "--set", text, "quiet.json"),
            (f"--set={seed}", "quiet.json", "--set", text),
            ("--set", seed, text, "quiet.json"),
            ("--set", seed, text, "--", "quiet.json"),
            ("quiet.json", "--set", seed, text),
        ):
            self.assertEqual(self.loads(0, "run", *words, "--print-resolved"), expected, words)
        self.exits(0, "validate", "quiet.json", "--set", seed, "first-failure")
        self.exits(0, "risk", "--try", "acks=all", "first-failure", "--seeds", "1")
        self.exits(0, "diff", "--seed", "1", "--seed", "1", "quiet.json")
        self.exits(0, "run", "--check-determinism", "quiet.json")

    def test_controllers_default_to_kraft(self):
        controllers = self.resolved('/cluster/controllers={"count":3}')["cluster"]["controllers"]
        self.assertEqual((controllers["mode"], controllers["count"]), ("kraft", 3))

    def test_a_group_without_automatic_commits_commits_after_each_poll(self):
        group = {"type": "consumer-group", "group": "g", "topics": ["orders"],
                 "config": {"enable.auto.commit": False}}
        scenario = self.resolved("/workloads/g=" + json.dumps(group))
        self.assertEqual(scenario["workloads"]["g"]["commit"], "sync")

    def test_advice_leads_to_a_scenario_that_runs(self):
        zookeeper = '/cluster/controllers={"mode":"zookeeper"}'
        (error,) = self.errors(zookeeper, "/run={}")
        self.assertIn('"kafka": "3.9"', error["suggestion"])
        self.resolved(zookeeper, "/run/kafka=3.9")
        (error,) = self.errors('/workloads/m={"type":"mirror-maker"}')
        self.assertNotIn("admin", error["suggestion"])

    def test_an_exhibit_runs_on_a_version_that_has_its_bug(self):
        command = ("run", "late-marker", "--set", "/run/kafka=4.1")
        self.assertIn("KAFKA-19446", self.exits(1, *command).stderr)
        name = "marker-epoch-strictly-newer"
        fixed = self.loads(0, *command, "--exhibit", name, "--with-fix", "--print-resolved")
        self.assertEqual(fixed["protocol"][name], "on")


class Commands(Case):
    def test_new_refuses_unknown_yaml_but_reads_properties_with_colons(self):
        for code, text in (
            (65, "apiVersion: kafka.strimzi.io/v1beta2\nnum.partitions: 3\n"),
            (65, "service: # app\n\n  kafka:\n    compression.type: snappy\n"),
            (65, "settings: |\n  num.partitions=3\n"),
            (65, "environment:\n- KAFKA_BROKER_ID=1\n"),
            (65, "kafka: { num.partitions: 3 }\n"),
            (0, "broker.rack:\nnum.partitions: 3\n  min.insync.replicas: 2\n"),
            (0, "listeners: \\\n  PLAINTEXT://:9092\nnum.partitions: 3\n"),
        ):
            done = odradek("new", "--from", "-", input=text)
            self.assertEqual((done.returncode, "YAML" in done.stderr), (code, code != 0), text)

    @unittest.skipUnless(os.path.exists("/dev/full"), "this system has no /dev/full")
    def test_a_full_disk_is_an_io_error(self):
        for line in ("schema", "configs", "configs --format json", "switches", "examples", "--help",
                     "course 1 --terminal", "completions bash", "run leader-crash --story"):
            with open("/dev/full", "wb") as full:
                for errors in (subprocess.PIPE, full.fileno()):
                    done = subprocess.run([PROGRAM, *line.split()], stdout=full,
                                          stderr=errors, check=False)
                    self.assertEqual(done.returncode, 74, line)

    def test_explain_names_the_marks_that_its_budget_leaves_out(self):
        short = self.exits(0, "explain", "first-failure", "--budget", "0s")
        self.assertIn("lost-write", short.stdout)
        self.assertNotIn("* necessary", short.stdout)
        self.assertIn("without determining the necessary steps", short.stderr)
        ample = self.exits(0, "explain", "first-failure", "--budget", "1h")
        self.assertIn("* necessary", ample.stdout)
        self.assertNotIn("without determining", ample.stderr)


if __name__ == "__main__":
    main()
