"""A load in bursts is an overload exactly if its average exceeds the client's capacity.

    bursts_test.py            # CASES=300 runs more scenarios
"""

import os
import pathlib
import random
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import healthy
from launcher import first_run, main

CASES = int(os.environ.get("CASES", "24"))
CAPACITY = 25  # Records per second: each takes 40 ms.
RECORD_BYTES = 1000


def rate(records, milliseconds):
    """Each change of the rate restarts the schedule, so half a record more absorbs rounding."""
    return f"{round((records + 0.5) * 60_000 / milliseconds)}/m"


def bursts(draw, utilization):
    """Returns the base rate and the steps of a load with that average, written in various ways."""
    period = draw.choice([800, 2000, 7000, 10_000, 25_000, 45_000])
    duty = draw.choice([0.1, 0.25, 0.5, 0.7])
    length, first = round(period * duty), draw.randint(9000, 14_000)
    quiet_records = int(CAPACITY * draw.choice([0.05, 0.2, 0.4]) * (period - length) / 1000)
    quiet = rate(quiet_records, period - length)
    burst = rate(round(CAPACITY * utilization * period / 1000) - quiet_records, length)

    def step(value, trigger):
        return {**trigger, "do": "set-workload", "with": {"workload": "shop", "rate": value}}

    def every(start):
        return {"every": f"{period}ms", "from": f"{start}ms"}

    form = draw.choice(["for", "toggle", "list"] if period > 1000 else ["for", "toggle"])
    if form == "toggle":
        return quiet, [step(burst, every(first)), step(quiet, every(first + length))]
    triggers = [every(first)] if form == "for" else [
        {"at": f"{start}ms"} for start in range(first, 120_000, period)]
    return quiet, [step(burst, {**trigger, "for": f"{length}ms"}) for trigger in triggers]


def scenario(seed, utilization):
    draw = random.Random(seed)
    client = draw.choice(["classic", "kip848", "share", "producer"])
    case = healthy("classic" if client == "producer" else client)
    case["run"] |= {"seed": seed, "duration": "120s"}
    case["cluster"]["controllers"] = {"count": 1}
    shop = case["workloads"]["shop"]
    shop["rate"], case["timeline"] = bursts(draw, utilization)
    shop["arrival"] = "steady" if 0.8 < utilization < 1.3 else draw.choice(["steady", "poisson"])
    if client == "producer":
        # Each batch has one record, and takes a round trip of 40 ms.
        del case["workloads"]["billing"]
        case["topics"] = {"orders": {"partitions": 1, "replicationFactor": 3}}
        shop |= {"value": {"size": RECORD_BYTES}, "config": {
            "linger.ms": 0, "batch.size": RECORD_BYTES, "delivery.timeout.ms": 600_000,
            "max.in.flight.requests.per.connection": 1}}
        case["timeline"].append({"at": "1s", "do": "link", "between": ["client:shop", "brokers"],
                                 "with": {"latency": "19600us"}})
    return case


def lasting_backlogs(case):
    return [each["what"] for each in first_run(case)["findings"]
            if each["name"].endswith("-behind") and not each.get("harmless")]


class Bursts(unittest.TestCase):
    def test_an_average_above_the_capacity_is_an_overload(self):
        for seed in range(CASES // 2):
            utilization = (1.15, 1.5, 3)[seed % 3]
            with self.subTest(seed=seed, utilization=utilization):
                self.assertEqual(len(lasting_backlogs(scenario(seed, utilization))), 1)

    def test_an_average_below_the_capacity_is_none(self):
        for seed in range(CASES // 2, CASES):
            utilization = (0.5, 0.7, 0.9)[seed % 3]
            with self.subTest(seed=seed, utilization=utilization):
                self.assertEqual(lasting_backlogs(scenario(seed, utilization)), [])


if __name__ == "__main__":
    main()
