"""An excuse concerns its own records, and every command doubts what had no effect."""

import json
import pathlib
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import healthy
from launcher import call, call_json, first_run, main, odradek

NEVER = {"when": {"event": "LeaderElected", "count": 1000}, "do": "crash", "target": "broker:1",
         "for": "2s"}


def spike(other_topic=None, rate=500):
    """A burst that takes the group longer than the run, beside a producer that never stops."""
    given = healthy(timeline=[{"at": "10s", "do": "set-workload", "for": "10s",
                               "with": {"workload": "shop", "rate": f"{rate}/s"}}])
    given["workloads"]["shop"]["rate"] = "1/s"
    given["workloads"]["billing"]["processingPerRecord"] = "400ms"
    given["workloads"]["billing"]["config"]["max.poll.records"] = 50
    if other_topic:
        given["workloads"]["logger"] = {"type": "producer", "topic": other_topic, "rate": "1/s",
                                        "start": "5s", "stop": "1h"}
    return given


def unread(run):
    return [each["acceptance"] for each in run["findings"] if each["kind"] == "unread"]


class Excuses(unittest.TestCase):
    def test_traffic_excuses_no_older_backlog(self):
        for topic in (None, "invoices", "orders"):
            with self.subTest(topic):
                self.assertEqual(unread(first_run(spike(topic))), ["none"])

    def test_assess_fails_for_a_backlog_that_needs_no_fault(self):
        call("assess", spike("invoices"), "--only", "own-timeline", code=1)

    def test_the_run_waits_for_a_group_that_the_traffic_does_not_reach(self):
        self.assertEqual(unread(first_run(spike("invoices", rate=50), code=0)), [])

    def test_traffic_excuses_the_records_in_flight(self):
        given = healthy()
        given["workloads"]["shop"] |= {"stop": "1h", "rate": "20/s"}
        given["workloads"]["billing"]["config"]["fetch.min.bytes"] = 100_000
        self.assertEqual(unread(first_run(given, code=0)), ["harmless"])


class Steps(unittest.TestCase):
    def test_one_seed_suffices_for_each_variant(self):
        given = healthy(timeline=[
            {"at": "10s", "do": "crash", "target": "broker:*(1)", "for": "15s"},
            {"when": {"event": "BrokerFenced", "where": {"broker": 1}}, "do": "pause",
             "target": "broker:2", "for": "100ms"}])
        _, result = call_json("run", given, "--seeds", 8, code=0)
        missed = [any(notice["name"] == "step-never-came" for notice in run["notices"])
                  for run in result["variants"][0]["runs"]]
        self.assertEqual(set(missed), {True, False})
        given = healthy(timeline=[{"at": "10s", "do": "pause", "target": "broker:1", "for": "1s"}])
        given["sweep"] = {"/timeline/0/at": ["10s", "50s"]}
        _, result = call_json("run", given, code=2)
        self.assertEqual([each["detail"].split(":")[0] for each in result["findings"]], ["at=50s"])

    def test_one_variant_suffices_for_a_sometimes(self):
        given = healthy(timeline=[{"at": "10s", "do": "crash", "target": "broker:1", "for": "15s"}])
        given["expect"] = {"sometimes": [
            {"name": "fenced", "when": {"event": "BrokerFenced", "where": {"broker": 2}}}]}
        for targets, code in ((["broker:1", "broker:2"], 0), (["broker:1", "broker:3"], 2)):
            given["sweep"] = {"/timeline/0/target": targets}
            call("run", given, code=code)

    def test_a_crash_of_a_stopped_broker_counts_only_if_it_prolongs_the_outage(self):
        for length, code in (("2s", 2), ("20s", 0)):
            call("run", healthy(timeline=[
                {"at": "10s", "do": "crash", "target": "broker:1", "for": "10s"},
                {"at": "12s", "do": "crash", "target": "broker:1", "for": length}]), code=code)

    def test_merged_shards_miss_a_step_that_each_of_them_misses(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "case.json").write_text(json.dumps(healthy(timeline=[NEVER])))
            for shard in (1, 2):
                odradek("sweep", "case.json", "--seeds", 2, "--shard", f"{shard}/2", "--out",
                        f"shard{shard}", cwd=folder, code=0)
            self.assertIn("case.json:1:",
                          odradek("merge", "shard1", "shard2", cwd=folder, code=2).stdout)

    def test_assess_needs_the_steps_of_the_file(self):
        done = call("assess", healthy(timeline=[NEVER]), "--only", "own-timeline", code=2)
        self.assertIn("case.json:1:", done.stdout)
        call("assess", healthy(timeline=[NEVER | {"optional": True}]), "--only", "own-timeline",
             code=0)


class IgnoredInput(unittest.TestCase):
    def test_it_reaches_the_findings_of_every_command(self):
        given = healthy()
        given["run"]["kafka"] = "4.1"
        del given["cluster"]["config"]["share.coordinator.state.topic.num.partitions"]
        given["topics"]["invoices"]["config"] = {"compression.type": "none"}
        doubts = [each for each in first_run(given, code=2)["findings"]
                  if each["kind"] == "inconclusive"]
        self.assertEqual([each["name"] for each in doubts], ["input-ignored"])
        self.assertIn("/topics/invoices/config/compression.type", doubts[0]["what"])
        call("assess", given, "--only", "broker-crash", code=2)
        call("explore", given, "--faults", 1, "--kinds", "crash", code=2)

    def test_a_replay_clears_neither_an_unknown_field_nor_a_saved_failure(self):
        for name, change in (("scenario.json", {"laterField": 1}),
                             ("run.json", {"outcome": "violated"})):
            with self.subTest(name), tempfile.TemporaryDirectory() as folder:
                call("run", healthy(), "--out", folder, code=0)
                saved = pathlib.Path(folder, "case", "latest")
                self.assertIn("SAME", odradek("replay", saved, code=0).stdout)
                file = saved / name
                file.write_text(json.dumps(json.loads(file.read_text()) | change))
                self.assertNotIn("SAME", odradek("replay", saved, code=2).stdout)


if __name__ == "__main__":
    main()
