"""Files that earlier releases wrote are read without loss; see tests/released/README.md."""
import json
import os
import shutil
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from registry_client import call, register
from restart_test import Orders
from sasl_client import SHA256, SHA512, log_in
from security_test import TOPIC_DENIED, produce
from served_orders import only_run
from server import ROOT, Server, odradek
from wire_client import Connection

# isort: split
from launcher import IS_SANITIZED, LMDB_BACKEND, PROGRAM

os.environ["ODRADEK_PROGRAM"] = PROGRAM
sys.path.insert(0, str(ROOT / "tools/integrations/python/src"))
from odradek import Simulation


def key_paths(value, path=""):
    if isinstance(value, dict):
        return {path}.union(*(key_paths(one, f"{path}/{key}") for key, one in value.items()))
    if isinstance(value, list):
        return {path}.union(*(key_paths(one, path) for one in value))
    return {path}


def violations(run):
    return {(one["name"], one["count"]) for one in run["violations"]}


def longest_waits(run):
    return {one["name"]: max(one["longest"]["parts"], key=lambda part: part["ns"])["kind"]
            for one in run["delays"]}


class ReleaseCase(unittest.TestCase):
    release: str

    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.root = Path(temporary.name)
        shutil.unpack_archive(ROOT / f"tests/released/{self.release}.tar.xz", self.root)

    def stored(self, path):
        return json.loads((self.root / path).read_text())

    def serve_data(self, *options):
        """Serves the sample's data folder. It ages with the wall clock, so nothing may expire."""
        scenario = self.stored("serve.json")
        scenario["cluster"].setdefault("config", {}).update(
            {"log.retention.ms": -1, "offsets.retention.minutes": 2**31 - 1})
        return Server(scenario, *options, "--backend", "posix", "--data",
                      str(self.root / "serve-data"))

    def call(self, codes, *words):
        # A sanitized search takes minutes. Meson still limits the whole test.
        limit = {"timeout": None} if IS_SANITIZED and words[0] in ("assess", "explore") else {}
        done = odradek(*words, cwd=self.root, **limit)
        self.assertIn(done.returncode, codes, done)
        self.assertNotIn("ignored: ", done.stderr)
        return done.stdout

    def document(self, codes, *words):
        return json.loads(self.call(codes, *words, "--format", "json"))

    def check_replays(self, *folders, topic="orders"):
        for folder in folders:
            with self.subTest(folder):
                stored = only_run(self.stored(f"{folder}/result.json"))
                # Digests may change. With --until, replay does not compare them.
                replayed = only_run(self.document([0, 1], "replay", folder, "--until", "1h"))
                self.assertEqual(violations(replayed), violations(stored))
                self.assertEqual(replayed["records"]["inLog"], stored["records"]["inLog"])
                self.assertEqual(key_paths(stored) - key_paths(replayed), set())
                self.call([0], "explain", folder)
                self.assertIn(topic, self.call([0], "kafka-topics", "--list", "--run", folder))


class ReleasedTest(ReleaseCase):
    release = "81bdc96f"

    def test_a_data_folder_keeps_its_topics_records_transactions_and_offsets(self):
        self.call([0], "storage", "verify", "serve-data")
        with self.serve_data() as server:
            client = Orders(server)
            values = client.all_values()
            self.assertEqual([values[i] for i in (0, 1, 2, 4)], [b"first", b"second", b"a", b"a"])
            self.assertEqual(client.read()["aborted_transactions"],
                             [{"producer_id": 0, "first_offset": 4}])
            self.assertEqual(client.committed_offset()["committed_offset"], 2)
            _, replicas, configs = client.layout()[1]["c406dfbd134a-kept"]
            self.assertEqual(replicas, [[3, 1], [2, 3]])
            self.assertIn("12345678", [one["value"] for one in configs["results"][0]["configs"]])
            groups = client.call(client.coordinator("billing"), "ListGroups", 3)["groups"]
            self.assertEqual(len(groups), 3)
            for connection in client.connections.values():
                connection.close()
            self.assertEqual(server.stop()[0], 0)

    def test_runs_and_recordings_replay_with_their_records_and_violations(self):
        self.check_replays("run", "served", "served-restored", "tested")

    def test_the_command_of_a_tested_program_is_read(self):
        done = odradek("shrink", "tested", cwd=self.root)
        self.assertEqual(done.returncode, 64)
        self.assertIn("forgetful_worker.py", done.stderr)

    def test_a_real_run_keeps_its_history_and_logs(self):
        self.call([0], "check", "real")
        records = only_run(self.stored("real/result.json"))["records"]["inLog"]
        offsets = self.call([0], "kafka-get-offsets", "--topic", "orders", "--run", "real")
        self.assertEqual(offsets.strip(), f"orders:0:{records}")

    def test_saved_findings_still_fail(self):
        findings = sorted(self.root.glob("**/findings/*.json"))
        self.assertEqual(len(findings), 3)
        for finding in findings:
            found = dict(violations(only_run(self.document([1], "run", finding))))
            self.assertIn("lost-write" if "-loss-" in finding.name else "nonmonotonic-send", found)

    def test_sweep_folders_keep_their_failures(self):
        for folder in ("sweep", "guided"):
            stored = self.stored(f"{folder}/result.json")
            merged = self.document([1], "merge", folder)
            self.assertEqual(*([one["seed"] for one in result["failures"]]
                               for result in (stored, merged)))
            self.assertEqual(key_paths(stored) - key_paths(merged), set())

    def test_json_outputs_only_gain_fields(self):
        for command in ("sweep run/scenario.json --seeds 2 --keep-going", "explain run",
                        "explore lossy.json --faults 1 --kinds network-cut",
                        "risk lossy.json --seeds 2"):
            words = command.split()
            self.assertEqual(key_paths(self.stored(f"outputs/{words[0]}.json"))
                             - key_paths(self.document([0, 1], *words)), set(), command)

    def test_a_lesson_page_opens(self):
        self.assertIn("acks=all", self.call([0], "course", "lessons/03-acks.md", "--terminal"))


class SecurityAndServicesTest(ReleaseCase):
    release = "17fc97fe"

    def test_a_data_folder_keeps_its_users_and_acls(self):
        self.call([0], "storage", "verify", "serve-data")
        with self.serve_data("--schema-registry") as server:
            for user, mechanism, error in (("carol", SHA256, 0), ("dave", SHA512, TOPIC_DENIED)):
                with closing(Connection(server.brokers[1])) as connection:
                    login = log_in(connection, user, f"{user}-secret", mechanism)
                    self.assertEqual((login["error_code"], produce(connection)), (0, error))
            code, result = server.stop()
        self.assertEqual((code, only_run(result)["records"]["inLog"]), (0, 2))

    def test_a_data_folder_keeps_its_schemas(self):
        with self.serve_data("--schema-registry") as server:
            url = server.ready["schemaRegistry"]
            self.assertEqual(call(url, "GET", "/subjects")[1],
                             ["address", "note", "order", "point"])
            self.assertEqual(call(url, "GET", "/subjects/note/versions")[1], [1, 2])
            order, point, note = (call(url, "GET", f"/schemas/ids/{i}")[1] for i in (2, 3, 4))
            self.assertEqual([one["subject"] for one in order["references"]], ["address"])
            self.assertEqual((point["schemaType"], note["schemaType"]), ("PROTOBUF", "JSON"))
            self.assertEqual(json.loads(note["schema"]), {"type": "string"})
            # A deleted subject had ID 6.
            self.assertEqual(register(url, "new", '"int"')[1]["id"], 7)

    def test_recordings_with_logins_and_services_replay(self):
        self.check_replays("served", "tested-passed", "tested-failed")

    def test_a_recording_decodes_records_without_the_schema_files(self):
        self.assertIn('"customer":"alice"',
                      self.call([0], "explain", "tested-passed", "--record", "feed[0]#0"))


class StarterAndDelaysTest(ReleaseCase):
    release = "78be0c29"

    def test_a_starter_scenario_logs_in_and_checks_its_flow(self):
        if os.environ.get("ODRADEK_VIRTUAL_TIME") == "false":
            self.skipTest("this build has no virtual time")
        shop = ROOT / "tests/programs/fixtures/small_shop.py"
        result = json.loads(self.call(
            [0], "test", "starter.json", "--seed", "1", "--format", "json", "--env",
            f"PYTHONPATH={ROOT / 'tests/serve'}", "--", sys.executable, "-B", "-S", shop, "placed"))
        flow, = result["results"][0]["flows"]
        self.assertEqual(flow["name"], "order")
        self.assertGreater(flow["inputs"], 50)

    def test_a_recording_with_the_steps_of_a_caller_replays(self):
        self.check_replays("tested", topic="placed")

    def test_delays_keep_their_fields_and_reasons(self):
        self.check_replays("delays")
        stored = only_run(self.stored("delays/result.json"))
        replayed = only_run(self.document([0], "replay", "delays", "--until", "1h"))
        self.assertEqual(*(longest_waits(run) for run in (stored, replayed)))


class AssessmentAndErrorPathsTest(ReleaseCase):
    release = "13a40030"

    def test_an_assessment_only_gains_fields(self):
        current = self.document([1], "assess", "checkout.json", "--only", "leader-cut-off",
                                "--seeds", "4", "--out", "new")
        self.assertEqual(key_paths(self.stored("assess.json")) - key_paths(current), set())

    def test_a_saved_finding_still_loses_records(self):
        run = only_run(self.document([1], "run", "findings/checkout-leader-cut-off-lost.json"))
        self.assertGreater(run["records"]["lost"], 0)

    def test_recordings_of_error_paths_replay(self):
        self.check_replays("tested-failed", "tested-passed")

    def test_a_table_of_error_paths_only_gains_fields(self):
        if os.environ.get("ODRADEK_VIRTUAL_TIME") == "false":
            self.skipTest("this build has no virtual time")
        handler = ROOT / "tests/programs/fixtures/error_handler.py"
        current = json.loads(self.call(
            [1], "test", "billing.json", "--seed", "1", "--error-paths", "--only",
            "app:produce-bills", "--keep-going", "--format", "json", "--env",
            f"PYTHONPATH={ROOT / 'tests/serve'}", "--", sys.executable, "-B", "-S", handler,
            "send('bills')"))
        self.assertEqual(key_paths(self.stored("error-paths.json")) - key_paths(current), set())

    def test_listeners_keep_their_protocols_and_share_the_users(self):
        self.check_replays("served")
        with Server(self.stored("listeners.json")) as server:
            stored = self.stored("ready.json")
            self.assertEqual(key_paths(stored) - key_paths(server.ready), set())
            self.assertEqual(server.ready["securityByClient"], stored["securityByClient"])
            with closing(Connection(server.ready["clients"]["app[0]"])) as connection:
                login = log_in(connection, "app", "app-secret", SHA512)
                self.assertEqual((login["error_code"], produce(connection)), (0, 0))


class PropertiesAndStoredDataTest(ReleaseCase):
    release = "8b602526"

    def test_runs_with_a_property_and_with_stored_data_replay(self):
        self.check_replays("properties", "stored")

    def test_a_saved_simulation_keeps_its_seed_and_its_fault(self):
        run = only_run(self.document([0, 1], "run", "simulation.json"))
        self.assertEqual(run["seed"], "7")
        self.assertIn("blocked-writes", [finding["kind"] for finding in run["findings"]])

    def test_a_saved_counterexample_still_breaks_its_property(self):
        cluster = Simulation(self.root / "counterexample.json")
        cluster.always("three replicas are in sync",
                       lambda view: len(view.partition("orders", 0).isr) in (0, 3))
        self.assertIn("three replicas are in sync: the property is false", cluster.finish().text)

    def test_the_headroom_keeps_its_fields_and_resources(self):
        stored = self.stored("headroom.json")
        current = self.document([1], "assess", "stored.json", "--only", "headroom", "--no-remedies")
        self.assertEqual(key_paths(stored) - key_paths(current), set())
        self.assertLessEqual({row["resource"] for row in stored["headroom"]},
                             {row["resource"] for row in current["headroom"]})

    @unittest.skipUnless(LMDB_BACKEND, "the LMDB backend is not built")
    def test_the_store_of_a_plugin_keeps_its_files(self):
        self.assertIn("55 files", self.call([0], "storage", "verify", "store", "--backend",
                                            f"plugin:{LMDB_BACKEND}"))


if __name__ == "__main__":
    unittest.main()
