"""The name of a property stays text in file names, scenarios, commands, C++ and Markdown."""

import json
import re
import shlex
import subprocess
import tempfile
from pathlib import Path

from harness import ENVIRONMENT, PROGRAM, Case, launcher, main, odradek

NAMES = ["no failover", "No Failover", "no-failover", "no-failover-2", "no/failover", "../../up",
         ".", "-x", "it's \"so\"", "$(touch x) `y`", "<b>x</b>", "[a](http://b.example)",
         "a|b", "a\\|b\\", "two\nlines", "_x_ *y*", "www.b.example", "@all", "größe", "顺序",
         "x)json", "{0}", "long " * 80 + "a", "long " * 80 + "b"]
SAMPLE = launcher.rotating_sample(NAMES, launcher.CASE_STRIDE**2)


def outside_code(markdown: str) -> str:
    """Removes the code, the escaped characters and the program's own tags."""
    markdown = re.sub(r"(?ms)^(```+)$.*?^\1$|^    [^\n]*", "", markdown)
    markdown = re.sub(r"\\.|(`+) .*? \1", "", markdown)
    return re.sub(r"</?(details|summary)( open)?>", "", markdown).replace("<!-- -->", " ")


class Names(Case):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="odradek-test-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, names: list[str], event: str = "LeaderElected", **fields: object) -> None:
        (self.folder / "s.json").write_text(json.dumps({
            "version": 1, "name": "s",
            "run": {"kafka": "4.4", "seed": 1, "duration": "3s", "settle": "3s"},
            "cluster": {"brokers": {"count": 3}},
            "topics": {"orders": {"partitions": 1, "replicationFactor": 3}},
            "workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "1/s",
                                   "config": {"client.id": "shop"}}},
            "expect": {"never": [{"name": name, "when": {"event": event}} for name in names]},
            **fields}))

    def call(self, code: int, *arguments: str) -> str:
        return str(odradek(*arguments, cwd=self.folder, code=code).stdout)

    def shell(self, command: str) -> subprocess.CompletedProcess[str]:
        line = shlex.quote(PROGRAM) + command.removeprefix("odradek")
        return subprocess.run(["bash", "-c", line], cwd=self.folder, env=ENVIRONMENT,
                              capture_output=True, text=True, check=False)

    def assert_only_text(self, markdown: str) -> None:
        self.assertEqual(re.findall(r"<b>|\]\(|_x_|\*y\*|www\.|@all|http://|`",
                                    outside_code(markdown)), [])
        for table in re.findall(r"(?m)(?:^\|.*\n)+", markdown):
            widths = {len(re.findall(r"(?<!\\)\|", row)) for row in table.splitlines()}
            self.assertEqual(len(widths), 1, table)

    def test_a_finding_of_assess_runs(self) -> None:
        # Properties that fail in the same run share its file, so each needs an assessment.
        for name in SAMPLE:
            with self.subTest(name):
                self.write([name])
                text = self.call(1, "assess", "s.json", "--only", "broker-crash", "--seeds", "1",
                                 "--no-remedies", "-v", "--report", "markdown=a.md")
                self.assert_only_text((self.folder / "a.md").read_text())
                commands = set(re.findall(r"repeat: (odradek run .*)", text))
                self.assertTrue(commands, text)
                for command in commands:
                    done = self.shell(command)
                    self.assertEqual(done.returncode, 1, done.stderr)
        self.assertEqual(sorted(path.name for path in self.folder.iterdir()),
                         ["a.md", "odradek-findings", "s.json"])

    def test_a_shrunk_scenario_runs_and_its_test_is_valid_cpp(self) -> None:
        for name in SAMPLE:
            with self.subTest(name):
                self.write([name], "TopicCreated")
                scenario = json.loads(self.call(0, "shrink", "s.json", "--format", "json",
                                                "--doctest", "t.cpp"))["scenario"]
                self.assertRegex(scenario["name"], r"^[a-z0-9][a-z0-9-]{0,230}$")
                source = (self.folder / "t.cpp").read_text()
                self.assertRegex(source, r'(?m)^TEST_CASE\("([^"\\]|\\.)*"\)$')
                literal = re.findall(r'(?s)R"(\w+)\((.*?)\)\1"', source)[-1][1]
                self.assertEqual(json.loads(literal), scenario)
        self.call(0, "shrink", "s.json", "--out", "My Finding_1.json")
        self.call(1, "run", "My Finding_1.json")

    def test_a_printed_command_selects_the_property(self) -> None:
        for name in SAMPLE:
            with self.subTest(name):
                self.write([name], "TopicCreated")
                done = odradek("run", "s.json", cwd=self.folder, code=1)
                commands = re.findall(r"odradek explain .*", done.stdout + done.stderr)
                self.assertTrue(commands, done.stdout)
                for command in commands:
                    done = self.shell(command)
                    self.assertIn(done.returncode, (0, 1), done.stderr)

    def test_the_markdown_of_a_sweep_and_of_risk_has_only_text(self) -> None:
        variants = {"/workloads/shop/config/client.id": ["_x_", "www.b.example", "a|b"]}
        self.write(NAMES, "TopicCreated", sweep=variants)
        self.assert_only_text(self.call(1, "sweep", "s.json", "--keep-going", "--format=markdown"))
        self.assert_only_text(self.call(0, "risk", "s.json", "--seeds=1", "--format=markdown",
                                        "--set=/run/duration=6s"))


if __name__ == "__main__":
    main()
