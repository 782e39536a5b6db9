"""Compares the supervisor with Linux, using CPython's own test suite.

A case that does not pass under `odradek test` runs again natively, in a network namespace with
only a loopback interface. If it passes there, cpython_differences.txt must explain it.

The tests run on this interpreter. If it was installed without them, apt downloads Debian's copy
for the same Python version into the cache of tests/clients. That installs no system package.
"""

import argparse
import collections
import fnmatch
import importlib.util
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from clients.toolchains import cached, output_of
from launcher import odradek

FOLDER = Path(__file__).resolve().parent
PYTHON = sys.executable
VERSION = f"python{sys.version_info.major}.{sys.version_info.minor}"
MODULES = ["select", "selectors", "signal", "threading", "subprocess", "socket", "asyncio"]
SCENARIO = {"version": 1, "name": "cpython", "run": {"kafka": "4.4", "duration": "20m"},
            "cluster": {"brokers": {"count": 3}}}
ISOLATED = ["unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', ""]


def has_own_tests() -> bool:
    return all(importlib.util.find_spec(name) for name in ("test", "test.test_socket"))


def download_tests(folder: Path) -> None:
    """Extracts the package `test` from Debian unstable, which has the latest Python."""
    mirrors = shutil.which("apt-get") and output_of(
        "apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").split()
    if not mirrors:
        sys.exit(f"{PYTHON} lacks CPython's tests, and apt knows no Debian mirror; run `apt-get "
                 "update`, or put a folder with CPython's Lib/test on PYTHONPATH")
    with tempfile.TemporaryDirectory() as work:
        Path(work, "sources.list").write_text(f"deb {mirrors[0]} unstable main\n")
        Path(work, "lists").mkdir()
        apt = ["apt-get", f"-oDir::Etc::SourceList={work}/sources.list", f"-oDir::Cache={work}",
               "-oDir::Etc::SourceParts=-", f"-oDir::State::Lists={work}/lists"]
        output_of(*apt, "update", "--error-on=any")
        # The second package has test.support.
        output_of(*apt, "download", f"lib{VERSION}-testsuite", f"lib{VERSION}-stdlib", cwd=work)
        for package in Path(work).glob("*.deb"):
            output_of("dpkg-deb", "--extract", package, work)
        shutil.move(Path(work, "usr/lib", VERSION, "test"), folder)


def run_supervised(module: str, folder: str) -> dict[str, str]:
    """Returns the result of each case. A case that ends the run has its message as the result."""
    results: dict[str, str] = {}
    while True:
        last = list(results)[-1:]
        done = odradek("test", "cpython.json", "--seed", 1, "-q", "--spin-limit", "5s", "--",
                       PYTHON, FOLDER / "cpython_cases.py", module, *last, cwd=folder)
        log = Path(folder, "out/cpython/-/1/programs/app-0.log").read_text()
        results.update(re.findall(r"stdout: case (\S+) (\w+)$", log, re.MULTILINE))
        if results.pop(module, None) == "finished":
            return results
        if list(results)[-1:] == last:
            sys.exit(f"{module} makes no progress:\n{done.stderr}{log[-2000:]}")
        if results[list(results)[-1]] == "started":
            results[list(results)[-1]] = " ".join(done.stderr.split()[:40]) or "did not end"


def passes_natively(case: str, folder: str) -> bool:
    done = subprocess.run([*ISOLATED, "timeout", "60", PYTHON, "-m", "unittest", case], cwd=folder,
                          stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if "Ran 1 test" not in done.stderr and done.returncode != 124:
        sys.exit(f"{case} cannot run natively:\n{done.stderr}")
    return done.returncode == 0 and "skipped=" not in done.stderr


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("modules", nargs="*", default=MODULES)
    modules = parser.parse_args().modules
    if not has_own_tests():
        os.environ["PYTHONPATH"] = str(cached(f"{VERSION}-tests", [], download_tests))
    lines = (FOLDER / "cpython_differences.txt").read_text().splitlines()
    known = [line for line in lines if line and not line.startswith("#")]
    totals: collections.Counter[str] = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "cpython.json").write_text(json.dumps(SCENARIO))
        for module in modules:
            for case, result in run_supervised(f"test.test_{module}", folder).items():
                if result in ("passed", "skipped"):
                    totals[result] += 1
                elif not passes_natively(case, folder):
                    totals["not comparable"] += 1
                elif any(fnmatch.fnmatch(case, f"*.{pattern}") for pattern in known):
                    totals["different"] += 1
                else:
                    totals["failed"] += 1
                    print(f"FAIL  {case}: {result}", flush=True)
    print(f"{totals['different']} listed differences; "
          f"{totals['not comparable']} cases pass on neither side")
    print(f"{totals['passed']} passed, {totals['failed']} failed, {totals['skipped']} skipped")
    return int(totals["failed"] > 0 or totals["passed"] == 0)


if __name__ == "__main__":
    sys.exit(main())
