"""Tests the pytest, JUnit and Go integrations, and the examples in their manual page."""
import argparse
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import textwrap
import time
import traceback
from collections import defaultdict
from contextlib import contextmanager
from pathlib import Path
from xml.etree import ElementTree

import expectations
from project import HERE, INTEGRATIONS, ROOT, Project, manual_block

EXAMPLES = INTEGRATIONS / "examples"


@contextmanager
def unusable_proxy():
    """Reserves a loopback port that refuses connections."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]


def xml_outcomes(files):
    outcomes = []
    for case in (case for file in files for case in ElementTree.parse(file).iter("testcase")):
        tags = {child.tag for child in case}
        name = case.get("classname" if case.get("name") == "scenario" else "name")
        if "skipped" not in tags:
            failed = tags & {"failure", "error"}
            outcomes.append((name, "".join(case.itertext()) if failed else None))
    return outcomes


def check_hypothesis(project):
    """The example finds and shrinks a loss with the wheel's program, and passes with the fix."""
    shutil.copytree(EXAMPLES / "properties", project.folder / "properties")
    pytest = "cd properties; ../.venv/bin/pytest -W error"
    project.shell(f".venv/bin/pip install hypothesis; {pytest}", fails=True, ODRADEK_PROGRAM="")
    saved = json.loads((project.folder / "properties/lost-order.json").read_text())
    assert len(saved["timeline"]) == 1, saved
    project.shell(".venv/bin/odradek replay properties/lost-order.json | grep 'are lost'")
    project.shell(pytest, FIXED="1", ODRADEK_PROGRAM="")
    shutil.rmtree(project.folder / "properties")

    shutil.copytree(EXAMPLES / "clients", project.folder / "clients")
    pytest = "cd clients; ../.venv/bin/pytest -W error"
    project.shell(pytest, CASES="20", ODRADEK_PROGRAM="")
    project.shell(pytest, fails=True, MISTAKE="own-offset", ODRADEK_PROGRAM="")
    project.shell(".venv/bin/odradek replay clients/wrong-invoices.json")
    shutil.rmtree(project.folder / "clients")


def check_pytest(project):
    project.add(EXAMPLES / "python/test_orders.py")
    project.follow_manual("pytest", "python", "python/test_orders.py", "= 1 passed in")
    (project.folder / "test_orders.py").write_text("\n".join(
        manual_block(heading, "python") for heading in ("Markers and scopes", "Scenario files")))
    project.shell(".venv/bin/pytest; rm test_orders.py; .venv/bin/pip install pytest-xdist")
    project.shell(".venv/bin/python -c 'import sys, odradek.pytest_plugin;"
                  'assert "odradek._server" not in sys.modules\'')

    check_hypothesis(project)

    project.add(HERE / "cases/test_cases.py")
    lossy = json.loads((HERE / "data/lossy.json").read_text())
    run: dict = {**lossy["run"], "duration": "5s"}
    changes: dict = {"passing": {"timeline": []}, "failing": {}, "invalid": {"brokerz": 1},
                     "inconclusive": {"run": {**run, "maxEvents": 100}}}
    for name, change in changes.items():
        scenario = {**lossy, "run": run, **change}
        (project.folder / f"{name}.odradek.json").write_text(json.dumps(scenario))
    with unusable_proxy() as port:
        project.shell(".venv/bin/pytest -n 2 -W error --junit-xml results.xml", fails=True,
                      http_proxy=f"http://127.0.0.1:{port}", no_proxy="")
    results = project.folder / "results.xml"
    for error in ElementTree.parse(results).iter("error"):
        raise AssertionError(f"a setup or teardown failed: {error.text}")
    expectations.compare(xml_outcomes([results]), expectations.PYTEST, project.out)
    project.require_no_password("results.xml")
    project.kill_test(".venv/bin/pytest -k test_killed")


def check_go(project):
    project.add(EXAMPLES / "go/orders_test.go")
    project.follow_manual("Go", "go", "go/orders_test.go", r"\nok\s+orders\s+[\d.]+s\n")
    project.add(HERE / "cases/cases_test.go")
    project.shell("rm orders_test.go; go test -json -parallel 4 >results.json", fails=True)
    output = defaultdict(str)
    outcomes = []
    for event in map(json.loads, (project.folder / "results.json").read_text().splitlines()):
        name = event.get("Test")
        output[name] += event.get("Output", "")
        if name and event["Action"] in ("pass", "fail"):
            outcomes.append((name, output[name] if event["Action"] == "fail" else None))
    assert outcomes, output[None]
    expectations.compare(outcomes, expectations.GO, project.out)
    project.require_no_password("results.json")
    project.kill_test("go test -run TestKilled")


def check_junit(project):
    version = ElementTree.parse(INTEGRATIONS / "junit/pom.xml").findtext("{*}version")
    project.shell(f'"$ODRADEK_PROGRAM" --version | grep -F "odradek {version} "')
    dependency = textwrap.indent(manual_block("JUnit", "xml"), "    ")
    assert dependency in (EXAMPLES / "junit/pom.xml").read_text(), "the manual's POM differs"
    project.shell(manual_block("Install the extension", "sh"))
    project.follow_manual("Write a test", "java", "junit/src/test/java/OrdersTest.java",
                          "Tests run: 1,")

    project.add(EXAMPLES / "junit/pom.xml")
    for name in ("CasesTest", "PerClassTest"):
        project.add(HERE / f"cases/{name}.java", "src/test/java")
    parallel = "-Djunit.jupiter.execution.parallel"
    with unusable_proxy() as port:
        proxy = f"-Dhttp.proxyHost=127.0.0.1 -Dhttp.proxyPort={port} -Dhttp.nonProxyHosts="
        project.shell(f"mvn -B test {parallel}.enabled=true {parallel}.mode.default=concurrent "
                      f"{parallel}.mode.classes.default=same_thread -DargLine='{proxy}'",
                      fails=True)
    outcomes = xml_outcomes(project.folder.glob("target/surefire-reports/*.xml"))
    expectations.compare(outcomes, expectations.JUNIT, project.out)
    project.require_no_password("target/surefire-reports/*")
    project.kill_test("mvn -B surefire:test -Dtest=CasesTest#killed")


def check_spring_boot(project):
    example = (EXAMPLES / "spring-boot/src/test/java/shop/BillingTest.java").read_text()
    lines = manual_block("Spring Boot", "diff").splitlines()
    shown = "\n".join(line[1:] for line in lines if not line.startswith("-"))
    assert shown in example, "the manual differs from BillingTest.java"
    project.add(HERE / "cases/CachedContextTest.java", "spring-boot/src/test/java/shop")
    project.shell(manual_block("Install the extension", "sh") + manual_block("Spring Boot", "sh"))
    outcomes = xml_outcomes(project.folder.glob("spring-boot/target/surefire-reports/*.xml"))
    assert [failure for _, failure in outcomes] == [None, None], outcomes
    assert project.log.read_text().count(":: Spring Boot ::") == 1, "the context was not reused"
    assert not list(project.folder.glob("spring-boot/odradek-runs/*")), "a passing test left files"

    project.add(HERE / "cases/EmbeddedBrokerTest.java", "spring-boot/src/test/java/shop")
    project.shell("cd spring-boot; sed -i s/starter-test/starter-kafka-test/ pom.xml;"
                  "mvn -B test -Dtest=EmbeddedBrokerTest", fails=True)
    outcomes = xml_outcomes(project.folder.glob("spring-boot/target/*/*EmbeddedBrokerTest.xml"))
    expectations.compare(outcomes, expectations.SPRING, project.folder / "spring-boot/odradek-runs")


PARTS = {"pytest": ("python", check_pytest), "go": ("go", check_go),
         "junit": ("java", check_junit), "spring-boot": ("java", check_spring_boot)}


def passes(name, program):
    log = ROOT / f"build/integrations/{name}.log"
    log.parent.mkdir(parents=True, exist_ok=True)
    log.write_text("")
    print(f"run   {name}", flush=True)
    start = time.monotonic()
    temporary = Path(tempfile.mkdtemp(prefix="odradek-"))
    try:
        PARTS[name][1](Project(temporary / "my project", program, log))
    except Exception as error:
        print(error if isinstance(error, AssertionError) else traceback.format_exc())
        print(f"FAIL  {name}  (log: {log}; files: {temporary})", flush=True)
        return False
    shutil.rmtree(temporary)
    print(f"ok    {name}  ({time.monotonic() - start:.0f} s)", flush=True)
    return True


def main():
    parser = argparse.ArgumentParser(prog="tools/test integrations", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(PARTS))
    parser.add_argument("--program", default=os.environ.get("ODRADEK_PROGRAM"),
                        help="use this complete build of odradek")
    parser.add_argument("--toolchains", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--without", action="append", default=[], help=argparse.SUPPRESS)
    arguments = parser.parse_intermixed_args()
    names = arguments.names or list(PARTS)
    if unknown := [name for name in names if name not in PARTS]:
        parser.error(f"unknown test {unknown[0]}; choose from {', '.join(PARTS)}")
    if arguments.toolchains:
        print(*sorted({PARTS[name][0] for name in names}))
        return 0
    program = arguments.program or subprocess.check_output(
        [ROOT / "tools/odradek", "--which"], text=True).rstrip("\n")
    results = [passes(name, os.path.abspath(shutil.which(program) or program)) for name in names
               if PARTS[name][0] not in arguments.without]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return int(False in results)


if __name__ == "__main__":
    sys.exit(main())
