"""Draws the server.properties of one Kafka node: its listeners, security and other settings."""
import base64
import socket
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from random import Random

from certificates import Issuer, openssl

USERS = ["app", "ops", "ann-2"]
PASSWORDS = ["first-secret", "se;cond secret="]
STORE_PASSWORD = "store-secret"
SECURITY = "org.apache.kafka.common.security"
MODULES = {
    "SCRAM-SHA-256": f"{SECURITY}.scram.ScramLoginModule required;",
    "SCRAM-SHA-512": f"{SECURITY}.scram.ScramLoginModule required;",
    "OAUTHBEARER": f"{SECURITY}.oauthbearer.OAuthBearerLoginModule required "
                   'unsecuredLoginStringClaim_sub="broker";'}
SETTINGS = {
    "auto.create.topics.enable": "false FALSE true", "background.threads": "4 05",
    "broker.rack": "zone-a", "compression.type": "gzip producer", "delete.topic.enable": "false",
    "connections.max.idle.ms": "300000", "default.replication.factor": "1",
    "fetch.max.bytes": "10485760", "group.max.session.timeout.ms": "600000",
    "group.min.session.timeout.ms": "1000", "log.cleaner.min.cleanable.ratio": "0.1 0.50 .25",
    "log.cleanup.policy": "compact compact,delete", "log.flush.interval.messages": "1000",
    "log.message.timestamp.type": "LogAppendTime", "log.retention.bytes": "-1 1073741824",
    "log.retention.check.interval.ms": "1000", "log.retention.hours": "1 72 -1",
    "log.retention.minutes": "30", "log.retention.ms": "60000 -1", "log.roll.hours": "24",
    "log.segment.bytes": "1048576", "max.connections": "1000", "message.max.bytes": "2000000",
    "metric.reporters": "org.apache.kafka.common.metrics.JmxReporter",
    "min.insync.replicas": "1", "num.io.threads": "2", "num.network.threads": "1 2",
    "num.partitions": "1 3", "num.recovery.threads.per.data.dir": "1",
    "offsets.retention.minutes": "60", "queued.max.requests": "100",
    "replica.lag.time.max.ms": "10000", "socket.request.max.bytes": "10485760",
    "socket.send.buffer.bytes": "65536", "ssl.endpoint.identification.algorithm": "HTTPS",
    "transaction.max.timeout.ms": "60000", "transaction.state.log.min.isr": "1",
    "unclean.leader.election.enable": "true", "vendor.feature.enable": "true"}


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                for _ in range(count)]


class Node:
    """The listener OPEN is plaintext, and its clients are super users."""

    def __init__(self, seed: int, folder: Path, issuer: Issuer,
                 java: Callable[..., None]) -> None:
        self.random = random = Random(seed)
        self.folder, self.issuer, self.java = folder, issuer, java
        self.id = random.choice([0, 1, 7])
        self.cluster_id = base64.b64encode(b"id" + random.randbytes(14), b"ab").decode()[:22]
        self.clients = [issuer.draw_client(random) for _ in range(5)]
        names = random.sample(["APP", "OPS", "EXTERNAL_1", "HOST"], random.randint(2, 4))
        self.protocols = {"OPEN": "PLAINTEXT"} | {
            name: random.choice(["SSL", "SSL", "SASL_PLAINTEXT", "SASL_SSL"]) for name in names}
        *ports, controller = free_ports(len(self.protocols) + 1)
        self.addresses = {name: f"127.0.0.1:{port}" for name, port in zip(self.protocols, ports)}
        self.jaas = f"KafkaServer {{\n  {self.plain_module()}\n}};\n"
        self.settings = self.basics(controller)
        for key in random.sample(sorted(SETTINGS), 10):
            self.settings[key] = random.choice(SETTINGS[key].split())
        self.draw_security()
        self.file, self.jaas_file = folder / "server.properties", folder / "jaas.conf"
        self.file.write_text("".join(f"{key}={value}\n" for key, value in self.settings.items()))
        self.jaas_file.write_text(self.jaas)

    def basics(self, controller: int) -> dict[str, str]:
        listeners = ",".join(f"{name}://{address}" for name, address in self.addresses.items())
        key, count = self.random.choice([("log.dirs", 1), ("log.dirs", 2), ("log.dir", 1)])
        return {
            "node.id": str(self.id), "process.roles": "broker,controller",
            "controller.quorum.voters": f"{self.id}@127.0.0.1:{controller}",
            "controller.listener.names": "CONTROLLER", "inter.broker.listener.name": "OPEN",
            "listeners": f"{listeners},CONTROLLER://127.0.0.1:{controller}",
            "listener.security.protocol.map": "CONTROLLER:PLAINTEXT," + ",".join(
                f"{name}:{protocol}" for name, protocol in self.protocols.items()),
            key: ",".join(str(self.folder / f"data-{i}") for i in range(count)),
            "offsets.topic.replication.factor": "1", "offsets.topic.num.partitions": "1",
            "group.initial.rebalance.delay.ms": "0", "log.cleaner.dedupe.buffer.size": "2097152",
            "controlled.shutdown.enable": "false", "log.index.size.max.bytes": "65536",
            "connection.failed.authentication.delay.ms": "0",
        } | ({"advertised.listeners": listeners} if self.chance(0.5) else {})

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def plain_module(self) -> str:
        options = [f'user_{user}{self.random.choice(["=", " = "])}"{self.random.choice(PASSWORDS)}"'
                   for user in self.random.sample(USERS, self.random.randint(1, 2))]
        comment = self.random.choice(["", "", '/* user_ops="first-secret" */'])
        return f"{SECURITY}.plain.PlainLoginModule required {comment} {' '.join(options)};"

    def mechanisms(self) -> str:
        names = self.random.sample(["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"],
                                   self.random.randint(1, 3))
        return ",".join(names + ["OAUTHBEARER"] * self.chance(0.1))

    def draw_security(self) -> None:
        settings, random = self.settings, self.random
        settings["sasl.enabled.mechanisms"] = self.mechanisms()
        form = random.choice(["PEM", "text", "JKS", "PKCS12"])
        self.draw_key_store("", form)
        self.draw_trust_store("", form)
        for prefix in ["", *(f"listener.name.{name.lower()}." for name in self.protocols)]:
            if self.chance(0.6):
                settings[prefix + "ssl.client.auth"] = random.choice(
                    ["none", "requested", "required", "required"])
            if self.chance(0.2):
                settings[prefix + "connections.max.reauth.ms"] = random.choice(["0", "60000"])
        for name, protocol in self.protocols.items():
            prefix = f"listener.name.{name.lower()}."
            if "SASL" in protocol:
                self.draw_sasl(name.lower(), prefix)
            if "SSL" in protocol and self.chance(0.4):
                self.draw_key_store(prefix, form)
            if "SSL" in protocol and self.chance(0.5):
                self.draw_trust_store(prefix, form)
        if self.chance(0.1):
            settings["ssl.principal.mapping.rules"] = "RULE:^CN=([^,]*).*$/$1/,DEFAULT"
        if self.chance(0.7):
            settings["authorizer.class.name"] = (
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            settings["super.users"] = "User:ANONYMOUS;" + random.choice(
                ["User:ops", " User:CN=ops,O=shop", "User:CN=first"])
            if self.chance(0.7):
                settings["allow.everyone.if.no.acl.found"] = random.choice(
                    ["true", "TRUE", "false"])

    def draw_sasl(self, name: str, prefix: str) -> None:
        if self.chance(0.6):
            self.settings[prefix + "sasl.enabled.mechanisms"] = self.mechanisms()
        for mechanism, module in MODULES.items():
            self.settings[f"{prefix}{mechanism.lower()}.sasl.jaas.config"] = module
        if self.chance(0.6):
            self.settings[prefix + "plain.sasl.jaas.config"] = self.plain_module()
        if self.chance(0.4):
            self.jaas += f"// Own users\n{name}.KafkaServer {{\n  {self.plain_module()}\n}};\n"

    def draw_key_store(self, prefix: str, form: str) -> None:
        identity = self.random.choice(self.issuer.brokers)
        path = self.folder / f"{prefix}keys"
        path.write_text(identity.pem())
        own = {"type": "PEM", "location": str(path)}
        if form == "text":
            own = {"type": "PEM", "key": identity.key.read_text().replace("\n", " "),
                   "certificate.chain": identity.certificate.read_text().replace("\n", "\\n")}
        elif form != "PEM":
            openssl(self.folder, "pkcs12", "-export", "-in", path, "-out", f"{path}.p12",
                    "-passout", f"pass:{STORE_PASSWORD}")
            own = {"type": "PKCS12", "location": f"{path}.p12", "password": STORE_PASSWORD}
        self.settings |= {f"{prefix}ssl.keystore.{key}": value for key, value in own.items()}

    def draw_trust_store(self, prefix: str, form: str) -> None:
        shares = [(one, 0.7) for one in self.issuer.roots] + [
            (one, 0.1) for one in self.issuer.intermediates + self.clients]
        trusted = [one for one, share in shares if self.chance(share)] or self.issuer.roots
        path = self.folder / f"{prefix}trusted"
        path.write_text("".join(one.certificate.read_text() for one in trusted))
        own = {"type": "PEM", "location": str(path)}
        if form == "text":
            text = path.read_text().replace("\n", self.random.choice([" ", "\\n"]))
            own = {"type": "PEM", "certificates": text}
        elif form != "PEM":
            self.java("trust", path, form, f"{path}.store", STORE_PASSWORD)
            own = {"type": form, "location": f"{path}.store", "password": STORE_PASSWORD}
        self.settings |= {f"{prefix}ssl.truststore.{key}": value for key, value in own.items()}
