"""Draws CAs and client certificates, with the oddities that test suites' own scripts produce."""
import subprocess
from dataclasses import dataclass
from pathlib import Path
from random import Random

EC = "ec -pkeyopt ec_paramgen_curve:P-256"
CA = "basicConstraints=critical,CA:true\n"
NO_IDS = "subjectKeyIdentifier=none\nauthorityKeyIdentifier=none\n"
LEAF_EXTENSIONS = [
    "", "", NO_IDS + "basicConstraints=CA:false", "basicConstraints=CA:false", CA,
    "extendedKeyUsage=clientAuth", "extendedKeyUsage=serverAuth",
    "extendedKeyUsage=anyExtendedKeyUsage", "keyUsage=digitalSignature", "keyUsage=keyAgreement",
    "nsCertType=server", "1.2.3.4=critical,ASN1:NULL", "1.2.3.4=ASN1:NULL"]


@dataclass(frozen=True)
class Identity:
    label: str
    subject: str
    key: Path
    certificate: Path
    chain: str  # The intermediate CAs above it, as PEM.
    is_md5: bool

    def pem(self) -> str:
        return self.key.read_text() + self.certificate.read_text() + self.chain


def openssl(folder: Path, *words: object) -> None:
    subprocess.run(["openssl", *map(str, words)], cwd=folder, check=True, capture_output=True)


class Issuer:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.count = 0
        self.roots = [self.issue("/CN=first"), self.issue("/O=shop/CN=second", key="rsa:1024"),
                      self.issue("/CN=first"), self.issue("/CN=expired", days=-1),
                      self.issue("/CN=version-1", extensions=""),
                      self.issue("/CN=no-ca", extensions="basicConstraints=CA:false")]
        first = self.roots[0]
        short = self.issue("/CN=short", first, "basicConstraints=critical,CA:true,pathlen:0")
        self.intermediates = [
            self.issue("/CN=middle", first), short, self.issue("/CN=too-deep", short),
            self.issue("/CN=leaf", first, "basicConstraints=CA:false"),
            self.issue("/CN=old", first, days=-1),
            self.issue("/CN=no-signing", first, CA + "keyUsage=digitalSignature")]
        self.brokers = [self.issue(f"/CN=broker-{i}", first, "subjectAltName=IP:127.0.0.1")
                        for i in range(2)]

    def issue(self, subject: str, parent: Identity | None = None, extensions: str = CA, *,
              key: str = EC, days: int = 30, digest: str = "sha256") -> Identity:
        self.count += 1
        name = self.folder / str(self.count)
        openssl(self.folder, "req", "-newkey", *key.split(), "-nodes", "-keyout", f"{name}.key",
                "-subj", subject, "-out", f"{name}.csr")
        Path(f"{name}.ext").write_text(extensions)
        signer = (["-CA", parent.certificate, "-CAkey", parent.key] if parent
                  else ["-signkey", f"{name}.key"])
        openssl(self.folder, "x509", "-req", "-in", f"{name}.csr", *signer, "-days", days,
                f"-{digest}", "-set_serial", self.count, "-out", f"{name}.crt",
                *["-extfile", f"{name}.ext"] * bool(extensions))
        is_root = parent is None or not parent.label.count(" from ")
        label = f"#{self.count} {subject} {extensions!r} {key.split()[0]} {days}d {digest}"
        return Identity(label + (f" from {parent.label}" if parent else ""), subject,
                        Path(f"{name}.key"), Path(f"{name}.crt"),
                        parent.certificate.read_text() + parent.chain
                        if parent and not is_root else "", digest == "md5")

    def draw_client(self, random: Random) -> Identity:
        parent = random.choice([None, *self.roots[:2] * 3, *self.roots, *self.intermediates])
        subject = random.choice(["/CN=app", "/O=shop/CN=ops",
                                 parent.subject if parent else "/CN=x"])
        has_rsa = parent is self.roots[1]  # OpenSSL has no ECDSA with MD5.
        return self.issue(subject, parent, random.choice(LEAF_EXTENSIONS),
                          key=random.choice([EC] * 6 + ["rsa:1024", "rsa:768"]),
                          days=random.choice([30] * 7 + [-1]),
                          digest=random.choice(["sha256"] * 4 + ["sha1"] + ["md5"] * has_rsa))
