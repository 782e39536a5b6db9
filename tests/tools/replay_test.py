"""Runs that are repeated, compared and gone through."""

import json
import os
import pty
import re
import shutil
import signal
import tempfile

from harness import BUILD, HERE, PROGRAM, Case, main, odradek

CRASH = '{"do":"crash","target":"leader:orders-0","for":"2s"}'


class Saved(Case):
    """With the folder of one run of quiet.json."""

    @classmethod
    def setUpClass(cls):
        cls.temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.temporary.cleanup)
        done = odradek("run", "quiet.json", "--out", cls.temporary.name)
        assert done.returncode == 0, done.stderr
        cls.saved = os.path.join(cls.temporary.name, "quiet", "-", "7")
        cls.line = done.stderr.splitlines()[-1]

    def copy(self):
        """Of the folder, to be damaged."""
        folder = tempfile.mkdtemp(dir=self.temporary.name)
        shutil.rmtree(folder)
        shutil.copytree(self.saved, folder)
        return folder

    def changed(self, **values):
        folder = self.copy()
        path = os.path.join(folder, "run.json")
        with open(path, encoding="utf-8") as file:
            run = json.load(file)
        run.update(values)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(run, file)
        return folder


class Replay(Saved):
    def test_a_saved_run_repeats_and_gets_its_verdict(self):
        done = self.exits(0, "replay", self.saved, "-v")
        first = self.exits(0, "run", "quiet.json", "-v").stdout
        self.assertTrue(done.stdout.startswith(first))
        self.assertRegex(done.stdout.splitlines()[-1], r"^SAME  digest [0-9a-f]{32}, as saved by")

    def test_the_line_that_repeats_a_run_is_as_good_as_its_folder(self):
        self.assertTrue(self.line.startswith("repeat: odradek run "))
        result = self.loads(0, "replay", self.line, "--format", "json")
        with open(os.path.join(self.saved, "run.json"), encoding="utf-8") as file:
            digest = json.load(file)["digest"]
        self.assertEqual(result["variants"][0]["runs"][0]["digest"], digest)

    def test_another_digest_is_noticed_and_the_build_that_wrote_it_named(self):
        done = self.exits(3, "replay", self.changed(digest="0" * 32, build="an-old-one"))
        self.assertIn("differs from the saved run", done.stderr)
        self.assertIn("build an-old-one saved the run", done.stderr)

    def test_a_run_that_was_stopped_is_repeated_as_far_as_it_went(self):
        out = tempfile.mkdtemp(dir=self.temporary.name)
        self.exits(2, "run", "quiet.json", "--until", "3s", "--out", out)
        done = self.exits(2, "replay", os.path.join(out, "quiet", "latest"))
        self.assertIn("\nSAME  digest", done.stdout)

    def test_a_damaged_folder_is_refused_with_what_is_wrong_with_it(self):
        folder = self.copy()
        run = os.path.join(folder, "run.json")
        with open(run, "r+", encoding="utf-8") as file:
            file.truncate(40)
        said = self.exits(74, "replay", folder).stderr
        self.assertIn("run.json: is truncated after 40 bytes", said)
        os.remove(run)
        self.assertIn("has no run.json", self.exits(74, "replay", folder).stderr)
        folder = self.copy()
        os.remove(os.path.join(folder, "scenario.json"))
        self.assertIn("has no scenario.json", self.exits(74, "replay", folder).stderr)

    def test_who_names_another_folder_is_told_which_one_or_which_build_is_right(self):
        said = self.exits(74, "replay", self.temporary.name).stderr
        self.assertIn(f"run folders inside it, such as {self.saved}", said)
        later = self.changed(schema="odradek/run/2", version="9.1.0", build="a-later-one")
        said = self.exits(74, "replay", later).stderr
        self.assertIn("has the format odradek/run/2, but this build reads odradek/run/1", said)
        self.assertIn("odradek 9.1.0 (build a-later-one), which wrote it", said)

    def test_it_stops_at_a_moment_or_behind_an_event(self):
        stopped = self.exits(2, "replay", self.saved, "--until", "2s").stdout
        self.assertIn("stopped at 2.000000 s by --until", stopped)
        self.assertNotIn("SAME", stopped)
        done = self.exits(2, "replay", self.saved, "--event", "1000")
        self.assertIn("by --event", done.stdout)
        self.assertIn(f"odradek debug {self.saved} --event 1000\n", done.stderr)
        self.exits(64, "replay", self.saved, "--event", "999999999")

    def test_its_trace_has_the_filters_of_run(self):
        def trace(*words):
            return self.exits(0, *words).stdout.split("\n\n")[0]

        filters = ("--story", "--about", "broker-1", "--from", "0.1s", "--to", "2s")
        filtered = trace("replay", self.saved, *filters)
        self.assertEqual(filtered, trace("run", "quiet.json", *filters))
        self.assertNotEqual(filtered, trace("replay", self.saved, "--story"))
        self.exits(64, "replay", self.saved, "--story", "--about", "brokr-1")

    def test_something_else_happens_from_a_moment_on_and_the_two_are_compared(self):
        done = self.exits(0, "replay", self.saved, "--until", "2s", "--then", CRASH, "--story")
        story, rest = done.stdout.split("\n\n", 1)
        self.assertRegex(story, r"^ +2\.000000 s  world +crash leader:orders-0 = broker-\d")
        self.assertRegex(rest, r"\n  crashes +0 +1\n")
        outage = '{"do": "power-loss", "target": "brokers", "for": "1s"}'
        done = self.exits(1, "replay", self.saved, "--until", "3s", "--then", outage)
        self.assertRegex(done.stdout, r"\n  verdict +ok +violated\n")

    def test_a_branch_is_the_run_that_has_the_steps_in_its_timeline(self):
        steps = [{"do": "pause", "target": "broker:1", "for": "500ms", "id": "pause"},
                 {"after": "pause", "delay": "100ms", "do": "pause", "target": "broker:2",
                  "for": "300ms"}]
        branch = self.loads(
            0, "replay", self.saved, "--until", "2s", "--then", json.dumps(steps),
            "--format", "json",
        )
        steps[0]["at"] = "2s"
        whole = self.loads(
            0, "run", "quiet.json", "--set", "/timeline=" + json.dumps(steps), "--format", "json"
        )
        branch, whole = (each["variants"][0]["runs"][0] for each in (branch, whole))
        self.assertEqual(branch["counts"]["faults"], 2)
        for what in ("counts", "clients", "partitions"):
            self.assertEqual(branch[what], whole[what])

    def test_a_step_that_cannot_be_is_named(self):
        wrong = '{"do":"crash","targte":"broker:1"}'
        done = self.exits(65, "replay", self.saved, "--until", "2s", "--then", wrong)
        self.assertIn('/targte: unknown field; did you mean "target"?', done.stderr)
        done = self.exits(65, "replay", self.saved, "--until", "7s", "--then", CRASH)
        self.assertIn("after the run's duration of 6 s", done.stderr)

    def test_another_setting_is_compared_with_the_run_as_it_was(self):
        result = self.loads(
            0, "replay", self.saved, "--set", "/workloads/payments/rate=10/s", "--format", "json"
        )
        figures = {each["name"]: each for each in result["compared"]["figures"]}
        sent = figures["payments[0]: records sent"]
        self.assertGreater(int(sent["asItWas"]), 4 * int(sent["withIt"]))


class Diff(Saved):
    OTHER_CRASHES = (
        "--set-left", '/timeline=[{"at":"3s","do":"crash","target":"broker:1","for":"1s"}]',
        "--set-right", '/timeline=[{"at":"3s","do":"crash","target":"broker:2","for":"1s"}]',
    )

    def test_a_run_does_not_differ_from_itself(self):
        done = self.exits(0, "diff", self.saved, self.line)
        self.assertTrue(done.stdout.startswith("identical runs: "))

    def test_the_first_event_that_differs_is_where_something_else_was_done(self):
        result = self.loads(1, "diff", "quiet.json", *self.OTHER_CRASHES, "--format", "json")
        for side, broker in (("left", 1), ("right", 2)):
            event = result[side]["event"][0]
            self.assertEqual(event["timeNs"], 3_000_000_000)
            self.assertIn(f"broker-{broker}", event["what"] + event["node"])
        self.assertGreater(result["eventsAlike"], 1000)

    def test_up_to_a_moment_before_that_they_are_one_run_with_one_digest(self):
        result = self.loads(
            0, "diff", "quiet.json", *self.OTHER_CRASHES, "--until", "2s", "--format", "json"
        )
        self.assertTrue(result["same"])
        self.assertEqual(result["left"]["digest"], result["right"]["digest"])

    def test_two_seeds_show_both_sides_and_what_came_of_them(self):
        done = self.exits(1, "diff", "quiet.json", "--seed", "7", "--seed", "8")
        self.assertTrue(done.stdout.startswith("left   quiet, seed 7\nright  quiet, seed 8\n"))
        for part in ("first event that differs:\nleft\n", "\n  verdict "):
            self.assertIn(part, done.stdout)


class Determinism(Case):
    def test_every_run_or_a_share_of_them_is_run_twice(self):
        done = self.exits(0, "run", "--check-determinism", "quiet.json")
        self.assertIn("1 checked for determinism", done.stdout)
        done = self.exits(
            2, "run", "quiet.json", "--seeds", "4", "--until", "1s", "--check-determinism", "50%"
        )
        self.assertIn("2 checked for determinism", done.stdout)
        self.exits(64, "run", "quiet.json", "--check-determinism", "150%")

    def test_a_run_comes_to_the_same_when_nothing_of_it_is_reckoned(self):
        idle = "run", "quiet.json", "--set", "/workloads/payments/records=5", "--check-reckoning"
        run = self.loads(0, *idle, "--format", "json")["variants"][0]["runs"][0]
        self.assertGreater(run["eventsUnreckoned"], run["counts"]["events"])
        self.assertIn(f"outcome digest {run['outcomeDigest']}, identical without fast-forwarding",
                      self.exits(0, *idle).stdout)

    def test_of_a_sweep_a_share_can_be_run_twice(self):
        sweep = "sweep", "quiet.json", "--seeds", "4", "--check-determinism"
        self.assertIn("2 checked for determinism", self.exits(0, *sweep, "50%").stdout)
        self.exits(64, *sweep, "none")

    def test_a_machine_that_miscounts_is_found_out_and_the_event_is_named(self):
        library = str(BUILD / "tests/libmiscount.so")
        if not os.path.exists(library):
            self.skipTest("libmiscount.so is for Linux, and is built with the tests")
        done = self.exits(3, "run", "--check-determinism", "quiet.json",
                          env={"LD_PRELOAD": library})
        self.assertRegex(done.stdout, "not deterministic: (after )?event [0-9]+[, ]")
        self.assertIn("NOT DETERMINISTIC", done.stdout)
        self.assertRegex(done.stdout, r"(?m)^  ERROR ")
        done = self.exits(3, "run", "--check-determinism", "quiet.json", "--seeds", "1..2",
                          "--jobs", "1", env={"LD_PRELOAD": library})
        self.assertRegex(done.stdout, r"(?m)^  (1 ok, 1|2) ERROR ")
        done = self.exits(3, "run", "--check-reckoning", "quiet.json", env={"LD_PRELOAD": library})
        self.assertRegex(done.stdout, "fast-forwarding (changes the outcome|the outcome differed)")


class Typed:
    """Somebody who types at a terminal."""

    PROMPT = "(odradek) "

    def __init__(self, *arguments):
        self.pid, self.terminal = pty.fork()
        if self.pid == 0:
            os.chdir(HERE)
            os.environ["TERM"] = "dumb"
            os.execv(PROGRAM, [PROGRAM, *arguments])
        self.said = self.read()

    def read(self):
        """What is said until it is his turn again."""
        text = ""
        while not text.endswith(self.PROMPT):
            try:
                text += os.read(self.terminal, 65536).decode()
            except OSError:  # Linux's way to say that nobody is there any more.
                break
        return text.replace("\r", "")

    def types(self, keys):
        os.write(self.terminal, keys.encode())
        return self.read()

    def interrupts(self, keys):
        """Types these, and presses Ctrl-C when they are seen.

        The signal is sent, because a terminal that makes one of a key also throws away what is
        being said at that moment.
        """
        os.write(self.terminal, keys.encode())
        seen = ""
        while not seen.endswith(keys):
            seen += os.read(self.terminal, 65536).decode()
        os.kill(self.pid, signal.SIGINT)
        return self.read()

    def exit_code(self):
        os.close(self.terminal)
        return os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])


class Debug(Case):
    def session(self, *commands, code=0):
        """What a script of these commands prints."""
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as script:
            script.write("\n".join(commands) + "\n")
            script.flush()
            done = self.exits(code, "debug", "quiet.json", "--script", script.name)
        return done.stdout if code == 0 else done.stderr

    def test_it_shows_the_brokers_of_a_zookeeper_cluster(self):
        for view in ("show", "show node broker-1"):
            done = self.exits(0, "debug", "back-at-once", input=f"run 5s\n{view}\n")
            self.assertIn("RUNNING, broker epoch", done.stdout)

    def test_it_steps_from_one_decision_to_the_next_as_the_story_tells_them(self):
        story = self.exits(0, "run", "quiet.json", "--story").stdout.split("\n\n")[0]
        told = re.sub(r"\s+#\d+$", "", self.session("step 3", "step", "step"), flags=re.MULTILINE)
        self.assertIn(" ".join(told.split()), " ".join(story.split()))
        self.assertGreater(told.count("->"), 2)

    def test_who_goes_back_sees_the_same_again(self):
        once = self.session("run 20ms", "show", "step 4", "why", "step")
        again = self.session("run", "run 20ms", "show", "step 5", "back", "why", "step")
        end, again = again.split("\n", 2)[::2]
        self.assertEqual(end, "the run ended at 10.000000 s: ok")
        before, fifth = self.session("run 20ms", "show"), self.session("run 20ms", "step 5")
        fifth = fifth[len(self.session("run 20ms")):]
        self.assertEqual(again, before + fifth + once[len(before):])

    def test_something_is_done_and_what_comes_of_it_is_traced_back_to_it(self):
        shutdown = 'do {"do":"shutdown","target":"leader:orders-0"}'
        before = self.session("run 2s", shutdown, "run LeaderElected")
        why = self.session("run 2s", shutdown, "run LeaderElected", "why 30")[len(before):]
        self.assertRegex(why, r"^ +2\.000000 s  world +shutdown leader:orders-0 =\s+broker-\d  #")
        reason, elected = before[len(self.session("run 2s", shutdown)):].split("\n", 1)
        self.assertEqual(reason, "stopped, condition reached: LeaderElected")
        self.assertIn("\n" + elected.partition("      -> ")[0], why)
        later = self.session("run 2s", shutdown, "run 1s", "run 5s", "show orders-0")
        self.assertRegex(later, r"\n  broker-\d  down ")

    def test_an_event_and_a_condition_can_be_run_to(self):
        text = self.session("run #1000", "run 1s", "run #1000")
        first, _, second = text.partition("1.000000 s; last event:\n")
        self.assertTrue(second.endswith("\n" + first))
        full = '{"metric":"partition.isr","labels":{"topic":"orders"},"op":"==","value":3}'
        text = self.session("run " + full)
        self.assertIn("#", text)

    def test_it_goes_to_what_is_next_about_a_partition_or_a_process(self):
        self.assertIn("orders-1: ", self.session("run 139.7ms", "next orders-1"))
        said = self.session("run 1s", "next orders-7", code=64)
        self.assertIn('"orders-7" does not exist at this time; did you mean "orders-0"', said)

    def test_it_shows_the_segments_of_each_replica_and_what_would_be_lost_of_them(self):
        shown = self.session("run 5s", "show segments orders-0")
        rows = re.findall(r"(?m)^  (broker-\d) +0 to (\d+) +(\d+) +(\d+)$", shown)
        self.assertEqual({row[0] for row in rows}, {"broker-1", "broker-2", "broker-3"}, shown)
        self.assertGreater(int(rows[0][2]), 1000)
        self.assertIn("1 on broker-1", self.session("run 5s", "show segments"))

    def test_sixty_columns_are_enough(self):
        shown = self.session(
            "help", "run 5s", "show", "show partition", "show orders-0", "show quorum",
            "show disks", "show segments", "show segments orders-0", "show clients",
            "why", "step 9", "run")
        self.assertEqual([line for line in shown.splitlines() if len(line) > 60], [])

    def test_more_steps_than_there_are_lead_to_the_end(self):
        end = self.session("run")
        self.assertEqual(self.session("step 999999999999"), end)
        self.assertEqual(self.session("event 999999999999"), end)

    def test_a_mistake_ends_a_script_and_names_its_line(self):
        said = self.session("step", "setp", code=64)
        self.assertRegex(said, r':2: unknown command "setp"; did you mean "step"')

    def test_at_a_terminal_a_mistake_or_ctrl_c_ends_nothing(self):
        user = Typed("debug", "quiet.json")
        self.assertIn("`help` to list the commands", user.said)
        self.assertIn('did you mean "step"', user.types("setp\n"))
        self.assertIn("controller-0", user.types("step\n"))
        self.assertIn("broker-1", user.types("\n"))  # The same again.
        self.assertIn("show violations", user.types("sho\tviol\t\n"))
        user.interrupts("half a li")
        self.assertIn("broker-2", user.types("step\n"))
        self.assertIn("broker-1", user.types("back\n"))
        user.types("quit\n")
        self.assertEqual(user.exit_code(), 0)

    def test_what_cannot_be_shown_is_named_with_what_is_near(self):
        said = self.session("run 2s", "show broker-11", code=64)
        self.assertIn(':2: cannot show "broker-11"; did you mean "broker-1"', said)

    def test_without_a_debugger_it_says_how_to_start_one(self):
        done = self.exits(0, "debug", "quiet.json", "--break-at-event", "1000")
        self.assertIn("gdb -ex run ", done.stdout)
        self.assertIn("debug quiet.json --break-at-event 1000\n", done.stdout)


if __name__ == "__main__":
    main()
