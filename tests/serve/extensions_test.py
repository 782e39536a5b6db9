"""Share groups, tiered storage and separate disks, as external clients and kafka-* commands see
them."""
import json
import sys
import tempfile
import unittest
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent / "conformance"))
from conformance.probe import Probe, eventually  # noqa: E402
from record_requests import fetched, list_offsets, position, produce  # noqa: E402
from served_orders import only_run  # noqa: E402
from server import Server, odradek  # noqa: E402
from share_members import ACCEPT, REJECT, RELEASE, ShareGroup, ShareMember  # noqa: E402
from wire_client import read_batches, record_batch  # noqa: E402

UNSUPPORTED_VERSION, GROUP_MAX_SIZE_REACHED = 35, 81
TIERED = {"remote.log.storage.system.enable": True, "remote.log.manager.task.interval.ms": 100,
          "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
          "log.retention.check.interval.ms": 100, "log.initial.task.delay.ms": 0}


def scenario(config=None, kafka="4.4", **sections):
    small = {"offsets.topic.num.partitions": 1, "share.coordinator.state.topic.num.partitions": 1}
    return {"version": 1, "name": "extensions", "run": {"kafka": kafka, "settle": "5s"},
            "cluster": {"brokers": {"count": 3}, "config": small | (config or {})}, **sections}


def group_with_records(probe):
    topic = probe.create_topic("t")
    probe.call(1, "Produce", **produce(topic, record_batch([b"v"] * 5)))
    group = ShareGroup(probe, "workers", topic)
    group.start_at(0)
    return group


class ExtensionsTest(unittest.TestCase):
    @contextmanager
    def serve(self, spec, *options):
        with Server(spec, *options) as server:
            probe = Probe(server.brokers, server.ready["kafka"])
            yield server, probe
            for connection in probe.connections.values():
                connection.close()

    def stop(self, server):
        code, result = server.stop()
        run = only_run(result)
        self.assertEqual(code, 0, (run["violations"], run["notices"], run.get("error")))
        return run

    def tool(self, server, command):
        done = odradek(*command.split(), "--run", server.run_folder())
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def test_a_closed_connection_releases_records_and_unfinished_work_is_no_violation(self):
        with self.serve(scenario()) as (server, probe):
            group = group_with_records(probe)
            first, second = ShareMember(group, "a"), ShareMember(group, "b")
            self.assertEqual(first.fetch(), [(0, 4, 1)])
            self.assertEqual(second.fetch(max_wait_ms=0), [])
            first.connection.close()
            self.assertEqual(second.fetch(), [(0, 4, 2)])
            self.assertIn("share-groups-not-checked", json.dumps(self.stop(server)["notices"]))

    def test_share_state_survives_a_kill(self):
        with tempfile.TemporaryDirectory() as directory:
            options = ["--backend", "posix", "--data", directory + "/data"]
            with self.serve(scenario(), *options) as (server, probe):
                group = group_with_records(probe)
                member = ShareMember(group, "a")
                member.join()
                member.fetch()
                member.acknowledge(None, (0, 4, ACCEPT, RELEASE, REJECT, ACCEPT, ACCEPT))
            with self.serve(scenario(), *options) as (server, probe):
                group = ShareGroup(probe, group.name, group.topic)
                self.assertEqual(group.offsets(), [(0, 1)])
                self.assertEqual(group.describe_shares()["group_state"], "Empty")
                member = ShareMember(group, "b")
                member.join()
                self.assertEqual((member.assigned, member.fetch()), ([0], [(1, 1, 2)]))
                member.acknowledge(None, (1, 1, ACCEPT))
                self.stop(server)

    def test_members_share_partitions_until_the_topic_is_deleted(self):
        with self.serve(scenario({"group.share.max.size": 7}, "4.2")) as (server, probe):
            group = ShareGroup(probe, "workers", probe.create_topic("t", [[1]] * 3))
            members = []
            for letter, sharing in zip("dagcfbe", (1, 1, 1, 2, 2, 2, 3)):
                members.append(ShareMember(group, letter))
                members[-1].join()
                eventually(group.offsets)
                for member in members:
                    member.heartbeat()
                self.assertTrue(all(member.assigned for member in members))
                counts = Counter(index for one in members for index in one.assigned)
                self.assertEqual((len(counts), max(counts.values())), (3, sharing))
            self.assertEqual(ShareMember(group, "h").join()["error_code"], GROUP_MAX_SIZE_REACHED)
            probe.call(1, "DeleteTopics", 5, topic_names=[group.topic[0]], timeout_ms=9000)
            eventually(lambda: members[0].heartbeat() and not members[0].assigned)
            self.stop(server)
            self.assertEqual(self.tool(
                server, "kafka-dump-log --share-group-state-decoder --files "
                f"broker-1/__share_group_state-0/{0:020}.log").count("<DELETE>"), 3)

    def test_kafka_4_1_needs_the_feature(self):
        with self.serve(scenario(kafka="4.1")) as (server, probe):
            member = ShareMember(ShareGroup(probe, "g", probe.create_topic("t", [[1]] * 3)), "a")
            self.assertEqual(member.join()["error_code"], UNSUPPORTED_VERSION)
            probe.call(1, "UpdateFeatures",
                       feature_updates=[{"feature": "share.version", "max_version_level": 1}])
            eventually(lambda: member.join()["error_code"] == 0)
            eventually(lambda: member.heartbeat() and member.assigned == [0, 1, 2])
            self.stop(server)

    def test_remote_records_are_served(self):
        with self.serve(scenario(TIERED)) as (server, probe):
            topic = probe.create_topic("t", configs={
                "remote.storage.enable": "true", "segment.bytes": str(1 << 20),
                "local.retention.bytes": "1"})
            for value in (b"a", b"b", b"c"):
                probe.call(1, "Produce", **produce(topic, record_batch([value * 600_000])))

            def offset(kind):
                response = probe.call(1, "ListOffsets", **list_offsets(topic, kind))
                return response["topics"][0]["partitions"][0]["offset"]
            eventually(lambda: offset(-4) == 2)
            self.assertEqual([offset(kind) for kind in (-1, -2, -5, -6)], [3, 0, 1, 2])
            read = fetched(probe.call(1, "Fetch", topics=[position(topic)], max_wait_ms=500))
            self.assertTrue(read_batches(read["records"])[0]["records"][0]["value"]
                            == b"a" * 600_000)
            group = ShareGroup(probe, "workers", topic)
            group.start_at(0)
            self.assertEqual(ShareMember(group, "a").fetch(), [(0, 0, 1)])
            self.stop(server)
            self.assertEqual(self.tool(server, f"kafka-get-offsets --topic {topic[0]} --time "
                                       "earliest-pending-upload"), f"{topic[0]}:0:2\n")

    def test_tiered_storage_refuses_a_data_directory(self):
        with tempfile.TemporaryDirectory() as directory:
            Path(directory, "s.json").write_text(json.dumps(scenario(TIERED)))
            done = odradek(*"serve s.json --port 0 --control-port 0 --backend posix --data d"
                           .split(), cwd=directory)
            self.assertEqual(done.returncode, 64)
            self.assertIn("remote store", done.stderr)

    def test_a_replica_moves_to_another_disk(self):
        spec = scenario({"log.dirs": "/a,/b"},
                        storage={"directories": {"*/1": {"capacity": "1GiB"}}})
        with self.serve(spec) as (server, probe):
            topic = probe.create_topic("t", [[1]])
            probe.call(1, "Produce", **produce(topic, record_batch([b"v"])))

            def directories():
                return probe.call(1, "DescribeLogDirs", topics=None)["results"]
            first, second = directories()
            self.assertEqual((second["total_bytes"], second["topics"]), (1 << 30, []))
            probe.call(1, "AlterReplicaLogDirs", dirs=[
                {"path": second["log_dir"], "topics": [{"name": topic[0], "partitions": [0]}]}])
            eventually(lambda: [one["topics"] for one in directories()] == [[], first["topics"]])
            self.stop(server)
            plan = server.directory / "plan.json"
            command = f"kafka-reassign-partitions --reassignment-json-file {plan} "
            for path, action, text in (("/b", "--verify", "-0-1 completed successfully"),
                                       ("/a", "--verify", "is not being moved"),
                                       ("/a", "--execute", "started moving log directory")):
                plan.write_text(json.dumps({"version": 1, "partitions": [
                    {"topic": topic[0], "partition": 0, "replicas": [1], "log_dirs": [path]}]}))
                self.assertIn(text, self.tool(server, command + action))


if __name__ == "__main__":
    unittest.main(verbosity=2)
