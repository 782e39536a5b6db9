"""The cluster under test: a new `odradek serve`, or a real Kafka that the user has started."""
import contextlib
import json
import shutil
import ssl
import sys
import threading
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "serve"))
from sasl_client import log_in  # noqa: E402
from server import ROOT, Server  # noqa: E402
from wire_client import Connection  # noqa: E402

LOGS = ROOT / "build/clients"
NOT_CONTROLLER = 41
FAST_FAILOVER = {"broker.session.timeout.ms": 2000, "broker.heartbeat.interval.ms": 500}
PASSWORD = "test-secret"


def scenario(brokers=3, config=None, kafka="4.4", mode="kraft", **sections):
    controllers = {"mode": mode, "count": 1} if mode == "kraft" else {"mode": mode}
    return {"version": 1, "name": "clients", "run": {"kafka": kafka},
            "cluster": {"controllers": controllers,
                        "brokers": {"count": brokers}, "config": config or {}}, **sections}


def eventually(description, probe, timeout=60):
    deadline = time.monotonic() + timeout
    while not (found := probe()):
        assert time.monotonic() < deadline, f"timed out waiting until {description}"
        time.sleep(0.1)
    return found


class Target:
    """`server` is None for a real cluster."""

    def __init__(self, bootstrap, server=None):
        self.bootstrap = bootstrap
        self.server = server
        self.run = {}  # From the result, once the server has stopped.
        self.security = server.ready.get("security", {}) if server else {}
        self.tls = None
        if "clientCertificate" in self.security:
            self.tls = ssl.create_default_context(cafile=self.security["caFile"])
            self.tls.load_cert_chain(self.security["clientCertificate"])

    def ask_brokers(self, api, version, /, **fields):
        """Yields the response of each bootstrap broker that is running."""
        for address in self.bootstrap.split(","):
            with contextlib.suppress(ConnectionError, ssl.SSLEOFError):
                with contextlib.closing(Connection(address, "driver", tls=self.tls)) as connection:
                    if mechanisms := self.security.get("mechanisms"):
                        response = log_in(connection, "driver", PASSWORD, mechanisms[0])
                        assert response["error_code"] == 0, response
                    yield connection.call(api, version, **fields)

    def leader(self, topic):
        """The leader of partition 0, or None unless all running brokers name the same one."""
        leaders = {next((one["leader_id"] for one in response["topics"][0]["partitions"]
                         if one["partition_index"] == 0), -1)
                   for response in self.ask_brokers("Metadata", 9, topics=[{"name": topic}],
                                                    allow_auto_topic_creation=False)}
        return leaders.pop() if len(leaders) == 1 and -1 not in leaders else None

    def create_topic(self, name, partitions, config):
        topic = {"name": name, "num_partitions": partitions, "replication_factor": 3,
                 "configs": [{"name": key, "value": str(value)} for key, value in config.items()]}
        results = (response["topics"][0] for response in self.ask_brokers(
            "CreateTopics", 5, topics=[topic], timeout_ms=60000))
        # Brokers in ZooKeeper mode, and kfake, do not forward requests to the controller.
        result = next((one for one in results if one["error_code"] != NOT_CONTROLLER), None)
        assert result and result["error_code"] == 0, f"creating {name}: {result}"
        eventually(f"{name} has a leader", lambda: self.leader(name) is not None)

    def committed_offsets(self, group):
        """By topic and partition. Only the group's coordinator responds with any."""
        return {(topic["name"], one["partition_index"]): one["committed_offset"]
                for response in self.ask_brokers("OffsetFetch", 7, group_id=group, topics=None)
                for topic in response["topics"] for one in topic["partitions"]}


def stop_server(server, logs, exit_code):
    """Keeps the result and the run folder, for `odradek explain`."""
    watchdog = threading.Timer(300, server.process.kill)
    watchdog.start()
    try:
        code, result = server.stop()
    finally:
        watchdog.cancel()
        shutil.copytree(server.directory, logs / "server", symlinks=True, dirs_exist_ok=True)
    (logs / "result.json").write_text(json.dumps(result, indent=2))
    assert (code, result["verdict"]) == (exit_code, "FAIL" if exit_code else "PASS"), (
        f"the verdict is {result['verdict']} (exit code {code}); see {logs}/result.json")
    return result["variants"][0]["runs"][0]


@contextlib.contextmanager
def started(arguments, logs, description, *options, port=0, exit_code=0):
    """Yields a Target, and checks the server's verdict afterwards."""
    if arguments.real:
        yield Target(arguments.real)
        return
    with Server(description, "--seed", str(arguments.seed), *options, port=port) as server:
        target = Target(server.bootstrap, server)
        try:
            yield target
        finally:
            target.run = stop_server(server, logs, exit_code)
