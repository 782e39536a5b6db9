"""The command line, run as its users run it."""

import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time

from harness import HERE, PROGRAM, Case, main, unwrapped


class Usage(Case):
    def test_no_arguments_give_a_short_help_with_three_examples(self):
        done = self.exits(0)
        self.assertEqual(done.stdout.count("\n  odradek "), 3)
        for verb in ("run", "validate", "schema", "configs", "switches", "kafka-*"):
            self.assertIn(f"\n  {verb} ", done.stdout)

    def test_long_lists_of_options_are_grouped(self):
        for verb in ("new", "run", "assess", "sweep", "test", "serve"):
            text = self.exits(0, "help", verb).stdout
            self.assertTrue(text.split(" options:\n")[0].endswith("\nCommon"), text)
            ungrouped = text.split("\nOther options:\n")[1]
            self.assertEqual(ungrouped.split("\n\n")[0].count("  -"), 1, ungrouped)  # --help

    def test_main_commands_end_their_help_with_examples_and_exit_codes(self):
        for verb in ("new run assess sweep explore test serve ctl explain shrink replay diff tune "
                     "risk museum check").split():
            with self.subTest(verb):
                text = self.exits(0, "help", verb).stdout
                options, examples = text.split("\nExamples:\n")
                self.assertIn("Exit codes", examples)
                commands = re.findall(rf"(?m)^  odradek {verb}\b(.*?)(?: -- .*)?$", examples)
                self.assertTrue(commands)
                for option in re.findall(r" (--[a-z-]+)", "".join(commands)):
                    self.assertRegex(options, rf"{option}\b")

    def test_help_fits_eighty_columns_and_names_every_option(self):
        for verb in ("run", "validate", "configs", "kafka-topics", "completions", "schema"):
            done = self.exits(0, verb, "--help")
            self.assertEqual(done.stdout, self.exits(0, "help", verb).stdout)
            self.assertIn(f"Usage: odradek {verb}", done.stdout)
            for line in done.stdout.splitlines():
                self.assertLessEqual(len(line), 80, line)
        text = self.exits(0, "run", "-h").stdout
        for option in "seed seeds variant set story format out until jobs".split():
            self.assertIn(f"--{option} ", text)

    def test_version_names_the_build(self):
        self.assertRegex(self.exits(0, "--version").stdout, r"^odradek \d+\.\d+\.\d+ \(.+\)\n$")

    def test_a_misspelt_option_gets_a_suggestion(self):
        for arguments, said in (
            (("run", "quiet.json", "--sed", "3"), 'unknown option --sed; did you mean "--seed"'),
            (("run", "quiet.json", "--sed=3"), 'unknown option --sed; did you mean "--seed"'),
            (("run", "quiet.json", "--storry"), 'unknown option --storry; did you mean "--story"'),
            (("runn", "quiet.json"), 'unknown command "runn"; did you mean "run" or "tune"?'),
            (("help", "configz"), 'unknown command "configz"; did you mean "configs"?'),
            (("run", "quiet.json", "other.json"), 'unexpected argument "other.json"'),
            (("run", "quiet.json", "--seed"), "--seed needs a value"),
            (("run", "quiet.json", "--seed", "1", "--seed", "2"), "--seed is given 2 times"),
            (("run", "quiet.json", "--story=yes"), "--story takes no value"),
            (("run", "quiet.json", "--from", "1s"), "--from needs --story"),
            (("run", "quiet.json", "--story", "--from", "one"), "--from"),
            (("run", "quiet.json", "--story", "--from", "3s", "--to", "2s"),
             "--to 2s is before --from 3s"),
            (("run", "quiet.json", "--story", "--from", "11s"), "it ends at 10.000000 s"),
            (("run", "quiet.json", "--story", "--about", "order-0"), 'did you mean "orders-0"'),
            (("run", "quiet.json", "--story", "--about", "cheese"),
             'nothing in this run is named "cheese"'),
            (("run",), "run needs a scenario file"),
            (("run", "quiet.json", "--seed", "seven"), 'invalid seed "seven"'),
            (("run", "quiet.json", "--seed", "-1"), "--seed"),
            (("run", "quiet.json", "--seeds", "9..1"), "did you mean 1..9?"),
            (("run", "quiet.json", "--seeds", "0"), "seeds must be at least 1"),
            (("run", "quiet.json", "--seed", "1", "--seeds", "2"), "cannot be used together"),
            (("run", "quiet.json", "--format", "jsn"), 'did you mean "json"?'),
            (("run", "quiet.json", "--until", "5"), "--until"),
            (("run", "quiet.json", "--jobs", "0"), "--jobs"),
            (("run", "variants.json", "--variant", "4"), "has 4 variants, numbered from 0"),
            (("run", "variants.json", "--variant", "acks=2"), "acks=all,partitions=2"),
            (("kafka-topics", "--run", "out"), "kafka-topics needs one of --describe and --list"),
            (("kafka-topics", "--describe"), "a saved run, but none was found in ./out"),
            (("completions", "tcsh"), "bash"),
            (("configs", "min.insync.replica"), 'did you mean "min.insync.replicas"?'),
            (("configs", "acks", "--scope", "broker"), "producer"),
        ):
            with self.subTest(arguments=arguments):
                done = self.exits(64, *arguments)
                self.assertIn(said, done.stderr)
                self.assertEqual(done.stdout, "")

    def test_errors_are_one_json_object_when_json_is_wanted(self):
        for code, arguments in (
            (64, ("run", "quiet.json", "--sed", "3", "--format=json")),
            (64, ("run", "--format", "json")),
            (65, ("run", "misspelt.json", "--format", "json")),
            (74, ("run", "no-such-file.json", "--format", "json")),
        ):
            with self.subTest(arguments=arguments):
                result = self.loads(code, *arguments)
                self.assertEqual(result["schema"], "odradek/error/1")
                self.assertEqual(result["exitCode"], code)
                for error in result["errors"]:
                    self.assertEqual(
                        list(error),
                        ["file", "line", "column", "pointer", "message", "suggestion"],
                    )

    def test_exit_codes_come_in_the_style_of_meson_and_bisect(self):
        for style, code in (("meson", 99), ("bisect", 125)):
            self.exits(code, "run", "misspelt.json", "--exit-code-style", style)
            self.exits(1, "run", "required-in-vain.json", f"--exit-code-style={style}")
        until = ("run", "quiet.json", "--until", "1s")
        self.exits(2, *until)
        self.exits(77, *until, "--exit-code-style", "meson")
        self.exits(125, *until, "--exit-code-style", "bisect")


class Facts(Case):
    def test_validate_says_everything_that_is_wrong(self):
        done = self.exits(65, "validate", "quiet.json", "misspelt.json")
        self.assertIn("quiet.json: valid, 1 variant", done.stdout)
        misspelt = r"misspelt\.json:4:\d+: error: /run/durration: .*\"duration\""
        self.assertRegex(done.stdout, misspelt)
        self.assertRegex(done.stdout, r"misspelt\.json:5:\d+: error: .*min\.insync\.replicas")
        result = self.loads(65, "validate", "misspelt.json", "--format", "json")
        self.assertEqual(result["schema"], "odradek/validation/1")
        self.assertGreaterEqual(len(result["files"][0]["errors"]), 2)
        self.exits(0, "validate", "variants.json")
        self.exits(74, "validate", "no-such-file.json")

    def test_the_schema_is_json_for_editors(self):
        self.assertIn("draft-07", self.loads(0, "schema")["$schema"])

    def test_a_key_is_told_in_full(self):
        text = self.exits(0, "configs", "linger.ms").stdout
        self.assertIn("5 (0 before 4.0)", text)
        self.assertIn("producer", text)
        older = self.exits(0, "configs", "linger.ms", "--kafka", "3.9").stdout
        self.assertIn("default    0\n", older)
        keys = self.loads(0, "configs", "--format", "json", "--scope", "producer")["keys"]
        self.assertIn("acks", [key["name"] for key in keys])
        self.assertNotIn("group.id", [key["name"] for key in keys])
        table = self.exits(0, "configs").stdout.splitlines()
        self.assertEqual(table, sorted(table, key=lambda line: line.split()[0]))

    def test_switches_name_rule_source_and_judge(self):
        one = self.exits(0, "switches", "truncation").stdout
        for word in ("high-watermark", "KIP-320", "  exhibit ",
                     "default kip-320, in every version"):
            self.assertIn(word, one)
        self.assertLessEqual(max(map(len, one.splitlines())), 80)
        said = self.exits(64, "switches", "trunkation").stderr
        self.assertIn('unknown switch "trunkation"; did you mean "truncation"?', said)
        switches = self.loads(0, "switches", "--format", "json")["switches"]
        self.assertTrue(switches[0]["values"][0]["simulated"])

    def test_switches_are_a_table_with_a_column_for_each_version(self):
        head, *rows = self.exits(0, "switches").stdout.splitlines()
        versions = head.split()[1:-2]
        self.assertEqual(versions[0], "3.9")
        facts = self.loads(0, "switches", "--format", "json")["switches"]
        self.assertEqual([row.split()[0] for row in rows], [fact["name"] for fact in facts])
        for row, fact in zip(rows, facts):
            self.assertEqual(row.split()[-1], fact["readIn"])
            if len(fact["values"]) == 2:
                self.assertEqual(row.split()[1:-1], [fact["defaults"][v] for v in versions])
        older = self.exits(0, "switches", "--kafka", "4.1").stdout
        self.assertRegex(older, r"marker-epoch-strictly-newer +off +ProducerAppendInfo\.")

    def test_completions_are_scripts_their_shells_accept(self):
        for shell in ("bash", "zsh", "fish"):
            script = self.exits(0, "completions", shell).stdout
            for word in ("kafka-topics", "seeds", "under-replicated-partitions"):
                self.assertIn(word, script)
            if shutil.which(shell):
                done = subprocess.run(
                    [shell, "-n"], input=script, text=True, stderr=subprocess.PIPE, check=False
                )
                self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_bash_completes_verbs_options_and_values(self):
        script = self.exits(0, "completions", "bash").stdout
        for words, wanted in (
            (["odradek", "val"], ["validate"]),
            (["odradek", "run", "--see"], ["--seed", "--seeds"]),
            (["odradek", "run", "--format", ""], ["text", "json"]),
            (["odradek", "completions", "z"], ["zsh"]),
        ):
            quoted = " ".join(f"'{word}'" for word in words)
            asked = (
                f"{script}\nCOMP_WORDS=({quoted}); COMP_CWORD={len(words) - 1}; _odradek; "
                'echo "${COMPREPLY[@]}"'
            )
            done = subprocess.run(
                ["bash", "-c", asked], text=True, stdout=subprocess.PIPE, check=True
            )
            self.assertEqual(done.stdout.split(), wanted, words)


class Running(Case):
    def test_a_run_that_holds_exits_with_0_and_says_how_to_repeat_it(self):
        done = self.exits(0, "run", "quiet.json", "-v")
        head = r"^quiet  kafka 4\.0  3 brokers, 1 KRaft controller  seed 7  "
        self.assertRegex(done.stdout, head)
        self.assertRegex(done.stdout, r"payments: \d+ records sent, \d+ acknowledged, 0 failed")
        self.assertRegex(done.stdout, r"records sent, .* ms avg latency")
        self.assertRegex(done.stdout, r"\n    digest [0-9a-f]{32}\n")
        self.assertRegex(done.stdout, r"\nPASS  1 run  0 violated  10 s virtual, \d+ events\b")
        last = done.stderr.splitlines()[-1]
        self.assertEqual(last, "repeat: odradek run quiet.json --seed 7")
        again = self.exits(0, *last.split()[2:], "-v")
        self.assertEqual(again.stdout, done.stdout)

    def test_stdout_is_the_same_every_time_and_for_every_number_of_jobs(self):
        for arguments in (
            ("run", "variants.json", "--story"),
            ("run", "variants.json", "--format", "json"),
            ("run", "variants.json", "--seeds", "1..6", "-v"),
        ):
            alone = self.exits(0, *arguments, "--jobs", "1").stdout
            for jobs in ("1", "3", "8"):
                self.assertEqual(self.exits(0, *arguments, "--jobs", jobs).stdout, alone)

    def test_what_users_lost_or_waited_for_stands_before_all_figures(self):
        for scenario, said in (
            ("leader-crash",
             "No records were lost; orders-0 was unavailable for writes for 8.2 s."),
            ("rolling-restart",
             "No records were lost; every partition accepted writes again within 1 ms."),
            ("first-failure", "190 acknowledged records are lost."),
        ):
            code = 1 if scenario == "first-failure" else 0
            lines = self.exits(code, "run", scenario).stdout.splitlines()
            self.assertIn(said, "\n".join(lines[:4]))

    def test_what_readers_have_lost_is_not_called_nothing(self):
        said = self.exits(0, "run", "course/once-twice-or-never",
                          "--variant", "pattern=at-most-once").stdout
        self.assertIn("146 records were skipped by a group and never processed.", said)
        self.assertNotIn("No records were lost", said)
        late = {"type": "reader", "topics": ["my-topic"], "start": "1000s",
                "config": {"auto.offset.reset": "earliest"}}
        said = self.exits(0, "run", "course/seven-days",
                          "--set", "/cluster/config/log.roll.ms=60000",
                          "--set", "/workloads/late=" + json.dumps(late)).stdout
        self.assertRegex(said, r"ok  Kafka lost no records\.\n  late\[0\] skipped \d+ of "
                               r"\d+ records: they were deleted before it started")

    def story(self, *arguments):
        """Time, who it was and notes of each event that is told."""
        told = self.exits(0, "run", "leader-crash", "--story", *arguments).stdout
        events = []
        for line in told.split("\n\n", 1)[0].splitlines():
            if line.lstrip().startswith("-> "):
                events[-1][2].append(line.strip())
            else:
                time, _, who = line.split()[:3]
                events.append((float(time), who, []))
        return events

    def test_of_a_story_only_the_stretch_that_was_asked_for_is_told(self):
        for more in ((), ("-v",)):
            everything = self.story(*more)
            stretch = self.story("--from", "20s", "--to", "40s", *more)
            self.assertEqual(stretch, [event for event in everything if 20 <= event[0] <= 40])
            self.assertEqual(stretch[0][1], "world")
        self.assertGreater(len(everything), len(self.story()))

    def test_of_a_story_only_what_is_about_somebody_is_told(self):
        about = self.story("--about", "orders-0", "--from", "20s")
        self.assertEqual(about[0][:2], (20.0, "world"))
        for _, who, notes in about:
            for note in notes:
                self.assertTrue(who == "world" or "orders-0" in note, note)
        killed = self.story("--about", "broker-2")
        self.assertLess({"broker-2", "controller-0", "world"}, {who for _, who, _ in killed})
        self.assertLess(len(killed), len(self.story()))

    def test_what_is_left_out_of_a_story_changes_no_run(self):
        whole = self.exits(0, "run", "quiet.json", "-v").stdout
        some = self.exits(0, "run", "quiet.json", "--story", "--to", "1s", "-v").stdout
        self.assertTrue(some.endswith(whole))

    def test_runs_are_ordered_by_variant_and_seed(self):
        result = self.loads(0, "run", "variants.json", "--format", "json", "--jobs", "4")
        names = [variant["name"] for variant in result["variants"]]
        self.assertEqual(len(names), 4)
        self.assertEqual(len(set(names)), 4)
        for variant in result["variants"]:
            self.assertEqual([run["seed"] for run in variant["runs"]], ["3", "4"])
        story = self.exits(0, "run", "variants.json", "--story", "--jobs", "4").stdout
        heads = re.findall(r"^== (.*), seed (\d+)$", story, re.MULTILINE)
        self.assertEqual(heads, [(name, seed) for name in names for seed in ("3", "4")])

    def test_seeds_are_strings_in_json_and_may_be_as_large_as_they_get(self):
        largest = "0xffffffffffffffff"
        result = self.loads(0, "run", "quiet.json", "--seed", largest, "--format", "json")
        self.assertEqual(result["schema"], "odradek/result/1")
        run = result["variants"][0]["runs"][0]
        self.assertEqual(run["seed"], "18446744073709551615")
        self.assertEqual(run["outcome"], "held")
        self.assertEqual(run["counts"]["processCrashes"], 0)
        self.assertEqual(
            result["repeat"], "odradek run quiet.json --seed 18446744073709551615"
        )

    def test_a_random_seed_is_printed(self):
        done = self.exits(2, "run", "quiet.json", "--seed", "random", "--until", "100ms")
        seed = re.search(r"using random seed (\d+)", done.stderr)[1]
        self.assertIn(f"--seed {seed} --until 100ms", done.stderr.splitlines()[-1])

    def test_one_variant_is_chosen_by_number_or_name(self):
        by_number = self.loads(0, "run", "variants.json", "--variant", "3", "--format", "json")
        name = by_number["variants"][0]["name"]
        by_name = self.loads(0, "run", "variants.json", "--variant", name, "--format", "json")
        self.assertEqual(by_number, by_name)
        self.assertEqual(by_name["variants"][0]["number"], 3)

    def test_set_changes_the_run_and_is_repeated(self):
        done = self.exits(0, "run", "quiet.json", "--set", "/run/duration=5s")
        self.assertIn("5 s + 4 s to settle", done.stdout)
        self.assertTrue(done.stderr.endswith("--seed 7 --set /run/duration=5s\n"))
        done = self.exits(65, "run", "quiet.json", "--set", "/run/duration=5")
        self.assertIn("/run/duration: 5 has no unit", done.stderr)

    def test_print_resolved_can_be_run_and_is_the_same_run(self):
        text = self.exits(0, "run", "quiet.json", "--print-resolved").stdout
        self.assertEqual(json.loads(text)["name"], "quiet")
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "resolved.json")
            with open(path, "w", encoding="utf-8") as file:
                file.write(text)
            same = self.exits(0, "run", "quiet.json", "-v").stdout
            self.assertEqual(self.exits(0, "run", path, "-v").stdout, same)
        self.assertEqual(len(self.loads(0, "run", "variants.json", "--print-resolved")), 4)

    def test_until_stops_and_judges_no_end(self):
        done = self.exits(2, "run", "quiet.json", "--until", "2s")
        self.assertIn("stopped at 2.000000 s by --until; the final state was not checked",
                      done.stdout)
        self.assertIn("\nINCONCLUSIVE  1 run", done.stdout)
        self.assertTrue(done.stderr.endswith(" --until 2s\n"))

    def test_what_is_required_and_does_not_happen_fails(self):
        done = self.exits(1, "run", "required-in-vain.json")
        self.assertIn("VIOLATED", done.stdout)
        self.assertIn("lost-write is required but did not occur: 0 found", done.stdout)
        self.assertIn("\nFAIL  1 run  1 violated", done.stdout)

    def test_what_some_seed_must_show_is_judged_over_all_of_them(self):
        done = self.exits(1, "run", "some-seed.json")
        self.assertIn("none of the 2 seeds had that many", unwrapped(done.stdout))
        self.exits(0, "run", "some-seed.json", "--seed", "1")

    def test_what_is_never_reached_in_many_runs_is_inconclusive(self):
        done = self.exits(2, "run", "never-reached.json", "--seeds", "2")
        self.assertIn("a hundred elections: never-reached.json:8:19: this `sometimes` condition "
                      "was not reached in any of the 2 runs", unwrapped(done.stdout))
        for options in (), ("-v",), ("--story",), ("--story", "-v"):
            single = self.exits(2, "run", "never-reached.json", *options).stdout
            self.assertIn("  inconclusive  not reached: a hundred elections", single, options)

    def test_an_expected_violation_is_not_given_as_the_reason_for_a_doubt(self):
        allowed = '--set=/expect={"allow": [{"cause": "acks-1", "because": "a test"}]}'
        refused = ('--set=/timeline/1={"at": "15s", "do": "add-partitions", '
                   '"with": {"topic": "orders", "partitions": 1}}')
        done = self.exits(2, "run", "lossy.json", "--seed=5", allowed, refused)
        self.assertRegex(done.stdout, r"\n  inconclusive  expected: \w")

    def test_what_was_set_up_and_did_not_happen_does_not_pass_and_is_said_first(self):
        done = self.exits(2, "run", "refused.json")
        top = done.stdout[: done.stdout.index("  workload  ")]
        self.assertIn("inconclusive", top)
        self.assertIn("the add-partitions step at 4 s was rejected: INVALID_PARTITIONS", top)
        result = self.loads(2, "run", "refused.json", "--format", "json")
        self.assertEqual(result["schema"], "odradek/result/1")
        notice = result["variants"][0]["runs"][0]["notices"][0]
        self.assertEqual((notice["name"], notice["untried"]), ("step-refused", True))
        allowed = "/expect/allow=[{'violation':'step-refused','because':'it is looked at'}]"
        self.exits(0, "run", "refused.json", "--set", allowed.replace("'", '"'))
        done = self.exits(2, "run", "refused.json", "--seeds", "2")
        self.assertIn("in 2 of 2 runs", done.stdout)

    def test_a_budget_of_events_leaves_it_inconclusive(self):
        done = self.exits(2, "run", "quiet.json", "--set", "/run/maxEvents=500")
        self.assertIn("limit of 500 events", done.stdout)

    def test_a_scenario_that_names_no_kafka_is_told_which_it_gets(self):
        for verb in ("validate", "run"):
            said = self.exits(0, verb, "quiet.json").stderr
            self.assertIn('quiet.json does not set "run": { "kafka": ... }, so Kafka 4.0 is '
                          'simulated; the latest version is "', said)
        self.assertEqual(
            self.exits(0, "validate", "quiet.json", "--set", "/run/kafka=4.0").stderr, "")

    def test_colour_is_wanted_or_not(self):
        run = ("run", "never-reached.json", "--set=/expect/sometimes/0/optional=true")
        self.assertNotIn("\033", self.exits(0, *run).stdout)
        self.assertIn("\033[32mok\033[0m", self.exits(0, *run, "--color", "always").stdout)
        forced = {"CLICOLOR_FORCE": "1"}
        self.assertIn("\033", self.exits(0, *run, env=forced).stdout)
        self.assertNotIn("\033", self.exits(0, *run, env={**forced, "NO_COLOR": "1"}).stdout)
        self.assertNotIn("\033", self.exits(0, *run, "--color=never", env=forced).stdout)

    def test_quiet_leaves_the_verdict_and_the_repeat_line(self):
        done = self.exits(0, "run", "quiet.json", "-q")
        self.assertEqual(done.stderr, "repeat: odradek run quiet.json --seed 7\n")

    def test_an_interrupt_prints_what_is_done_and_the_next_seed(self):
        with subprocess.Popen(
            [PROGRAM, "run", "quiet.json", "--seeds", "1..100000", "--jobs", "1"],
            cwd=HERE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        ) as process:
            # Waits for the program, not for time: it says nothing before its first progress line.
            deadline = time.monotonic() + 60
            while time.monotonic() < deadline and not self.uses_processor(process.pid):
                pass
            process.send_signal(signal.SIGINT)
            out, err = process.communicate(timeout=60)
        self.assertEqual(process.returncode, 130, err)
        self.assertRegex(out, r"\nINTERRUPTED  \d+ runs? of 100000 \(next seed: \d+\)")
        self.assertIn("repeat: odradek run quiet.json", err.splitlines()[-1])

    @staticmethod
    def uses_processor(pid):
        """Whether it has its handler in place, and has run for a third of a second."""
        with open(f"/proc/{pid}/status", encoding="utf-8") as file:
            caught = next(line for line in file if line.startswith("SigCgt:")).split()[1]
        if not int(caught, 16) >> (signal.SIGINT - 1) & 1:
            return False
        with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        return int(fields[11]) + int(fields[12]) >= os.sysconf("SC_CLK_TCK") // 3


if __name__ == "__main__":
    main()
