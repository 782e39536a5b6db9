"""Scenarios that combine tiered storage, share groups and separate disks."""

from cases import SECOND, VERSIONS, Case, Random, Removal, empty_cluster, step
from mixed_cases import LEADER, add_consumers, add_hazard, add_removal, ordinary_step, producer

DURATION = 32
AUDIT_START_NS = DURATION * SECOND - 1
FEATURES = ("tiered", "share", "disks")


def add_tiered_storage(rng, scenario):
    cluster = scenario["cluster"]
    cluster["config"] |= {
        "remote.log.storage.system.enable": True,
        "rlmm.config.remote.log.metadata.topic.num.partitions": rng.one(1, 2),
        "remote.log.manager.task.interval.ms": 1000,
        "log.retention.check.interval.ms": 1500,
        "log.initial.task.delay.ms": 1000,
    } | rng.subset({"remote.log.reader.threads": 1})
    cluster["remoteStore"] = rng.subset({"latency": "60ms", "bandwidth": "1MB/s", "errors": 0.05})
    config = scenario["topics"]["events"]["config"]
    config |= {"remote.storage.enable": True, "segment.ms": 3000}
    config |= rng.one({"local.retention.ms": 2000}, {"local.retention.bytes": 1000})
    if scenario["run"]["kafka"] >= "4.3":
        cluster["config"] |= rng.subset({"follower.fetch.last.tiered.offset.enable": True})
    if scenario["run"]["kafka"] >= "4.4":
        config |= rng.subset({"remote.copy.lag.ms": 1500})
    at, seconds = rng.uniform(5, 20), rng.one(2, 8)
    fault = rng.one({"outage": True}, {"stall": True}, {"errors": 0.5}, {"latency": "700ms"})
    fault |= rng.subset({"operations": [rng.one("copy", "fetch", "fetch-index", "delete")]})
    return [
        step(at, "remote-store", rng.one(None, LEADER), seconds, **fault),
        step(rng.uniform(12, 22), "reassign", topic="events", random=True),
        step(at, rng.one("crash", "pause"), "remote-metadata:events-0", seconds),
    ]


def add_tiered_removal(rng, scenario):
    """Compaction is impossible in a tiered topic."""
    at = rng.one(12, 24)
    if rng.percent(50):
        action = step(at, "delete-records", topic="events", partition=0, offset=at // 2)
        removal = Removal("delete-records", at * SECOND, at // 2)
    else:
        limit = rng.one({"retention.ms": 12000}, {"retention.bytes": 4000})
        action = step(at, "config", topic="events", set=limit)
        removal = Removal("retention", at * SECOND)
    scenario["timeline"].append(action)
    return removal


def share_rules(rng, version, explicit):
    """Only the first rule of an explicit consumer has a final outcome other than acceptance."""
    delays = [
        {"offsets": rng.randint(5, 40), "until": "20s", "do": "crash", "deliveryCount": 1},
        {"offsets": rng.randint(5, 40), "until": "20s", "do": "hold", "for": rng.one("1s", "6s")},
    ]
    if not explicit:
        return rng.sample(delays, rng.one(0, 1))
    delays.append({"probability": 0.2, "deliveryCount": 1, "do": "release"})
    if version >= "4.2":
        delays.append({"offsets": rng.randint(5, 40), "do": "renew", "for": "6s"})
    poison = {"every": rng.randint(7, 20), "do": rng.one("reject", "release")}
    return [poison, *rng.sample(delays, rng.one(0, 1, 2))]


def add_share_group(rng, scenario):
    cluster, version = scenario["cluster"], scenario["run"]["kafka"]
    cluster["config"] |= {
        "share.coordinator.state.topic.num.partitions": rng.one(1, 2),
        "group.share.min.record.lock.duration.ms": 1000,
        "group.share.min.heartbeat.interval.ms": 1000,
        "group.share.heartbeat.interval.ms": 1000,
    } | rng.subset({
        "group.share.partition.max.record.locks": 100,
        "share.coordinator.snapshot.update.records.per.snapshot": 5,
        "share.coordinator.state.topic.prune.interval.ms": 4000,
    })
    group = {
        "share.auto.offset.reset": "earliest",
        "share.isolation.level": "read_committed",
        "share.record.lock.duration.ms": 4000,
    }
    mode = rng.one("implicit", "explicit", "explicit")
    config = {"share.acknowledgement.mode": mode} | rng.subset({"max.poll.records": 3})
    if version == "4.1":
        cluster["features"] = {"share.version": 1}
    else:
        config |= rng.subset({"share.acquire.mode": "record_limit"})
    scenario["groups"] = {"workers": {"config": group}}
    scenario["workloads"]["workers"] = {
        "type": "share-group",
        "group": "workers",
        "topics": ["events"],
        "members": rng.randint(1, 3),
        "start": rng.one("3s", "3s", "18s"),
        "commit": rng.one("sync", "async", "none"),
        "renewInterval": "2s",
        "config": config,
        "rules": share_rules(rng, version, mode == "explicit"),
    } | rng.subset({"processingPerRecord": "20ms"})
    at, interruption = rng.uniform(20, 26), rng.one("crash", "shutdown", "pause", "isolate")
    return [
        step(at, interruption, "share-coordinator:workers/events-0", rng.one(1, 5)),
        step(at, interruption, "coordinator:workers", rng.one(1, 5)),
        step(at, "bounce", "client:workers", each="1s", kill=rng.percent(50)),
        step(at, "set-workload", workload="workers", members=rng.randint(1, 4)),
    ]


def add_disks(rng, scenario):
    scenario["cluster"]["config"]["log.dirs"] = "/d0,/d1,/d2"
    if throttle := rng.subset({"replica.alter.log.dirs.io.max.bytes.per.second": 1000}):
        scenario["timeline"] += [step(4, "config", broker=id_, set=throttle) for id_ in (1, 2, 3)]
    scenario.setdefault("storage", {})["directories"] = {"*/*": {}, "*/1": {"bandwidth": "1MB/s"}}
    for _ in range(rng.randint(1, 3)):
        scenario["timeline"].append(
            step(rng.uniform(5, 25), "move-replica", rng.one(None, LEADER), topic="events")
        )
    at, directory = rng.uniform(5, 22), f"directory:{rng.randint(1, 3)}/{rng.one(1, 2)}"
    return [
        step(at, "move-replica", broker=rng.randint(1, 3), **{"from": rng.one(0, 1)}),
        step(at, "disk", directory, 4, stall=True),
        step(at, rng.one("disk-fail", "disk-full"), directory, 4),
    ]


def feature_case(seed):
    rng = Random(seed)
    features = [name for name in FEATURES if name == FEATURES[seed % 3] or rng.percent(25)]
    scenario = empty_cluster(rng, seed, DURATION, zookeeper=False)
    if "share" in features:
        scenario["run"]["kafka"] = rng.choice(VERSIONS[2:])
    scenario["cluster"]["brokers"] |= rng.subset({"machine": {}})
    scenario["topics"]["events"] = {
        "partitions": rng.one(1, 1, 2),
        "replicationFactor": 3,
        "config": {},
    }
    scenario["workloads"]["first"] = producer(rng, "first", "all")
    add_consumers(rng, scenario)
    hazard = rng.one("unclean", "blackout", "last-replica") if rng.percent(20) else None
    if hazard:
        add_hazard(rng, scenario, hazard)
    for name, add in zip(FEATURES, (add_tiered_storage, add_share_group, add_disks), strict=True):
        if name in features:
            steps = add(rng, scenario)
            scenario["timeline"] += rng.sample(steps, rng.one(0, 1, 2))
    tiered = "tiered" in features
    removal = None
    if rng.percent(25):
        removal = (add_tiered_removal if tiered else add_removal)(rng, scenario)
    for _ in range(rng.one(0, 1, 2)):
        scenario["timeline"].append(ordinary_step(rng, scenario, migration=False))
    if rng.percent(30):
        scenario["chaos"] = {"profile": rng.one("light", "moderate", "heavy")}
    if tiered:
        scenario["workloads"]["auditor"] = {
            "type": "reader",
            "topics": list(scenario["topics"]),
            "start": f"{AUDIT_START_NS}ns",
            "config": {"auto.offset.reset": "earliest", "isolation.level": "read_committed"},
        }
    label = ", ".join([*features, hazard or "safe", *([removal.kind] if removal else [])])
    return Case(scenario, label, safe=not hazard, removal=removal)
