"""Counts of a command's work. Unlike times, they do not depend on the machine's load."""

import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


def output_of(command: list[str]) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1, 2):
        sys.exit(f"{done.stderr}{' '.join(command)}: exit code {done.returncode}")
    return done.stdout


def runs_and_events(command: list[str]) -> tuple[int, int]:
    """Accepts `odradek run` and `odradek explore -v`."""
    result = json.loads(output_of([*command, "--format", "json"]))
    if "cost" in result:
        return result["cost"]["runs"], result["cost"]["events"]
    runs = [run for variant in result["variants"] for run in variant["runs"]]
    return len(runs), sum(run["counts"]["events"] for run in runs)


def instructions(command: list[str]) -> int:
    """Uses Valgrind, because virtual machines often have no hardware counters."""
    if shutil.which("valgrind") is None:
        sys.exit("counting instructions needs Valgrind; install the package valgrind")
    with tempfile.TemporaryDirectory() as folder:
        profile = Path(folder, "profile")
        output_of(["valgrind", "--tool=cachegrind", "--cache-sim=no",
                   f"--cachegrind-out-file={profile}", *command])
        return int(profile.read_bytes().rpartition(b"summary:")[2])
