"""kafka-share-groups on a saved run."""
import json
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, main, odradek

SCENARIO = ROOT / "scenarios/share/rules/share-offsets-administered.json"
# Times in the scenario, named after the state of the share group at each.
ACTIVE, REWOUND, CLEARED, DELETED = "10s", "15s", "27s", "43s"


class ShareGroupsToolTest(unittest.TestCase):
    folder: Path

    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        odradek("run", SCENARIO, "--out", directory.name, code=0)
        cls.folder = next(Path(directory.name).glob("*/latest"))

    def tool(self, at, options, code=0, name="kafka-share-groups"):
        done = odradek(name, "--run", self.folder, "--at", at, *options.split(), code=code)
        return done.stderr if code else done.stdout

    def test_only_this_tool_lists_share_groups(self):
        self.assertEqual(self.tool(ACTIVE, "--list"), "workers\n")
        self.assertEqual(self.tool(REWOUND, "--list --state empty"),
                         "GROUP           STATE\nworkers         Empty\n")
        self.assertEqual(self.tool(DELETED, "--list"), "")
        self.assertEqual(self.tool(ACTIVE, "--list", name="kafka-consumer-groups"), "")

    def test_offsets_show_the_stored_start_and_the_lag(self):
        self.assertEqual(self.tool(REWOUND, "--describe --group workers"),
                         "\nGROUP           TOPIC           PARTITION  START-OFFSET  LAG"
                         "\nworkers         jobs            0          6             4\n")
        group, = json.loads(self.tool(ACTIVE, "--describe --all-groups --format json"))["groups"]
        self.assertEqual([(one["startOffset"], one["lag"]) for one in group["offsets"]], [(0, 0)])
        self.assertIn("no offset information", self.tool(CLEARED, "--describe --group workers"))

    def test_members_and_state_have_epochs(self):
        self.assertRegex(self.tool(ACTIVE, "--describe --group workers --members --verbose"),
                         r"first\S* +1 +3 +jobs:0\n")
        self.assertRegex(self.tool(ACTIVE, "--describe --group workers --state --verbose"),
                         r"\(1\) +Stable +3 +3 +1\n")

    def test_only_an_empty_group_can_be_changed(self):
        for options, result, code in (
                ("--reset-offsets --all-topics --to-latest --execute", " 10\n", 1),
                ("--delete-offsets --topic jobs", "Successful", 1),
                ("--delete", "was successful", 0)):
            self.assertIn(result, self.tool(REWOUND, options + " --group workers"))
            self.assertIn("not empty", self.tool(ACTIVE, options + " --group workers", code))

    def test_invalid_arguments_are_errors(self):
        self.assertIn("not found", self.tool(ACTIVE, "--describe --group other", 1))
        for options in ("", "--describe", "--list --members", "--list --state odd",
                        "--reset-offsets --group workers --all-topics"):
            self.tool(ACTIVE, options, 64)


if __name__ == "__main__":
    main()
