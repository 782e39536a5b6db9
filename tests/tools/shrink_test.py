"""From a run that fails to the smallest scenario that fails in the same way."""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile

from harness import HERE, ROOT, Case, main, odradek

FLAWED = "flawed-under-chaos.json"
# Some of what was acknowledged is lost, and that is expected.
EXPECTED = '[{"violation":"lost-write"},{"violation":"inconsistent-offsets"}]'
LOSSY = ("lossy.json", "--seed", "5", "--set", f'/expect={{"require":{EXPECTED}}}')


class Shrunk(Case):
    """With what came of one scenario in which chaos finds a flaw."""

    @classmethod
    def setUpClass(cls):
        cls.temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.temporary.cleanup)
        cls.file = os.path.join(cls.temporary.name, "forgotten-epoch.json")
        cls.test = os.path.join(cls.temporary.name, "forgotten_epoch_test.cpp")
        done = cls.shrink("--jobs", "2", "-o", cls.file, "--doctest", cls.test)
        assert done.returncode == 0, done.stderr
        cls.told = json.loads(done.stdout)

    @staticmethod
    def shrink(*arguments):
        return odradek("shrink", FLAWED, "--seed", "2", "-q", "--format", "json", *arguments)

    def test_what_is_left_is_small_and_says_nothing_of_chance(self):
        before, after = self.told["before"], self.told["after"]
        self.assertGreater(before["steps"], 4)
        self.assertLessEqual(after["steps"], 2)
        self.assertEqual(after["partitions"], 1)
        self.assertLess(after["brokers"], before["brokers"])
        self.assertLess(after["durationNs"], before["durationNs"])
        with open(self.file, encoding="utf-8") as file:
            text = file.read()
        self.assertLessEqual(len(text.partition('"sometimes"')[0].splitlines()), 25, text)
        scenario = json.loads(text)
        self.assertEqual([one["when"]["event"] for one in scenario["expect"]["sometimes"]],
                         ["LogRecovered"])
        self.assertEqual(scenario["name"], "forgotten-epoch")
        self.assertEqual(scenario["protocol"], {"recover-epoch-zero": "off"})
        self.assertNotIn("chaos", scenario)
        self.assertEqual(scenario, self.told["scenario"])

    def test_it_fails_again_in_the_same_way_and_holds_without_the_flaw(self):
        name = self.told["violation"]["name"]
        run = self.loads(1, "run", self.file, "--format", "json")["variants"][0]["runs"][0]
        self.assertIn(name, [violation["name"] for violation in run["violations"]])
        self.exits(0, "run", self.file, "--set", "/protocol/recover-epoch-zero=on")

    def test_the_result_does_not_depend_on_how_many_run_at_a_time(self):
        file = os.path.join(self.temporary.name, "again", "forgotten-epoch.json")
        os.mkdir(os.path.dirname(file))
        self.assertEqual(json.loads(self.shrink("--jobs", "1", "-o", file).stdout), self.told)

    def test_the_test_in_cpp_compiles_against_the_library(self):
        with open(self.test, encoding="utf-8") as file:
            self.assertIn(f'{self.told["scenario"]["name"]}.json', file.read())
        compiler = shlex.split(os.environ.get("CXX", "c++"))
        if not shutil.which(compiler[0]):
            self.skipTest("there is no compiler")
        done = subprocess.run(
            [*compiler, "-std=c++23", "-fsyntax-only", "-Itools/library", self.test],
            cwd=ROOT, capture_output=True, text=True, check=False,
        )
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_run_is_written_out_without_chance_and_is_the_same_run(self):
        file = os.path.join(self.temporary.name, "written-out.json")
        self.exits(0, "shrink", FLAWED, "--seed", "2", "--as-it-was", "-o", file)
        was, written = (
            self.loads(1, "run", name, "--seed", "2", "--format", "json")["variants"][0]["runs"][0]
            for name in (FLAWED, file)
        )
        for what in ("clients", "partitions"):
            self.assertEqual(was[what], written[what])
        with open(file, encoding="utf-8") as text:
            self.assertNotIn("dist", text.read())


class Reasons(Case):
    """What a scenario itself has set is missed for many reasons; one of them is what was found."""

    def keeps(self, file, verb):
        told = self.loads(0, "shrink", file, "-q", "--format", "json")
        scenario = told["scenario"]
        self.assertEqual([step["do"] for step in scenario["timeline"]], [verb])
        self.assertEqual(list(scenario["topics"]), ["orders"])
        with tempfile.NamedTemporaryFile("w", suffix=".json", encoding="utf-8") as small:
            json.dump(scenario, small)
            small.flush()
            self.exits(1, "run", small.name)
            self.exits(0, "run", small.name, "--set", "/timeline=[]")
        return scenario, told["violation"]

    def test_a_bound_is_missed_because_the_same_kind_of_thing_was_done(self):
        scenario, violation = self.keeps("slow-failover.json", "crash")
        # Somebody has to take over, and that takes the time; it is not one broker that is away.
        self.assertEqual(scenario["cluster"]["brokers"]["count"], 3)
        seconds = float(re.search(r"measured ([0-9.]+) s", violation["what"])[1])
        self.assertGreater(seconds, 4)

    def test_work_is_repeated_because_of_who_was_killed(self):
        self.keeps("repeated-work.json", "kill-client")


class Asked(Case):
    def test_what_the_scenario_expects_is_shrunk_when_it_is_named(self):
        self.assertIn("no failure", self.exits(2, "shrink", *LOSSY).stderr)
        told = self.loads(0, "shrink", *LOSSY, "--violation", "lost-write", "--format", "json")
        self.assertEqual(told["after"]["steps"], 1)

    def test_an_exhibit_is_about_its_flaw_though_its_scenario_expects_it(self):
        told = self.loads(0, "shrink", "--exhibit", "truncation-high-watermark", "--format", "json")
        self.assertEqual(told["scenario"]["protocol"], {"truncation": "high-watermark"})
        self.assertFalse(any("id" in step for step in told["scenario"]["timeline"]))

    def test_a_budget_that_is_too_short_is_told_and_what_was_found_until_then_is_kept(self):
        done = self.exits(0, "shrink", FLAWED, "--budget", "1ms", "--format", "json")
        self.assertIn("the time budget of 1ms expired", done.stderr)
        self.assertNotIn("chaos", json.loads(done.stdout)["scenario"])

    def test_what_cannot_be_shrunk_is_refused_with_what_would_be_right(self):
        for code, arguments, said in (
            (2, ("quiet.json",), "no failure in seed 7 of quiet.json"),
            (2, ("quiet.json",), "`odradek sweep` to find a failing seed"),
            (2, (*LOSSY, "--violation", "lost-wirte"), "no lost-wirte in seed 5 of lossy.json"),
            (2, (*LOSSY, "--violation", "lost-wirte"), '"lost-write"'),
            (64, (), "shrink needs a failing scenario"),
            (64, ("quiet.json", "lossy.json"), 'unexpected argument "lossy.json"'),
            (64, ("variants.json",), "choose one, as in --variant"),
            (64, ("quiet.json", "--budget", "soon"), "--time-budget"),
            (64, ("--exhibit", "no-such-thing"), "no-such-thing"),
            (65, ("misspelt.json",), "misspelt.json:"),
            (74, ("no/such/folder",), "no/such/folder"),
            (74, (HERE,), "has no run.json"),
            (74, (FLAWED, "--budget", "1ms", "-o", "no/such/folder/x.json"), "cannot be written"),
        ):
            with self.subTest(arguments):
                self.assertIn(said, self.exits(code, "shrink", *arguments).stderr)


if __name__ == "__main__":
    main()
