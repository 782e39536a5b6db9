"""The oracles for tiered topics and share groups."""

import json
from collections import Counter

from log_files import final_log
from loss import REMOVAL_STATES


def audited_records(history, start_ns, end_ns):
    """Return the records of late readers, except the checkers' own final read at `end_ns`."""
    early, names = set(), set()
    for operation in map(json.loads, history.read_text().splitlines()):
        if (operation["type"], operation["f"]) != ("ok", "poll") or operation["time"] >= end_ns:
            continue
        if operation["time"] < start_ns:
            early.add(operation["process"])
        elif operation["process"] not in early:
            for _, partitions in operation["value"]:
                names.update(name for records in partitions.values() for _, name in records)
    return names


def check_tiered_loss(run, sends, audited, removal):
    """`audited` are the records that consumers could read after the last fault."""
    account = run["records"]
    missing = sum(send.acknowledged and send.name not in audited for send in sends)
    removed = sum(account[state] for state in set(REMOVAL_STATES.values()))
    if removed and not removal:
        yield f"removed: reported {removed}, but nothing removes records"
    if account["lost"] > missing:
        yield f"lost: reported {account['lost']}, but the auditor missed only {missing}"
    if missing > removed and not run["violations"]:
        yield f"no violation, but the auditor missed {missing} records and {removed} were removed"


def committed_offsets(run, data):
    return [
        (partition["name"], record.offset)
        for partition in run["partitions"]
        if partition["name"].startswith("events-")
        for record in final_log(data, partition)
        if record.state == "committed"
    ]


def check_share_states(run, workload, offsets):
    """Compare the state of each record with the one that the workload's rules lead to."""
    if not offsets and "shareGroups" not in run:
        return  # The topic was deleted before the group was assigned to it.
    report = run["shareGroups"]
    poison = next((rule for rule in workload["rules"] if "every" in rule), None)
    rows = {
        (row["partition"], offset): row
        for row in report["records"]
        for offset in range(row["firstOffset"], row["lastOffset"] + 1)
    }
    wrong = []
    for partition, offset in offsets:
        expected = "accepted"
        if poison and (offset + 1) % poison["every"] == 0:
            expected = "rejected" if poison["do"] == "reject" else "exhausted"
        state = rows.get((partition, offset), {}).get("state")
        # Faults can use up the deliveries of any record.
        if state not in (expected, "exhausted"):
            wrong.append(f"{partition} offset {offset} is {state}, expected {expected}")
    yield from wrong[:1]
    totals = Counter()
    for row in report["records"]:
        totals[row["state"]] += row["records"]
    for state in ("accepted", "rejected", "exhausted"):
        if (reported := report["groups"][0][state]) != totals[state]:
            yield f"{state}: reported {reported}, but the records add up to {totals[state]}"
