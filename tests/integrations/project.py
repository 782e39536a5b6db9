"""A user's project outside the checkout, set up with the commands of the manual."""
import ctypes
import errno
import os
import re
import select
import shutil
import signal
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
INTEGRATIONS = ROOT / "tools/integrations"
MANUAL = ROOT / "tools/manual/guides/test-frameworks.md"
SECRET = "xyzzy-plugh"


def manual_block(heading, language):
    """The first code block in this language below the heading."""
    return re.search(rf"(?ms)^#+ {heading}$.*?^```{language}\n(.*?)^```", MANUAL.read_text())[1]


class Project:
    def __init__(self, folder, program, log):
        self.folder = folder
        self.log = log
        self.out = folder / "odradek-runs"
        self.environment = {
            **os.environ, "INTEGRATIONS": str(ROOT / "tools/integrations"),
            "ODRADEK_PROGRAM": program, "ODRADEK_OUT": "",
            "ODRADEK_WHEEL_PROGRAM": program, "PIP_CONSTRAINT": (HERE / "requirements.txt").as_uri()
        }
        # These characters need escapes in JSON and JAAS.
        self.environment["TEST_PASSWORD"] = f'{SECRET} "a":\\b'
        self.environment.setdefault("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
        shutil.copytree(HERE / "data", folder)

    def shell(self, script, fails=False, **variables):
        with open(self.log, "a") as log:
            print("$", script, file=log, flush=True)
            process = subprocess.Popen(
                ["sh", "-ec", script], cwd=self.folder, env={**self.environment, **variables},
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        try:
            code = process.wait(1200)
        finally:
            if process.returncode is None:
                os.killpg(process.pid, signal.SIGKILL)
        assert bool(code) == fails, f"{script}: exit code {code}\n{self.log.read_text()[-4000:]}"

    def add(self, source, directory="."):
        (self.folder / directory).mkdir(parents=True, exist_ok=True)
        shutil.copy(source, self.folder / directory)

    def follow_manual(self, heading, language, example, success):
        source = (INTEGRATIONS / "examples" / example).read_text()
        assert manual_block(heading, language) == source, f"the manual differs from {example}"
        assert len(source.splitlines()) <= 20, f"{example} is too long"
        self.shell(manual_block(heading, "sh"))
        assert re.search(success, self.log.read_text()), f"{example} did not run"

    def require_no_password(self, results):
        """Searches the log, the failed tests' folders and the files that match `results`."""
        for file in [self.log, *self.out.rglob("*"), *self.folder.glob(results)]:
            assert not file.is_file() or SECRET.encode() not in file.read_bytes(), (
                f"{file} has the password")

    def kill_test(self, script):
        """`script` runs a test that starts ./killable and then kills its own process."""
        pid_file = self.folder / "server.pid"
        pid_file.unlink()
        self.shell(script, fails=True, KILL_TEST="1")
        libc = ctypes.CDLL(None, use_errno=True)  # Not every build of Python has os.pidfd_open.
        descriptor = libc.pidfd_open(int(pid_file.read_text()), 0)
        if descriptor < 0:
            assert ctypes.get_errno() == errno.ESRCH, os.strerror(ctypes.get_errno())
            return
        with open(descriptor) as server:
            if not select.select([server], [], [], 120)[0]:
                libc.pidfd_send_signal(descriptor, signal.SIGKILL, None, 0)
                raise AssertionError("the server outlived its killed test")
