"""tools/optimize can read the digests of the program. The two builds are replaced by scripts."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from harness import PROGRAM, ROOT

# The "built" program runs a short scenario, with a duration that depends on the build.
SETUP = r"""
require() { :; }
configure() { duration=${duration:+$SECOND_DURATION}; : "${duration:=1s}"; }
build_targets() {
  mkdir -p "$1/tools"
  printf '#!/bin/sh\nshift 2\nexec "$PROGRAM" run "$SCENARIO" --set /run/duration=%s "$@"\n' \
    "$duration" >"$1/$2"
  chmod +x "$1/$2"
}
"""


class Optimize(unittest.TestCase):
    def optimize(self, second_duration):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "tools/bench").mkdir(parents=True)
        (root / "tools/bench/serve.py").touch()
        shutil.copy(ROOT / "tools/optimize", root / "tools")
        (root / "tools/setup.sh").write_text((ROOT / "tools/setup.sh").read_text() + SETUP)
        done = subprocess.run([root / "tools/optimize"], cwd=root, check=False, env={
            **os.environ, "CXX": "true", "ODRADEK_INSTALL": "no", "PROGRAM": PROGRAM,
            "SCENARIO": str(ROOT / "tests/good/minimal.json"), "SECOND_DURATION": second_duration})
        return done.returncode, (root / "build/optimized/odradek.stamp").exists()

    def test_a_build_with_equal_digests_is_used(self):
        self.assertEqual(self.optimize("1s"), (0, True))

    def test_a_build_with_different_digests_is_rejected(self):
        self.assertEqual(self.optimize("2s"), (70, False))


if __name__ == "__main__":
    unittest.main()
