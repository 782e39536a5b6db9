"""A damaged input of any format is imported or refused, and its secrets are never printed."""

import json
import os
import random
import re
import unittest

from harness import ImportTest
from transcripts import LOG_DIRS, SHARE_OFFSETS, SHARE_STATE, entry, random_session

SEEDS = int(os.environ.get("ODRADEK_SEEDS", "25"))
SECRET = "swordfish"
JAAS = f'org.apache.kafka.common.security.plain.PlainLoginModule required password="{SECRET}";'

INPUTS = {
    "server.properties": f"""\
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093
broker.rack=east
ssl.key.password={SECRET}
num.partitions=${{PARTITIONS:-4}}
listener.name.internal.plain.sasl.jaas.config=\\
  {JAAS}
ssl.keystore.key=-----BEGIN PRIVATE KEY-----\\
  {SECRET}\\
  -----END PRIVATE KEY-----
min.insync.replicas=2
""",
    "log-dirs.txt": LOG_DIRS + SHARE_OFFSETS + SHARE_STATE,
    "zoo.cfg": f"tickTime=2000\nssl.keyStore.password={SECRET}\ninitLimit=5\nserver.1=a:1:2\n",
    "session.txt": random_session(random.Random(1))
    + f"$ kafka-configs.sh --add-config 'SCRAM-SHA-256=[password={SECRET}]'\n"
    + f"Configs for user-principal 'a' are SCRAM-SHA-256=salt={SECRET},iterations=4096\n"
    + "Dynamic configs for broker 10 are:\n" + entry("plugin.password", SECRET, "DYNAMIC_BROKER"),
    "producer.properties": f"bootstrap.servers=a:9092\nacks=1\nclient.id=shop\n"
                           f"sasl.jaas.config={JAAS}\nlinger.ms=20\n",
    "librdkafka.conf": f"metadata.broker.list=a:9092\ngroup.id=shop\nsasl.password={SECRET}\n"
                       "fetch.wait.max.ms=100\n",
    "application.properties": f"spring.kafka.consumer.group-id=${{app.name:shop}}\n"
                              f"spring.kafka.ssl.key-password={SECRET}\n#---\n"
                              "spring.kafka.producer.retries=3\n",
    "application.yml": f"""\
spring:
  kafka:
    consumer:
      group-id: shop
      max-poll-records: 50
    properties:
      sasl.jaas.config: {JAAS}
    producer: {{acks: all}}
""",
    "strimzi.yaml": f"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{name: shop}}
spec:
  kafka:
    version: 3.9.0
    replicas: 3
    config:
      min.insync.replicas: 2
      plugin.password: {SECRET}
    storage: {{type: persistent-claim, size: 100Gi}}
  zookeeper:
    replicas: 3
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: orders
  labels: {{strimzi.io/cluster: shop}}
spec: {{partitions: 6, replicas: 3}}
""",
    "values.yaml": f"""\
controller:
  replicaCount: 3
broker:
  replicaCount: 2
sasl:
  client:
    passwords: [{SECRET}]
extraConfig: |
  num.partitions=4
  ssl.key.password={SECRET}
""",
    "compose.yml": f"""\
services:
  kafka:
    image: apache/kafka:4.1.0
    restart: always
    environment: &shared
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_BROKER_RACK: east
      KAFKA_SSL_KEY_PASSWORD: {SECRET}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: ${{FACTOR:-1}}
""",
    ".env": f"export PARTITIONS=6\nKEY_PASSWORD='{SECRET}'\n",
}

INSERTIONS = [*"\n\t \\\"'=:,#{}[]&*|-\0\x1b\u202e", "${", "{{", "\\u", "\n---\n", "null"]
NUMBERS = ["0", "-1", "7", "2147483647", "2147483648", "9" * 20, "1e9", "0.5", ""]


def mutate(text, rng):
    lines = text.splitlines(keepends=True) or [""]
    near_secrets = [i for i in range(len(lines)) if SECRET in "".join(lines[i:i + 2])]
    index = rng.choice(near_secrets if near_secrets and rng.random() < 0.5 else range(len(lines)))
    line = lines[index]
    at = rng.randint(0, len(line))
    lines[index] = rng.choice([
        "", line * 2, "  " + line, line.lstrip(), line.rstrip("\n"), line[:at] + "\n",
        line[:at] + line[at + 1:], line + rng.choice(lines),
        line[:at] + rng.choice(INSERTIONS) + line[at:],
        line[:at] + re.sub(r"\d+", rng.choice(NUMBERS), line[at:], count=1),
        re.sub(r"\d+", rng.choice(NUMBERS), line),
    ])
    return "".join(lines[:index + 1] if rng.random() < 0.1 else lines)


class Mutations(ImportTest):
    def check(self, name, text, exit_codes=(0, 65)):
        others = {"server.properties": INPUTS["server.properties"]} if name == ".env" else {}
        result = self.run_import({name: text, **others})
        self.assertIn(result.exit_code, exit_codes, result.stderr)
        printed = result.stdout + result.stderr + json.dumps(result.report, indent=1)
        self.assertEqual(re.findall(f"(?im)^.*(?:{SECRET}|\x1b).*", printed), [])

    def test_the_undamaged_inputs_are_imported(self):
        for name, text in INPUTS.items():
            with self.subTest(name):
                self.check(name, text, (0,))

    def test_a_secret_that_joins_the_previous_value_is_not_printed(self):
        for name, text in INPUTS.items():
            with self.subTest(name):
                self.check(name, re.sub(f"\n(?=.*{SECRET})", "", text, count=1))

    def test_damaged_inputs_neither_crash_nor_leak(self):
        for name, original in INPUTS.items():
            for seed in range(SEEDS):
                rng = random.Random(f"{name} {seed}")
                text = original
                for _ in range(rng.randint(1, 3)):
                    text = mutate(text, rng)
                with self.subTest(name=name, seed=seed):
                    self.check(name, text)


if __name__ == "__main__":
    unittest.main()
