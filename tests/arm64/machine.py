"""An emulated arm64 machine with Debian 12, which runs one shell script and has no network."""
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT))
from tools.toolchain.debian import Archive  # noqa: E402

WORK = ROOT / "build/arm64-tests"
# The emulated machine has only Debian's packages, so its application runs on Debian's Python.
PACKAGES = ["base-files", "base-passwd", "bash", "busybox", "coreutils", "dash", "findutils",
            "grep", "libc-bin", "python3", "python3-confluent-kafka", "sed", "util-linux"]
KERNELS = {"new": "linux-image-6.12-arm64", "old": "linux-image-arm64"}
INIT = """#!/bin/sh
export PATH=/usr/bin:/bin:/usr/sbin:/sbin HOME=/tmp
busybox mount -t proc proc /proc && busybox mount -t sysfs sysfs /sys
busybox mount -t devtmpfs devtmpfs /dev && mkdir /dev/shm && busybox mount -t tmpfs shm /dev/shm
ln -s /proc/self/fd /dev/fd && busybox ip link set lo up
echo '127.0.0.1 localhost' >/etc/hosts && cp /usr/share/base-passwd/passwd.master /etc/passwd
cd /tmp && sh /script </dev/null 2>&1 | cat
busybox poweroff -f
"""


def pack(folder, archive):
    with open(archive, "wb") as file:
        subprocess.run("find . | cpio --quiet -o -H newc", shell=True, cwd=folder, stdout=file,
                       check=True)


def download_system():
    if (WORK / "system.cpio").exists():
        return
    shutil.rmtree(WORK / "system", ignore_errors=True)
    shutil.rmtree(WORK / "debian", ignore_errors=True)
    with Archive(WORK / "debian", "arm64") as archive:
        for age, name in KERNELS.items():
            [kernel] = archive.unpack(archive.first_dependency(name))[0].glob("boot/vmlinuz*")
            shutil.copy(kernel, WORK / f"{age}-kernel")
        archive.install(PACKAGES, WORK / "system")
    # Unpacking runs no installation script, and compiling under emulation is slow.
    subprocess.run(["/usr/bin/python3", "-m", "compileall", "-q", "-s", WORK / "system", "-p", "/",
                    *(WORK / "system/usr/lib").glob("python3*")], check=True)
    (WORK / "system/init").write_text(INIT)
    (WORK / "system/init").chmod(0o755)
    pack(WORK / "system", WORK / "system.part")
    (WORK / "system.part").rename(WORK / "system.cpio")


def run_script(script, files, kernel="new"):
    """`files` maps paths on the machine to files or folders here. Returns the console's text."""
    download_system()
    added = WORK / "added"
    shutil.rmtree(added, ignore_errors=True)
    added.mkdir()
    for inner, source in files.items():
        target = added / Path(inner).relative_to("/")
        target.parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["cp", "-a", source, target], check=True)
    (added / "script").write_text(script)
    pack(added, WORK / "added.cpio")
    (WORK / "initrd").write_bytes(b"".join((WORK / f"{name}.cpio").read_bytes()
                                           for name in ("system", "added")))
    # This processor has pointer authentication and hardware random numbers.
    return subprocess.run(
        ["qemu-system-aarch64", "-M", "virt", "-cpu", "max,pauth-impdef=on,sve=off", "-m", "4096",
         "-nographic", "-nic", "none", "-no-reboot", "-kernel", WORK / f"{kernel}-kernel",
         "-initrd", WORK / "initrd", "-append", "quiet panic=-1"], stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE, text=True, errors="replace", timeout=3600, check=True).stdout
