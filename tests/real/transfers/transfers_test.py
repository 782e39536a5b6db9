#!/usr/bin/env python3
"""The simulated transfers take as long as the recorded ones on real Kafka. It starts no Kafka."""

import json
import sys
import unittest

from compare import HERE, RECORD, SCENARIOS, TOLERANCE, is_close, simulate

sys.path.append(str(HERE.parents[1]))
from launcher import main

ATTEMPTS = [json.loads(line) for line in RECORD.read_text().splitlines()]


def real_runs(name: str) -> list[dict[str, float]]:
    return [one["real"] for one in ATTEMPTS if one["scenario"] == name and "real" in one]


class Transfers(unittest.TestCase):
    def test_each_seed_is_close_to_every_real_run(self) -> None:
        for name, path in SCENARIOS.items():
            self.assertTrue(real_runs(name), f"run compare.py {name}")
            for seed in (1, 2, 3):
                simulated = simulate(path, "--seed", seed)
                for real in real_runs(name):
                    with self.subTest(name, seed=seed):
                        self.assertTrue(is_close(simulated, real), (simulated, real))

    def test_a_rebuild_delays_transactions_as_long_as_on_kafka(self) -> None:
        simulated = simulate(SCENARIOS["rebuild-transactions"])
        for real in real_runs("rebuild-transactions"):
            self.assertAlmostEqual(simulated["slowestWrite"], real["slowestWrite"],
                                   delta=TOLERANCE * real["slowestWrite"])

    def test_another_limit_does_not_match(self) -> None:
        for rate in ("8MB/s", "20MB/s"):
            simulated = simulate(SCENARIOS["rebuild"],
                                 f"--set=/cluster/brokers/machine/network={rate}")
            self.assertFalse(any(is_close(simulated, real) for real in real_runs("rebuild")), rate)


if __name__ == "__main__":
    main()
