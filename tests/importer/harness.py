"""Runs `odradek new` on files that a test writes."""

import json
import os
import re
import sys
import tempfile
import unittest
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import odradek

needs_librdkafka = unittest.skipIf(os.environ.get("ODRADEK_LIBRDKAFKA") == "false",
                                   "this build has no librdkafka")


def parse_scenario(text: str) -> Any:
    return json.loads(re.sub(r'("(?:[^"\\]|\\.)*")|//.*', lambda match: match[1] or "", text))


@dataclass
class Imported:
    """The result of an import. `scenario` and `report` are None if they were not written.

    `scenario` lacks the doubts, because they name files and lines.
    """

    exit_code: int
    scenario: Any
    report: Any
    stdout: str
    stderr: str

    def statuses(self, key: str) -> list[str]:
        """The status of each occurrence of a key, spelled as in the input."""
        return [entry["status"] for entry in self.report["settings"] if entry["key"] == key]

    @property
    def differences(self) -> str:
        """The report's messages on how the scenario differs from the imported cluster."""
        return "\n".join(entry["message"] for entry in self.report["differences"])

    @property
    def assumed(self) -> list[str]:
        return [entry["pointer"] for entry in self.report["assumptions"]]


class ImportTest(unittest.TestCase):
    def run_import(self, files: Mapping[str, str | bytes], *options: str) -> Imported:
        """Imports the files in the given order. Messages name them without a directory."""
        with tempfile.TemporaryDirectory() as folder:
            report = Path(folder, "import-report.out")
            command = ["new", "--import-report", report.name, *options]
            for name, content in files.items():
                path = Path(folder, name)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(content.encode() if isinstance(content, str) else content)
                command += ["--from", name]
            done = odradek(*command, cwd=folder, timeout=300)
            scenario = parse_scenario(done.stdout) if done.stdout else None
            if scenario:
                scenario.pop("doubts", None)
            return Imported(done.returncode, scenario,
                            json.loads(report.read_bytes()) if report.exists() else None,
                            done.stdout, done.stderr)

    def imported(self, files: Mapping[str, str | bytes], *options: str) -> Imported:
        """Like run_import(), and asserts success."""
        result = self.run_import(files, *options)
        self.assertEqual(result.exit_code, 0, result.stderr)
        return result

    def assert_refused(self, files: Mapping[str, str | bytes], *fragments: str) -> None:
        result = self.run_import(files)
        self.assertEqual((result.exit_code, result.stdout), (65, ""), result.stderr)
        for fragment in fragments:
            self.assertIn(fragment, result.stderr)

    def assert_passes(self, result: Imported) -> None:
        """Simulates the imported scenario."""
        odradek("run", "-", input=result.stdout, timeout=600, code=0)

    def assert_only_doubts_prevent_a_pass(self, result: Imported) -> None:
        odradek("run", "-", input=result.stdout, timeout=600, code=2)
        odradek("run", "-", "--set=/doubts=[]", input=result.stdout, timeout=600, code=0)
