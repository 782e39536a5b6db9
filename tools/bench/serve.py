#!/usr/bin/env python3
"""Measure `odradek serve` beside franz-go's kfake, each with three brokers.

The servers take turns, and the table shows medians. The exit code is 1 if a target is missed.
Needs Linux, pip and Go; the peer and the load generator are those of tests/clients/.
"""

import argparse
import contextlib
import json
import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from measured import Cost

TESTS = Path(__file__).resolve().parents[2] / "tests"
sys.path += [str(TESTS / "clients"), str(TESTS / "serve")]
import toolchains  # noqa: E402
from target import Target, scenario  # noqa: E402
from wire_client import Connection, record_batch, request_frame  # noqa: E402

PARTITIONS = 6
CONNECTIONS = 1000
IDLE_SECONDS = 5
SOAK_GROWTH_LIMIT = 1.1
READY, IDLE = "time to first response, ms", "idle CPU, % of a core"
CPU, MEMORY = "load: CPU, s", "load: peak memory, MB"
WALL, LATENCY = "load: wall time, s", "latency of one Produce, ms"
SLOWDOWN_LIMIT = 1.3


class Server:
    """A server process that has responded to a first request."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self.process = process
        line = process.stdout.readline()
        if not line:
            sys.exit(f"{process.args!r} did not start")
        self.target = Target(json.loads(line)["bootstrapServers"])
        next(self.target.ask_brokers("Metadata", 9))

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def megabytes(self, row: str) -> float:
        words = Path(f"/proc/{self.process.pid}/status").read_text().split()
        return int(words[words.index(f"{row}:") + 1]) / 1024

    def stop(self) -> Cost:
        """The cost of the whole process, including Odradek's verdict and run folder."""
        self.process.terminate()
        output = self.process.stdout.read().decode()
        _, status, usage = os.wait4(self.process.pid, 0)
        self.process.returncode = os.waitstatus_to_exitcode(status)
        if status:
            sys.exit(f"{output[:4000]}\n{self.process.args!r}: exit code {self.process.returncode}")
        return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


@contextlib.contextmanager
def serving(command: list[str]) -> Iterator[Server]:
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
        command, cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE
    ) as process:
        try:
            yield Server(process)
        finally:
            process.kill()


def measure_idle(command: list[str]) -> dict[str, float]:
    start = time.monotonic()
    with serving(command) as server, contextlib.ExitStack() as stack:
        results = {READY: 1000 * (time.monotonic() - start)}
        server.target.create_topic("idle", PARTITIONS, {})
        before = server.cpu_seconds()
        time.sleep(IDLE_SECONDS)
        results[IDLE] = 100 * (server.cpu_seconds() - before) / IDLE_SECONDS
        results["idle memory, MB"] = server.megabytes("VmRSS")
        brokers = server.target.bootstrap.split(",")
        before = server.cpu_seconds()
        connections = [
            stack.enter_context(contextlib.closing(Connection(brokers[number % len(brokers)])))
            for number in range(CONNECTIONS)
        ]
        for connection in connections:
            connection.send("Metadata", 9)
        for connection in connections:
            assert len(connection.receive()["brokers"]) == len(brokers)
        results[f"{CONNECTIONS} connections: CPU, s"] = server.cpu_seconds() - before
        results[f"{CONNECTIONS} connections: memory, MB"] = server.megabytes("VmRSS")
        return results


def time_writes(server: Server, topic: str, records: int) -> float:
    """The median time of sequential writes with acks=all. The request is encoded only once."""
    server.target.create_topic(topic, 1, {})
    metadata = next(server.target.ask_brokers("Metadata", 9, topics=[{"name": topic}]))
    leader_id = metadata["topics"][0]["partitions"][0]["leader_id"]
    leader = next(one for one in metadata["brokers"] if one["node_id"] == leader_id)
    batch = record_batch([bytes(100)] * records)
    data = [{"name": topic, "partition_data": [{"records": batch}]}]
    fields = {"acks": -1, "timeout_ms": 30000, "topic_data": data}
    frame = request_frame("Produce", 9, fields, 0, "bench")
    times = []
    with contextlib.closing(Connection(f"{leader['host']}:{leader['port']}")) as connection:
        while connection.call("Produce", 9, **fields)["responses"][0][
                "partition_responses"][0]["error_code"]:
            time.sleep(0.01)
        for _ in range(2000):
            start = time.perf_counter()
            connection.send_frame(frame)
            connection.receive_frame()
            times.append(time.perf_counter() - start)
    return statistics.median(times)


def measure_latency(command: list[str]) -> dict[str, float]:
    with serving(command) as server:
        return {LATENCY: 1000 * time_writes(server, "latency", 1)}


def train(command: list[str]) -> bool:
    with serving(command) as server:
        time_writes(server, "small", 1)
        time_writes(server, "large", 500)
        server.stop()
    return True


def measure_load(command: list[str], records: int) -> dict[str, float]:
    load = toolchains.python("load.py")
    with serving(command) as server:
        server.target.create_topic("load", PARTITIONS, {})
        start = time.monotonic()
        subprocess.run([*load, server.target.bootstrap, "load", str(records)], check=True)
        results = {
            WALL: time.monotonic() - start,
            "load: CPU before the stop, s": server.cpu_seconds(),
            "load: peak before the stop, MB": server.megabytes("VmHWM"),
        }
        results[CPU], results[MEMORY] = server.stop()
        return results


def figure(value: float) -> str:
    return f"{value:.3f}" if value < 1 else f"{value:.2f}"


def busy_cores() -> float:
    """The work of all processes during one second. Unlike the load average, it has no memory."""
    def idle_seconds() -> float:
        return float(Path("/proc/uptime").read_text().split()[1])

    start, idle = time.monotonic(), idle_seconds()
    time.sleep(1)
    return max(0, (os.cpu_count() or 1) - (idle_seconds() - idle) / (time.monotonic() - start))


def compare(commands: list[list[str]], runs: int, records: int) -> bool:
    busy = busy_cores()
    turns = [
        [measure_idle(one) | measure_latency(one) | measure_load(one, records) for one in commands]
        for _ in range(runs)
    ]
    print(f"{records} records, {runs} runs, {os.cpu_count()} cores; other processes used "
          f"{busy:.2f} of them before, and {busy_cores():.2f} after\n")
    print("| Median (range) | Odradek | kfake | Ratio | Target |\n|---|---|---|---|---|")
    met = True
    for name in turns[0][0]:
        samples = [[run[name] for run in server] for server in zip(*turns)]
        ours, theirs = (statistics.median(values) for values in samples)
        cells = [f"{figure(statistics.median(s))} ({figure(min(s))}-{figure(max(s))})"
                 for s in samples]
        limit = {READY: 50, IDLE: 1, CPU: theirs, MEMORY: theirs, WALL: SLOWDOWN_LIMIT * theirs,
                 LATENCY: SLOWDOWN_LIMIT * theirs}.get(name)
        target = "" if limit is None else (
            f"{figure(limit)}: {'met' if ours <= limit else 'MISSED'}")
        met = met and (limit is None or ours <= limit)
        ratio = f"{ours / theirs:.2f}" if theirs else ""
        print(f"| {' | '.join([name, *cells, ratio, target])} |")
    return met


def soak(command: list[str], seconds: int, rate: int) -> bool:
    """Retention starts within the first quarter, so the second quarter is the baseline."""
    load = toolchains.python("load.py")
    samples = []
    with serving(command) as server:
        server.target.create_topic("soak", PARTITIONS, {"retention.ms": 20000, "segment.ms": 10000})
        load += [server.target.bootstrap, "soak", str(seconds * rate), str(rate)]
        with subprocess.Popen(load) as clients:
            while clients.poll() is None:
                samples.append(server.megabytes("VmRSS"))
                if len(samples) % 30 == 0:
                    print(f"{len(samples):5} s {samples[-1]:8.1f} MB", flush=True)
                time.sleep(1)
        if clients.returncode:
            sys.exit("the load generator failed")
        cost = server.stop()
    quarter = max(1, len(samples) // 4)
    early, late = max(samples[quarter : 2 * quarter]), max(samples[-quarter:])
    print(f"peak RSS: {early:.1f} MB in the second quarter, {late:.1f} MB in the last")
    print(f"ratio: {late / early:.2f} (target: at most {SOAK_GROWTH_LIMIT})")
    print(f"including the stop: {cost.seconds:.1f} CPU seconds, {cost.megabytes:.1f} MB")
    return late <= early * SOAK_GROWTH_LIMIT


def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the built program, not the launcher script")
    parser.add_argument("--runs", type=int, default=5, help="runs of each server (default: 5)")
    parser.add_argument("--records", type=int, default=1_000_000, help="default: a million")
    parser.add_argument("--soak", type=int, nargs="?", const=600, metavar="SECONDS",
                        help="measure only Odradek's memory, with retention (default: 600)")
    parser.add_argument("--rate", type=int, default=5000,
                        help="records per second for --soak (default: 5000)")
    parser.add_argument("--train", action="store_true",
                        help="only send some writes, as the training run of tools/optimize")
    arguments = parser.parse_args()
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    program = [str(arguments.program.resolve()), "serve"]
    options = ["--port", "0", "--control-port", "0", "--format", "json", "--out", "runs"]
    if arguments.train:
        return train([*program, *options, "--latency", "low"])
    if not arguments.soak:
        commands = [[*program, *options, "--latency", "low"], toolchains.go("kfake")]
        return compare(commands, arguments.runs, arguments.records)
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(scenario(config={"log.retention.check.interval.ms": 5000}), file)
        file.flush()
        return soak([*program, file.name, *options], arguments.soak, arguments.rate)


if __name__ == "__main__":
    sys.exit(0 if main() else 1)
