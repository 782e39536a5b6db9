#!/usr/bin/env python3
"""Update the counts of bugs and exhibits in README.md and scenarios/found-in-kafka.md.

    claims.py PROGRAM

The sources are the index table of scenarios/found-in-kafka.md and `PROGRAM museum list`.
"""

import json
import re
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "scenarios" / "found-in-kafka.md"
MODES = {"KRaft": "Kafka 4.x", "ZooKeeper": "Kafka 3.9 with ZooKeeper"}


class Bug(NamedTuple):
    exhibit: str
    mode: str
    known_from: str  # Empty: new.
    real_version: str  # Empty: not reproduced on real brokers.


def read_index() -> list[Bug]:
    section = PAGE.read_text(encoding="utf-8").split("\n## Index\n")[1].split("\n## ")[0]
    rows = [line.split("|")[1:5] for line in section.splitlines() if line.startswith("| `")]
    bugs = [Bug(*(cell.strip(" `") for cell in row)) for row in rows]
    for bug in bugs:
        if bug.mode not in MODES:
            raise ValueError(f"{PAGE}: the mode of {bug.exhibit} must be one of {list(MODES)}")
    return bugs


def count_table(bugs: list[Bug]) -> str:
    lines = ["| | new (no report found) | already known |", "|---|---|---|"]
    for mode, title in MODES.items():
        cells = []
        for known in (False, True):
            group = [bug for bug in bugs if bug.mode == mode and bool(bug.known_from) == known]
            real = [bug.real_version for bug in group if bug.real_version]
            versions = [f"{real.count(each)} on {each}" for each in sorted(set(real), reverse=True)]
            cells.append((len(group), ", ".join(versions) or "0"))
        lines.append(f"| **{title}** | **{cells[0][0]}** | **{cells[1][0]}** |")
        lines.append(f"| of these, reproduced on real brokers | {cells[0][1]} | {cells[1][1]} |")
    return "\n\n" + "\n".join(lines) + "\n\n"


def with_block(text: str, name: str, content: str) -> str:
    text, count = re.subn(f"(?s)(?<=<!-- {name} -->).*?(?=<!-- /{name} -->)", content, text)
    if count != 1:
        raise ValueError(f"expected one block <!-- {name} -->, found {count}")
    return text


def current_pages(exhibits: int) -> dict[Path, str]:
    readme = ROOT / "README.md"
    table = count_table(read_index())
    pages = {
        path: with_block(path.read_text(encoding="utf-8"), "bug counts", table)
        for path in (readme, PAGE)
    }
    pages[readme] = with_block(pages[readme], "exhibits", str(exhibits))
    return pages


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    museum = json.loads(subprocess.check_output([sys.argv[1], "museum", "list", "--format=json"]))
    for path, text in current_pages(len(museum["exhibits"])).items():
        path.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
