"""Checks that the built-in scenarios that pass with KRaft also pass with ZooKeeper.

    both_modes_test.py [NAME...]

Each scenario runs on Kafka 3.9 with an ensemble instead of its controllers. It is not compared if
it depends on KRaft, or if it also fails on 3.9 with KRaft.
NAME selects a scenario, such as replication/leader-crash.
"""

import concurrent.futures
import json
import os
import pathlib
import sys

from launcher import SCENARIOS, call

FOLDERS = ("controller", "directories", "groups", "producer", "replication", "storage",
           "transactions")
# The scenarios in which Kafka behaves differently with ZooKeeper, each with the reason.
KNOWN_DIFFERENCES = {
    "controller/alterations-gone-after-a-restart":
        "a broker reads what was altered before it has threads to compare it with",
    "controller/eligible-though-it-was-removed":
        "the controller is one of the brokers that stand still, and takes no reassignment",
    "controller/life-that-was-not-meant":
        "the leader is the controller, misses the follower's shutdown, and crashes before the "
        "follower's session expires",
    "controller/proposal-from-before-a-return":
        "the controller is cut off from ZooKeeper when broker 3 registers again, so a step's "
        "trigger never fires",
    "directories/flush-fails-at-shutdown":
        "nobody is eligible beside the ISR, and the last of it loses what it has not flushed",
    "directories/stopped-before-it-had-loaded":
        "a leader that nobody has missed goes on in its epoch, though its log has lost its end",
    "replication/ahead-of-an-unclean-leader":
        "a broker that starts while nobody is the controller knows no topic to configure",
    "replication/epoch-without-a-record":
        "the isolated leader is also the controller, so no client learns of its election and it "
        "has no records to truncate",
    "replication/isr-shrinks-and-nobody-notices":
        "who shuts down is stopped first, and the ISR is written to a slow ensemble afterwards",
    "replication/isr-shrinks-behind-a-slow-follower":
        "the controller is the slow follower, and hears late that it is to leave the ISR",
    "replication/leader-epoch-truncation":
        "a new controller gives leaders their places back after 5 s, before the operator does",
    "replication/power-loss-of-all-replicas":
        "a leader that nobody has missed goes on in its epoch, though its log has lost its end",
    "replication/truncation-designs":
        "the network partitions are shorter than the minimum session timeout, so no leader changes",
    "transactions/marker-lost-with-its-leader":
        "the controller is the follower that the leader cannot reach, and stays in the ISR",
}
EXIT_INVALID_SCENARIO = 65
SESSION_TIMEOUT = 9000  # KRaft's default, so that both modes detect a failure equally fast.
SHORTEST_SESSION = 4000  # Two ticks of the ensemble.


def retarget_to_zookeeper(part: object) -> object:
    """Redirects the actions on the controllers to the ZooKeeper servers."""
    if isinstance(part, dict):
        return {key: retarget_to_zookeeper(value) for key, value in part.items()}
    if isinstance(part, list):
        return [retarget_to_zookeeper(one) for one in part]
    return "zookeepers" if part == "controllers" else part


def on_kafka_3_9(scenario: dict) -> dict:
    """Adapts the scenario to Kafka 3.9, which has neither transaction version 2 nor ELR."""
    changed = {**scenario, "run": {**scenario["run"], "kafka": "3.9"}}
    changed["cluster"] = {key: value for key, value in scenario["cluster"].items()
                          if key != "features"}
    changed.pop("exhibit", None)
    return changed


def with_zookeeper(scenario: dict) -> dict:
    config = scenario["cluster"].get("config", {})
    session = max(SHORTEST_SESSION, int(config.get("broker.session.timeout.ms", SESSION_TIMEOUT)))
    changed = {**scenario, "timeline": retarget_to_zookeeper(scenario.get("timeline", []))}
    # Fixes the bug that scenarios/zookeeper/written-and-not-heard.json reproduces.
    changed["protocol"] = {"written-isr-recognized": "on", **scenario.get("protocol", {})}
    changed["cluster"] = {**scenario["cluster"], "controllers": {"mode": "zookeeper"},
                          "config": {"zookeeper.session.timeout.ms": session, **config}}
    return changed


def compare(path: pathlib.Path) -> str:
    """Returns the problem, or the reason why the scenario cannot be compared."""
    scenario = json.loads(path.read_text(encoding="utf-8"))
    if "extends" in scenario:
        return "is a part of another"
    protocols = {workload.get("config", {}).get("group.protocol")
                 for workload in scenario.get("workloads", {}).values() if "group" in workload}
    if protocols == {"consumer"}:
        return "needs the consumer group protocol"  # Both runs would fail, and seek a cause.
    scenario = on_kafka_3_9(scenario)
    code = call("run", with_zookeeper(scenario), "-q").returncode
    if code == 0:
        return ""
    if code == EXIT_INVALID_SCENARIO:
        return "names what only KRaft has"
    if call("run", scenario, "-q").returncode != 0:
        return "does not hold in 3.9"
    return f"FAILS with ZooKeeper: exit code {code}"


def main() -> int:
    chosen = sys.argv[1:]
    paths = {f"{folder}/{path.stem}": path for folder in FOLDERS
             for path in sorted((SCENARIOS / folder).glob("*.json"))}
    names = [name for name in chosen or paths if name not in KNOWN_DIFFERENCES]
    failed = compared = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = pool.map(lambda name: compare(paths[name]), names)
        for name, problem in zip(names, results):
            failed += problem.startswith("FAILS")
            compared += not problem
            print(f"{name}: {problem or 'holds with ZooKeeper'}", flush=True)
    print(f"{compared} hold with ZooKeeper, {failed} fail")
    return 1 if failed or not compared else 0


if __name__ == "__main__":
    sys.exit(main())
