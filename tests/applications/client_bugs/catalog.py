"""Known bugs of released clients, each with a program and a scenario aimed at its trigger."""
import itertools
from dataclasses import dataclass

ORDERS = {"topic": "orders", "id": "json:/order"}
READING = {"input": ORDERS, "output": {"line": "read {id}"}}
WRITING = {"input": {"line": "accepted {id}"}, "output": ORDERS}
RELAYING = {"input": ORDERS, "output": {**ORDERS, "topic": "invoices"}}
SHOP = {"type": "producer", "topic": "orders", "rate": "5/s",
        "template": {"value": {"order": "{id}"}}}
INVOICES = {"assignment": {"0": [3, 2, 1], "1": [1, 2, 3]}}
FAST_FAILOVER = {"broker.session.timeout.ms": 2000, "broker.heartbeat.interval.ms": 500}
FREQUENT_METADATA = "topic.metadata.refresh.interval.ms=200"
CONFLUENT = "confluent-kafka=="
FRANZ = "github.com/twmb/franz-go@v"
# Replica lists that reassignments() cycles through, keeping or moving the leader.
SAME_LEADER = [[1, 2], [1, 3]]
NEW_LEADER = [[2, 3], [3, 1], [1, 2]]


@dataclass
class Bug:
    package: str  # With a version appended, the `release` argument of a toolchain.
    bad: str
    fixed: str
    program: str  # A file in this folder, and its arguments.
    violations: str  # A regular expression for the violation of the bad version.
    scenario: dict
    log: str = ""  # A regular expression for the program's output in that run.
    log_count: int = 1  # The minimum number of matches, which tells a loop from a single retry.


def topic(*replicas):
    return {"assignment": {"0": list(replicas)}, "config": {"min.insync.replicas": 2}}


def scenario(flow, delivery, timeline, config=None, **sections):
    shop = {} if flow is WRITING else {"shop": SHOP}
    return {"version": 1, "run": {"kafka": "4.4", "duration": "45s"},
            "cluster": {"controllers": {"mode": "kraft", "count": 1},
                        "brokers": {"count": 3, "racks": ["a", "b", "c"]}, "config": config or {}},
            "topics": {"orders": topic(1, 2, 3), "invoices": INVOICES},
            "workloads": {**shop, "app": {"type": "program"}}, "timeline": timeline,
            "application": {"drain": "60s",
                            "flows": [{"name": "order", **flow, "delivery": delivery}]},
            **sections}


def reassignments(assignments, count, every_ms):
    """Each one removes a replica of orders-0, which starts a new leader epoch."""
    return [{"at": f"{10000 + index * every_ms}ms", "do": "reassign",
             "with": {"partitions": [{"topic": "orders", "partition": 0, "replicas": replicas}]}}
            for index, replicas in zip(range(count), itertools.cycle(assignments))]


def slow_link(brokers, **settings):
    return {"at": "8s", "do": "link", "between": [brokers, "client:app"], "with": settings,
            "for": "30s"}


BUGS = {
    # A Fetch response is accepted while the position is validated. The validation then seeks back.
    # Other brokers announce the new epoch while the leader's response is still in flight.
    "librdkafka-4261": Bug(
        CONFLUENT, "2.1.0", "2.1.1", f"confluent_reader.py {FREQUENT_METADATA}",
        "output-duplicated",
        scenario(READING, "exactly-once", [
            {**slow_link("broker:1", latency="600ms"), "symmetric": False},
            *reassignments(SAME_LEADER, 7, 4000)])),
    # A leader epoch that arrives during a validation is ignored, so every retry is fenced.
    "librdkafka-4433": Bug(
        CONFLUENT, "2.2.0", "2.3.0", "confluent_reader.py debug=topic,fetch", "output-missing",
        scenario(READING, "at-least-once", [
            slow_link("brokers", latency="400ms"), *reassignments(SAME_LEADER, 10, 700)]),
        log="OffsetForLeaderEpoch requested failed: Broker: Leader epoch is older", log_count=50),
    # A disconnect advances the next expected sequence number. If the first retried batch is then
    # refused and the second is out of order, the error is fatal. The slow link separates the two
    # batches, so that the ISR can recover between them.
    "librdkafka-4438": Bug(
        CONFLUENT, "2.2.0", "2.3.0", "confluent_writer.py", "program-failed",
        scenario(WRITING, "at-least-once", [
            slow_link("broker:1", bandwidth="30Kbit/s"),
            {"every": "8s", "from": "10s", "count": 3, "do": "shutdown", "target": "broker:2",
             "for": "4s"},
            {"every": "8s", "from": "12s", "count": 3, "do": "drop-request",
             "with": {"api": "Produce"}},
        ], FAST_FAILOVER, topics={"orders": topic(1, 2)}),
        log="sequence desynchronization|rewound sequence"),
    # A consumer that fetches from a follower also sends ListOffsets there, and is refused.
    "librdkafka-4616": Bug(
        CONFLUENT, "2.6.0", "2.6.1",
        "confluent_reader.py --rewind-after 100 client.rack=b debug=topic", "output-missing",
        scenario(READING, "at-least-once", [], {
            "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector"}),
        log="failed to query logical offset .*: Not leader for partition", log_count=50),
    # A broker with stale metadata does not know the topic, so the partition loses its leader. The
    # client assigns a leader again only in a higher epoch.
    "librdkafka-4804": Bug(
        CONFLUENT, "2.6.1", "2.8.0",
        f"confluent_reader.py {FREQUENT_METADATA} topic.metadata.propagation.max.ms=0",
        "output-missing",
        scenario(READING, "at-least-once", [
            {"at": "9s", "do": "hold", "between": ["broker:3", "controllers"], "for": "10s"},
            {"at": "10s", "do": "create-topic", "with": {"topic": "orders", **topic(1, 2)}},
        ], {"broker.session.timeout.ms": 30000, "auto.create.topics.enable": False},
            topics={"invoices": INVOICES}), log="partition count changed from 1 to 0"),
    # Without a subscription, nothing clears a finished coordinator lookup, so no second one starts.
    "kafka-13563": Bug(
        "", "3.1.0", "3.1.2", "AsyncCommitter.java", "program-failed",
        scenario(READING, "at-least-once", [
            {"every": "8s", "from": "10s", "count": 2, "do": "crash",
             "target": "coordinator:reader", "for": "4s"},
        ], FAST_FAILOVER), log="no commit has succeeded"),
    # Only an error response makes the producer look for a new coordinator; a dead one sends none.
    "aiokafka-1135": Bug(
        "aiokafka==", "0.12.0", "0.13.0", "aiokafka_writer.py", "program-failed",
        scenario(WRITING, "exactly-once", [
            {"at": "10s", "do": "crash", "target": "txn-coordinator:writer", "for": "30s"},
        ], FAST_FAILOVER), log="the transaction is stuck"),
    # New records that are buffered during a retry get no sequence numbers.
    "sarama-3354": Bug(
        "github.com/IBM/sarama@v", "1.46.2", "1.46.3", "sarama_writer/main.go", "program-failed",
        scenario(WRITING, "at-least-once", [
            slow_link("brokers", latency="20ms"), *reassignments(NEW_LEADER, 3, 4000)]),
        log="message out of sequence"),
    # A batch that was appended expires after REQUEST_TIMED_OUT. The next batch reuses its sequence
    # numbers, and the leader acknowledges it as a duplicate.
    "franz-go-1217": Bug(
        FRANZ, "1.20.6", "1.20.7", "franz_writer/main.go", "lost-write",
        scenario(WRITING, "at-least-once", [
            {"at": "10s", "do": "pause", "target": "broker:2", "for": "6s"},
        ], expect={"allow": [{"violation": "output-without-input",
                              "because": "a send that timed out may have been written"}]}),
        log="records have timed out"),
    # An epoch validation that is pending during an abort overwrites the rewound position.
    "franz-go-undone-rewind": Bug(
        FRANZ, "1.21.3", "1.21.4", "franz_aborter/main.go", "output-missing",
        scenario(RELAYING, "exactly-once", [
            slow_link("brokers", latency="100ms"), *reassignments(NEW_LEADER, 20, 1300)])),
    # The client gives up on a commit that succeeded, and then reports a successful abort.
    "franz-go-lost-commit": Bug(
        FRANZ, "1.22.3", "1.22.4", "franz_committer/main.go", "output-duplicated",
        scenario(WRITING, "exactly-once", [
            {"at": "8s", "do": "drop-response", "with": {"api": "EndTxn", "count": 7}}]),
        log="aborting: "),
}
