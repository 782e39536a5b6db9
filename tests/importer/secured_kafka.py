"""Starts real Kafka on loopback: three combined nodes with plain, SASL and mutual TLS listeners."""
import contextlib
import json
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "clients"))
import kafka_tools  # noqa: E402
import toolchains  # noqa: E402

PASSWORD = "s3cr3t-Tr0ub4dor"
PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required"
LISTENERS = ["PLAINTEXT", "SASL_SSL", "SSL", "CONTROLLER"]
NODES = [1, 2, 3]
TOOLS = kafka_tools.CLASSES | {
    "acls": "org.apache.kafka.tools.AclCommand",
    "features": "org.apache.kafka.tools.FeatureCommand",
    "metadata-quorum": "org.apache.kafka.tools.MetadataQuorumCommand",
}


def write_stores(folder: Path) -> None:
    """Brokers and clients share one self-signed certificate."""
    toolchains.output_of(
        toolchains.jdk_tool("keytool"), *"-genkeypair -keyalg EC -dname CN=admin -ext "
        f"san=ip:127.0.0.1 -keystore key.p12 -storepass {PASSWORD}".split(), cwd=folder)
    for options in ("-nokeys -out ca.pem", f"-passout pass:{PASSWORD} -out both.pem",
                    "-nocerts -nodes -out key.pem"):
        toolchains.output_of(
            *f"openssl pkcs12 -in key.p12 -passin pass:{PASSWORD} {options}".split(), cwd=folder)
    toolchains.output_of(
        toolchains.jdk_tool("keytool"), *"-importcert -noprompt -file ca.pem -storetype JKS "
        f"-keystore trust.jks -storepass {PASSWORD}".split(), cwd=folder)


class SecuredKafka:
    def __init__(self, folder: Path, host: subprocess.Popen[str]) -> None:
        self.folder = folder
        self.host = host
        with contextlib.ExitStack() as sockets:
            self.ports = {
                (listener, node):
                    sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                for listener in LISTENERS for node in NODES}

    def address(self, listener: str = "PLAINTEXT", node: int = 1) -> str:
        return f"127.0.0.1:{self.ports[listener, node]}"

    def call(self, *command: str) -> Any:
        """Executes a command of KafkaHost.java."""
        print(json.dumps(command), file=self.host.stdin, flush=True)
        result = json.loads(self.host.stdout.readline() or "{}")
        assert "value" in result, (
            f"{command}: {result}\n{(self.folder / 'kafka.log').read_text()[-4000:]}")
        return result["value"]

    def tool(self, command: str) -> str:
        name, *options = command.split()
        return self.call(TOOLS[name], "--bootstrap-server", self.address(), *options)

    def properties(self, node: int) -> str:
        return f"""
node.id={node}
process.roles=broker,controller
broker.rack=zone-{"cab"[node - 1]}
log.dirs={self.folder}/data-{node}
controller.quorum.voters={",".join(f"{one}@{self.address('CONTROLLER', one)}" for one in NODES)}
controller.listener.names=CONTROLLER
listeners={",".join(f"{name}://{self.address(name, node)}" for name in LISTENERS)}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
listener.name.sasl_ssl.plain.sasl.jaas.config={PLAIN} \\
  user_admin="{PASSWORD}" user_viewer="{PASSWORD} ;='";
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config={SCRAM};
listener.name.ssl.ssl.client.auth=required
ssl.keystore.location={self.folder}/key.p12
ssl.keystore.password={PASSWORD}
ssl.truststore.location={self.folder}/trust.jks
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS;User:admin;User:CN=admin
num.network.threads=1
log.cleaner.dedupe.buffer.size=2097152
log.index.size.max.bytes=65536
log.retention.hours=72
message.max.bytes=1500000
offsets.topic.num.partitions=4
group.initial.rebalance.delay.ms=0
replica.lag.time.max.ms={40000 + node}
"""

    def start(self) -> None:
        files = [self.folder / f"server-{node}.properties" for node in NODES]
        for node, file in zip(NODES, files):
            file.write_text(self.properties(node))
            self.call("kafka.tools.StorageTool", "format", "-t", "b2RyYWRlay1pbXBvcnQtMQ", "-c",
                      str(file), "--add-scram", f"SCRAM-SHA-512=[name=admin,password={PASSWORD}]")
        for file in files:
            self.call("background", "kafka.Kafka", str(file))
        for node in NODES:
            self.call(TOOLS["topics"], "--bootstrap-server", self.address(node=node), "--list")


@contextlib.contextmanager
def running_kafka(folder: Path) -> Iterator[SecuredKafka]:
    """The JVM also exits when its stdin closes, so a killed test leaves no server behind."""
    write_stores(folder)
    command = toolchains.compiled_java([Path(__file__).resolve().with_name("KafkaHost.java")],
                                       [toolchains.pinned_jars() / "*"], "KafkaHost")
    with open(folder / "kafka.log", "w") as log, subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True) as host:
        try:
            yield SecuredKafka(folder, host)
        finally:
            host.kill()
