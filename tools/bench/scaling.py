#!/usr/bin/env python3
"""Compares the headroom of five clusters with and without `assess --no-scaling`.

Fails if a utilization differs by more than 15 % of the unscaled one.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

Json = dict[str, Any]
KEYS = {"gen": "uniform", "cardinality": 100_000}
EARLIEST = {"auto.offset.reset": "earliest"}
# The headroom is measured without these limits. Low ones give precise percentages.
SLOW_HARDWARE = ["--set=/cluster/brokers/machine/network=1MB/s",
                 "--set=/storage/default/bandwidth=500KB/s"]


def producer(topic: str, rate: int, size: Any, **fields: Any) -> Json:
    return {"type": "producer", "topic": topic, "rate": f"{rate}/s", "start": "5s",
            "value": {"size": size}} | fields


def group(name: str, topics: list[str], time: Any, **fields: Any) -> Json:
    return {"type": "consumer-group", "group": name, "topics": topics, "count": 2,
            "processingPerRecord": time, "config": dict(EARLIEST)} | fields


def cluster(topics: list[str], brokers: int = 3, **workloads: Json) -> Json:
    return {"version": 1, "name": "test", "run": {"kafka": "4.4", "duration": "35s"},
            "cluster": {"brokers": {"count": brokers, "machine": {"network": "1Gbit/s"}},
                        "config": {"min.insync.replicas": 2}},
            "storage": {"default": {"bandwidth": "20MB/s"}},
            "topics": {name: {"partitions": 6, "replicationFactor": 3} for name in topics},
            "workloads": workloads}


CLUSTERS = {
    "small keyed records": cluster(
        ["t"], p=producer("t", 4000, 200, key=KEYS), g=group("g", ["t"], "300us")),
    "three groups": cluster(
        ["t"], 3, p=producer("t", 2000, 1000, count=3),
        **{name: group(name, ["t"], "100us") for name in "abc"}),
    "compression and skew": cluster(
        ["t"], 5, g=group("g", ["t"], {"dist": "exponential", "mean": "200us"}),
        p=producer("t", 5000, {"dist": "lognormal", "median": 500, "p99": 4000},
                   key={"gen": "zipf", "cardinality": 1000, "s": 1},
                   config={"compression.type": "lz4", "linger.ms": 20})),
    "transactions": cluster(
        ["t", "u"], g=group("g", ["u"], "200us"),
        p=producer("t", 3000, 800, transactions={"records": 1000},
                   config={"transactional.id": "p"}),
        copy={"type": "transform", "group": "copy", "topics": ["t"], "to": "u", "count": 2,
              "processingPerRecord": "100us",
              "consumerConfig": EARLIEST | {"isolation.level": "read_committed"}}),
    "a busy and a quiet topic": cluster(
        ["t", "u"], 6, p=producer("t", 2500, 2000, count=2, arrival="poisson"),
        quiet=producer("u", 5, 300, key=KEYS),
        g=group("g", ["t", "u"], {"dist": "lognormal", "median": "150us", "p99": "1ms"})),
}


def assess(program: str, scenario: Json, *options: str) -> Json:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "case.json").write_text(json.dumps(scenario))
        done = subprocess.run(
            [program, "assess", "case.json", "--only", "headroom", "--format", "json", "--quiet",
             "--jobs", "1", *SLOW_HARDWARE, *options],
            cwd=folder, stdout=subprocess.PIPE, check=False)
    return json.loads(done.stdout)


def percentages(result: Json) -> dict[str, int]:
    return {f"{row['resource']} {column}": row[column] for row in result["headroom"]
            for column in ("now", "withoutBroker")
            if row[column] and row["resource"] in ("network", "disk-writes", "processing")}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    program = str(Path(parser.parse_args().program).resolve())
    is_met = True
    for name, scenario in CLUSTERS.items():
        scaled, real = assess(program, scenario), assess(program, scenario, "--no-scaling")
        print(f"{name}: {scaled['cost']['events']} events instead of {real['cost']['events']}")
        is_met &= scaled["cost"]["events"] < real["cost"]["events"]
        for key, percent in percentages(real).items():
            difference = percentages(scaled).get(key, 0) / percent - 1
            print(f"  {key}: {percent} %, scaled {difference:+.1%}", flush=True)
            is_met &= abs(difference) <= 0.15
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
