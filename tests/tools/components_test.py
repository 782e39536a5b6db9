"""The base program hands commands that it lacks to the launcher, with the same result."""

import os
import pathlib
import subprocess
import tempfile
import unittest

from harness import BUILD, PROGRAM, main

BASE = BUILD / "tools/odradek-base"


class Components(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.launcher = self.folder / "launcher"
        self.launcher.write_text(f'#!/bin/sh\necho "$1" >>requested\nshift\nexec "{PROGRAM}" "$@"')
        self.launcher.chmod(0o755)

    def call(self, program, line, stdin=""):
        requested = self.folder / "requested"
        requested.write_text("")
        done = subprocess.run([program, *line.split()], cwd=self.folder, input=stdin,
                              env={**os.environ, "ODRADEK_LAUNCHER": str(self.launcher)},
                              capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, requested.read_text().split()

    def test_the_base_program_runs_every_kind_of_scenario(self):
        for line in ("--help", "explian", "invariants", "run first-failure --story",
                     "run leader-crash --out out", "run tiered-steady-state",
                     "run share-first-member", "run move-replica", "validate move-replica",
                     "run leader-crash --seeds 3"):
            with self.subTest(line):
                self.assertEqual(self.call(BASE, line), self.call(PROGRAM, line))

    def test_other_commands_request_the_complete_program(self):
        for line in ("explain first-failure", "new --brokers 5", "help shrink", "serve --help",
                     "kafka-topics.sh --describe", "completions bash",
                     "run leader-crash --client-events events.ndjson"):
            with self.subTest(line):
                self.assertEqual(self.call(BASE, line),
                                 (*self.call(PROGRAM, line)[:2], ["--complete"]))

    def test_standard_input_reaches_the_complete_program(self):
        scenario = self.call(PROGRAM, "examples show leader-crash")[1]
        code, _, requests = self.call(BASE, "run - --report html=r.html", scenario)
        self.assertEqual((code, requests), (0, ["--complete"]))
        self.assertIn("leader-crash", (self.folder / "r.html").read_text())

    def test_a_missing_launcher_is_an_error(self):
        self.launcher.unlink()
        self.assertEqual(self.call(BASE, "explain first-failure"), (74, "", []))


if __name__ == "__main__":
    main()
