"""A generated cluster is imported unchanged, from the kafka-* commands and from `serve`.

ODRADEK_ROUND_TRIPS sets the number of seeds.
"""
import functools
import json
import os
import random
import sys
import tempfile
import unittest
from pathlib import Path

from cluster_summary import summarize
from harness import ImportTest, needs_librdkafka, odradek

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "clients"))
from target import Server, Target, eventually  # noqa: E402

SEEDS = range(int(os.environ.get("ODRADEK_ROUND_TRIPS", "7")))
RELEASES = [("3.9", "zookeeper"), *((version, "kraft") for version in
                                    ("3.9", "4.0", "4.1", "4.2", "4.3", "4.4"))]
# No broker value is a default, which an import may omit.
DYNAMIC = {"message.max.bytes": range(2_000_000, 3_000_000), "log.retention.bytes": [2**33, 2**40],
           "log.segment.bytes": range(4_000_000, 9_000_000)}
STATIC = DYNAMIC | {"replica.lag.time.max.ms": range(10_000, 20_000), "num.partitions": [2, 5],
                    "log.retention.hours": range(1, 99), "auto.create.topics.enable": ["false"]}
TOPIC = {"cleanup.policy": ["compact", "compact,delete", "delete"], "min.insync.replicas": [1],
         "retention.ms": [-1, 3_600_000, 604_800_000], "max.message.bytes": range(9_000, 99_000),
         "unclean.leader.election.enable": ["true", "false"]}
TOPIC_NAMES = ["orders", "Topic", "a.b-c", "_schemas", "7", "Configs", "x" * 120]
COMMANDS = ["topics --describe", "configs --describe --entity-type brokers --all",
            "configs --describe --entity-type topics", "consumer-groups --describe --all-groups"]


def generate(seed):
    draw = random.Random(seed)

    def some(values, least=0):
        return draw.sample(list(values), draw.randint(least, len(values)))

    def config(choices, least=0):
        return {key: str(draw.choice(choices[key])) for key in some(choices, least)}

    version, mode = RELEASES[seed % len(RELEASES)]
    first, count = draw.choice([0, 1, 101]), draw.randint(3, 6)
    ids = range(first, first + count)
    brokers: dict = {"count": count, "firstId": first}
    if draw.random() < 0.7:
        brokers |= {"racks": [draw.choice(["eu-1a", "eu-1b", "3"]) for _ in ids]}
    controllers: dict = {"mode": mode}
    if mode == "kraft":
        controllers |= {"count": draw.choice([1, 3]), "combined": draw.random() < 0.5}
    topics = {}
    for name in some(TOPIC_NAMES, 1):
        factor = draw.randint(1, 3)
        topics[name] = {"config": config(TOPIC), "assignment": {
            str(index): draw.sample(ids, factor) for index in range(draw.randint(3, 12))}}
    groups = some(["billing", "GROUP", "app.v2"], 1)
    targets: list[dict] = [{}, *({"broker": one} for one in some(ids))]
    return {
        "version": 1, "name": "generated", "run": {"kafka": version, "seed": seed},
        "cluster": {"brokers": brokers, "controllers": controllers,
                    "config": config(STATIC) | {"offsets.topic.num.partitions": "3",
                                                "group.initial.rebalance.delay.ms": "100"},
                    "nodeConfig": {f"broker:{one}": config(STATIC, 1) for one in some(ids)}},
        "topics": topics,
        "groups": {name: {"config": {"consumer.session.timeout.ms": "50000"}}
                   for name in some(groups) if version != "3.9"},
        "workloads": {f"readers-{index}": {"type": "consumer-group", "group": name, "start": "2s",
                                           "count": draw.randint(1, 3), "topics": some(topics, 1)}
                      for index, name in enumerate(groups)},
        "timeline": [{"at": "0s", "do": "config", "with": {**target, "set": config(DYNAMIC, 1)}}
                     for target in targets]}


def essentials(scenario):
    """The summary after the dynamic changes, in which the defaults for all brokers come first."""
    summary = summarize(scenario)
    for change in (step["with"] for step in scenario["timeline"] if step["do"] == "config"):
        for name, entity in summary.items():
            kind, node = name.split(" ", 1)
            if kind == "broker" and str(change.get("broker", node)) == node:
                entity["config"] |= change["set"]
    return summary | {"kafka": scenario["run"]["kafka"],
                      # No source shows the racks of controllers.
                      "controllers": {"combined": False, **scenario["cluster"]["controllers"],
                                      "racks": None}}


def has_started(server, scenario):
    """Whether the groups are complete and the dynamic changes have been made."""
    if any(step["state"] != "fired" for step in server.control("/v1/steps")["steps"]):
        return False
    members = {one["group"]: one["count"] for one in scenario["workloads"].values()}
    responses = Target(server.bootstrap).ask_brokers("DescribeGroups", 4, groups=list(members))
    return members == {group["group_id"]: len(group["members"]) for response in responses
                       for group in response["groups"] if group["group_state"] == "Stable"}


@needs_librdkafka
class RoundTrip(ImportTest):
    maxDiff = None

    def output_of(self, command, folder):
        return odradek(*command.split(), cwd=folder, code=0).stdout

    def test_through_the_kafka_commands(self):
        for seed in SEEDS:
            with self.subTest(seed=seed), tempfile.TemporaryDirectory() as folder:
                scenario = generate(seed)
                scenario["run"]["duration"] = "20s"
                Path(folder, "s.json").write_text(json.dumps(scenario))
                self.output_of("run s.json --out out", folder)
                commands = COMMANDS + [f"configs --describe --group {name}"
                                       for name in scenario["groups"]]
                if scenario["cluster"]["controllers"]["mode"] == "kraft":
                    commands += ["features describe", "metadata-quorum describe --status"]
                random.Random(seed).shuffle(commands)
                files = {one: self.output_of(f"kafka-{one} --at 19s", folder) for one in commands}
                if seed % 2:
                    files = {"terminal.txt": "".join(files.values())}
                self.assertEqual(essentials(self.imported(files).scenario), essentials(scenario))

    def test_through_serve(self):
        for seed in SEEDS:
            scenario = generate(seed)
            with self.subTest(seed=seed), Server(scenario) as server:
                eventually("it has started", functools.partial(has_started, server, scenario))
                result = self.imported({}, "--bootstrap-server", server.bootstrap,
                                       "--sample-interval", "0s", "--timeout", "2m")
                controllers = scenario["cluster"]["controllers"]
                if controllers.get("combined") is False:
                    # Like brokers with a dynamic quorum, `serve` has no controller.quorum.voters.
                    self.assertIn("voters of the KRaft quorum are not read", result.differences)
                    result.scenario["cluster"]["controllers"]["count"] = controllers["count"]
                self.assertEqual(essentials(result.scenario), essentials(scenario))


if __name__ == "__main__":
    unittest.main(verbosity=2)
