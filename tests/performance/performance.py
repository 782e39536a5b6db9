"""How fast it is, held against what was published and measured.

    tools/test performance            simulated runs, and what was measured on a real Kafka before
    tools/test performance --real     measures a real Kafka 4.1.2 on this machine, which takes Java
                                      and ten minutes in which it has nothing else to do
    tools/test performance --pages    also writes the tables into scenarios/performance.md

The last line is `N passed, N failed`.
"""

import argparse
import json
import os
import pathlib
import re
import subprocess
import sys
from typing import NamedTuple

from real_broker import RealBroker, is_there
from shapes import SHAPES

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
PAGE = ROOT / "scenarios" / "performance.md"
MEASURED = pathlib.Path(__file__).resolve().parent / "measured.json"
RELEASE = "4.1.2"

# Records a second, or ms; https://engineering.linkedin.com, "Benchmarking Apache Kafka".
PUBLISHED = {
    "linkedin-2014": 821_557,
    "linkedin-2014-acks-all": 421_823,
    "linkedin-2014-three-producers": 2_024_032,
    "linkedin-2014-one-consumer": 940_521,
    "linkedin-2014-end-to-end": 2.0,
}


class Case(NamedTuple):
    """Arguments of kafka-producer-perf-test, for both sides."""

    name: str
    partitions: int
    size: int
    records: int
    warm_up: int
    throughput: int
    properties: list[str]

    @property
    def arguments(self) -> list[str]:
        return ["--topic", self.topic, "--num-records", str(self.records + self.warm_up),
                "--record-size", str(self.size), "--throughput", str(self.throughput),
                "--warmup-records", str(self.warm_up)]

    @property
    def topic(self) -> str:
        return f"of-{self.partitions}"


CASES = [
    Case("unthrottled, 1 KB", 6, 1000, 1_000_000, 500_000, -1, []),
    Case("unthrottled, 100 B", 6, 100, 4_000_000, 2_000_000, -1, []),
    Case("unthrottled, 64 KiB batches", 1, 1000, 1_000_000, 500_000, -1,
         ["batch.size=65536"]),
    Case("1,000 records/s, linger.ms=0", 1, 1000, 10_000, 10_000, 1000, ["linger.ms=0"]),
    Case("10,000 records/s", 6, 1000, 100_000, 100_000, 10_000, []),
]


class Figures(NamedTuple):
    per_second: float
    p50: float
    p99: float


def figures_of(line: str) -> Figures:
    """Parses the tool's last line: `... records/sec ..., 3 ms 50th, 4 ms 95th, 9 ms 99th, ...`."""
    found = re.search(r"sent, ([\d.]+) records/sec.* ([\d.]+) ms 50th.* ([\d.]+) ms 99th", line)
    if not found:
        raise ValueError(f"not the last line of kafka-producer-perf-test: {line}")
    return Figures(*(float(number) for number in found.groups()))


def simulated(program: str, case: Case) -> Figures:
    """As in the real measurement, the broker and the tool share two cores."""
    sets = ["/cluster/brokers/count=1", '/cluster/brokers/machine={"cores":2,"host":"laptop"}',
            f"/cluster/config/num.partitions={case.partitions}",
            "/cluster/config/default.replication.factor=1", "/network/default/latency=15us"]
    done = subprocess.run(
        [program, "kafka-producer-perf-test", "--kafka", "4.1", *case.arguments,
         *(word for one in sets for word in ("--set", one)),
         *(["--producer-props", *case.properties] if case.properties else [])],
        capture_output=True, text=True, check=True)
    return figures_of(done.stdout.strip().splitlines()[-1])


def measure(times: int) -> None:
    """Measures each case on a real broker, and keeps the results of all runs."""
    runs: dict[str, list[Figures]] = {case.name: [] for case in CASES}
    with RealBroker(RELEASE) as broker:
        for partitions in {case.partitions for case in CASES}:
            broker.create(f"of-{partitions}", partitions)
        for turn in range(times):
            for case in CASES:
                load = os.getloadavg()[0]
                now = figures_of(broker.write(case.arguments, case.properties))
                print(f"{turn + 1}: {case.name}: {now}, load {load:.1f}", flush=True)
                runs[case.name].append(now)
    lines = [f"  {json.dumps(name)}: {json.dumps([[round(one) for one in run] for run in of_it])}"
             for name, of_it in runs.items()]
    MEASURED.write_text("{\n" + ",\n".join(lines) + "\n}\n")


class Report:
    def __init__(self) -> None:
        self.passed = 0
        self.failed = 0

    def holds(self, is_right: bool) -> str:
        self.passed += is_right
        self.failed += not is_right
        return "yes" if is_right else "**no**"


def published(program: str, report: Report) -> str:
    lines = ["| | published | simulated | | within 20 % |", "|---|---|---|---|---|"]
    for name, figure in PUBLISHED.items():
        done = subprocess.run([program, "run", f"scenarios/performance/{name}.json", "--format",
                               "json", "-q"], cwd=ROOT, capture_output=True, text=True, check=False)
        expectations = json.loads(done.stdout)["variants"][0]["runs"][0]["expectations"]
        measured = next(one["measured"] for one in expectations if one["kind"] == "metric")
        # Times are in ns. Records are counted over two seconds; a consumer's metric is the unread
        # part of 2.5 M records.
        value = measured / 1e6 if figure < 1000 else \
            (2_500_000 - measured if "consumer" in name else measured) / 2
        unit = "ms" if figure < 1000 else "records/s"
        is_right = abs(value / figure - 1) <= 0.2
        lines.append(f"| [{name}](performance/{name}.json) | {figure:,} {unit} | "
                     f"{value:,.{1 if figure < 1000 else 0}f} {unit} | {value / figure - 1:+.0%} | "
                     f"{report.holds(is_right)} |")
    return "\n".join(lines)


def shapes(program: str, report: Report) -> str:
    lines = ["| effect | settings | results | reproduced |", "|---|---|---|---|"]
    for shape in SHAPES:
        values = [shape.shown(row) for row in shape.run(program)]
        given = ", ".join(f"{value:.3g}" for value in values)
        tried = "; ".join(f"`{one}`" for one in shape.tries)
        lines.append(f"| {shape.says} | {tried} | {given} {shape.unit} | "
                     f"{report.holds(shape.holds(values))} |")
    return "\n".join(lines)


def span(values: list[float]) -> str:
    least, most = f"{min(values):,.0f}", f"{max(values):,.0f}"
    return least if least == most else f"{least} to {most}"


def beside(program: str, report: Report) -> str:
    """Real runs vary, so a simulated value passes if it is close to their range."""
    measured = json.loads(MEASURED.read_text()) if MEASURED.exists() else {}
    lines = ["| | records/s | p50 | p99 |", "|---|---|---|---|"]

    # `here` is the simulated value. `factor` and `whole` are its relative and absolute
    # tolerances.
    def cell(real: list[float], here: float, factor: float, whole: float, unit: str) -> str:
        is_right = min(real) / factor - whole <= here <= max(real) * factor + whole
        report.holds(is_right)
        shown = f"{here:,.0f}" if is_right else f"**{here:,.0f}**"
        return f"{span(real)} / {shown}{unit}"

    for case in CASES:
        if case.name not in measured:
            continue
        rates, p50s, p99s = (list(one) for one in zip(*measured[case.name], strict=True))
        here = simulated(program, case)
        # The tool prints whole milliseconds.
        lines.append(f"| {case.name} | {cell(rates, here.per_second, 1.2, 0, '')} | "
                     f"{cell(p50s, here.p50, 1.2, 1, ' ms')} | "
                     f"{cell(p99s, here.p99, 2, 1, ' ms')} |")
    return "\n".join(lines)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="tools/test performance", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--program", default=str(ROOT / "tools" / "odradek"),
                        help="odradek, if it is not this checkout's")
    parser.add_argument("--real", action="store_true", help="measure a real Kafka first")
    parser.add_argument("--times", type=int, default=3, help="how often (default: 3)")
    parser.add_argument("--pages", action="store_true", help="write the tables into the page")
    given = parser.parse_args(arguments)
    if given.real:
        if not is_there(RELEASE):
            print(f"Kafka {RELEASE} is not here; `odradek run quick --real {RELEASE}` brings it",
                  file=sys.stderr)
            return 69
        measure(given.times)
    report = Report()
    text = PAGE.read_text()
    for name, make in (("published", published), ("shapes", shapes), ("beside", beside)):
        table = make(given.program, report)
        print(table, end="\n\n", flush=True)
        before, mark, rest = text.partition(f"<!-- {name} -->\n")
        text = f"{before}{mark}{table}\n<!-- end -->{rest.partition('<!-- end -->')[2]}"
    if given.pages:
        PAGE.write_text(text)
    print(f"{report.passed} passed, {report.failed} failed")
    return 0 if report.failed == 0 and report.passed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
