#include "model/causes/deletion_incidents.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/replica_moves.h"

namespace odradek::kafka::explain {

namespace {

constexpr std::string_view broken_by_reused_offsets =
    "leader-has-committed uncommitted-read hw-regress committed-prefix-agree inconsistent-offsets "
    "lost-write unseen";

}  // namespace

void DeletionIncidents::Replica::set_start(Offset offset)
{
    start = offset;
    highest_start = std::max(highest_start, offset);
}

void DeletionIncidents::Replica::on_growth(Offset end)
{
    if (restored_end <= end)
        restored_end.reset();
}

void DeletionIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is))
        on_append(fact.time, *append);
    else if (auto const* leader = get_if<BecameLeader>(&fact.is))
        on_leader(fact.time, *leader);
    else if (auto const* deletion = get_if<RecordsDeleted>(&fact.is))
        on_deletion(fact.time, *deletion);
    else if (auto const* compaction = get_if<LogCompacted>(&fact.is))
        on_compaction(fact.time, *compaction);
    else if (auto const* advance = get_if<HighWatermarkAdvanced>(&fact.is))
        partitions_[advance->partition].committed =
            std::max(partitions_[advance->partition].committed, advance->to);
    else if (auto const* fenced = get_if<BrokerFenced>(&fact.is))
        last_fenced_[fenced->broker] = fact.time;
    else if (auto const* failed = get_if<RecordsFailed>(&fact.is); failed && !failed->definite)
        partitions_[failed->partition].given_up[failed->client] = fact.time;
    else
        track_log_start(fact);
}

void DeletionIncidents::on_compaction(sim::Instant time, LogCompacted const& compaction)
{
    auto& keyless = partitions_[compaction.partition].keyless;
    auto const first = keyless.lower_bound(compaction.from);
    auto const end = keyless.lower_bound(compaction.to);
    std::set<RecordId> removed;
    for (auto entry = first; entry != end; ++entry)
        for (std::int32_t index = 0; index < entry->second->record_count; ++index)
            if (entry->second->key_bytes(index) == null_bytes)
                removed.insert(entry->second->record(index));
    keyless.erase(first, end);
    if (removed.empty())
        return;
    evidence_.incidents.push_back(
        {.cause = named_cause("compaction-without-keys"),
         .evidence = fmt::format("broker-{} compacted {} up to offset {} at {}, and removed the "
                                 "records without a key",
                                 compaction.broker.value, names_.partition(compaction.partition),
                                 compaction.to.value, to_string(time)),
         .time = time,
         .invariants = "lost-write unseen",
         .partition = compaction.partition,
         .affects = [removed = std::move(removed)](CoordinatorScope const&,
                                                   check::Violation const& violation) {
             return !violation.records.empty() && removed.contains(violation.records.front());
         }});
}

void DeletionIncidents::track_log_start(check::Fact const& fact)
{
    auto const replica_of = [&](auto const& event) -> Replica& {
        return partitions_[event.partition].replicas[event.broker];
    };
    if (auto const* raised = get_if<LogStartRaised>(&fact.is)) {
        replica_of(*raised).set_start(raised->to);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        Replica& replica = replica_of(*segment);
        replica.set_start(std::max(replica.start, segment->to));
    } else if (auto const* recovery = loaded_log(fact.is)) {
        Replica& replica = replica_of(*recovery);
        if (recovery->log_start < replica.start) {
            record_hit("log-start-written-at-once", {recovery->partition});
            if (recovery->log_end == replica.start) {
                replica.restored_end = replica.start;
                replica.has_rewound = false;
            }
        }
        replica.set_start(recovery->log_start);
        replica.rebuilt_from = replica.start;
    } else if (auto const* truncation = get_if<LogTruncated>(&fact.is)) {
        on_truncation(fact.time, *truncation);
    } else if (auto const* removal = get_if<ReplicaDeleted>(&fact.is)) {
        replica_of(*removal) = {};
    }
}

void DeletionIncidents::on_truncation(sim::Instant time, LogTruncated const& truncation)
{
    Replica& replica = partitions_[truncation.partition].replicas[truncation.broker];
    // A forward truncation restarts the log at the leader's log start offset.
    if (truncation.to > truncation.from)
        replica.on_growth(truncation.to);
    if (truncation.to > truncation.from || truncation.to < replica.start)
        replica.set_start(truncation.to);
    replica.rebuilt_from = replica.start;
    if (truncation.to >= truncation.from || replica.restored_end != truncation.from)
        return;
    replica.has_rewound = true;
    Incident incident =
        rewind_incident(time, truncation.partition, truncation.broker, truncation.to);
    incident.until = time;
    evidence_.incidents.push_back(std::move(incident));
}

// Without a leader epoch, a follower truncates to the high watermark of its checkpoint.
Incident DeletionIncidents::rewind_incident(sim::Instant time, TopicPartition id, BrokerId broker,
                                            Offset end)
{
    return {.cause = named_cause("log-start-written-at-once"),
            .evidence =
                fmt::format("a crash of broker-{} undid the deletion of {} below offset "
                            "{}; without a leader epoch, it truncated its log to offset {}",
                            broker.value, names_.partition(id),
                            partitions_[id].replicas[broker].restored_end->value, end.value),
            .time = time,
            .invariants = "isr-has-committed",
            .partition = id};
}

// The leader reuses offsets, which explains only the violations at those offsets.
void DeletionIncidents::on_rewound_leader(sim::Instant time, BecameLeader const& leader)
{
    Offset const end = *partitions_[leader.partition].replicas[leader.broker].restored_end;
    Incident incident = rewind_incident(time, leader.partition, leader.broker, leader.log_end);
    incident.invariants = broken_by_reused_offsets;
    incident.affects = [begin = leader.log_end, end](CoordinatorScope const&,
                                                     check::Violation const& violation) {
        if (!lists_name(broken_by_reused_offsets, violation.name))
            return false;
        bool const is_loss = has_trait(violation.name, Law::missing_record);
        std::optional<Offset> const first = violation.subject.offset;
        if (!first)
            return !is_loss;
        return begin <= *first &&
               std::cmp_less_equal(is_loss ? violation.count : 1, end.value - first->value);
    };
    // LogIncidents has seen this election too, but knows no cause.
    for (Incident& election : evidence_.incidents)
        if (!election.cause && election.partition == leader.partition && election.time == time)
            election.affects = std::not_fn(incident.affects);
    evidence_.incidents.push_back(std::move(incident));
}

// The leader's metadata can be stale, so a broker that is already unfenced again counts too.
void DeletionIncidents::on_deletion(sim::Instant time, RecordsDeleted const& deletion)
{
    for (auto const& [broker, fenced] : last_fenced_)
        if (Replica& replica = partitions_[deletion.partition].replicas[broker];
            replica.highest_start < deletion.low_watermark)
            replica.missed = MissedDeletion{fenced, time, deletion.low_watermark};
    // A deposed leader can acknowledge the deletion after its successor was elected.
    if (auto const& leader = partitions_[deletion.partition].leader)
        check_leader(time, *leader);
}

void DeletionIncidents::on_leader(sim::Instant time, BecameLeader const& leader)
{
    Partition& partition = partitions_[leader.partition];
    if (leader.leader_epoch < partition.epoch)
        return;
    partition.epoch = leader.leader_epoch;
    std::erase_if(partition.written,
                  [&](auto const& batch) { return batch.second.end > leader.log_end; });
    partition.leader = leader;
    Replica& replica = partition.replicas[leader.broker];
    // The bug does not explain a leader that also lacks records that were committed later.
    if (replica.has_rewound && replica.restored_end > leader.log_end &&
        replica.restored_end >= partition.committed)
        on_rewound_leader(time, leader);
    replica.restored_end.reset();
    partition.committed = std::min(partition.committed, leader.log_end);
    check_leader(time, leader);
}

void DeletionIncidents::check_leader(sim::Instant time, BecameLeader const& leader)
{
    Replica const& replica = partitions_[leader.partition].replicas[leader.broker];
    if (!replica.missed || replica.highest_start >= replica.missed->low_watermark ||
        leader.log_start == leader.log_end)
        return;
    evidence_.incidents.push_back(
        {.cause = named_cause("fenced-replica-misses-deletion"),
         .evidence = fmt::format(
             "broker-{} was fenced at {}, missed the deletion below offset {} at {}, and was the "
             "leader of {} at {} with log start offset {}",
             leader.broker.value, to_string(replica.missed->fenced),
             replica.missed->low_watermark.value, to_string(replica.missed->acknowledged),
             names_.partition(leader.partition), to_string(time), leader.log_start.value),
         .time = time,
         .invariants = "deleted-stays-deleted",
         .partition = leader.partition,
         .suspects = "log-start-written-at-once"});
}

void DeletionIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    RecordBatch const& batch = *append.batch;
    Partition& partition = partitions_[append.partition];
    partition.replicas[append.broker].on_growth(batch.end_offset());
    if (append.as_leader && batch.from_producer())
        for (std::int32_t index = 0; index < batch.record_count; ++index)
            if (batch.key_bytes(index) == null_bytes) {
                partition.keyless[batch.base_offset] = without_payload(append.batch);
                break;
            }
    if (!append.as_leader || !batch.from_producer() || batch.producer_id == no_producer ||
        batch.leader_epoch < partition.epoch)
        return;
    auto const [first, is_new] = partition.written.try_emplace(
        check::BatchIdentity(batch), Written{batch.end_offset(), batch.producer_epoch, time});
    if (auto const failure = partition.given_up.find(batch.client);
        first->second.producer_epoch < batch.producer_epoch &&
        failure != partition.given_up.end() && failure->second >= first->second.time)
        evidence_.incidents.push_back(
            {.cause = named_cause("expired-batch-bumps-epoch"),
             .evidence = fmt::format(
                 "{} gave up a batch at {}, and then sent the batch at offset {} again in epoch {}",
                 names_.client(batch.client), to_string(failure->second),
                 first->second.end.value - 1, batch.producer_epoch),
             .time = time,
             .invariants = "duplicate nonmonotonic-send",
             .partition = append.partition,
             .client = batch.client,
             .suspects = "bump-waits-for-earlier"});
    Offset const rebuilt_from = partition.replicas[append.broker].rebuilt_from;
    if (is_new || first->second.end > rebuilt_from ||
        first->second.producer_epoch != batch.producer_epoch)
        return;
    evidence_.incidents.push_back(
        {.cause = named_cause("deleted-batch-written-again"),
         .evidence = fmt::format("broker-{} rebuilt the producer state of {} with log start offset "
                                 "{}, and at {} appended a retry of the deleted batch at offset {}",
                                 append.broker.value, names_.partition(append.partition),
                                 rebuilt_from.value, to_string(time), first->second.end.value - 1),
         .time = time,
         .invariants = "duplicate nonmonotonic-send",
         .partition = append.partition,
         .client = batch.client});
}

}  // namespace odradek::kafka::explain
