"""Runs programs with --real-time, and checks that none of their processes outlives Odradek."""

import os
import select
import shlex
import signal
import subprocess
import time
import unittest
from unittest import mock

import driver_cases
from harness import PROGRAM, ProgramTest, fixture


class RealTimeTest(driver_cases.DriverCases):
    mode = ("--real-time",)


class SurvivorTest(ProgramTest):
    def setUp(self):
        super().setUp()
        self.fifo = self.directory / "fifo"
        os.mkfifo(self.fifo)
        self.reader = os.open(self.fifo, os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, self.reader)
        environment = mock.patch.dict(os.environ, TMPDIR=str(self.directory))
        environment.start()
        self.addCleanup(environment.stop)

    def tree(self, ending):
        return fixture("process_tree", self.fifo, ending)

    def read_fifo(self):
        readable, _, _ = select.select([self.reader], [], [], 60)
        return os.read(self.reader, 100) if readable else None

    def start(self, *arguments):
        path = self.write_scenario(driver_cases.scenario(duration="10m"))
        process = subprocess.Popen(
            [PROGRAM, "test", path, "--real-time", "--seed", "1", *arguments],
            cwd=self.directory,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        self.assertEqual(self.read_fifo(), b"ready")
        return process

    def assert_no_survivor(self):
        self.assertEqual(self.read_fifo(), b"", "a process still has the FIFO open")

    def assert_nothing_remains_after(self, *signals):
        process = self.start("--", *self.tree("wait"))
        self.assertTrue(list(self.directory.glob("odradek-programs-*")))
        for number in signals:
            process.send_signal(number)
        self.assert_no_survivor()
        deadline = time.monotonic() + 60
        while list(self.directory.glob("odradek-programs-*")):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.1)

    def test_sigkill_leaves_no_program_and_no_file(self):
        self.assert_nothing_remains_after(signal.SIGKILL)

    def test_a_second_interrupt_leaves_no_program_and_no_file(self):
        self.assert_nothing_remains_after(
            signal.SIGSTOP, signal.SIGINT, signal.SIGTERM, signal.SIGCONT)

    def test_the_next_run_removes_abandoned_files(self):
        (self.directory / "odradek-programs-old").mkdir()
        (self.directory / "odradek-programs-old/scratch.lock").touch()
        self.run_test(driver_cases.scenario(), "--real-time", "--seed", 2, command=["true"])
        self.assertFalse(list(self.directory.glob("odradek-programs-*")))

    def test_sigkill_of_the_process_group_ends_paused_programs(self):
        os.killpg(self.start("--", *self.tree("pause")).pid, signal.SIGKILL)
        self.assert_no_survivor()

    def test_an_interrupt_ends_the_programs(self):
        process = self.start("--", *self.tree("wait"))
        os.killpg(process.pid, signal.SIGINT)
        self.assert_no_survivor()
        self.assertEqual(process.wait(60), 130)
        self.assertFalse(list(self.directory.glob("odradek-programs-*")))

    def test_descendants_end_with_their_program(self):
        process = self.start("--check", "sleep 120", "--", *self.tree("exit"))
        self.assert_no_survivor()
        self.assertIsNone(process.poll())

    def test_sigkill_ends_the_check_command(self):
        self.start("--check", shlex.join(self.tree("wait")), "--", "true").kill()
        self.assert_no_survivor()


if __name__ == "__main__":
    unittest.main(verbosity=2)
