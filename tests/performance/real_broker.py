"""Runs one real broker on this machine, and kafka-producer-perf-test against it.

Needs Java and the jars of two releases, which `odradek run FILE --real RELEASE` downloads: the
broker's, and 4.2 or newer for the tool, because older ones cannot exclude a warm-up.
"""

import os
import pathlib
import signal
import socket
import subprocess
import tempfile
import time
import types

JARS = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache"),
                    "odradek", "kafka")
TOOL_RELEASE = "4.4.0"
PORT = int(os.environ.get("ODRADEK_KAFKA_PORT", "29092"))
# The options of Kafka's start scripts.
JVM = ["-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20",
       "-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent"]
QUIET = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"


def java(release: str, main: str, *arguments: str, heap: list[str] | None = None) -> list[str]:
    return ["java", *(heap or ["-Xmx512m"]), QUIET, "-cp", f"{JARS / release}/*", main, *arguments]


def is_there(release: str) -> bool:
    return all((JARS / one).is_dir() for one in (release, TOOL_RELEASE))


class RealBroker:
    """A combined broker and controller, as a context manager that always stops it."""

    def __init__(self, release: str) -> None:
        self.release = release
        self.folder = tempfile.TemporaryDirectory(prefix="odradek-performance-")
        self.process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> RealBroker:
        root = pathlib.Path(self.folder.name)
        listeners = f"PLAINTEXT://127.0.0.1:{PORT},CONTROLLER://127.0.0.1:{PORT + 1}"
        properties = {
            "process.roles": "broker,controller", "node.id": "1", "listeners": listeners,
            "controller.listener.names": "CONTROLLER", "log.dirs": str(root / "data"),
            "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            "controller.quorum.voters": f"1@127.0.0.1:{PORT + 1}",
            "offsets.topic.replication.factor": "1"}
        file = root / "server.properties"
        file.write_text("".join(f"{key}={value}\n" for key, value in properties.items()))
        subprocess.run(java(self.release, "kafka.tools.StorageTool", "format", "-c", str(file),
                            "-t", "4L6g3nShT-eMCtK--X86sw"),
                       check=True, stdout=subprocess.DEVNULL)
        self.process = subprocess.Popen(
            java(self.release, "kafka.Kafka", str(file), heap=JVM), stdout=subprocess.DEVNULL)
        self.wait_for_port()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None,
                 trace: types.TracebackType | None) -> None:
        if self.process:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(30)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        self.folder.cleanup()

    def wait_for_port(self) -> None:
        for _ in range(240):
            try:
                with socket.create_connection(("127.0.0.1", PORT), 1):
                    time.sleep(2)  # It listens a moment before it serves.
                    return
            except OSError:
                time.sleep(0.5)
        raise RuntimeError("the broker does not listen after two minutes")

    def create(self, topic: str, partitions: int) -> None:
        subprocess.run(java(self.release, "org.apache.kafka.tools.TopicCommand", "--create",
                            "--topic", topic, "--partitions", str(partitions),
                            "--bootstrap-server", f"127.0.0.1:{PORT}"),
                       check=True, stdout=subprocess.DEVNULL)

    @staticmethod
    def write(arguments: list[str], properties: list[str]) -> str:
        """Returns the last line that kafka-producer-perf-test prints."""
        done = subprocess.run(
            java(TOOL_RELEASE, "org.apache.kafka.tools.ProducerPerformance", *arguments,
                 "--producer-props", f"bootstrap.servers=127.0.0.1:{PORT}", *properties,
                 heap=["-Xms512m", "-Xmx512m", "-XX:+UseG1GC"]),
            check=True, capture_output=True, text=True)
        return done.stdout.strip().splitlines()[-1]
