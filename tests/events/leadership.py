"""Derives elections and ISR changes from the successive states of each partition."""

from itertools import dropwhile, pairwise

from claims import Claim, Occurrence, count_range, event_claim, metric_claim, partition_fields

NO_LEADER = -1
COUNTS = {
    "elections": "LeaderElected",
    "uncleanElections": "UncleanLeaderElected",
    "isrShrinks": "IsrShrunk",
    "isrExpansions": "IsrExpanded",
}


def leader_of(state):
    return NO_LEADER if state.leader is None else state.leader


def visible_changes(old, new):
    """Yields the name and the fields of each change, and whether it is certain."""
    leader, epoch = {leader_of(new)}, {new.leader_epoch}
    # The change that completes a reassignment can extend the ISR, and elect one of the new members.
    completes = old.reassigning and not new.reassigning and old.leader is not None
    if new.leader != old.leader:
        if new.leader is not None:
            yield "LeaderElected", {"leader": leader, "epoch": epoch}, True
            if new.leader not in old.isr + old.elr:
                yield "UncleanLeaderElected", {"leader": leader, "epoch": epoch}, not completes
        if old.leader is not None:
            yield "LeaderResigned", {"broker": {old.leader}, "leader": leader, "epoch": epoch}, True
    # A follower can leave just before its leader resigns, in the same commit.
    for broker in set(old.isr) - set(new.isr):
        is_ambiguous = old.leader not in (None, broker)
        leaders = leader | {leader_of(old)} if is_ambiguous else leader
        yield "IsrShrunk", {"broker": {broker}, "leader": leaders}, True
    # A new leader can add a follower only after its election is committed, so the old one did it.
    for broker in set(new.isr) - set(old.isr):
        leaders = leader
        if old.leader is not None and broker != new.leader:
            leaders = {old.leader} | (leader if completes else set())
        yield "IsrExpanded", {"broker": {broker}, "leader": leaders}, True


def merged_changes(old, new):
    """The view has skipped a leader epoch, so only the net change is certain."""
    brokers = {*old.replicas, *new.replicas}
    unknown = {
        "leader": brokers | {NO_LEADER},
        "broker": brokers,
        "epoch": set(range(old.leader_epoch + 1, new.leader_epoch + 1)),
    }
    for name, fields, is_certain in visible_changes(old, new):
        yield name, fields | {key: unknown[key] for key in ("leader", "epoch")}, is_certain
    for _ in range(new.leader_epoch - old.leader_epoch - 1):
        for name in (*COUNTS.values(), "LeaderResigned"):
            yield name, unknown, False


def occurrences_in(name, states):
    place = {key: {value} for key, value in partition_fields(name).items()}
    for old, new in pairwise(states):
        changes = merged_changes if new.leader_epoch > old.leader_epoch + 1 else visible_changes
        for event, fields, is_certain in changes(old, new):
            yield Occurrence(event, place | fields, is_certain)


def dip_claims(name, states):
    """A condition on a gauge becomes true in each dip, however short."""
    gauges = {
        ("partition.leader", 0): [leader_of(state) for state in states],
        ("partition.isr", len(states[0].isr)): [len(state.isr) for state in states],
    }
    for (metric, limit), values in gauges.items():
        dips = sum(old >= limit > new for old, new in pairwise(values))
        when = {"metric": metric, "labels": partition_fields(name), "op": "<", "value": limit}
        yield Claim(f"dips of {metric}", dips, dips, events=(when,))


def partition_claims(name, states, occurrences, brokers):
    place = partition_fields(name)
    for event in "LeaderElected", "UncleanLeaderElected":
        for broker in brokers:
            yield event_claim(occurrences, event, **place, leader=broker)
    for event in "LeaderResigned", "IsrShrunk", "IsrExpanded":
        for broker in brokers:
            yield event_claim(occurrences, event, **place, broker=broker)
        for leader in (*brokers, NO_LEADER):
            yield event_claim(occurrences, event, **place, leader=leader)
    for epoch in range(states[-1].leader_epoch + 2):
        for event in "LeaderElected", "LeaderResigned":
            yield event_claim(occurrences, event, **place, epoch=epoch)
    smallest = min(len(state.isr) for state in states)
    has_merged = any(new.leader_epoch > old.leader_epoch + 1 for old, new in pairwise(states))
    yield metric_claim("partition.isr", "min", 0 if has_merged else smallest, smallest, place)
    leader = leader_of(states[-1])
    yield metric_claim("partition.leader", "last", leader, leader, place)


def leadership_claims(case, observed, problems):
    occurrences = []
    for name, all_states in observed.partitions.items():
        states = list(dropwhile(lambda state: state.leader is None, all_states))
        problems += [
            f"the view went back from {old} to {new}"
            for old, new in pairwise(states)
            if new.leader_epoch < old.leader_epoch
        ]
        yield from dip_claims(name, states)
        own = list(occurrences_in(name, states))
        yield from partition_claims(name, states, own, case.brokers)
        occurrences += own
    for count, event in COUNTS.items():
        yield event_claim(occurrences, event)
        low, high = count_range(occurrences, event, {})
        yield Claim(f"counts.{count}", low, high, count=count)
