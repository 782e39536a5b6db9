"""Runs Apache Kafka's own command-line tools."""
import re
import uuid

import toolchains
from target import eventually, scenario, started

CLASSES = {
    "topics": "org.apache.kafka.tools.TopicCommand",
    "configs": "org.apache.kafka.tools.ConfigCommand",
    "consumer-groups": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
    "share-groups": "org.apache.kafka.tools.consumer.group.ShareGroupCommand",
    "console-share-consumer": "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
    "console-producer": "org.apache.kafka.tools.ConsoleProducer",
    "console-consumer": "org.apache.kafka.tools.consumer.ConsoleConsumer",
    "producer-perf-test": "org.apache.kafka.tools.ProducerPerformance",
    "consumer-perf-test": "org.apache.kafka.tools.ConsumerPerformance",
}
# A command and a pattern for its output, since several tools exit with 0 after an error.
# NAME is the topic and the group.
COMMANDS = [
    ("topics --create --topic NAME --partitions 1 --replication-factor 3"
     " --config min.insync.replicas=2", "Created topic NAME"),
    ("topics --list", "^NAME$"),
    ("configs --alter --topic NAME --add-config retention.ms=3600000", "Completed updating"),
    ("console-producer --topic NAME --reader-property parse.key=true", ""),
    ("configs --describe --topic NAME", "DYNAMIC_TOPIC_CONFIG:retention.ms=3600000"),
    ("configs --describe --broker 1 --all", "log.retention.hours=168 "),
    ("console-consumer --topic NAME --group NAME --from-beginning --max-messages 3"
     " --formatter-property print.key=true", "^a\tone\nb\ttwo\nc\tthree$"),
    ("consumer-groups --list --state", "^NAME +Empty"),
    ("consumer-groups --reset-offsets --group NAME --topic NAME --shift-by -2 --execute",
     r"^NAME +NAME +0 +1\b"),
    ("consumer-groups --describe --group NAME", "^NAME +NAME +0 +1 +3 +2 "),
    ("consumer-groups --delete --group NAME", "was successful"),
    ("share-groups --reset-offsets --group NAME --topic NAME --to-earliest --execute",
     r"^NAME +NAME +0 +0\b"),
    ("console-share-consumer --topic NAME --group NAME --max-messages 3", "^one\ntwo\nthree$"),
    ("share-groups --describe --group NAME", r"^NAME +NAME +0 +\d +0$"),
    ("topics --alter --topic NAME --partitions 3", ""),
    ("producer-perf-test --topic NAME --num-records 10000 --record-size 100 --throughput -1",
     "^10000 records sent"),
    ("consumer-perf-test --topic NAME --num-records 10003 --timeout 60000", ", 10003, "),
    ("topics --describe --topic NAME", r"Partition: 2\tLeader: \d\tReplicas: \S{5}\tIsr: \S{5}"),
    ("topics --delete --topic NAME", ""),
]


def test(arguments, logs):
    tools = {tool: toolchains.java(main_class) for tool, main_class in CLASSES.items()}
    name = f"tools-{uuid.uuid4().hex[:8]}"
    with started(arguments, logs, scenario()) as target, open(logs / "tools.log", "w") as log:
        for command, pattern in COMMANDS:
            tool, *options = command.replace("NAME", name).split()
            output = toolchains.output_of(
                *tools[tool], "--bootstrap-server", target.bootstrap, *options,
                stdin="a\tone\nb\ttwo\nc\tthree\n", timeout=180)
            log.write(f"$ kafka-{command}\n{output}")
            assert re.search(pattern.replace("NAME", name), output, re.MULTILINE), (
                f"kafka-{command} did not print {pattern!r}:\n{output}")
        eventually("the topic is deleted", lambda: target.leader(name) is None)
    return f"{len(COMMANDS)} commands"
