"""The base class of the tests of `odradek test`."""

import json
import os
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import PROGRAM, main, odradek  # noqa: F401

HERE = Path(__file__).resolve().parent
TIMEOUT_SECONDS = 300


def fixture(name, *args):
    """Return the command for a script in fixtures/, which can import the modules of tests/serve."""
    script = (HERE / "fixtures" / name).with_suffix(".py")
    # With -B, one run leaves no bytecode files that would change the next.
    python = [sys.executable, "-B", "-S", str(script)]
    return ["env", f"PYTHONPATH={HERE.parent / 'serve'}", *python, *map(str, args)]


class ProgramTest(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory(prefix="odradek-test-")
        self.addCleanup(temporary.cleanup)
        self.directory = Path(temporary.name).resolve()

    def require_virtual_time(self):
        if os.environ.get("ODRADEK_VIRTUAL_TIME") == "false":
            self.skipTest("this build has no virtual time")

    def odradek(self, *args, **keywords):
        """Run odradek in self.directory. The keywords go to subprocess.run()."""
        if args[0] in ("test", "shrink") and "--real-time" not in args:
            self.require_virtual_time()
        return odradek(*args, cwd=self.directory, timeout=TIMEOUT_SECONDS, **keywords)

    def write_scenario(self, scenario):
        path = self.directory / "scenario.json"
        path.write_text(json.dumps(scenario))
        return path

    def run_test(self, scenario, *options, command=()):
        """Return the exit code, the JSON document and stderr. Folders in it are absolute paths."""
        arguments = [self.write_scenario(scenario), "--format", "json", *options]
        if "--out" not in options:
            arguments += ["--out", self.directory / "out"]
        if command:
            arguments += ["--", *command]
        done = self.odradek("test", *arguments)
        self.assertTrue(done.stdout.startswith("{"), done)
        return done.returncode, json.loads(done.stdout), done.stderr
