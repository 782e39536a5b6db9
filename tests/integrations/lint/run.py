"""The part of tools/lint that needs the integrations' dependencies: run.py python|java|go."""
import shutil
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
INTEGRATIONS = ROOT / "tools/integrations"
sys.path.insert(0, str(ROOT / "tests/clients"))

from toolchains import QUICK_JIT, cached, jdk_tool, output_of  # noqa: E402


def sources(pattern):
    folders = [INTEGRATIONS, HERE.parent, ROOT / "tools/bench/fixtures"]
    return sorted(file for folder in folders for file in folder.rglob(pattern))


def lint_python(_):
    requirements = HERE.parent / "requirements.txt"
    name = f"{sys.implementation.cache_tag}-integrations"
    packages = cached(name, [requirements], lambda to: output_of(
        sys.executable, "-m", "pip", "install", "-t", to, "-r", requirements))
    output_of("env", f"PYTHONPATH={packages}", sys.executable, "-m", "mypy", "--strict",
              "--cache-dir", ROOT / "build/lint/mypy-strict", INTEGRATIONS / "python/src/odradek",
              INTEGRATIONS / "examples/python")


def lint_java(work):
    pom = Path(shutil.copy(HERE / "pom.xml", work))
    jars = cached("integration-jars", [pom], lambda to: output_of(
        "mvn", "-B", "-q", "dependency:copy-dependencies", f"-DoutputDirectory={to}", cwd=work))
    # The disabled warnings are about the jars, not about these sources.
    output_of(jdk_tool("javac"), f"-J{QUICK_JIT}", "-Xlint:all,-classfile,-path", "-Werror",
              "-cp", jars / "*", "-d", work, *sources("*.java"))
    output = output_of(jdk_tool("java"), QUICK_JIT, "-cp", jars / "*",
                       "com.puppycrawl.tools.checkstyle.Main", "-c", "/google_checks.xml",
                       *sources("*.java"))
    # The manual's example has one wildcard import, to stay short. Examples and test cases are
    # copied into projects, so their folders here are not their packages.
    findings = [line for line in output.splitlines() if line.startswith("[")
                and not (line.endswith("[PackageDeclaration]") and "/junit/src/main/" not in line)
                and not ("/OrdersTest.java:" in line and line.endswith("[AvoidStarImport]"))]
    assert not findings, "\n".join(findings)


def lint_go(work):
    for name in ("go.mod", "go.sum"):
        shutil.copy(ROOT / "tests/clients/go" / name, work)
    for source in sources("*_test.go"):
        (work / source.stem).mkdir()
        shutil.copy(source, work / source.stem)
    output_of("go", "mod", "edit", "-require=odradek@v0.0.0", f"-replace=odradek={INTEGRATIONS}/go",
              cwd=work)
    output_of("go", "vet", "odradek", "./...", cwd=work)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        try:
            {"python": lint_python, "java": lint_java, "go": lint_go}[sys.argv[1]](Path(temporary))
        except AssertionError as error:
            sys.exit(str(error))
