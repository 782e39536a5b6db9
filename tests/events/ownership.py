"""Derives a group's ownership, member removals and lag from its views and the client events."""

from collections import defaultdict
from dataclasses import dataclass, field
from itertools import pairwise

from claims import UNLIMITED, Claim, Occurrence, event, event_claim, metric_claim, partition_fields
from oracle_cases import GROUP, OFFSETS_TOPIC

SECOND = 10**9
POSITION_EVENTS = ("poll", "position", "seek", "truncation")
REASONS = {"left", "session expired", "rebalance timeout", "replaced", "group full"}


@dataclass
class Tenure:
    """The period in which a client owns a partition, in nanoseconds."""

    client: str
    partition: str
    start: int
    end: float = UNLIMITED
    is_released: bool = False  # The client revoked or lost it, and was not killed first.
    is_also_lost: bool = False  # See repeated_release().
    positions: list = field(default_factory=list)  # The time and the offset of each.

    def position_at(self, time):
        offsets = [offset for since, offset in self.positions if since <= time]
        return offsets[-1] if offsets and time < self.end else None


def nanoseconds(seconds):
    return round(seconds * SECOND)


def member_events(case, observed):
    """Returns the members' events in order.

    `exited` is written late after a kill, and before the last events of a clean close.
    """
    clients = {f"{name}[0]" for name in case.members}
    events = [one for one in observed.client_events if one.get("client") in clients]
    kills = [
        {"event": "killed", "time": nanoseconds(time), "client": f"{name}[0]"}
        for time, name in case.kills
    ]
    return sorted(events + kills, key=lambda one: (one["time"], one["event"] == "exited"))


def repeated_release(case, tenures, key, time):
    """Returns the tenure that a client can release for the second time, or None.

    The Java client of KIP-848 keeps revoked partitions until its reconciliation ends. If it is
    fenced or stops polling before that, onPartitionsLost receives them with all its others.
    """
    own = [one for one in tenures if one.client == key[0]]
    last = next((one for one in reversed(own) if one.partition == key[1]), None)
    is_possible = (
        (case.mode.protocol, case.mode.library) == ("consumer", "java")
        and time > min(case.first_server_fault, case.first_stall) * SECOND
        and last
        and last.is_released
        and not last.is_also_lost
        and last.end > own[-1].start
    )
    return last if is_possible else None


def find_tenures(case, events, problems):
    tenures, current, losses = [], {}, set()
    for one in events:
        kind, client, time = one["event"], one["client"], one["time"]
        is_fenced = (one.get("call"), one.get("name")) == ("poll", "FENCED_INSTANCE_ID")
        if is_fenced or kind in ("killed", "closed", "exited"):
            for key in [key for key in current if key[0] == client]:
                current.pop(key).end = time
        if kind not in ("assigned", "revoked", *POSITION_EVENTS):
            continue
        key = client, "{0}-{2}".format(*one["partition"])
        is_repeated = kind == "revoked" and key not in current
        if is_repeated and (tenure := repeated_release(case, tenures, key, time)):
            tenure.is_also_lost = True
            losses.add((client, time))
        elif (key in current) == (kind == "assigned"):
            problems.append(f"{one} contradicts the earlier assignments")
        elif kind == "assigned":
            current[key] = Tenure(*key, time)
            tenures.append(current[key])
        elif kind == "revoked":
            tenure = current.pop(key)
            tenure.end, tenure.is_released = time, True
        else:
            current[key].positions.append((time, one["to"]))
    for client, time in losses:
        if any(one.client == client and one.start < time < one.end for one in tenures):
            problems.append(f"{client} released a partition twice at {time}, but kept others")
    return tenures


def check_final_owners(observed, tenures, problems):
    """The clients must agree with a coordinator whose group has been stable for 3 s."""
    final = observed.checkpoints[-1]
    recent = [group for time, group in observed.groups if time > final.time - 3]
    earlier = [group for time, group in observed.groups if time <= final.time - 3]
    if any(
        group.state != "Stable" or group.members != final.group.members
        for group in earlier[-1:] + recent
    ):
        return
    told = {(one.client_id, name) for one in final.group.members for name in one.partitions}
    owned = {(one.client, one.partition) for one in tenures if one.end == UNLIMITED}
    if told != owned:
        problems.append(f"the coordinator has the owners {told}, but the clients {owned}")


def has_steady_coordinator(case, observed):
    leaders = {state.leader for state in observed.partitions.get(f"{OFFSETS_TOPIC}-0", [])}
    return case.first_server_fault == UNLIMITED or (case.has_safe_coordinator and leaders == {1})


def possible_reasons(case, events, member, joined, time, group):
    own = [one for one in events if one["client"] == member.client_id]
    if case.is_static and any(one.client_id == member.client_id for one in group.members):
        return {"replaced"}
    if any(one["event"] == "killed" and joined < one["time"] < time - SECOND for one in own):
        return {"session expired", "rebalance timeout"}
    if (
        time < case.first_stall * SECOND
        and time < case.first_server_fault * SECOND
        and any(one["event"] == "closed" and abs(one["time"] - time) < SECOND / 10 for one in own)
    ):
        return {"left"}
    return REASONS - {"group full"}


def find_removals(case, observed, events):
    """Yields the time, the client and the event of each member that a coordinator drops."""
    joined = {}
    is_steady = has_steady_coordinator(case, observed)
    for (_, old), (seconds, new) in pairwise(observed.groups):
        time, remaining = nanoseconds(seconds), {member.id for member in new.members}
        joined |= {member: time for member in remaining - joined.keys()}
        for member in old.members:
            if member.id not in remaining and new.coordinator == old.coordinator:
                reasons = possible_reasons(case, events, member, joined[member.id], time, new)
                fields = {"group": {GROUP}, "broker": {old.coordinator}, "reason": reasons}
                # A KIP-848 coordinator undoes a removal that it cannot write.
                is_certain = is_steady or case.mode.protocol == "classic"
                yield time, member.client_id, Occurrence("GroupMemberRemoved", fields, is_certain)


def removal_claims(case, observed, removals):
    selections = [
        {},
        *({"reason": reason} for reason in sorted(REASONS)),
        *({"broker": broker} for broker in case.brokers),
    ]
    for where in selections:
        claim = event_claim(
            [one for _, _, one in removals], "GroupMemberRemoved", group=GROUP, **where
        )
        if not has_steady_coordinator(case, observed):
            claim.high = UNLIMITED  # The view does not show a deposed coordinator.
        yield claim


def release_kinds(case, observed, events, removals, tenure):
    """Returns the events by which the client can have given up the partition."""
    if tenure.is_also_lost or tenure.end < min(case.first_server_fault, case.first_stall) * SECOND:
        return {"PartitionsRevoked"}
    is_closing = any(
        one["event"] == "closed" and one["client"] == tenure.client and one["time"] >= tenure.end
        for one in events
    )
    for time, client, _ in removals if has_steady_coordinator(case, observed) else []:
        if client == tenure.client and tenure.start < time < tenure.end and not is_closing:
            states = {
                group.state
                for seconds, group in observed.groups
                if tenure.start < nanoseconds(seconds) < time
            }
            before = [
                group.state
                for seconds, group in observed.groups
                if nanoseconds(seconds) <= tenure.start
            ]
            if states | {before[-1]} == {"Stable"}:
                return {"PartitionsLost"}  # No rebalance has asked for it.
    return {"PartitionsRevoked", "PartitionsLost"}


def tenure_claims(case, observed, events, removals, tenures):
    for member in case.members:
        for partition in observed.checkpoints[-1].log_ends:
            client = f"{member}[0]"
            where = {"client": client, "group": GROUP, **partition_fields(partition)}
            own = [one for one in tenures if (one.client, one.partition) == (client, partition)]
            kinds = [
                release_kinds(case, observed, events, removals, one)
                for one in own
                if one.is_released
            ]
            kinds += [{"PartitionsLost"} for one in own if one.is_also_lost]
            yield Claim(
                "PartitionsAssigned",
                len(own),
                len(own),
                events=(event("PartitionsAssigned", **where),),
            )
            names = "PartitionsRevoked", "PartitionsLost"
            for name in names:
                yield Claim(
                    name,
                    kinds.count({name}),
                    sum(name in one for one in kinds),
                    events=(event(name, **where),),
                )
            yield Claim(
                "PartitionsRevoked + PartitionsLost",
                len(kinds),
                len(kinds),
                events=tuple(event(name, **where) for name in names),
            )


def movement_claims(case, observed, tenures):
    end = nanoseconds(case.stop or observed.checkpoints[-1].time)
    by_partition = defaultdict(list)
    for tenure in tenures:
        by_partition[tenure.partition].append(tenure)
    moved = idle = 0
    for own in by_partition.values():
        moved += sum(old.client != new.client for old, new in pairwise(own))
        covered = own[0].start
        for tenure in own:
            idle += max(0, min(tenure.start, end) - covered)
            covered = max(covered, tenure.end)
        idle += max(0, end - covered)
    yield metric_claim("group.partitions.moved", "total", moved, moved, {"group": GROUP})
    yield metric_claim("group.idle.time", "total", idle, idle, {"group": GROUP}, unit="s")


def possible_commits(observed, checkpoint, partition):
    """A view shows a commit before it is replicated, so the last acknowledged one may still apply.

    None stands for no committed offset.
    """
    since, offsets = 0, {None}
    for one in observed.history:
        if (one.kind, one.partition) == ("offset-committed", partition):
            if one.time <= checkpoint.time:
                since, offsets = one.time, {one.offset}
    later = [group for time, group in observed.groups if since < time <= checkpoint.time]
    shown = {group.offsets[partition] for group in later if partition in group.offsets}
    return offsets | shown | {checkpoint.group.offsets.get(partition)}


def lag_range(observed, checkpoint, tenures, partition):
    time = nanoseconds(checkpoint.time)
    positions = [one.position_at(time) for one in tenures if one.partition == partition]
    positions = [position for position in positions if position is not None]
    if not positions and checkpoint.group.coordinator is None:
        return 0, checkpoint.log_ends[partition]
    high_watermark = checkpoint.high_watermarks[partition]
    end = checkpoint.log_ends[partition] if high_watermark is None else high_watermark
    if positions:
        lags = [sum(max(0, end - position) for position in positions)]
    else:
        commits = possible_commits(observed, checkpoint, partition)
        lags = [0 if offset is None else max(0, end - offset) for offset in commits]
    return 0 if high_watermark is None else min(lags), max(lags)


def lag_claims(observed, tenures):
    for checkpoint in observed.checkpoints[:-1]:
        if not checkpoint.log_ends:  # The topics do not exist yet.
            continue
        window = [f"{checkpoint.time - 0.001:.3f}s", f"{checkpoint.time:.0f}s"]
        ranges = {
            name: lag_range(observed, checkpoint, tenures, name) for name in checkpoint.log_ends
        }
        selections = [({}, list(ranges)), *((partition_fields(name), [name]) for name in ranges)]
        for labels, names in selections:
            low, high = map(sum, zip(*(ranges[name] for name in names)))
            yield metric_claim(
                "consumer.lag", "last", low, high, {"group": GROUP, **labels}, window=window
            )


def possible_lag_zero(case, observed, tenures):
    """Returns the results that the final state lag-zero can have."""
    final = observed.checkpoints[-1]
    if case.stop:
        return {True, False}
    ranges = [lag_range(observed, final, tenures, name) for name in final.log_ends]
    if any(low for low, _ in ranges):
        return {False}
    read = {
        one.partition for one in tenures if one.position_at(nanoseconds(final.time)) is not None
    }
    unknown = {
        name
        for name, end in final.high_watermarks.items()
        if end and name not in read and name not in final.group.offsets
    }
    polled = {one.partition for one in observed.history if one.kind == "consumed"}
    if unknown - polled and final.group.coordinator is not None:
        return {False}
    return {True, False} if unknown or any(high for _, high in ranges) else {True}


def group_claims(case, observed, problems):
    """Returns the claims, and the possible results of lag-zero."""
    events = member_events(case, observed)
    tenures = find_tenures(case, events, problems)
    check_final_owners(observed, tenures, problems)
    removals = list(find_removals(case, observed, events))
    claims = [
        *removal_claims(case, observed, removals),
        *tenure_claims(case, observed, events, removals, tenures),
        *movement_claims(case, observed, tenures),
        *lag_claims(observed, tenures),
    ]
    return claims, possible_lag_zero(case, observed, tenures)
