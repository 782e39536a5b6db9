"""A probing producer measures the outage of one partition under one generated fault."""

from itertools import pairwise

from cases import SECOND, Case, Random, empty_cluster, step

DURATION = 28
# Tolerances in seconds; README.md derives them.
MAX_OVERSTATEMENT = 0.25
MAX_UNDERSTATEMENT = 1.5

PROBE = {
    "type": "producer",
    "topic": "events",
    "start": "2s",
    "rate": "10/s",
    "value": {"size": 40},
    "config": {
        "acks": "all",
        "linger.ms": 0,
        "request.timeout.ms": 400,
        "metadata.max.age.ms": 300,
        "retry.backoff.ms": 50,
        "retry.backoff.max.ms": 50,
        "reconnect.backoff.ms": 50,
        "reconnect.backoff.max.ms": 50,
        "socket.connection.setup.timeout.ms": 200,
        "socket.connection.setup.timeout.max.ms": 200,
    },
}


def faults(rng):
    """Broker 1 is the leader; brokers 2 and 3 follow."""
    at, seconds = rng.uniform(4, 6), rng.uniform(2, 9)
    latency = rng.one("2s", "4s")
    options = {}
    for role, number in (("leader", 1), ("follower", 2)):
        broker = f"broker:{number}"
        for action in ("crash", "shutdown", "pause", "isolate", "power-loss", "disk-full"):
            options[f"{action} {role}"] = [step(at, action, broker, seconds)]
        options[f"disk-wipe {role}"] = [step(at, "disk-wipe", broker, rng.one(0.5, seconds))]
        options[f"disk-stall {role}"] = [step(at, "disk", broker, seconds, write=latency)]
        options[f"disk-fail {role}"] = [
            step(at, "disk-fail", f"directory:{number}/{rng.one(0, 1)}")
        ]
    for role, peer in (("follower", "broker:2"), ("client", "clients")):
        link = {"seconds": seconds, "between": rng.sample(["broker:1", peer], 2)}
        for action in ("partition", "hold"):
            options[f"{action} {role}"] = [
                step(at, action, **link) | rng.subset({"symmetric": False})
            ]
        options[f"loss {role}"] = [step(at, "link", loss=1, **link)]
        options[f"latency {role}"] = [step(at, "link", latency=latency, **link)]
    options["isolate client"] = [step(at, "isolate", "clients", seconds)]
    options["min-isr"] = [step(at, rng.one("crash", "shutdown"), "broker:[2-3]", seconds)]
    options["crash controller"] = [step(at, "crash", "controller:active", seconds)]
    options["harmless cut"] = [step(at, "partition", None, seconds, ["broker:2", "broker:3"])]
    return options


def probe_case(seed):
    rng = Random(seed)
    scenario = empty_cluster(rng, seed, DURATION, zookeeper=rng.percent(30))
    label, scenario["timeline"] = rng.choice(list(faults(rng).items()))
    if label.startswith("disk-fail"):
        scenario["cluster"]["config"]["log.dirs"] = "d0,d1"
    scenario["topics"]["events"] = {"assignment": {"0": [1, 2, 3]}}
    scenario["workloads"]["probe"] = PROBE
    return Case(scenario, f"probe, {label}", safe="wipe" not in label, probed=True)


def check_outage(run, sends):
    times = sorted(send.time_ns for send in sends if send.acknowledged)
    if not times:
        yield "the probe got no acknowledgement"
        return
    if times[-1] < (DURATION - 1) * SECOND:
        times.append(run["endNs"])  # The partition never recovered.
    gap, start = max((after - before, before) for before, after in pairwise(times))
    outages = {each["name"]: each["unwritable"] for each in run["outages"]["partitions"]}
    reported = outages["events-0"]["longestNs"] if "events-0" in outages else 0
    if not -MAX_OVERSTATEMENT <= (gap - reported) / SECOND <= MAX_UNDERSTATEMENT:
        yield (
            f"outage: reported {reported / SECOND:.3f} s, "
            f"but the probe waited {gap / SECOND:.3f} s from {start / SECOND:.3f} s"
        )
