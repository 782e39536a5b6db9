#include "model/causes/divergence_incidents.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/check/verdicts.h"

namespace odradek::kafka::explain {

void DivergenceIncidents::see(check::Fact const& fact)
{
    auto const replica_of = [&](auto const& event) -> Replica& {
        return partitions_[event.partition].replicas[event.broker];
    };
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        Replica& replica = replica_of(*append);
        if (!append->as_leader && append->batch->leader_epoch > replica.last_epoch)
            if (auto const incident = divergent_tail(fact.time, append->partition, append->broker,
                                                     append->batch->leader_epoch))
                evidence_.incidents.push_back(*incident);
        replica.tail = append->batch->end_offset();
        replica.last_epoch = append->batch->leader_epoch;
    } else if (auto const* advance = get_if<HighWatermarkAdvanced>(&fact.is)) {
        auto& epochs = partitions_[advance->partition].epochs;
        auto const epoch = epochs.find(advance->leader_epoch);
        if (advance->as_leader && epoch != epochs.end() && advance->to > epoch->second.start)
            epoch->second.has_committed = true;
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        on_leader(*leader);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        on_change(fact.time, *change);
    } else if (auto const* follower = get_if<BecameFollower>(&fact.is)) {
        Offset& tail = replica_of(*follower).tail;
        tail = std::min(tail, follower->log_end);
    } else if (auto const* truncation = get_if<LogTruncated>(&fact.is)) {
        Offset& tail = replica_of(*truncation).tail;
        tail = truncation->to > truncation->from ? Offset{0} : std::min(tail, truncation->to);
    } else if (auto const* raise = get_if<LogStartRaised>(&fact.is)) {
        Offset& highest = replica_of(*raise).highest_log_start;
        highest = std::max(highest, raise->to);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        Offset& highest = replica_of(*segment).highest_log_start;
        highest = std::max(highest, segment->to);
    } else if (auto const* compaction = get_if<LogCompacted>(&fact.is)) {
        Offset& compacted_to = partitions_[compaction->partition].compacted_to;
        compacted_to = std::max(compacted_to, compaction->to);
    }
}

void DivergenceIncidents::on_leader(BecameLeader const& leader)
{
    Partition& partition = partitions_[leader.partition];
    partition.epochs.try_emplace(leader.leader_epoch, EpochHistory{leader.log_end});
    if (leader.leader_epoch != partition.epochs.rbegin()->first)
        return;
    Offset const highest = partition.replicas[leader.broker].highest_log_start;
    partition.leader = leader.broker;
    partition.reverted_log_start = leader.log_start < highest ? highest : Offset{0};
}

// A follower can join the ISR before it appends a batch of the new epoch.
void DivergenceIncidents::on_change(sim::Instant time, PartitionChanged const& change)
{
    if (change.leader != partitions_[change.partition].leader)
        return;
    for (BrokerId const member : change.isr)
        if (auto incident = divergent_tail(time, change.partition, member, change.leader_epoch)) {
            evidence_.incidents.push_back(*incident);
            incident->invariants = "isr-has-committed";
            incident->until = time;
            evidence_.incidents.push_back(*incident);
        }
}

// A follower's tail has diverged if a later epoch committed records at the same offsets.
std::optional<Incident> DivergenceIncidents::divergent_tail(sim::Instant time, TopicPartition id,
                                                            BrokerId follower, Epoch up_to)
{
    Partition& partition = partitions_[id];
    if (follower == partition.leader)
        return std::nullopt;
    Replica const& replica = partition.replicas[follower];
    for (auto const& [epoch, history] : partition.epochs) {
        if (epoch <= replica.last_epoch || epoch > up_to || !history.has_committed ||
            history.start >= replica.tail)
            continue;
        bool const reverted = history.start < partition.reverted_log_start;
        bool const deleted = history.start < partition.replicas[partition.leader].highest_log_start;
        if (!deleted && history.start >= partition.compacted_to)
            continue;
        Incident incident{
            .cause = reverted ? named_cause("log-start-written-at-once")
                              : named_cause("compaction-hides-divergence"),
            .evidence = fmt::format(
                "broker-{} kept {} of {} when it followed broker-{} at {}, although epoch {} "
                "began at offset {}, which had been {}",
                follower.value, check::offsets_text(history.start.value, replica.tail.value),
                names_.partition(id), partition.leader.value, to_string(time), epoch.value,
                history.start.value, deleted ? "deleted" : "compacted"),
            .time = time,
            .invariants = "committed-prefix-agree replicas-identical-after-settle "
                          "inconsistent-offsets",
            .partition = id};
        if (deleted && !reverted) {
            incident.cause = named_cause("deletion-hides-divergence");
            incident.invariants = "hanging-transaction";
        }
        return incident;
    }
    return std::nullopt;
}

}  // namespace odradek::kafka::explain
