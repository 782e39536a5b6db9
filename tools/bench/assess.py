#!/usr/bin/env python3
"""Measures `odradek assess` on two generated clusters. Fails if one misses its target."""

import argparse
import sys
import tempfile

from measured import Cost, cost_of

TARGETS = {
    "--brokers 3": Cost(60, 1000),
    "--brokers 100 --racks 3 --topics 400x50": Cost(300, 1000),
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    program = parser.parse_args().program
    is_met = True
    for options, target in TARGETS.items():
        with tempfile.TemporaryDirectory() as folder:
            cost = cost_of([program, "assess", *options.split(), "--jobs", "1", "--out", folder])
        print(f"{options}: {cost.seconds:.0f} CPU s, {cost.megabytes:.0f} MB "
              f"(target: {target.seconds} s, {target.megabytes} MB)")
        is_met = is_met and cost.seconds <= target.seconds and cost.megabytes <= target.megabytes
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
