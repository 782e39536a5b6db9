#!/usr/bin/env python3
"""Compares the CPU time of a complete table of error paths with that of 20 random seeds.

Both use the starter's scenario for the Spring Boot service Booking.java, with the JVM's usual
options. The exit code is 1 if the table costs more than a fifth of the seeds.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "tests/applications"))
import launch  # noqa: E402

SERVICE = launch.EXAMPLES / "reliable/Booking.java"
DATABASE = {"PGHOST": "localhost", "PGPORT": "5432", "PGDATABASE": "shop", "PGUSER": "shop"}


def cpu_seconds(folder: str, exit_code: int, *options: str) -> float:
    """Runs `odradek test`, which must end with that exit code."""
    command = [launch.PROGRAM, "test", "--allow-programs", *options,
               *(f"--env={name}={value}" for name, value in DATABASE.items()),
               "--", *launch.command_of(SERVICE)]
    before = os.times()
    done = subprocess.run(command, cwd=folder, check=False)
    after = os.times()
    if done.returncode != exit_code:
        sys.exit(f"exit code {done.returncode} instead of {exit_code}")
    return (after.children_user + after.children_system
            - before.children_user - before.children_system)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=20, help="run this many, and scale to 20")
    seeds = parser.parse_args().seeds
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(SERVICE.with_name("schema.sql"), folder)
        cpu_seconds(folder, 2, "--record", 'bookings={"id": "{uuid}"}')
        table = cpu_seconds(folder, 0, "starter.json", "--error-paths")
        sweep = cpu_seconds(folder, 0, "starter.json", f"--seeds=1..{seeds}", "--jobs=1")
    ratio = table / (sweep * 20 / seeds)
    print(f"table: {table:.0f} CPU s; {seeds} seeds: {sweep:.0f} CPU s; "
          f"table / 20 seeds: {ratio:.2f} (target: 0.20)")
    return 0 if ratio <= 0.2 else 1


if __name__ == "__main__":
    sys.exit(main())
