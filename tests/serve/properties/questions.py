"""Asks a running node about its logins and settings. Kafka and Odradek get the same questions."""
import ssl
import time
from collections.abc import Callable
from contextlib import closing
from random import Random
from typing import Any

from certificates import Identity
from generator import PASSWORDS, USERS, Node
from sasl_client import MECHANISMS, SHA256, SHA512, credential, log_in
from wire_client import Connection

# By the question, and the name with which a printed difference excuses another answer.
Answers = dict[tuple[str, str], Any]
TOPIC, BROKER = 2, 4
ALLOW, READ, WRITE = 3, 3, 4
QUOTAS = ["producer_byte_rate", "consumer_byte_rate", "request_percentage",
          "controller_mutation_rate"]


def eventually(ask: Callable[[], Any], is_ready: Callable[[Any], Any]) -> Any:
    for _ in range(1200):
        if is_ready(answer := ask()):
            return answer
        time.sleep(0.05)
    raise AssertionError(f"not ready: {answer}")


def prepare(node: Node, admin: Any, answers: Answers) -> None:
    """A broker applies metadata in order, so the last change proves the earlier ones."""
    admin.call("CreateTopics", 7, timeout_ms=60000, topics=[
        {"name": name, "num_partitions": -1, "replication_factor": -1}
        for name in ("guarded", "free")])
    admin.call("AlterUserScramCredentials", 0, upsertions=[
        credential("app", PASSWORDS[1], SHA256), credential("ops", PASSWORDS[0], SHA512)])
    admin.call("CreateAcls", 2, creations=[
        {"resource_type": TOPIC, "resource_name": "guarded", "principal": principal, "host": "*",
         "operation": operation, "permission_type": ALLOW}
        for principal, operation in (("User:app", READ), ("User:CN=app", WRITE))])
    random = Random(node.cluster_id)
    entity = [{"entity_type": "client-id", "entity_name": "limited"}]
    admin.call("AlterClientQuotas", 1, entries=[{"entity": entity, "ops": [
        {"key": key, "value": 1000.0} for key in random.sample(QUOTAS, random.randint(2, 4))]}])
    answers["quotas", ""] = eventually(
        lambda: admin.call("DescribeClientQuotas", 1)["entries"], bool)


def describe(node: Node, admin: Any, answers: Answers) -> None:
    for kind, name in ((BROKER, str(node.id)), (TOPIC, "free")):
        result = admin.call("DescribeConfigs", 4, resources=[
            {"resource_type": kind, "resource_name": name, "configuration_keys": None}])
        for one in result["results"][0]["configs"]:
            answers[f"{'broker' if kind == BROKER else 'topic'} {one['name']}", one["name"]] = [
                one[key] for key in ("value", "config_source", "is_sensitive", "read_only")]
    metadata = admin.call("Metadata", 12, topics=[{"name": "free"}])
    answers["metadata", ""] = [metadata["cluster_id"], metadata["brokers"],
                               len(metadata["topics"][0]["partitions"])]
    answers["log directories", ""] = sorted(
        one["log_dir"] for one in admin.call("DescribeLogDirs", 4, topics=None)["results"])
    eventually(lambda: admin.call("FindCoordinator", 3, key="g"), lambda one: not one["error_code"])
    eventually(lambda: admin.call("ConsumerGroupHeartbeat", 1, group_id="g", member_id="m",
                                  rebalance_timeout_ms=60000, subscribed_topic_names=["free"],
                                  topic_partitions=[]),
               lambda one: not one["error_code"])
    answers["member's host", ""] = eventually(
        lambda: admin.call("ConsumerGroupDescribe", 0, group_ids=["g"])["groups"][0]["members"],
        bool)[0]["client_host"]


def tls_context(node: Node, client: Identity | None) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.set_ciphers("DEFAULT:@SECLEVEL=0")
    if client:
        if client.is_md5:  # In TLS 1.3, OpenSSL sees that Java lacks MD5, and withholds it.
            context.maximum_version = ssl.TLSVersion.TLSv1_2
        (node.folder / "client.pem").write_text(client.pem())
        context.load_cert_chain(node.folder / "client.pem")
    return context


def attempt(node: Node, listener: str, client: Identity | None, answers: Answers,
            login: tuple[str, str, str] | None = None) -> bool:
    """Returns whether the connection got past TLS."""
    protocol = node.protocols[listener]
    question = f"{listener} ({protocol}) with {login or ''} {client.label if client else ''}"
    try:
        with closing(Connection(node.addresses[listener], tls=tls_context(node, client)
                                if "SSL" in protocol else None)) as connection:
            connection.call("ApiVersions", 0)
            if "SSL" in protocol:
                answers[f"{listener}: certificate", ""] = connection.socket.getpeercert(True)
            response = log_in(connection, *login) if login else {}
            answers[f"login: {question}", ""] = [
                response.get("error_code", 0), response.get("session_lifetime_ms", 0) > 0]
            if "mechanisms" in response:
                answers[f"{listener}: mechanisms", "OAUTHBEARER"] = sorted(response["mechanisms"])
            if not response.get("error_code") and (login or protocol == "SSL"):
                topics = connection.call(
                    "Metadata", 12, topics=[{"name": "guarded"}, {"name": "free"}],
                    include_topic_authorized_operations=True)["topics"]
                answers[f"permissions: {question}", "ssl.principal.mapping.rules"] = sorted(
                    (one["name"], one["error_code"], one["topic_authorized_operations"])
                    for one in topics)
            return True
    except (ssl.SSLError, ConnectionError):
        answers[f"login: {question}", ""] = "refused"
        return False


def ask(node: Node) -> Answers:
    answers: Answers = {}
    with closing(Connection(node.addresses["OPEN"])) as admin:
        prepare(node, admin, answers)
        describe(node, admin, answers)
    for listener, protocol in node.protocols.items():
        clients = [None, *node.clients] if "SSL" in protocol else [None]
        admitted = [one for one in clients if attempt(node, listener, one, answers)]
        if "SASL" in protocol and admitted:
            for login in ((user, password, mechanism) for user in USERS for password in PASSWORDS
                          for mechanism in MECHANISMS if user != "ann-2" or mechanism == "PLAIN"):
                attempt(node, listener, admitted[0], answers, login)
    return answers
