"""Runs the command line in this folder, with a fixed environment."""

import json
import os
import subprocess
import sys
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
# These tests link to, copy and confine the executable, so the script cannot replace it.
if not os.environ.get("ODRADEK_PROGRAM"):
    os.environ["ODRADEK_PROGRAM"] = subprocess.check_output(
        [os.path.join(HERE, "../../tools/odradek"), "--which"], text=True).rstrip("\n")

sys.path.append(os.path.dirname(HERE))
import launcher  # noqa: E402
from launcher import BUILD, LMDB_BACKEND, PROGRAM, ROOT, SCENARIOS, main  # noqa: E402, F401

ENVIRONMENT = {"PATH": os.environ.get("PATH", "/usr/bin:/bin"), "LC_ALL": "C", "CI": "1"}


def odradek(*arguments, env=None, cwd=HERE, **options):
    return launcher.odradek(*arguments, env=ENVIRONMENT | (env or {}), cwd=cwd, timeout=300,
                            **options)


def start(*arguments, env=None):
    """Like odradek(), but returns the running process."""
    return subprocess.Popen([PROGRAM, *arguments], env=ENVIRONMENT | (env or {}), cwd=HERE,
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.PIPE, text=True)


def unwrapped(text):
    return " ".join(text.split())


class Case(unittest.TestCase):
    def exits(self, code, *arguments, **options):
        return odradek(*arguments, code=code, **options)

    def loads(self, code, *arguments, **options):
        return json.loads(self.exits(code, *arguments, **options).stdout)
