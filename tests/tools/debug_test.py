"""From a failing seed to its cause with `debug` and `explain`, and to a test with `shrink`."""

import json
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call, call_json, case_sample, first_run, main, odradek

load_tests = case_sample
TRACED = re.compile(r"(\d+\.\d{6} s)  .*?#(\d+)\n", re.S)


def shop(timeline=(), config=None, **fields):
    return {
        "version": 1, "name": "shop", "run": {"kafka": "4.4", "seed": 1, "duration": "30s"},
        "cluster": {"controllers": {"count": 1}, "brokers": {"count": 3},
                    "config": {"offsets.topic.num.partitions": 1}},
        "topics": {"in": {"assignment": {"0": [2, 1, 3]}}},
        "workloads": {
            "p": {"type": "producer", "topic": "in", "rate": "10/s", "config": config or {},
                  "key": {"gen": "sequence", "cardinality": 1}},
            "g": {"type": "consumer-group", "group": "g", "topics": ["in"],
                  "config": {"auto.offset.reset": "earliest"}}},
        "timeline": list(timeline), "expect": {"invariants": ["all", "key-order"]}} | fields


def late_request(at, latency):
    return shop([
        {"at": f"{at}s", "do": "link", "between": ["client:p", "broker:2"], "for": "900ms",
         "with": {"latency": f"{latency}s"}},
        {"at": f"{at + 1}s", "do": "kill-client", "target": "client:p", "for": "1s"}])


def lost_write(at):
    return shop([{"at": f"{at}s", "do": "partition", "for": "15s",
                  "between": ["broker:2", ["brokers", "controllers"]]}], {"acks": 1})


# Their violations are detected only at the end.
EXHIBITS = ("log-start-written-at-once", "recovery-stops-at-a-gap", "truncate-in-each-epoch",
            "transactional-commit-is-fenced", "verification-guard-unique")
CHAOS = {"from": "5s", "faults": [
    {"every": "6s", "do": "crash", "target": "broker:*(1)", "for": "1s"}]}


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def session(self, scenario, *commands, code=0):
        (self.folder / "run.json").write_text(json.dumps(scenario))
        done = odradek("debug", "run.json", input="\n".join(commands) + "\n", cwd=self.folder,
                       code=code)
        return done.stdout if code == 0 else done.stderr

    def last(self, scenario, *commands):
        """Returns what the last command prints."""
        before = self.session(scenario, *commands[:-1])
        return self.session(scenario, *commands).removeprefix(before)

    def faults(self, scenario, *commands):
        text = " ".join(self.last(scenario, *commands, "show faults").split())
        return re.findall(r"\d+ (ACTIVE|past|to come) (\S+) s(?: to \S+ s)?: (\S+) ", text)


class Violations(Case):
    def stop(self, scenario):
        text = self.session(scenario, "run")
        self.assertIn("stopped at an invariant violation", text)
        return float(TRACED.search(text)[1][:-2]), " ".join(text.split())

    def test_run_stops_when_a_late_record_arrives_and_only_once(self):
        for at, latency in ((8, 4), (10, 6), (14, 9)):
            with self.subTest(at=at, latency=latency):
                scenario = late_request(at, latency)
                time, text = self.stop(scenario)
                self.assertIn("key-order", text)
                self.assertTrue(at + latency < time < at + latency + 1.5, text)
                self.assertIn("the run ended", self.last(scenario, "run", "run"))
                [violation] = first_run(scenario, code=1)["violations"]
                self.assertAlmostEqual(violation["timeNs"] / 1e9, time, 5)

    def test_run_stops_at_the_truncation_of_a_lost_write(self):
        for at in (5, 9):
            with self.subTest(at):
                time, text = self.stop(lost_write(at))
                self.assertIn("truncates its log", text)
                self.assertTrue(at + 15 <= time < 30, text)

    def test_all_tools_lead_to_the_same_decisive_event(self):
        exhibits = json.loads(odradek("museum", "list", "--format=json").stdout)["exhibits"]
        runs = [["--exhibit", one["name"], "--seed", one["firstSeed"]]
                for one in exhibits if one["name"] in EXHIBITS]
        self.assertEqual(len(runs), len(EXHIBITS))
        for run in runs:
            with self.subTest(run):
                self.check_decisive_events(run)

    def check_decisive_events(self, run):
        done = odradek("run", *run, "--format=json", "--report=html=r.html", cwd=self.folder)
        result = json.loads(done.stdout)["variants"][0]["runs"][0]
        violations = [one for one in result["violations"] if "decisive" in one]
        self.assertTrue([one for one in violations if one["timeNs"] == result["endNs"]])
        stops = odradek("debug", result["repeat"], input="run\n" * len(violations)).stdout
        stopped_at = [TRACED.search(text)[2] for text in stops.split("stopped at an inv")[1:]]
        page = re.search(r'id="report">(.*?)</script>', (self.folder / "r.html").read_text(), re.S)
        shown = [(one["law"], one["t"]) for one in json.loads(page[1])["runs"][0]["findings"]]
        for one in violations:
            self.assertIn(str(one["decisive"]["event"]), stopped_at)
            self.assertIn((one["name"], one["decisive"]["timeNs"] // 1000), shown)
        last = max(violations, key=lambda one: one["timeNs"])
        explained = json.loads(odradek("explain", *run, "--violation", last["name"],
                                       "--time-budget=1ms", "--format=json").stdout)
        self.assertIn(explained["complaints"][explained["explained"]]["decisiveEvent"],
                      [step["event"] for step in explained["steps"] if not step["aside"]])


class Moving(Case):
    def test_back_finds_what_run_has_passed(self):
        scenario = shop(chaos=CHAOS)
        short = '{"metric":"partition.isr","labels":{"topic":"in"},"op":"<","value":3}'
        for condition in ("ProcessCrashed", "IsrShrunk", short):
            with self.subTest(condition):
                first = TRACED.search(self.session(scenario, f"run {condition}"))[2]
                found = self.session(scenario, "run", *[f"back {condition}"] * 30)
                self.assertEqual(TRACED.findall(found)[-1][1], first)
                self.assertGreater(len(TRACED.findall(found)), 1)
                self.assertIn("not found before this event", found)

    def test_a_stop_shows_the_matching_event_with_its_fields(self):
        shrunk = "IsrShrunk: topic in, partition 0, broker 2"
        only_in = '{"event":"IsrShrunk","where":{"topic":"in"}}'
        for commands, event in ((["run IsrShrunk"], shrunk),
                                (["run LeaderElected"], "LeaderElected: topic in, partition 0"),
                                ([f"run {only_in}", "step", "back IsrShrunk"], shrunk),
                                (["run IsrShrunk", "show event"], shrunk)):
            with self.subTest(commands):
                self.assertIn(event, " ".join(self.last(lost_write(5), *commands).split()))
        self.assertNotIn("IsrShrunk: topic __", self.session(lost_write(5), f"run {only_in}"))

    def test_back_to_a_name_reverses_next(self):
        scenario = shop(chaos=CHAOS)
        self.assertEqual(self.last(scenario, "run 4s", "next in-0", "next in-0", "back in-0"),
                         self.last(scenario, "run 4s", "next in-0"))

    def test_a_printed_time_leads_to_its_event(self):
        scenario = lost_write(5)
        printed = TRACED.findall(self.session(scenario, "run 14s", *["next in-0"] * 4))[1:]
        self.assertEqual(len(printed), 4)
        for time, number in printed:
            with self.subTest(time):
                self.assertNotIn("not happened", self.session(scenario, f"run {time}",
                                                              f"why #{number}"))

    def test_the_time_of_a_routine_event_leads_to_its_trace(self):
        scenario = late_request(8, 4)
        appends = re.findall(r"(\d+\.\d{6} s)  broker-2 as leader of in-0, appends",
                             call("explain", scenario).stdout)
        self.assertTrue(appends)
        for time in appends:
            self.assertIn("RecordsAppended: topic in, partition 0, broker 2",
                          " ".join(self.session(scenario, f"run {time}").split()))


class Views(Case):
    def test_the_replicas_of_a_cut_off_leader_have_different_records(self):
        def records(which):
            text = self.last(lost_write(5), "run 18s", f"show records in-0 {which}")
            return re.findall(r"(?m)^  (\d+) +(p\[0\]#\d+) ", text)

        self.assertEqual(records("broker-2 10"), records("broker-1 10"))
        self.assertEqual(records("broker-2 10")[0], ("10", "p[0]#10"))
        self.assertNotEqual(records("broker-2")[-1], records("broker-1")[-1])
        self.assertIn("neither a replica", self.session(shop(), "run 5s", "show records in-0 x",
                                                        code=64))

    def test_records_have_the_values_that_a_test_supplied(self):
        sends = [{"at": "2s", "do": "call", "target": "client:p",
                  "with": {"method": "send", "topic": "in", "value": value}}
                 for value in ("tea", "x" * 100)]
        scenario = shop(sends, workloads={"p": {"type": "scripted-producer"}})
        self.assertRegex(self.last(scenario, "run 5s", "show records in-0"),
                         r'(?s)value.*"tea"\n.*"x{24}"\.\.\.\n')
        self.assertNotIn("value", self.last(shop(), "run 5s", "show records in-0"))

    def test_an_error_points_to_the_debuggers_help(self):
        text = self.session(shop(), "show missing-0", code=64)
        self.assertIn("The debugger's command `help`", text)
        self.assertNotIn("odradek help", text)

    def test_a_dead_producers_request_is_in_flight(self):
        scenario = late_request(10, 6)
        text = " ".join(self.last(scenario, "run 11.5s", "show messages p[0]").split())
        self.assertRegex(text, r"ProduceRequest from p\[0\] to broker-2, sent at 10\.\d+ s, "
                               r"is due at 16\.")
        text = " ".join(self.last(scenario, "run 10.9s", "show p[0]").split())
        self.assertIn("in-0: a batch awaits the response of broker-2", text)
        self.assertIn("in-0: it fetches at offset", self.last(scenario, "run 9s", "show g[0]"))

    def test_the_end_of_a_repaired_power_loss_does_not_end_the_next(self):
        steps = [{"at": "5s", "do": "power-loss", "for": "10s"}, {"at": "7s", "do": "restart"},
                 {"at": "9s", "do": "power-loss", "for": "15s"}]
        scenario = shop([step | {"target": "broker:1"} for step in steps])
        for time, state in ((8, "up"), (20, "powered off"), (25, "up")):
            self.assertIn(f"broker-1 is {state}",
                          self.last(scenario, f"run {time}s", "show broker-1"))

    def test_a_name_precedes_an_abbreviation(self):
        self.assertIn("group g is Stable", self.last(shop(), "run 9s", "show g"))

    def test_faults_are_past_active_or_to_come(self):
        states = [row[0] for row in self.faults(late_request(10, 6), "run 10.5s")]
        self.assertEqual(states, ["ACTIVE", "to come"])
        states = [row[0] for row in self.faults(late_request(10, 6), "run 11.5s")]
        self.assertEqual(states, ["past", "ACTIVE"])


class Branches(Case):
    def test_skip_and_move_change_one_random_fault(self):
        scenario = shop(chaos=CHAOS)
        before = self.faults(scenario)
        self.assertGreater(len(before), 2)
        for index in (0, len(before) - 1):
            others = before[:index] + before[index + 1:]
            self.assertEqual(self.faults(scenario, f"skip {index + 1}"), others)
            self.assertEqual(self.faults(scenario, f"move {index + 1} 3s"),
                             [("to come", "3.000000", before[index][2]), *others])
        self.assertIn("no fault 99", self.session(scenario, "skip 99", code=64))

    def test_the_failure_goes_with_its_fault_and_returns_with_undo(self):
        scenario = late_request(10, 6)
        failure = self.session(scenario, "run")
        for edit in ("skip 1", "skip 2", "move 2 25s"):
            with self.subTest(edit):
                self.assertIn(": ok", self.last(scenario, edit, "run"))
                self.assertEqual(self.last(scenario, "run 5s", edit, "run", "undo", "run"), failure)
        self.assertIn("nothing to undo", self.session(scenario, "undo", code=64))

    def test_a_step_that_never_came_stays_in_the_branch(self):
        def crash(broker, at):
            return {"at": at, "do": "crash", "target": f"broker:{broker}", "for": "1s"}

        alone = {"metric": "partition.isr", "labels": {"topic": "in"}, "op": "==", "value": 1}
        scenario = shop([crash(1, "5s"), crash(3, "35s"),
                         {"when": alone, "do": "pause", "target": "broker:2", "for": "1s"}])
        scenario["run"]["duration"] = "60s"
        self.assertIn(": inconclusive", self.session(scenario, "run", "save same.json"))
        odradek("run", "same.json", cwd=self.folder, code=2)
        self.assertEqual([row[2] for row in self.faults(scenario, "move 2 5s")][-1], "broker-2")
        self.assertIn("run.duration", self.session(scenario, "move 1 60s", code=64))

    def test_a_step_can_wait_for_a_skipped_one(self):
        scenario = shop([{"id": "a", "at": "5s", "do": "pause", "target": "broker:1", "for": "1s"},
                         {"after": "a", "delay": "3s", "do": "pause", "target": "broker:3",
                          "for": "1s"}])
        self.assertEqual([row[2] for row in self.faults(scenario, "skip 1")], ["broker-3"])

    def test_a_saved_branch_has_the_added_step_unless_it_was_undone(self):
        scenario = late_request(10, 6)
        kill = scenario["timeline"].pop()
        add = "do " + json.dumps({key: kill[key] for key in kill if key != "at"})
        for commands, code in (((add,), 1), ((add, "run 20s", "undo"), 0)):
            text = self.last(scenario, "run 11s", *commands, "save branch.json")
            self.assertEqual(text, "odradek run branch.json\n")
            odradek("run", "branch.json", cwd=self.folder, code=code)

    def test_undo_and_a_further_step_keep_the_earlier_ones(self):
        def pause(broker):
            return "do " + json.dumps({"do": "pause", "target": f"broker:{broker}", "for": "1s"})

        for start in ([], ["run 5s"], ["run 10s", "event"]):
            with self.subTest(start):
                faults = self.faults(shop(), *start, pause(1), pause(2), "undo", pause(3))
                self.assertEqual([row[2] for row in faults], ["broker-1", "broker-3"])
        self.assertIn("replaces 1 step", self.last(shop(), "run 9s", pause(1), "run 5s", pause(2)))

    def test_an_added_step_keeps_its_id(self):
        cut = {"id": "a", "do": "partition", "between": ["broker:1", "broker:2"]}
        heal = {"do": "heal", "with": {"step": "a"}}
        steps = ["run 5s", f"do {json.dumps(cut)}", "run 7s", f"do {json.dumps(heal)}"]
        for scenario in (shop(), shop(chaos=CHAOS | {"from": "15s"})):
            self.assertEqual(self.faults(scenario, *steps, "run 8s")[0][0], "past")
            self.assertEqual(self.faults(scenario, *steps, "move 2 9s", "run 8s")[0][0], "ACTIVE")
            self.session(scenario, *steps, "save branch.json")
            odradek("run", "branch.json", cwd=self.folder, code=0)

    def test_replay_and_debug_take_the_same_changes(self):
        scenario = late_request(10, 6)
        kill = json.dumps({"do": "kill-client", "target": "client:p", "for": "1s"})
        for changes, code in ((["skip 2"], 0), (["move 2 25s"], 0), (["skip 2", kill], 1),
                              ([f"do {kill}", "skip 1"], 0), (["move 2 10.95s"], 1)):
            with self.subTest(changes):
                options = ["--until=10.95s", *[f"--then={change}" for change in changes]]
                typed = [f"do {one}" if one == kill else one for one in changes]
                session = self.session(scenario, "run 10.95s", *typed, "run")
                self.assertIn("key-order" if code else ": ok", session)
                self.assertEqual(session, odradek("debug", "run.json", *options, input="run\n",
                                                  cwd=self.folder).stdout)
                odradek("replay", "run.json", *options, cwd=self.folder, code=code)

    def test_a_step_that_the_cluster_cannot_apply_is_refused(self):
        quota = {"do": "config", "with": {"clientId": "p", "set": {"producer_byte_rate": 100}}}
        self.assertIn("without quotas", self.session(shop(), "run 5s", "do " + json.dumps(quota),
                                                     code=65))


class Causes(Case):
    def causes(self, scenario):
        return {one["cause"] and one["cause"]["name"]
                for one in first_run(scenario)["violations"]}

    def test_a_late_request_has_its_cause_unless_its_sender_is_fenced_or_alive(self):
        for at, latency in ((8, 4), (14, 9)):
            scenario = late_request(at, latency)
            self.assertEqual(self.causes(scenario), {"request-outlives-producer"})
            scenario["workloads"]["p"]["config"] = {"transactional.id": "p"}
            self.assertEqual(self.causes(scenario), set())
        alive = late_request(8, 4)
        alive["timeline"].pop()
        alive["workloads"]["p"]["config"] = {"enable.idempotence": False,
                                             "request.timeout.ms": 1000}
        self.assertTrue(self.causes(alive))
        self.assertNotIn("request-outlives-producer", self.causes(alive))

    def test_explain_keeps_the_cause_of_a_run_with_chaos(self):
        chaos = {"from": "25s", "faults": [
            {"every": "1s", "do": "pause", "target": "broker:3", "for": "10ms"}]}
        text = call("explain", late_request(8, 4) | {"chaos": chaos}).stdout
        self.assertIn("cause: request-outlives-producer", text)

    def test_a_sweep_shows_every_cause_before_its_notices(self):
        steps = late_request(8, 4)["timeline"] + lost_write(14)["timeline"]
        sweep = {"": {
            "late": {"timeline": steps[:2]},
            "lost": {"timeline": steps[2:], "workloads": {"p": {"config": {"acks": 1}}}},
            "twice": {"timeline": [{"at": "5s", "do": "drop-response", "with": {"api": "Produce"}}],
                      "workloads": {"p": {"config": {"enable.idempotence": False}}}}}}
        text = call("sweep", shop(sweep=sweep), "--seeds=2", "--keep-going", code=1).stdout
        self.assertNotIn("failure not shown", text)
        for cause in ("request-outlives-producer", "acks-1", "no-idempotence"):
            self.assertIn(f'"cause":"{cause}"', text)
            self.assertNotIn("notice", text[:text.index(f'"cause":"{cause}"')])


class RegressionTests(Case):
    def check_edits(self, scenario):
        shrunk = call_json("shrink", scenario, code=0)[1]
        small = shrunk["scenario"]
        self.assertFalse([step for step in small["timeline"] if step.get("optional")])
        more = {"other": {"partitions": 2, "replicationFactor": 1}}
        for edit in ({"topics": more | small["topics"]},
                     {"topics": more | small["topics"], "workloads": small["workloads"] | {
                         "another": {"type": "producer", "topic": "other", "rate": "7/s"}}},
                     {"run": small["run"] | {"seed": 54321}}):
            text = call("run", small | edit, code=1).stdout
            self.assertIn(shrunk["violation"]["name"], text)
        return shrunk

    def test_a_lucky_race_becomes_one_that_every_seed_loses(self):
        scenario = late_request(10, 1)
        scenario["run"]["seeds"] = 200
        scenario["timeline"][0]["with"]["latency"] = {
            "dist": "lognormal", "median": "100ms", "p99": "3s"}
        scenario["workloads"]["p"] |= {"rate": "4/s", "key": {"gen": "uniform", "cardinality": 3}}
        shrunk = self.check_edits(scenario)
        self.assertEqual(shrunk["otherSeeds"]["failed"], shrunk["otherSeeds"]["tried"])
        self.assertNotIn("seeds", shrunk["scenario"]["run"])

    def test_a_failure_that_needs_luck_gets_enough_seeds(self):
        scenario = shop(config={"enable.idempotence": False}, timeline=[
            {"at": "5s", "do": "link", "between": ["client:p", "broker:2"], "for": "1s",
             "with": {"reset": 0.02}}])
        scenario["run"] |= {"seeds": 200, "duration": "8s"}
        shrunk = self.check_edits(scenario)
        rate = shrunk["otherSeeds"]["failed"] / shrunk["otherSeeds"]["tried"]
        self.assertLess((1 - rate) ** shrunk["scenario"]["run"].get("seeds", 1), 0.001)
        call("run", shrunk["scenario"], "--set=/workloads/p/config/enable.idempotence=true", code=0)

    def test_after_the_fix_the_file_passes_only_if_the_leader_is_still_replaced(self):
        for at, broker in ((5, 2), (9, 3)):
            scenario = lost_write(at)
            scenario["topics"]["in"] = {"assignment": {"0": [broker, 1, 5 - broker]}}
            scenario["timeline"][0]["between"][0] = f"broker:{broker}"
            scenario["cluster"]["config"]["min.insync.replicas"] = 2
            small = call_json("shrink", scenario, "--violation=lost-write", code=0)[1]["scenario"]
            self.assertEqual(small["cluster"]["config"]["min.insync.replicas"], 2)
            fix = "--set=/workloads/p/config/acks=all"
            call("run", small, fix, code=0)
            missed = call("run", small, fix, "--set=/timeline/0/for=1s", code=2)
            self.assertIn("not reached", missed.stdout)

    def test_the_idle_time_before_a_fault_goes(self):
        scenario = lost_write(570)
        scenario["run"]["duration"] = "580s"
        scenario["workloads"]["p"]["rate"] = "1/s"
        small = call_json("shrink", scenario, code=0)[1]
        self.assertLessEqual(small["after"]["durationNs"], 60e9)


if __name__ == "__main__":
    main()
