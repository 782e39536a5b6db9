#!/usr/bin/env python3
"""Replica moves and cordoned log directories follow Kafka's rules."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import first_run, main

THROTTLE = "replica.alter.log.dirs.io.max.bytes.per.second"
SLOW = {"at": "1s", "do": "config", "with": {"set": {THROTTLE: 1000}}}


def move(at, broker=1, directory=1):
    details = {"topic": "t", "partition": 0, "broker": broker, "directory": directory}
    return {"at": at, "do": "move-replica", "with": details}


class Disks(unittest.TestCase):
    def setUp(self):
        self.config: dict = {"log.dirs": "/a,/b,/c", "metadata.log.dir": "/metadata"}
        self.disks: dict = {"*/*": {}}
        self.topic: dict = {"assignment": {"0": [1]}}
        self.producer: dict = {"type": "producer", "topic": "t", "rate": "20/s", "records": 40}
        self.producer["value"] = {"gen": "sequence", "size": 100000}

    def play(self, code, *timeline, **expect):
        scenario = {
            "version": 1,
            "name": "test",
            "run": {"kafka": "4.4", "duration": "20s", "settle": "15s", "maxSettleExtension": "0s"},
            "cluster": {"brokers": {"count": 2}, "config": self.config},
            "storage": {"directories": self.disks},
            "topics": {"t": self.topic},
            "workloads": {"p": self.producer},
            "timeline": timeline,
            "expect": expect,
        }
        run = first_run(scenario, code=code)
        self.notices = json.dumps(run.get("notices"))
        self.moves = run["logDirectories"].get("moves", [])
        self.directories = run["logDirectories"]["directories"]

    def replicas(self):
        return [directory["replicas"] for directory in self.directories]

    def test_either_disk_limits_the_speed_of_a_move(self):
        self.topic["config"] = {"segment.bytes": 1048576}
        for disk, seconds in (("1/0", 4), ("1/1", 2), ("1/2", 0)):
            self.disks = {"*/*": {}, disk: {"bandwidth": "1MB/s"}}
            self.play(0, move("10s"))
            self.assertEqual(self.moves[0]["durationNs"] // 10**9, seconds, disk)

    def test_a_move_to_the_current_directory_cancels_the_move(self):
        self.play(0, SLOW, move("5s"), move("6s", directory=2), move("7s", directory=0))
        self.assertEqual([one["state"] for one in self.moves], ["Cancelled"] * 2)
        self.assertEqual(self.replicas(), [1, 0, 0, 0, 0, 0])

    def test_a_throttled_move_is_unfinished_until_the_throttle_is_raised(self):
        self.play(2, SLOW, move("5s"))
        self.assertIn("step-unfinished", self.notices)
        faster = {"broker": 1, "set": {THROTTLE: 10**8}}
        self.play(0, SLOW, move("5s"), {"at": "8s", "do": "config", "with": faster})

    def test_a_static_throttle_has_no_effect(self):
        self.config[THROTTLE] = 1000
        self.play(0, move("5s"))

    def test_a_missing_replica_is_later_created_in_the_requested_directory(self):
        plan = {"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}
        self.play(2, move("5s", 2, 2), {"at": "6s", "do": "reassign", "with": plan})
        self.assertIn("REPLICA_NOT_AVAILABLE", self.notices)
        self.assertEqual((self.replicas(), self.moves), ([1, 0, 0, 0, 0, 1], []))

    def test_a_reassignment_chooses_directories(self):
        entry = {"topic": "t", "partition": 0, "replicas": [1, 2], "log_dirs": ["/c", "/b"]}
        self.play(0, {"at": "6s", "do": "reassign", "with": {"partitions": [entry]}})
        self.assertEqual(self.replicas(), [0, 0, 1, 0, 1, 0])

    def test_no_move_starts_while_any_directory_is_offline(self):
        self.disks["1/2"] = {"capacity": "1MB"}
        self.play(2, move("5s", directory=2), move("6s"))
        self.assertIn("KAFKA_STORAGE_ERROR", self.notices)
        self.assertEqual([one["state"] for one in self.moves], ["Failed"])

    def test_a_cordoned_broker_gets_no_moves_and_no_new_partitions(self):
        cordon = {"broker": 1, "set": {"cordoned.log.dirs": "*"}}
        topic = {"topic": "u", "partitions": 3, "replicationFactor": 1}
        self.play(
            2,
            {"at": "4s", "do": "config", "with": cordon},
            move("6s"),
            {"at": "7s", "do": "create-topic", "with": topic},
        )
        self.assertIn("INVALID_REPLICA_ASSIGNMENT", self.notices)
        self.assertEqual(self.replicas(), [1, 0, 0, 1, 1, 1])

    def test_the_controller_fails_over_when_the_new_directory_fails(self):
        self.topic["assignment"] = {"0": [1, 2]}
        self.producer["records"] = 200
        failover = {"metric": "partition.leader", "window": ["9s", "12s"], "last": {"min": 2}}
        failure = {"at": "8s", "do": "disk-fail", "target": "directory:1/1"}
        self.play(0, move("5s"), failure, metrics=[failover])

    def test_flush_messages_protects_a_moved_log_from_a_power_loss(self):
        steps = (
            {"at": "4s", "do": "clean-restart", "target": "broker:1"},
            move("12s"),
            {"at": "14s", "do": "power-loss", "target": "broker:1", "for": "1s"},
        )
        self.play(1, *steps)
        self.topic["config"] = {"flush.messages": 1}
        self.play(0, move("1500ms", directory=2), *steps)


if __name__ == "__main__":
    main()
