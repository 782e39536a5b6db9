"""Chooses the tests that tools/test runs, and prints their names or their Ninja targets.

    select_tests.py names|targets BUILD SELECTOR...

A selector is a Meson suite, `all`, `slow`, or a path from the repository's root that starts with ./
"""

import json
import os
import re
import sys
from pathlib import Path
from typing import Any

# The tests of the source folders whose name does not say which they are.
TESTS_OF = {
    "README.md": ["library/clients", "links", "readme"],
    "model": ["model/cluster"],
    "model/analysis/explain": ["model/analysis", "tools/explain"],
    "model/analysis/guided": ["model/analysis", "tools/guided_sweep"],
    "model/analysis/history": ["model/check", "tools/check"],
    "model/analysis/shrink": ["model/analysis", "tools/shrink"],
    "model/base/assignors": ["model/kafka/coordinator"],
    "model/base/catalog": ["model/check"],
    "model/causes": ["tools/causes", "verdicts/accepted_causes", "verdicts/setting_causes",
                     "verdicts/accounts", "verdicts/changed_settings", "verdicts/exhibit_causes"],
    "model/kafka/group": ["model/kafka/coordinator"],
    "model/kafka/metadata": ["model/kafka/controller"],
    "model/kafka/server": ["model/kafka/broker", "model/kafka/zk"],
    "model/kafka/tiered": ["scenarios/tiered"],
    "model/kafka/broker/tiered": ["scenarios/tiered"],
    "model/kafka/transaction": ["model/kafka/coordinator"],
    "model/serving": ["model/serving", "serve"],
    "model/serving/application": ["programs"],
    "model/serving/formats": ["programs/schemas", "programs/schema_fuzz"],
    "model/serving/error_paths": ["programs"],
    "model/serving/programs": ["programs"],
    "model/serving/schemas": ["programs/schemas", "programs/schema_fuzz", "serve/registry"],
    "sim/backends": ["durability", "tools/storage_plugin"],
    "tools/assess/findings": ["tools/assess", "tools/explore"],
    "tools/assess/explore": ["tools/explore"],
    "tools/cli": ["tools/cli", "tools/summary"],
    "tools/cli/commands/ctl": ["serve/control"],
    "tools/cli/commands/kafka": ["tools/kafka_tools"],
    "tools/cli/commands/storage": ["durability", "tools/storage_plugin"],
    "tools/cli/commands/test": ["programs"],
    "tools/cli/report/campaign": ["tools/sweep"],
    "tools/cli/report/explanation": ["tools/explain"],
    "tools/cli/runner/campaign": ["tools/campaign", "tools/sweep"],
    "tools/cli/runner/execution": ["tools/cli", "tools/folder", "tools/sweep"],
    "tools/cli/runner/shrinking": ["tools/shrink"],
    "tools/cli/runner/trials": ["tools/risk", "tools/tune"],
    "tools/import": ["importer"],
    "tools/library": ["tools/installed_library"],
    "tools/manual": ["links", "manual", "readme"],
    "tests/bad": ["model/scenario"],
    "tests/good": ["model/scenario"],
}


def tests_of_path(path: Path, names: list[str]) -> list[str]:
    """Returns the tests of the path, or else those of its nearest parent that has tests."""
    for place in [path, *path.parents][:-1]:
        mirror = re.sub(r"^tests/|_test\.(py|cpp)$", "", str(place))
        groups = [mirror, *TESTS_OF.get(str(place), [])]
        if place.parts[0] == "tools" and len(place.parts) > 1:
            groups += [place.name, f"tools/{place.name}"]
        elif place != path and place.parts[0] == "model" and mirror not in names:
            groups.remove(mirror)  # The tests below a parent belong to its other children.
        if found := [name for name in names if any(map(Path(name).is_relative_to, groups))]:
            return found
    return []


def selected(selector: str, tests: dict[str, Any]) -> list[str]:
    if selector.startswith("./"):
        return tests_of_path(Path(selector), list(tests))
    if selector == "slow":
        return [name for name, test in tests.items()
                if not {"odradek:quick", "odradek:sweeps"}.intersection(test["suite"])]
    return [name for name, test in tests.items()
            if selector == "all" or f"odradek:{selector}" in test["suite"]]


def main(output: str, build: str, *selectors: str) -> None:
    info = Path(build, "meson-info")
    tests = {test["name"]: test for test in json.loads((info / "intro-tests.json").read_bytes())}
    names: set[str] = set()
    for selector in selectors:
        found = selected(selector, tests)
        if not found:
            sys.exit(f"odradek: no test belongs to {selector}; name a file or folder in tests/")
        names.update(found)
    if output == "names":
        print(*(name for name in tests if name in names))  # In the order of their priority.
        return
    needed = {target for name in names for target in tests[name]["depends"]}
    targets = json.loads((info / "intro-targets.json").read_bytes())
    print(*(os.path.relpath(target["filename"][0], Path(build).resolve())
            for target in targets if target["id"] in needed))


if __name__ == "__main__":
    main(*sys.argv[1:])
