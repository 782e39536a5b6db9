"""The model marks exactly those switches as proposed fixes that no Kafka release has."""

import json
import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from launcher import ROOT, main, odradek

# This switch is no fix: it shortens the range of producer epochs, so that runs can exhaust it.
TEST_AIDS = {"few_epochs"}


def proposed_fields():
    tables = "".join(path.read_text() for path in (ROOT / "model/base/switches").glob("*.cpp"))
    switches = json.loads(odradek("switches", "--format", "json").stdout)["switches"]
    names = {one["name"] for one in switches if one["values"][0]["source"] == "Kafka"}
    rows = re.findall(r'rule::(\w+),\s*\{\s*\.name = "([^"]+)"', tables)
    return {field for field, name in rows if name in names} - TEST_AIDS


class ProposedFixes(unittest.TestCase):
    def test_each_use_shows_whether_kafka_has_the_rule(self):
        proposed = proposed_fields()
        exempt = {ROOT / name for name in (ROOT / ".ci/not-linted").read_text().split()}
        sources = {*(ROOT / "model").rglob("*.cpp"), *(ROOT / "model").rglob("*.h")} - exempt
        use = re.compile(r"\b(proposed_fix\(\s*)?(?:\w+\.)*switches_?\s*\[rule::(\w+)")
        uses = [(path.name, field, bool(mark))
                for path in sorted(sources) if "switches" in (text := path.read_text())
                for mark, field in use.findall(text)]
        self.assertGreater(sum(is_marked for _, _, is_marked in uses), 40)
        self.assertEqual([(file, field) for file, field, is_marked in uses
                          if is_marked != (field in proposed)], [])


if __name__ == "__main__":
    main()
