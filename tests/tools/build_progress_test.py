"""The launcher's build shows its progress, and the log of a failure."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness import ROOT

SCRIPTS = ROOT / "tools/scripts"
sys.dont_write_bytecode = True  # A new folder in tools/ would make the build stale.
sys.path.append(str(SCRIPTS))
from build_progress import remaining_seconds  # noqa: E402


class Progress(unittest.TestCase):
    def build(self, command):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "build"
        folder.mkdir()
        objects = [f"{i}.o" for i in range(5)]
        (folder / "build.ninja").write_text(
            f"rule cc\n command = {command}\n description = Compiling $out\n"
            + "".join(f"build {name}: cc\n" for name in objects))
        (folder / "compile_commands.json").write_text(
            json.dumps([{"file": "generated.cpp", "output": name} for name in objects]))
        return subprocess.run([sys.executable, SCRIPTS / "build_progress.py", folder, "1",
                               *objects], capture_output=True, text=True, check=False)

    def test_each_line_but_the_last_has_an_estimate(self):
        done = self.build("touch $out")
        self.assertEqual((done.returncode, done.stdout), (0, ""))
        self.assertEqual([line.endswith(" left") for line in done.stderr.splitlines()],
                         [True] * 4 + [False])

    def test_a_failure_shows_the_messages_of_the_compiler(self):
        done = self.build("printf 'error %s' 42; false")
        self.assertEqual(done.returncode, 1)
        self.assertIn("error 42", done.stderr)

    def test_the_estimate_follows_sizes_instead_of_counts(self):
        self.assertEqual(remaining_seconds([1, 1, 1], [9], 1, 30), 90)
        self.assertIsNone(remaining_seconds([1], [50, 50], 1, 30))


if __name__ == "__main__":
    unittest.main()
