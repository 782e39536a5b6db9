"""Checks that `odradek validate` accepts the configurations with which confluent-kafka starts."""
import json
import random
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from launch import Launcher, command_of

from librdkafka.cases import Json, generate
from librdkafka.comparison import CLIENT

# Values at and beyond the limits of each key, and of the rules between keys.
VALUES: dict[str, list[Any]] = {
    "fetch.max.bytes": [0, 500_000, 1_000_000, 2_147_483_136], "fetch.min.bytes": [0, 1, 10**8 + 1],
    "message.max.bytes": [999, 1000, 10**8], "auto.offset.reset": ["none", "error", "smallest"],
    "partition.assignment.strategy": [
        "sticky", "roundrobin, range", "range,cooperative-sticky", "cooperative-sticky",
        "org.apache.kafka.clients.consumer.RangeAssignor"],
    "group.protocol": ["classic", "consumer"], "session.timeout.ms": [0, 6000, 400_000],
    "max.poll.interval.ms": [10_000, 500_000], "heartbeat.interval.ms": [1000],
    "client.software.name": ["shop"], "enable.auto.commit": [False, "maybe"],
    "enable.idempotence": [True, False], "acks": [1, -1, "many"], "retries": [0, 3],
    "max.in.flight": [5, 6], "linger.ms": [0.5, 5000, -1], "message.timeout.ms": [0, 3000, 90_000],
    "transactional.id": ["t"], "socket.timeout.ms": [9, 70_000], "reconnect.backoff.ms": [20_000],
    "max.block.ms": [1]}


def configuration(seed: int) -> tuple[str, Json]:
    rng = random.Random(seed)
    keys = rng.sample(list(VALUES), rng.randint(1, 3))
    return rng.choice(["shop", "billing"]), {key: rng.choice(VALUES[key]) for key in keys}


@dataclass
class Configurations:
    count: int
    source: Path = CLIENT

    def test(self, launcher: Launcher, _: Any) -> str:
        cases = [configuration(seed) for seed in range(self.count)]
        starts = json.loads(subprocess.run(
            command_of(CLIENT.with_name("starts.py")), input=json.dumps(cases), text=True,
            capture_output=True, check=True).stdout)
        differences = []
        for (name, config), real in zip(cases, starts, strict=True):
            scenario = generate(1) | {"timeline": []}
            scenario["workloads"][name]["librdkafkaConfig"] = config
            scenario["workloads"]["billing"].pop("commit")
            done = subprocess.run([launcher.program, "validate", "-"], input=json.dumps(scenario),
                                  text=True, capture_output=True)
            if (done.returncode == 0 and "not start" not in done.stdout) != real:
                differences.append(f"{name} {config}: librdkafka starts: {real}\n{done.stdout}")
        assert not differences, "\n".join([f"{len(differences)} differences", *differences])
        return f"librdkafka starts with {sum(starts)} of {self.count} configurations"


CASES = {"librdkafka-configurations": Configurations(400)}
