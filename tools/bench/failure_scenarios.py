"""Ten scenarios with heavy chaos, each with a weakness, and the remedies for their failures."""

from typing import Any

Json = dict[str, Any]
EARLIEST = {"auto.offset.reset": "earliest"}
COMMITTED = EARLIEST | {"isolation.level": "read_committed"}


def producer(config: Json | None = None, keys: int = 10, **fields: object) -> Json:
    return {"type": "producer", "topic": "in", "rate": "15/s", "arrival": "poisson",
            "key": {"gen": "uniform", "cardinality": keys}, "config": config or {}} | fields


def group(config: Json | None = None, topic: str = "in", **fields: object) -> Json:
    return {"type": "consumer-group", "group": "g", "members": 2, "topics": [topic],
            "config": EARLIEST | (config or {})} | fields


def scenario(workloads: Json, config: Json | None = None, kafka: str = "4.4",
             controllers: Json | None = None, checks: tuple[str, ...] = ()) -> Json:
    topic = {"partitions": 3, "replicationFactor": 3, "config": config or {}}
    has_output = any("to" in workload for workload in workloads.values())
    return {
        "version": 1, "run": {"kafka": kafka, "duration": "45s"},
        "cluster": {"brokers": {"count": 3}, "controllers": controllers or {"count": 3},
                    "config": {"min.insync.replicas": 2, "offsets.topic.num.partitions": 2,
                               "transaction.state.log.num.partitions": 2}},
        "topics": {"in": topic} | ({"out": topic} if has_output else {}), "workloads": workloads,
        "chaos": {"profile": "heavy", "from": "8s"}, "expect": {"invariants": ["all", *checks]}}


SCENARIOS: dict[str, Json] = {name: fields | {"name": name} for name, fields in {
    "acks-one": scenario({"p": producer({"acks": 1}), "g": group()}),
    "retries": scenario({"p": producer({"enable.idempotence": False, "request.timeout.ms": 2000}),
                         "g": group()}, checks=("key-order",)),
    "keys": scenario({"p": producer(keys=2), "g": group()}, checks=("key-order",)),
    "unclean": scenario({"p": producer(), "g": group()},
                        {"unclean.leader.election.enable": True, "min.insync.replicas": 1}),
    "pipeline": scenario({
        "p": producer(), "g": group(COMMITTED, "out"),
        "t": {"type": "transform", "group": "t", "members": 2, "topics": ["in"], "to": "out",
              "consumerConfig": COMMITTED}}, kafka="3.9", checks=("key-order",)),
    "zookeeper": scenario({"p": producer({"acks": 1}), "g": group()}, kafka="3.9",
                          controllers={"mode": "zookeeper"}),
    "one-copy": scenario({"p": producer(), "g": group()}, {"min.insync.replicas": 1}, "3.9"),
    "latest": scenario({"p": producer(start="5s"),
                        "g": group({"auto.offset.reset": "latest", "group.protocol": "consumer",
                                    "auto.commit.interval.ms": 20_000})}),
    "share": scenario({"p": producer({"acks": 1}), "s": {
        "type": "share-group", "group": "s", "members": 2, "topics": ["in"]}}),
    "retention": scenario({"p": producer(), "g": group()},
                          {"retention.ms": 4000, "segment.ms": 2000}),
}.items()}
SCENARIOS["retention"]["cluster"]["config"] |= {"log.retention.check.interval.ms": 2000,
                                                "log.initial.task.delay.ms": 0}

# The values of --set that remove each cause.
REMEDIES = {
    "acks-1": ["/workloads/p/config/acks=all"],
    "no-idempotence": ["/workloads/p/config/acks=all",
                       "/workloads/p/config/enable.idempotence=true"],
    "request-outlives-producer": ["/workloads/p/config/transactional.id=p"],
    "unclean-election": ["/topics/in/config/unclean.leader.election.enable=false"],
    "offset-reset": ["/workloads/g/config/auto.offset.reset=earliest"],
    "retention-too-short": ["/topics/in/config/retention.ms=604800000"],
    "pre-vote": ["/run/kafka=4.0"],
    "late-end-without-epochs": ["/run/kafka=4.0"],
} | {switch: [f"/protocol/{switch}=on"] for switch in (
    "commits-in-order", "leadership-awaits-registration", "producer-begins-at-zero",
    "share-start-persisted")}
