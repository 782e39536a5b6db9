"""Measures the CPU time and memory of commands."""

import os
import resource
import signal
import subprocess
import sys
from collections.abc import Iterable
from typing import NamedTuple


class Cost(NamedTuple):
    """The CPU time of all threads, and the peak memory."""

    seconds: float
    megabytes: float


def cost_of(command: list[str], folder: str | None = None, cpu_limit: int | None = None,
            codes: tuple[int, ...] = (0, 1, 2)) -> Cost:
    """Runs the command. By default, it may pass, fail or be inconclusive."""
    def limit_cpu_time() -> None:
        if cpu_limit:
            resource.setrlimit(resource.RLIMIT_CPU, (cpu_limit, cpu_limit))

    with subprocess.Popen(command, cwd=folder, preexec_fn=limit_cpu_time,
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        output = process.stderr.read().decode()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    cost = Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)
    # The kernel counts the time for the limit less precisely.
    if cpu_limit and process.returncode != 0 and cost.seconds >= 0.75 * cpu_limit and (
            process.returncode == -signal.SIGKILL or "Traceback" in output):
        return Cost(max(cost.seconds, cpu_limit), cost.megabytes)
    if process.returncode not in codes or "Traceback" in output:
        sys.exit(f"{output}{' '.join(command)}: exit code {process.returncode}")
    return cost


def least(costs: Iterable[Cost]) -> Cost:
    """Takes the minimum, because other load on the machine can only raise the cost of a run."""
    seconds, megabytes = zip(*costs)
    return Cost(min(seconds), min(megabytes))


def in_turn(commands: list[list[str]], turns: int) -> list[Cost]:
    """Alternates between the commands, so that other load affects them alike."""
    costs = [[cost_of(command) for command in commands] for _ in range(turns)]
    return [least(of_one) for of_one in zip(*costs)]
