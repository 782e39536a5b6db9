"""Planned leader changes and replica moves, in generated scenarios."""

import random
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from evidence import cause_names
from launcher import call, first_run, main

GROUP: dict = {"type": "consumer-group", "group": "g", "topics": ["t"],
               "config": {"auto.offset.reset": "earliest"}}


def scenario(draw, versions, seconds, replicas, timeline, **workloads):
    return {
        "version": 1, "name": "case",
        "run": {"kafka": draw.choice(versions), "seed": draw.randint(1, 999),
                "duration": f"{seconds}s"},
        "cluster": {"brokers": {"count": max(2, len(replicas))}, "config": {
            "offsets.topic.num.partitions": 1,
            "offsets.topic.replication.factor": len(replicas)}},
        "topics": {"t": {"assignment": {"0": replicas}}},
        "workloads": {"p": {"type": "producer", "topic": "t", "rate": "5/s"}, **workloads},
        "timeline": timeline}


def at(seconds, action, target=None, **fields):
    return {"at": f"{round(seconds * 1000)}ms", "do": action,
            **({"target": target} if target else {}), **fields}


class LeaderHints(unittest.TestCase):
    def test_a_consumer_follows_a_hint_to_a_broker_that_its_metadata_lacks(self):
        for number in range(8):
            draw = random.Random(number)
            down = draw.randint(48, 60)  # Longer than the session timeout.
            restart = at(draw.uniform(10, 15), "rolling-restart", **{"with": {"down": f"{down}s"}})
            case = scenario(draw, ["3.9"], 2 * down + 45, [1, 2], [restart], c=GROUP)
            if number % 2:
                case["cluster"].update(controllers={"mode": "zookeeper"}, zookeeper={"count": 1})
            with self.subTest(number):
                self.assertEqual(first_run(case, code=0)["groups"][0]["rebalances"], 1)


class ShareAcknowledgements(unittest.TestCase):
    def failed_commits(self, number, change):
        """The leadership moves at 20 s, while the only member works on its first poll."""
        draw = random.Random(number)
        replicas = draw.sample([1, 2, 3], 3)
        member = {"type": "share-group", "group": "s", "topics": ["t"], "members": 1,
                  "processingPerRecord": f"{draw.randint(1200, 1800)}ms"}
        case = scenario(draw, ["4.2", "4.3", "4.4"], 40, replicas, change(replicas), s=member)
        case["workloads"]["p"].update(start="19s", records=1)
        case["cluster"]["config"]["share.coordinator.state.topic.num.partitions"] = 1
        case["topics"]["__share_group_state"] = {
            "assignment": {"0": [replicas[1]]}, "config": {"min.insync.replicas": 1}}
        case["groups"] = {"s": {"config": {"share.auto.offset.reset": "earliest"}}}
        return [error["error"] for error in first_run(case, code=0)["clientErrors"]
                if error["workload"] == "s"]

    def test_a_leader_in_controlled_shutdown_still_accepts_them(self):
        for number in range(6):
            with self.subTest(number):
                self.assertEqual(self.failed_commits(number, lambda replicas: [
                    # The shutdown lasts until every broker has seen the new leader.
                    at(19.9, "partition", between=[f"broker:{replicas[2]}", "controllers"],
                       **{"for": "3s"}),
                    at(20, "shutdown", f"broker:{replicas[0]}", **{"for": "10s"})]), [])

    def test_a_leader_that_becomes_a_follower_rejects_them(self):
        for number in range(3):
            with self.subTest(number):
                self.assertEqual(self.failed_commits(number, lambda replicas: [
                    at(15, "reassign", **{"with": {"partitions": [
                        {"topic": "t", "partition": 0, "replicas": replicas[::-1]}]}}),
                    at(20, "elect-leaders")]), ["UNKNOWN_TOPIC_OR_PARTITION"])


class MoveToReplacedDisk(unittest.TestCase):
    def move(self, number, start, *later):
        """Broker 2 returns with a new disk at 9 s, and registers between 15 s and 19 s."""
        draw = random.Random(number)
        case = scenario(draw, ["4.1", "4.2", "4.3", "4.4"], 55, [1], [
            at(8, "disk-wipe", "broker:2", **{"for": "1s"}),
            at(8, "partition", between=["broker:1", "broker:2"], **{"for": "13s"}),
            at(start + draw.random(), "reassign", **{"with": {"partitions": [
                {"topic": "t", "partition": 0, "replicas": [2]}]}}), *later])
        case["cluster"]["controllers"] = {"count": draw.choice([1, 3])}
        case["workloads"]["p"]["stop"] = "8s"
        return case

    def test_a_crash_afterwards_makes_the_controller_resign(self):
        crash = at(35, "crash", "broker:2", **{"for": "11s"})
        for number in range(6):
            with self.subTest(number):
                case = self.move(number, 10 + number % 4, crash)
                self.assertEqual(cause_names(first_run(case, code=1)),
                                 {"reassignment-keeps-leader"})
                story = call("run", case, "--story", "--until", "55s").stdout
                self.assertGreater(story.count("failed with an unexpected exception"), 1)
                first_run(case | {"protocol": {"reassignment-keeps-leader": "on"}}, code=0)
                first_run(self.move(number, 20, crash), code=0)

    def test_a_new_disk_during_the_move_needs_no_crash(self):
        for number in range(4):
            case = self.move(number, 6)
            # The broker joins the ISR while it is still registered with its old disk.
            case["timeline"][1].update(at="5s", **{"for": "5s"})
            with self.subTest(number):
                self.assertEqual(cause_names(first_run(case, code=1)),
                                 {"reassignment-keeps-leader"})
                first_run(case | {"protocol": {"reassignment-keeps-leader": "on"}}, code=0)


if __name__ == "__main__":
    main()
