"""Runs generated scenarios with the simulated librdkafka and with confluent-kafka.

See README.md in this folder for the rules of the comparison.
"""
import json
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import Any

from launch import Launcher, command_of

from librdkafka.cases import (
    Json,
    generate,
    generate_with_frozen_coordinator,
    generate_with_frozen_leader,
    generate_with_limit,
    generate_with_protocol,
    generate_with_stalled_leader,
)

CLIENT = Path(__file__).with_name("client.py")
RELATIVE_TOLERANCE, ABSOLUTE_TOLERANCE = 0.25, 0.2  # The second is in seconds.


@dataclass
class Outcome:
    harm: dict[str, int]  # Records, by the kind of finding.
    delays: dict[str, float]  # The longest, in seconds.

    def kinds(self) -> set[str]:
        return {kind for kind, count in self.harm.items() if count}

    def has_delays_of(self, real: Outcome, slack: float = ABSOLUTE_TOLERANCE) -> bool:
        return all(abs(self.delays[name] - delay)
                   <= max(RELATIVE_TOLERANCE * delay, slack)
                   for name, delay in real.delays.items())

    def __str__(self) -> str:
        harm = ", ".join(f"{self.harm[kind]} {kind}" for kind in sorted(self.kinds()))
        return (f"{harm or 'no harm'}; write {self.delays['write']:.2f} s, "
                f"processing {self.delays['processing']:.2f} s")


def simulated_outcome(run: Json) -> Outcome:
    def findings(kind: str) -> int:
        return sum(one["count"] for one in run["findings"] if one["kind"] == kind)

    records = run["records"]
    group = next(one for one in run["accounts"] if one["kind"] == "group")
    longest = {one["role"]: one.get("longest", {"ns": 0})["ns"] / 1e9 for one in run["delays"]}
    shop = next(one for one in run["accounts"] if one["kind"] == "producer")
    return Outcome({"failed": shop["rejected"] + shop["aborted"] + shop["unknown"],
                    "lost": records["lost"] + group["lost"] + group["unknown"],
                    "duplicated": records["duplicated"], "reordered": findings("reordered"),
                    "repeated": group["repeated"]},
                   {"write": longest.get("producer", 0), "processing": longest.get("consumer", 0)})


def real_outcome(logs: Path) -> Outcome:
    events: dict[str, list[list[str]]] = {"acked": [], "failed": [], "processed": []}
    for log in sorted(logs.glob("*.log")):
        for words in map(str.split, log.read_text().splitlines()):
            if words[2:3] == ["stdout:"] and words[3] in events:
                events[words[3]].append(words[4:])
    assert events["acked"] or events["failed"], f"the real producer did nothing; see {logs}"
    assert events["processed"] or not events["acked"], f"the real group did nothing; see {logs}"
    first_delay: dict[int, float] = {}
    reads: set[tuple[int, int, int]] = set()  # The partition, offset and record.
    for number, delay, partition, offset in events["processed"]:
        first_delay[int(number)] = min(float(delay), first_delay.get(int(number), float("inf")))
        reads.add((int(partition), int(offset), int(number)))
    copies = Counter(record for _, _, record in reads)
    # As for the invariant nonmonotonic-send, a record's place is that of its acknowledged copy.
    acked = {int(number) for number, _ in events["acked"]}
    places = sorted({record: (partition, offset, record)
                     for partition, offset, record in sorted(reads) if record in acked}.values())
    reordered = sum(one[0] == other[0] and one[2] > other[2] for one, other in pairwise(places))
    return Outcome({"failed": len(events["failed"]),
                    "lost": len(acked - copies.keys()),
                    "duplicated": sum(count > 1 for count in copies.values()),
                    "reordered": reordered,
                    "repeated": sum(count > 1 for count in Counter(
                        number for number, *_ in events["processed"]).values())},
                   {"write": max((float(delay) for _, delay in events["acked"]), default=0),
                    "processing": max(first_delay.values(), default=0)})


def with_real_clients(scenario: Json, command: list[str]) -> Json:
    return scenario | {"workloads": {
        name: {"type": "program", "start": workload["start"], "count": workload.get("count", 1),
               "command": [*command, json.dumps(workload)]}
        for name, workload in scenario["workloads"].items()}}


def run_real(launcher: Launcher, scenario: Json, command: list[str]) -> Outcome:
    label = f"{scenario['name']}-real"
    launcher.call(label, "test", with_real_clients(scenario, command),
                  ["--seed", 1, "--out", launcher.folder / label], [])
    return real_outcome(next((launcher.folder / label).glob("*/*/1/programs")))


def run_simulated(launcher: Launcher, scenario: Json) -> Outcome:
    _, document = launcher.call(f"{scenario['name']}-simulated", "run", scenario, ["--seed", 1], [])
    return simulated_outcome(document["variants"][0]["runs"][0])


@dataclass
class Agreement:
    seeds: list[int]
    least_same_kinds: int
    least_same_delays: int
    generator: Callable[[int], Json] = generate
    source: Path = CLIENT

    def test(self, launcher: Launcher, _: Any) -> str:
        same_kinds = same_delays = strictly = 0
        for scenario in map(self.generator, self.seeds):
            real = run_real(launcher, scenario, command_of(CLIENT))
            simulated = run_simulated(launcher, scenario)
            same_kinds += simulated.kinds() == real.kinds()
            same_delays += simulated.has_delays_of(real)
            strictly += simulated.has_delays_of(real, slack=0)
            print(f"      {scenario['name']}\n        real:      {real}\n"
                  f"        simulated: {simulated}", flush=True)
        summary = (f"of {len(self.seeds)} scenarios, {same_kinds} have the same kinds of finding, "
                   f"and {same_delays} the same delays ({strictly} within 25 %)")
        assert same_kinds >= self.least_same_kinds, summary
        assert same_delays >= self.least_same_delays, summary
        return summary


CASES = {"librdkafka-sample": Agreement([1, 1021, 3015], 3, 3),
         "librdkafka-agreement": Agreement(list(range(6001, 6041)), 36, 32),
         "librdkafka-limits-sample": Agreement([7005, 7007, 7009, 12_016], 4, 2,
                                               generate_with_limit),
         "librdkafka-limits": Agreement(list(range(8001, 8041)), 38, 26, generate_with_limit),
         "librdkafka-protocols": Agreement(list(range(9201, 9221)), 17, 12,
                                           generate_with_protocol),
         "librdkafka-frozen-leader": Agreement(list(range(10_101, 10_121)), 14, 14,
                                               generate_with_frozen_leader),
         "librdkafka-stalled-leader": Agreement(list(range(13_001, 13_021)), 18, 16,
                                                generate_with_stalled_leader),
         "librdkafka-frozen-coordinator": Agreement(list(range(11_201, 11_221)), 14, 16,
                                                    generate_with_frozen_coordinator)}
