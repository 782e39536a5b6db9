"""Runs a scenario of this folder on real Kafka, in a network namespace of its own.

It implements only the fields that these scenarios use. Broker B has a loopback port 90BC for each
caller C, which is a broker's ID or 0 for the clients. A port thus identifies both ends of a
connection, and tc can give each broker a network card.
"""

import contextlib
import ctypes
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "clients"))
import toolchains  # noqa: E402

Json = dict[str, Any]
BROKERS = [1, 2, 3]
CONTROLLER = 100
CLONE_NEWNET = 0x40000000
UNITS = {"MB": 1e6, "MB/s": 1e6, "s": 1, "/s": 1, "/m": 1 / 60}
TIMEOUT_SECONDS = 600


def quantity(text: str) -> float:
    """Converts to bytes and seconds."""
    _, number, unit = re.split(r"(\d+)", text)
    return int(number) * UNITS[unit]


def write_parameters(workload: Json) -> Json:
    return {"intervalNs": round(1e9 / quantity(workload["rate"])),
            "size": workload["value"]["size"],
            "transactionRecords": workload.get("transactions", {}).get("records", 0)}


def execute(command: str) -> None:
    toolchains.output_of(*command.split())


def enter_new_namespace() -> None:
    """The kernel deletes the namespace, and its queues, when its last process leaves."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "a network namespace needs root")
    execute("ip link set lo up mtu 1500")


def port(broker: int, caller: int) -> int:
    return 9000 + 10 * broker + caller


def limit_cards(bytes_per_second: float) -> None:
    """A packet passes its sender's queue on lo, and then its receiver's queue on ifb0."""
    execute("ip link add name ifb0 up txqueuelen 1000 type ifb")
    execute("tc qdisc add dev lo ingress")
    execute("tc filter add dev lo parent ffff: u32 match u32 0 0 "
            "action mirred egress redirect dev ifb0")
    for device, near, far in (("lo", "sport", "dport"), ("ifb0", "dport", "sport")):
        execute(f"tc qdisc add dev {device} root handle 1: htb")
        for broker in BROKERS:
            execute(f"tc class add dev {device} parent 1: classid 1:{broker} htb "
                    f"rate {bytes_per_second:.0f}bps burst 64k cburst 64k quantum 65536")
            matches = [f"{near} {port(broker, caller)}" for caller in [0, *BROKERS]]
            matches += [f"{far} {port(server, broker)}" for server in BROKERS]
            for match in matches:
                execute(f"tc filter add dev {device} parent 1: protocol ip u32 "
                        f"match ip {match} 0xffff flowid 1:{broker}")


def properties(node: int, data: Path) -> str:
    names = {f"FROM{caller}": port(node, caller) for caller in [0, *BROKERS]}
    listeners = {"CONTROLLER": 9100} if node == CONTROLLER else names
    return f"""
node.id={node}
process.roles={"controller" if node == CONTROLLER else "broker"}
log.dirs={data}
controller.quorum.voters={CONTROLLER}@127.0.0.1:9100
controller.listener.names=CONTROLLER
listeners={",".join(f"{name}://127.0.0.1:{number}" for name, number in listeners.items())}
listener.security.protocol.map={",".join(f"{name}:PLAINTEXT" for name in ["CONTROLLER", *names])}
inter.broker.listener.name=FROM{0 if node == CONTROLLER else node}
log.cleaner.dedupe.buffer.size=2097152
"""


class Jvm:
    """A KafkaHost. It also exits when its stdin closes, so a killed script leaves no server."""

    def __init__(self, command: list[Any], folder: Path, nodes: list[int]) -> None:
        self.log = folder / f"{nodes[0]}.log"
        with self.log.open("a") as log:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                            stderr=log, text=True)
        for node in nodes:
            file = folder / f"{node}.properties"
            file.write_text(properties(node, folder / f"data-{node}"))
            self.call("kafka.tools.StorageTool", "format", "-t", "b2RyYWRlay1pbXBvcnQtMQ", "-c",
                      str(file), "--ignore-formatted")
        for node in nodes:
            self.call("background", "kafka.Kafka", str(folder / f"{node}.properties"))

    def call(self, *command: str) -> str:
        assert self.process.stdout
        print(json.dumps(command), file=self.process.stdin, flush=True)
        result = json.loads(self.process.stdout.readline() or "{}")
        if "value" not in result:
            print(self.log.read_text()[-4000:], file=sys.stderr)
            raise RuntimeError(f"{command[:2]}: {result.get('error', 'the JVM has exited')}")
        return result["value"]

    def kill(self) -> None:
        self.process.kill()
        self.process.communicate()


class Run:
    """Broker 3 has its own JVM, so that it can be killed. All other processes share one."""

    def __init__(self, scenario: Json, command: list[Any], folder: Path) -> None:
        self.scenario = scenario
        self.folder = folder
        self.start_jvm = partial(Jvm, command, folder)
        self.main = self.start_jvm([CONTROLLER, 1, 2])
        self.third = self.start_jvm([3])

    def close(self) -> None:
        self.third.kill()
        self.main.kill()

    def client(self, command: str, parameters: Json | None = None) -> str:
        return self.main.call("Transfers", command, json.dumps(parameters or {}))

    def wait_until(self, condition: Callable[[Json], bool]) -> Json:
        """Returns the first state that meets the condition, with its time."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not condition(state := json.loads(self.client("state"))):
            if time.monotonic() > deadline:
                raise TimeoutError(f"the last state was {state}")
            time.sleep(0.25)
        return state | {"time": time.monotonic()}

    def store(self) -> None:
        topic = self.scenario["topics"]["orders"]
        size = self.scenario["workloads"]["shop"]["value"]["size"]
        records = int(quantity(topic["stored"]["size"]) / size)
        self.wait_until(lambda state: state["brokers"] == len(BROKERS))
        self.client("create", topic)
        self.client("store", {"records": records, "size": size})
        self.wait_until(lambda state: state["outOfSync"] == 0
                        and state["written"] == records * len(topic["assignment"]))

    def wipe(self) -> None:
        self.third.kill()
        shutil.rmtree(self.folder / "data-3")

    def restart(self) -> None:
        self.wait_until(lambda state: state["brokers"] < len(BROKERS))
        self.third = self.start_jvm([3])

    def actions(self) -> list[tuple[float, Callable[[], object]]]:
        actions: list[tuple[float, Callable[[], object]]] = []
        for workload in self.scenario["workloads"].values():
            start = partial(self.client, "read") if workload["type"] == "reader" else partial(
                self.client, "write", write_parameters(workload))
            actions += workload.get("count", 1) * [(quantity(workload["start"]), start)]
        for step in self.scenario["timeline"]:
            if step["do"] == "disk-wipe":
                at = quantity(step["at"])
                actions += [(at, self.wipe), (at + quantity(step["for"]), self.restart)]
            elif step.get("id") not in ("begin", "end"):
                actions.append((quantity(step["at"]),
                                partial(self.client, step["do"], step["with"])))
        return sorted(actions, key=lambda action: action[0])

    def measure(self) -> Json:
        self.store()
        if machine := self.scenario["cluster"]["brokers"].get("machine"):
            limit_cards(quantity(machine["network"]))
        zero = time.monotonic()
        for at, action in self.actions():
            time.sleep(max(0, zero + at - time.monotonic()))
            action()
        # These two conditions are those of the steps `begin` and `end`, for every scenario.
        begin = self.wait_until(lambda state: state["brokers"] == len(BROKERS))
        readers = self.scenario["workloads"].get("audit", {}).get("count", 0)
        end = self.wait_until(lambda state: state["moving"] == state["outOfSync"] == 0
                              and readers * state["written"] - state["read"] < 40)
        load = os.getloadavg()[0]
        time.sleep(5)  # Writes that were waiting at the end count too.
        last = self.wait_until(lambda state: state["behindNs"] < 1e9)
        return {"seconds": round(end["time"] - begin["time"], 1),
                "beginsAt": round(begin["time"] - zero, 1),
                "delayAtBegin": round(begin["behindNs"] / 1e9, 2),
                "slowestWrite": round(last["slowestNs"] / 1e9, 2), "failedWrites": last["failed"],
                "load": round(load, 1)}


def java_command() -> list[Any]:
    """Downloads Kafka on first use, so call it before the first run."""
    sources = [HERE.parents[1] / "importer/KafkaHost.java", HERE / "Transfers.java"]
    return toolchains.compiled_java(sources, [toolchains.pinned_jars() / "*"], "KafkaHost")


def run_on_kafka(scenario: Json, command: list[Any]) -> Json:
    """The calling process has no network afterwards."""
    enter_new_namespace()
    with tempfile.TemporaryDirectory(prefix="odradek-transfers-") as folder, contextlib.closing(
            Run(scenario, command, Path(folder))) as run:
        return run.measure()
