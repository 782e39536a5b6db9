#!/usr/bin/env python3
"""Measures a cluster of production size. Fails if a benchmark misses its target."""

import argparse
import json
import sys
import tempfile
from pathlib import Path
from typing import Any

from measured import Cost, cost_of

TOPICS = [f"events-{index}" for index in range(4)]
TARGETS = {"assess": Cost(600, 2000), "rebuild": Cost(60, 2000), "idle-rebuild": Cost(60, 2000)}


def cluster(factor: int = 1) -> dict[str, Any]:
    """30 brokers with 2 TB each. Six groups read 200 MB/s, in records of `factor` kB."""
    workloads: dict[str, Any] = {
        f"source-{topic}": {"type": "producer", "topic": topic, "count": 5, "start": "5s",
                            "rate": f"{10_000 // factor}/s", "value": {"size": 1000 * factor}}
        for topic in TOPICS}
    for index in range(6):
        workloads[f"app-{index}"] = {
            "type": "consumer-group", "group": f"app-{index}", "count": 6, "topics": TOPICS,
            "processingPerRecord": f"{10 * factor}us",
            "config": {"max.poll.records": 500 // factor}}
    racks = ["a", "b", "c"]
    machine = {"cores": 8, "memory": "32GiB", "heap": "6GiB", "network": "10Gbit/s"}
    return {"version": 1, "name": "production", "run": {"kafka": "4.4", "duration": "60s"},
            "cluster": {"brokers": {"count": 30, "racks": racks, "machine": machine},
                        "controllers": {"count": 3, "racks": racks},
                        "config": {"min.insync.replicas": 2}},
            "storage": {"default": {"capacity": "16TB", "bandwidth": "500MB/s"}},
            "topics": {topic: {"partitions": 60, "replicationFactor": 3,
                               "stored": {"size": "83GB"}} for topic in TOPICS},
            "workloads": workloads}


def rebuild(has_traffic: bool) -> dict[str, Any]:
    """`run` does not scale, so this has the records of `assess`. It must end fully replicated."""
    scenario = cluster(500)
    if not has_traffic:
        scenario["workloads"] = {}
    scenario["run"] |= {"duration": "100m", "maxEvents": 1_000_000_000}
    scenario["timeline"] = [{"at": "20s", "do": "disk-wipe", "target": "broker:1", "for": "1s"}]
    scenario["expect"] = {"final": ["isr-full"]}
    return scenario


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--only", choices=TARGETS)
    arguments = parser.parse_args()
    is_met = True
    for name in [arguments.only] if arguments.only else TARGETS:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "production.json")
            if name == "assess":
                file.write_text(json.dumps(cluster()))
                command = ["assess", "--out", f"{folder}/findings"]
            else:
                file.write_text(json.dumps(rebuild(name == "rebuild")))
                command = ["run"]
            cost = cost_of([arguments.program, *command, str(file), "--jobs", "1"], codes=(0,))
        target = TARGETS[name]
        print(f"{name}: {cost.seconds:.0f} CPU s, {cost.megabytes:.0f} MB "
              f"(target: {target.seconds} s, {target.megabytes} MB)")
        is_met &= cost.seconds <= target.seconds and cost.megabytes <= target.megabytes
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
