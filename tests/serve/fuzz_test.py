"""Fuzzes the wire protocol with repeatable inputs. fuzz_campaign.py searches for new failures."""
import json
import struct
import tempfile
import unittest
from contextlib import closing
from random import Random

from fuzzing.clusters import FAULTS, PROFILES, control_request, scenario
from fuzzing.generator import Generator
from fuzzing.outputs import check_explanation, odradek
from fuzzing.session import Session, post
from replay_test import FRAME, OPEN, SECOND, SETTLE, STEPS, entry
from server import Server
from wire_client import APIS, Connection, request_frame

START_DATE_MS = 1_800_000_000_000
CLOSE = 2


def generated_inputs(profile, seed, client, requests):
    """Without responses the leaders are unknown, so every broker gets each request."""
    now = 3 * SECOND
    generator = Generator(Random(seed), PROFILES[profile], lambda: START_DATE_MS + now // 10**6)
    for index in range(requests):
        now += generator.random.randrange(SECOND // 50)
        frame = generator.request(index)[2]
        for broker in (1, 2, 3):
            connection = 3 * index + broker
            yield entry(OPEN, now, struct.pack(">Ii", client, broker), connection)
            yield entry(FRAME, now, frame, connection)
            if connection > 90:
                yield entry(CLOSE, now, connection=connection - 90)
        if index % 200 == 199:
            yield entry(STEPS, now, json.dumps(generator.random.choice(FAULTS)).encode())
    yield entry(SETTLE, now)


def replace_recording(folder, profile, seed, requests):
    """Also removes what differs between live runs: the date, the ports and the digest."""
    setup = json.loads((folder / "recording.json").read_text())
    [client] = setup["ports"]
    setup.update(startDateNs=START_DATE_MS * 10**6, ports={client: {1: 1, 2: 2, 3: 3}})
    (folder / "recording.json").write_text(json.dumps(setup))
    inputs = b"".join(generated_inputs(profile, seed, int(client), requests))
    (folder / "inputs.bin").write_bytes(inputs)
    run = json.loads((folder / "run.json").read_text())
    run.pop("digest", None)
    (folder / "run.json").write_text(json.dumps(run | {"recordingBytes": len(inputs)}))


class FuzzTest(unittest.TestCase):
    def test_generated_recordings_reach_a_verdict(self):
        for seed, profile in enumerate(PROFILES, 1):
            with self.subTest(profile), Server(scenario(profile, seed)) as server:
                server.process.kill()
                server.process.wait()
                replace_recording(server.run_folder(), profile, seed, 800)
                story = odradek("replay", server.run_folder(), "--story", "-v")
                for reached in ("forged-line", "PreparingRebalance", "txn-a", "open a transaction"):
                    self.assertTrue(reached in story, reached)
                check_explanation(server.run_folder())

    def test_responses_to_generated_queries_decode(self):
        queries = [name for name in APIS if "Describe" in name or name.startswith("List")]
        generator = Generator(Random(1), "4.4", lambda: START_DATE_MS, queries)
        with Server(scenario("4.4", 1)) as server, closing(Session(server, generator)) as session:
            while set(session.errors) != set(queries):
                self.assertLess(session.sent, 3000)
                session.send()
                session.receive(60)
            self.assertEqual(server.stop()[0], 0)

    def test_a_truncated_request_closes_only_its_connection(self):
        with Server() as server, closing(Connection(server.brokers[1])) as bystander:
            for name, api in APIS.items():
                for version in (api.releases["4.4"][0], api.releases["4.4"][-1]):
                    with self.subTest(name), closing(Connection(server.brokers[1])) as connection:
                        connection.send_frame(request_frame(name, version, {})[:-1])
                        self.assertRaises(ConnectionError, connection.receive_frame)
                self.assertEqual(bystander.call("ApiVersions", 0)["error_code"], 0)
            self.assertEqual(server.stop()[0], 0)

    def test_a_broker_that_cannot_register_in_zookeeper_refuses_clients(self):
        with Server({"version": 1, "name": "unregistered", "run": {"kafka": "3.9"}, "cluster": {
                "controllers": {"mode": "zookeeper"}, "brokers": {"count": 3},
                "config": {"zookeeper.session.timeout.ms": 40000}}}) as server:
            server.control("/v1/wait", {"until": "healthy"})
            server.step("crash", "broker:1", **{"for": "1ms"})
            waited = server.control("/v1/wait", {"until": "healthy", "timeout": "1s"})
            self.assertFalse(waited["met"])
            with self.assertRaises(ConnectionError), closing(Connection(server.brokers[1])) as link:
                link.call("DescribeCluster", 0)

    def test_transactional_offsets_of_a_recreated_topic_are_found(self):
        recreated = scenario("machines", 1)
        workloads = {name: recreated["workloads"][name] | {"start": "4s"}
                     for name in ("writer", "copier")}
        recreated["run"]["duration"] = "9s"
        del recreated["security"]
        recreated.update(workloads=workloads, timeline=[
            {"at": "1s", "do": "delete-topic", "with": {"topic": "plain"}},
            {"at": "2s", "do": "create-topic", "with": {"topic": "plain"}}])
        with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
            print(json.dumps(recreated), file=file, flush=True)
            odradek("run", file.name, codes=[0])

    def test_bad_steps_and_waits_do_not_stop_the_server(self):
        """Valid steps are postponed, because their effects would depend on timing."""
        random, statuses = Random(1), set()
        with Server(scenario("4.4", 1)) as server:
            for _ in range(200):
                route, body = control_request(random)
                statuses.add(post(server, route, body.replace(b'{"do"', b'{"at": "9h", "do"', 1)))
            self.assertLessEqual({200, 400}, statuses)
            self.assertEqual(server.stop()[0], 2)  # The postponed steps never ran.


if __name__ == "__main__":
    unittest.main()
