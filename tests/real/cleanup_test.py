"""A killed run on real Kafka leaves no processes, ports or files behind.

    cleanup_test.py [RELEASE]

Needs Java and Linux. The run's descendants are identified by an environment variable, and its
ports by their listening processes.
"""

import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import uuid
from collections.abc import Callable

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from launcher import PROGRAM, main

RELEASE = "4.4.0"
MARK = "ODRADEK_CLEANUP_TEST"
START_TIMEOUT = 300  # The timeout in seconds for startup, which is slow on a busy machine.
EXIT_TIMEOUT = 10  # In seconds.

# One broker has crashed. Another is paused, so it cannot shut down gracefully.
SCENARIO = {
    "version": 1,
    "name": "killed",
    "run": {"kafka": "4.4", "duration": "60s"},
    "cluster": {"controllers": {"mode": "kraft", "count": 1}, "brokers": {"count": 2}},
    "topics": {"orders": {"partitions": 2, "replicationFactor": 2}},
    "workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "5/s"}},
    "timeline": [
        {"at": "1s", "do": "crash", "target": "broker:1"},
        {"at": "2s", "do": "pause", "target": "broker:2"},
    ],
}


def command_of(process: int) -> str:
    try:
        return pathlib.Path(f"/proc/{process}/comm").read_text().strip()
    except OSError:
        return ""


class Run:
    """A run in a temporary folder of its own, and all processes that descend from it."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.mark = f"{MARK}={uuid.uuid4()}".encode()
        self.told = folder / f"told-{uuid.uuid4()}"
        scenario = folder / "killed.json"
        scenario.write_text(json.dumps(SCENARIO))
        temporary = folder / "tmp"
        temporary.mkdir(exist_ok=True)
        name, value = self.mark.decode().split("=")
        with self.told.open("wb") as told:
            self.program = subprocess.Popen(
                [PROGRAM, "run", str(scenario), "--real", RELEASE, "--seeds", "1"],
                env=os.environ | {"TMPDIR": str(temporary), name: value},
                stdin=subprocess.DEVNULL, stdout=told, stderr=told, start_new_session=True)

    def processes(self) -> list[int]:
        found = []
        for entry in pathlib.Path("/proc").iterdir():
            try:
                if entry.name.isdigit() and self.mark in (entry / "environ").read_bytes():
                    found.append(int(entry.name))
            except OSError:
                pass  # It has ended, or belongs to another user.
        return found

    def ports(self) -> set[int]:
        """The ports on which its processes listen."""
        sockets = set()
        for process in self.processes():
            try:
                for file in pathlib.Path(f"/proc/{process}/fd").iterdir():
                    sockets.add(os.readlink(file))
            except OSError:
                pass
        ports = set()
        for table in ("/proc/net/tcp", "/proc/net/tcp6"):
            for line in pathlib.Path(table).read_text().splitlines()[1:]:
                words = line.split()
                if words[3] == "0A" and f"socket:[{words[9]}]" in sockets:
                    ports.add(int(words[1].rsplit(":", 1)[1], 16))
        return ports

    def wait_until(self, moment: Callable[[Run], bool]) -> None:
        deadline = time.monotonic() + START_TIMEOUT
        while not moment(self):
            if self.program.poll() is not None or time.monotonic() > deadline:
                raise AssertionError(f"it did not come to it:\n{self.told.read_text()}")
            time.sleep(0.02)

    def end(self, number: signal.Signals) -> int:
        """Signals the whole process group, as a terminal does, and expects a quick exit."""
        os.killpg(self.program.pid, number)
        return self.program.wait(EXIT_TIMEOUT)


def has_jvms(run: Run) -> bool:
    return any(command_of(process) == "java" for process in run.processes())


def has_a_paused_one(run: Run) -> bool:
    for process in run.processes():
        try:
            state = pathlib.Path(f"/proc/{process}/stat").read_text().rsplit(") ", 1)[1][0]
        except OSError:
            continue
        if state == "T":
            return True
    return False


def is_free(port: int) -> bool:
    with socket.socket() as one:
        one.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            one.bind(("127.0.0.1", port))
        except OSError:
            return False
        return True


class Killed(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="odradek-test-"))
        self.addCleanup(shutil.rmtree, self.folder)

    def start(self) -> Run:
        run = Run(self.folder)
        self.addCleanup(run.program.wait)
        self.addCleanup(run.program.kill)
        return run

    def check_nothing_runs(self, run: Run, ports: set[int]) -> None:
        deadline = time.monotonic() + 30  # The kernel cleans up killed processes.
        while time.monotonic() < deadline and (run.processes() or not all(map(is_free, ports))):
            time.sleep(0.02)
        self.assertEqual(run.processes(), [])
        self.assertEqual([port for port in sorted(ports) if not is_free(port)], [])

    def left(self) -> list[str]:
        return sorted(entry.name for entry in (self.folder / "tmp").iterdir())

    def check(self, moment: Callable[[Run], bool]) -> None:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):
            with self.subTest(number.name):
                run = self.start()
                run.wait_until(moment)
                ports = run.ports()
                code = run.end(number)
                self.check_nothing_runs(run, ports)
                if number != signal.SIGKILL:
                    self.assertEqual(code, 130)
                self.assertEqual(self.left(), [])

    def test_while_servers_start(self) -> None:
        self.check(has_jvms)

    def test_while_a_server_is_dead_and_another_paused(self) -> None:
        self.check(has_a_paused_one)

    def test_two_interrupts_in_a_row(self) -> None:
        run = self.start()
        run.wait_until(lambda run: len(run.ports()) > 1)
        ports = run.ports()
        os.killpg(run.program.pid, signal.SIGINT)
        run.end(signal.SIGINT)
        self.check_nothing_runs(run, ports)
        self.assertEqual(self.left(), [])


if __name__ == "__main__":
    RELEASE = sys.argv.pop(1) if len(sys.argv) > 1 else RELEASE
    main()
