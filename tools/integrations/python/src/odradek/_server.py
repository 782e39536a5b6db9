"""The process of `odradek serve --fixture`, and requests to its control API."""

import contextlib
import http.client
import json
import os
import selectors
import subprocess
import sys
import tempfile
import time
from typing import Any

from ._program import REMEDY, OdradekError

_FIXTURE_API = 1
_INPUT_ERRORS = (65, 74)  # Exit codes for an invalid scenario and an inaccessible file.
_VERDICT_SECONDS = 300


class Server:
    def __init__(self, command: list[str], timeout: float) -> None:
        __tracebackhide__ = True
        self.closed = False
        self._timeout = timeout + _VERDICT_SECONDS
        self._log = tempfile.TemporaryFile()  # A full pipe would block the server.
        self._log_offset = 0
        try:
            self._process = subprocess.Popen(command, stdin=subprocess.PIPE,
                                             stdout=subprocess.PIPE, stderr=self._log)
        except OSError as error:
            self._log.close()
            raise OdradekError(f"cannot start {command[0]}: {error.strerror}. {REMEDY}") from None
        try:
            self.ready = self._read_ready(command[0], max(timeout, 60))
        except BaseException:
            self.close()
            raise

    def _read_ready(self, program: str, timeout: float) -> dict[str, Any]:
        __tracebackhide__ = True
        assert self._process.stdout
        deadline = time.monotonic() + timeout
        line = b""
        with selectors.DefaultSelector() as selector:
            selector.register(self._process.stdout, selectors.EVENT_READ)
            while b"\n" not in line and selector.select(deadline - time.monotonic()):
                chunk = os.read(self._process.stdout.fileno(), 65536)
                if not chunk:
                    break
                line += chunk
        with contextlib.suppress(ValueError):
            ready = json.loads(line)
            if isinstance(ready, dict) and ready.get("fixtureApi") == _FIXTURE_API:
                return ready
        problem = (f"it printed {line[:200].decode(errors='replace').strip()}" if line
                   else self._state())
        remedy = "" if self._process.returncode in _INPUT_ERRORS else REMEDY
        raise OdradekError(
            f"{program} did not start a cluster: {problem}\n{self.read_log()}{remedy}")

    def _state(self) -> str:
        try:
            return f"it exited with {self._process.wait(5)}"
        except subprocess.TimeoutExpired:
            return "it did not respond in time"

    def read_log(self) -> str:
        """Returns the part of stderr that is new since the last call."""
        log = self._log.fileno()
        text = os.pread(log, os.fstat(log).st_size - self._log_offset, self._log_offset)
        self._log_offset += len(text)
        return text.decode(errors="replace")

    def request(self, route: str, body: object = None) -> dict[str, Any]:
        """Sends a POST if there is a body, and otherwise a GET."""
        __tracebackhide__ = True
        if self.closed:
            raise OdradekError("the cluster has been stopped")
        # Unlike urllib, http.client ignores the proxy variables.
        connection = http.client.HTTPConnection(self.ready["controlUrl"].removeprefix("http://"),
                                                timeout=self._timeout)
        content = None if body is None else json.dumps(body).encode()
        try:
            connection.request("POST" if content else "GET", route, content,
                               {"Content-Type": "application/json"})
            response = connection.getresponse()
            document: dict[str, Any] = json.load(response)
        except (OSError, http.client.HTTPException) as error:
            raise OdradekError(f"the odradek server is unavailable: {self._state()} ({error})\n"
                               f"{self.read_log()}") from None
        finally:
            connection.close()
        if response.status != 200:
            first = document["errors"][0]
            raise OdradekError("; ".join(filter(None, [first["message"], first["suggestion"]])))
        return document

    def close(self) -> None:
        """Ends the process. Its files are complete once it has responded to /v1/stop."""
        self.closed = True
        with self._log, self._process:
            self._process.kill()
            sys.stderr.write(self.read_log())
