"""The committed record of all agreement attempts, and the text that the pages quote from it.

The record has one JSON object per line and is only appended to.
"""

import dataclasses
import json
import pathlib
import textwrap
from typing import Any

from hard_generator import generate_hard
from harm_figures import harm_table, headline
from harm_generator import FIRST_HARM_NUMBER
from kinds_generator import (
    FIRST_KIND_NUMBER,
    FIRST_MIXED_NUMBER,
    MACHINE_KINDS,
    OTHER_KINDS,
    generate_with_kind,
    kinds_in,
)

SECOND = 1_000_000_000
FIRST_HARD_NUMBER = 1001  # From here on, hard_generator.py makes the scenarios.
HARD_NUMBERS = range(FIRST_HARD_NUMBER, FIRST_KIND_NUMBER)
# The scenarios that are published as unseen. Move the range after they have corrected the model.
MIXED_NUMBERS = range(FIRST_MIXED_NUMBER + 20, FIRST_MIXED_NUMBER + 40)
HARM_NUMBERS = range(FIRST_HARM_NUMBER, FIRST_HARM_NUMBER + 30)  # Likewise.
UNFINISHED = ["interrupted"]  # The differences of an attempt that a resumed command repeats.


def read_lines(path: pathlib.Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in path.read_text().splitlines()] if path.exists() else []


@dataclasses.dataclass
class Attempt:
    """One run of one scenario on one release."""

    scenario: str  # Its file name without ".json".
    release: str
    build: str
    verdict: str | None = None  # Of the real run; None if there is none, and `error` says why.
    error: str = ""
    simulated: list[str] = dataclasses.field(default_factory=list)  # The verdicts of the seeds.
    violated: list[str] = dataclasses.field(default_factory=list)  # Invariants, in the real run.
    differs_in: list[str] = dataclasses.field(default_factory=list)
    apart: float = 0  # Seconds by which the furthest time lies outside the range of the seeds.
    # `differs_in` and `apart` are known only for both releases together. A line of the record
    # with `pooled_equal` has the number of such attempts in which all figures were equal.
    pooled: bool = False

    @property
    def passed(self) -> bool:
        return self.verdict in self.simulated

    def read_report(self, report: dict[str, Any]) -> None:
        """Takes the output of `odradek run --real --format json`."""
        for figure in report["figures"]:
            about, name, real = figure["about"], figure["name"], figure["real"]
            if about == "violated":
                if real:
                    self.violated.append(name)
            elif name.startswith("latency"):
                name = "latency"
            elif figure["unit"] == "records":
                name = "records"
            if figure["outside"] and f"{about}: {name}" not in self.differs_in:
                self.differs_in.append(f"{about}: {name}")
            if figure["unit"] == "ns" and real is not None and figure["seeds"]:
                beyond = max(figure["lowest"] - real, real - figure["highest"])
                self.apart = max(self.apart, round(beyond / SECOND, 1))
        self.simulated = list(report["seeds"])
        self.verdict = report["real"]["outcome"]

    def describe(self) -> str:
        text = f"{self.scenario}  on {self.release}  "
        if self.verdict is None:
            return text + self.error
        text += self.verdict
        if not self.passed:
            text += f"; simulated: {', '.join(self.simulated)}"
        if self.differs_in:
            text += f"; differs in {'; '.join(self.differs_in)}"
        return f"{text}; times {self.apart:.1f} s apart"


class Record:
    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        self.attempts = [Attempt(**line) for line in read_lines(path) if "pooled_equal" not in line]

    def append(self, attempt: Attempt) -> None:
        self.attempts.append(attempt)
        self.path.parent.mkdir(parents=True, exist_ok=True)
        fields = {name: value for name, value in dataclasses.asdict(attempt).items() if value}
        with self.path.open("a") as file:
            file.write(json.dumps(fields) + "\n")

    def of(self, scenario: str) -> list[Attempt]:
        return [attempt for attempt in self.attempts if attempt.scenario == scenario]

    def releases(self) -> list[str]:
        return sorted({attempt.release for attempt in self.attempts}, reverse=True)

    def table(self, suite: dict[str, str]) -> str:
        """`suite` has the path of each current scenario by name."""
        head = ["scenario", *self.releases(), "violated", "differs in", "times apart"]
        rows = [head, ["---"] * len(head)]
        for name, path in suite.items():
            attempts = self.of(name)
            rows.append([
                f"[{name}](../../{path})",
                *(", ".join(cell(one) for one in attempts if one.release == release) or "not run"
                  for release in self.releases()),
                ", ".join(dict.fromkeys(each for one in attempts for each in one.violated)),
                "; ".join(dict.fromkeys(each for one in attempts for each in one.differs_in)),
                f"{max(one.apart for one in attempts):.1f} s"])
        return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def cell(attempt: Attempt) -> str:
    verdict = "passed" if attempt.verdict == "held" else attempt.verdict or "no verdict"
    return verdict if attempt.passed else f"**{verdict}**"


def pool_name(pool: range) -> str:
    return f"{pool[0]}..{pool[-1]}"


def stored_selection(record: pathlib.Path, pool: range, count: int) -> list[int]:
    for line in read_lines(record.with_name("selections.ndjson")):
        if (line["pool"], len(line["chosen"])) == (pool_name(pool), count):
            return [number for number, _ in line["chosen"]]
    return []


def first_attempts(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Later attempts follow a correction. An error counts, but an interruption does not."""
    return list({line["number"]: line for line in reversed(lines)
                 if line.get("differences") != UNFINISHED}.values())


def verdict_attempts(path: pathlib.Path) -> list[dict[str, Any]]:
    """The first attempts of the scenarios that measure verdicts instead of findings."""
    return [line for line in first_attempts(read_lines(path)) if line["number"] < FIRST_HARM_NUMBER]


def violations(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The attempts in which the run on Kafka reported a violation."""
    return [line for line in lines if line.get("verdict") == "violated"]


def verdicts_table(path: pathlib.Path) -> str:
    """The agreement of each group of scenarios, separately for each verdict of Kafka."""
    lines = verdict_attempts(path)
    groups = {
        "simple; every third is unsafe by construction": range(1, FIRST_HARD_NUMBER),
        "two to four overlapping faults": HARD_NUMBERS,
        "each kind of fault in turn": range(FIRST_KIND_NUMBER, MIXED_NUMBERS.start),
        "the same, not used to correct the model": MIXED_NUMBERS,
    }

    def row(title: str, group: list[dict[str, Any]]) -> str:
        cells = [title]
        for verdicts in (("violated",), ("held",), ("inconclusive", None)):
            part = [line for line in group if line.get("verdict") in verdicts]
            cells.append(f"{seed_share(part)} ({len(part)})")
        return f"| {' | '.join(cells)} |"

    return "\n".join([
        "| Scenarios | Violation on Kafka | Pass on Kafka | Inconclusive, or no result |",
        "|---|---|---|---|",
        *(row(title, [line for line in lines if line["number"] in numbers])
          for title, numbers in groups.items()),
        row("**all**", lines),
    ])


def violations_summary(path: pathlib.Path) -> str:
    """Counts the violations that every seed missed, and those that did not recur on Kafka."""
    first = violations(verdict_attempts(path))
    latest = {line["number"]: line["verdict"] for line in read_lines(path) if "verdict" in line}
    missed = sum("violated" not in line["simulated"] for line in first)
    gone = sum(latest[line["number"]] != "violated" for line in first)
    return textwrap.fill(
        f"All twenty seeds missed {missed} of these violations, and {gone} of the {len(first)} did "
        "not recur in the latest run on Kafka.", 120)


def delays_summary(path: pathlib.Path) -> str:
    """The agreement of delays in the unseen scenarios. It needs a first attempt of each."""
    lines = first_attempts([line for line in read_lines(path) if line["number"] in MIXED_NUMBERS])
    if len(lines) < len(MIXED_NUMBERS):
        return f"Only {len(lines)} of the {len(MIXED_NUMBERS)} scenarios of this figure have run."
    delays = [line["longestDelayNs"] for line in lines if "longestDelayNs" in line]
    close = sum(abs(one["median"] - one["real"]) <= one["real"] / 4 for one in delays)
    return textwrap.fill(
        f"In {close} of the {len(lines)} scenarios that were not used to correct the model, "
        "the median seed's longest delay was within 25 % of Kafka's.", 120)


def seed_share(lines: list[dict[str, Any]]) -> str:
    """The percentage of the twenty seeds of each attempt that had Kafka's verdict."""
    same = sum(line.get("simulated", {}).get(line.get("verdict"), 0) for line in lines)
    return f"{round(100 * same / (20 * len(lines)))} %" if lines else "-"


def kinds_table(path: pathlib.Path) -> str:
    """Counts the first attempt of each hard scenario, and of each one for a kind of fault."""
    by_kind: dict[str, list[dict[str, Any]]] = {kind: [] for kind in OTHER_KINDS + MACHINE_KINDS}
    for line in verdict_attempts(path):
        if line["number"] >= FIRST_HARD_NUMBER:
            generator = generate_with_kind if line["number"] >= FIRST_KIND_NUMBER else generate_hard
            for kind in kinds_in(generator(line["number"])):
                by_kind[kind].append(line)
    rows = ["| Kind of fault | Scenarios | Seeds with Kafka's verdict | Counts agreed too |",
            "|---|---|---|---|"]
    rows += [f"| {kind} | {len(lines)} | {seed_share(lines)} | "
             f"{sum(line['agrees'] for line in lines)} |" for kind, lines in by_kind.items()]
    return "\n".join(rows)


def generated_blocks(path: pathlib.Path) -> dict[str, str]:
    """The text that the pages quote from the generated scenarios, by the name of its marker."""
    harm = [line for line in first_attempts(read_lines(path)) if line["number"] in HARM_NUMBERS]
    return {
        "agreement headline": headline(harm),
        "agreement of findings": harm_table(harm),
        "agreement by verdict": verdicts_table(path),
        "missed violations": violations_summary(path),
        "agreement of delays": delays_summary(path),
        "kinds of faults": kinds_table(path),
    }
