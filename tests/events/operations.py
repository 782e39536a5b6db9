"""Derives commits and failed sends from the clients' history and the group's views."""

from collections import Counter
from itertools import pairwise

from claims import UNLIMITED, Claim, event, metric_claim, partition_fields
from oracle_cases import GROUP

RECORD_METRICS = {
    "acknowledged": "produce.records.acked",
    "failed": "produce.records.failed",
    "unknown": "produce.records.unknown",
}


def commit_claims(case, observed):
    acknowledged = Counter(
        (one.client, one.partition) for one in observed.history if one.kind == "offset-committed"
    )
    changes = Counter(
        name
        for (_, old), (_, new) in pairwise(observed.groups)
        if old.coordinator is not None and old.coordinator == new.coordinator
        for name, offset in new.offsets.items()
        if old.offsets.get(name) != offset
    )
    is_calm = min(case.first_server_fault, case.first_stall) == UNLIMITED and not case.kills
    for partition in observed.checkpoints[-1].log_ends:
        where = {"group": GROUP, **partition_fields(partition)}
        counts = {f"{name}[0]": acknowledged[f"{name}[0]", partition] for name in case.members}
        for client, count in counts.items():
            yield Claim(
                "OffsetsAcknowledged",
                count,
                count,
                events=(event("OffsetsAcknowledged", client=client, **where),),
            )
        total = sum(counts.values())
        # A view shows a commit before it is replicated, which a fault can prevent.
        shown = changes[partition] if case.first_server_fault == UNLIMITED else 0
        # The run can end, or a member close, before the response to its last commit.
        yield Claim(
            "OffsetCommitted",
            max(total, shown),
            total + len(counts) if is_calm else UNLIMITED,
            events=(event("OffsetCommitted", **where),),
        )


def send_claims(case, observed):
    for workload in case.producers:
        client = f"{workload}[0]"
        own = [one for one in observed.history if one.client == client]
        kinds = Counter(one.kind for one in own)
        # A send that is still waiting at the end has an unknown outcome too.
        settled = {one.record for one in own if one.kind in RECORD_METRICS}
        kinds["unknown"] += sum(one.kind == "sent" and one.record not in settled for one in own)
        for kind, metric in RECORD_METRICS.items():
            yield metric_claim(metric, "total", kinds[kind], kinds[kind], {"client": client})
        batches = sum(
            one["event"] == "failed" and one["client"] == client for one in observed.client_events
        )
        is_exact = case.first_server_fault == UNLIMITED or (
            workload in case.without_retries and case.mode.library == "java"
        )
        yield Claim(
            "ProduceError",
            batches,
            batches if is_exact else UNLIMITED,
            events=(event("ProduceError", client=client),),
        )
        failures = {
            (one.time, one.partition, one.error) for one in own if one.kind in ("failed", "unknown")
        }
        topic = case.scenario["workloads"][workload]["topic"]
        for (partition, error), count in Counter(one[1:] for one in failures).items():
            place = partition_fields(partition) if partition else {"topic": topic}
            yield Claim(
                "ProduceError by error",
                count,
                UNLIMITED,
                events=(event("ProduceError", client=client, error=error, **place),),
            )
