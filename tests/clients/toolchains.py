"""Installs the pinned clients and builds the programs, outside of the checkout.

The function of each toolchain returns the beginning of a command line.
"""
import functools
import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "odradek/clients"


def output_of(*command, cwd=None, stdin="", timeout=1200):
    done = subprocess.run(command, cwd=cwd, input=stdin, capture_output=True, text=True,
                          timeout=timeout)
    assert done.returncode == 0, (f"{' '.join(map(str, command))}: exit code {done.returncode}\n"
                                  f"{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def cached(name, inputs, build):
    """The folder that `build` has filled for the current contents of the `inputs` files."""
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in inputs)).hexdigest()[:12]
    folder = CACHE / f"{name}-{digest}"
    if not folder.exists():
        print(f"odradek: preparing {folder}", file=sys.stderr)
        CACHE.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as temporary:
            new = Path(temporary, "new")
            new.mkdir()
            build(new)
            if not folder.exists():  # A concurrent run may have been faster.
                new.rename(folder)
    return folder


def python(script):
    requirements = HERE / "python/requirements.txt"
    packages = cached(sys.implementation.cache_tag, [requirements], lambda folder: output_of(
        sys.executable, "-m", "pip", "install", "--no-compile", "--target", folder,
        "-r", requirements))
    return ["env", f"PYTHONPATH={packages}", sys.executable, HERE / "python" / script]


def kcat(script):
    """kcat is a system package, which tools/test installs."""
    return [sys.executable, HERE / "python" / script]


def node(script):
    manifest = HERE / "node/package.json"

    def install(folder):
        shutil.copy(manifest, folder)
        output_of("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund", cwd=folder)

    packages = cached("node", [manifest], install) / "node_modules"
    return ["env", f"NODE_PATH={packages}", "node", HERE / "node" / script]


run_go = functools.partial(output_of, "go", cwd=HERE / "go")


def go(package):
    inputs = [HERE / "go/go.mod", HERE / "go/program/program.go", HERE / "go" / package / "main.go"]
    return [cached(package, inputs, lambda folder: run_go(
        "build", "-buildvcs=false", "-o", folder / package, f"./{package}")) / package]


def go_tests(package):
    return [cached(f"{Path(package).name}-tests", [HERE / "go/go.mod"], lambda folder: run_go(
        "test", "-c", "-vet=off", "-o", folder / "tests", package)) / "tests"]


def jdk_tool(name):
    return shutil.which(name) or Path(os.environ["JAVA_HOME"], "bin", name)


def java(main_class):
    pom = HERE / "java/pom.xml"
    sources = sorted(HERE.glob("java/*.java"))

    def download(folder):
        shutil.copy(pom, folder)
        output_of("mvn", "-B", "-q", "dependency:copy-dependencies", f"-DoutputDirectory={folder}",
                  cwd=folder)

    jars = cached("jars", [pom], download) / "*"
    # The disabled warnings are about the jars, not about these sources.
    classes = cached("classes", [pom, *sources], lambda folder: output_of(
        jdk_tool("javac"), "-Xlint:all,-classfile,-path", "-Werror", "-proc:none", "-cp", jars,
        "-d", folder, *sources))
    return [jdk_tool("java"), "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", f"{classes}:{jars}", main_class]
