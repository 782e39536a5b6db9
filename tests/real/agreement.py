"""Runs scenarios on a real Kafka and checks that they end as in the simulator.

    tools/test real                      all of them on each release, which takes an hour or two;
                                         then the other tests that need a real Kafka
    tools/test real leader-crash ...     these, by name
    tools/test real --short              runs two small scenarios on the newest release
    tools/test real --virtual-time       tests --real in virtual time
    tools/test real --generated 1..60    compares generated scenarios; it has its own --help
    tools/test real --calls              compares the scripted clients; it has its own --help
    tools/test real --pages              writes the recorded results into the pages that quote them

Every attempt is appended to tests/real/attempts.ndjson, including errors and interruptions; only
--short is recorded apart, in build/agreement/, where the full reports are too. A scenario that has
a verdict from the same build is not run again without --again, so the suite can be resumed. The
last line is `N passed, N failed`: a scenario passes if some seed reaches the real verdict.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading

from agreement_record import Attempt, Record, generated_blocks

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
RESULTS = ROOT / "build" / "agreement"
RECORD = ROOT / "tests" / "real" / "attempts.ndjson"
GENERATED_RECORD = ROOT / "tests" / "real" / "generated.ndjson"
PAGES = [ROOT / "README.md", ROOT / "tests/real/README.md",
         ROOT / "tools/manual/guides/real-kafka.md"]
RELEASES = ["4.4.0", "4.1.2"]
SEEDS = 20  # For each real run. A hundred seeds would take longer than some real runs.
TIMEOUT = 900  # Seconds for one run, including the download of Kafka.
VERDICT_CODES = (0, 1, 2)  # Ok, violated, inconclusive. Any other exit code is an error.
INTERRUPTED = 130  # The exit code of an interrupted run.

# Short ones first. All can run in real time: they have no power, disk or clock faults.
GALLERY = [
    "transactions/reader-at-the-last-stable-offset",
    "transactions/watermark-that-moves-while-it-is-read",
    "transactions/offsets-of-two-transactions",
    "transactions/taken-over",
    "groups/the-dead-are-waited-for",
    "transactions/commits-and-aborts",
    "transactions/paused-beyond-its-timeout",
    "transactions/fence-that-is-not-written",
    "replication/isr-shrinks-and-nobody-notices",
    "controller/brokers-fall-silent-together",
    "controller/min-insync-raised",
    "controller/reassignment-under-load",
    "controller/topic-deleted-while-written",
    "groups/killed-at-its-work",
    "groups/work-handed-over",
    "kraft/leader-crash-during-failover",
    "kraft/leader-hears-nobody",
    "kraft/majority-lost",
    "replication/leader-crash",
    "first-failure",
]
# The path of each scenario, by name. Those in tests/real/scenarios all end in a violation.
SCENARIOS = {path.stem: str(path.relative_to(ROOT)) for path in [
    *(ROOT / "scenarios" / f"{name}.json" for name in GALLERY),
    *sorted((ROOT / "tests" / "real" / "scenarios").glob("*.json")),
    *sorted((ROOT / "tests" / "real" / "features").glob("*.json"))]}
# Two minutes together. The first ends in a violation, and the second has brokers that crash.
SHORT = ["retry-without-idempotence", "commits-and-aborts"]


class Runs:
    """Runs scenarios and records each attempt; can end those that are running."""

    def __init__(self, program: str, build: str, record: Record) -> None:
        self.program = program
        self.build = build
        self.record = record
        self.running: set[subprocess.Popen[str]] = set()
        self.ended = False
        self.lock = threading.Lock()

    def attempt(self, scenario: str, release: str) -> Attempt:
        attempt = Attempt(scenario, release, self.build)
        with self.lock:
            if self.ended:
                return attempt
            child = subprocess.Popen(
                [self.program, "run", SCENARIOS[scenario], "--real", release,
                 "--seeds", str(SEEDS), "--format", "json", "-q"],
                cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                text=True)
            self.running.add(child)
        try:
            report, log = child.communicate(timeout=TIMEOUT)
        except subprocess.TimeoutExpired:
            child.kill()
            child.wait()
            report, log = "", f"timed out after {TIMEOUT} s\n"
        if child.returncode in VERDICT_CODES:
            with contextlib.suppress(ValueError, KeyError, TypeError):
                attempt.read_report(json.loads(report))
        if attempt.verdict is None:
            attempt.error = ("interrupted" if child.returncode == INTERRUPTED else
                             f"exit code {child.returncode} without a valid report")
            print(log, end="", file=sys.stderr, flush=True)
        with self.lock:
            self.running.remove(child)
            self.record.append(attempt)
            RESULTS.mkdir(parents=True, exist_ok=True)
            (RESULTS / f"{scenario}-{release}-{len(self.record.attempts)}.json").write_text(report)
        return attempt

    def check(self, scenario: str, release: str, again: bool, retry: bool) -> bool:
        """Whether the scenario passes. Prints a line for each attempt."""
        attempts = [one for one in self.record.of(scenario) if not again and one.verdict
                    and (one.release, one.build) == (release, self.build)]
        suffix = " (before)" if attempts else ""
        if not attempts:
            attempts = [self.attempt(scenario, release)]
            if retry and attempts[0].verdict and not attempts[0].passed:
                print(f"RETRY {attempts[0].describe()}\n", end="", flush=True)
                attempts = [self.attempt(scenario, release)]
        for one in attempts:
            word = "ok" if one.passed else "FAIL"
            print(f"{word:4}  {one.describe()}{suffix}\n", end="", flush=True)
        return all(one.passed for one in attempts)

    def end(self) -> None:
        with self.lock:
            self.ended = True
            for child in self.running:
                child.send_signal(signal.SIGINT)  # A second Ctrl-C does no harm.


def max_clusters() -> int:
    """The number of clusters that fit this machine. Each has about four JVMs of 0.5 GB."""
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // 2**30
    return max(1, min((os.cpu_count() or 2) // 2, memory // 4))


def run_all(runs: Runs, wanted: list[tuple[str, str]], given: argparse.Namespace) -> list[bool]:
    with concurrent.futures.ThreadPoolExecutor(given.at_once) as pool:
        try:
            pending = [pool.submit(runs.check, *one, given.again or given.short, given.retry)
                       for one in wanted]
            return [future.result() for future in pending]
        except KeyboardInterrupt:
            pool.shutdown(wait=False, cancel_futures=True)
            runs.end()
            raise


def build_of(program: str) -> str:
    """The commit that `--version` names. This call also builds a checkout's program."""
    version = subprocess.check_output([program, "--version"], stdin=subprocess.DEVNULL, text=True)
    commit = re.search(r"[0-9a-f]{7,}[\w+-]*", version)
    return commit[0] if commit else version.strip() or "unknown"


def passes(test: str, program: str) -> bool:
    """Runs a test file beside this one."""
    done = subprocess.run([sys.executable, ROOT / "tests" / "real" / test],
                          env={**os.environ, "ODRADEK_PROGRAM": program},
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    print(f"ok    {test}" if done.returncode == 0 else f"FAIL  {test}\n{done.stderr}", flush=True)
    return done.returncode == 0


def write_pages() -> int:
    """Each block goes between `<!-- NAME -->` and `<!-- end -->`."""
    record = Record(RECORD)
    missing = [name for name in SCENARIOS if not record.of(name)]
    if missing:
        print(f"some scenarios have no attempt yet; run: tools/test real {' '.join(missing)}",
              file=sys.stderr)
        return 1
    blocks = {"agreement": record.table(SCENARIOS), **generated_blocks(GENERATED_RECORD)}
    for page in PAGES:
        text = page.read_text()
        for name, new in blocks.items():
            before, mark, rest = text.partition(f"<!-- {name} -->\n")
            if mark:
                text = f"{before}{mark}{new}\n<!-- end -->{rest.partition('<!-- end -->')[2]}"
        page.write_text(text)
    return 0


def at_least_one(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive integer")
    return int(text)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="tools/test real", description=__doc__,
                                     epilog="scenarios:\n  " + "\n  ".join(SCENARIOS),
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="*", metavar="SCENARIO", help="run only these scenarios")
    parser.add_argument("--program", default=str(ROOT / "tools" / "odradek"),
                        help="use this odradek binary instead of the checkout's")
    parser.add_argument("--release", action="append", help="use this Kafka release; repeatable")
    parser.add_argument("--short", action="store_true", help="run two small scenarios")
    parser.add_argument("--again", action="store_true", help="add an attempt even if there is one")
    parser.add_argument("--retry", action="store_true",
                        help="try once more after a different verdict, but not after an error")
    parser.add_argument("--at-once", type=at_least_one, default=max_clusters(), metavar="N",
                        help="run N clusters in parallel (default: %(default)s)")
    parser.add_argument("--pages", action="store_true", help="only write the table into the pages")
    given = parser.parse_args(arguments)
    if given.pages:
        return write_pages()
    chosen = [pathlib.Path(name).name.removesuffix(".json") for name in given.scenarios]
    for name in chosen:
        if name not in SCENARIOS:
            parser.error(f"{name} is not in the suite; --help lists the scenarios")
    chosen = list(dict.fromkeys(chosen or (SHORT if given.short else SCENARIOS)))
    releases = given.release or (RELEASES[:1] if given.short else RELEASES)
    wanted = [(scenario, release) for scenario in chosen for release in releases
              # Those in features/ use rules and keys that older releases lack.
              if given.release or release == RELEASES[0] or "/features/" not in SCENARIOS[scenario]]
    record = Record(RESULTS / "short.ndjson" if given.short else RECORD)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        results = run_all(Runs(given.program, build_of(given.program), record), wanted, given)
        if not (given.short or given.scenarios):
            results += [passes(test, given.program)
                        for test in ("cleanup_test.py", "end_to_end_test.py",
                                     "virtual_time_test.py")]
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"FAIL  {error}")
        results = [False]
    except KeyboardInterrupt:
        print("interrupted; repeat the command to resume", file=sys.stderr)
        return INTERRUPTED
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
