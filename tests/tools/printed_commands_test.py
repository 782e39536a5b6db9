"""Every example command in the help works verbatim, outside a checkout.

It must exit with the code in its comment `# exit N`, or in EXIT_CODES, or else with 0.
Commands with thousands of runs only print their plan or scenario. Servers get free ports.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness import HERE, PROGRAM, main

sys.path.append(str(Path(__file__).resolve().parents[1] / "serve"))
from server import Server  # noqa: E402

# By the start of the command.
EXIT_CODES = {
    "odradek assess checkout --only broker-crash,": 1,  # A leader that is cut off loses records.
    "odradek assess --from ": 1,  # The cluster of FILES has one broker.
    "odradek explore ": 1,  # Both clusters can fail.
    "odradek serve compose.yaml ": 2,  # The command of setUp() sends no request.
    "odradek diff ": 1,  # The runs differ.
    "odradek replay 'odradek run x.json --seed 7' --until ": 2,  # No final checks.
    "odradek test ": 2,  # The programs of setUp() process nothing.
}
FILES = {
    "server.properties": "process.roles=broker,controller\nnode.id=1\n"
                         "controller.quorum.voters=1@localhost:9093\n"
                         "offsets.topic.replication.factor=1\n",
    "application.yml": "spring.kafka.producer.acks: all\n",
    "topics.txt": "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n"
                  "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n",
    "suite/compose.yaml": "services: {kafka: {image: 'apache/kafka:4.1.0', ports: ['9092:9092']}}",
}


def expected_exit_code(command):
    if stated := re.search(r"# exit (\d+)$", command):
        return int(stated[1])
    return next((code for start, code in EXIT_CODES.items() if command.startswith(start)), 0)


def examples(text):
    """Returns the command lines, with backslash continuations joined."""
    whole = re.sub(r" *\\\n *", " ", text)
    return re.findall(r"^  ((?:odradek|printf|echo) .*)$", whole, re.MULTILINE)


class Printed(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        os.mkdir(os.path.join(self.folder, "bin"))
        os.symlink(PROGRAM, os.path.join(self.folder, "bin", "odradek"))
        self.server = self.enterContext(Server(
            {"version": 1, "cluster": {"brokers": {"count": 3}},
             "topics": {"orders": {"partitions": 1, "replicationFactor": 3}}}))
        os.mkdir(os.path.join(self.folder, "suite"))
        for name, text in FILES.items():
            Path(self.folder, name).write_text(text)
        for name in ("x.json", "moves.json"):
            shutil.copy(os.path.join(HERE, "pasted", name), self.folder)
        # The reader's scenario and programs, for `odradek test`.
        self.shell("odradek new >chaos.json; touch billing.py; "
                   "echo '#!/bin/sh' | tee billing audit bin/npm; chmod +x billing audit bin/npm")
        self.shell("""echo '{"id": 1}' >order.json; echo 'services: {shop: {build: ., '"""
                   """'command: python3 -m http.server -b 127.0.0.1, ports: ["8080:8000"]}}' """
                   ">compose.yaml; echo FROM python >Dockerfile")
        self.shell("odradek run x.json --out out; odradek run first-failure --out out")
        shutil.copy(os.path.join(self.folder, "out", "x", "latest", "history.ndjson"), self.folder)

    def shell(self, command):
        path = os.path.join(self.folder, "bin") + os.pathsep + os.environ["PATH"]
        return subprocess.run(["bash", "-c", command], cwd=self.folder, text=True, check=False,
                              env={**os.environ, "PATH": path, "HOME": self.folder, "DB_URL": "db",
                                   "ODRADEK_CONTROL_URL": self.server.ready["controlUrl"]},
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120)

    def test_every_example_in_the_help_runs(self):
        listed = self.shell("odradek help; odradek help kafka").stdout
        verbs = re.findall(r"^  ([a-z-]+)  ", listed, re.MULTILINE)
        self.assertGreater(len(verbs), 20)
        tried = 0
        for verb in ["", *verbs]:
            for command in examples(self.shell(f"odradek help {verb}").stdout):
                if "museum run --all" in command or " completions " in command:
                    continue
                expected = expected_exit_code(command)
                command = command.partition("  #")[0]
                if command.startswith("odradek merge"):
                    for number in (1, 2, 3):
                        self.shell("odradek sweep x.json --seeds 3 --replace --shard "
                                   f"{number}/3 --out shard-{number}")
                if command.startswith("odradek sweep"):
                    command += " --plan"
                if command.startswith("odradek assess") and "--only" not in command:
                    command += " --only broker-crash --no-remedies"
                if command.startswith("odradek serve"):
                    command = "cd suite; " + re.sub(
                        r"serve(?: --port \d+)?", "serve --port 0 --control-port 0 --duration 1s",
                        command)
                command = command.replace("localhost:9092", self.server.brokers[1])
                if "--seeds 1..200" in command:
                    command += " --print-resolved"
                tried += 1
                with self.subTest(command):
                    done = self.shell(command)
                    self.assertEqual(done.returncode, expected,
                                     done.stdout[-500:] + done.stderr[-1000:])
        self.assertGreater(tried, 40)


if __name__ == "__main__":
    main()
