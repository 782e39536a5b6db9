"""Installs the pinned clients and builds the programs, outside of the checkout.

python(), go(), java() and the like each return a command line, to which callers add arguments.
"""
import functools
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "odradek/clients"
QUICK_JIT = "-XX:TieredStopAtLevel=1"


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


def python(script, release=None):
    """`release`, such as "django==6.1.4", replaces the pinned packages."""
    requirements = HERE / "python/requirements.txt"
    name = f"{sys.implementation.cache_tag}-{release or 'pinned'}".replace("==", "-")
    packages = cached(name, [] if release else [requirements], lambda folder: output_of(
        sys.executable, "-m", "pip", "install", "--target", folder,
        *([release] if release else ["-r", requirements])))
    # With -B, a run leaves no bytecode behind that would change the next one.
    return ["env", f"PYTHONPATH={packages}", sys.executable, "-B", HERE / "python" / script]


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


def go_file(source, release=None):
    """Builds one file with the nearest go.mod, or else with the pinned modules.

    `release`, such as "github.com/IBM/sarama@v1.46.2", replaces one module.
    """
    module = next((one for one in source.parents[:2] if (one / "go.mod").exists()), HERE / "go")
    inputs = [module / "go.mod", module / "go.sum", source]
    path, _, version = (release or "").partition("@")
    name = source.parent.name

    def build(folder):
        for file in inputs:
            shutil.copy(file, folder)
        if release:
            run_go("mod", "edit", f"-replace={path}={release}", cwd=folder)
        run_go("build", "-buildvcs=false", "-mod=mod" if release else "-mod=readonly", "-o", name,
               source.name, cwd=folder)

    return [cached(name + version, inputs, build) / name]


def go_tests(package):
    return [cached(f"{Path(package).name}-tests", [HERE / "go/go.mod"], lambda folder: run_go(
        "test", "-c", "-vet=off", "-o", folder / "tests", package)) / "tests"]


def jdk_tool(name):
    return shutil.which(name) or Path(os.environ["JAVA_HOME"], "bin", name)


def pinned_jars(pom=HERE / "java/pom.xml"):
    def download(folder):
        shutil.copy(pom, folder)
        output_of("mvn", "-B", "-q", "dependency:copy-dependencies", f"-DoutputDirectory={folder}",
                  cwd=folder)

    return cached("jars", [pom], download)


def compiled_java(sources, jars, main_class, pom=HERE / "java/pom.xml"):
    # The disabled warnings are about the jars, not about these sources.
    classes = cached("classes", [pom, *sources], lambda folder: output_of(
        jdk_tool("javac"), f"-J{QUICK_JIT}", "--release=25", "-Xlint:all,-classfile,-path",
        "-Werror", "-cp", pinned_jars(pom) / "*", "-d", folder, *sources))
    return [jdk_tool("java"), "-Xmx512m", "-XX:+UseSerialGC", QUICK_JIT,
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp", ":".join(map(str, [*jars, classes])), main_class]


def java(main_class):
    return compiled_java(sorted(HERE.glob("java/*.java")), [pinned_jars() / "*"], main_class)


def java_file(source, release=None):
    """Compiles one file. `release`, such as "3.1.0", replaces kafka-clients when it runs."""
    if (pom := source.with_name("pom.xml")).exists():
        return compiled_java([source], [pinned_jars(pom) / "*"], source.stem, pom)
    jars = pinned_jars()
    clients = jars if not release else cached(f"kafka-clients-{release}", [], lambda to: output_of(
        "mvn", "-B", "-q", "dependency:copy", f"-DoutputDirectory={to}",
        f"-Dartifact=org.apache.kafka:kafka-clients:{release}", cwd=to))
    needed = [*clients.glob("kafka-clients-*.jar"), *sorted(jars.glob("slf4j-*.jar"))]
    # The JVM opens every jar when it starts, so only frameworks get all of them.
    uses_framework = re.search(r"kafka\.streams|springframework", source.read_text())
    return compiled_java([source], [jars / "*"] if uses_framework else needed, source.stem)


def with_class_archive(command, run_once):
    """Adds an archive of parsed classes (AppCDS) to a command from java_file(), for a fast start.

    `run_once` runs the command that it is given, to list the classes that the program loads.
    """
    jvm, *arguments = command
    # An archive cannot cover a directory, so the program's own classes are last in the path.
    jars, classes = arguments[arguments.index("-cp") + 1].rsplit(":", 1)

    def build(folder):
        run_once([jvm, f"-XX:DumpLoadedClassList={folder}/classes.txt", *arguments])
        output_of(jvm, "-Xshare:dump", f"-XX:SharedClassListFile={folder}/classes.txt",
                  f"-XX:SharedArchiveFile={folder}/classes.jsa", "-Xmx512m", "-cp", jars)

    version = hashlib.sha256((output_of(jvm, "-Xinternalversion") + jars).encode()).hexdigest()[:8]
    folder = cached(f"archive-{version}", sorted(Path(classes).glob("*.class")), build)
    return [jvm, f"-XX:SharedArchiveFile={folder}/classes.jsa", *arguments]
