"""Scenarios that make a consumer group lose its commits, reset its offsets or drop its work."""

from cases import SECOND, Case, Random, Removal, empty_cluster, step
from mixed_cases import add_hazard, ordinary_step, producer

COORDINATOR = "coordinator:audit"
# All brokers except the coordinator.
STANDBYS = ["brokers", "!" + COORDINATOR]
MEMBERS = "client:audit"
HAZARDS = ("one-replica", "min-isr", "unclean", "no-commit", "retention", "truncation", "early")


def lose_commits(rng, scenario, hazard):
    config = scenario["cluster"]["config"]
    destruction = rng.one("power-loss", "power-loss", "disk-wipe")
    if hazard == "one-replica":
        config["offsets.topic.replication.factor"] = 1
        return [step(11, destruction, COORDINATOR, 1)]
    config["min.insync.replicas"] = 1
    if hazard == "min-isr":
        return [step(7, "shutdown", STANDBYS, 7), step(11, destruction, COORDINATOR, 1)]
    config["unclean.leader.election.enable"] = True
    return [step(rng.one(4, 7), "shutdown", STANDBYS, 8), step(11, "crash", COORDINATOR, 12)]


def shorten_retention(scenario):
    scenario["cluster"]["config"] |= {
        "log.retention.check.interval.ms": 1500,
        "log.initial.task.delay.ms": 1000,
    }
    scenario["topics"]["events"]["config"] |= {"segment.ms": 2000, "retention.ms": 4000}
    return Removal("retention", 4 * SECOND)


def consumer_case(seed):
    rng = Random(seed)
    scenario = empty_cluster(rng, seed, 32, zookeeper=rng.percent(20))
    scenario["cluster"]["config"] |= {"log.flush.start.offset.checkpoint.interval.ms": 1000}
    scenario["topics"]["events"] = {
        "partitions": rng.one(1, 2),
        "replicationFactor": 3,
        "config": {"min.insync.replicas": 2},
    }
    config: dict = {
        "auto.offset.reset": rng.one("earliest", "latest", "latest"),
        "isolation.level": "read_committed",
    }
    modern = scenario["run"]["kafka"] != "3.9" and rng.percent(40)
    if modern:
        config["group.protocol"] = "consumer"
    else:
        config["session.timeout.ms"] = 7000
    group = {
        "type": "consumer-group",
        "group": "audit",
        "topics": ["events"],
        "start": "2s",
        "members": rng.one(1, 2),
        "commit": rng.one("auto", "sync", "async"),
        "config": config,
    }
    scenario["workloads"] = {"first": producer(rng, "first", "all"), "audit": group}
    hazard, removal = rng.choice(HAZARDS), None
    if hazard == "no-commit":
        group["commit"] = "auto"
        config["auto.commit.interval.ms"] = 20000
    elif hazard == "retention":
        removal = shorten_retention(scenario)
    elif hazard == "truncation":
        add_hazard(rng, scenario, rng.one("unclean", "one-replica", "last-replica"))
    elif hazard == "early":
        group["processing"] = "900ms"
        group |= rng.one(
            {"pattern": "at-most-once", "commit": "sync"}, {"work": "handed-over", "commit": "auto"}
        )
    else:
        scenario["timeline"] += lose_commits(rng, scenario, hazard)
    if rng.percent(85):
        outage = rng.one("kill-client", "kill-client", "pause", "isolate")
        scenario["timeline"].append(step(rng.uniform(8, 11), outage, MEMBERS, rng.one(3, 12)))
    if rng.percent(30):
        scenario["timeline"].append(ordinary_step(rng, scenario, migration=False))
    if rng.percent(15):
        scenario["chaos"] = {"profile": rng.one("light", "moderate")}
    return Case(scenario, f"consumers, {hazard}", safe=False, removal=removal)
