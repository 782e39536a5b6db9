"""The behaviour that programs must see in both real and virtual time."""

import json
import os
import re
from pathlib import Path
from unittest import mock

from harness import ProgramTest, fixture


def scenario(*timeline, duration="60s"):
    return {
        "version": 1,
        "name": "runner",
        "run": {"kafka": "4.4", "duration": duration},
        "cluster": {"brokers": {"count": 3}},
        "workloads": {"app": {"type": "program"}},
        "timeline": list(timeline),
    }


def at_request(action, **fields):
    when = {"event": "ResponseSent", "where": {"api": "ListGroups"}}
    return {"when": when, "do": action, "target": "programs", **fields}


class DriverCases(ProgramTest):
    mode: tuple[str, ...] = ()

    def run_snippet(self, code, *options, steps=(), arguments=(), exit_code=0):
        command = fixture("snippet", code, *arguments)
        actual, document, stderr = self.run_test(
            scenario(*steps), "--seed", 7, *self.mode, *options, command=command
        )
        self.assertEqual(actual, exit_code, (document, stderr))
        self.result = document["results"][0]
        self.folder = Path(self.result["folder"])

    def logged(self, source="stdout", instance=0):
        text = (self.folder / f"programs/app-{instance}.log").read_text(encoding="utf-8")
        return re.findall(rf"^\d+\.\d{{6}} s {source}: (.*)$", text, re.MULTILINE)

    def assert_replays(self, exit_code=0):
        replay = self.odradek("replay", self.folder, "--format", "json")
        self.assertEqual(replay.returncode, exit_code, replay)
        self.assertIn(self.result["digest"], replay.stdout)

    def test_instances_get_their_environment_and_arguments(self):
        with mock.patch.dict(os.environ, UNRELATED="1"):
            self.run_snippet(
                "import json; print(json.dumps([dict(os.environ), sys.argv[2:]]))",
                *("--instances", 2, "--env", "STORE={data}/db", "--env", "JAVA_TOOL_OPTIONS=-Da=b"),
                arguments=["{bootstrap}", "n{instance}", "${data}{other}"],
            )
        first, _ = json.loads(self.logged()[0])
        second, arguments = json.loads(self.logged(instance=1)[0])
        self.assertEqual(arguments, [second["KAFKA_BOOTSTRAP_SERVERS"], "n1", "${data}{other}"])
        self.assertEqual((second["ODRADEK_INSTANCE"], second["ODRADEK_SEED"]), ("1", "7"))
        self.assertEqual(second["STORE"], first["ODRADEK_DATA"] + "/db")
        self.assertNotEqual(first["TMPDIR"], second["TMPDIR"])
        self.assertRegex(first["JAVA_TOOL_OPTIONS"], r"^-Djava.io.tmpdir=.*app-0.* -Da=b$")
        self.assertEqual("UNRELATED" in first, "--real-time" in self.mode)

    def test_long_binary_and_unterminated_lines_are_logged_and_replayed(self):
        self.run_snippet(
            r"os.write(1, b'a'); os.write(2, b'warning\n'); os.write(1, b'b\r\n\n\xff\x1b\n');"
            r"[os.write(1, b'x' * 1000) for _ in range(70)]; os.write(1, b'\nlast')"
        )
        self.assertEqual(
            self.logged(), ["ab", "", "\ufffd\\u001b", "x" * 65536, "x" * 4464, "last"]
        )
        self.assertEqual(self.logged("stderr"), ["warning"])
        self.assert_replays()

    def test_a_kill_at_a_request_precedes_the_response_and_keeps_temporary_files(self):
        self.run_snippet(
            "os.chdir(os.environ['TMPDIR']);"
            "print(os.environ['ODRADEK_INCARNATION'], os.listdir()); open('state', 'w').close();"
            "kafka.call('ListGroups', 0); print('response')",
            steps=[at_request("kill-client", **{"for": "100ms"})],
        )
        self.assertEqual(self.logged(), ["0 []", "1 ['state']", "response"])
        self.assert_replays()

    def test_a_paused_program_resumes(self):
        self.run_snippet(
            "kafka.call('ListGroups', 0); print('response')",
            steps=[at_request("pause", **{"for": "200ms"})],
        )
        self.assertEqual(
            self.logged(r"\w+"),
            ["starting", "pausing", "resuming", "response", "exited with code 0"],
        )

    def test_pipelined_requests_beyond_the_window_all_get_responses(self):
        self.run_snippet(
            "[kafka.send('ListGroups', 0) for _ in range(100)];"
            "print(len([kafka.receive() for _ in range(100)]))"
        )
        self.assertEqual(self.logged(), ["100"])

    def test_the_check_reads_the_data_and_the_logs(self):
        self.run_snippet(
            "os.chdir(os.environ['ODRADEK_DATA']); os.mkdir('db'); print('billed 1');"
            "print('total 995', file=open('db/sum', 'w'), flush=True)",
            "--check",
            'cat "$ODRADEK_DATA/db/sum"; grep -c billed "$ODRADEK_LOGS/app-0.log"; exit 3',
            exit_code=1,
        )
        self.assertEqual([each["name"] for each in self.result["violations"]], ["check-failed"])
        self.assertEqual((self.folder / "programs/check.log").read_text(), "total 995\n1\n")
        self.assertEqual((self.folder / "programs/data/db/sum").read_text(), "total 995\n")
        self.assert_replays(exit_code=1)

    def test_a_missing_program_is_named(self):
        code, document, _ = self.run_test(scenario(), *self.mode, command=["no-such-program"])
        self.assertEqual(code, 74)
        self.assertIn("not found in PATH", document["errors"][0]["message"])
        self.assertIn("no-such-program", str(document["errors"][0]))
