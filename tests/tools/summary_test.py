"""The default summary of `run` fits one screen and keeps the facts that affect the verdict."""

import json
import random
import re
import shlex

from causes_test import SLOW_VOTER, scenario
from harness import Case, main, unwrapped

MIN_ISR = "/topics/orders/config/min.insync.replicas"


class Summary(Case):
    def summary(self, code: int, *arguments: str) -> str:
        text = self.exits(code, "run", *arguments).stdout
        self.assertLessEqual(len(text.splitlines()), 24, text)
        self.assertRegex(text.splitlines()[-1], rf"^{('PASS', 'FAIL', 'INCONCLUSIVE')[code]}  \d")
        return text

    def next_command(self, text: str) -> list[str]:
        return shlex.split(re.findall(r"next: odradek (.*)", text)[0])

    def test_a_failure_shows_the_loss_its_cause_and_rounded_durations(self) -> None:
        text = self.summary(1, "first-failure")
        for fact in "190 acknowledged records", "cause: unclean-election", "outage 8.2 s":
            self.assertIn(fact, text)
        self.assertRegex(text, r"shop +650 +650 +0 +0 +- +8\.0 s +8\.4 s")

    def test_verbose_adds_evidence_and_the_digest(self) -> None:
        (run,) = self.loads(1, "run", "first-failure", "--format", "json")["variants"][0]["runs"]
        text = self.exits(1, "run", "first-failure", "-v").stdout
        for fact in run["digest"], *(fact for v in run["violations"] for fact in v["because"]):
            self.assertIn(fact, text)

    def test_the_next_command_explains_the_failed_variant_and_seed(self) -> None:
        sweep = "/sweep=" + json.dumps({MIN_ISR: [2, 1]})
        for option in "--quiet", "--lenient-config":
            text = self.summary(1, "first-failure", "--set", sweep, "--seed", "5", option)
            explained = self.exits(0, *self.next_command(text), "--budget", "1ms").stdout
            self.assertRegex(explained, r"replicas=1, seed 5\s+lost-write")

    def test_the_next_command_of_a_passing_run_explains_its_delay(self) -> None:
        text = self.summary(0, "first-failure", "--set", f"{MIN_ISR}=2", "--seed", "3")
        explained = self.exits(0, *self.next_command(text)).stdout
        self.assertRegex(explained, r"(?s)seed 3.*min\.insync\.replicas=2")
        self.assertLessEqual(len(explained.splitlines()), 40)

    def test_an_allowed_violation_does_not_hide_the_failure(self) -> None:
        allow = '/expect={"allow":[{"violation":"lost-write","because":"test"}]}'
        text = self.summary(1, "first-failure", "--set", allow)
        self.assertEqual(self.next_command(text)[-1], "inconsistent-offsets")

    def test_an_accepted_failure_takes_one_line(self) -> None:
        allow = '/expect={"allow":[{"cause":"unclean-election","because":"test"}]}'
        self.assertEqual(self.summary(0, "first-failure", "--set", allow).count(" unclean-"), 1)

    def test_verbose_merges_equal_rows(self) -> None:
        text = self.exits(0, "run", "-v", *scenario({
            "workloads/c": {"type": "consumer-group", "group": "g", "topics": ["t"]},
            "timeline": [{"at": "10s", "do": "crash", "target": "broker:3", "for": "12s"}]})).stdout
        self.assertIn(len(re.findall(r"(?m)^ +__consumer_offsets-\d+ ", text)), range(1, 6))

    def test_loss_is_reported_even_if_its_invariant_is_disabled(self) -> None:
        arguments = "first-failure", "--seeds=2", '--set=/expect={"invariants":["hw-monotonic"]}'
        self.assertRegex(self.summary(0, *arguments), r"[1-9]\d+ acknowledged records lost")

    def test_unreadable_records_are_reported_even_if_their_invariant_is_disabled(self) -> None:
        for expect, code in ({}, 1), ({"invariants": ["duplicate"]}, 2):
            arguments = scenario({"storage": {"default": {"capacity": "1MB"}}, "expect": expect,
                                  "workloads/p/value": {"size": 20000}})
            result = self.loads(code, "run", *arguments, "--seeds=1..2", "--format", "json")
            first, second = (run["records"]["unreadable"] for run in result["variants"][0]["runs"])
            self.assertRegex(unwrapped(self.summary(code, *arguments, "--seed=1")),
                             rf" {first} acknowledged records [a-z ]*cannot be read")
            self.assertIn(f" {first + second} unreadable in 2 of 2 runs",
                          self.summary(code, *arguments, "--seeds=1..2"))

    def test_an_unfinished_step_is_named_with_its_reason(self) -> None:
        arguments = scenario({
            "run": {"kafka": "3.9", "duration": "150s"},
            "cluster/controllers": {"mode": "zookeeper"},
            "timeline": [{"at": "10s", "do": "isolate", "target": "broker:3"},
                         {"at": "40s", "do": "migrate"}]})
        (run,) = self.loads(2, "run", *arguments, "--format", "json")["variants"][0]["runs"]
        (reason,) = (each["what"] for each in run["notices"] if each["name"] == "step-unfinished")
        text = self.summary(2, *arguments)
        self.assertRegex(text.splitlines()[2], "inconclusive .*step-unfinished")
        self.assertIn(reason, unwrapped(text))

    def test_a_missing_required_violation_is_not_reported_as_one_that_occurred(self) -> None:
        for name in "required-in-vain.json", "some-seed.json":
            self.assertIn("missing required lost-write", self.summary(1, name).splitlines()[2])

    def test_stopped_runs_make_no_claim_about_loss(self) -> None:
        for seeds in "1", "2":
            text = self.summary(2, "first-failure", "--until", "8s", "--seeds", seeds)
            self.assertNotIn("lost", text)
            self.assertIn("not checked", text)

    def test_a_known_bug_can_be_allowed_as_printed(self) -> None:
        arguments = scenario(SLOW_VOTER)
        text = self.summary(1, *arguments)
        self.assertRegex(unwrapped(text), r"known Kafka bug \S+ \(KIP-\d+")
        entries = "".join(re.findall(r'(\{"cause".*)', text))
        self.summary(0, *arguments, "--set", f"/expect/allow=[{entries}]")

    def test_the_failed_variant_is_shown_among_many(self) -> None:
        bound = "/expect/metrics/0/max/max"
        text = self.summary(1, *scenario({
            "run": {"duration": "7s", "settle": "2s"},
            "expect": {"metrics": [{"metric": "produce.ack.latency", "max": {"max": "1s"}}]},
            "sweep": {bound: [f"{n}s" for n in range(10, 39)] + ["1us"]}}))
        rows = re.findall(r"=\d+u?s +(ok|VIOLATED)", text)
        self.assertEqual(rows[-1], "VIOLATED")
        self.assertIn(f"{30 - len(rows)} more variants not shown", text)

    def test_a_sweep_prints_its_notices_whole(self) -> None:
        crash = {"at": "5s", "do": "crash", "target": "broker:1"}
        topics = {"t": {"assignment": {"0": [1]}}}
        arguments = scenario({"topics": topics, "timeline": [crash]})
        (run,) = self.loads(0, "run", *arguments, "--format", "json")["variants"][0]["runs"]
        (blocked,) = (each for each in run["findings"] if each["kind"] == "blocked-writes")
        arguments = scenario({"topics": topics, "timeline": [[crash]]})
        text = self.exits(0, "sweep", *arguments, "--seeds", "1..2").stdout
        self.assertIn(unwrapped(blocked["what"]), unwrapped(text))

    def test_many_workloads_do_not_displace_important_notices(self) -> None:
        producer: dict = {"type": "producer", "topic": "t", "rate": "1/s"}
        rejected = {**producer, "config": {"max.request.size": 1}}
        arguments = scenario({
            "protocol": {"truncation": "kip-101"},
            "workloads": {"p": producer, **{f"p{n}": rejected for n in range(30)}},
            "timeline": [{"at": "10s", "do": "disk-full", "target": "broker:3"}]})
        text = unwrapped(self.summary(2, *arguments))
        (run,) = self.loads(2, "run", *arguments, "--format", "json")["variants"][0]["runs"]
        first = {notice["name"]: notice["what"] for notice in reversed(run["notices"])}
        for name in "protocol-differs", "records-rejected", "server-halted", "nothing-acknowledged":
            self.assertIn(unwrapped(first[name]), text)
        self.assertRegex(text, r"\d+ more notices not shown.* \d+ more rows not shown")

    def test_a_latency_above_its_bound_names_the_slowest_workload(self) -> None:
        producer: dict = {"type": "producer", "topic": "t", "rate": "1/s"}
        workloads = {f"p{n}": producer for n in range(30)}
        workloads["slow"] = producer | {"config": {"linger.ms": 9000}}

        def summary(bound: dict) -> str:
            expect = {"metrics": [{"metric": "produce.ack.latency"} | bound]}
            return self.summary(1, *scenario({"workloads": workloads, "expect": expect}))

        for statistic in "max", "p999":
            text = summary({statistic: {"max": "8s"}})
            self.assertIn("slowest workload: slow; add -v", text)
            self.assertRegex(text, r"p99 latency +max\n  slow ")
        self.assertNotIn("slowest workload", summary({"max": {"min": "60s"}}))
        self.assertNotIn("workload: slow", summary({"workload": "p0", "max": {"max": "1us"}}))

    def test_harmless_findings_do_not_displace_the_delay_behind_a_backlog(self) -> None:
        for seed in range(8):
            draw = random.Random(seed)
            group = {"type": "consumer-group", "topics": ["t"], "members": 2}
            earliest = {"auto.offset.reset": "earliest"}
            others = {f"g{n}": group | {"group": f"g{n}",
                                        "config": earliest | {"session.timeout.ms": 6000}}
                      for n in range(draw.randint(1, 3))}
            arguments = scenario({
                "run": {"kafka": "4.4", "duration": "60s", "seed": seed},
                "workloads": {"p": {"type": "producer", "topic": "t", "rate": "10/s"},
                              "slow": group | {"group": "slow", "config": earliest},
                              "jobs": {"type": "share-group", "group": "jobs", "topics": ["t"]},
                              **others},
                "timeline": [
                    {"at": f"{draw.randint(8, 12)}s", "do": "rolling-restart"},
                    *({"at": f"{draw.randint(13, 19)}s", "do": "kill-client", "for": "1s",
                       "target": f"client:{name}"} for name in others),
                    {"at": f"{draw.randint(20, 25)}s", "do": "kill-client", "for": "1s",
                     "target": "client:slow"}]})
            with self.subTest(seed):
                text = unwrapped(self.summary(0, *arguments))
                self.assertIn("harm backlog", text)
                self.assertRegex(text, r"Group slow processed records of \S+ up to \S+ s late")

    def test_color_does_not_change_the_text(self) -> None:
        colored = self.exits(1, "run", "first-failure", "--color", "always").stdout
        self.assertIn("mVIOLATED\x1b", colored)
        self.assertEqual(re.sub(r"\x1b\[[\d;]*m", "", colored), self.summary(1, "first-failure"))


if __name__ == "__main__":
    main()
