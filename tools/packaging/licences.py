"""Collect the licences of all third-party code in a package. Needs dpkg.

    licences.py BUILD FOLDER [TOOLCHAIN] <LIBRARIES

The code comes from the shared libraries named on stdin, from the headers that the compiler read in
the Meson build directory BUILD, and from the JavaScript in the report page. The compiler need not
be a system package. A toolchain has collected the licences of its own packages.
"""

import functools
import html
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FULL_TEXTS = Path("/usr/share/common-licenses")
RUNTIME_LIBRARIES = ("libstdc++.so.6", "libgcc_s.so.1")
# These identify the header folders of libstdc++, and the folders of GCC's built-in headers.
GCC_HEADERS = ("bits/stl_algo.h", "bits/c++config.h", "../include/stdint-gcc.h")
INTRODUCTION = """\
Odradek includes headers or shared libraries from the source packages of {system}
that are listed below. NAME.txt is the copyright file of each, and licenses/ has the
texts that those files cite. On that system, `apt-get source NAME=VERSION` downloads
the source code. Bundled libraries differ only in their names and library search
paths, and you can replace them.

gcc-runtime.txt covers the C++ runtime and its headers.
report-page.txt covers the JavaScript in HTML reports.

"""
TOOLCHAIN_INTRODUCTION = """\
Odradek may include headers or shared libraries from the packages that are listed
below, with their origins. NAME.txt has the licence of each, and licenses/ has the
texts that those files cite. On Debian 12, `apt-get source NAME=VERSION` downloads the
source code of a Debian package. You can replace the bundled libraries.

gcc-runtime.txt covers the C++ runtime and its headers.
report-page.txt covers the JavaScript in HTML reports.

"""


def headers(build: Path) -> set[str]:
    dependencies = subprocess.check_output(["ninja", "-C", build, "-n", "-t", "deps"], text=True)
    paths = {line.strip() for block in dependencies.split("\n\n")
             if not block.startswith(("tests/", "sim/backends/", "tools/bench/"))
             for line in block.splitlines()[1:]}
    if not paths:
        sys.exit(f"odradek: {build} has no record of included headers; rebuild the program there")
    folders = json.loads((build / "meson-info/meson-info.json").read_bytes())["directories"]
    own = (folders["source"] + "/", folders["build"] + "/")
    return {str(build / path) for path in paths if "subprojects/" in path or
            path.startswith("/") and not path.startswith(own)}


@functools.cache
def is_gcc_folder(folder: Path) -> bool:
    return (any((folder / name).exists() for name in GCC_HEADERS) or
            folder != folder.parent and is_gcc_folder(folder.parent))


def is_gcc_runtime(file: Path) -> bool:
    return file.name in RUNTIME_LIBRARIES or is_gcc_folder(file.resolve().parent)


def runtime_notice(libraries: set[str]) -> str:
    names = sorted(Path(library).resolve().name for library in libraries
                   if Path(library).name in RUNTIME_LIBRARIES)
    text = Path(__file__).with_name("gcc-runtime.txt").read_text("utf-8")
    return f"Files: {', '.join(names)}\n{text}"


def owners(files: set[str]) -> set[str]:
    """Return the installed packages that contain the files."""
    # /lib is a link to /usr/lib, and dpkg knows each file by only one of its two paths.
    paths = {os.path.realpath(file) for file in files}
    aliases = {path.removeprefix("/usr") for path in paths if path.startswith("/usr/lib/")}
    found = subprocess.run(["dpkg-query", "--search", *paths, *aliases], text=True,
                           capture_output=True).stdout
    owner = {os.path.realpath(path): package
             for package, path in re.findall(r"(?m)^([^ ,]+)(?:, .*)?: (/.*)$", found)}
    if unknown := paths - owner.keys():
        sys.exit(f"odradek: the licence of {min(unknown)} is unknown, because no system package "
                 "contains it; build with the distribution's libraries")
    return set(owner.values())


def copy_system_notices(files: set[str], folder: Path) -> str:
    """Return the text of the folder's README."""
    rows = subprocess.check_output(
        ["dpkg-query", "--show", "--showformat=${Package} ${source:Package} ${source:Version}\n",
         *sorted(owners(files))], text=True)
    versions = set()
    for package, source, version in map(str.split, rows.splitlines()):
        versions.add(f"{source}={version}\n")
        shutil.copyfile(Path("/usr/share/doc", package, "copyright"), folder / f"{source}.txt")
    [system] = re.findall(r'PRETTY_NAME="(.*)"', Path("/etc/os-release").read_text("utf-8"))
    return INTRODUCTION.format(system=system) + "".join(sorted(versions))


def copy_toolchain_notices(toolchain: Path, libraries: set[str], folder: Path) -> str:
    """Return the text of the folder's README."""
    for library in libraries:
        if not Path(library).resolve().is_relative_to(toolchain.resolve()):
            sys.exit(f"odradek: {library} is not part of the toolchain {toolchain}")
    for notice in toolchain.glob("licences/*.txt"):
        shutil.copy(notice, folder)
    return TOOLCHAIN_INTRODUCTION + (toolchain / "licences/versions").read_text("utf-8")


def collect(build: Path, folder: Path, toolchain: Path | None = None) -> None:
    libraries = set(sys.stdin.read().splitlines())
    (folder / "licenses").mkdir(parents=True)
    if toolchain:
        readme = copy_toolchain_notices(toolchain, libraries, folder)
    else:
        others = {file for file in headers(build) | libraries if not is_gcc_runtime(Path(file))}
        readme = copy_system_notices(others, folder)
    (folder / "gcc-runtime.txt").write_text(runtime_notice(libraries), "utf-8")
    notices = b"\n".join(path.read_bytes() for path in folder.glob("*.txt"))
    for text in FULL_TEXTS.iterdir():
        if re.search(rb"\b%s(?![-.]?\d)" % re.escape(text.name.encode()), notices):
            shutil.copyfile(text, folder / "licenses" / text.name)
    page = (ROOT / "tools/cli/report/page.html").read_text("utf-8")
    [scripts] = re.findall(r'(?s)<template id="licences"><pre>(.+?)</pre>', page)
    (folder / "report-page.txt").write_text(html.unescape(scripts) + "\n", "utf-8")
    (folder / "README").write_text(readme)


if __name__ == "__main__":
    try:
        collect(*map(Path, sys.argv[1:]))
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"odradek: cannot collect the third-party licences: {error}")
