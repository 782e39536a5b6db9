"""Runs the test suites of franz-go and kafka-go, taken unmodified from their modules.

Each test function has its own process, so a panic or a hang does not affect the others.
"""
import contextlib
import os
import re
import subprocess
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import toolchains
from programs import running
from target import FAST_FAILOVER, scenario, started

LISTS = toolchains.HERE / "upstream"
# The settings of kafka-go's docker-compose.yml and of the image that it names.
SINGLE_BROKER = {"message.max.bytes": 200000000, "offsets.topic.replication.factor": 1,
                 "transaction.state.log.replication.factor": 1, "transaction.state.log.min.isr": 1}
CRASH = {"do": "crash", "target": "broker:*(1)", "for": "3s"}
# README.md explains why crashes are at least 30 s apart. The first hits the initial rebalances.
CHAOS = {"faults": [
    {"every": "6s", "limit": 1, **CRASH},
    {"every": "36s", **CRASH},
    {"every": "5s", "do": "pause", "target": "broker:*(1)", "for": "1s"},
    # A fault that was always armed would drop every retry of a lone client.
    *({"every": "4s", "do": "drop-response", "for": "1s",
       "with": {"api": api, "count": 3, "disconnect": True}}
      for api in ("Produce", "Fetch", "OffsetCommit", "TxnOffsetCommit", "EndTxn"))]}
REJOIN_ERROR = (r"poll got unexpected errs: \[\{ 0 unable to join group session: "
                r"(UNKNOWN_MEMBER_ID|NOT_COORDINATOR|EOF|broker closed the connection)")


def read_list(path):
    """Maps the first word of each line to the rest of the line."""
    rows = (line.partition(" ") for line in path.read_text().splitlines())
    return {name: rest.strip() for name, _, rest in rows if name and not name.startswith("#")}


def go_pattern(tests):
    return "|".join("/".join(f"^{re.escape(part)}$" for part in test.split("/")) for test in tests)


def is_within(test, parents):
    return any(f"{test}/".startswith(f"{parent}/") for parent in parents)


class Suite:
    def __init__(self, name, package, arguments, logs, jobs=1):
        self.arguments, self.logs, self.jobs = arguments, logs, jobs
        self.command = toolchains.go_tests(package)
        self.sources = Path(toolchains.run_go("list", "-f", "{{.Dir}}", package).strip())
        self.baseline = LISTS / f"{name}.txt"
        self.exceptions = read_list(LISTS / f"{name}-exceptions.txt")
        self.excluded = read_list(LISTS / f"{name}-excluded.txt")
        # Inherited variables could point tests at other clusters.
        self.environment = {"KGO_LOG_LEVEL": os.environ.get("KGO_LOG_LEVEL", "info")}

    def execute(self, tests, skipped):
        """Runs parts of one test function. Returns the outcome of each test that started."""
        function = tests[0].split("/")[0]
        # TestGroupSimple/848 skips unless an earlier test has probed the broker's versions.
        rounds = 2 if function == "TestGroupSimple" else 1
        with open(self.logs / f"{function}.log", "a+", errors="replace") as log:
            start = log.tell()
            subprocess.run(
                [*self.command, "-test.v=test2json", "-test.parallel=6", "-test.timeout=240s",
                 f"-test.count={rounds}",
                 "-test.run", go_pattern(tests), "-test.skip", go_pattern(skipped)],
                cwd=self.sources, env=self.environment, stdout=log, stderr=log)
            log.seek(start)
            events = re.findall(r"\x16\s*(?:=== |--- )(RUN|PASS|FAIL|SKIP):? +(\S+)", log.read())
        outcomes = {test: event.lower().replace("run", "unfinished") for event, test in events}
        return outcomes | {test: "fail" for event, test in events if event == "FAIL"}

    def record_function(self, function):
        outcomes = self.execute([function], self.excluded)
        # A panic or a hang in one subtest also ends its siblings, so each gets a run of its own.
        for test, outcome in list(outcomes.items()):
            if outcome in ("unfinished", "fail") and not any(
                    other.startswith(f"{test}/") for other in outcomes):
                outcomes[test] = self.execute([test], self.excluded).get(test, outcome)
        print(f"{outcomes[function]:<10} {function}", flush=True)
        return outcomes

    def record(self):
        functions = [name for path in sorted(self.sources.glob("*_test.go"))
                     for name in re.findall(r"^func (Test\w+)\(", path.read_text(), re.MULTILINE)
                     if path.name not in self.excluded and name not in self.excluded
                     and re.search(self.arguments.run, name)]
        outcomes = {test: outcome for test, outcome in read_list(self.baseline).items()
                    if not re.search(self.arguments.run, test.split("/")[0])}
        with ThreadPoolExecutor(self.jobs) as pool:
            for recorded in pool.map(self.record_function, functions):
                outcomes.update(recorded)
        self.baseline.write_text(
            "# Outcomes on a real Kafka, written by `tools/test clients --record`.\n"
            + "".join(f"{test} {outcome}\n" for test, outcome in sorted(outcomes.items())))
        return f"recorded {len(outcomes)} tests and subtests"

    def run(self, target, only="", retries=0):
        if self.arguments.record:
            return self.record()
        baseline = read_list(self.baseline)
        needless = [test for test in self.exceptions if baseline.get(test) != "pass"]
        assert not needless, f"exceptions that do not pass on Kafka either: {needless}"
        skipped = [*self.excluded, *(self.exceptions if target.server else [])]
        by_function = defaultdict(list)
        for test, outcome in baseline.items():
            if (outcome == "pass" and not is_within(test, skipped) and re.search(only, test)
                    and re.search(self.arguments.run, test)):
                by_function[test.split("/")[0]].append(test)
        assert by_function, f"no test in {self.baseline} matches --run"

        def count_failures(tests):
            assert not target.server or target.server.process.poll() is None, "the server exited"
            outcomes = self.execute(tests, skipped)
            failed = [test for test in tests if outcomes.get(test) != "pass"]
            for _ in range(retries):
                if failed:
                    print("RETRY", *failed, flush=True)
                    outcomes = self.execute(failed, skipped)
                    failed = [test for test in failed if outcomes.get(test) != "pass"]
            for test in failed:
                print(f"      {test}: {outcomes.get(test, 'not run')}", flush=True)
            return len(failed)

        with ThreadPoolExecutor(self.jobs) as pool:
            failures = sum(pool.map(count_failures, by_function.values()))
        total = f"{sum(map(len, by_function.values()))} tests and subtests"
        assert not failures, f"{failures} of {total} did not pass"
        return total

    def require(self, *functions):
        """Runs test functions that have no baseline. Returns the number of tests and subtests."""
        outcomes = dict.fromkeys(functions, "not run")
        for function in functions:
            outcomes |= self.execute([function], [])
        others = {test: outcome for test, outcome in outcomes.items() if outcome != "pass"}
        assert not others, f"these tests did not pass: {others}"
        return len(outcomes)


def franz_go_suite(arguments, logs, jobs):
    return Suite("franz-go", "github.com/twmb/franz-go/pkg/kgo", arguments, logs, jobs)


def franz_go(arguments, logs):
    suite = franz_go_suite(arguments, logs, jobs=2)
    with started(arguments, logs, scenario()) as target:
        suite.environment.update(KGO_SEEDS=target.bootstrap, KGO_TEST_RECORDS="2000")
        return suite.run(target)


def franz_go_security(arguments, logs):
    suite = franz_go_suite(arguments, logs, jobs=1)
    with started(arguments, logs, scenario(), "--user", "app:app-secret",
                 "--allow", "authentication-failed") as target:
        suite.environment.update(KGO_SEEDS=target.bootstrap, KGO_TEST_SCRAM_SEEDS=target.bootstrap)
        count = suite.require("TestSCRAMAuthBadCredentials")
        for bits in (256, 512):
            suite.environment.update(KGO_TEST_SCRAM=f"app:app-secret:{bits}")
            count += suite.require("TestSCRAMAuth")
    return f"{count} tests"


def failed_only_to_rejoin(output):
    """Whether each failed subtest ended with a failover error from the table in README.md."""
    messages = re.findall(r"^ +\w+_test\.go:\d+: (.*)", output, re.MULTILINE)
    errors = [one for one in messages if not re.search(r"(?i)completed in|delet(e|ing) ", one)]
    # A lost session explains a later redelivery, but never a duplicate in transactions.
    errors += re.findall(r"saw double offset .* txid |consumed too much .* tx ", output)
    return bool(errors) and all(re.match(REJOIN_ERROR, one) for one in errors)


def run_under_chaos(arguments, folder, function, attempt=1):
    logs = folder / f"{function}-{attempt}"
    logs.mkdir()
    suite = franz_go_suite(arguments, logs, jobs=1)
    config = {**FAST_FAILOVER, "min.insync.replicas": 2}
    # The tests fail, on Kafka too, if the connection for an OffsetFetch is refused.
    forwarder = toolchains.go("forward")
    with (started(arguments, logs, scenario(config=config, chaos=CHAOS),
                  "--advertise", "127.0.0.2") as target,
          running([*forwarder, *target.server.brokers.values()], logs / "forward.log") as process):
        assert process.stdout.readline() == "ready\n", "the forwarder did not start"
        suite.environment.update(KGO_SEEDS=target.bootstrap, KGO_TEST_RECORDS="20000")
        try:
            summary = suite.run(target, only=f"^{function}")
        except AssertionError:
            output = "".join(path.read_text(errors="replace") for path in logs.glob("Test*.log"))
            if attempt == 2 or not failed_only_to_rejoin(output):
                raise
            summary = None
        log = target.server.stderr()
    if summary is None:
        print(f"RETRY {function}: a member could not rejoin after a failover", flush=True)
        return run_under_chaos(arguments, folder, function, attempt + 1)
    dropped = dict(re.findall(r"drop-response fired for (\w+) \((\d+) so far", log))
    faults = {"crashes": log.count(" crashes"), "pauses": log.count(" is paused"),
              "lost responses": sum(map(int, dropped.values()))}
    assert all(faults.values()), f"some faults never fired: {faults}"
    counts = ", ".join(f"{name}: {count}" for name, count in faults.items())
    return f"{function}: {summary}, {counts}"


def franz_go_chaos(arguments, logs):
    functions = [name for name in ("TestGroupETL", "TestTxnEtl")
                 if re.search(arguments.run.split("/")[0], name)]
    assert functions, "--run must begin with a pattern for TestGroupETL or TestTxnEtl"
    with ThreadPoolExecutor() as pool:
        return "; ".join(pool.map(lambda name: run_under_chaos(arguments, logs, name), functions))


def kafka_go_suite(arguments, logs, package=""):
    suite = Suite("kafka-go", f"github.com/segmentio/kafka-go{package}", arguments, logs)
    # kafka-go's own CI skips nettest too.
    suite.environment.update(KAFKA_VERSION="4.4.0", KAFKA_SKIP_NETTEST="1")
    return suite


@contextlib.contextmanager
def single_broker(arguments, logs, port, *options, **sections):
    with started(arguments, logs, scenario(1, SINGLE_BROKER, **sections), *options,
                 "--advertise", "localhost", port=port) as target:
        assert target.bootstrap == f"localhost:{port}", f"kafka-go's tests use localhost:{port}"
        yield target


def kafka_go(arguments, logs):
    suite = kafka_go_suite(arguments, logs)
    with single_broker(arguments, logs, 9092) as target:
        # Some of these tests race with metadata propagation, and fail at times on Kafka too.
        return suite.run(target, retries=1)


def kafka_go_security(arguments, logs):
    """A server stands in for each of the two listeners that kafka-go's tests expect."""
    root, sasl = (kafka_go_suite(arguments, logs, package) for package in ("", "/sasl"))
    with single_broker(arguments, logs / "acls", 9092,
                       security={"acls": [], "allowEveryoneIfNoAcl": True}):
        count = root.require("TestClientCreateACLs", "TestClientDescribeACLs",
                             "TestClientDeleteACLs")
    with single_broker(arguments, logs / "sasl", 9093, "--allow", "authentication-failed",
                       "--user", "adminplain:admin-secret",
                       "--user", "adminscram256:admin-secret-256",
                       "--user", "adminscram512:admin-secret-512"):
        count += root.require("TestUnsupportedSASLMechanism") + sasl.require("TestSASL")
    return f"{count} tests and subtests"
