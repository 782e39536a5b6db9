"""Many runs in many processes, their results on disk, and the shards of a sweep put together."""

import csv
import filecmp
import io
import json
import os
import re
import resource
import shlex
import shutil
import signal
import subprocess
import tempfile
import xml.etree.ElementTree

from harness import HERE, PROGRAM, Case, main, start


def differences(left, right):
    """Every path below the two folders that is not in both, or not equal."""
    found = []

    def compare(pair, where):
        found.extend(os.path.join(where, name) for name in pair.left_only + pair.right_only)
        _, unequal, odd = filecmp.cmpfiles(pair.left, pair.right, pair.common_files, shallow=False)
        found.extend(os.path.join(where, name) for name in unequal + odd)
        for name, below in pair.subdirs.items():
            compare(below, os.path.join(where, name))

    compare(filecmp.dircmp(left, right), "")
    return found


class SweepCase(Case):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="odradek-test-")
        self.addCleanup(shutil.rmtree, self.folder)

    def path(self, *parts):
        return os.path.join(self.folder, *parts)

    def lines(self, *parts):
        with open(self.path(*parts), encoding="utf-8") as file:
            return [json.loads(line) for line in file]


class Equal(SweepCase):
    """One machine or many, one process or many, in one go or with interruptions."""

    def same_everywhere(self, code, *arguments):
        one = self.exits(code, "sweep", *arguments, "--jobs", "1", "--out", self.path("one"))
        two = self.exits(code, "sweep", *arguments, "--jobs", "3", "--out", self.path("two"))
        shards = [self.path(f"shard-{number}") for number in range(1, 5)]
        for number, shard in enumerate(shards, 1):
            start("sweep", *arguments, "--shard", f"{number}/4", "--out", shard).communicate()
        merged = self.exits(code, "merge", *reversed(shards), "--out", self.path("merged"))
        for other, folder in ((two, "two"), (merged, "merged")):
            self.assertEqual(other.stdout, one.stdout)
            self.assertEqual(differences(self.path("one"), self.path(folder)), [])
        return one

    def test_processes_and_shards_do_not_show(self):
        done = self.same_everywhere(1, "lossy.json", "variants.json", "never-reached.json",
                                    "--seeds", "1..9", "--keep-going")
        self.assertIn("a hundred elections", done.stdout)
        runs = self.lines("one", "runs.ndjson")
        self.assertEqual([run["run"] for run in runs], list(range(6 * 9)))
        # A story is kept of what failed, and of nothing else.
        failed = [run["seed"] for run in runs if run["outcome"] == "violated"]
        self.assertTrue(failed)
        self.assertEqual(sorted(os.listdir(self.path("one", "lossy", "-"))), sorted(failed))
        self.assertIn("story.txt", os.listdir(self.path("one", "lossy", "-", failed[0])))
        self.assertEqual({name for name in os.listdir(self.path("one")) if "." not in name},
                         {"lossy"})

    def test_the_first_failure_ends_a_sweep_at_the_same_run_everywhere(self):
        self.same_everywhere(1, "lossy.json", "quiet.json", "--seeds", "1..40")
        runs = self.lines("one", "runs.ndjson")
        failed = [run["seed"] for run in runs if run["outcome"] == "violated"]
        self.assertEqual(len(failed), 1)
        self.assertLess(len(runs), 80)
        self.assertEqual(sum(int(run["seed"]) > int(failed[0]) for run in runs), 0)

    def test_seeds_are_chosen_one_by_one_and_in_ranges(self):
        done = self.same_everywhere(1, "lossy.json", "variants.json", "--keep-going",
                                    "--seeds", "9,2,5,11..13,12")
        self.assertIn("seeds 2,5,9,11..13", done.stdout)
        seeds = [run["seed"] for run in self.lines("one", "runs.ndjson")]
        self.assertEqual(seeds, ["2", "5", "9", "11", "12", "13"] * 5)
        repeat = json.loads(open(self.path("one", "sweep.json"), encoding="utf-8").read())
        self.assertIn("--seeds 2,5,9,11..13", repeat["command"])
        # What a folder says is enough to go on, and `run` takes the same.
        os.remove(self.path("one", "runs.ndjson"))
        self.exits(1, "sweep", "--out", self.path("one"))
        self.assertEqual(differences(self.path("one"), self.path("two")), [])
        runs = json.loads(self.exits(1, "run", "lossy.json", "--seeds", "9,2,5,11..13",
                                     "--format", "json").stdout)["variants"][0]["runs"]
        self.assertEqual([run["seed"] for run in runs], ["2", "5", "9", "11", "12", "13"])

    def test_shards_are_equal_parts_of_every_variant(self):
        """Whatever the number of variants has in common with that of the shards."""
        for shards in (2, 3, 4, 8):
            for number in range(1, shards + 1):
                folder = self.path(f"{number}-of-{shards}")
                self.exits(0, "sweep", "variants.json", "--seeds", "1..16", "--plan",
                           "--shard", f"{number}/{shards}", "--out", folder)
                done = self.exits(0, "sweep", "variants.json", "--seeds", "1..16", "--plan",
                                  "--shard", f"{number}/{shards}")
                counts = list(map(int, re.findall(r"seeds 1\.\.16  (\d+) run", done.stdout)))
                self.assertEqual(len(counts), 4, done.stdout)
                self.assertTrue(all(abs(count - 16 / shards) < 1 for count in counts), done.stdout)

    def test_shards_of_an_earlier_release_are_put_together_and_never_mixed(self):
        arguments = ("sweep", "variants.json", "--seeds", "1..4", "--out")
        for number in (1, 2):
            self.exits(0, *arguments, self.path(str(number)), "--shard", f"{number}/2")
        # As if it had been begun when shards were dealt out in another way.
        plan = self.path("1", "sweep.json")
        with open(plan, encoding="utf-8") as file:
            text = file.read()
        with open(plan, "w", encoding="utf-8") as file:
            file.write(text.replace('  "dealt": "evenly",\n', ""))
        self.assertIn("is not a shard of the sweep in",
                      self.exits(74, "merge", self.path("1"), self.path("2")).stderr)
        done = self.exits(74, *arguments, self.path("1"), "--shard", "1/2")
        self.assertIn("assigned runs to shards differently", done.stderr)

    def test_results_of_an_older_sweep_are_never_taken_for_new_ones(self):
        old, new = (("sweep", "quiet.json", "--seeds", seeds) for seeds in ("1..4", "5..8"))
        shards = [self.path(number) for number in "12"]
        for number, shard in enumerate(shards, 1):
            self.exits(0, *old, "--shard", f"{number}/2", "--out", shard)
        self.exits(0, "merge", *shards)
        # A nightly job that does not look at the exit codes of its shards.
        refused = self.exits(74, *new, "--shard", "1/2", "--out", shards[0])
        self.assertIn("overwrite it with --replace", refused.stderr)
        self.assertIn("was not allowed to overwrite them: odradek sweep quiet.json --seeds 5..8",
                      self.exits(74, "merge", *shards).stderr)
        # Nor where the new one makes no sense.
        self.exits(0, *old, "--shard", "1/2", "--out", shards[0])
        self.exits(0, "merge", *shards)
        self.exits(65, "sweep", "misspelt.json", "--shard", "2/2", "--out", shards[1])
        self.assertIn("odradek sweep misspelt.json", self.exits(74, "merge", *shards).stderr)
        self.exits(0, *old, "--shard", "2/2", "--out", shards[1])
        # Nor where no shard was ever begun: what is to be run was written down before.
        self.exits(0, *old, "--shard", "1/2", "--out", shards[0])
        self.exits(0, *new, "--plan", "--out", self.path("all"))
        self.assertIn("contains a different sweep",
                      self.exits(74, "merge", *shards, "--out", self.path("all")).stderr)
        for number, shard in enumerate(shards, 1):
            self.exits(0, *new, "--replace", "--shard", f"{number}/2", "--out", shard)
        self.assertEqual(self.exits(0, "merge", *shards, "--out", self.path("all")).stdout,
                         self.exits(0, *new, "--out", self.path("one")).stdout)
        self.assertEqual(differences(self.path("one"), self.path("all")), [])

    def test_what_replaces_a_sweep_leaves_nothing_of_it(self):
        self.exits(1, "sweep", "lossy.json", "--seeds", "1..12", "--out", self.path("one"))
        self.assertIn("lossy", os.listdir(self.path("one")))
        with open(self.path("one", "mine.txt"), "w", encoding="utf-8") as file:
            file.write("What is not of a sweep stays.")
        arguments = ("sweep", "quiet.json", "--out")
        self.exits(0, *arguments, self.path("one"), "--replace")
        self.exits(0, *arguments, self.path("two"))
        self.assertEqual(differences(self.path("one"), self.path("two")), ["mine.txt"])

    def test_an_interruption_loses_nothing(self):
        arguments = ("sweep", "lossy.json", "variants.json", "--seeds", "40", "--keep-going")
        whole = self.exits(1, *arguments, "--out", self.path("whole"))
        for how in (signal.SIGKILL, signal.SIGINT):
            folder = self.path(how.name)
            runs = os.path.join(folder, "runs.ndjson")
            process = start(*arguments, "--out", folder)
            while process.poll() is None:
                if os.path.exists(runs) and os.path.getsize(runs) > 15_000:
                    process.send_signal(how)
                    break
            process.communicate()
            self.assertNotEqual(process.returncode, 1, "it had ended before it was interrupted")
            with open(runs, "a", encoding="utf-8") as file:
                file.write('{"run":199,"seed":"40","outc')
            # The first time as it was begun, the second time by what the folder says.
            again = arguments if how == signal.SIGKILL else ("sweep",)
            resumed = self.exits(1, *again, "--out", folder)
            self.assertRegex(resumed.stderr, r"\d+ runs were already complete")
            self.assertEqual(resumed.stdout, whole.stdout)
            self.assertEqual(differences(self.path("whole"), folder), [])

    def test_two_sweeps_do_not_write_into_one_folder(self):
        arguments = ("sweep", "quiet.json", "--seeds", "1000000", "--out", self.path("one"))
        process = start(*arguments)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        runs = self.path("one", "runs.ndjson")
        while process.poll() is None and not (os.path.exists(runs) and os.path.getsize(runs)):
            pass
        self.assertIn("is in use by another sweep", self.exits(74, *arguments).stderr)

    def test_a_shard_that_is_missing_or_not_complete_is_named(self):
        arguments = ("sweep", "quiet.json", "--seeds", "1..12", "--out")
        for number in (1, 3):
            self.exits(0, *arguments, self.path(str(number)), "--shard", f"{number}/3")
        with open(self.path("3", "runs.ndjson"), "r+", encoding="utf-8") as file:
            file.truncate(file.read().index("\n") + 10)
        # A machine that was lost has no folder.
        done = self.exits(2, "merge", *map(self.path, "123"), "--out", self.path("all"))
        self.assertIn("shard 2 of 3 is missing (4 runs)", done.stderr)
        self.assertIn("shard 3 of 3 is incomplete: 3 runs are missing", done.stderr)
        # What is there is whole enough to go on with.
        self.exits(0, "sweep", "--out", self.path("all"))
        self.exits(0, *arguments, self.path("one"))
        self.assertEqual(differences(self.path("one"), self.path("all")), [])
        self.exits(0, "sweep", "quiet.json", "--seeds", "2..13", "--shard", "2/3", "--out",
                   self.path("2"))
        done = self.exits(74, "merge", self.path("1"), self.path("2"))
        self.assertIn("is not a shard of the sweep in", done.stderr)


class Findings(SweepCase):
    def test_a_process_that_is_killed_is_a_finding_with_its_seed(self):
        if not os.path.exists("/proc/self/task"):
            self.skipTest("the system does not tell who is whose child")
        arguments = ("quiet.json", "--seeds", "7..7", "--set", "/run/duration=90000s")
        process = start("sweep", *arguments, "--jobs", "1")
        children = f"/proc/{process.pid}/task/{process.pid}/children"
        child = []
        while not child and process.poll() is None:
            with open(children, encoding="utf-8") as file:
                child = file.read().split()
        os.kill(int(child[0]), signal.SIGSEGV)
        out, err = process.communicate()
        self.assertEqual(process.returncode, 70, out + err)
        self.assertIn("quiet, seed 7: internal error: the worker process was killed by SIGSEGV",
                      out)
        self.assertTrue(err.endswith("repeat: odradek run quiet.json --seed 7 "
                                     "--set /run/duration=90000s\n"), err)

    def test_a_run_that_takes_too_long_is_ended(self):
        done = self.exits(70, "sweep", "quiet.json", "--set", "/run/duration=90000s",
                          "--run-limit", "1s")
        self.assertIn("exceeded the limit of 1 s of CPU time", done.stdout)

    def test_a_failure_is_repeated_by_the_line_that_is_printed(self):
        done = self.exits(1, "sweep", "lossy.json", "--seeds", "1..40", "--format", "json",
                          "--set", "/workloads/payments/config/acks=[all,1]")
        result = json.loads(done.stdout)
        failure = result["failures"][0]
        self.assertEqual(failure["variant"], "acks=1")
        repeat = done.stderr.splitlines()[-1].removeprefix("repeat: ")
        self.assertEqual(repeat, failure["repeat"])
        again = self.exits(1, *shlex.split(repeat)[1:], "--format", "json")
        run = json.loads(again.stdout)["variants"][0]["runs"][0]
        self.assertEqual(run["digest"], failure["digest"])

    def test_a_time_budget_ends_a_sweep_and_what_was_not_tried_has_not_passed(self):
        done = self.exits(2, "sweep", "quiet.json", "--seeds", "1000000", "--time-budget", "300ms")
        self.assertRegex(done.stdout, r"\d+ of 1000000 runs did not run, so the sweep cannot pass")
        self.assertRegex(done.stdout, r"INCONCLUSIVE  \d+ runs? of 1000000  0 violated")
        self.assertRegex(done.stderr, r"the time budget of 300ms expired after \d+ of 1000000 runs")
        # What it was enough for has passed.
        self.exits(0, "sweep", "quiet.json", "--seeds", "2", "--time-budget", "1h")


class ThisMachine(SweepCase):
    """What is wrong with it is said as that, and the verdict all the same."""

    def exits_within(self, code, limit, size, *arguments):
        def confine():
            resource.setrlimit(limit, (size, size))
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)

        return self.exits(code, *arguments, preexec_fn=confine)

    def test_a_file_that_cannot_be_written_does_not_hide_the_verdict(self):
        done = self.exits_within(1, resource.RLIMIT_FSIZE, 20_000, "run", "lossy.json", "--seed",
                                 "5", "--out", self.path("run"))
        self.assertIn("VIOLATED", done.stdout)
        self.assertIn("the files of the run are incomplete", done.stderr)
        many = ("sweep", "quiet.json", "--seeds", "60", "--out")
        self.exits(0, *many, self.path("plan"), "--plan")
        room = os.path.getsize(self.path("plan", "sweep.json")) + 1000
        done = self.exits_within(74, resource.RLIMIT_FSIZE, room, *many, self.path("sweep"))
        self.assertIn("FILES INCOMPLETE  60 runs  0 violated", done.stdout)

    def test_a_path_is_tried_before_the_work(self):
        nowhere = self.path("nowhere", "file")
        for arguments in (("sweep", "quiet.json", "--seeds", "1000000", "--report",
                           f"junit={nowhere}"),
                          ("shrink", "flawed-under-chaos.json", "-o", nowhere),
                          ("shrink", "flawed-under-chaos.json", "--doctest", nowhere)):
            done = self.exits(74, *arguments)
            self.assertIn("cannot be written: No such file or directory", done.stderr)
            self.assertLess(len(done.stderr.splitlines()), 3)

    def test_too_little_memory_is_no_bug_of_ours(self):
        for verb in ("run", "sweep"):
            done = self.exits_within(71, resource.RLIMIT_AS, 150 << 20, verb, "quiet.json", "--set",
                                     "/topics/orders/partitions=9999", "--jobs", "1")
            self.assertIn("out of memory", done.stdout + done.stderr)
            self.assertNotIn("bug", done.stdout + done.stderr)


class Tables(SweepCase):
    """What variants came to, side by side."""

    SLOW = ("sweep", "lossy.json", "--set", "/network/links/0/is/latency=[\"1ms\",\"200ms\"]",
            "--set", "/workloads/payments/config/acks=all", "--seeds", "1..2")

    def test_a_sweep_begins_with_its_variants_and_marks_the_best_and_the_worst(self):
        text = self.exits(0, *self.SLOW, "-v").stdout
        table = text[: text.index("  2 ok")].splitlines()
        quick, slow = ("".join(line for line in table if line.startswith(f"  latency={latency}"))
                       for latency in ("1ms", "200ms"))
        self.assertRegex(quick, r"\d\+")
        self.assertRegex(slow, r"\d-")
        self.assertIn("same in all rows", text)
        for line in table:
            self.assertLessEqual(len(line), 80, line)

    def test_programs_get_the_same_table_in_plain_numbers(self):
        rows = list(csv.DictReader(io.StringIO(
            self.exits(0, *self.SLOW, "--format", "variants").stdout)))
        self.assertEqual([row["runs"] for row in rows], ["2", "2"])
        self.assertGreater(int(rows[1]["latencyP50Us"]), int(rows[0]["latencyP50Us"]) + 150_000)
        self.assertGreater(int(rows[0]["leaderlessUs"]), 1_000_000)  # Its leader dies.
        told = json.loads(self.exits(0, *self.SLOW, "--format", "json").stdout)["table"]
        self.assertEqual([{name: str(value) for name, value in row.items()} for row in told],
                         [{name: value for name, value in row.items() if value} for row in rows])


class Forms(SweepCase):
    def test_every_form_tells_the_same_failures(self):
        forms = ("json", "csv", "junit", "tap", "markdown")
        arguments = ["sweep", "lossy.json", "never-reached.json", "--seeds", "1..12",
                     "--keep-going"]
        for form in forms:
            arguments += ["--report", f"{form}={self.path(form)}"]
        summary = self.path("summary")
        done = self.exits(1, *arguments,
                          env={"GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": summary})
        texts = {}
        for form in forms:
            with open(self.path(form), encoding="utf-8") as file:
                texts[form] = file.read()
        failures = json.loads(texts["json"])["failures"]
        seeds = {failure["seed"] for failure in failures}
        self.assertTrue(seeds)

        rows = list(csv.DictReader(texts["csv"].splitlines()))
        self.assertEqual(len(rows), 24)
        self.assertEqual({row["seed"] for row in rows if row["outcome"] == "violated"}, seeds)

        suites = xml.etree.ElementTree.fromstring(texts["junit"])
        failed = [case for case in suites.iter("testcase") if case.find("failure") is not None]
        self.assertEqual(int(suites.get("failures")), len(failed))
        self.assertLessEqual({f"seed {seed}" for seed in seeds},
                             {case.get("name") for case in failed})
        skipped = [case.get("name") for case in suites.iter("testcase")
                   if case.find("skipped") is not None]
        self.assertIn("sometimes, a hundred elections", skipped)

        plan = int(re.search(r"^1\.\.(\d+)$", texts["tap"], re.MULTILINE)[1])
        points = re.findall(r"^(not )?ok (\d+) - ", texts["tap"], re.MULTILINE)
        self.assertEqual([int(number) for _, number in points], list(range(1, plan + 1)))
        self.assertEqual(sum(bad != "" for bad, _ in points), len(failed))

        with open(summary, encoding="utf-8") as file:
            self.assertEqual(file.read(), texts["markdown"])
        annotations = re.findall(r"^::error file=lossy\.json,title=lossy%2C seed (\d+)::",
                                 done.stderr, re.MULTILINE)
        self.assertEqual(set(annotations), seeds)
        self.assertIn("<details open><summary>Failures", texts["markdown"])

    def test_the_markdown_of_a_passing_sweep_announces_no_failures(self):
        allow = json.dumps([{"cause": "unclean-election", "because": "accepted risk"}])
        text = self.exits(0, "sweep", "first-failure", "--seeds", "2", "--format", "markdown",
                          "--set", f'/expect={{"allow": {allow}}}').stdout
        self.assertIn("<details><summary>Notices</summary>", text)
        self.assertNotIn("Failures", text)

    # Of elements, what the schema of Jenkins' xUnit plugin knows.
    ATTRIBUTES = {
        "testsuites": {"name", "time", "tests", "failures", "errors"},
        "testsuite": {"name", "time", "tests", "failures", "errors", "skipped"},
        "testcase": {"name", "time", "classname"},
        "failure": {"type", "message"},
        "skipped": {"type", "message"},
        "system-out": set(),
    }

    def test_junit_is_what_jenkins_and_gitlab_take(self):
        done = self.exits(1, "sweep", "lossy.json", "variants.json", "--seeds", "1..12",
                          "--keep-going", "--format", "junit")
        suites = xml.etree.ElementTree.fromstring(done.stdout)
        for element in suites.iter():
            self.assertLessEqual(set(element.attrib), self.ATTRIBUTES[element.tag])
        for suite in suites:
            cases = {case.get("name"): case for case in suite}
            # GitLab ignores the second of two with one name.
            self.assertEqual(len(cases), len(suite))
            failed = {name for name, case in cases.items() if case.find("failure") is not None}
            # Who has red seeds has no green case for all of them.
            self.assertEqual("seeds 1..12" in failed,
                             any(name.startswith("seed ") for name in failed))
            times = [float(case.get("time")) for case in suite]
            self.assertGreater(sum(times), 0)
            self.assertAlmostEqual(sum(times), float(suite.get("time")), 2)
        self.assertEqual(len([case for case in suites.iter("testcase")
                              if case.find("failure") is not None]), int(suites.get("failures")))

    def test_what_was_not_run_is_no_green_case(self):
        done = self.exits(2, "sweep", "quiet.json", "--seeds", "100000", "--time-budget", "300ms",
                          "--format", "junit")
        cases = {case.get("name"): case
                 for case in xml.etree.ElementTree.fromstring(done.stdout).iter("testcase")}
        self.assertIn("not run", cases["seeds 7..100006"].find("skipped").get("message"))

    def test_names_that_somebody_gave_are_text_in_every_form(self):
        with open(os.path.join(HERE, "odd-names.json"), encoding="utf-8") as file:
            names = json.load(file)["sweep"]["/workloads/shop/config/client.id"]
        texts = {}
        for form in ("text", "json", "csv", "junit", "tap", "markdown"):
            texts[form] = self.exits(1, "sweep", "odd-names.json", "--keep-going", "-v", "--format",
                                     form).stdout
            # Those that end a line, colour a terminal or turn the direction of writing.
            self.assertIsNone(re.search("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u202e]",
                                        "" if form in ("json", "csv") else texts[form]), form)
        self.assertEqual(len(re.findall(r"^  odd, client\.id=.*  1 VIOLATED", texts["text"],
                                        re.MULTILINE)), len(names))
        told = json.loads(texts["json"])
        titles = [variant["variant"] for variant in told["variants"]]
        self.assertEqual(titles[3], "client.id=<b>&amp;\"")
        self.assertEqual(len(set(titles)), len(names))
        rows = list(csv.DictReader(io.StringIO(texts["csv"], newline="")))
        self.assertEqual([row["variant"] for row in rows], titles)
        self.assertEqual(len(xml.etree.ElementTree.fromstring(texts["junit"])), len(names))
        for line in texts["tap"].splitlines()[2:]:
            self.assertRegex(line, r"^((not )?ok \d+ - |  (---|\.\.\.|message: |repeat: ))")
        self.assertNotIn("not ok", "\n".join(re.findall(".*[^\\\\]# SKIP.*", texts["tap"])))
        table, details = texts["markdown"].split("\n<details open>")
        _, verdicts, comparison = table.rstrip().split("\n\n")
        for part in (verdicts, comparison):
            self.assertEqual(len(part.splitlines()), 2 + len(names))
            self.assertTrue(all(line.startswith("| ") for line in part.splitlines()[2:]))
        self.assertTrue(details.endswith("\n````\n\n</details>\n"), details[-200:])
        # And each can be named again, in one line.
        for failure in told["failures"]:
            self.assertEqual(len(failure["repeat"].splitlines()), 1)
            again = subprocess.run(
                ["bash", "-c", failure["repeat"].replace("odradek", shlex.quote(PROGRAM), 1)],
                cwd=HERE, text=True, capture_output=True, check=False)
            self.assertEqual(again.returncode, 1, again.stderr)

    def test_what_makes_no_sense_is_said_before_anything_is_run(self):
        os.mkdir(self.path("other"))
        with open(self.path("other", "file"), "w", encoding="utf-8"):
            pass
        for code, arguments, said in (
            (64, ("sweep",), "sweep needs a scenario file"),
            (64, ("sweep", "quiet.json", "--shard", "5/4"), "shard 5 of 4 is out of range"),
            (64, ("sweep", "quiet.json", "--shard", "5"), "3/8 is the third of eight"),
            (64, ("sweep", "quiet.json", "--report", "junit"), "--report junit=sweep.xml"),
            (64, ("sweep", "quiet.json", "--format", "junits"), 'did you mean "junit"?'),
            (64, ("sweep", "quiet.json", "quiet.json"), 'quiet.json contains "quiet" twice'),
            (64, ("merge",), "merge needs the shard folders"),
            (65, ("sweep", "quiet.json", "misspelt.json"), '"duration"'),
            (74, ("sweep", "quiet.json", "--out", self.path("other")), "not contain a sweep"),
            (74, ("merge", self.path("other")), "not contain a sweep"),
            (74, ("merge", self.path("nowhere")), "not contain a sweep"),
        ):
            with self.subTest(arguments=arguments):
                done = self.exits(code, *arguments)
                self.assertIn(said, done.stderr)
                self.assertEqual(done.stdout, "")

    def test_folders_and_the_gallery_are_named_in_one_word(self):
        os.mkdir(self.path("mine"))
        for name in ("quiet.json", "variants.json"):
            shutil.copy(os.path.join(HERE, name), self.path("mine"))
        done = self.exits(0, "sweep", self.path("mine"))
        self.assertIn("2 scenarios, 5 variants", done.stdout)
        # Nothing was run, so nothing is known.
        done = self.exits(2, "sweep", "directories", "--time-budget", "0s")
        self.assertRegex(done.stdout, r"^sweep  \d scenarios, ")
        self.assertIn("INCONCLUSIVE  0 runs of ", done.stdout)


if __name__ == "__main__":
    main()
