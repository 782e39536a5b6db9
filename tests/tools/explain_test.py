"""What `explain` says of runs that went wrong.

    explain_test.py PROGRAM [unittest's arguments]
"""

import json
import os
import re
import sys
import tempfile
import unittest

import cli_test

SCREEN = 40  # Lines.


class Explanation(cli_test.Case):
    def explains(self, *arguments):
        """The text as one line, so that no sentence is broken; and that it fits a screen."""
        text = self.exits(0, "explain", "-q", *arguments).stdout
        lines = text.splitlines()
        self.assertLessEqual(len(lines), SCREEN, text)
        self.assertLessEqual(max(map(len, lines)), 80, text)
        return re.sub(r"\s+", " ", text)

    def in_order(self, text, *steps):
        at = 0
        for step in steps:
            found = text.find(step, at)
            self.assertNotEqual(found, -1, f"{step!r} is not told behind what was before\n{text}")
            at = found


class Reasons(Explanation):
    def test_a_lost_write_is_led_back_to_the_truncation_that_took_it_and_the_election_after(self):
        self.in_order(
            self.explains("--exhibit", "truncation-high-watermark", "--violation", "lost-write"),
            "lost-write, orders-0",
            "the flaw: truncation",
            "an operator asks for the preferred leaders of orders",
            "cuts its log from 751 back to 750",
            "*> 40.200000 s broker-1 crashes",
            "broker-3: leads from epoch 4 on; its log ends at 750",
            "cuts its log from 752 back to 601",
            "without any one of these it would not have happened",
            "point of no return: repairing everything",
        )

    def test_a_lost_write_says_who_had_it_when_its_producer_was_told_that_it_is_safe(self):
        self.in_order(
            self.explains("first-failure"),
            "* 10.000000 s broker-1 and broker-2 crash",
            "broker-1 is no longer in sync in orders-0; in sync: broker-3",
            "shop[0] is told that it is written (acks=all); it is on broker-3",
            "*> 29.000000 s broker-3 crashes",
            "though it was not in sync: the election is unclean",
            "cuts its log from 240 back to 50",
        )

    def test_a_loss_of_power_explains_why_a_log_came_back_empty(self):
        self.in_order(
            self.explains("--exhibit", "former-life-leaves-isr", "--violation", "lost-write"),
            "broker-1 loses power",
            "its log ends at 0",
            "cuts its log from 194 back to 0",
        )

    def test_a_request_that_arrives_late_is_named_with_the_moment_at_which_it_was_sent(self):
        self.in_order(
            self.explains("--exhibit", "late-end-without-epochs"),
            "the network is bad from clerk[0] to broker-1",
            "EndTxnRequest from clerk[0] arrives, sent at 12.98",
            "the transaction of clerk (producer 0 epoch 0) is to be committed",
            "audit[0] reads clerk[0]#529 at offset 231",
        )

    def test_two_owners_of_a_partition_are_told_as_who_was_given_it_and_who_still_had_it(self):
        self.in_order(
            self.explains("--exhibit", "answers-before-leaving-ignored"),
            "billing[0] loses orders-4, orders-5 and orders-6",
            "billing[0] joins, and epoch 6 begins with 4 members; 2 of 8 partitions move",
            "billing[0] is given orders-4 and orders-5 in epoch 6 of billing",
            "billing[1] still has orders-4",
        )

    def test_a_commit_that_goes_back_is_told_with_who_commits_it_and_who_had_committed_more(self):
        self.in_order(
            self.explains("--exhibit", "forgotten-member-owns-nothing"),
            "old[0] is no member any more: it was not heard of for its session",
            "old[0] of epoch 4 commits 836; before it was 873, by new[0]",
        )

    def test_a_leader_of_the_quorum_is_told_with_its_voters_by_their_names(self):
        self.in_order(
            self.explains("--exhibit", "check-quorum"),
            "controller-0 still appends as leader of epoch 1",
            "controller-1: is elected leader of the metadata quorum in epoch 3 with 2 of 3 votes, "
            "its own and that of controller-2",
        )

    def test_of_what_chaos_did_a_few_faults_are_blamed_and_one_moment_is_the_turn(self):
        report = json.loads(
            self.exits(0, "explain", "-q", "--exhibit", "chaos-finds-truncation-high-watermark",
                       "--format", "json").stdout)
        done = [step for step in report["steps"]
                if step["process"] == "world" and not step["what"].startswith("over: ")]
        blamed = [step for step in done if step["inevitable"]]
        self.assertTrue(blamed)
        self.assertLess(len(blamed), len(done))
        self.assertEqual(1, sum(step["turn"] for step in report["steps"]))

    def test_what_happens_by_itself_blames_no_fault(self):
        text = self.explains("--exhibit", "aborted-list-in-delayed-fetch")
        self.assertIn("it happens without anything being done to the cluster", text)
        self.assertIn("audit[0] reads clerk[0]#0 at offset 0 from broker-3 with the fix: it is "
                      "given something else", text)
        self.assertNotIn("it would not have happened", text)


class Flaws(Explanation):
    def test_a_flaw_is_told_with_its_question_both_answers_and_where_it_decides(self):
        self.in_order(
            self.explains("--exhibit", "five-batches-remembered"),
            'the flaw: five-batches-remembered "off" instead of "on" (KAFKA-5494)',
            "How many batches of a producer a partition remembers.",
            "with the flaw: the last one",
            "with the fix: as many as may be under way, five",
            "payments[0]#800 at offset 600",
            "! 9.090936 s broker-1: refuses a batch of producer 0 epoch 0",
            "with the fix: producer 0 sent sequence 600 again; it is at offset 600 already",
            "payments[0]#800 at offset 605",
        )

    def test_what_is_let_pass_in_silence_is_told_with_what_the_fix_would_have_said(self):
        self.in_order(
            self.explains("--exhibit", "commit-needs-member-epoch"),
            "! 39.000112 s broker-2: takes the OffsetCommitRequest from billing[0]",
            "with the fix: billing[0] of epoch 3 may not commit: it is no member any more",
            "billing[0] of epoch 3 commits 590; before it was 926, by billing[1]",
        )

    def test_what_only_the_fix_does_is_told_in_its_place(self):
        self.in_order(
            self.explains("--exhibit", "check-quorum"),
            "controller-1: is elected leader of the metadata quorum in epoch 3",
            "with the fix, controller-0: resigns as leader of the metadata quorum in epoch 1",
        )

    def test_runs_that_part_in_silence_are_told_by_the_first_step_that_the_fix_never_takes(self):
        self.in_order(
            self.explains("--exhibit", "truncation-high-watermark"),
            "broker-3: follows broker-1 in epoch 3",
            "cuts its log from 751 back to 750",
            "with the fix this does not happen",
        )

    def test_with_the_fix_there_is_no_flaw_to_tell(self):
        done = self.exits(0, "explain", "-q", "--exhibit", "five-batches-remembered", "--with-fix")
        self.assertIn("Nothing went wrong", done.stdout)
        self.assertNotIn("the flaw", done.stdout)


class Waiting(Explanation):
    def test_a_transaction_that_nobody_ends_says_what_it_waits_for(self):
        text = self.explains("--exhibit", "marker-retry-idempotent")
        self.assertIn("who waits for whom", text)
        self.assertIn("the transaction of clerk ->", text)
        self.assertIn("INVALID_PRODUCER_EPOCH", text)


class Records(Explanation):
    def test_a_record_is_found_by_its_offset_and_by_its_name(self):
        by_offset = self.explains("leader-crash", "--record", "orders-0@100")
        by_name = self.explains("leader-crash", "--record", "payments[0]#100")
        self.assertEqual(by_offset, by_name)
        self.in_order(
            by_name, "sends it", "writes it", "copies it", "high watermark", "is told", "reads it"
        )

    def test_what_was_cut_away_is_told_with_who_cut_it_and_why(self):
        text = self.explains(
            "--exhibit", "truncation-high-watermark", "--record", "payments[0]#750"
        )
        self.in_order(text, "cuts its log from 751 to 750", "the high watermark was 750",
                      "it is on no replica any more")

    def test_a_record_that_is_none_is_refused(self):
        done = self.exits(64, "explain", "leader-crash", "--record", "orders-0@99999999")
        self.assertIn("no client's record ever stood at", done.stderr)
        self.exits(64, "explain", "leader-crash", "--record", "orders")


class Chances(Explanation):
    def test_the_step_that_made_it_probable_is_named(self):
        arguments = ["explain", "-q", "--exhibit", "truncation-high-watermark", "--format", "json",
                     "--likelihood", "4", "--branches", "4"]
        first = json.loads(self.exits(0, *arguments, "--jobs", "1").stdout)
        self.assertEqual(first, json.loads(self.exits(0, *arguments, "--jobs", "2").stdout))
        self.assertEqual(first["likelihood"][0]["odds"], {"tried": 4, "came": 0})
        self.assertEqual(first["likelihood"][-1]["odds"], {"tried": 4, "came": 4})
        (turn,) = [step["what"] for step in first["steps"] if step["turn"]]
        self.assertEqual(turn, "broker-1 crashes, for 30 s")


class Forms(Explanation):
    def test_a_saved_run_is_explained_like_its_scenario(self):
        with tempfile.TemporaryDirectory() as folder:
            self.exits(0, "run", "-q", "acks-1-loses-data", "--variant", "0", "--out", folder)
            saved = os.path.join(folder, "acks-1-loses-data", "latest")
            from_folder = self.explains(saved)
        self.assertIn("lost-write", from_folder)

    def test_json_and_graph_have_the_same_steps(self):
        of_exhibit = ["explain", "-q", "--exhibit", "truncation-high-watermark"]
        report = json.loads(self.exits(0, *of_exhibit, "--format", "json").stdout)
        self.assertEqual(report["schema"], "odradek/explain/1")
        graph = self.exits(0, *of_exhibit, "--format", "dot").stdout
        self.assertEqual(len(report["steps"]) + 1, len(re.findall(r"\[label=", graph)))
        for number, step in enumerate(report["steps"]):
            self.assertTrue(all(cause < number for cause in step["causes"]), step)

    def test_who_asks_for_what_did_not_go_wrong_is_told_what_did(self):
        done = self.exits(64, "explain", "--exhibit", "truncation-high-watermark",
                          "--violation", "duplicate")
        self.assertIn("lost-write", done.stderr)

    def test_of_a_run_that_is_well_it_tells_what_happened(self):
        self.in_order(
            self.explains("leader-crash"),
            "Nothing went wrong",
            "Nothing was lost; orders-0 could not be written for 8.2 s.",
            "The slowest record took 8.269 s, and for 8.162 s of that nobody led orders-0.",
            "20.000000 s broker-2 crashes",
            "is elected leader of orders-0 in epoch 1",
            "took longest to be acknowledged",
            "nobody led orders-0",
            "--record orders-0@100",
        )

    def test_a_record_that_is_there_twice_was_sent_twice(self):
        self.in_order(
            self.explains("course/idempotence", "--variant", "enable.idempotence=false"),
            "is in orders-0 twice",
            "the network is cut",
            "at offset 500",
            "at offset 509",
            "shop[0] was not told that it is written, and sent it again",
        )

    def test_the_time_of_the_slowest_record_adds_up(self):
        course = self.loads(0, "explain", "-q", "leader-crash", "--format", "json")["course"]
        seconds = {part["where"]: float(part["took"].split()[0]) * self.unit(part["took"])
                   for part in course["slowest"]["parts"]}
        latency = course["slowest"]["latency"]
        self.assertAlmostEqual(
            sum(seconds.values()), float(latency.split()[0]) * self.unit(latency), places=5)
        self.assertGreater(seconds["nobody led orders-0"], 8)

    @staticmethod
    def unit(duration):
        return {"s": 1, "ms": 1e-3, "us": 1e-6, "ns": 1e-9}[duration.split()[1]]

    def test_a_bound_of_a_latency_says_where_the_time_went(self):
        bound = '/expect/metrics=[{"metric":"produce.ack.latency","max":{"max":"1s"}}]'
        self.in_order(
            self.explains("leader-crash", "--set", bound),
            "produce.ack.latency max <= 1 s",
            "* needed",
            "nobody led orders-0",
        )

    def test_work_done_twice_is_told_from_the_last_commit_on(self):
        self.in_order(
            self.explains("repeated-work.json", "--set", "/expect/metrics=[]"),
            "Nothing went wrong",
            "again; how it came to the first:",
            "is committed",
            "is killed",
            "again, as no offset behind them was committed",
        )

    def test_a_full_disk_is_told_with_what_came_of_it(self):
        self.in_order(
            self.explains("disk-full"),
            'the disk is full: "no space left"',
            "the disk of broker-1 is full, for 30 s",
            "broker-1: halts: the last of its log directories has failed",
            "is elected leader of orders-0",
        )


if __name__ == "__main__":
    cli_test.PROGRAM = os.path.abspath(sys.argv.pop(1))
    unittest.main()
