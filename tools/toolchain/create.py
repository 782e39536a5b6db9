"""Create a toolchain: a compiler and all libraries, independent of those of this machine.

    python3 -B -m tools.toolchain.create NAME FOLDER

See README.md for the names, and for the contents of FOLDER.
"""

import json
import re
import shlex
import shutil
import sys
import zipfile
from dataclasses import dataclass
from pathlib import Path

from tools.toolchain.commands import run
from tools.toolchain.debian import ARCHITECTURES, Archive

GLIBC = "2.28"
# Libraries look for their configuration here. The path of a build might be writable by others on
# the machine that runs the program.
RUNTIME_PREFIX = "/opt/odradek"
HEADER_LIBRARIES = ("cli11", "doctest", "libboost-headers", "nlohmann_json")
COMMON_LIBRARIES = ("fmt", "libedit", "liblzma", "lz4-c", "openssl", "pcre2", "zlib", "zstd")
# Their interfaces have types of the standard library, and conda-forge builds them for libstdc++.
CXX_LIBRARIES = ("libprotobuf", "re2", "snappy", "yaml-cpp")
# Debian's builds of these need no glibc newer than ours. Debian's librdkafka is too old, but its
# header declares all that we call.
DEBIAN_LIBRARIES = ("libavro-dev", "libavro23", "libjansson-dev", "libjansson4", "libmd4c-dev",
                    "libmd4c0", "libseccomp-dev", "libseccomp2")
# Debian's source packages, with their CMake options.
SOURCE_LIBRARIES = {
    "mimalloc": "MI_BUILD_STATIC=OFF MI_BUILD_OBJECT=OFF MI_BUILD_TESTS=OFF MI_INSTALL_TOPLEVEL=ON",
    "mongo-c-driver": "ENABLE_MONGOC=OFF ENABLE_BSON=ON ENABLE_STATIC=OFF ENABLE_TESTS=OFF "
                      "ENABLE_EXAMPLES=OFF ENABLE_UNINSTALL=OFF CMAKE_C_STANDARD=11",
    "protobuf": "protobuf_BUILD_TESTS=OFF protobuf_BUILD_PROTOC_BINARIES=OFF CMAKE_BUILD_TYPE=None "
                "protobuf_WITH_ZLIB=OFF",
    "re2": "RE2_BUILD_TESTING=OFF",
    "snappy": "SNAPPY_BUILD_TESTS=OFF SNAPPY_BUILD_BENCHMARKS=OFF BUILD_SHARED_LIBS=ON",
    "yaml-cpp": "YAML_CPP_BUILD_TESTS=OFF YAML_CPP_BUILD_TOOLS=OFF",
}


@dataclass(frozen=True)
class Toolchain:
    folder: Path
    cpu: str = "x86_64"
    has_libcxx: bool = False

    @property
    def target(self) -> Path:
        return self.folder / "target"

    @property
    def platform(self) -> str:
        return "linux-" + self.cpu.removeprefix("x86_")

    @property
    def sysroot(self) -> Path:
        return self.folder / f"compiler/{self.cpu}-conda-linux-gnu/sysroot"

    def tool(self, name: str) -> str:
        if self.has_libcxx and name in ("gcc", "g++"):
            return str(self.folder / "compiler/bin" / ("clang" if name == "gcc" else "clang++"))
        return str(self.folder / f"compiler/bin/{self.cpu}-conda-linux-gnu-{name}")

    def add_licence(self, origin: str, name: str, version: str, texts: list[bytes]) -> None:
        (self.folder / "licences" / f"{name}.txt").write_bytes(b"\n\n".join(texts))
        with (self.folder / "licences/versions").open("a", encoding="utf-8") as versions:
            versions.write(f"{name}={version} ({origin})\n")


def install_from_conda(toolchain: Toolchain) -> None:
    def create(prefix: Path, platform: str, *packages: str) -> None:
        run("micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel",
            "conda-forge", "--prefix", prefix, "--platform", platform, *packages)

    create(toolchain.folder / "compiler", "linux-64", f"sysroot_{toolchain.platform}={GLIBC}",
           *(("clangxx", "libcxx-devel") if toolchain.has_libcxx else
             (f"gxx_impl_{toolchain.platform}",)))
    create(toolchain.folder / "headers", "linux-64", "--no-deps", *HEADER_LIBRARIES)
    create(toolchain.target, toolchain.platform, "--relocate-prefix", RUNTIME_PREFIX,
           *COMMON_LIBRARIES, *(() if toolchain.has_libcxx else CXX_LIBRARIES))
    shutil.copytree(toolchain.folder / "headers", toolchain.target, dirs_exist_ok=True,
                    symlinks=True, copy_function=shutil.move)
    for path in toolchain.target.glob("*/pkgconfig/*.pc"):
        text = path.read_text("utf-8").replace(RUNTIME_PREFIX, str(toolchain.target))
        path.unlink()  # It may be a hard link into the package cache.
        path.write_text(text.replace(str(toolchain.folder / "headers"), str(toolchain.target)),
                        "utf-8")
    for path in sorted(toolchain.target.glob("conda-meta/*.json")):
        package = json.loads(path.read_bytes())
        texts = sorted(Path(package["link"]["source"], "info/licenses").rglob("*"))
        toolchain.add_licence("conda-forge", package["name"], package["version"],
                              [f"Licence: {package.get('license')}".encode(),
                               *(text.read_bytes() for text in texts if text.is_file())])
    shutil.rmtree(toolchain.folder / "headers")


def write_pkg_config(toolchain: Toolchain, name: str, version: str) -> None:
    (toolchain.target / f"lib/pkgconfig/{name}.pc").write_text(
        f"Name: {name}\nDescription: {name}\nVersion: {version}\nLibs: -l{name}\n", "utf-8")


def install_from_debian(toolchain: Toolchain, archive: Archive) -> None:
    for name in DEBIAN_LIBRARIES:
        root, version = archive.unpack(name)
        for part in Path("include"), Path(f"lib/{toolchain.cpu}-linux-gnu"):
            if (root / "usr" / part).is_dir():
                shutil.copytree(root / "usr" / part, toolchain.target / part.parts[0],
                                symlinks=True, dirs_exist_ok=True,
                                ignore=shutil.ignore_patterns("*.a", "cmake"))
        for description in root.rglob("*.pc"):
            text = re.sub(r"/usr(/lib/\w+-linux-gnu)?", str(toolchain.target),
                          description.read_text("utf-8"))
            (toolchain.target / "lib/pkgconfig" / description.name).write_text(
                re.sub(r"/\w+-linux-gnu", "", text), "utf-8")
        for notice in root.glob("usr/share/doc/*/copyright"):
            toolchain.add_licence("Debian", name, version, [notice.read_bytes()])


def install_librdkafka(toolchain: Toolchain, archive: Archive) -> None:
    """Its makers' build, from their wheel, contains its own TLS and finds the system's CAs."""
    run(sys.executable, "-m", "pip", "download", "--no-deps", "--only-binary", ":all:", "--dest",
        archive.folder, "--platform", f"manylinux_{GLIBC.replace('.', '_')}_{toolchain.cpu}",
        "confluent-kafka")
    [path] = archive.folder.glob("*.whl")
    version = path.name.split("-")[1]
    library = toolchain.target / "lib/librdkafka.so.1"
    with zipfile.ZipFile(path) as wheel:
        [name] = (name for name in wheel.namelist() if ".libs/librdkafka" in name)
        library.write_bytes(wheel.read(name))
        texts = [wheel.read(name) for name in wheel.namelist() if "LICENSE" in name]
    run("patchelf", "--set-soname", library.name, library)
    library.with_suffix("").symlink_to(library.name)
    write_pkg_config(toolchain, "rdkafka", version)
    headers, _ = archive.unpack("librdkafka-dev")
    shutil.copytree(headers / "usr/include", toolchain.target / "include", dirs_exist_ok=True)
    for root in (headers, archive.unpack("libcurl4")[0]):  # It contains libcurl.
        texts += [notice.read_bytes() for notice in root.glob("usr/share/doc/*/copyright")]
    toolchain.add_licence("the wheel confluent-kafka", "librdkafka", version, texts)


def build_from_source(toolchain: Toolchain, archive: Archive, name: str) -> None:
    tree, version = archive.source(name)
    if name == "re2":  # Debian removes its generated tables.
        run("make", "REBUILD_TABLES=1", "re2/perl_groups.cc", "re2/unicode_casefold.cc",
            "re2/unicode_groups.cc", directory=tree)
    options = ["CMAKE_SYSTEM_NAME=Linux", f"CMAKE_SYSTEM_PROCESSOR={toolchain.cpu}",
               f"CMAKE_C_COMPILER={toolchain.tool('gcc')}",
               f"CMAKE_CXX_COMPILER={toolchain.tool('g++')}",
               f"CMAKE_CXX_FLAGS=-w {'-stdlib=libc++' if toolchain.has_libcxx else ''}",
               f"CMAKE_INSTALL_PREFIX={toolchain.target}", "CMAKE_INSTALL_LIBDIR=lib",
               "CMAKE_POLICY_VERSION_MINIMUM=3.5",  # CMake 4 refuses Debian's older projects.
               "CMAKE_BUILD_TYPE=Release", *SOURCE_LIBRARIES[name].split()]
    if name == "mongo-c-driver":  # It has libbson, and would ask git for its version.
        options.append("BUILD_VERSION=" + version.partition("-")[0])
    run("cmake", "-GNinja", "-S", tree, "-B", tree / "out", *(f"-D{option}" for option in options))
    run("cmake", "--build", tree / "out", "--target", "install")
    if name == "re2":
        write_pkg_config(toolchain, name, version)
    toolchain.add_licence("Debian", name, version, [(tree / "debian/copyright").read_bytes()])


def machine_file(toolchain: Toolchain) -> str:
    library = toolchain.target / "lib"
    runtime = ["-stdlib=libc++", "-DFMT_HEADER_ONLY"] if toolchain.has_libcxx else []
    search_path = f"{library}:{toolchain.folder}/compiler/lib" if toolchain.has_libcxx else library
    sections: dict[str, dict[str, str | list[str]]] = {
        "binaries": {"cpp": toolchain.tool("g++"),
                     "ar": toolchain.tool("ar" if toolchain.has_libcxx else "gcc-ar"),  # For LTO.
                     "strip": toolchain.tool("strip"), "pkgconfig": "pkg-config", "cmake": "false"},
        "properties": {
            "is_toolchain": "yes",
            "pkg_config_libdir": [f"{library}/pkgconfig", f"{toolchain.target}/share/pkgconfig"],
            "boost_includedir": f"{toolchain.target}/include", "boost_librarydir": str(library)},
        "built-in options": {
            "cpp_args": [*runtime, f"-isystem{toolchain.target}/include"],
            # Unlike RUNPATH, RPATH also covers the libraries that Debian's libraries need.
            "cpp_link_args": [*runtime, f"-L{library}", f"-Wl,-rpath,{search_path}",
                              f"-Wl,-rpath-link,{library}", "-Wl,--disable-new-dtags"]}}
    if toolchain.cpu != "x86_64":
        sections["binaries"]["exe_wrapper"] = str(toolchain.folder / "run")
        sections["host_machine"] = {"system": "linux", "cpu_family": toolchain.cpu,
                                    "cpu": toolchain.cpu, "endian": "little"}
    return "".join(f"[{section}]\n" + "".join(f"{key} = {value!r}\n" for key, value in rows.items())
                   for section, rows in sections.items())


def create(name: str, folder: Path) -> None:
    toolchain = {"x86_64": Toolchain(folder), "aarch64": Toolchain(folder, cpu="aarch64"),
                 "libc++": Toolchain(folder, has_libcxx=True)}[name]
    shutil.rmtree(folder, ignore_errors=True)
    (folder / "licences").mkdir(parents=True)
    install_from_conda(toolchain)
    with Archive(folder / "debian", ARCHITECTURES[toolchain.cpu]) as archive:
        install_from_debian(toolchain, archive)
        install_librdkafka(toolchain, archive)
        for library in SOURCE_LIBRARIES if toolchain.has_libcxx else ["mimalloc", "mongo-c-driver"]:
            build_from_source(toolchain, archive, library)
    (folder / "strip").symlink_to(toolchain.tool("strip"))
    emulator = [] if toolchain.cpu == "x86_64" else ["qemu-aarch64", "-L", str(toolchain.sysroot)]
    (folder / "run").write_text(f'#!/bin/sh\nexec {shlex.join(emulator)} "$@"\n', "utf-8")
    (folder / "run").chmod(0o755)
    (folder / "meson.ini").write_text(machine_file(toolchain), "utf-8")


if __name__ == "__main__":
    try:
        create(sys.argv[1], Path(sys.argv[2]).resolve())
    except OSError as error:
        sys.exit(f"odradek: cannot create the toolchain {sys.argv[1]}: {error}")
