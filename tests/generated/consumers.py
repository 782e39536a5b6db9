"""The consumer oracle: each group's polls in the client history against the final log files."""

import json
from collections import defaultdict

from log_files import final_log
from loss import is_removable

LOSSES = ("lostCommit", "offsetReset", "earlyCommit", "logDiverged")
REMOVALS = {"retention": "retention", "compaction": "compaction", "delete-records": "deletion"}


def received_by_group(run, groups, history):
    """Return the names of the records that each group polled, or None if that is ambiguous.

    The history numbers the members in the order of the clients. It omits those that polled nothing,
    or that read transactions with read_uncommitted.
    """
    polls = {}
    for line in history.read_text().splitlines():
        if '"ok"' not in line or '["send",' in line:
            continue
        operation = json.loads(line)
        if operation["f"] == "subscribe":
            polls[operation["process"]] = set()
        elif operation["f"] == "poll" and operation["process"] in polls:
            for _, partitions in operation["value"]:
                for records in partitions.values():
                    polls[operation["process"]].update(name for _, name in records)
    members = [
        groups[workload]["group"]
        for client in run["clients"]
        if (workload := client["name"].partition("[")[0]) in groups and client["recordsConsumed"]
    ]
    polled = [polls[process] for process in sorted(polls) if polls[process]]
    if len(members) != len(polled):
        return None
    received = defaultdict(set)
    for group, names in zip(members, polled, strict=True):
        received[group] |= names
    return received


def surviving_records(run, sends, data):
    """Return the offset of each acknowledged record that was certainly not lost, by partition."""
    logs = {}
    for partition in run["partitions"]:
        if not partition["name"].startswith("events-"):
            continue
        offsets = {
            send.name: send.offset
            for send in sends
            if send.acknowledged and send.partition == partition["name"]
        }
        log = {} if run["records"]["lost"] else offsets.copy()
        for record in reversed(final_log(data, partition)):
            if record.name in offsets and record.state != "aborted":
                log[record.name] = record.offset
        logs[partition["name"]] = {name: at for name, at in log.items() if at is not None}
    return logs


def possible_reasons(run, workload, removal):
    config = workload.get("config") or workload["consumerConfig"]
    reasons = {REMOVALS.get(removal.kind)} if removal else set()
    if config["auto.offset.reset"] == "latest":
        reasons |= {"beforeStart", "lostCommit", "offsetReset"}
    if workload.get("pattern") == "at-most-once" or "work" in workload:
        reasons.add("earlyCommit")
    if any(each["name"] != "lost-processing" for each in run["violations"]):
        reasons.add("logDiverged")
    return reasons


def holes(log, received):
    """Return the records that the group never polled, between two that it did."""
    polled = [offset for name, offset in log.items() if name in received]
    first, last = min(polled, default=0), max(polled, default=0)
    return {name for name, offset in log.items() if first < offset < last} - received


def check_account(run, case, workload, receipt):
    skipped = receipt["account"]["skipped"]
    if receipt["account"]["processed"] + sum(skipped.values()) > receipt["acknowledged"]:
        yield f"the account exceeds the acknowledged records: {receipt}"
    for reason in skipped.keys() - possible_reasons(run, workload, case.removal):
        yield f"{skipped[reason]} records are skipped for the impossible reason {reason}"
    if skipped.keys() & LOSSES and all(v["name"] != "lost-processing" for v in run["violations"]):
        yield f"no violation, although records were skipped: {skipped}"


def check_polls(run, case, workload, account, received, sends, logs):
    surviving = {name for log in logs.values() for name in log}
    low = high = len(surviving & received)
    if case.removal or "auditor" in case.scenario["workloads"]:
        high = sum(send.acknowledged and send.name in received for send in sends)
    if "processing" in workload:  # A member can fail between a poll and its processing.
        low -= account["unread"] + sum(account["skipped"].values())
    if not low <= account["processed"] <= high:
        yield f"processed: reported {account['processed']}, but the polls give {low}..{high}"
    for partition, log in logs.items():
        missed = holes(log, received)
        if missed and case.removal and case.removal.kind != "retention":
            missed -= {send.name for send in sends if is_removable(send, case.removal, sends)}
        reported = sum(
            each["count"]
            for each in run["violations"]
            if (each["name"], each.get("partition")) == ("lost-processing", partition)
        )
        if reported < len(missed):
            yield f"lost-processing counts {reported} in {partition}, but polls skip {len(missed)}"


def check_groups(run, case, history, sends, data, counts):
    groups = {
        name: workload
        for name, workload in case.scenario["workloads"].items()
        if workload["type"] in ("consumer-group", "transform")
    }
    if not groups or "records" not in run or (case.removal and case.removal.kind == "delete-topic"):
        return
    received = received_by_group(run, groups, history)
    logs = surviving_records(run, sends, data)
    receipts = {each["name"]: each for each in run["receipts"]}
    for workload in groups.values():
        name = workload["group"]
        account = receipts[name]["account"]
        problems = list(check_account(run, case, workload, receipts[name]))
        if received is not None:
            problems += check_polls(run, case, workload, account, received[name], sends, logs)
        counts[f"groups {'without' if received is None else 'with'} polls in the history"] += 1
        counts.update(f"groups that skipped records: {reason}" for reason in account["skipped"])
        yield from (f"group {name}: {problem}" for problem in problems)
