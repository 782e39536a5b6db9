"""`odradek risk`: comparisons of configurations, and their confidence intervals."""

import csv
import io
import json
import shlex
import signal
import subprocess

from harness import HERE, PROGRAM, Case, main, unwrapped

# A leader crashes with unreplicated records.
LOSSY = ("risk", "lossy.json", "-q")
# One crash never leads to an unclean election.
TIED = ("risk", "lossy.json", "--try", "unclean.leader.election.enable=false,true",
        "--set", "/workloads/payments/config/acks=all")
CRASH = "crash leader:orders-0 at 2s for 12s"


class Risk(Case):
    def test_acks_1_loses_what_acks_all_keeps(self):
        rows = self.loads(0, *LOSSY, "--seeds", "10", "--try", "acks=1,all",
                          "--format", "json")["configurations"]
        risky, safe = rows
        self.assertEqual((risky["settings"], safe["settings"]), ({"acks": "1"}, {"acks": "all"}))
        self.assertGreater(risky["loss"]["runs"], safe["loss"]["runs"])
        self.exits(1, *risky["loss"]["repeat"].split()[1:], "-q")

    def test_the_sweep_of_the_file_never_overrides_the_tried_values(self):
        def losses(*options):
            result = self.loads(0, *LOSSY, "--seeds", "10", "--try", "acks=1,all", *options,
                                "--format", "json")
            return [row["loss"]["runs"] for row in result["configurations"]]

        expected = losses()
        self.assertNotEqual(*expected)
        for values in (["1"], ["all"], ["1", "all"]):
            sweep = json.dumps({"/workloads/payments/config/acks": values})
            self.assertEqual(losses("--set", f"/sweep={sweep}"), expected, values)

    def test_more_runs_without_loss_lower_the_upper_confidence_bound(self):
        def high(seeds):
            return self.loads(0, "risk", "quiet.json", "-q", "--set", "/chaos/faults=[]", "--seeds",
                              seeds, "--try", "acks=all", "--format",
                              "json")["configurations"][0]["loss"]["high"]

        # Clopper and Pearson: 1 - 0.025^(1/n).
        self.assertAlmostEqual(high("10"), 0.3085, 3)
        self.assertAlmostEqual(high("20"), 0.1684, 3)

    def test_the_faults_and_the_answer_come_first_and_fit_a_screen(self):
        text = self.exits(0, *LOSSY, "--seeds", "3").stdout
        lines = text.splitlines()
        self.assertIn("baseline", lines[0])
        faults, answer = text.split("\n\n")[1:3]
        self.assertIn(CRASH, unwrapped(faults))
        self.assertIn("3 runs", answer)
        self.assertLessEqual(len(lines), 40)
        for line in lines:
            if not line.startswith("    odradek "):
                self.assertLessEqual(len(line), 100, line)

    def test_a_file_without_faults_gets_some_and_the_answer_says_so(self):
        text = self.exits(0, "risk", "quiet.json", "-q", "--seeds", "2", "--try", "acks=all").stdout
        self.assertIn("moderate", text)

    def test_a_warning_that_several_configurations_share_is_printed_once(self):
        done = self.exits(0, "risk", "three-brokers", "--seeds", "1", "--try", "acks=1,all",
                          "--try", "min.insync.replicas=1,2")
        self.assertEqual(done.stderr.count("acks=1 disables idempotence"), 1)

    def test_a_spreadsheet_gets_a_line_for_each_configuration(self):
        text = self.exits(0, *LOSSY, "--seeds", "2", "--try", "acks=1,all", "--format",
                          "csv").stdout
        rows = list(csv.DictReader(io.StringIO(text)))
        self.assertEqual([row["configuration"] for row in rows], ["acks=1", "acks=all"])
        self.assertEqual(rows[0]["runs"], "2")


class Ties(Case):
    def test_every_format_names_the_faults_and_points_to_explore(self):
        for form in ("text", "markdown", "json", "csv"):
            done = self.exits(0, *TIED, "--seeds", "2", "--format", form)
            text = unwrapped(done.stderr if form == "csv" else done.stdout)
            for part in (CRASH, "Tied in every column: unclean.leader.election.enable=true.",
                         "up to 84 % of runs", "jitter", "odradek explore lossy.json --set"):
                self.assertIn(part, text, form)

    def test_the_warning_arrives_while_seeds_remain(self):
        command = [PROGRAM, *TIED, "--seeds", "5000", "--jobs", "1", "--format", "json"]
        with subprocess.Popen(command, cwd=HERE, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as process:
            warned = any("after 3 of 5000 seeds" in line for line in process.stderr or ())
            process.send_signal(signal.SIGINT)
            result = json.loads(process.communicate()[0])
        self.assertTrue(warned)
        self.assertLess(result["configurations"][1]["comparedSeeds"], 5000)
        self.assertEqual(self.exits(0, *TIED, "--seeds", "4", "-q").stderr, "")

    def test_random_faults_need_more_seeds_before_a_warning(self):
        for setting in ('/chaos={"profile":"light"}', "/timeline/0/target=broker:*(1)"):
            done = self.exits(0, *TIED, "--set", setting, "--seeds", "21")
            self.assertIn("after 20 of 21 seeds", done.stderr)
            self.assertNotIn("jitter", done.stdout + done.stderr)

    def test_settings_that_differ_in_loss_are_not_tied(self):
        result = self.loads(0, *LOSSY, "--seeds", "10", "--try", "acks=all,1", "--format", "json")
        loss = result["configurations"][1]["loss"]
        self.assertEqual(loss["differingSeeds"], loss["runs"])
        self.assertNotIn("warning", result)

    def test_different_outages_do_not_hide_a_tie_in_loss(self):
        result = self.loads(0, *LOSSY, *TIED[-2:], "--try", "min.insync.replicas=2,1",
                            "--outage", "11500ms", "--seeds", "2", "--format", "json")
        self.assertIn("Tied in data loss: min.insync.replicas=1.", result["warning"])

    def test_excluded_runs_are_not_compared(self):
        for limits in ("100,1000000", "1000000,100"):
            result = self.loads(2, *LOSSY, "--seeds", "2", "--try", f"/run/maxEvents={limits}",
                                "--format", "json")
            self.assertNotIn("comparedSeeds", result["configurations"][1])
            self.assertNotIn("warning", result)

    def test_explore_gets_the_settings_without_the_default_chaos(self):
        result = self.loads(0, "risk", "quiet.json", "--seeds", "1", "--try", "acks=1",
                            "--set", "/description=it's", "--lenient-config", "--format", "json")
        self.assertTrue(result["faults"]["defaultChaos"])
        self.assertEqual(shlex.split(result["configurations"][0]["explore"]),
                         ["odradek", "explore", "quiet.json", "--lenient-config", "--set",
                          "/description=it's", "--set", "/workloads/payments/config/acks=1"])

    def test_varied_faults_are_described_for_the_first_row(self):
        faults = self.loads(0, *LOSSY, "--seeds", "1", "--try", "/timeline/0/for=1s,2s",
                            "--format", "json")["faults"]
        self.assertEqual(faults["timeline"], ["crash leader:orders-0 at 2s for 1s"])
        self.assertTrue(faults["varied"])


if __name__ == "__main__":
    main()
