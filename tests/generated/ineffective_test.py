"""A scenario with one ineffective step or expectation never passes.

A seed selects a passing scenario, one way to make a part ineffective, and a command. The scenario
must pass without that part, so nothing else can be the reason.
"""

import argparse
import functools
import json
import random
import sys
from collections.abc import Callable
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call

DURATION = 20
INCONCLUSIVE, INVALID = 2, 65
CLUSTERS = [("3.9", "kraft"), ("4.1", "kraft"), ("4.4", "kraft"), ("3.9", "zookeeper")]


def passing_scenario(kafka, mode, brokers):
    return {
        "version": 1,
        "name": "ineffective",
        "run": {"kafka": kafka, "seed": 1, "duration": f"{DURATION}s"},
        "cluster": {
            "controllers": {"mode": mode} if mode == "zookeeper" else {"count": 1},
            "brokers": {"count": brokers},
            "config": {"offsets.topic.num.partitions": 1, "group.initial.rebalance.delay.ms": 0}},
        "topics": {"orders": {"partitions": 2, "replicationFactor": 3},
                   "refunds": {"replicationFactor": 3}},
        "workloads": {
            "shop": {"type": "producer", "topic": "orders", "rate": "5/s"},
            "billing": {"type": "consumer-group", "group": "billing", "topics": ["orders"],
                        "config": {"auto.offset.reset": "earliest"}}},
        "timeline": [
            {"id": "cut", "at": "3s", "do": "partition", "for": "1s",
             "between": ["broker:1", "broker:2"]},
            {"id": "down", "at": "6s", "do": "crash", "target": "broker:3", "for": "8s"}],
        "expect": {},
    }


def event(name, **where):
    return {"event": name, "where": where} if where else {"event": name}


# These could match, but do not in a passing scenario.
ABSENT = {
    "rare event": lambda _: event("LeaderElected", topic="orders") | {"count": 1000},
    "metric": lambda _: {"metric": "partition.isr", "labels": {"topic": "orders"}, "op": "==",
                         "value": 1, "holds": "1h"},
}
# These cannot match.
DEAD = {
    "topic": lambda _: event("LeaderElected", topic="order"),
    "partition": lambda r: event("LeaderElected", topic="orders", partition=r.randint(2, 9)),
    "state": lambda r: event("GroupStateChanged", state=r.choice(["STABLE", "RUNNING"])),
    "broker": lambda r: event("BrokerFenced", broker=r.randint(6, 99)),
    "group": lambda _: event("GroupStateChanged", group="biling"),
    "client": lambda _: event("ProduceError", client="shops[0]"),
    "field": lambda _: event("BrokerFenced", topic="orders"),
    "real client": lambda _: event("RequestReceived", api="OffsetCommit"),
    "transaction": lambda _: event("TransactionStateChanged"),
    "range": lambda r: {"metric": "partition.isr", "labels": {"topic": "orders"}, "op": ">",
                        "value": r.randint(6, 9)},
}
CONDITIONS = ABSENT | DEAD


def fault(r):
    return {"do": r.choice(["crash", "pause", "isolate", "power-loss"]),
            "target": f"broker:{r.randint(1, 2)}", "for": f"{r.randint(1, 3)}s"}


def while_down(r, action, **more):
    return [{"at": f"{r.randint(7, 12)}s", "do": action, "target": "broker:3", **more}]


def late(r):
    return f"{DURATION + r.choice([0, 1, 30, 3600])}s"


# Each returns steps, of which the last one has no effect.
STEPS = {
    "late": lambda r: [{"at": late(r), **fault(r)}],
    "every": lambda r: [{"every": "5s", "from": late(r), "until": "2h", **fault(r)}],
    "after an absent step": lambda r: [
        {"id": "first", "optional": True, "at": late(r), **fault(r)},
        {"after": "first", **fault(r)}],
    "long after": lambda r: [{"after": "cut", "delay": late(r), **fault(r)}],
    "crash while down": lambda r: while_down(r, "crash", **{"for": "1s"}),
    "pause while down": lambda r: while_down(r, "pause", **{"for": "1s"}),
    "shutdown while down": lambda r: while_down(r, "shutdown", **{"for": "1s"}),
    "bounce while kept down": lambda _: [
        {"at": "6s", "do": "kill-client", "target": "client:billing", "for": "8s"},
        {"at": "10s", "do": "bounce", "target": "client:billing"},
    ],
    "resume": lambda r: [{"at": "5s", "do": "resume", "target": f"broker:{r.randint(1, 3)}"}],
    "heal nothing": lambda r: [{"at": f"{r.randint(5, 19)}s", "do": "heal"}],
    "heal too late": lambda _: [{"at": "5s", "do": "heal", "with": {"step": "cut"}}],
    "heal elsewhere": lambda _: [{"at": "3500ms", "do": "heal", "target": "broker:3"}],
    "nobody": lambda r: [fault(r) | {"at": "5s", "target": ["broker:1", "!broker:1"]}],
    **{f"trigger: {name}": lambda r, make=make: [{"when": make(r), **fault(r)}]
       for name, make in CONDITIONS.items()},
}


def add_steps(make, scenario, r):
    scenario["timeline"] += make(r)
    return scenario["timeline"][-1]


def add_condition(section, make, scenario, r):
    entry = {"name": "the question", "when": make(r)}
    scenario["expect"][section] = [entry]
    return entry if section == "sometimes" else None


def add_bound(bound, scenario, _):
    scenario["expect"]["metrics"] = [bound]


def add_idle_chaos(scenario, r):
    scenario["chaos"] = r.choice([
        {"faults": [{"every": "1h", **fault(r)}]},
        {"faults": [{"every": "1s", **fault(r)}], "budget": {"brokersDown": 0}}])


def add_replaced_value(scenario, r):
    scenario["topics"]["refunds"]["config"] = r.choice(
        [{"compression.type": "none"}, {"min.cleanable.dirty.ratio": 2}])


def add_foreign_key(scenario, _):
    scenario["workloads"]["shop"] |= {"librdkafkaConfig": {}, "config": {"max.block.ms": 1}}


# Each changes a scenario, and returns the entry that can be optional, if there is one.
WAYS: dict[str, Callable[..., object]] = {
    **{name: functools.partial(add_steps, make) for name, make in STEPS.items()},
    **{f"sometimes: {name}": functools.partial(add_condition, "sometimes", make)
       for name, make in CONDITIONS.items()},
    **{f"never: {name}": functools.partial(add_condition, "never", make)
       for name, make in DEAD.items()},
    "ignored label": functools.partial(add_bound, {
        "metric": "produce.records.acked", "labels": {"topic": "refunds"}, "max": {"min": 10}}),
    "late window": functools.partial(add_bound, {
        "metric": "produce.records.failed", "window": ["2h", "3h"], "max": {"max": 0}}),
    "chaos": add_idle_chaos,
    "replaced value": add_replaced_value,
    "foreign key": add_foreign_key,
}
COMMANDS = [("run",), ("run",), ("run", "--seeds", "2"), ("sweep", "--seeds", "2", "--jobs", "1")]


def case_of(seed):
    r = random.Random(seed)
    way = list(WAYS)[seed % len(WAYS)]
    cluster = (*r.choice(CLUSTERS), r.randint(3, 4))
    scenario = passing_scenario(*cluster)
    return way, cluster, scenario, WAYS[way](scenario, r), r.choice(COMMANDS)


def execute(command, scenario):
    return call(command[0], scenario, *command[1:])


@functools.cache
def check_passes(cluster):
    done = execute(COMMANDS[2], passing_scenario(*cluster))
    assert done.returncode == 0, done.stdout + done.stderr


def problem_of(seed):
    """Returns the exit code, and a description if it is wrong."""
    way, cluster, scenario, entry, command = case_of(seed)
    check_passes(cluster)
    done = execute(command, scenario)
    output = done.stdout + done.stderr
    if done.returncode not in (INCONCLUSIVE, INVALID):
        return done.returncode, f"{way}: exit code {done.returncode}\n{output}"
    if "case.json:1:" not in output:
        return done.returncode, f"{way}: the output has no place\n{output}"
    # A wrong name in a condition can be an error, but a step that merely misses is not.
    if done.returncode == INVALID and way.split(": ")[-1] in STEPS | ABSENT:
        return done.returncode, f"{way}: the file is refused\n{output}"
    if entry is not None and done.returncode == INCONCLUSIVE:
        entry["optional"] = True
        if (again := execute(command, scenario)).returncode != 0:
            return done.returncode, f"{way}: fails although optional\n{again.stdout}{again.stderr}"
    return done.returncode, ""


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", default=f"1..{len(WAYS)}", metavar="FIRST..LAST")
    parser.add_argument("--print", type=int, metavar="SEED", help="print the scenario of a seed")
    arguments = parser.parse_args()
    if arguments.print is not None:
        print(json.dumps(case_of(arguments.print)[2], indent=2))
        return 0
    first, last = map(int, arguments.seeds.split(".."))
    results = {seed: problem_of(seed) for seed in range(first, last + 1)}
    problems = [f"seed {seed}, {text}" for seed, (_, text) in results.items() if text]
    codes = [code for code, _ in results.values()]
    print(*problems, sep="\n")
    print(f"{len(codes)} files: {codes.count(0)} passed, {codes.count(INCONCLUSIVE)} inconclusive, "
          f"{codes.count(INVALID)} refused; {len(problems)} wrong")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
