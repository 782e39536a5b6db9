"""Plants secrets in each kind of input, and searches all output and every saved file for them."""

import base64
import itertools
import json
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness import needs_librdkafka, odradek

sys.path.append(str(Path(__file__).resolve().parents[1] / "serve"))
from launcher import CASE_STRIDE, rotating_sample
from server import Server

SECRET = "tangerine"  # An ordinary word, so that its form does not reveal it.
JAAS = f'org.apache.kafka.common.security.plain.PlainLoginModule required password="{SECRET}";'
VOTERS = "1@a:9093,2@b:9093,3@c:9093"
REPORTS = [
    f"--report={name}=report.{name}" for name in ("html", "markdown", "junit", "json")
]
QUICK = ["--only=lost-disk", "--seeds=2", "--no-remedies"]
SERVER_SECRETS = [
    ("ssl.key.password", SECRET),
    ("listener.name.a.plain.sasl.jaas.config", JAAS),
    ("vendor.licence", SECRET),
]  # No rule recognizes the last key.
STRIMZI = """apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: depot}
spec:
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
  kafka:
    version: 3.9.0
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
    config:"""
NODE = [
    ("node.id", "1"),
    ("process.roles", "broker,controller"),
    ("controller.quorum.voters", VOTERS),
]
FACTOR = ("default.replication.factor", "1")


def variables(entries):
    return [("KAFKA_" + key.upper().replace(".", "_"), value) for key, value in entries]


def properties(entries):
    return "".join(f"{key}={value}\n" for key, value in entries)


def yaml(entries, indent, is_flow):
    pairs = [f"{key}: '{value}'" for key, value in entries]
    if is_flow:
        return " {" + ", ".join(pairs) + "}\n"
    return "\n" + "".join(" " * indent + pair + "\n" for pair in pairs)


def compose(entries, is_flow):
    return "services:\n" + "".join(
        f"  {name}:\n    image: apache/kafka:4.1.0\n    environment:"
        + yaml(variables([("node.id", node), *NODE[1:], *entries]), 6, is_flow)
        for node, name in enumerate("abc", 1)
    )


# The row that fails, the weak setting, and the files for a list of settings.
KINDS = {
    "server": (
        "lost-disk",
        FACTOR,
        lambda entries, _: {"s.properties": properties(NODE + entries)},
    ),
    "client": (
        "leader-cut-off",
        ("acks", "1"),
        lambda entries, _: {
            "p.properties": properties(
                [
                    ("bootstrap.servers", "a:9092"),
                    ("linger.ms", "5"),
                    ("retries", "99999"),
                    ("client.id", "a"),
                    *entries,
                ]
            )
        },
    ),
    "compose": (
        "lost-disk",
        FACTOR,
        lambda entries, flow: {"compose.yaml": compose(entries, flow)},
    ),
    "env": (
        "lost-disk",
        FACTOR,
        lambda entries, _: {
            "compose.yaml": compose([], False).replace(
                "    env", "    env_file: .env\n    env"
            ),
            ".env": properties(variables(entries)),
        },
    ),
    "helm": (
        "lost-disk",
        FACTOR,
        lambda entries, flow: {
            "values.yaml": "controller: {replicaCount: 3}\noverrideConfiguration:"
            + yaml(entries, 2, flow)
        },
    ),
    "strimzi": (
        "lost-disk",
        FACTOR,
        lambda entries, flow: {"kafka.yaml": STRIMZI + yaml(entries, 6, flow)},
    ),
    "spring": (
        "leader-cut-off",
        ("acks", "1"),
        lambda entries, flow: {
            "application.yml": "spring.kafka.producer.properties:"
            + yaml(entries, 2, flow)
        },
    ),
}


def sample(cases):
    """Each case is a whole assessment, so CI runs only one of each test."""
    cases = list(cases)
    return cases if CASE_STRIDE == 1 else rotating_sample(cases, len(cases))


class Secrets(unittest.TestCase):
    def new_folder(self, files):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in files.items():
            (folder / name).write_text(text)
        return folder

    def search(self, files, *arguments, code):
        """Runs the command in a new folder. Returns that folder and stdout."""
        folder = self.new_folder(files)
        done = odradek(*arguments, cwd=folder, code=code)
        outputs = {"stdout": done.stdout.encode(), "stderr": done.stderr.encode()}
        outputs |= {
            str(path): path.read_bytes()
            for path in folder.rglob("*")
            if path.is_file() and str(path.relative_to(folder)) not in files
        }
        for name, content in outputs.items():
            for form in SECRET.encode(), base64.b64encode(SECRET.encode()):
                self.assertFalse(form in content, f"{name} has the secret")
        return folder, done.stdout

    def assess(self, files, row):
        """Returns the patch's description. A patch must apply, and keep every secret."""
        folder, stdout = self.search(
            files,
            "assess",
            *(f"--from={name}" for name in files),
            f"--only={row}",
            "--seeds=2",
            "--jobs=1",
            "--format=json",
            "--report=text=report.txt",
            *REPORTS,
            code=1,
        )
        patch = json.loads(stdout)["patch"]
        if patch["file"]:
            subprocess.run(shlex.split(patch["command"]), cwd=folder, check=True)
            after = {name: (folder / name).read_text() for name in files}
            self.assertNotEqual(after, files)
            self.assertEqual(str(after).count(SECRET), str(files).count(SECRET))
        return patch

    def test_secrets_on_other_lines_do_not_prevent_a_patch(self):
        # Each order puts another secret beside the change, and the others further away.
        orders = itertools.cycle(itertools.permutations(SERVER_SECRETS))
        for (kind, (row, weak, files_of)), (first, *others) in sample(
            zip(KINDS.items(), orders)
        ):
            with self.subTest(kind):
                self.assertTrue(
                    self.assess(files_of([first, weak, *others], False), row)["file"]
                )

    def test_a_line_with_a_secret_is_changed_by_hand(self):
        for kind, secret in sample(
            zip(
                ("compose", "helm", "strimzi", "spring") * 2,
                SERVER_SECRETS[:2] * 2 + SERVER_SECRETS[2:] * 4,
            )
        ):
            row, weak, files_of = KINDS[kind]
            with self.subTest(kind=kind, secret=secret[0]):
                patch = self.assess(files_of([weak, secret], True), row)
                self.assertIn("secret", str(patch["manual"]))

    def test_a_comment_or_a_command_can_have_a_secret(self):
        row, _, files_of = KINDS["compose"]
        text = files_of([FACTOR], False)["compose.yaml"]
        job = (
            "  init:\n    image: apache/kafka:4.1.0\n    command: sh -c 'echo password=%s > c; "
            "kafka-topics --create --topic t --partitions 1 --replication-factor 1'\n"
        )
        for variant in sample([text.rstrip() + " # the password is %s\n", text + job]):
            with self.subTest(variant):
                self.assess({"compose.yaml": variant % SECRET}, row)

    def test_a_setting_is_added_after_a_secret(self):
        row, _, files_of = KINDS["server"]
        continued = ("sasl.jaas.config", f"a required password=\\\n  {SECRET}")
        for secret, ending in sample(
            itertools.product([*SERVER_SECRETS[::2], continued], ("\n", ""))
        ):
            with self.subTest(secret=secret[0], ending=ending):
                text = files_of([secret], False)["s.properties"].rstrip() + ending
                # Without the newline, a setting cannot follow the last line without quoting it.
                # It goes before a recognized secret, and is left to the user after any other.
                patch = self.assess({"s.properties": text}, row)
                is_recognized = secret != SERVER_SECRETS[-1]
                self.assertEqual(bool(patch["file"]), bool(ending) or is_recognized)

    def test_scenarios_and_options(self):
        scenario = {
            "version": 1,
            "name": "a",
            "run": {"duration": "20s"},
            "cluster": {"brokers": {"count": 3}, "config": dict(SERVER_SECRETS[:1])},
            "topics": {"t": {"partitions": 1, "replicationFactor": 1}},
            "workloads": {
                "p": {
                    "type": "producer",
                    "topic": "t",
                    "rate": "2/s",
                    "config": {"sasl.jaas.config": JAAS},
                }
            },
            "security": {"users": {"a": {"password": SECRET}}},
            "timeline": [
                {"at": "10s", "do": "disk-wipe", "target": "leader:t-0", "for": "2s"}
            ],
        }
        settings = [
            f"--set=/security/users/b/password={SECRET}",
            "--set",
            f"/security/users/c={json.dumps({'password': SECRET})}",
            f"--set=/cluster/config/ssl.keystore.password={SECRET}",
            "--set",
            f"/workloads/p/config/sasl.jaas.config={JAAS}",
        ]
        for command in (
            ["run", "--out=out", REPORTS[0]],
            ["sweep", "--seeds=2", "--out=out", *REPORTS[:3]],
            ["assess", *QUICK, "-v", *REPORTS],
        ):
            with self.subTest(command[0]):
                self.search(
                    {"a.json": json.dumps(scenario)},
                    *command,
                    "a.json",
                    *settings,
                    code=1,
                )

    def test_an_invalid_option(self):
        for setting in (
            f"/security/users/d={SECRET}",
            f'/security/users={{"d": "{SECRET}"}}',
        ):
            self.search({}, "run", "leader-crash", "--set", setting, code=65)

    def test_a_variable(self):
        files = {
            "s.properties": properties([*NODE, FACTOR, ("ssl.key.password", "${WORD}")])
        }
        for command, code in (["new"], 0), (["assess", *QUICK, *REPORTS], 1):
            self.search(
                files,
                *command,
                "--from=s.properties",
                "--var",
                f"WORD={SECRET}",
                "--import-report=import.json",
                code=code,
            )

    @needs_librdkafka
    def test_a_command_config(self):
        cluster = {
            "version": 1,
            "cluster": {"brokers": {"count": 3}},
            "topics": {"t": {"partitions": 1, "replicationFactor": 1}},
            "security": {"users": {"a": {"password": SECRET}}},
        }
        config = properties(
            [
                ("security.protocol", "SASL_PLAINTEXT"),
                ("sasl.mechanism", "PLAIN"),
                ("sasl.jaas.config", JAAS.replace("required", 'required username="a"')),
            ]
        )
        with Server(cluster) as server:
            self.search(
                {"c.properties": config},
                "assess",
                "--bootstrap-server",
                server.bootstrap,
                "--command-config=c.properties",
                "--sample-interval=0s",
                *QUICK,
                "--import-report=import.json",
                *REPORTS,
                code=1,
            )


if __name__ == "__main__":
    unittest.main()
