"""Tests recordings, and the analysis and Kafka tools on the run folder of a served run."""
import json
import re
import shutil
import struct
import tempfile
import time
import unittest
from contextlib import closing
from pathlib import Path

from conformance.probe import eventually
from server import Server, odradek
from wire_client import Connection, crc32c, record_batch

SCENARIO = {
    "version": 1, "name": "recorded", "run": {"kafka": "4.4", "seed": 1, "settle": "20s"},
    "cluster": {"controllers": {"mode": "kraft", "count": 1}, "brokers": {"count": 3},
                "config": {"broker.session.timeout.ms": 600, "broker.heartbeat.interval.ms": 100}},
    "topics": {"orders": {"partitions": 1, "replicationFactor": 3}},
}
CRASH = '{"do": "crash", "target": "broker:1"}'
OPEN, FRAME, STEPS, SETTLE, ABANDONED = 0, 1, 3, 4, 255
HEADER_BYTES = 29
SECOND = 10**9


def entry(code, time_ns, payload=b"", connection=0):
    """Encodes an entry of inputs.bin as the manual describes it, without the program's writer."""
    header = struct.pack(">BqQII", code, time_ns, connection, len(payload), crc32c(payload))
    return header + struct.pack(">I", crc32c(header)) + payload


def produce(server, brokers, values, acks):
    """Tries the brokers until one acknowledges the records, and returns its ID."""
    def accepts(broker):
        with closing(Connection(server.brokers[broker], "shop</script>")) as connection:
            response = connection.call("Produce", 9, acks=acks, timeout_ms=30000, topic_data=[{
                "name": "orders", "partition_data": [{"records": record_batch(values)}]}])
        return response["responses"][0]["partition_responses"][0]["error_code"] == 0

    return eventually(lambda: next(filter(accepts, brokers), None))


def first_run(result):
    return result["variants"][0]["runs"][0]


class ServedRunTest(unittest.TestCase):
    """In the served run, an acks=1 producer loses offsets 1 and 2 in a leader crash."""

    folder: Path
    digest: str
    started_ms: float

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory())) / "run"
        cls.started_ms = time.time() * 1000
        with Server(SCENARIO) as server:
            leader = produce(server, server.brokers, [{"key": b"k1", "value": b"kept"}], -1)
            followers = [broker for broker in server.brokers if broker != leader]
            server.step("drop-response", details={"api": "ApiVersions"})
            with closing(Connection(server.brokers[leader])) as connection:
                connection.send("ApiVersions", 0)
                cls().assertRaises(ConnectionError, connection.receive)
            server.step("partition",
                        between=[f"broker:{leader}", [f"broker:{one}" for one in followers]])
            produce(server, [leader], [b"lost-1", b"lost-2"], 1)
            server.step("crash", f"broker:{leader}")
            produce(server, followers, [b"later"], -1)
            code, result = server.stop()
            assert code == 1, result
            cls.digest = first_run(result)["digest"]
            shutil.copytree(server.run_folder(), cls.folder)

    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.copy = shutil.copytree(self.folder, self.directory / "run")
        self.inputs = (self.folder / "inputs.bin").read_bytes()

    def expect(self, code, *arguments, stdin=""):
        done = odradek(*arguments, input=stdin)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def replay_inputs(self, code, inputs):
        (self.copy / "inputs.bin").write_bytes(inputs)
        return self.expect(code, "replay", self.copy)

    def test_replay_has_the_recorded_digest(self):
        result = json.loads(self.expect(1, "replay", self.folder, "--format", "json").stdout)
        self.assertTrue(result["sameAsSaved"])
        self.assertEqual(first_run(result)["digest"], self.digest)

    def test_replay_detects_other_inputs(self):
        done = self.replay_inputs(3, entry(STEPS, SECOND, CRASH.encode()) + entry(SETTLE, SECOND))
        self.assertIn("differs from the saved run", done.stderr)

    def test_replay_of_a_run_that_ended_by_its_duration(self):
        with Server(SCENARIO, "--set", "/run/duration=3s") as server:
            produce(server, server.brokers, [b"kept"], -1)
            server.process.communicate(timeout=60)
            self.assertIn("SAME", self.expect(0, "replay", server.run_folder()).stdout)

    def test_explain_gives_the_causal_chain_without_claiming_necessity(self):
        arguments = ["explain", self.folder, "--violation", "lost-write"]
        explained = json.loads(self.expect(0, *arguments, "--format", "json").stdout)
        self.assertRegex(json.dumps(explained["steps"]), "is partitioned.*crashes.*truncat")
        self.assertFalse(any(step["inevitable"] or step["turn"] for step in explained["steps"]))
        self.assertEqual(explained["complaints"][explained["explained"]]["cause"]["kind"], "design")
        self.assertEqual(explained["repeat"], f"odradek replay {self.folder}")
        self.assertIn("recorded clients cannot react", self.expect(0, *arguments).stdout)

    def test_explain_traces_a_record_by_offset_and_by_name(self):
        text = self.expect(0, "explain", self.folder, "--record", "orders-0@2").stdout
        self.assertIn("no longer on any replica", text)
        name = text.splitlines()[2]
        self.assertIn(name.rsplit("#", 1)[0] + ": sends it", text)
        self.assertEqual(self.expect(0, "explain", self.folder, "--record", name).stdout, text)

    def test_reports_cover_the_time_that_was_served(self):
        files = {kind: self.directory / kind for kind in ("html", "perfetto", "shiviz")}
        self.expect(0, "explain", self.folder,
                    *(f"--report={kind}={path}" for kind, path in files.items()))
        for path in files.values():
            self.assertIn(b"broker-1", path.read_bytes())
        data = re.findall(r'id="report">(.*?)</script>', files["html"].read_text(), re.S)[0]
        run = json.loads(data)["runs"][0]
        self.assertEqual(run["digest"], self.digest)
        self.assertEqual(run["end"] - run["settling"], 20_000_000)
        self.assertEqual(max(fault["to"] for fault in run["faults"]), run["settling"])
        self.assertIn("drop 1 ApiVersions response", run["faults"][0]["what"])
        self.assertIn("external", [process["kind"] for process in run["processes"]])
        written = next(chart for chart in run["charts"] if chart["name"] == "written")
        self.assertTrue(any(written["series"][0]["values"]))

    def test_debug_goes_back_and_forward(self):
        commands = "run 1h\nrun 1ms\nrun 15s\nshow clients\nrun 1h\n"
        text = self.expect(0, "debug", self.folder, stdin=commands).stdout
        first, second = re.findall("the run ended at .*: violated", text)
        self.assertEqual(first, second)

    def test_diff_compares_recordings(self):
        self.assertIn(self.digest, self.expect(0, "diff", self.folder, self.copy).stdout)
        (self.copy / "inputs.bin").write_bytes(entry(SETTLE, 5 * SECOND))
        self.assertIn("first event that differs",
                      self.expect(1, "diff", self.folder, self.copy).stdout)

    def test_kafka_tools_see_the_records_and_the_date(self):
        def output(*arguments):
            return self.expect(0, *arguments, "--run", self.folder).stdout

        self.assertIn("orders:0:2", output("kafka-get-offsets", "--topic", "orders"))
        self.assertIn("orders-0", output("kafka-log-dirs", "--describe"))
        self.assertIn("key: k1 payload: kept",
                      output("kafka-dump-log", "--print-data-log", "--files",
                             f"broker-1/orders-0/{0:020}.log"))
        quorum = output("kafka-metadata-quorum", "describe", "--replication")
        self.assertGreater(int(re.findall(r"\b\d{13}\b", quorum)[0]), self.started_ms)

    def test_changes_are_refused(self):
        for command in (["shrink"], ["replay", "--then", CRASH], ["replay", "--seed", "2"],
                        ["replay", "--set", "/run/settle=9s"], ["explain", "--likelihood", "2"],
                        ["diff", "--set-left", "/run/settle=9s"], ["debug"],
                        ["kafka-leader-election", "--election-type", "preferred",
                         "--all-topic-partitions", "--at", "1ms", "--run"]):
            with self.subTest(command):
                position = len(command) if "--run" in command else 1
                done = self.expect(64, *command[:position], self.folder, *command[position:],
                                   stdin=f"do {CRASH}\n")
                self.assertIn("not available for a served run", done.stderr)

    def test_a_torn_tail_keeps_earlier_violations(self):
        done = self.replay_inputs(1, self.inputs[:-1])
        self.assertIn("partially written", done.stderr)
        self.assertIn("lost-write", done.stdout)
        self.assertNotIn("SAME", done.stdout)

    def test_incomplete_recordings_are_inconclusive(self):
        for inputs, reason in ((b"", "truncated"), (entry(ABANDONED, 5 * SECOND), "size limit"),
                               (entry(FRAME, SECOND, b"abc")[:-1], "partially written")):
            with self.subTest(reason):
                self.assertIn(reason, " ".join(self.replay_inputs(2, inputs).stdout.split()))

    def test_the_replay_of_a_killed_server_ends(self):
        with Server(SCENARIO) as server:
            produce(server, server.brokers, [b"kept"], -1)
            server.process.kill()
            server.process.wait()
            self.assertIn("recording ends at", self.expect(2, "replay", server.run_folder()).stderr)

    def test_damaged_entries_are_located(self):
        first = entry(OPEN, 5, struct.pack(">II", 0, 1))
        frame = entry(FRAME, 5, b"abc")
        (self.directory / "steps.json").write_text(CRASH)
        for damaged, problem in (
                (frame[:17] + b"\xff" + frame[18:], "has a wrong header checksum"),
                (frame[:HEADER_BYTES] + b"abd", "has a wrong payload checksum"),
                (entry(99, 5), "has the unknown code 99"),
                (entry(11, 5, b"\0" * 9), "does not name its programs and port"),
                (entry(12, 5, b"abc"), "names a program that is not in scenario.json"),
                (entry(FRAME, 4), "goes back in time"),
                (entry(OPEN, 5), "opens a connection without"),
                (entry(OPEN, 5, struct.pack(">II", 0, 2**31)), "names a client or broker"),
                (first, "reuses a connection ID"),
                (entry(STEPS, 5, b'{"do": "nothing"}'), "has invalid steps"),
                (entry(STEPS, 5, bytes(self.directory / "steps.json")), "has invalid steps")):
            with self.subTest(problem):
                self.assertIn(f"the entry at byte {len(first)} {problem}",
                              self.replay_inputs(74, first + damaged).stderr)

    def test_a_damaged_setup_is_located(self):
        path = self.copy / "recording.json"
        setup = json.loads(path.read_text())
        for change, problem in (({"schema": "odradek/recording/2"}, "this build reads"),
                                ({"startDateNs": -1}, "/startDateNs is not an integer"),
                                ({"ports": {}}, "/ports/0/1 is missing")):
            with self.subTest(problem):
                path.write_text(json.dumps(setup | change))
                self.assertIn(problem, self.expect(74, "replay", self.copy).stderr)
        path.unlink()
        self.assertIn("recording.json", self.expect(74, "replay", self.copy).stderr)


if __name__ == "__main__":
    unittest.main()
