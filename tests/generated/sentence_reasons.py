"""The forms of a reason, and the times at which the trace supports each of them."""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from sentence_trace import Trace, seconds
from spans import ALWAYS, Spans, union

# The story has the time of a controller's decision, which takes effect when it is replicated. The
# manual does not resolve a stage of up to 100 ms.
STAGE = 0.1
DURATION = r"(?:<0\.1 ms|[\d.]+ m?s|0)"
SETTING = r" \((?:the safeguard )?([\w.]+)(?:=([^)]*))?\)"
OFFSETS = "__consumer_offsets-0"
NAMES = {
    "B": r"(broker-\d+)",
    "C": r"(\w+\[\d+\])",
    "P": r"(\w+-\d+)",
    "STATE": "(down|paused|shutting down|starting)",
}


def rounding(text: str) -> float:
    return 0.0501 if text.endswith(" s") else 0.000501


def sampling(wait: float) -> float:
    """The error of a reason's time: one interval of the manual's sampling at each end."""
    return 2 * min(max(wait / 16, 0.05), 0.5)


@dataclass
class Check:
    """The verdicts on one line's clauses, and the episode that its reasons refer to."""

    trace: Trace
    partition: str = ""
    broker: str = ""
    workload: str = ""
    clause: str = ""
    named: tuple[str, ...] = ()  # The clients that a later clause calls "they".
    start: float = 0
    end: float = 0
    failures: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)

    def require(self, holds: object, clause: str, evidence: object) -> bool:
        self.counts["checked clauses"] += 1
        if not holds:
            self.failures.append(f'"{clause}": the trace has {evidence}')
        return bool(holds)

    def skip(self, why: str) -> None:
        self.counts["unchecked clauses"] += 1
        self.counts[f"unchecked: {why}"] += 1

    def unknown(self, clause: str) -> None:
        self.failures.append(f'"{clause}": unrecognized form')

    def partitions(self) -> list[str]:
        """A write's delay does not name its partition."""
        return [self.partition] if self.partition else list(self.trace.states)

    def anywhere(self, spans_of: Callable[[str], Spans]) -> Spans:
        return union(map(spans_of, self.partitions()))

    def any_broker(self, spans_of: Callable[[str], Spans]) -> Spans:
        return union(map(spans_of, self.trace.brokers))


def in_state(check: Check, name: str, state: str) -> Spans:
    trace = check.trace
    states = {"shutting down": trace.stopping, "starting": trace.starting}
    return (states | {"down": trace.down, "paused": trace.paused})[state](name)


def unavailable(check: Check, name: str) -> Spans:
    trace = check.trace
    return trace.stopped(name) | trace.stopping(name) | trace.starting(name)


def cut_from_leader(check: Check, name: str, partition: str) -> Spans:
    trace = check.trace
    return check.any_broker(lambda each: trace.leads(each, partition) & trace.cut(name, each))


def lacks_leader(check: Check, partition: str) -> Spans:
    trace = check.trace
    stopped = check.any_broker(lambda each: trace.leads(each, partition) & unavailable(check, each))
    return trace.no_leader(partition) | stopped


def offline(check: Check, partition: str) -> Spans:
    """No replica in the ISR is available."""
    trace = check.trace
    able = check.any_broker(
        lambda each: (
            trace.in_isr(each, partition) & ~unavailable(check, each) & ~trace.unregistered(each)
        )
    )
    return lacks_leader(check, partition) & ~able


def no_replica(check: Check, partition: str) -> Spans:
    trace = check.trace
    return ~check.any_broker(
        lambda each: (
            trace.when(partition, lambda state: each in state.replicas)
            & ~unavailable(check, each)
            & ~trace.unregistered(each)
        )
    )


def follower_state(check: Check, name: str, state: str, partition: str) -> Spans:
    if state == "cut off from the leader":
        return cut_from_leader(check, name, partition)
    return in_state(check, name, state)


def working_outside(check: Check, name: str) -> Spans:
    """The broker runs and can reach the leader, but is not in sync."""
    trace = check.trace
    return ~(trace.stopped(name) | trace.stopping(name)) & check.anywhere(
        lambda each: trace.outside_isr(name, each) & ~cut_from_leader(check, name, each)
    )


def running_controllers(check: Check, running: str, size: str) -> Spans:
    names = [name for name in check.trace.processes if name.startswith(("controller-", "zk-"))]
    stops = [check.trace.stopped(name) for name in names]
    edges = sorted({0, check.trace.end, *(edge for one in stops for span in one for edge in span)})
    return Spans(
        span
        for span in zip(edges, edges[1:], strict=False)
        if (len(names), sum(not one.within(*span) for one in stops)) == (int(size), int(running))
    )


def lagged(check: Check, name: str) -> Spans:
    """From the leader's complaint to the replica's return."""
    noted = check.trace.find(f"{check.partition}: {name} last caught up")
    returns = [start for start, _ in check.trace.in_isr(name, check.partition)]
    return Spans(
        (note.time, min([check.trace.end, *(time for time in returns if time > note.time)]))
        for note, _ in noted
    )


def gone_member(check: Check) -> Spans:
    """The time since the first member stopped, or lost its membership."""
    trace = check.trace
    return union(
        trace.between(
            rf"world: {name} is killed|{name}: (the consumer stops|.* has lost)",
            "(?!)",
        )
        for name in map(re.escape, trace.members(check.workload))
    )


def unstable(check: Check) -> Spans:
    return Spans((start, end) for start, end, _ in check.trace.rebalances(check.workload))


def busy(check: Check, name: str) -> Spans:
    """From each poll to the end of the processing that precedes the next one."""
    intervals, start = [], 0
    for event in check.trace.events:
        if event.get("client") == name and event["event"] == "poll":
            start = event["time"] / 1e9
        elif event.get("client") == name and event["event"] in ("processed", "transform"):
            intervals.append((start, event["time"] / 1e9))
    pending = start and not any(first == start for first, _ in intervals)
    return Spans([*intervals, (start, check.trace.end)] if pending else intervals)


def slow_disk(check: Check, name: str) -> Spans:
    return check.trace.hit_by("disk", name)


def preferred_is_displaced(check: Check) -> Spans:
    return check.anywhere(
        lambda each: check.trace.when(each, lambda state: state.leader != state.replicas[0])
    )


FOLLOWER = "(down|paused|shutting down|starting|cut off from the leader)"
# Each function gets the check and the pattern's groups.
FORMS: dict[str, Callable[..., Spans]] = {
    r"(broker-\d+|\w+\[\d+\]) was {STATE}": in_state,
    "{B} was (?:fenced|not registered)": lambda c, name: c.trace.unregistered(name),
    "{B} was cut off from (?:ZooKeeper|the controller)": lambda c, name: c.trace.cut(name, "zk-0"),
    "{B} was cut off from the leader, {B}(, which kept its session)?": lambda c, b, leader, kept: (
        c.trace.cut(b, leader)
        & c.anywhere(lambda each: c.trace.leads(leader, each))
        & (~c.trace.unregistered(leader) if kept else ALWAYS)
    ),
    "{B} was {STATE}, but still led {P}": lambda c, name, state, partition: (
        in_state(c, name, state) & c.trace.leads(name, partition)
    ),
    "{B} was " + FOLLOWER + ", but still in the ISR of {P}": lambda c, name, state, partition: (
        follower_state(c, name, state, partition) & c.trace.in_isr(name, partition)
    ),
    "{B} was " + FOLLOWER + ", and no controller had confirmed the change of the ISR of {P}": (
        follower_state
    ),
    "{B} was not following the leader, but still in the ISR of {P}": lambda c, name, partition: (
        c.trace.in_isr(name, partition)
    ),
    "{B} was elected for {P}, but did not serve it": lambda c, name, partition: (
        c.trace.leads(name, partition) & ~c.trace.serves(name, partition)
    ),
    "{B} was catching up(?: under a throttle)?": working_outside,
    "{B} had caught up, and waited to be added": working_outside,
    "{B} had caught up, but its leader reached no controller": lambda c, name: (
        working_outside(c, name) & (c.trace.no_controller() | without_quorum(c))
    ),
    "{B} (?:did not know the current leader|had no online log for it)": working_outside,
    "it had lagged behind the leader for too long": lambda c: lagged(c, c.broker),
    "{B} was not in sync": lambda c, name: c.trace.outside_isr(name, c.partition),
    "{B} was the preferred leader": lambda c, name: c.trace.when(
        c.partition,
        lambda state: state.time == c.start and state.leader == state.replicas[0] == name,
    ),
    "a reassignment moved it off {B}": lambda c, name: (
        c.trace.when(c.partition, lambda one: name not in one.replicas or name in one.removing)
        & ~c.trace.unregistered(name)
    ),
    "{B} had stopped fetching it after an error": lambda c, name: c.trace.between(
        f".*: {c.partition}: stops following (?!.*(shutting down|controller has stopped))",
        f".*: {c.partition}: (follows|becomes leader)",
        name,
    ),
    "it followed {B}": lambda c, name: c.trace.between(
        f".*: {c.partition}: follows {name} ", f".*: {c.partition}: (follows|becomes)", c.broker
    ),
    "the partition had no working leader": lambda c: c.anywhere(lambda p: lacks_leader(c, p)),
    "{P} was offline: none of its replicas was available": no_replica,
    "{P} was offline": offline,
    "{B} was still outside the ISR": lambda c, name: (
        ~c.trace.down(name) & union(c.trace.outside_isr(name, p) for p in c.trace.states)
    ),
    "{P} waited for an (?:unclean )?election": lacks_leader,
    r"{P} had (\d+) of (\d+) replicas in sync": lambda c, partition, count, size: c.trace.when(
        partition, lambda state: (len(state.isr), len(state.replicas)) == (int(count), int(size))
    ),
    r"no failover was possible with (\d+) of (\d+) (?:controllers|ZooKeeper servers) running": (
        running_controllers
    ),
    "the failover waited for a new controller|no new one had taken over": lambda c: (
        c.trace.no_controller()
    ),
    "preferred leaders (?:do not return|return only at the controller's next check)": (
        preferred_is_displaced
    ),
    "the disk of {B} was slow or faulty": slow_disk,
    r"the link between (\S+) and (\S+) was slow or lossy": lambda c, one, other: c.trace.link_fault(
        "link", one, other
    ),
    "{C} could not reach {B}": lambda c, client, name: c.trace.cut(client, name),
    "{C} could not reach any broker": lambda c, client: c.trace.hit_by("isolate", client),
    "the group waited for a member that was gone": gone_member,
    "the group waited for {C}, which was {STATE}": in_state,
    "the group waited for {C}, which was unreachable": lambda c, name: c.any_broker(
        lambda each: c.trace.leads(each, OFFSETS) & c.trace.cut(name, each)
    ),
    "a rebalance waited for a member's next heartbeat": unstable,
    "a rebalance waited for a new member to finish joining": unstable,
    "the empty group waited for more members to join": unstable,
    "a rebalance waited for {C} to finish a poll": lambda c, name: unstable(c) & busy(c, name),
    "{C} processed (?:earlier polls|the poll that had the record)": busy,
    r"(?:connecting to|\S+ got no response from) {B}, which was {STATE}": in_state,
    "{C} got no response from {B}, which was unreachable": lambda c, client, name: c.trace.cut(
        client, name
    ),
    "connecting to {B}, which was unreachable": lambda c, name: union(
        c.trace.cut(client, name) for client in c.trace.members(c.workload)
    ),
    "no consumer was running": lambda c: (
        ~union(~c.trace.down(name) for name in c.trace.members(c.workload))
    ),
}


def without_quorum(check: Check) -> Spans:
    """A leader is cut off from the controllers."""
    trace = check.trace
    return check.any_broker(
        lambda name: check.anywhere(lambda each: trace.leads(name, each)) & trace.cut(name, "zk-0")
    )


# A clause that consists of other clauses. All of them must hold at the same time.
COMPOUNDS = (
    "(?:no coordinator|the coordinator could not write): (.*)",
    "acks=all and consumers wait for the whole ISR: (.*)",
    r"(\S+ was offline): (.*) while (.* was still outside the ISR)",
)
CLIENT_STATE = "a client's queues, timers and cached metadata are not in the trace"
ROUTINE = "the trace omits routine requests"
UNDECIDABLE = {
    "the followers had not fetched it yet|{B} was still handling a request": ROUTINE,
    "{C} got no response from {B}(?: before TCP's next retransmission)?": ROUTINE,
    "the brokers flushed their logs to disk before responding": ROUTINE,
    "the batch waited to be sent|backoff before a retry": CLIENT_STATE,
    "backoff before a transaction request was retried, as after CONCURRENT_TRANSACTIONS": (
        CLIENT_STATE
    ),
}


def expand(pattern: str) -> str:
    return re.sub(r"\{([A-Z]+)\}", lambda name: NAMES[name[1]], pattern)


def support(check: Check, reason: str) -> Spans:
    """The times at which the trace is consistent with the reason."""
    for pattern, spans_of in FORMS.items():
        if found := re.fullmatch(expand(pattern), reason):
            return spans_of(check, *found.groups())
    for pattern in COMPOUNDS:
        if found := re.fullmatch(pattern, reason):
            return ~union(~support(check, clause) for clause in found.groups())
    for pattern, why in UNDECIDABLE.items():
        if re.fullmatch(expand(pattern), reason):
            check.skip(why)
            return ALWAYS
    check.unknown(reason)
    return ALWAYS


def check_setting(check: Check, key: str, value: str | None, partition: str = "") -> None:
    if value is None:
        return
    topics = {
        each.rpartition("-")[0] for each in ([partition] if partition else check.partitions())
    }
    workloads = [check.workload] if check.workload else list(check.trace.scenario["workloads"])
    values = {one for topic in topics for one in check.trace.setting(key, workloads, topic)}
    check.require(value in values, f"{key}={value}", sorted(values))


def without_settings(check: Check, reason: str) -> str:
    named = re.search(r"\b(?:events|results|__\w+)-\d+", reason)
    for pattern in (SETTING + "$", r", with (max\.poll\.records)=(\d+)$"):
        if found := re.search(pattern, reason):
            check_setting(check, found[1], found[2], named[0] if named else "")
            reason = reason[: found.start()]
    return reason


def check_trigger(check: Check, reason: str) -> None:
    spans = support(check, without_settings(check, reason))
    if spans is not ALWAYS:
        check.require(spans.within(check.start - STAGE, check.start + STAGE), reason, spans)


def check_parts(check: Check, text: str) -> None:
    """Check "for 11.0 s, A; for 8.0 s, B", or one reason for at least 98 % of the time."""
    total = check.end - check.start
    parts = re.findall(rf"(?:^|; )for ({DURATION}), (.*?)(?=; for {DURATION}, |$)", text)
    for stated, reason in parts or [("", text)]:
        claimed = seconds(stated) - rounding(stated) if stated else 0.98 * total
        spans = support(check, without_settings(check, reason))
        if spans is ALWAYS:
            continue
        near = spans.within(check.start - STAGE, check.end + STAGE)
        is_enough = near and near.length() >= claimed - sampling(total) - STAGE
        check.require(is_enough, f"for {stated or 'all the time'}, {reason}", spans)
        # Nothing takes precedence over the state of the replica's own broker.
        if stated and reason in (f"{check.broker} was down", f"{check.broker} was paused"):
            most = seconds(stated) + rounding(stated) + sampling(total) + STAGE
            check.require(spans.within(check.start, check.end).length() <= most, reason, spans)
    if parts:
        times = [seconds(stated) for stated, _ in parts]
        fits = sum(times) <= total + STAGE + sum(rounding(stated) for stated, _ in parts)
        check.require(fits and times == sorted(times)[::-1], text, f"{total:.3f} s")
