"""Runs call sequences on real Kafka, on loopback. Needs a JDK and Maven."""
import contextlib
import json
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from script import BROKERS, QUIET_MS, SERVER_CONFIG, TOPIC_CONFIG, VICTIM, Config
from sequences import Sequence

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "clients"))
import toolchains  # noqa: E402

CONTROLLER = 100
CLUSTER_ID = "b2RyYWRlay1jYWxscy0wMQ"
TIMEOUT = 1200  # Seconds for all sequences.
# These only save memory and threads.
SMALL: Config = {"log.cleaner.dedupe.buffer.size": 2097152, "log.index.size.max.bytes": 4096,
                 "num.network.threads": 1, "num.io.threads": 2, "group.coordinator.threads": 1}


class Cluster:
    """The victim has its own JVM, and the other servers share one. A JVM exits with its stdin."""

    def __init__(self, folder: Path, stack: contextlib.ExitStack) -> None:
        self.folder = folder
        self.stack = stack
        self.log = stack.enter_context(open(folder / "kafka.log", "a"))
        with contextlib.ExitStack() as sockets:
            ports = {node: sockets.enter_context(socket.create_server(("127.0.0.1", 0)))
                     .getsockname()[1] for node in [CONTROLLER, *BROKERS]}
        self.addresses = {node: f"127.0.0.1:{port}" for node, port in ports.items()}
        self.start([node for node in ports if node != VICTIM])
        self.victim = self.start([VICTIM])

    def java(self, main_class: str, *sources: Path) -> subprocess.Popen[str]:
        command = toolchains.compiled_java(sources, [toolchains.pinned_jars() / "*"], main_class)
        process = self.stack.enter_context(subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.log,
            encoding="utf-8"))
        self.stack.callback(process.kill)
        return process

    def properties(self, node: int) -> str:
        role, listener = (("controller", "CONTROLLER") if node == CONTROLLER
                          else ("broker", "PLAINTEXT"))
        config = SERVER_CONFIG | SMALL | {
            "node.id": node, "process.roles": role, "log.dirs": self.folder / f"data-{node}",
            "listeners": f"{listener}://{self.addresses[node]}",
            "controller.listener.names": "CONTROLLER",
            "controller.quorum.voters": f"{CONTROLLER}@{self.addresses[CONTROLLER]}"}
        return "".join(f"{key}={value}\n" for key, value in config.items())

    def start(self, nodes: list[int]) -> subprocess.Popen[str]:
        host = self.java("KafkaHost", HERE.parents[1] / "importer/KafkaHost.java")
        for node in nodes:
            file = self.folder / f"{node}.properties"
            if not file.exists():
                file.write_text(self.properties(node))
                tell(host, ["kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", str(file)])
            tell(host, ["background", "kafka.Kafka", str(file)])
        return host

    def crash(self, driver: subprocess.Popen[str]) -> None:
        self.victim.kill()
        self.victim.wait()
        tell(driver, "killed")
        self.victim = self.start([VICTIM])
        # A broker answers only after the controller has fenced its predecessor and unfenced it.
        tell(self.victim, ["org.apache.kafka.tools.TopicCommand", "--bootstrap-server",
                           self.addresses[VICTIM], "--list"])
        for _ in range(2):
            assert "value" in json.loads(self.victim.stdout.readline() or "{}"), self.log_tail()
        tell(driver, "restarted")

    def log_tail(self) -> str:
        return Path(self.log.name).read_text(errors="replace")[-4000:]


def tell(process: subprocess.Popen[str], message: object) -> None:
    print(json.dumps(message), file=process.stdin, flush=True)


def has_crash(sequence: Sequence) -> bool:
    return {"call": "crash"} in sequence["steps"]


def run_on_kafka(sequences: list[Sequence]) -> Iterator[dict[str, Any]]:
    """Yields the `number` and `results` of each sequence when it ends."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        cluster = Cluster(Path(folder), stack)
        driver = cluster.java("Driver", HERE / "Driver.java", HERE / "Interpreter.java")
        watchdog = threading.Timer(TIMEOUT, driver.kill)
        watchdog.start()
        stack.callback(watchdog.cancel)
        tell(driver, {"servers": ",".join(cluster.addresses[one] for one in BROKERS),
                      "brokers": len(BROKERS), "topicConfig": TOPIC_CONFIG, "quietMs": QUIET_MS,
                      "crash": any(map(has_crash, sequences)),
                      "sequences": sorted(sequences, key=has_crash)})
        for message in map(json.loads, driver.stdout):
            if message == "crash":
                cluster.crash(driver)
            else:
                yield message
        assert driver.wait() == 0, f"the driver failed or timed out\n{cluster.log_tail()}"
