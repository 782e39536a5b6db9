"""Downloads Debian's binary and source packages for any architecture, without installing them."""

import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path

from tools.toolchain.commands import run

ARCHITECTURES = {"aarch64": "arm64", "x86_64": "amd64"}


class Archive:
    """The Debian repositories of this machine, with package lists of their own in `folder`."""

    def __init__(self, folder: Path, architecture: str) -> None:
        self.folder = folder
        for name in ("sources", "lists/partial", "cache/archives/partial"):
            (folder / name).mkdir(parents=True)
        (folder / "status").touch()
        for path in [*Path("/etc/apt").glob("sources.list"),
                     *Path("/etc/apt/sources.list.d").glob("*")]:
            if "bookworm" in (text := path.read_text("utf-8")) and "debian" in text:
                text = re.sub(r"(?m)^Types:.*", "Types: deb deb-src", text)
                (folder / "sources" / path.name).write_text(
                    re.sub(r"(?m)^deb( .*)", r"deb\1\ndeb-src\1", text), "utf-8")
        if not any((folder / "sources").iterdir()):
            raise OSError("/etc/apt lists no repository of Debian 12")
        self.options = [f"-o{option}" for option in (
            f"Dir::State={folder}", f"Dir::State::status={folder}/status",
            f"Dir::Cache={folder}/cache", "Dir::Etc::SourceList=/dev/null",
            f"Dir::Etc::SourceParts={folder}/sources", f"APT::Architecture={architecture}",
            f"APT::Architectures={architecture}", "Acquire::Languages=none")]
        self._apt(folder, "update")

    def _apt(self, directory: Path, *arguments: str) -> None:
        run("apt-get", "-qq", *self.options, *arguments, directory=directory)

    def unpack(self, name: str) -> tuple[Path, str]:
        """Returns the root of the package's files, and the package's version."""
        directory = Path(tempfile.mkdtemp(dir=self.folder))
        self._apt(directory, "download", name)
        [package] = directory.glob("*.deb")
        run("dpkg-deb", "--extract", package, directory / "root")
        version = subprocess.check_output(["dpkg-deb", "--field", package, "Version"], text=True)
        return directory / "root", version.strip()

    def first_dependency(self, name: str) -> str:
        text = subprocess.check_output(["apt-cache", *self.options, "depends", name], text=True)
        return str(re.findall(r"Depends: (\S+)", text)[0])

    def source(self, name: str) -> tuple[Path, str]:
        """Returns the patched source tree, and the package's version."""
        directory = Path(tempfile.mkdtemp(dir=self.folder))
        self._apt(directory, "source", name)
        [tree] = (path for path in directory.iterdir() if path.is_dir())
        [description] = directory.glob("*.dsc")
        return tree, description.stem.partition("_")[2]

    def install(self, names: Iterable[str], root: Path) -> None:
        """Unpacks packages and their dependencies. No maintainer script runs."""
        self._apt(self.folder, "install", "--download-only", "--no-install-recommends", *names)
        for package in sorted((self.folder / "cache/archives").glob("*.deb")):
            run("dpkg-deb", "--extract", package, root)

    def __enter__(self) -> Archive:
        return self

    def __exit__(self, *_: object) -> None:
        shutil.rmtree(self.folder)
