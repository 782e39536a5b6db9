"""Seeds that once showed a wrong account, a false alarm or a missing cause.

A change to the model or a generator changes their runs, so each must prove that it still reaches
its state. If one fails here, find another seed that meets its conditions, or give it `sections`.
"""

import json
from dataclasses import dataclass, field


@dataclass
class State:
    description: str
    require: tuple = ()  # Pairs of a violation and its cause.
    sometimes: tuple = ()  # Conditions, as in a scenario.
    sections: dict = field(default_factory=dict)  # These replace the generated ones.

    def check(self, program):
        assert self.require or self.sometimes, "a pinned seed needs a condition"
        conditions = [{"name": json.dumps(when), "when": when} for when in self.sometimes]
        run = program.run("--set", f"/expect/sometimes={json.dumps(conditions)}")
        found = {(one["name"], one.get("cause", {}).get("name")) for one in run["violations"]}
        held = {one["name"] for one in run["expectations"] if one["held"]}
        missing = [pair for pair in self.require if pair not in found]
        missing += [one["name"] for one in conditions if one["name"] not in held]
        if missing:
            yield f"no longer shows {self.description}; missing: {missing}"


def event(name, count=1, **where):
    return {"event": name, "count": count, "where": where}


def in_order(*events):
    """Returns conditions that hold if all of the events happen, in this order."""
    return (*({"all": [one, {"not": then}]} for one, then in zip(events, events[1:])), events[-1])


FIRST_APPEND = event("RecordsAppended", topic="events", partition=0)
REGRESSIONS = {
    314: State("a commit before processing", (("lost-processing", "commit-before-processing"),)),
    759: State("lost transactions beside deleted records", (("txn-atomic", "unclean-election"),),
               (event("LogStartRaised"),)),
    1015: State("a group that skips offsets which are reused in one epoch",
                (("offset-epoch-unique", "same-epoch-again"),
                 ("lost-processing", "data-lost-on-disk"))),
    20861: State(
        "an abort that a coordinator without state cannot complete",
        sometimes=in_order(FIRST_APPEND, event("RecordsAcknowledged", topic="events", partition=0),
                           event("TransactionAborted")),
        sections={
            "topics": {"events": {"assignment": {"0": [2, 3], "1": [3, 2]}},
                       "__transaction_state": {"assignment": {"0": [1]},
                                               "config": {"min.insync.replicas": 1}}},
            "workloads": {"first": {
                "type": "producer", "topic": "events", "start": "2s", "rate": "1/s",
                "key": {"gen": "sequence", "cardinality": 7},
                "value": {"size": 40, "headers": {"id": "{sender}:{number}"}},
                "partitioner": {"keys": {"0": 0, "1-6": 1}}, "transactions": {"records": 3},
                "config": {"acks": "all", "transactional.id": "first"}}},
            "timeline": [
                {"when": FIRST_APPEND, "do": "disk-wipe", "target": "broker:1", "for": "1s"},
                {"when": FIRST_APPEND, "do": "hold", "between": ["broker:2", "client:first"],
                 "symmetric": False, "for": "18s"}]}),
}
FEATURE_REGRESSIONS = {
    334: State("a share group that its coordinator has lost",
               (("share-group-drains", "missing-group-is-fatal"),)),
    630: State("a coordinator that loads a failed log, and lost remote metadata",
               (("fenced-for-a-reason", "coordinator-loads-failed-log"),
                ("tiered-log-start", "remote-metadata-lost"))),
    21215: State("a restart after a truncation into a compacted range", sometimes=in_order(
        event("LogCompacted", broker=3), event("LogTruncated", topic="events", broker=3),
        event("LogRecovered", 2, topic="events", broker=3))),
    21293: State("a group that skips reused offsets below the log start",
                 (("lost-processing", "min-insync-replicas-1"),), (event("SegmentDeleted"),)),
    21938: State("a duplicate after an expired batch",
                 (("duplicate", "expired-batch-bumps-epoch"),)),
}
