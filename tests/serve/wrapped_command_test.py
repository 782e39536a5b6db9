"""`serve -- COMMAND` does not change the command's surroundings, and reports its status."""
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from contextlib import contextmanager
from pathlib import Path

from server import PROGRAM, odradek

CLIENT = f"""
import os, signal, sys, time
sys.path.insert(0, {str(Path(__file__).resolve().parent)!r})
from wire_client import Connection
def ask():
    return Connection(os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")[0]).call("ApiVersions", 0)
ask()
"""
WAITING = CLIENT + """
def tear_down(number, _):
    time.sleep(0.3)
    open("teardown", "w").write(f"{number} {ask()['error_code'] if uses_broker else ''}")
    sys.exit(7)
uses_broker = len(sys.argv) == 1
for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
    signal.signal(number, tear_down)
print("ready", flush=True)
# Python handles a signal that arrives just before a sleep only after it.
for _ in range(1000):
    time.sleep(0.1)
"""


class WrappedCommand(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    @contextmanager
    def wrap(self, *command, options=()):
        def allow_signals():
            signal.signal(signal.SIGHUP, signal.SIG_DFL)

        with subprocess.Popen(
                [PROGRAM, "serve", "--port=0", "-q", "--format=json", *options, "--", *command],
                cwd=self.folder, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                stderr=subprocess.PIPE, preexec_fn=allow_signals) as process:
            try:
                self.ready = json.loads(process.stdout.readline())
                yield process
            finally:
                process.kill()

    def result_of(self, process, stdin=""):
        process.stdin.write(stdin)
        process.stdin.close()
        result = json.loads(process.stdout.read())
        self.assertEqual(result["exitCode"], process.wait(), process.stderr.read())
        self.assertEqual(result["verdict"] == "PASS", process.returncode == 0)
        return process.returncode, result["command"]

    def test_the_json_has_the_status_of_the_command_and_of_the_server(self):
        for end, code, status in (("pass", 0, (0, None)), ("sys.exit(3)", 1, (3, None)),
                                  ("os.kill(os.getpid(), 9)", 1, (None, 9))):
            with self.subTest(end), self.wrap(sys.executable, "-c", CLIENT + end) as process:
                self.assertEqual(self.result_of(process), (code, {
                    "exitCode": status[0], "signal": status[1], "interrupted": False}))

    def test_it_has_stdin_and_the_address(self):
        code = CLIENT + "open('seen', 'w').write(sys.stdin.read() + sys.argv[1])"
        with self.wrap(sys.executable, "-c", code, "at {bootstrap}") as process:
            self.assertEqual(self.result_of(process, "line\n")[0], 0)
        self.assertEqual((self.folder / "seen").read_text(),
                         "line\nat " + self.ready["bootstrapServers"])

    def test_it_gets_signals_and_can_use_the_brokers_in_its_teardown(self):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            for shell in (["env"], ["sh", "-c", '"$@"; true', "sh"]):
                with self.subTest(number=number, shell=shell), self.wrap(
                        *shell, sys.executable, "-c", WAITING) as process:
                    self.assertEqual(process.stderr.readline(), "ready\n")
                    process.send_signal(number)
                    code, command = self.result_of(process)
                    self.assertEqual((code, command["interrupted"]), (130, True))
                    self.assertEqual((self.folder / "teardown").read_text(), f"{int(number)} 0")
                    (self.folder / "teardown").unlink()

    def test_repeated_signals_end_a_command_that_ignores_them(self):
        code = ("import signal, time; signal.signal(15, signal.SIG_IGN); print(flush=True); "
                "time.sleep(1000)")
        with self.wrap(sys.executable, "-c", code) as process:
            process.stderr.readline()
            while not (self.folder / "out/serve/latest").exists():
                process.terminate()
                try:
                    process.wait(1.5)
                except subprocess.TimeoutExpired:
                    continue
            self.assertEqual(self.result_of(process),
                             (130, {"exitCode": None, "signal": 9, "interrupted": True}))

    def test_it_gets_time_for_its_teardown_if_the_server_stops_first(self):
        with self.wrap(sys.executable, "-c", WAITING, "offline") as process:
            process.stderr.readline()
            stopped = odradek("ctl", "--url", self.ready["controlUrl"], "stop")
            self.assertEqual(stopped.returncode, 0)
            self.assertEqual(self.result_of(process),
                             (2, {"exitCode": 7, "signal": None, "interrupted": True}))

    def test_it_may_clean_its_folder(self):
        for clean in ("rm -rf out", "rm -rf out; mkdir out", "true"):
            code = CLIENT + f"assert os.system({clean!r}) == 0; ask()"
            with self.subTest(clean), self.wrap(sys.executable, "-c", code) as process:
                self.assertEqual(self.result_of(process)[0], 0)
                run = self.folder / self.ready["runFolder"]
                self.assertTrue(os.path.samefile(run, self.folder / "out/serve/latest"))
                self.assertEqual(odradek("replay", run).returncode, 0)


if __name__ == "__main__":
    unittest.main()
