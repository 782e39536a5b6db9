"""Finds and runs the program for the Python tests.

    [ODRADEK_PROGRAM=FILE] python3 tests/FOLDER/NAME_test.py [unittest's arguments]

The default program is tools/odradek, which builds this checkout. ODRADEK_BUILD names the build
directory, for the tests that need other targets. Meson sets both variables.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
SCENARIOS = ROOT / "scenarios"
_program = os.environ.get("ODRADEK_PROGRAM") or str(ROOT / "tools/odradek")
PROGRAM = os.path.abspath(shutil.which(_program) or _program)
BUILD = Path(os.environ.get("ODRADEK_BUILD") or ROOT / "build/release").resolve()
LMDB_BACKEND = os.environ.get("ODRADEK_LMDB")
IS_SANITIZED = os.environ.get("ODRADEK_SANITIZED") == "true"
CASE_STRIDE = int(os.environ.get("CASE_STRIDE", "1"))
# The exit codes of a command that reaches a verdict.
VERDICTS = (0, 1, 2)


def odradek(*arguments, code=None, **options):
    """Returns the finished process, with its output as text. The options go to subprocess.run().

    `code` is the required exit code, or a tuple of the allowed ones.
    """
    if "input" not in options:
        options.setdefault("stdin", subprocess.DEVNULL)
    options.setdefault("encoding", "utf-8")
    done = subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, **options)
    if code is not None and done.returncode not in (code if isinstance(code, tuple) else (code,)):
        raise AssertionError(f"{arguments}: exit code {done.returncode}, expected {code}\n"
                             f"{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done


def call(command, scenario, *arguments, **options):
    """Runs a command in a temporary folder, on a dictionary, an absolute path or an example."""
    with tempfile.TemporaryDirectory(prefix="odradek-test-") as folder:
        if isinstance(scenario, dict):
            Path(folder, "case.json").write_text(json.dumps(scenario))
            scenario = "case.json"
        return odradek(command, scenario, *arguments, cwd=folder, **options)


def call_json(command, scenario, *arguments, code=VERDICTS):
    """Like call(), but returns the exit code and the JSON output."""
    done = call(command, scenario, "--format", "json", *arguments, code=code)
    return done.returncode, json.loads(done.stdout)


def first_run(scenario, *arguments, code=VERDICTS):
    """Runs a scenario, and returns the JSON result of its first variant and seed."""
    return call_json("run", scenario, *arguments, code=code)[1]["variants"][0]["runs"][0]


def overrides(values):
    """Returns the --set options for a dictionary from JSON pointers to values."""
    return [f"--set={pointer}={json.dumps(value)}" for pointer, value in values.items()]


def rotating_sample(items, stride):
    """Returns one item in `stride`. The commit chooses the first, unless SAMPLE_START is set."""
    start = os.environ.get("SAMPLE_START")
    try:
        first = int(start) if start else int(subprocess.check_output(
            ["git", "rev-parse", "HEAD"], cwd=Path(__file__).parent, stderr=subprocess.DEVNULL), 16)
    except (OSError, subprocess.CalledProcessError):
        first = 0  # A source archive has no commit.
    print(f"to repeat this sample, set SAMPLE_START={first % stride} CASE_STRIDE={CASE_STRIDE}",
          file=sys.stderr)
    return items[first % stride::stride]


def case_sample(_loader, classes, _pattern):
    """As a file's load_tests, selects one of its cases in CASE_STRIDE, which CI sets."""
    cases = [case for suite in classes for case in suite]
    return unittest.TestSuite(rotating_sample(cases, CASE_STRIDE))


def main():
    """Runs the cases of a file and prints their names, which CI needs to identify a skip."""
    unittest.main(verbosity=2)
