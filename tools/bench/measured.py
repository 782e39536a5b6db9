"""Measures the CPU time and memory of commands."""

import os
import subprocess
import sys
from collections.abc import Iterable
from typing import NamedTuple


class Cost(NamedTuple):
    """The CPU time of all threads, and the peak memory."""

    seconds: float
    megabytes: float


def cost_of(command: list[str]) -> Cost:
    """Runs the command. The exit codes 0 to 2 (pass, fail, inconclusive) are not errors."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        output = process.stderr.read().decode()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in (0, 1, 2):
        sys.exit(f"{output}{' '.join(command)}: exit code {process.returncode}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def least(costs: Iterable[Cost]) -> Cost:
    """Takes the minimum, because other load on the machine can only raise the cost of a run."""
    seconds, megabytes = zip(*costs)
    return Cost(min(seconds), min(megabytes))


def in_turn(commands: list[list[str]], turns: int) -> list[Cost]:
    """Alternates between the commands, so that other load affects them alike."""
    costs = [[cost_of(command) for command in commands] for _ in range(turns)]
    return [least(of_one) for of_one in zip(*costs)]
