"""The loss oracle: acknowledgements in the client history against the final log files."""

import json
from collections import Counter
from dataclasses import dataclass

from cases import KEYS
from log_files import final_log

REMOVAL_STATES = {
    "retention": "removedByRetention",
    "compaction": "removedByCompaction",
    "delete-records": "removedByOperator",
    "delete-topic": "removedByOperator",
}


@dataclass
class Send:
    name: str
    partition: str
    offset: int | None
    time_ns: int
    acknowledged: bool

    @property
    def key(self):
        return int(self.name.partition("#")[2]) % KEYS


def read_sends(history):
    """Return the last known outcome of each record. Polls are ignored."""
    sends = {}
    for line in history.read_text().splitlines():
        if '["send",' not in line:
            continue
        operation = json.loads(line)
        for _, partition, value in operation["value"]:
            offset, name = value if isinstance(value, list) else (None, value)
            sends[name] = Send(
                name, partition, offset, operation["time"], operation["type"] == "ok"
            )
    return list(sends.values())


def is_removable(send, removal, sends):
    if not removal or not send.partition.startswith("events-"):
        return False
    if removal.kind == "delete-records":
        return send.partition == "events-0" and (send.offset or 0) < removal.below
    if removal.kind == "compaction":
        return any(
            other is not send
            and other.partition == send.partition
            and (None in (send.offset, other.offset) or other.offset > send.offset)
            and other.key == send.key
            for other in sends
        )
    return True


def certainly_lost(absent, removal, sends):
    removable = [send for send in absent if is_removable(send, removal, sends)]
    # An offset holds one record: the others acknowledged for it were overwritten, not removed.
    claims = Counter(
        (send.partition, send.offset)
        for send in removable
        if send.offset is not None and send.time_ns < removal.earliest_ns
    )
    return len(absent) - len(removable) + claims.total() - len(claims)


def loss_violations(run):
    return sum(
        each["count"] for each in run["violations"] if each["name"] in ("lost-write", "unseen")
    )


def expected_ranges(run, sends, data, removal):
    """Return the lowest and highest right value of each number."""
    present, readable = set(), set()
    for partition in run["partitions"]:
        if partition["name"].startswith("__"):
            continue
        log = [record for record in final_log(data, partition) if record.state != "aborted"]
        present.update(record.name for record in log)
        readable.update(record.name for record in log
                        if record.state != "open" and record.offset < partition["highWatermark"])
    acknowledged = {send.name for send in sends if send.acknowledged}
    absent = [send for send in sends if send.acknowledged and send.name not in present]
    unreadable = len((acknowledged & present) - readable)
    lost = certainly_lost(absent, removal, sends)
    ranges = {
        "lost": (lost, len(absent)),
        "lost-write + unseen": (lost + unreadable, len(absent) + unreadable),
        "lost + removed": (len(absent), sum(send.name not in present for send in sends)),
        "unreadable": (unreadable, unreadable),
        "inLog": (len(readable | (acknowledged & present)), len(present)),
    }
    for state in REMOVAL_STATES.values():
        if not removal or state != REMOVAL_STATES[removal.kind]:
            ranges[state] = (0, 0)
    return ranges


def check_loss(run, ranges):
    reported = {"lost-write + unseen": loss_violations(run)}
    if account := run.get("records"):  # The format check reports a missing account.
        removed = sum(account[state] for state in set(REMOVAL_STATES.values()))
        reported |= account | {"lost + removed": account["lost"] + removed}
    for name, (low, high) in ranges.items():
        if name in reported and not low <= reported[name] <= high:
            expected = low if low == high else f"{low}..{high}"
            yield f"{name}: reported {reported[name]}, but the log files give {expected}"
