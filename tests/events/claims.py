"""The oracle's output: ranges for the numbers that a run must report."""

import math
from dataclasses import dataclass

UNLIMITED = math.inf


@dataclass
class Claim:
    """The sum of the counts of `events`, or else a bound's measurement, or an entry of `counts`."""

    subject: str
    low: float
    high: float
    events: tuple = ()
    bound: dict | None = None
    count: str = ""


@dataclass
class Occurrence:
    """An event that the views show, or may hide. Each field has a set of possible values."""

    name: str
    fields: dict
    is_certain: bool = True


def event(name, **where):
    return {"event": name, "where": where} if where else {"event": name}


def partition_fields(name):
    topic, _, index = name.rpartition("-")
    return {"topic": topic, "partition": int(index)}


def count_range(occurrences, name, where):
    possible = [
        one
        for one in occurrences
        if one.name == name and all(where[key] in one.fields[key] for key in where)
    ]
    certain = [
        one
        for one in possible
        if one.is_certain and all(len(one.fields[key]) == 1 for key in where)
    ]
    return len(certain), len(possible)


def event_claim(occurrences, name, **where):
    low, high = count_range(occurrences, name, where)
    return Claim(name, low, high, events=(event(name, **where),))


def metric_claim(metric, statistic, low, high, labels, unit="", **fields):
    # No value breaks this bound, so the result has its measurement without a search for causes.
    limit = {"min": f"0{unit}" if unit else -1}
    bound = {"metric": metric, "labels": labels, statistic: limit, **fields}
    return Claim(metric, low, high, bound=bound)
