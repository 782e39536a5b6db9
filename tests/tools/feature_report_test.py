"""The HTML report shows the same results of the optional features as the JSON output."""

import json
import pathlib
import re
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from launcher import first_run, main


def run(scenario):
    with tempfile.TemporaryDirectory() as folder:
        page = pathlib.Path(folder) / "report.html"
        result = first_run(scenario, "--seed", "1", "--report", f"html={page}", code=0)
        data = re.search(r'<script type="application/json" id="report">(.*?)</script>',
                         page.read_text(), re.DOTALL)[1]
    return result, json.loads(data)["runs"][0]


class Report(unittest.TestCase):
    def test_each_feature_has_its_section_and_chart(self):
        for scenario, key, chart in (("tiered-steady-state", "tieredStorage", "tiers"),
                                     ("share-work-queue", "shareGroups", "lag"),
                                     ("drain-a-disk", "logDirectories", "fullest disk")):
            with self.subTest(scenario):
                result, report = run(scenario)
                [section] = report["sections"]
                self.assertEqual(section["summary"], result[key].pop("summary"))
                first_table = next(iter(result[key].values()))
                self.assertEqual(len(section["tables"][0]["rows"]), len(first_table))
                [series] = [one["series"] for one in report["charts"] if one["name"] == chart]
                self.assertTrue(any(series[0]["values"]))

    def test_other_scenarios_have_no_sections(self):
        self.assertNotIn("sections", run("purge-a-topic")[1])


if __name__ == "__main__":
    main()
