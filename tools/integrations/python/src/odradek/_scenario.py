"""Runs a scenario in virtual time and reads its result."""

import hashlib
import json
import os
import shlex
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ._program import (REMEDY, Failure, OdradekError, StrPath, find_program, output_directory,
                       scenario_arguments)


@dataclass(frozen=True)
class Violation:
    """A violated invariant. It is `expected` if the scenario allows or requires it."""

    name: str
    count: int
    message: str
    expected: bool


@dataclass(frozen=True)
class Run:
    """One seed of one variant. `data` has all fields of its JSON result."""

    variant: str
    seed: int
    outcome: str
    digest: str
    violations: list[Violation]
    data: dict[str, Any] = field(repr=False)


@dataclass(frozen=True)
class Result:
    """All runs of a scenario. `data` is the whole `odradek/result/1` document."""

    passed: bool
    verdict: str
    runs: list[Run]
    data: dict[str, Any] = field(repr=False)
    _program: str = field(repr=False)
    _directory: str = field(repr=False)

    def check(self, out: StrPath | None = None) -> None:
        """Raises `Failure` unless the scenario passed, after writing a report into `out`."""
        __tracebackhide__ = True
        if self.passed:
            return
        repeat = self.data["repeat"]
        digest = hashlib.sha256(os.fsencode(self._directory + repeat)).hexdigest()[:8]
        report = Path(out or output_directory()).absolute() / f"scenario-{digest}.html"
        report.parent.mkdir(parents=True, exist_ok=True)
        report.unlink(missing_ok=True)
        commands = [shlex.split(repeat)[1:]]
        if any(one.outcome == "violated" for one in self.runs):
            commands.append(["explain", repeat])
        commands[-1].append(f"--report=html={report}")
        message = f"the scenario's verdict is {self.verdict}\n\n"
        for words in commands:
            done = _execute([self._program, *words, "--quiet", "--color=never"], self._directory)
            message += (done.stdout if done.returncode < 3 else done.stdout + done.stderr) + "\n"
        message += f"repeat: {repeat}"
        if not report.exists():
            raise Failure(message)
        raise Failure(f"{message}\nreport: {report}", report)


def _execute(command: list[str], directory: str | None = None) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(command, cwd=directory, stdin=subprocess.DEVNULL, check=False,
                              capture_output=True, encoding="utf-8", errors="replace")
    except OSError as error:
        raise OdradekError(f"cannot start {command[0]}: {error.strerror}. {REMEDY}") from None


def _read_run(variant: str, data: dict[str, Any]) -> Run:
    violations = [Violation(one["name"], one["count"], one["what"], one["expected"])
                  for one in data.get("violations", [])]
    return Run(variant, int(data["seed"]), data["outcome"], data.get("digest", ""), violations,
               data)


def _error_text(error: dict[str, Any]) -> str:
    place = ":".join(str(error[key]) for key in ("file", "line", "column") if error[key])
    problem = ": ".join(filter(None, [place, error["pointer"], error["message"]]))
    return "; ".join(filter(None, [problem, error["suggestion"]]))


def run(scenario: StrPath, *, settings: Mapping[str, object] | None = None,
        seed: int | None = None, seeds: int | str | None = None, variant: int | str | None = None,
        arguments: Sequence[str] = (), program: StrPath | None = None) -> Result:
    """Runs a scenario file or a built-in example, like `odradek run`.

    A violation raises nothing: assert on the result, or call its `check`.
    """
    __tracebackhide__ = True
    program = find_program(program)
    words = scenario_arguments(scenario, settings, seed=seed, seeds=seeds, variant=variant)
    done = _execute([program, "run", *words, *arguments, "--format=json"])
    try:
        data = json.loads(done.stdout)
        schema = data["schema"]
    except (ValueError, LookupError, TypeError):
        schema = None
    if schema == "odradek/error/1":
        raise OdradekError("\n".join(map(_error_text, data["errors"])))
    if schema != "odradek/result/1" or data["exitCode"] != done.returncode:
        raise OdradekError(f"{program} exited with {done.returncode} and no valid result:\n"
                           f"{done.stdout[:200]}\n{done.stderr}{REMEDY}")
    sys.stderr.write(done.stderr)
    runs = [_read_run(group["name"], one) for group in data["variants"] for one in group["runs"]]
    return Result(done.returncode == 0, data["verdict"], runs, data, program, os.getcwd())
