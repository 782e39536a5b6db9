"""Builds the programs of this checkout and of a baseline commit."""

import pathlib
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
ASIDE = ROOT / "build" / "speed"  # Has a checkout of each baseline commit.


def checkout(commit: str) -> pathlib.Path:
    """Extracts the commit's files into an untracked folder."""
    folder = ASIDE / commit
    if folder.exists():
        return folder
    known = subprocess.run(["git", "-C", ROOT, "cat-file", "-e", f"{commit}^{{commit}}"],
                           capture_output=True, check=False)
    if known.returncode != 0:
        sys.exit(f"commit {commit} is not in this clone; run `git fetch --unshallow`")
    unfinished = folder.with_name(f"{commit}.new")
    shutil.rmtree(unfinished, ignore_errors=True)
    unfinished.mkdir(parents=True)
    with subprocess.Popen(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE) as files:
        subprocess.run(["tar", "-x", "-C", unfinished], stdin=files.stdout, check=True)
    unfinished.rename(folder)
    return folder


def odradek_of(root: pathlib.Path) -> pathlib.Path:
    """The release build of an older checkout, which its tools/odradek makes."""
    print(f"speed: building {root}", file=sys.stderr)
    if subprocess.run([root / "tools" / "odradek", "--version"], stdout=subprocess.DEVNULL,
                      check=False).returncode:
        sys.exit(f"speed: failed to build {root}")
    return root / "build" / "release" / "tools" / "odradek"


def odradek_here() -> pathlib.Path:
    """The program that tools/odradek starts: the release build, or that of tools/optimize."""
    output = subprocess.run([ROOT / "tools" / "odradek", "--which"], stdout=subprocess.PIPE,
                          text=True, check=False)
    if output.returncode != 0:
        sys.exit(f"speed: failed to build {ROOT}")
    return pathlib.Path(output.stdout.strip())


def bench_of(root: pathlib.Path, target: str) -> pathlib.Path:
    """Builds an engine benchmark. It needs only sim/, so the build takes a minute at most."""
    folder = root / "build" / "bench"
    script = """root=$1; . "$root/tools/setup.sh"; mkdir -p "$root/build"; need run bench
        [ -f "$2/build.ninja" ] || configure "$2" --buildtype=release -Dtests=disabled \\
          -Dbenchmarks=enabled
        logged "$2.log" meson compile -C "$2" "$3" """
    print(f"speed: building {target} in {root}", file=sys.stderr)
    if subprocess.run(["sh", "-euc", script, "sh", root, folder, target], check=False).returncode:
        sys.exit(f"speed: failed to build {target}")
    return folder / "tools" / "bench" / target


def engine_of(root: pathlib.Path) -> pathlib.Path:
    return bench_of(root, "engine_bench_O3")


def ns3() -> pathlib.Path | None:
    """Builds the PHOLD benchmark for ns-3's schedulers. Returns None if ns-3 is not installed."""
    is_there = pathlib.Path("/usr/include/ns3/simulator.h").exists()
    return bench_of(ROOT, "ns3_phold") if is_there else None
