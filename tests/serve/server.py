"""Starts `odradek serve` for a test, on free loopback ports."""
import functools
import json
import signal
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import launcher
from launcher import PROGRAM, ROOT  # noqa: F401

HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
odradek = functools.partial(launcher.odradek, timeout=120)


class Server:
    """A context manager. `scenario` is a dict, or None for the default cluster."""

    def __init__(self, scenario=None, *options, port=0):
        # A killed server's worker can still write its run folder for a moment.
        self.temporary = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.directory = Path(self.temporary.name)
        command = [PROGRAM, "serve", *[f"--port={port}"] * (port is not None), "--control-port=0",
                   "--format", "json", "--out", str(self.directory / "runs"), *options]
        if scenario is not None:
            (self.directory / "scenario.json").write_text(json.dumps(scenario))
            command.insert(2, str(self.directory / "scenario.json"))
        stdin = subprocess.PIPE if "--fixture" in options else subprocess.DEVNULL
        with open(self.directory / "stderr", "w") as stderr:
            self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=stderr,
                                            stdin=stdin, text=True)
        line = self.process.stdout.readline()
        assert "bootstrapServers" in line, line + self.process.stdout.read() + self.stderr()
        self.ready = json.loads(line)
        self.bootstrap = self.ready["bootstrapServers"]
        self.brokers = {one["id"]: f"{one['host']}:{one['port']}" for one in self.ready["brokers"]}

    def __enter__(self):
        return self

    def __exit__(self, error, *_):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()
        if self.process.stdin:
            self.process.stdin.close()
        if error is not None:
            print("stderr of the server:\n" + self.stderr()[-4000:])
        self.temporary.cleanup()

    def stderr(self):
        return (self.directory / "stderr").read_text(errors="replace")

    def control(self, route, body=None):
        """POST if there is a body, otherwise GET."""
        request = urllib.request.Request(
            self.ready["controlUrl"] + route, None if body is None else json.dumps(body).encode(),
            {"Content-Type": "application/json"})
        try:
            with HTTP.open(request, timeout=300) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{route}: {error.code} {error.read().decode()}") from None

    def step(self, do, target=None, details=None, **fields):
        optional = {"target": target, "with": details}
        step = {"do": do, **fields, **{key: value for key, value in optional.items() if value}}
        return self.control("/v1/steps", step)

    def stop(self):
        """Returns the exit code and the result (`odradek/result/1`)."""
        self.process.send_signal(signal.SIGTERM)
        output = self.process.stdout.read()
        code = self.process.wait()
        assert output, f"exit code {code}: {self.stderr()}"
        return code, json.loads(output)

    def run_folder(self):
        return next((self.directory / "runs").glob("*/latest"))
