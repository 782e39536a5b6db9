"""Runs that spill more data than the program keeps in memory."""

import json
import os
import pathlib
import subprocess
import tempfile
import unittest

from harness import HERE, PROGRAM, main

# 90,000 batches in one partition.
LONG = ["run", os.path.join(HERE, "quiet.json"), "--format", "json",
        "--set", "/topics/orders/partitions=1",
        "--set", "/workloads/payments/config/batch.size=1",
        "--set", "/workloads/payments/rate=500/s", "--set", "/run/duration=180s"]


class SpillFile(unittest.TestCase):
    def run_long(self, folder: str, limit: str = "unlimited") -> tuple[str, bool]:
        """Returns the digest, and whether the run had a file open in that folder."""
        had_file = False
        with subprocess.Popen(["sh", "-c", f'ulimit -f {limit}; exec "$@"', "sh", PROGRAM,
                               *LONG], env={**os.environ, "TMPDIR": folder},
                              stdout=subprocess.PIPE, text=True) as running:
            while True:
                try:
                    output, _ = running.communicate(timeout=0.005)
                    break
                except subprocess.TimeoutExpired:
                    had_file = had_file or any(
                        os.path.realpath(one).startswith(folder)
                        for one in pathlib.Path(f"/proc/{running.pid}/fd").glob("*"))
        self.assertEqual(running.returncode, 0)
        return json.loads(output)["variants"][0]["runs"][0]["digest"], had_file

    def test_the_spill_file_is_removed_and_does_not_affect_the_digest(self) -> None:
        with tempfile.TemporaryDirectory() as made:
            folder = os.path.realpath(made)
            digest, had_file = self.run_long(folder)
            self.assertEqual(had_file, os.path.isdir("/proc/self/fd"))
            self.assertEqual(os.listdir(folder), [])
            self.assertEqual(self.run_long(os.path.join(folder, "not-there")), (digest, False))
            self.assertEqual(self.run_long(folder, limit="1000")[0], digest)


if __name__ == "__main__":
    main()
