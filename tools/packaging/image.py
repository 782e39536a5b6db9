"""Write a container image as an OCI archive, which Docker and Podman can load.

    python3 -B -m tools.packaging.image TREE CPU VERSION FILE

TREE has the relocatable bin/, lib/ and share/. The working directory must be empty.
"""

import gzip
import hashlib
import json
import os
import shutil
import sys
import time
from pathlib import Path

from tools.toolchain.commands import run
from tools.toolchain.debian import ARCHITECTURES, Archive

# The shell is for `test --setup` and the Kubernetes recipe.
SYSTEM_PACKAGES = ("base-files", "busybox", "libc6", "ncurses-base")
USER_ID = 1000
SECOND = 1_000_000_000
MEDIA_TYPE = "application/vnd.oci.image."


def create_root(root: Path, tree: Path, architecture: str) -> None:
    root.mkdir()
    with Archive(root.with_name("debian"), architecture) as archive:
        for name in (*SYSTEM_PACKAGES, "ca-certificates"):
            files, version = archive.unpack(name)
            shutil.copytree(files, root, symlinks=True, dirs_exist_ok=True)
            with (root / "usr/share/doc/packages.txt").open("a", encoding="utf-8") as packages:
                packages.write(f"{name}={version}\n")
        (root / "etc/ssl/certs/ca-certificates.crt").write_bytes(b"".join(
            path.read_bytes() for path in sorted(root.glob("usr/share/ca-certificates/*/*.crt"))))
    for unused in [*root.glob("usr/lib/*/gconv"), root / "usr/share/man"]:
        shutil.rmtree(unused)
    for name in ("cat chmod cp env grep head id kill ln ls mkdir mv ps rm sed seq sh sleep tail "
                 "tar touch wc wget").split():
        (root / "bin" / name).symlink_to("busybox")
    shutil.copytree(tree, root / "opt/odradek")
    (root / "usr/bin/odradek").symlink_to("/opt/odradek/bin/odradek")
    (root / "etc/passwd").write_text(
        f"root:x:0:0::/root:/bin/sh\nodradek:x:{USER_ID}:{USER_ID}::/data:/bin/sh\n", "utf-8")
    (root / "etc/group").write_text(f"root:x:0:\nodradek:x:{USER_ID}:\n", "utf-8")
    for name in "tmp", "data":  # Writable for any user that the container is started with.
        (root / name).mkdir(exist_ok=True)
        (root / name).chmod(0o1777)


def configuration(version: str) -> dict[str, object]:
    return {
        "User": f"{USER_ID}:{USER_ID}",
        "WorkingDir": "/data",
        "Env": ["PATH=/usr/local/bin:/usr/bin:/bin"],
        "Cmd": ["odradek", "serve", "--listen", "0.0.0.0", "--advertise", "localhost"],
        "ExposedPorts": {f"{port}/tcp": {} for port in range(9092, 9095)},
        # Not `wait healthy`: an injected fault is no reason to restart the container.
        "Healthcheck": {"Test": ["CMD", "odradek", "ctl", "status"], "Interval": 2 * SECOND,
                        "Timeout": 10 * SECOND, "StartPeriod": 60 * SECOND},
        "Labels": {"org.opencontainers.image.title": "Odradek",
                   "org.opencontainers.image.version": version}}


def write_image(tree: Path, cpu: str, version: str, file: Path) -> None:
    epoch = int(os.environ["SOURCE_DATE_EPOCH"])
    layout = Path("layout")
    (layout / "blobs/sha256").mkdir(parents=True)

    def pack(folder: Path, archive: Path) -> None:
        run("tar", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", f"--mtime=@{epoch}",
            "-cf", archive, "-C", folder, *sorted(os.listdir(folder)))

    def add_blob(kind: str, content: bytes) -> dict[str, object]:
        digest = hashlib.sha256(content).hexdigest()
        (layout / "blobs/sha256" / digest).write_bytes(content)
        return {"mediaType": MEDIA_TYPE + kind, "digest": f"sha256:{digest}", "size": len(content)}

    def add_json(kind: str, content: dict[str, object]) -> dict[str, object]:
        return add_blob(f"{kind}.v1+json", json.dumps(content).encode())

    def blob_path(descriptor: dict[str, object]) -> str:
        return "blobs/" + str(descriptor["digest"]).replace(":", "/")

    create_root(Path("root").resolve(), tree, ARCHITECTURES[cpu])
    pack(Path("root"), Path("layer.tar"))
    files = Path("layer.tar").read_bytes()
    layer = add_blob("layer.v1.tar+gzip", gzip.compress(files, compresslevel=6, mtime=0))
    platform = {"architecture": ARCHITECTURES[cpu], "os": "linux"}
    config = add_json("config", {
        **platform, "created": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(epoch)),
        "config": configuration(version),
        "rootfs": {"type": "layers", "diff_ids": ["sha256:" + hashlib.sha256(files).hexdigest()]}})
    manifest = add_json("manifest", {"schemaVersion": 2, "config": config, "layers": [layer],
                                     "mediaType": MEDIA_TYPE + "manifest.v1+json"})
    tag = f"localhost/odradek:{version}"  # If it is missing, nothing is pulled from a registry.
    names = {"org.opencontainers.image.ref.name": version, "io.containerd.image.name": tag}
    entry = manifest | {"platform": platform, "annotations": names}
    indexes: dict[str, object] = {
        "oci-layout": {"imageLayoutVersion": "1.0.0"},
        "index.json": {"schemaVersion": 2, "manifests": [entry]},
        # Docker's classic image store reads only this file.
        "manifest.json": [{"Config": blob_path(config), "RepoTags": [tag],
                           "Layers": [blob_path(layer)]}],
    }
    for name, content in indexes.items():
        (layout / name).write_text(json.dumps(content), "utf-8")
    pack(layout, file)


if __name__ == "__main__":
    try:
        write_image(Path(sys.argv[1]), sys.argv[2], sys.argv[3], Path(sys.argv[4]))
    except OSError as error:
        sys.exit(f"odradek: cannot build the image: {error}")
