"""A fixed node and TLS handshakes that each vary one algorithm, key or chain length.

DSA keys and finite-field Diffie-Hellman are left out. `serve` lacks most of them, and some
installations of Java disable them.
"""
import ssl
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from pathlib import Path

from certificates import CA, EC, Identity, Issuer, openssl
from generator import STORE_PASSWORD, free_ports
from questions import Answers, eventually
from wire_client import Connection

VERSIONS = [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3]
KEYS = {"EC": EC, "RSA": "rsa:2048", "RSA_1024": "rsa:1024", "RSA_768": "rsa:768",
        "PSS": "rsa-pss", "PSS_768": "rsa-pss -pkeyopt rsa_keygen_bits:768",
        "ED25519": "ed25519", "ED448": "ed448"} | {
    curve.upper(): f"ec -pkeyopt ec_paramgen_curve:{curve}"
    for curve in ("prime192v1", "secp224r1", "secp256k1", "secp384r1", "secp521r1",
                  "brainpoolP256r1")}
DIGESTS = ["sha1", "sha224", "sha256", "sha384", "sha512"]
OTHER_RSA_DIGESTS = ["md5", "sha512-256", "sha3-256", "ripemd160"]
SIGNATURES = {"EC": [f"ECDSA+{one.upper()}" for one in DIGESTS],
              "RSA": [f"RSA+{one.upper()}" for one in DIGESTS]
              + [f"rsa_pss_rsae_{one}" for one in DIGESTS[2:]]}
ALL_SIGNATURES = ":".join(one for one in ssl.get_sigalgs() if not one.startswith("dsa"))
TLS_13_SUITES = ["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305_SHA256",
                 "AES_128_CCM_SHA256", "AES_128_CCM_8_SHA256"]
GROUPS = ["X25519", "X448", "P-224", "P-256", "P-384", "P-521", "secp256k1", "brainpoolP256r1",
          "X25519MLKEM768"]
CIPHERS = "ALL:COMPLEMENTOFALL:!PSK:!SRP:!kDHE:@SECLEVEL=0"
Case = tuple[str, str, ssl.SSLContext]  # The name, the listener and the client.


class HandshakeNode:
    """Each broker certificate has a listener. Only the listener MUTUAL asks for a client's."""

    cluster_id = "aWRoYW5kc2hha2VzLW5vZA"

    def __init__(self, folder: Path, issuer: Issuer) -> None:
        self.folder = folder
        roots = {name: issuer.issue(f"/CN=ca-{name}", key=key) for name, key in KEYS.items()}
        leaves = {name: issuer.issue("/CN=app", roots["EC"], "", key=key)
                  for name, key in KEYS.items()}
        for name, digests in (("EC", DIGESTS), ("RSA", DIGESTS + OTHER_RSA_DIGESTS),
                              ("PSS", [*DIGESTS, "sha512-256"])):
            leaves |= {f"{name}_{one.upper().replace('-', '_')}":
                       issuer.issue("/CN=app", roots[name], "", digest=one) for one in digests}
        self.clients = leaves | {f"from {name}": issuer.issue("/CN=app", root, "")
                                 for name, root in roots.items()}
        parent = roots["EC"]
        for length in range(2, 12):
            parent = issuer.issue(f"/CN=level-{length}", parent, CA)
            self.clients[f"chain of {length}"] = issuer.issue("/CN=app", parent, "")
        # These are in the trust store themselves.
        trusted = {name: issuer.issue("/CN=self", None, "", key=key) for name, key in KEYS.items()}
        trusted["MD5"] = issuer.issue("/CN=self", None, "", key="rsa:1024", digest="md5")
        self.clients |= {f"trusted {name}": one for name, one in trusted.items()}
        self.brokers = leaves
        self.write_files(leaves | {"MUTUAL": leaves["EC"]}, [*roots.values(), *trusted.values()])

    def write_files(self, brokers: dict[str, Identity], trusted: list[Identity]) -> None:
        protocols = {"OPEN": "PLAINTEXT", "CONTROLLER": "PLAINTEXT"} | dict.fromkeys(brokers, "SSL")
        ports = dict(zip(protocols, free_ports(len(protocols)), strict=True))
        self.addresses = {name: f"127.0.0.1:{port}" for name, port in ports.items()}
        anchors = self.folder / "trusted"
        anchors.write_text("".join(one.certificate.read_text() for one in trusted))
        settings = {
            "node.id": 1, "process.roles": "broker,controller", "log.dirs": self.folder / "data",
            "controller.quorum.voters": "1@" + self.addresses["CONTROLLER"],
            "controller.listener.names": "CONTROLLER", "inter.broker.listener.name": "OPEN",
            "listeners": ",".join(f"{name}://{at}" for name, at in self.addresses.items()),
            "listener.security.protocol.map": ",".join(map(":".join, protocols.items())),
            "num.network.threads": 1, "log.cleaner.dedupe.buffer.size": 2097152,
            "controlled.shutdown.enable": "false", "connection.failed.authentication.delay.ms": 0,
            "ssl.keystore.type": "PKCS12", "ssl.keystore.password": STORE_PASSWORD,
            "ssl.truststore.type": "PEM", "ssl.truststore.location": anchors,
            "listener.name.mutual.ssl.client.auth": "required"}
        for name, identity in brokers.items():
            store = self.folder / f"{name}.p12"
            openssl(self.folder, "pkcs12", "-export", "-in", identity.certificate, "-inkey",
                    identity.key, "-out", store, "-passout", f"pass:{STORE_PASSWORD}")
            settings[f"listener.name.{name.lower()}.ssl.keystore.location"] = store
        self.file, self.jaas_file = self.folder / "server.properties", self.folder / "jaas.conf"
        self.file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
        self.jaas_file.write_text("")

    def context(self, version: ssl.TLSVersion, client: str | None = None,
                change: Callable[[ssl.SSLContext, str], None] | None = None,
                value: str = "") -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        # The host's openssl.cnf must not decide a case.
        context.set_ciphers(CIPHERS)
        context.set_groups(":".join(GROUPS))
        context.set_server_sigalgs(ALL_SIGNATURES)
        context.set_client_sigalgs(ALL_SIGNATURES)
        context.minimum_version = context.maximum_version = version
        if client:
            (self.folder / "client.pem").write_text(self.clients[client].pem())
            context.load_cert_chain(self.folder / "client.pem")
        if change:
            change(context, value)
        return context

    def cases(self) -> Iterator[Case]:
        tls = ssl.SSLContext
        old, new = VERSIONS
        for key in SIGNATURES:
            for cipher in self.context(old).get_ciphers():
                if cipher["protocol"] != "TLSv1.3":
                    yield (f"{key} broker, {cipher['name']}", key, self.context(
                        old, None, tls.set_ciphers, cipher["name"] + ":@SECLEVEL=0"))
        for suite in TLS_13_SUITES:
            yield suite, "EC", self.context(new, None, tls.set_ciphersuites, "TLS_" + suite)
        for version in VERSIONS:
            for name, listener, context in self.cases_of(version):
                yield f"{version.name}, {name}", listener, context

    def cases_of(self, version: ssl.TLSVersion) -> Iterator[Case]:
        tls = ssl.SSLContext
        for name in self.brokers:
            yield f"broker {name}", name, self.context(version)
        for name in self.clients:
            # In TLS 1.3, OpenSSL sees that Java lacks MD5, and withholds the certificate.
            if (name, version) != ("trusted MD5", ssl.TLSVersion.TLSv1_3):
                yield f"client {name}", "MUTUAL", self.context(version, name)
        for name in GROUPS:
            yield f"group {name}", "RSA", self.context(version, None, tls.set_groups, name)
        for key, names in SIGNATURES.items():
            for name in names:
                yield (f"broker signs with {name}", key,
                       self.context(version, None, tls.set_server_sigalgs, name))
                yield (f"client signs with {name}", "MUTUAL",
                       self.context(version, key, tls.set_client_sigalgs, name))

    def accepts(self, listener: str, context: ssl.SSLContext | None) -> bool:
        with (suppress(ssl.SSLError, ConnectionError),
              closing(Connection(self.addresses[listener], tls=context)) as connection):
            return connection.call("ApiVersions", 0)["error_code"] == 0
        return False

    def ask(self) -> Answers:
        eventually(lambda: self.accepts("OPEN", None), bool)
        return {(f"login: {name}", ""): [0] if self.accepts(listener, context) else "refused"
                for name, listener, context in self.cases()}
