"""When two bugs occur in one partition, each is blamed only for its own harm."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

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


if __name__ == "__main__":
    main()
