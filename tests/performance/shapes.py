"""Well-known effects of Kafka tuning, each checked with a few simulated runs."""

import json
import subprocess
from collections.abc import Callable
from typing import Any, NamedTuple

Row = dict[str, Any]  # A row of `odradek tune --format json`.

BASE: dict[str, Any] = {
    "version": 1, "name": "shape",
    "run": {"kafka": "4.1", "seed": 1, "duration": "8s", "settle": "2s"},
    "cluster": {"controllers": {"mode": "kraft", "count": 1},
                "brokers": {"count": 3, "machine": {}}},
    "network": {"default": {"latency": "100us"}},
    "topics": {"t": {"partitions": 6, "replicationFactor": 3}},
    "workloads": {"shop": {
        "type": "producer", "topic": "t", "rate": "unlimited", "start": "4s", "stop": "8s",
        "machine": {}, "key": {"gen": "none"}, "value": {"gen": "letters", "size": 1000},
        "config": {"acks": "all"}}}}


def p50(row: Row) -> float:
    return float(row["latencyUs"]["p50"]) / 1000


def p99(row: Row) -> float:
    return float(row["latencyUs"]["p99"]) / 1000


def collections(row: Row) -> float:
    return float(sum(host["collections"] for host in row["hosts"]
                     if host["name"].startswith("broker")))


def rate(row: Row) -> float:
    return float(row["bytesPerSecond"]) / 1e6


class Shape(NamedTuple):
    """An expected effect. `holds` checks the metric's values, one for each configuration."""

    says: str  # The description of the effect.
    tries: list[str]  # Arguments of --try.
    sets: list[str]  # Arguments of --set.
    shown: Callable[[Row], float]  # Extracts the metric.
    unit: str
    holds: Callable[[list[float]], bool]

    def run(self, program: str) -> list[Row]:
        options = [word for one in self.tries for word in ("--try", one)]
        options += [word for one in self.sets for word in ("--set", one)]
        done = subprocess.run([program, "tune", "-", *options, "--format", "json", "-q"],
                              input=json.dumps(BASE), capture_output=True, text=True, check=True)
        rows: list[Row] = json.loads(done.stdout)["rows"]
        return rows


SHAPES = [
    Shape("Latency stays flat until a resource saturates",
          ["rate=5000/s,20000/s,40000/s,unlimited"], [], p50, "ms",
          lambda v: max(v[:2]) < 2 * min(v[:2]) and v[3] > 10 * v[0]),
    Shape("Throughput grows with batch size until per-byte costs dominate",
          ["batch.size=1100,4096,16384,65536,262144"], ["/topics/t/partitions=1"], rate, "MB/s",
          lambda v: v[2] > 3 * v[0] and v[4] < 3 * v[3]),
    Shape("At low load, linger.ms adds directly to latency",
          ["linger.ms=0,5,50"], ["/workloads/shop/rate=10/s"], p50, "ms",
          lambda v: 3 < v[1] - v[0] < 7 and 45 < v[2] - v[0] < 55),
    Shape("acks=all reduces a single producer's throughput",
          ["acks=1,all"], ["/topics/t/partitions=1"], rate, "MB/s", lambda v: v[1] < 0.9 * v[0]),
    Shape("More producers increase total throughput", ["producers=1,4"], [], rate, "MB/s",
          lambda v: v[1] > 1.5 * v[0]),
    Shape("Raising num.io.threads helps only with multiple partitions",
          ["partitions=1,12", "num.io.threads=1,8"],
          ["/workloads/shop/count=32", "/cluster/brokers/count=1", "/topics/t/replicationFactor=1",
           '/cluster/brokers/machine={"cores":6}', "/workloads/shop/config/batch.size=4096"],
          rate, "MB/s",
          lambda v: v[1] < 1.2 * v[0] and v[3] > 1.2 * v[2]),
    Shape("Doubling the traffic doubles the number of GC pauses",
          ["rate=40000/s,80000/s"],
          ["/run/duration=24s", "/workloads/shop/stop=24s", "/workloads/shop/config/acks=1",
           "/workloads/shop/config/batch.size=65536"],
          collections, "pauses", lambda v: 1.5 * v[0] < v[1] < 2.7 * v[0]),
    Shape("Throughput falls as network latency rises",
          ["/network/default/latency=1ms,10ms,50ms"], ["/workloads/shop/config/acks=1"], rate,
          "MB/s", lambda v: v[0] > 4 * v[1] > 12 * v[2]),
    Shape("A slow disk has no effect for several seconds, then latency spikes",
          ["/workloads/shop/stop=10s,20s"],
          ["/run/duration=20s", "/run/settle=20s", "/cluster/brokers/count=1",
           '/cluster/brokers/machine={"memory": "4GiB"}',
           '/storage={"default": {"bandwidth": "50MB/s"}}',
           "/topics/t/replicationFactor=1", "/workloads/shop/count=12", "/workloads/shop/rate=75/s",
           "/workloads/shop/value/size=100000", "/workloads/shop/config/batch.size=131072"],
          p99, "ms", lambda v: v[1] > 20 * v[0]),
]
