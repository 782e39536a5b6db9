#!/usr/bin/env python3
"""Measures `odradek new` with 1,000 and 10,000 topics. Fails if the ratio exceeds eleven."""

import argparse
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from measured import in_turn

SIZES = (1_000, 10_000)
LARGEST_RATIO = 11


def describe_topics(count: int) -> Iterator[str]:
    """The output of kafka-topics for topics with three partitions, on six brokers."""
    for topic in range(count):
        yield (f"Topic: t{topic:05}\tPartitionCount: 3\tReplicationFactor: 3\t"
               f"Configs: min.insync.replicas=2,retention.ms={86_400_000 + topic}\n")
        for partition in range(3):
            ids = ",".join(str((topic + partition + replica) % 6) for replica in range(3))
            yield (f"\tTopic: t{topic:05}\tPartition: {partition}\tLeader: {ids[0]}\t"
                   f"Replicas: {ids}\tIsr: {ids}\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--turns", type=int, default=5, help="runs per size; the fastest counts")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        commands = []
        for size in SIZES:
            path = Path(folder, f"{size}.txt")
            path.write_text("".join(describe_topics(size)), encoding="utf-8")
            commands.append([arguments.program, "new", "--from", str(path)])
        costs = in_turn(commands, max(arguments.turns, 1))
    for size, cost in zip(SIZES, costs):
        print(f"{size:6} topics: {cost.seconds:.3f} CPU s, {cost.megabytes:.0f} MB")
    ratio = costs[1].seconds / costs[0].seconds
    print(f"ratio: {ratio:.1f} (limit: {LARGEST_RATIO})")
    return 0 if ratio <= LARGEST_RATIO else 1


if __name__ == "__main__":
    sys.exit(main())
