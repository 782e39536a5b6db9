"""Finds the odradek program and builds its command lines."""

import json
import os
import shutil
from collections.abc import Mapping
from pathlib import Path

StrPath = str | os.PathLike[str]

REMEDY = ("Set ODRADEK_PROGRAM to an odradek program of the same release as this library. "
          "In a checkout, `tools/odradek --which` builds it and prints its path.")


class OdradekError(Exception):
    """The program is missing, has rejected its input or has exited unexpectedly."""


class Failure(AssertionError):
    """A verdict, step or wait has failed. `report` is the HTML report of a verdict."""

    def __init__(self, message: str, report: StrPath | None = None) -> None:
        super().__init__(message)
        self.report = Path(report) if report else None


def find_program(program: StrPath | None = None) -> str:
    """Returns the path of `program`, ODRADEK_PROGRAM, the bundled program or the one on PATH."""
    bundled = Path(__file__).parent / "bin" / "odradek"
    name = os.fspath(program or os.environ.get("ODRADEK_PROGRAM")
                     or (bundled if bundled.exists() else "odradek"))
    found = shutil.which(name)
    if not found:
        raise OdradekError(f"cannot start {name}: not found or not executable. {REMEDY}")
    return os.path.abspath(found)


def output_directory(base: StrPath = ".") -> Path:
    return Path(base, os.environ.get("ODRADEK_OUT") or "odradek-runs").absolute()


def scenario_arguments(scenario: StrPath | None, settings: Mapping[str, object] | None,
                       **options: object) -> list[str]:
    words = [] if scenario is None else [os.fspath(scenario)]
    for pointer, value in (settings or {}).items():
        words += ["--set", f"{pointer}={json.dumps(value)}"]
    return words + [f"--{name}={value}" for name, value in options.items() if value is not None]
