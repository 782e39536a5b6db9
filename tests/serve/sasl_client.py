"""The client's side of SASL PLAIN (RFC 4616) and SCRAM (RFC 5802), for a wire_client.Connection."""
import base64
import functools
import hashlib
import hmac

SHA256, SHA512 = "SCRAM-SHA-256", "SCRAM-SHA-512"
HASHES = {SHA256: "sha256", SHA512: "sha512"}
MECHANISMS = ("PLAIN", *HASHES)  # The index is the mechanism's code in the SCRAM admin APIs.
NONCE = "clientnonce"
salted_password = functools.cache(hashlib.pbkdf2_hmac)


def encoded(data):
    return base64.b64encode(data).decode()


def credential(user, password, mechanism=SHA256, iterations=4096, salt=b"salt"):
    """An element of `upsertions` in AlterUserScramCredentials."""
    salted = salted_password(HASHES[mechanism], password.encode(), salt, iterations)
    return {"name": user, "mechanism": MECHANISMS.index(mechanism), "iterations": iterations,
            "salt": salt, "salted_password": salted}


class Scram:
    def __init__(self, mechanism, user, password, header="n,,", extensions=""):
        self.hash = HASHES[mechanism]
        self.password = password
        self.header = header
        self.bare = f"n={user.replace('=', '=3D').replace(',', '=2C')},r={NONCE}{extensions}"
        self.server_final = None

    def first(self):
        return (self.header + self.bare).encode()

    def final(self, challenge, sent="c={binding},r={nonce}", signed=None):
        """`sent` is the message without its proof. The proof covers `signed`, by default `sent`."""
        server = dict(one.split("=", 1) for one in challenge.decode().split(","))
        sent, signed = (one.format(binding=encoded(self.header.encode()), nonce=server["r"])
                        for one in (sent, signed or sent))
        salted = salted_password(self.hash, self.password.encode(), base64.b64decode(server["s"]),
                                 int(server["i"]))
        client_key, server_key = (hmac.digest(salted, name, self.hash)
                                  for name in (b"Client Key", b"Server Key"))
        transcript = f"{self.bare},{challenge.decode()},{signed}".encode()
        signature = hmac.digest(hashlib.new(self.hash, client_key).digest(), transcript, self.hash)
        self.server_final = f"v={encoded(hmac.digest(server_key, transcript, self.hash))}".encode()
        return f"{sent},p={encoded(bytes(a ^ b for a, b in zip(client_key, signature)))}".encode()


def log_in(connection, user, password, mechanism="PLAIN"):
    """Returns the last response. Its error code is 0 if the broker has accepted the user."""
    def authenticate(token):
        return connection.call("SaslAuthenticate", 2, auth_bytes=token)

    response = connection.call("SaslHandshake", 1, mechanism=mechanism)
    if response["error_code"]:
        return response
    if mechanism == "PLAIN":
        return authenticate(f"\0{user}\0{password}".encode())
    scram = Scram(mechanism, user, password)
    response = authenticate(scram.first())
    if response["error_code"] == 0:
        response = authenticate(scram.final(response["auth_bytes"]))
        assert response["error_code"] or response["auth_bytes"] == scram.server_final
    return response
