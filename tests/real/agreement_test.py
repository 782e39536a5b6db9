"""Tests the agreement suite with a fake program in place of real Kafka."""

import contextlib
import importlib.util
import io
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import unittest.mock

import generated
from agreement_record import (
    HARM_NUMBERS,
    MIXED_NUMBERS,
    delays_summary,
    generated_blocks,
    kinds_table,
    read_lines,
    verdicts_table,
    violations_summary,
)
from selection import branches_of, select

HERE = pathlib.Path(__file__).resolve().parent
STUB = """#!/bin/sh
[ "$1" != --version ] || exec cat "$(dirname "$0")/version"
echo "$*" >>"$(dirname "$0")/calls"
cat "$(dirname "$0")/report.json"
"""


def load():
    spec = importlib.util.spec_from_file_location("agreement", HERE / "agreement.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def figure(name, real, outside):
    return {"about": "shop", "name": name, "unit": "ns", "simulated": 2_000_000_000, "seeds": 100,
            "lowest": 1_000_000_000, "highest": 3_000_000_000, "real": real, "outside": outside}


class Agreement(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.agreement = load()
        self.agreement.RESULTS = self.folder / "results"
        self.agreement.RECORD = self.folder / "attempts.ndjson"
        (self.folder / "version").write_text("odradek 0.1.0 (aaaaaaaa)")
        self.program = self.folder / "odradek"
        self.program.write_text(STUB)
        self.program.chmod(0o755)
        self.report("held", figure("latency max", 2_500_000_000, False))

    def report(self, outcome, *figures, simulated="held"):
        report = {"seeds": {simulated: 100}, "real": {"outcome": outcome}, "figures": list(figures)}
        report["match"] = {"seeds": 100 * (outcome == simulated), "differences": []}
        (self.folder / "report.json").write_text(json.dumps(report))

    def run_suite(self, *arguments):
        said = io.StringIO()
        with contextlib.redirect_stdout(said):
            code = self.agreement.main(["--program", str(self.program), *arguments])
        return code, said.getvalue()

    def calls(self):
        with contextlib.suppress(FileNotFoundError):
            return (self.folder / "calls").read_text().splitlines()
        return []

    def test_a_scenario_passes_if_some_seed_comes_to_the_real_verdict(self):
        code, said = self.run_suite("leader-crash", "--release", "4.4.0")
        self.assertEqual((code, said.splitlines()[-1]), (0, "1 passed, 0 failed"))
        self.report("violated")
        code, said = self.run_suite("leader-crash", "--release", "4.4.0", "--again")
        self.assertEqual((code, said.splitlines()[-1]), (1, "0 passed, 1 failed"))

    def test_what_was_run_is_not_run_again(self):
        self.run_suite("leader-crash", "--release", "4.4.0")
        self.run_suite("leader-crash")
        self.assertEqual([line.split("--real ")[1].split()[0] for line in self.calls()],
                         ["4.4.0", "4.1.2"])

    def test_a_verdict_of_another_build_does_not_pass_this_one(self):
        self.run_suite("leader-crash")
        (self.folder / "version").write_text("odradek 0.1.0 (bbbbbbbb)")
        self.report("violated")
        self.assertEqual(self.run_suite("leader-crash")[0], 1)

    def test_every_error_fails_without_a_retry(self):
        for script in (STUB + "exit 70", STUB + "exit 69", STUB + "echo garbage",
                       "#!/bin/sh\nexit 70", "#!/bin/sh\nexit 0"):
            self.program.write_text(script)
            code, said = self.run_suite("--short", "--retry")
            self.assertEqual(code, 1, script)
            self.assertNotIn("RETRY", said)
        self.assertFalse(self.agreement.RECORD.exists())

    def recorded(self):
        return [one.verdict for one in self.agreement.Record(self.agreement.RECORD).attempts]

    def test_a_retry_is_printed_and_both_attempts_are_recorded(self):
        self.report("violated")
        self.program.write_text(STUB + 'sed -i s/violated/held/ "$(dirname "$0")/report.json"')
        code, said = self.run_suite("leader-crash", "--release", "4.4.0", "--retry")
        self.assertEqual(code, 0)
        self.assertIn("RETRY leader-crash  on 4.4.0  violated", said)
        self.assertEqual(self.recorded(), ["violated", "held"])

    def pages(self, page):
        self.agreement.SCENARIOS = {"leader-crash": "scenarios/replication/leader-crash.json"}
        self.agreement.PAGES = [page]
        said = io.StringIO()
        with contextlib.redirect_stderr(said):
            return self.run_suite("--pages")[0], said.getvalue()

    def test_the_table_says_what_differs_and_how_far_times_are_apart(self):
        page = self.folder / "page.md"
        page.write_text("a\n<!-- agreement -->\nold\n<!-- end -->\nb\n")
        self.run_suite("leader-crash", "--release", "4.1.2")
        self.report("violated", figure("latency p99", 4_000_000_000, True),
                    figure("latency max", 5_500_000_000, True))
        self.run_suite("leader-crash", "--release", "4.4.0")
        self.assertEqual(self.pages(page), (0, ""))
        text = page.read_text()
        self.assertIn("[leader-crash](../../scenarios/replication/leader-crash.json) | "
                      "**violated** | passed |  | shop: latency | 2.5 s |", text)
        self.assertNotIn("old", text)

    def test_the_figure_needs_all_twenty_and_counts_the_seeds_of_first_complete_attempts(self):
        record, (first, second, *others) = self.folder / "generated.ndjson", MIXED_NUMBERS
        same = {"verdict": "held", "simulated": {"held": 20}, "agrees": True,
                "longestDelayNs": {"real": 100, "median": 125}}
        for number in [*others, 5001]:
            generated.append(record, same | {"number": number})
        generated.append(record, same | {"number": second, "agrees": False,
                                         "simulated": {"held": 8, "violated": 12},
                                         "longestDelayNs": {"real": 100, "median": 74}})
        failed = {"number": first, "agrees": False}
        generated.append(record, failed | {"differences": ["interrupted"]})
        self.assertIn("Only 19", delays_summary(record))
        generated.append(record, failed)
        generated.append(record, failed | same)
        self.assertEqual(re.findall(r"\d+", delays_summary(record)), ["18", "20", "25"])
        self.assertIn("correct the model | - (0) | 97 % (19) | 0 % (1) |", verdicts_table(record))

    def test_the_violations_count_only_first_attempts(self):
        record = self.folder / "generated.ndjson"
        generated.append(record, {"number": 1001, "differences": ["interrupted"]})
        for number, verdict, simulated in (
            (1, "held", {"held": 20}),
            (3, "violated", {"violated": 20}),
            (1001, "violated", {"violated": 10, "inconclusive": 10}),
            (1002, "violated", {"held": 20}),
            (1002, "held", {"held": 20}),
            (5001, "violated", {"held": 20}),
            (5001, "violated", {"violated": 20}),
            (HARM_NUMBERS[0], "violated", {"violated": 20}),
        ):
            generated.append(record, {"number": number, "verdict": verdict, "simulated": simulated})
        self.assertEqual(re.findall(r"\d+", violations_summary(record)), ["2", "1", "4"])
        self.assertIn("| **all** | 38 % (4) | 100 % (1) | - (0) |", verdicts_table(record))

    def test_the_findings_of_each_side_count_in_first_attempts(self):
        record = self.folder / "generated.ndjson"
        for number, findings in (
            (7001, [("confirmed", 11), ("confirmed", 10), ("notConfirmed", 10)]),
            (7002, [("onlyOnKafka", 0), ("notConfirmed", 20), ("notCompared", 20)]),
            (7002, [("confirmed", 20)]),
            (7003, [("confirmed", 20)]),
            (6001, [("confirmed", 20)]),
        ):
            generated.append(record, {"number": number, "agrees": True, "findings": [
                {"result": result, "seeds": seeds} for result, seeds in findings]})
        generated.append(record, {"number": 7005, "agrees": False})
        blocks = generated_blocks(record)
        self.assertEqual(re.findall(r"\d+", blocks["agreement headline"]),
                         ["4", "75", "3", "4", "67", "2", "3"])
        self.assertEqual([re.findall(r"\d+", row)
                          for row in blocks["agreement of findings"].splitlines()[2:]],
                         [["75", "3", "4", "0", "0", "1"], ["50", "2", "4", "0", "0", "1"],
                          ["67", "2", "3", "0", "0", "1"], ["1", "1"], ["1", "1"]])

    def test_the_pages_quote_each_figure_of_the_record_once(self):
        pages = "".join(page.read_text() for page in self.agreement.PAGES)
        for name, text in generated_blocks(self.agreement.GENERATED_RECORD).items():
            self.assertEqual(re.findall(f"(?s)<!-- {name} -->\n(.*?)\n<!-- end -->", pages), [text],
                             "run tools/test real --pages")

    def test_the_table_of_kinds_counts_a_scenario_for_each_of_its_faults(self):
        record = self.folder / "generated.ndjson"
        generated.append(record, {"number": 5013, "verdict": "held", "agrees": True,
                                  "simulated": {"held": 5, "violated": 15}})
        self.assertEqual([row for row in kinds_table(record).splitlines() if "%" in row],
                         ["| power-loss | 1 | 25 % | 1 |", "| disk-fail | 1 | 25 % | 1 |"])

    def test_a_page_keeps_its_table_until_every_scenario_was_run(self):
        page = self.folder / "page.md"
        page.write_text("<!-- agreement -->\nold\n<!-- end -->\n")
        code, said = self.pages(page)
        self.assertEqual(code, 1)
        self.assertIn("run: tools/test real leader-crash", said)
        self.assertIn("old", page.read_text())

    def test_an_interrupted_suite_ends_its_runs_and_keeps_what_was_done(self):
        self.run_suite("leader-crash", "--release", "4.4.0")
        self.program.write_text("""#!/usr/bin/env python3
import pathlib, signal, sys, time
def end(*_):
    pathlib.Path(__file__).with_name("ended").touch()
    sys.exit(130)
if "--version" in sys.argv:
    print("aaaaaaaa")
    sys.exit()
signal.signal(signal.SIGINT, end)
pathlib.Path(__file__).with_name("begun").touch()
time.sleep(60)
""")
        code = (f"import sys; sys.path.insert(0, {str(HERE)!r}); import agreement, pathlib; "
                f"agreement.RESULTS = pathlib.Path({str(self.agreement.RESULTS)!r}); "
                f"agreement.RECORD = pathlib.Path({str(self.agreement.RECORD)!r}); "
                "sys.exit(agreement.main(sys.argv[1:]))")
        with subprocess.Popen([sys.executable, "-c", code, "--program", self.program, "--at-once",
                               "1", "leader-crash", "first-failure"], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, text=True) as suite:
            while not (self.folder / "begun").exists() and suite.poll() is None:
                time.sleep(0.01)
            suite.send_signal(signal.SIGINT)
            said, told = suite.communicate(timeout=50)
        self.assertEqual(suite.returncode, 130, told)
        self.assertIn("interrupted; repeat the command to resume", told)
        self.assertIn("leader-crash  on 4.4.0  held", said)
        self.assertTrue((self.folder / "ended").exists())
        self.assertEqual(self.recorded(), ["held", None])

    def run_generated(self, *arguments):
        record = self.folder / "generated.ndjson"
        with (contextlib.redirect_stdout(io.StringIO()),
              unittest.mock.patch.object(generated, "RESULTS", self.folder)):
            code = generated.main(["--program", str(self.program), "--at-once", "1", *arguments],
                                  record)
        return code, [line["number"] for line in read_lines(record)]

    def test_a_selection_resumes_with_another_build_and_records_interruptions(self):
        pool = ("1001..1006", "--select", "3")
        _, (first,) = self.run_generated(*pool, "--first", "1")
        (self.folder / "version").write_text("odradek 0.1.0 (bbbbbbbb)")
        self.program.write_text(STUB + "exit 130")
        code, (_, second) = self.run_generated(*pool, "--first", "2")
        self.assertEqual(code, 1)
        self.program.write_text(STUB)
        code, numbers = self.run_generated(*pool)
        self.assertEqual((code, numbers[:-1]), (0, [first, second, second]))
        self.assertEqual(sum("--story" in call for call in self.calls()), 6)

    def test_a_selection_prefers_rare_branches_and_draws_a_third_regardless(self):
        pool = {number: {"a", "b", "c"} for number in range(1, 30)}
        drawn = select(pool, 3)[2]
        pool |= {20: {"x", "y", "z"}, 21: {"x", "y", "z"}, 22: {"w"}}
        self.assertEqual(select(pool, 3), [(20, "rare"), (22, "rare"), drawn])
        story = "  -> orders-0: ISR [1, 2] after 3.5 s\n  -> invoices-1: ISR [3] after 20 ms\n"
        self.assertEqual(len(branches_of(story)), 1)

    def test_every_scenario_exists(self):
        for path in self.agreement.SCENARIOS.values():
            self.assertTrue(os.path.exists(self.agreement.ROOT / path), path)


if __name__ == "__main__":
    unittest.main()
