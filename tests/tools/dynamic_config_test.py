#!/usr/bin/env python3
"""A running cluster rejects invalid changes to tiered storage, share groups and log directories."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

# Each change, and a part of Kafka's error message. The changes apply in order.
CHANGES = [
    ({"topic": "t", "set": {"remote.storage.enable": False}}, "invalid to disable remote storage"),
    ({"topic": "t", "delete": ["remote.storage.enable"]}, "invalid to disable remote storage"),
    ({"topic": "t", "append": {"cleanup.policy": "compact"}}, "cleanup.policy=delete"),
    ({"topic": "t", "set": {"retention.ms": 999}}, "more than retention.ms property value: 999"),
    ({"topic": "t", "set": {"remote.log.copy.disable": True}}, "the identical value"),
    ({"topic": "t", "set": {"remote.log.copy.disable": True, "local.retention.ms": -2}}, None),
    ({"topic": "t", "set": {"remote.storage.enable": False, "remote.log.delete.on.disable": True}},
     None),
    ({"broker": 1, "set": {"log.local.retention.ms": -1}}, "must not be -1 as log.retention.ms"),
    ({"broker": 1, "set": {"remote.log.reader.threads": 21}}, "double the current value 10"),
    ({"broker": 1, "set": {"cordoned.log.dirs": "/c"}}, "Missing entries : /c"),
    ({"broker": 1, "set": {"cordoned.log.dirs": "/b"}}, None),
    ({"group": "g", "set": {"errors.deadletterqueue.topic.name": "__d"}}, "must not start with"),
]


def refusals(change, earlier):
    scenario = {
        "version": 1,
        "name": "config-changes",
        "run": {"kafka": "4.4", "duration": "10s"},
        "cluster": {"brokers": {"count": 1}, "config": {
            "log.dirs": "/a,/b",
            "remote.log.storage.system.enable": True,
            "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
            "rlmm.config.remote.log.metadata.topic.replication.factor": 1}},
        "topics": {"t": {"config": {"remote.storage.enable": True, "local.retention.ms": 1000}}},
        "timeline": [{"at": f"{4 + index}s", "do": "config", "with": each}
                     for index, each in enumerate([*earlier, change])],
    }
    run = first_run(scenario)
    return [each["what"] for each in run["notices"] if each["name"] == "step-refused"]


class ConfigTest(unittest.TestCase):
    def test_changes(self):
        applied: list[object] = []
        for change, message in CHANGES:
            with self.subTest(change):
                refused = refusals(change, applied)
                if message:
                    self.assertIn(message, "".join(refused))
                else:
                    self.assertEqual(refused, [])
                    applied.append(change)


if __name__ == "__main__":
    main()
