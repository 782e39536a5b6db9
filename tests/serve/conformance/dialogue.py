"""Records the steps of a SASL exchange on one connection."""
import re
from concurrent.futures import ThreadPoolExecutor

from sasl_client import NONCE, Scram

PING = ("Metadata", 13)


class Dialogue:
    """All steps form one record. After the broker has closed the connection, steps do nothing."""

    def __init__(self, probe, label, connection=None):
        self.probe = probe
        self.connection = connection or probe.connect()
        self.steps = []
        self.scram = None
        self.token = b""
        probe.records.append([label, self.steps])

    def step(self, name, attempt):
        if not self.steps or self.steps[-1][1] != "closed":
            try:
                self.steps.append([name, self.probe.normalize(attempt(), "", (), ["mechanisms"])])
            except ConnectionError:
                self.steps.append([name, "closed"])
        return self

    def received(self, token):
        """Replaces the random parts of the server's SCRAM messages."""
        self.token = token
        if self.scram and token == self.scram.server_final:
            return "<server signature>"
        return re.sub(f"^r={NONCE}[^,]+,s=[^,]+", f"r={NONCE}<nonce>,s=<salt>", token.decode())

    def send(self, api, version, /, **fields):
        def attempt():
            response = self.connection.call(api, version, **fields)
            if "auth_bytes" in response:
                response["auth_bytes"] = self.received(response["auth_bytes"])
            if "api_keys" in response:
                return {"error_code": response["error_code"], "any": bool(response["api_keys"])}
            return {"error_code": response["error_code"]} if (api, version) == PING else response

        return self.step(f"{api} v{version}", attempt)

    def api_versions(self, version=3, name="a"):
        return self.send("ApiVersions", version, client_software_name=name,
                         client_software_version="1")

    def handshake(self, mechanism="PLAIN", version=1):
        return self.send("SaslHandshake", version, mechanism=mechanism)

    def authenticate(self, token, version=2):
        """The version None sends the token without a Kafka header."""
        def raw():
            self.connection.send_frame(token)
            return self.received(self.connection.receive_frame())

        if version is None:
            return self.step("token", raw)
        return self.send("SaslAuthenticate", version, auth_bytes=token)

    def exchange(self, mechanism, user, password, version=2, final=(), **options):
        """`options` are for Scram(), and `final` has the arguments for Scram.final()."""
        if mechanism == "PLAIN":
            return self.authenticate(f"\0{user}\0{password}".encode(), version)
        self.scram, self.token = Scram(mechanism, user, password, **options), b""
        self.authenticate(self.scram.first(), version)
        if self.token:
            self.authenticate(self.scram.final(self.token, *final), version)
        return self

    def log_in(self, mechanism="PLAIN", user="alice", password="alice-secret", version=2, **more):
        self.handshake(mechanism, int(version is not None))
        return self.exchange(mechanism, user, password, version, **more)

    def ping(self):
        """Records whether the connection serves requests."""
        return self.send(*PING, topics=[])


def run_all(probe, scripts):
    """`scripts` maps labels to functions of a Dialogue, which ends with a ping.

    They run in parallel, because Kafka delays the response to a failed authentication.
    """
    def run(dialogue, script):
        script(dialogue)
        dialogue.ping().connection.close()

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(run, [Dialogue(probe, label) for label in scripts], scripts.values()))
