"""Tests the arm64 archive under emulation. `tools/test arm64` first builds it in build/aarch64."""
import os
import re
import shlex
import shutil
import subprocess
import sys
import unittest

from machine import ROOT, WORK, run_script

BUILD = ROOT / "build/aarch64"
TOOLCHAIN = ROOT / "build/toolchains/aarch64"
INSTALLED = WORK / "odradek"
APPLICATIONS = "/opt/odradek/share/odradek/applications"
BILLING = (f"/opt/odradek/bin/odradek test {APPLICATIONS}/chaos.json --spin-limit 600s {{}} -- "
           f"python3 {APPLICATIONS}/billing.py --fixed; echo exit code $?\n")


def setUpModule():
    for folder in INSTALLED, WORK / "packages":
        shutil.rmtree(folder, ignore_errors=True)
    INSTALLED.mkdir(parents=True)
    archive = subprocess.check_output([ROOT / "tools/package", "--only", "archive", "--build",
                                       BUILD, WORK / "packages"], text=True).strip()
    subprocess.run(["tar", "-xzf", archive, "-C", INSTALLED, "--strip-components=1"], check=True)


class Arm64(unittest.TestCase):
    def test_digests_are_those_of_x86_64_with_glibc_2_28(self):
        program = WORK / "emulated"
        command = shlex.join([str(TOOLCHAIN / "run"), str(INSTALLED / "bin/odradek")])
        program.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
        program.chmod(0o755)
        subprocess.run([sys.executable, ROOT / "tests/digest_test.py", "--sample"], check=True,
                       env={**os.environ, "ODRADEK_PROGRAM": str(program)})

    def test_supervisor(self):
        tests = ROOT / "tests/supervisor"
        console = run_script("LD_LIBRARY_PATH=/opt/odradek/lib /supervisor_tests --no-colors", {
            "/opt/odradek": INSTALLED, str(tests): tests,
            "/supervisor_tests": BUILD / "tests/supervisor/supervisor_tests"})
        self.assertIn("Status: SUCCESS", console, console)

    def test_application_is_tested_in_virtual_time_and_repeats(self):
        console = run_script(BILLING.format("--seed 1 --check-determinism"),
                             {"/opt/odradek": INSTALLED})
        print(console)
        self.assertEqual(re.findall(r"exit code (\d+)\s", console)[-1:], ["0"], console)

    def test_older_kernel_is_named(self):
        console = run_script(BILLING.format("--seed 1"), {"/opt/odradek": INSTALLED}, "old")
        self.assertIn("needs Linux 6.12 or newer, and this kernel is 6.1.", console)
        self.assertIn("--real-time", console)
        self.assertIn("exit code 64", console)


if __name__ == "__main__":
    unittest.main(verbosity=2)
