"""Sums up meson's test logs: a line for each skip, then `N passed, N failed`.

Cases of doctest and unittest are counted singly. A missing log counts as one failure: its
configuration did not build. So does a program that ended badly without a failed case (a crash, a
sanitizer, a timeout) and, if CI is set, each skip that .ci/allowed-skips does not declare.
"""

import json
import os
import pathlib
import re
import sys
from typing import Any

ALLOWED_SKIPS = pathlib.Path(__file__).resolve().parents[2] / ".ci" / "allowed-skips"
COLOUR = re.compile(r"\x1b\[[0-9;]*m")
DOCTEST = re.compile(r"\[doctest\] test cases:.*?(\d+) passed \|\s*(\d+) failed \|\s*(\d+) skipped")
UNITTEST = re.compile(r"^Ran (\d+) tests? in .*\n\n(?:OK|FAILED)(.*)", re.MULTILINE)
# unittest names its skipped cases only with verbosity=2.
SKIPPED_CASE = re.compile(r"^(\w+) \(.* \.\.\. skipped .(.*).$", re.MULTILINE)


def case_counts(output: str) -> tuple[int, int, int] | None:
    """(passed, failed, skipped), if the output ends a run of doctest or unittest."""
    if runs := UNITTEST.findall(output):
        ran, details = runs[-1]
        counts = {name: int(number) for name, number in re.findall(r"(\w[\w ]*)=(\d+)", details)}
        failed = counts.get("failures", 0) + counts.get("errors", 0)
        skipped = counts.get("skipped", 0)
        return max(0, int(ran) - failed - skipped), failed, skipped
    cases = DOCTEST.search(output)
    return (int(cases[1]), int(cases[2]), int(cases[3])) if cases else None


def count(test: dict[str, Any]) -> tuple[int, int, list[tuple[str, str]]]:
    """(passed, failed, skips) of one line of meson's log. A skip is a name and a reason."""
    # Meson puts the suite first: "odradek:cli / lint", or in newer versions "cli - odradek:lint".
    name = re.split(" / |:", test["name"])[-1]
    output = COLOUR.sub("", f"{test.get('stdout', '')}\n{test.get('stderr', '')}")
    if test["result"] == "SKIP":
        return 0, 0, [(name, "the whole program")]
    good = test["result"] in ("OK", "EXPECTEDFAIL")
    passed, failed, skipped = case_counts(output) or (int(good), 0, 0)
    skips = [(f"{name}: {case}", reason) for case, reason in SKIPPED_CASE.findall(output)]
    if skipped > len(skips):
        skips.append((f"{name}: {skipped - len(skips)} unnamed", "cases skipped or filtered out"))
    return passed, failed if good or failed else 1, skips


def main(logs: list[str]) -> int:
    allowed = ALLOWED_SKIPS.read_text(encoding="utf-8").splitlines()
    passed = failed = 0
    for log in logs:
        try:
            with open(log, encoding="utf-8") as lines:
                counts = [count(json.loads(line)) for line in lines]
        except FileNotFoundError:
            failed += 1
            continue
        for more_passed, more_failed, skips in counts:
            passed += more_passed
            failed += more_failed
            for name, reason in skips:
                print(f"SKIP  {name}  ({reason})")
                if os.environ.get("CI") and name not in allowed:
                    print(f"FAIL  {name}  is not declared in .ci/allowed-skips")
                    failed += 1
    print(f"{passed} passed, {failed} failed")
    return 0 if passed and not failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
