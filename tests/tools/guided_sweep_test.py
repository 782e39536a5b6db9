"""`sweep --strategy guided`: findings, verdicts, shards and incomplete searches."""

import csv
import json
import os
import shlex
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from harness import main, odradek


def scenario(fault, **changes):
    return {
        "version": 1,
        "name": "small",
        "run": {"kafka": "4.4", "seed": 1, "duration": "10s", "settle": "20s"},
        "cluster": {"controllers": {"mode": "kraft", "count": 1}, "brokers": {"count": 1}},
        "topics": {"orders": {"partitions": 1, "replicationFactor": 1}},
        "workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "5/s"}},
        "chaos": {"from": "4s", "faults": [{"target": "broker:1", "every": "2s", **fault}]},
        **changes,
    }


# The only replica loses its unflushed records in any power loss, and none in a pause.
LOSSY = {"do": "power-loss", "for": "1s"}
HARMLESS = {"do": "pause", "for": "100ms"}


def findings(result):
    return [finding for search in result["searches"] for finding in search["findings"]]


class GuidedSweep(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="odradek-test-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, fault, **changes):
        (self.folder / "s.json").write_text(json.dumps(scenario(fault, **changes)))

    def call(self, code, command, **env):
        arguments = shlex.split(command.removeprefix("odradek "))
        return odradek(*arguments, cwd=self.folder, env=env, code=code)

    def result(self, code, command):
        return json.loads(self.call(code, command + " --format json").stdout)

    def search(self, code, options="", runs=30, seeds=1, jobs=1):
        size = f"--runs {runs} --seeds {seeds} --jobs {jobs}"
        return self.result(code, f"sweep s.json --strategy guided {size} {options}")

    def replay(self, failure):
        return self.result(1, failure["repeat"])["variants"][0]["runs"][0]

    def assert_inconclusive(self, notice):
        notices = self.search(2, runs=5)["variants"][0]["notices"]
        self.assertIn(notice, [each["name"] for each in notices])

    def test_a_pass_counts_all_searches_and_runs(self):
        self.write(HARMLESS)
        result = self.search(0, "--check-determinism 100%", runs=10, seeds=2)
        totals = result["searchTotals"]
        self.assertEqual((result["runs"], totals["runs"], totals["failedRuns"]), (2, 20, 0))
        self.assertGreater(totals["states"], 0)
        self.assertEqual(os.listdir(self.folder), ["s.json"])
        self.assertEqual(self.result(0, result["repeat"]), result)

    def test_every_output_has_commands_that_reproduce_the_finding(self):
        self.write(LOSSY)
        formats = ("json", "junit", "tap", "csv", "html", "markdown")
        reports = " ".join(f"--report {name}={name}" for name in formats)
        command = f"sweep s.json --strategy guided --jobs 1 --out 'my out' {reports}"
        done = self.call(1, command, GITHUB_ACTIONS="true")
        result = json.loads((self.folder / "json").read_text())
        self.assertEqual(result["searchTotals"]["failedRuns"], 1)
        finding = findings(result)[0]
        self.assertEqual(self.replay(result)["digest"], finding["digest"])
        for name in formats:
            self.assertIn(finding["file"], (self.folder / name).read_text(), name)
        ElementTree.parse(self.folder / "junit")
        self.assertIn("%0Arepeat: " + finding["repeat"], done.stderr)
        lines = dict(line.strip().partition(": ")[::2] for line in done.stdout.splitlines())
        self.assertIn("cause", lines)
        self.call(1, lines["repeat"])
        self.call(0, lines["explain"] + " --jobs 1")
        self.call(0, lines["shrink"] + " --as-it-was")

    def test_saving_never_overwrites_a_file_or_hides_the_failure(self):
        self.write(LOSSY)
        first = self.search(1)
        self.assertEqual(self.search(1), first)
        edited = self.folder / findings(first)[0]["file"]
        edited.write_text("mine")
        self.call(1, self.search(1)["repeat"])
        self.assertEqual(edited.read_text(), "mine")
        self.call(0, "sweep . --plan")

        edited.parent.rename(self.folder / "moved")
        edited.parent.write_text("not a folder")
        unsaved = self.search(1, """--set '/tags=[["a","b"]]'""")
        self.assertEqual(findings(unsaved)[0]["file"], "")
        self.assertEqual(self.result(1, unsaved["repeat"])["planned"], 1)

    def test_jobs_and_shards_do_not_change_the_result(self):
        self.write(LOSSY)
        for mode in ("", "--keep-going"):
            options = f"{mode} --set /workloads/shop/config/acks=[1,all]"
            whole = self.search(1, options, seeds=2, jobs=2)
            for shard in (1, 2):
                self.search(1, f"{options} --shard {shard}/2 --out {shard}", seeds=2)
            self.assertEqual(self.result(1, "merge 2 1"), whole)

    def test_keep_going_finishes_a_search_that_stopped_at_a_failure(self):
        self.write(LOSSY)
        stopped = self.search(1, "--out out")
        self.assertEqual(self.result(1, "sweep --out out"), stopped)
        result = self.result(1, "sweep --out out --keep-going")
        self.assertEqual(result["searchTotals"]["runs"], 30)
        steps = {each["name"]: each["steps"] for each in findings(result)}
        self.assertEqual(len(steps), len(findings(result)))
        for each in findings(stopped):
            self.assertLessEqual(steps[each["name"]], each["steps"])
        for each in findings(result):
            violations = self.replay(each)["violations"]
            self.assertIn(each["name"], [violation["name"] for violation in violations])

    def test_a_search_that_is_cut_short_is_incomplete(self):
        self.write(HARMLESS, expect={"require": [{"violation": "duplicate", "in": "some-seed"}]})
        self.assertEqual(self.search(2, "--time-budget 500ms --out out", runs=10**6)["runs"], 0)
        self.assertIn("1 search is missing", self.call(2, "merge out").stderr)
        self.assertEqual(self.result(2, "sweep --out out --time-budget 1ms")["runs"], 0)

    def test_a_search_that_is_cut_short_keeps_its_findings(self):
        self.write(LOSSY)
        result = self.search(1, "--keep-going --time-budget 4s --out out", runs=10**6)
        self.call(1, result["repeat"])
        resumed = self.call(1, "sweep --out out --time-budget 1ms --format csv")
        [row] = csv.DictReader(resumed.stdout.splitlines())
        self.assertEqual((row["cutShort"], row["repeat"]), ("true", result["repeat"]))

    def test_a_search_that_could_not_test_the_scenario_is_inconclusive(self):
        self.write(HARMLESS, run={"kafka": "4.4", "seed": 1, "duration": "10s", "maxEvents": 200})
        self.assert_inconclusive("search-run-unfinished")
        self.assert_inconclusive("search-tested-nothing")
        self.write(
            HARMLESS,
            topics={
                "orders": {
                    "partitions": 1,
                    "replicationFactor": 1,
                    "config": {"max.message.bytes": 20},
                }
            },
        )
        self.assert_inconclusive("nothing-acknowledged")

    def test_sometimes_and_require_span_the_runs_of_a_search(self):
        sometimes = [{"name": "election", "when": {"event": "LeaderElected"}}]
        allow = [
            {"violation": name, "because": "RF 1"} for name in ("inconsistent-offsets", "unseen")
        ]
        for where in ("every-seed", "some-seed"):
            require = [{"violation": "lost-write", "topic": "orders", "in": where}]
            self.write(LOSSY, expect={"require": require, "allow": allow, "sometimes": sometimes})
            self.search(0)
            self.write(HARMLESS, expect={"require": require})
            self.call(1, self.search(1, runs=5)["repeat"])
        self.write(HARMLESS, expect={"sometimes": sometimes})
        self.assertEqual(self.search(2, runs=10)["findings"][0]["name"], "election")

    def test_conflicting_options_and_folders_are_rejected(self):
        self.write(HARMLESS)
        self.call(0, "sweep s.json --plan --out random")
        self.call(0, "sweep s.json --plan --out guided --strategy guided --runs 7")
        for code, command, message in (
            (64, "sweep s.json --runs 5", "needs --strategy guided"),
            (64, "sweep s.json --strategy guide", "guided"),
            (64, "sweep s.json --strategy guided --runs 1", "from 2 to"),
            (64, "sweep --out guided --runs 8", "--runs 7, not --strategy guided --runs 8"),
            (64, "sweep --out random --strategy guided", "--strategy random, not"),
            (74, "merge random guided", "--runs 7, not --strategy random"),
            (74, "sweep s.json --out guided", "--runs 7, not --strategy random"),
        ):
            self.assertIn(message, self.call(code, command).stderr)
        self.write(HARMLESS, workloads={"app": {"type": "external"}})
        self.assertIn("external workload", self.call(65, "sweep s.json --strategy guided").stderr)


if __name__ == "__main__":
    main()
