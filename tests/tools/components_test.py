"""The base program hands commands that it lacks to the launcher, with the same result.

    components_test.py PROGRAM
"""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

PROGRAM = ""


class Components(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.launcher = self.folder / "launcher"
        self.launcher.write_text('#!/bin/sh\necho "$2" >>requested\npart=-$2\nshift 2\n'
                                 f'exec "{PROGRAM}${{part%-all}}" "$@"\n')
        self.launcher.chmod(0o755)

    def call(self, suffix, line, stdin=""):
        requested = self.folder / "requested"
        requested.write_text("")
        done = subprocess.run([PROGRAM + suffix, *line.split()], cwd=self.folder, input=stdin,
                              env={**os.environ, "ODRADEK_LAUNCHER": str(self.launcher)},
                              capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, requested.read_text().split()

    def test_a_command_requests_only_its_own_components(self):
        for line, components in {
            "--help": [], "explian": [], "invariants": [], "run first-failure --story": [],
            "run leader-crash --out out": [], "explain first-failure": ["analysis"],
            "new --brokers 5": ["importer"],
            "help shrink": ["analysis"], "kafka-topics.sh --describe": ["kafka"],
            "course --help": ["course"], "completions bash": ["all"], "serve --help": ["serve"],
            "test --help": ["test"],
            "run tiered-steady-state": ["extensions"], "run share-first-member": ["extensions"],
            "run move-replica": ["extensions"], "validate tiered-steady-state": [],
        }.items():
            with self.subTest(line):
                self.assertEqual(self.call("-base", line), (*self.call("", line)[:2], components))

    def test_standard_input_reaches_the_component(self):
        scenario = self.call("", "examples show leader-crash")[1]
        code, _, components = self.call("-base", "run - --report html=r.html", scenario)
        self.assertEqual((code, components), (0, ["analysis"]))
        self.assertIn("leader-crash", (self.folder / "r.html").read_text())

    def test_a_piped_scenario_reaches_the_extensions(self):
        scenario = self.call("", "run share-first-member --print-resolved")[1]
        for name in ("-", "/dev/stdin"):
            code, _, components = self.call("-base", f"run {name}", scenario)
            self.assertEqual((code, components), (0, ["extensions"]))

    def test_a_sweep_is_merged_by_a_program_with_other_components(self):
        for shard, suffix in ((1, "-base"), (2, "")):
            self.call(suffix, f"sweep leader-crash --seeds 1..4 --shard {shard}/2 --out s{shard}")
        self.assertEqual(self.call("", "merge s1 s2")[0], 0)

    def test_a_missing_launcher_is_an_error(self):
        self.launcher.unlink()
        self.assertEqual(self.call("-base", "explain first-failure"), (74, "", []))


if __name__ == "__main__":
    PROGRAM = os.path.abspath(sys.argv.pop(1))
    unittest.main()
