#!/usr/bin/env python3
"""Measure how much faster than real time `odradek test` runs a program.

One instance of a relay from tests/applications/ reads and writes 600 records in 120 virtual
seconds, with 30 cluster faults. The row "postgresql" instead runs the fixed example orders.py for a
minute without faults. Times include startup, the simulator and the run folder. The table shows
medians over the seeds. The exit code is 1 if a target for the wall time is missed.
"""

import argparse
import statistics
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "tests/applications"))
import launch  # noqa: E402
from determinism import CASES  # noqa: E402

# Name: the relay, the JVM's options, and the target in virtual seconds per wall second.
ROWS: dict[str, tuple[str, list[str], int]] = {
    "librdkafka": ("confluent-kafka", [], 60),
    "go": ("franz-go", [], 60),
    "java": ("java", [], 15),
    "java-full-jit": ("java", ["-XX:TieredStopAtLevel=4"], 0),
    "postgresql": ("", [], 20),
}
# Each fault occurs six times. The first two move leaders and coordinators.
FAULTS: list[dict] = [
    {"from": "6s", "do": "shutdown", "target": "broker:*(1)", "for": "2s"},
    {"from": "19s", "do": "elect-leaders"},
    {"from": "9s", "do": "drop-response", "with": {"api": "Produce"}},
    {"from": "12s", "do": "drop-response", "with": {"api": "Fetch"}},
    {"from": "15s", "do": "drop-request", "with": {"api": "OffsetCommit"}},
]


def service_scenario() -> dict:
    result = launch.example_scenario("orders")
    del result["chaos"]
    result["application"]["drain"] = "1s"  # Idle time would flatter the ratio.
    return result


def relay_scenario() -> dict:
    result = launch.example_scenario("at-least-once")
    del result["chaos"]
    result["run"]["duration"] = "120s"
    result["workloads"]["app"]["count"] = 1
    result["timeline"] = [{"every": "19s", "count": 6, **fault} for fault in FAULTS]
    return result


def measure(program: str, scenario: dict, command: list[str], seed: int) -> tuple[float, ...]:
    """Returns the columns of one run."""
    with tempfile.TemporaryDirectory() as folder:
        start = time.monotonic()
        _, document = launch.Launcher(program, Path(folder), jobs=1).call(
            "bench", "test", scenario, ["--seed", seed, "--out", Path(folder, "out")], command)
        wall = time.monotonic() - start
    (run,) = document["results"]
    launch.require_passes([run])
    virtual, cpu = run["virtualSeconds"], run["cpuSeconds"]
    return virtual, wall, cpu, virtual / wall, virtual / cpu


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--row", action="append", choices=ROWS, help="measure only this client")
    parser.add_argument("--seeds", type=int, default=3, help="run this many seeds (default: 3)")
    parser.add_argument("--program", default=launch.PROGRAM, help="use this build of odradek")
    arguments = parser.parse_args()
    launch.toolchains.output_of(arguments.program, "test", "--help", timeout=None)  # Builds it.
    print("| Client | Virtual s | Wall s | CPU s | Virtual / wall | Virtual / CPU | Target |")
    print("|---" * 7 + "|")
    missed = False
    for name in arguments.row or ROWS:
        relay, options, target = ROWS[name]
        if relay:
            scenario = relay_scenario()
            command = [word for word in launch.command_of(CASES[relay].source)
                       if word != launch.toolchains.QUICK_JIT]
            command[1:1] = options
        else:
            scenario = service_scenario()
            command = [*launch.command_of(launch.EXAMPLES / "orders.py"), "--fixed"]
        runs = [measure(arguments.program, scenario, command, seed + 1)
                for seed in range(arguments.seeds)]
        medians = [statistics.median(column) for column in zip(*runs)]
        too_slow = medians[3] < target
        missed |= too_slow
        cells = " | ".join(f"{median:.1f}" for median in medians)
        print(f"| {name} | {cells} | {target or '-'}{', missed' if too_slow else ''} |", flush=True)
    return int(missed)


if __name__ == "__main__":
    sys.exit(main())
