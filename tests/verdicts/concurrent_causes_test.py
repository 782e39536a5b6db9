"""When two bugs occur in one partition, each is blamed only for its own harm."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import EARLIEST, cause_names
from launcher import SCENARIOS, call_json, first_run, main

TIERED = Path(__file__).resolve().parents[1] / "regressions/remote-metadata-lookup-retried.json"


class ConcurrentCauses(unittest.TestCase):
    def test_a_gap_does_not_explain_the_loss_of_earlier_offsets(self):
        scenario = json.loads(TIERED.read_text("utf-8"))
        del scenario["workloads"]["agent"]["stop"]
        scenario["run"]["duration"] = "60s"
        del scenario["expect"]
        # Broker 1 gets a gap just after a roll. Broker 2 resumes a leadership, and so forgets the
        # epoch of the first remote segments, which it cannot find when it leads again.
        scenario["timeline"] = [
            {"when": {"event": "RecordsAppended", "where": {"topic": "logs", "broker": 2},
                      "count": 31},
             "do": "power-loss", "target": "broker:1", "for": "1s"},
            {"when": {"event": "RecordsAppended", "where": {"topic": "logs", "broker": 3},
                      "count": 32},
             "do": "power-loss", "target": "broker:2", "for": "1s"},
            {"at": "45s", "do": "shutdown", "target": ["broker:1", "broker:3"], "for": "5s"}]
        causes = {one["name"]: one.get("cause", {}).get("name")
                  for one in first_run(scenario)["violations"]}
        self.assertEqual(causes, {"lost-write": "leadership-awaits-registration",
                                  "tiered-replica-state": "leadership-awaits-registration"})

    def test_delayed_requests_explain_every_violation_of_a_pipeline(self):
        scenario = json.loads((SCENARIOS / "transactions/late-end.json").read_text("utf-8"))
        del scenario["exhibit"], scenario["expect"]
        scenario["run"]["duration"] = "40s"
        scenario["cluster"]["features"]["transaction.version"] = 1
        scenario["cluster"]["config"]["offsets.topic.num.partitions"] = 1
        scenario["topics"]["out"] = {"partitions": 2, "replicationFactor": 3}
        scenario["workloads"] = {
            "shop": {"type": "producer", "topic": "bills", "rate": "20/s", "start": "3s",
                     "key": {"gen": "sequence", "cardinality": 30}},
            "clerk": {"type": "transform", "group": "g", "members": 2, "topics": ["bills"],
                      "to": "out", "start": "4s", "batch": 10, "processingPerRecord": "40ms",
                      "abort": 0.3, "consumerConfig": EARLIEST,
                      "producerConfig": {"request.timeout.ms": 500, "linger.ms": 0}}}
        scenario["timeline"][0] |= {"count": 60, "between": ["client:clerk[0]", "brokers"],
                                    "with": {"latency": "2100ms"}, "for": "100ms"}
        runs = call_json("run", scenario, "--seeds", 40)[1]["variants"][0]["runs"]
        violations = [one for run in runs for one in run["violations"]]
        self.assertLessEqual({"G1a", "lost-processing", "double-processing"},
                             {one["name"] for one in violations})
        self.assertEqual([one for one in violations if "cause" not in one], [])
        expected = {f"late-{kind}-without-epochs" for kind in ("end", "offsets", "batch")}
        self.assertLessEqual(set().union(*map(cause_names, runs)), expected)


if __name__ == "__main__":
    main()
