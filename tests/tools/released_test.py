"""Compatibility with the files in tests/released/, which an earlier release wrote."""

import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile

from harness import HERE, Case, main, odradek

RELEASED = os.path.join(os.path.dirname(HERE), "released")
RUNS = os.path.join(RELEASED, "runs")
RESIMULATED_NOTE = "this output comes from a new simulation with build"


def load(*path):
    with open(os.path.join(*path), encoding="utf-8") as file:
        return json.load(file)


def shape(value, path=""):
    """The path and type of every field: "variants[].runs[].seed string"."""
    if isinstance(value, dict):
        return {f"{path} object"}.union(*(shape(one, f"{path}.{name}")
                                          for name, one in value.items()))
    if isinstance(value, list):
        return {f"{path} array"}.union(*(shape(one, f"{path}[]") for one in value))
    kind = {str: "string", bool: "boolean", int: "number", float: "number"}.get(type(value), "null")
    return {f"{path} {kind}"}


class Folders(Case):
    def each(self):
        names = sorted(os.listdir(RUNS))
        self.assertEqual(names, ["group", "held", "of-a-sweep", "violated"])
        for name in names:
            with self.subTest(run=name):
                yield name, os.path.join(RUNS, name)

    def test_the_stored_result_history_and_story_open(self):
        for name, run in self.each():
            self.assertEqual(load(run, "result.json")["schema"], "odradek/result/1")
            code = 1 if name == "violated" else 0
            verdict = self.exits(code, "check", run).stdout.splitlines()[-1]
            found = "INVALID: lost-write, inconsistent-offsets, unseen" if code else "VALID"
            self.assertEqual(verdict, found)
            with open(os.path.join(run, "story.txt"), encoding="utf-8") as story:
                self.assertIn(" s  ", story.read())

    def test_output_from_a_new_simulation_of_an_old_run_has_a_note(self):
        for _, run in self.each():
            asked = self.exits(0, "kafka-topics", "--describe", "--run", run, "--at", "3s")
            self.assertIn("Topic: orders", asked.stdout)
            for done in (asked, self.exits(0, "explain", run)):
                self.assertIn(RESIMULATED_NOTE, done.stderr)
            self.exits(0, "kafka-topics", "--list", "--run", run)

    def test_a_replay_that_differs_names_the_build_that_saved_the_run(self):
        for _, run in self.each():
            done = odradek("replay", run)
            self.assertIn(done.returncode, (0, 1, 3))
            if done.returncode == 3:
                self.assertIn(f"build {load(run, 'run.json')['build']} saved the run", done.stderr)
                self.assertIn("result.json, history.ndjson and story.txt", done.stderr)

    def test_a_removed_field_or_switch_opens_but_is_inconclusive(self):
        with tempfile.TemporaryDirectory() as folder:
            run = os.path.join(folder, "run")
            shutil.copytree(os.path.join(RUNS, "held"), run)
            scenario = load(run, "scenario.json")
            scenario["cluster"]["colour"] = "red"
            scenario["protocol"]["switch-of-old"] = "on"
            with open(os.path.join(run, "scenario.json"), "w", encoding="utf-8") as file:
                json.dump(scenario, file)
            for command in (
                ("kafka-topics", "--list", "--run", run),
                ("explain", run),
                ("run", os.path.join(run, "scenario.json")),
            ):
                stderr = self.exits(2 if command[0] == "run" else 0, *command).stderr
                self.assertIn("warning: /cluster/colour: ignored: unknown field", stderr)
                self.assertIn("warning: /protocol/switch-of-old: ignored: ", stderr)


class Scenarios(Case):
    def test_every_released_scenario_is_accepted(self):
        root = os.path.dirname(os.path.dirname(RELEASED))
        for release in ("81bdc96f", "b18a62d4", "d763459"):
            archive = shutil.which("git") and subprocess.run(
                ["git", "-C", root, "archive", release, "scenarios"],
                capture_output=True, check=False).stdout
            if not archive:
                print(f"SKIP: this checkout lacks the release {release}", file=sys.stderr)
                self.skipTest(f"this checkout lacks the release {release}")
            with self.subTest(release=release), tempfile.TemporaryDirectory() as folder:
                subprocess.run(["tar", "-xf", "-", "-C", folder], input=archive, check=True)
                files = glob.glob(os.path.join(folder, "**", "*.json"), recursive=True)
                self.assertGreater(len(files), 200)
                done = odradek("validate", *files, "--format", "json")
                errors = [e for file in json.loads(done.stdout)["files"] for e in file["errors"]]
                self.assertEqual(errors, [])

    def test_later_checks_only_warn_about_clusters_of_the_first_release(self):
        for code, setting in (
            (0, "/cluster/config/metadata.log.segment.bytes=50000"),
            (0, "/cluster/config/log.retention.ms=0"),
            (2, "/cluster/config/group.coordinator.new.enable=true"),
            (2, "/cluster/config/controller.quorum.fetch.timeout.ms=-2"),
            (2, "/topics/orders/config/compression.type=none"),
            (2, "/topics/orders/config/min.cleanable.dirty.ratio=20"),
            (2, "/topics/orders/config/cleanup.policy=compact"),
            (2, '/topics/large={"partitions":12000}'),
        ):
            with self.subTest(setting=setting):
                command = ("run", "quiet.json", "--set", setting, "--set")
                self.assertIn("warning: ", self.exits(code, *command, "/run/kafka=4.1").stderr)
                self.exits(65, *command, "/run/kafka=4.4")


class Formats(Case):
    def test_every_field_of_a_released_result_still_exists(self):
        run = os.path.join(RUNS, "held")
        seed = load(run, "run.json")["seed"]
        scenario = os.path.join(run, "scenario.json")
        today = self.loads(0, "run", scenario, "--seed", seed, "--format", "json")
        self.assertEqual(shape(load(run, "result.json")) - shape(today), set())

    def test_every_released_option_is_there(self):
        here = set()
        for line in self.exits(0, "completions", "fish").stdout.splitlines():
            verb = re.search(r"__fish_seen_subcommand_from ([\w-]+)", line)
            for dash, option in re.findall(r" -(l|s) ([\w.-]+)", line.split(" -d ")[0]):
                here.add(f"{verb[1] if verb else '-'} {'--' if dash == 'l' else '-'}{option}")
        with open(os.path.join(RELEASED, "options.txt"), encoding="utf-8") as file:
            released = set(file.read().splitlines())
        self.assertGreater(len(released), 200)
        self.assertEqual(released - here, set())

    def test_a_scenario_with_every_released_field_is_read(self):
        self.exits(0, "validate", os.path.join(RELEASED, "everything.json"))


if __name__ == "__main__":
    main()
