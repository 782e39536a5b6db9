"""If `explore` passes with N faults, no random schedule of N such faults may lose data.

The schedules share no code with the search: their targets, times, durations and seeds are random,
and they run on the full scenario. Half of the later faults begin or end near the end of the
previous one. Only the disks of a quorum's majority are spared.

    explore_schedules_test.py --clusters 1..200 --schedules 60 --faults 2

With --compare, each search must also have the same findings with --no-shortcuts, and the files of
its confirmed failures must fail.
"""

import argparse
import collections
import json
import random
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call_json, odradek

FEATURES = ("plain", "group", "transactions", "share", "tiered", "disks", "compact", "transform")
SERVER_FAULTS = {
    "crash": "crash",
    "pause": "pause",
    "power-loss": "power-loss",
    "lost-disk": "disk-wipe",
}
CUTS = ("network-cut", "replication-cut", "response-cut")
LOSSES = {
    "lost-write", "unseen", "leader-has-committed", "lost-processing", "poll-skip", "txn-atomic",
    "share-record-skipped", "tiered-durability", "compaction-keeps-latest",
}


def add_clients(rng, scenario, features):
    workloads = scenario["workloads"]
    producer = workloads["p"] = {
        "type": "producer",
        "topic": "t",
        "rate": rng.choice(["2/s", "5/s", "20/s"]),
        "start": rng.choice(["4s", "15s"]),
        "key": {"gen": "uniform", "cardinality": 50},
        "config": {"acks": 1} if rng.random() < 0.05 else {},
    }
    if "transactions" in features:
        producer |= {"config": {"transactional.id": "p"}, "transactions": {"records": 5}}
    reader = {"topics": ["t"], "start": "4s"}
    if "group" in features:
        config = {"auto.offset.reset": rng.choice(["earliest", "latest"])}
        if scenario["run"]["kafka"] >= "4.0":
            config["group.protocol"] = rng.choice(["classic", "consumer"])
        workloads["g"] = reader | {"type": "consumer-group", "group": "g", "config": config}
        workloads["g"]["commit"] = rng.choice(["auto", "sync"])
    if "share" in features:
        scenario["cluster"]["config"]["share.coordinator.state.topic.num.partitions"] = 2
        workloads["s"] = reader | {"type": "share-group", "group": "s", "members": 2}
        reset = {"share.auto.offset.reset": rng.choice(["earliest", "latest"])}
        scenario["groups"] = {"s": {"config": reset}}
    if "transform" in features:
        scenario["topics"]["out"] = {"replicationFactor": 3}
        workloads["x"] = reader | {"type": "transform", "group": "x", "to": "out"}
        if scenario["run"]["seed"] % 3:
            workloads["x"]["consumerConfig"] = {"auto.offset.reset": "earliest"}


def add_storage(rng, scenario, features):
    config, topic = scenario["cluster"]["config"], scenario["topics"]["t"]["config"]
    model = rng.choice(["lose-unsynced"] * 3 + ["lose-random-unsynced", "torn-tail"])
    scenario["storage"] = {"default": {"powerLoss": model, "fsync": rng.choice(["2ms", "50ms"])}}
    if "tiered" in features:
        config |= {
            "remote.log.storage.system.enable": True,
            "rlmm.config.remote.log.metadata.topic.num.partitions": 2,
            "remote.log.manager.task.interval.ms": 2000,
            "log.retention.check.interval.ms": 2000,
            "log.initial.task.delay.ms": 1000,
        }
        topic |= {"remote.storage.enable": True, "local.retention.ms": 4000, "segment.ms": 4000}
    elif "compact" in features:
        topic |= {"cleanup.policy": "compact", "segment.ms": 4000}
    elif rng.random() < 0.3:
        topic["segment.ms"] = 1000
    if "disks" in features:
        config["log.dirs"] = "/d0,/d1"
        scenario["storage"]["directories"] = {"*/*": {}}


def generate(rng, seed):
    """Returns a cluster that is safe or nearly safe, and the kinds of fault to try on it."""
    features = {FEATURES[seed % len(FEATURES)]} | {f for f in FEATURES if rng.random() < 0.15}
    version = rng.choice(["4.2", "4.4"] if "share" in features else ["3.9", "3.9", "4.0", "4.4"])
    config = {
        "offsets.topic.num.partitions": 3,
        "transaction.state.log.num.partitions": 3,
        "min.insync.replicas": rng.choice([2, 2, 2, 1]),
        "replica.lag.time.max.ms": rng.choice([5000, 10000]),
        "leader.imbalance.check.interval.seconds": 20,
    }
    cluster: dict = {"brokers": {"count": rng.choice([3, 3, 4, 5])}, "config": config}
    if version == "3.9" and rng.random() < 0.5 and "tiered" not in features:
        cluster["controllers"] = {"mode": "zookeeper"}
    else:
        cluster["controllers"] = {"count": 3, "combined": rng.random() < 0.3}
    if rng.random() < 0.25:
        cluster["brokers"]["racks"] = rng.choice([["a", "b", "c"], ["a", "b"]])
    topic = {
        "partitions": rng.choice([1, 3]),
        "replicationFactor": rng.choice([3, 3, 3, 2]),
        "config": {
            "min.insync.replicas": rng.choice([2, 2, 2, 1]),
            "unclean.leader.election.enable": rng.random() < 0.2,
        },
    }
    if "count" in cluster["controllers"] and seed % 5:  # Two faults break a static quorum.
        cluster["features"] = {"kraft.version": 1}
    accepted = rng.choice(["known-kafka-bugs", "pre-vote"])
    scenario = {
        "version": 1,
        "name": f"cluster-{seed}",
        "run": {"kafka": version, "seed": seed, "duration": "70s", "settle": "60s"},
        "cluster": cluster,
        "topics": {"t": topic},
        "workloads": {},
        "expect": {"allow": [{"cause": accepted, "because": "the search must go on"}]},
    }
    add_clients(rng, scenario, features)
    add_storage(rng, scenario, features)
    extra = {
        "disks": "failed-directory",
        "tiered": "store-outage",
        "share": rng.choice(["consumer-crash", "consumer-pause"]),
    }
    kinds = [rng.choice(["power-loss", "lost-disk"]), rng.choice(["crash", "pause", *CUTS])]
    return scenario, kinds + [kind for name, kind in extra.items() if name in features]


def servers_of(cluster):
    """Returns the selectors of the brokers and of the voters."""
    brokers = [f"broker:{i + 1}" for i in range(cluster["brokers"]["count"])]
    if cluster["controllers"].get("combined"):
        return brokers, brokers[:3]
    role = "zk" if "mode" in cluster["controllers"] else "controller"
    return brokers, [f"{role}:{i}" for i in range(3)]


def random_fault(rng, cluster, kind):
    brokers, voters = servers_of(cluster)
    broker = rng.choice(brokers)
    target = [rng.choice(voters) if rng.random() < 0.15 else broker]
    if (racks := len(cluster["brokers"].get("racks", []))) and rng.random() < 0.4:
        target = brokers[rng.randrange(racks) :: racks]
    if kind in SERVER_FAULTS:
        return {"do": SERVER_FAULTS[kind], "target": target}
    return {
        "network-cut": {
            "do": "partition",
            "between": [target, sorted({*brokers, *voters} - {*target})],
        },
        "replication-cut": {"do": "partition", "between": [broker, sorted({*brokers} - {broker})]},
        "response-cut": {"do": "partition", "between": [broker, "clients"], "symmetric": False},
        "failed-directory": {
            "do": "disk-fail",
            "target": f"{broker.replace('broker', 'directory')}/{rng.randrange(2)}",
        },
        "store-outage": {"do": "remote-store", "with": {"outage": True}},
        "consumer-crash": {"do": "kill-client", "target": f"client:s[{rng.randrange(2)}]"},
        "consumer-pause": {"do": "pause", "target": f"client:s[{rng.randrange(2)}]"},
    }[kind]


def random_times(rng, faults):
    """Yields the start and the duration of each fault, in milliseconds."""
    def any_duration():
        return rng.randint(100, rng.choice([2000, 30000]))

    at, duration = rng.randint(3000, 28000), any_duration()
    for _ in range(faults):
        yield at, duration
        during = at + rng.randint(0, duration)
        near_end = at + duration + rng.randint(-100, 2000)
        at, duration = rng.choice([(at, any_duration()), (during, any_duration()),
                                   (near_end, any_duration()),
                                   (during, max(100, near_end - during))])


def random_schedule(rng, cluster, kinds, faults):
    while True:
        steps = [{"at": f"{at}ms", "for": f"{duration}ms"}
                 | random_fault(rng, cluster, rng.choice(kinds))
                 for at, duration in random_times(rng, faults)]
        wiped = {server for s in steps if s["do"] == "disk-wipe" for server in s["target"]}
        if len(wiped.intersection(servers_of(cluster)[1])) < 2:
            return steps


def conclusions(result):
    findings = sorted((one["category"], one.get("cause", {}).get("name", ""), len(one["faults"]),
                       one["confirmed"], one["topics"], (one["remedy"] or {}).get("change", ""))
                      for one in result["findings"])
    return result["verdict"], findings, [one["violations"] for one in result["accepted"]]


def compare_shortcuts(scenario, options, short, totals):
    _, long = call_json("explore", scenario, *options, "--no-shortcuts")
    totals["events without shortcuts"] += long["cost"]["events"]
    if conclusions(short) != conclusions(long):
        totals["missed"] += 1
        print("DIFFERENT", conclusions(short), conclusions(long), json.dumps(scenario), sep="\n")


def check_saved_findings(result, totals):
    for finding in result["findings"]:
        if finding["fails"] and finding["file"] and finding["category"] in ("loss", "invariant"):
            totals["saved findings"] += 1
            if odradek("run", finding["file"], "-q").returncode != 1:
                totals["missed"] += 1
                print("NOT REPEATED", Path(finding["file"]).read_text(), flush=True)


def check_cluster(seed, arguments, totals):
    faults, schedules = arguments.faults, arguments.schedules
    rng = random.Random(seed)
    scenario, kinds = generate(rng, seed)
    options = ("--faults", faults, "--kinds", ",".join(kinds), "--jobs", 1, "-v")
    with tempfile.TemporaryDirectory() as folder:
        code, result = call_json("explore", scenario, *options, "--out", folder)
        if arguments.compare:
            check_saved_findings(result, totals)
    totals[result["verdict"]] += 1
    print(seed, *options[:4], result["verdict"], *result["causes"], *result["gaps"][:1], flush=True)
    totals["events"] += result["cost"]["events"]
    if arguments.compare:
        compare_shortcuts(scenario, options, result, totals)
    for _ in range(schedules if code == 0 else 0):
        scenario["timeline"] = random_schedule(rng, scenario["cluster"], kinds, faults)
        scenario["run"]["seed"] = rng.randrange(10**6)
        (run,) = call_json("run", scenario)[1]["variants"][0]["runs"]
        totals["schedules"] += 1
        lost = [v for v in run["violations"] if v["name"] in LOSSES and not v["expected"]]
        if lost or (run["records"]["lost"] and not run["violations"]):
            totals["missed"] += 1
            print("MISSED", [(v["name"], v.get("cause", {}).get("name")) for v in lost])
            print(json.dumps(scenario), flush=True)
            return


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clusters", default="1..8", help="the seeds of the clusters")
    parser.add_argument("--schedules", type=int, default=6, help="for each cluster that passes")
    parser.add_argument("--faults", type=int, default=1)
    parser.add_argument("--compare", action="store_true", help="also search without shortcuts")
    arguments = parser.parse_args()
    first, last = map(int, arguments.clusters.split(".."))
    totals: collections.Counter = collections.Counter()
    for seed in range(first, last + 1):
        check_cluster(seed, arguments, totals)
    print(dict(totals))
    return int(totals["missed"] > 0 or totals["schedules"] == 0)


if __name__ == "__main__":
    sys.exit(main())
