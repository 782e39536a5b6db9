"""The places where packages are installed: a temporary folder, or a minimal Debian 12 root."""
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "build/package-tests"


def call(*command, status=0, **options):
    options.setdefault("input", "")
    done = subprocess.run(command, capture_output=True, text=True, timeout=1800, **options)
    assert status in (None, done.returncode), (
        f"{command} exited with {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done


def temporary_folder(add_cleanup):
    folder = Path(tempfile.mkdtemp(prefix="odradek-packages-")).resolve()
    add_cleanup(shutil.rmtree, folder)
    return folder


class Host:
    """An empty home folder and environment on this machine. Nothing is installed system-wide."""

    def __init__(self, folder):
        self.root = Path("/")
        self.home = folder
        self.search_path = os.environ["PATH"]

    def path(self, inner):
        """Convert a path on the machine to one that the test can open."""
        return self.root / (self.home / inner).relative_to("/")

    def as_user(self, *command):
        return ["env", "-i", "-C", self.home, f"HOME={self.home}", f"PATH={self.search_path}",
                *command]

    def run(self, *command, **options):
        return call(*self.as_user(*command), **options)

    def require(self, package):
        """Does nothing: tools/test has already installed the package on the host."""

    def add_python(self):
        """Return the path of the Python that runs these tests."""
        return Path(sys.executable).resolve()

    def install_deb(self, name):
        self.run("dpkg-deb", "--extract", name, ".")
        return self.home / "usr"


class MinimalDebian(Host):
    """A fresh root with no compiler or checkout, used as `nobody`. It shares the host's network."""

    def __init__(self, folder):
        self.root = folder / "debian"
        self.home = Path("/home/user")
        self.search_path = "/usr/bin"
        base = WORK / "bookworm"
        if not base.exists():
            call("unshare", "--mount", "debootstrap", "--variant=minbase", "bookworm",
                 folder / "new")
            call("mv", folder / "new", base)
        call("cp", "-a", base, self.root)
        shutil.copyfile("/etc/resolv.conf", self.path("/etc/resolv.conf"))
        call("install", "-d", "-o", "65534", self.path("."))
        call(*self.as_root("apt-get", "update"))

    def as_root(self, *command):
        # The namespaces ensure that no mount or process outlives the command.
        return ["unshare", "--pid", "--kill-child", "--mount-proc", f"--root={self.root}",
                *command]

    def as_user(self, *command):
        return self.as_root("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
                            *super().as_user(*command))

    def require(self, package):
        call(*self.as_root("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "-y",
                           package))
        assert not self.path("/usr/lib/gcc").exists(), f"{package} has installed a compiler"

    def add_python(self):
        """Debian's is too old, so this copies ours, which must be a self-contained installation."""
        prefix = Path(sys.base_prefix).resolve()
        assert prefix != Path("/usr"), "run these tests with a Python from tools/toolchain/install"
        shutil.copytree(prefix, self.path("/opt/python"), symlinks=True)
        return "/opt/python" / super().add_python().relative_to(prefix)

    def install_deb(self, name):
        self.require(self.home / name)
        return Path("/usr")
