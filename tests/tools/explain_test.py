"""What `explain` says of runs that went wrong."""

import json
import os
import re
import tempfile

from harness import Case, main

SCREEN = 40  # Lines.


def write_stock(folder, producer, timeline):
    file = os.path.join(folder, "stock.json")
    with open(file, "w") as out:
        json.dump({
            "version": 1, "name": "stock", "run": {"kafka": "3.9", "seed": 1, "duration": "90s"},
            "cluster": {"brokers": {"count": 3}},
            "topics": {"stock": {"assignment": {"0": [1, 2]},
                                 "config": {"min.insync.replicas": 1}}},
            "workloads": {"atm": producer}, "timeline": timeline}, out)
    return file


class Explanation(Case):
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
            "bug: truncation",
            "an operator requests a preferred leader election for orders",
            "truncates its log from offset 751 to 750",
            "*> 40.200000 s broker-1 crashes",
            "broker-3: becomes leader in epoch 4; log end offset 750",
            "truncates its log from offset 752 to 750",
            "the violation does not occur if any one of these steps is removed",
            "point of no return: healing all faults",
        )

    def test_a_lost_write_says_who_had_it_when_its_producer_was_told_that_it_is_safe(self):
        self.in_order(
            self.explains("first-failure"),
            "* 10.000000 s broker-1 and broker-2 crash",
            "broker-2 is no longer in sync for orders-0; ISR: broker-3",
            "shop[0] receives the acknowledgement (acks=all); the record is on broker-3",
            "*> 29.000000 s broker-3 crashes",
            "it was not in the ISR, so the election is unclean",
            "truncates its log from offset 240 to 50",
        )

    def test_a_lost_write_shows_the_isr_shrink_between_its_faults(self):
        with tempfile.TemporaryDirectory() as folder:
            file = write_stock(
                folder, {"type": "producer", "topic": "stock", "rate": "10/s"},
                [{"at": "35s", "do": "isolate", "target": "broker:2", "for": "15s"},
                 {"at": "45s", "do": "power-loss", "target": "broker:1", "for": "5s"}])
            self.in_order(
                self.exits(0, "explain", file, "--violation", "lost-write").stdout,
                "the network is partitioned",
                "broker-2 is no longer in sync for stock-0; ISR: broker-1",
                "broker-1 loses power",
            )

    def test_a_loss_of_power_explains_why_a_log_came_back_empty(self):
        self.in_order(
            self.explains("--exhibit", "former-life-leaves-isr", "--violation", "lost-write"),
            "broker-1 loses power",
            "the log end offset is 0",
            "truncates its log from offset 194 to 0",
        )

    def test_a_request_that_arrives_late_is_named_with_the_moment_at_which_it_was_sent(self):
        self.in_order(
            self.explains("--exhibit", "late-end-without-epochs"),
            "the network is degraded from clerk[0] to broker-1",
            "EndTxnRequest from clerk[0] arrives, sent at 12.98",
            "the transaction of clerk (producer 0 epoch 0) starts to commit",
            "audit[0] reads clerk[0]#400 at offset 174",
        )

    def test_two_owners_of_a_partition_are_told_as_who_was_given_it_and_who_still_had_it(self):
        self.in_order(
            self.explains("--exhibit", "answers-before-leaving-ignored"),
            "billing[0] loses orders-4, orders-5 and orders-6",
            "billing[0] joins, and epoch 6 begins with 4 members; 2 of 8 partitions move",
            "billing[0] is assigned orders-4 and orders-5 in epoch 6 of billing",
            "billing[3] still owns orders-5",
        )

    def test_a_commit_that_goes_back_is_told_with_who_commits_it_and_who_had_committed_more(self):
        self.in_order(
            self.explains("--exhibit", "forgotten-member-owns-nothing"),
            "old[0] is removed from the group: its session expired",
            "old[0] in epoch 4 commits offset 836; the previous commit was 873, by new[0]",
        )

    def test_a_leader_of_the_quorum_is_told_with_its_voters_by_their_names(self):
        self.in_order(
            self.explains("--exhibit", "check-quorum"),
            "controller-0 is still appending as leader of epoch 1",
            "controller-1: is elected leader of the metadata quorum in epoch 3 with 2 of 3 votes, "
            "its own and that of controller-2",
        )

    def test_of_what_chaos_did_a_few_faults_are_blamed_and_one_moment_is_the_turn(self):
        report = json.loads(
            self.exits(0, "explain", "-q", "--exhibit", "chaos-finds-truncation-high-watermark",
                       "--format", "json").stdout)
        done = [step for step in report["steps"]
                if step["process"] == "world"
                and not step["what"].startswith("no longer in effect: ")]
        blamed = [step for step in done if step["inevitable"]]
        self.assertTrue(blamed)
        self.assertLess(len(blamed), len(done))
        self.assertEqual(1, sum(step["turn"] for step in report["steps"]))

    def test_what_happens_by_itself_blames_no_fault(self):
        text = self.explains("--exhibit", "aborted-list-in-delayed-fetch")
        self.assertIn("the violation occurs without any fault or timeline step", text)
        self.assertIn("audit[0] reads clerk[0]#0 at offset 0 from broker-3 with the fix: it "
                      "receives a different input", text)
        self.assertNotIn("* necessary", text)


class Flaws(Explanation):
    def test_a_flaw_is_told_with_its_question_both_answers_and_where_it_decides(self):
        self.in_order(
            self.explains("--exhibit", "five-batches-remembered"),
            'bug: five-batches-remembered "off" instead of "on" (KAFKA-5494)',
            "How many recent batches per producer a partition tracks for deduplication.",
            "with the bug: the partition tracks only the last batch",
            "with the fix: the partition tracks the last five batches",
            "payments[0]#800 at offset 600",
            "! 9.091207 s broker-1: rejects a batch from producer 0 epoch 0",
            "with the fix: producer 0 sent a duplicate of sequence 600, "
            "which is already at offset 600",
            "payments[0]#800 at offset 605",
        )

    def test_what_is_let_pass_in_silence_is_told_with_what_the_fix_would_have_said(self):
        self.in_order(
            self.explains("--exhibit", "commit-needs-member-epoch"),
            "! 39.000179 s broker-2: receives the OffsetCommitRequest from billing[0]",
            "with the fix: billing[0] in epoch 3 cannot commit offsets: it is no longer a member",
            "billing[0] in epoch 3 commits offset 590; the previous commit was 926, by billing[1]",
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
            "truncates its log from offset 751 to 750",
            "with the fix, this does not happen",
        )

    def test_with_the_fix_there_is_no_flaw_to_tell(self):
        done = self.exits(0, "explain", "-q", "--exhibit", "five-batches-remembered", "--with-fix")
        self.assertIn("No violations: all invariants", done.stdout)
        self.assertNotIn("bug:", done.stdout)


class Waiting(Explanation):
    def test_a_transaction_that_nobody_ends_says_what_it_waits_for(self):
        text = self.explains("--exhibit", "marker-retry-idempotent")
        self.assertIn("blocked at the end of the run", text)
        self.assertIn("the transaction of clerk ->", text)
        self.assertIn("INVALID_PRODUCER_EPOCH", text)


class Records(Explanation):
    def test_a_record_is_found_by_its_offset_and_by_its_name(self):
        by_offset = self.explains("leader-crash", "--record", "orders-0@100")
        by_name = self.explains("leader-crash", "--record", "payments[0]#100")
        self.assertEqual(by_offset, by_name)
        self.in_order(
            by_name, "sends it", "appends it", "replicates it", "high watermark",
            "receives the acknowledgement", "reads it"
        )

    def test_what_was_cut_away_is_told_with_who_cut_it_and_why(self):
        text = self.explains(
            "--exhibit", "truncation-high-watermark", "--record", "payments[0]#750"
        )
        self.in_order(text, "truncates its log from offset 751 to 750",
                      "the high watermark was 750", "it is no longer on any replica")

    def test_a_record_that_is_none_is_refused(self):
        done = self.exits(64, "explain", "leader-crash", "--record", "orders-0@99999999")
        self.assertIn("no client record was ever written at", done.stderr)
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
            "No violations: all invariants",
            "No records were lost; orders-0 was unavailable for writes for 8.2 s.",
            "20.000000 s broker-2 crashes",
            "is elected leader of orders-0 in epoch 1",
            "Writes of payments took up to 8.7 s",
            "waited:",
            "broker-2 was down, but still led orders-0",
            "--record 'payments[0]#",
        )

    def test_a_failed_call_is_shown_and_the_suggested_record_exists(self):
        def send(at, **more):
            return {"at": f"{at}s", "do": "call", "target": "client:atm",
                    "with": {"method": "send", "topic": "stock", "value": "tea"} | more}

        with tempfile.TemporaryDirectory() as folder:
            file = write_stock(
                folder,
                {"type": "scripted-producer",
                 "config": {"delivery.timeout.ms": 3000, "request.timeout.ms": 1500}},
                [*map(send, range(1, 15)),
                 {"at": "20s", "do": "pause", "target": "broker:1", "for": "5s"},
                 send(21, error="TimeoutException")])
            text = self.explains(file)
            self.assertIn("send fails with TimeoutException", text)
            self.assertIn("stock-0", self.explains(file, "--record",
                                                   re.search("--record '(.*?)'", text)[1]))

    def test_the_repeat_command_is_lenient_only_if_the_scenario_needs_it(self):
        with tempfile.TemporaryDirectory() as folder:
            for config in ({}, {"interceptor.classes": "example.Audit"}):
                file = write_stock(folder, {"type": "producer", "topic": "stock", "rate": "1/s",
                                            "config": config}, [])
                self.exits(0, "run", "-q", file, "--lenient-config", "--out", folder)
                saved = os.path.join(folder, "stock", "latest")
                repeat = re.search("repeat: (.*)", self.exits(0, "explain", saved).stderr)[1]
                self.assertNotIn("--lenient-config", repeat)
                self.exits(0, *repeat.split()[1:])
                command = f"odradek run {file} --lenient-config"
                repeat = re.search("repeat: (.*)", self.exits(0, "explain", command).stderr)[1]
                self.assertEqual("--lenient-config" in repeat, bool(config))

    def test_a_record_that_is_there_twice_was_sent_twice(self):
        self.in_order(
            self.explains("course/idempotence", "--variant", "enable.idempotence=false"),
            "appears twice in orders-0",
            "the network is partitioned",
            "at offset 500",
            "at offset 509",
            "shop[0] received no acknowledgement and retried",
        )

    def test_the_time_of_the_slowest_record_adds_up(self):
        course = self.loads(0, "explain", "-q", "leader-crash", "--format", "json")["course"]
        seconds = {part["where"]: float(part["took"].split()[0]) * self.unit(part["took"])
                   for part in course["slowest"]["parts"]}
        latency = course["slowest"]["latency"]
        self.assertAlmostEqual(
            sum(seconds.values()), float(latency.split()[0]) * self.unit(latency), places=5)
        self.assertGreater(max(seconds.values()), 8)

    @staticmethod
    def unit(duration):
        return {"s": 1, "ms": 1e-3, "us": 1e-6, "ns": 1e-9}[duration.split()[1]]

    def test_a_bound_of_a_latency_says_where_the_time_went(self):
        bound = '/expect/metrics=[{"metric":"produce.ack.latency","max":{"max":"1s"}}]'
        self.in_order(
            self.explains("leader-crash", "--set", bound),
            "produce.ack.latency max <= 1 s",
            "* necessary",
            "broker-2 was down, but still led orders-0",
        )

    def test_work_done_twice_is_told_from_the_last_commit_on(self):
        self.in_order(
            self.explains("repeated-work.json", "--set", "/expect/metrics=[]"),
            "No violations: all invariants",
            "records; these events led to the first one:",
            "is committed",
            "is killed",
            "again, because no later offset was committed",
        )

    def test_a_full_disk_is_told_with_what_came_of_it(self):
        self.in_order(
            self.explains("disk-full"),
            'the disk is full: "no space left"',
            "the disk of broker-1 is full, for 30 s",
            "broker-1: halts: its last log directory has failed",
            "is elected leader of orders-0",
        )


if __name__ == "__main__":
    main()
