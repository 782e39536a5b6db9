"""Tests as a user writes them. Many must fail: ../expectations.py has their outcomes."""
import ctypes
import os
import select
import signal
import urllib.request
from pathlib import Path

import odradek
import pytest
from confluent_kafka import KafkaError, Producer

PASSWORD = os.environ["TEST_PASSWORD"]
options = pytest.mark.kafka_cluster
pytestmark = options(settings={"/cluster/config/broker.session.timeout.ms": 500,
                               "/cluster/config/broker.heartbeat.interval.ms": 100})


@options(settings={"/cluster/brokers/count": 4}, seed=7)
def test_faults_and_waits(kafka_cluster):
    assert len(kafka_cluster.bootstrap_servers.split(",")) == 4
    assert list(kafka_cluster.clients.values()) == [kafka_cluster.bootstrap_servers]
    assert kafka_cluster.client_config() == {"bootstrap.servers": kafka_cluster.bootstrap_servers,
                                             "security.protocol": "PLAINTEXT"}
    kafka_cluster.create_topic("orders")
    first = kafka_cluster.leader("orders")
    kafka_cluster.crash("leader:orders-0", duration=1)
    kafka_cluster.wait_healthy()
    assert kafka_cluster.leader("orders") not in (first, -1)
    kafka_cluster.step("partition", between=["broker:1", "broker:2"], duration=0.1, id="cut")
    kafka_cluster.wait_step_fired("cut")
    kafka_cluster.check()


def test_forgotten_finish():
    odradek.Simulation("first-failure").always("impossible", lambda view: False)


@options("lossy.json")
def test_violation(kafka_cluster):
    kafka_cluster.wait_step_fired("lost")


@options("lossy.json", allow=["lost-write", "inconsistent-offsets"])
def test_allowed_violation(kafka_cluster):
    kafka_cluster.wait_step_fired("lost")


@options("lossy.json")
def test_allowed_in_test(kafka_cluster):
    kafka_cluster.allow_in_test("acks-1")
    kafka_cluster.wait_step_fired("lost")


def test_inconclusive(kafka_cluster):
    kafka_cluster.step("drop-response", parameters={"api": "EndTxn"})


def test_untriggered_step(kafka_cluster):
    kafka_cluster.step("crash", "broker:1", when={"event": "RequestReceived"})


def test_unmatched_step(kafka_cluster):
    kafka_cluster.crash("leader:absent-0")


def test_refused_step(kafka_cluster):
    kafka_cluster.step("delete-topic", parameters={"topic": "absent"})


def test_invalid_step(kafka_cluster):
    kafka_cluster.step("crush", "broker:1")


@options(timeout=0.05)
def test_unmet_wait(kafka_cluster):
    kafka_cluster.wait_group_stable("absent", 1)


@options(timeout=0.05)
def test_unmet_condition(kafka_cluster):
    kafka_cluster.wait_until({"event": "RequestReceived"})


@options(seed=7)
def test_own_failure(kafka_cluster):
    pytest.fail("own assertion")


@options(program="./killable")
def test_dead_server(kafka_cluster):
    os.kill(int(Path("server.pid").read_text()), signal.SIGKILL)


@pytest.mark.parametrize("program", ["./absent", "./older", "./newer", "echo", "./noisy"])
def test_program(program):
    odradek.Cluster(program=program).stop()


def test_invalid_setting():
    odradek.Cluster(settings={"/cluster/brokerz": 1})


@options(users={"app": PASSWORD, "other": "unused"}, arguments=["--tls-client-auth"],
         settings={"/security/acls": []})
def test_secure_client(kafka_cluster):
    kafka_cluster.create_topic("orders")
    kafka_cluster.step("grant-acl", parameters={"principal": "User:app", "operations": ["Write"],
                                                "topic": "orders"})
    assert kafka_cluster.client_config("other")["sasl.password"] == "unused"
    errors = []
    producer = Producer(kafka_cluster.client_config())
    producer.produce("orders", b"one", on_delivery=lambda error, _: errors.append(error))
    producer.flush(60)
    assert errors == [None]


@options(users={"app": PASSWORD}, tls=True)
def test_failed_login(kafka_cluster):
    kafka_cluster.step("change-password", parameters={"user": "app", "password": PASSWORD + "2"})
    assert kafka_cluster.client_config()["security.protocol"] == "SASL_SSL"
    errors = []
    producer = Producer(kafka_cluster.client_config(),
                        error_cb=lambda error: errors.append(error.code()))
    for _ in range(600):
        if KafkaError._AUTHENTICATION not in errors:
            producer.poll(0.1)


def test_private_keys_are_removed():
    with odradek.Cluster(arguments=["--tls-client-auth"]) as cluster:
        key = Path(cluster.client_config()["ssl.key.location"])
        assert key.exists()
    assert not key.exists()


def test_schema_registry():
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with (odradek.Cluster(schema_registry=True) as cluster,
          direct.open(f"{cluster.schema_registry_url}/subjects") as response):
        assert response.read().strip() == b"[]"


@pytest.fixture(scope="module")
def shared():
    with odradek.Cluster("lossy.json") as cluster:
        yield cluster


def test_shared_violation(shared):
    shared.wait_step_fired("lost")


@options("lossy.json")
def test_dynamic_fixture(request):
    request.getfixturevalue("kafka_cluster").wait_step_fired("lost")


def test_context_manager():
    with pytest.raises(KeyError), odradek.Cluster("lossy.json") as cluster:
        cluster.wait_step_fired("lost")
        raise KeyError("an expected error must not hide the violation")


def test_cluster_outlives_other_fixtures(kafka_cluster, request):
    request.addfinalizer(kafka_cluster.wait_healthy)


def test_scenario_result():
    result = odradek.run("first-failure", seeds="3..4")
    assert (result.passed, [run.seed for run in result.runs]) == (False, [3, 4])
    assert "lost-write" in [violation.name for violation in result.runs[0].violations]
    clean = {"/topics/orders/config/unclean.leader.election.enable": False}
    odradek.run("first-failure", settings=clean).check()
    with pytest.raises(odradek.OdradekError, match="no valid result"):
        odradek.run("first-failure", program="true")


def test_program_search(monkeypatch):
    assert odradek.find_program() == os.environ["ODRADEK_PROGRAM"]
    monkeypatch.delenv("ODRADEK_PROGRAM")
    assert odradek.find_program() == str(Path(odradek.__file__).parent / "bin/odradek")


@pytest.mark.skipif("KILL_TEST" not in os.environ, reason="kills pytest")
@options(program="./killable")
def test_killed(kafka_cluster):
    server = ctypes.CDLL(None).pidfd_open(int(Path("server.pid").read_text()), 0)
    assert server >= 0
    if os.fork() == 0:  # This child keeps the server's stdin open.
        select.select([server], [], [], 300)
        os._exit(0)
    os.kill(os.getpid(), signal.SIGKILL)
