"""Runs the program for the tests in this folder: NAME_test.py PROGRAM [unittest's arguments]."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def odradek(*arguments, **options):
    """Returns the finished process, with its output as text."""
    program = pathlib.Path(sys.argv[1]).resolve()
    return subprocess.run([program, *map(str, arguments)], capture_output=True, text=True,
                          check=False, **options)


def call(command, scenario, *arguments):
    """Runs a command on a scenario that is given as a dictionary, in a temporary folder."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "case.json").write_text(json.dumps(scenario))
        return odradek(command, "case.json", *arguments, cwd=folder)


def call_json(command, scenario, *arguments):
    """Returns the exit code and the JSON output of a command that reaches a verdict."""
    done = call(command, scenario, "--format", "json", *arguments)
    assert done.returncode in (0, 1, 2), (done.returncode, done.stdout, done.stderr)
    return done.returncode, json.loads(done.stdout)


def main():
    unittest.main(argv=sys.argv[:1] + sys.argv[2:], verbosity=2)
