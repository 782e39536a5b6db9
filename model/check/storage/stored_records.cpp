#include "model/check/storage/stored_records.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/record/stored_records.h"

namespace odradek::kafka::check {

namespace {

// The ledger has only the records of the run. They follow the stored ones, or have replaced them.
Offset end_of_stored(Mirror const& log, Offset limit)
{
    return log.log.empty() ? limit : std::min(limit, log.log.front().base);
}

void add_intact_stored(ReplicaEnd const& replica, OffsetRanges& offsets)
{
    for (BatchRef const& batch : replica.batches.one_by_one()) {
        if (!is_stored(*batch))
            return;
        if (!batch->damaged)
            offsets.add(std::max(batch->base_offset, replica.log_start).value,
                        batch->end_offset().value);
    }
}

// Without a leader a record cannot be read, but it is not lost while any replica has it.
OffsetRanges surviving_stored(ClusterEnd const& end, TopicPartition id, ReplicaEnd const* leader)
{
    OffsetRanges offsets;
    if (leader != nullptr) {
        add_intact_stored(*leader, offsets);
        return offsets;
    }
    for (auto [replica, last] = end.replicas_of(id); replica != last; ++replica)
        add_intact_stored(*replica, offsets);
    for (auto [log, last] = end.unloaded.equal_range(id); log != last; ++log)
        add_intact_stored(log->second, offsets);
    return offsets;
}

void classify_stored(StoredRecords::Partition& partition, OffsetRanges const& surviving)
{
    std::set<std::int64_t> bounds{partition.end.value};
    for (OffsetRanges const* const set :
         {&surviving, &std::as_const(partition.expired), &std::as_const(partition.deleted)})
        set->for_each(0, partition.end.value,
                      [&](std::int64_t from, std::int64_t to) { bounds.insert({from, to}); });
    bounds.erase(0);
    for (std::int64_t from = 0; std::int64_t const to : bounds) {
        partition.ranges.push_back(
            {Offset{from}, Offset{to},
             surviving.has(from)           ? &RecordAccount::in_log
             : partition.deleted.has(from) ? &RecordAccount::removed_by_operator
             : partition.expired.has(from) ? &RecordAccount::removed_by_retention
                                           : &RecordAccount::lost});
        from = to;
    }
}

// The end offsets are compared with the other records of the log.
void compare_stored_copies(ClusterEnd const& end, ReplicaEnd const& leader,
                           OffsetRanges const& on_leader, Names const& names, Verdicts& verdicts)
{
    for (auto [replica, last] = end.replicas_of(leader.partition); replica != last; ++replica) {
        if (!replica->assigned || replica == &leader)
            continue;
        OffsetRanges on_follower;
        add_intact_stored(*replica, on_follower);
        std::int64_t const from = std::max(leader.log_start, replica->log_start).value;
        std::int64_t const to = std::min(leader.log_end, replica->log_end).value;
        if (from < to && on_follower.count(from, to) != on_leader.count(from, to))
            verdicts.violated(
                law("replicas-identical-after-settle"),
                violation_of(leader.partition, {end.time, 0}, 1,
                             fmt::format("{}: broker-{} has {} stored records at {}, but "
                                         "broker-{} has {}",
                                         names.partition(leader.partition), leader.broker.value,
                                         on_leader.count(from, to), offsets_text(from, to),
                                         replica->broker.value, on_follower.count(from, to))));
    }
}

}  // namespace

void StoredRecords::add(TopicPartition id, std::uint32_t client, Offset end)
{
    partitions_.try_emplace(id, Partition{client, end});
}

void StoredRecords::see(Fact const& fact, Ledger& ledger, Names const& names)
{
    // The removal of other records at the same offsets does not excuse a loss.
    auto const remove = [&](auto const& removal, OffsetRanges Partition::* reason) {
        if (auto const known = partitions_.find(removal.partition); known != partitions_.end())
            (known->second.*reason)
                .add(removal.from.value,
                     end_of_stored(ledger.of(removal.partition).mirror(removal.broker),
                                   std::min(removal.to, known->second.leader_end))
                         .value);
    };
    if (auto const* const segment = get_if<SegmentDeleted>(&fact.is)) {
        remove(*segment, &Partition::expired);
    } else if (auto const* const raised = get_if<LogStartRaised>(&fact.is)) {
        if (raised->reason == LogStartReason::client_record_deletion)
            remove(*raised, &Partition::deleted);
    } else if (auto const* const leader = get_if<BecameLeader>(&fact.is)) {
        auto const known = partitions_.find(leader->partition);
        if (known == partitions_.end() || leader->leader_epoch < known->second.leader_epoch)
            return;
        Partition& partition = known->second;
        partition.leader_epoch = leader->leader_epoch;
        partition.leader_end = end_of_stored(ledger.of(leader->partition).mirror(leader->broker),
                                             std::min(leader->log_end, partition.end));
        if (partition.leader_end < partition.end && !partition.short_leader)
            partition.short_leader = Proof{
                {fact.time, fact.event},
                fmt::format("broker-{} becomes leader of {} (epoch {}{}) with log end offset "
                            "{}, although the stored records end at offset {}",
                            leader->broker.value, names.partition(leader->partition),
                            leader->leader_epoch.value,
                            ledger.of(leader->partition).eras.back().unclean ? ", unclean election"
                                                                             : "",
                            leader->log_end.value, partition.end.value)};
    }
}

RecordAccount StoredRecords::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    RecordAccount account;
    for (auto& entry : partitions_) {
        TopicPartition const id = entry.first;
        Partition& partition = entry.second;
        auto const state =
            std::ranges::lower_bound(end.partitions, id, {}, &PartitionEnd::partition);
        ReplicaEnd const* const leader = state != end.partitions.end() && state->partition == id
                                             ? end.replica(id, state->leader)
                                             : nullptr;
        OffsetRanges const surviving = surviving_stored(end, id, leader);
        classify_stored(partition, surviving);
        auto const report = [&](LawId invariant, Offset from, Offset to,
                                std::string const& problem) {
            std::vector<Proof> proofs;
            if (partition.short_leader)
                proofs.push_back(*partition.short_leader);
            verdicts.violated(
                invariant,
                concerning({.offset = from},
                           violation_of(
                               id, proofs.empty() ? Moment{end.time, 0} : proofs.front().at,
                               static_cast<std::uint64_t>(to - from),
                               fmt::format("{} had stored records at {} when the run began, but {}",
                                           names.partition(id), offsets_text(from.value, to.value),
                                           problem),
                               proofs)));
            return static_cast<std::uint64_t>(to - from);
        };
        verdicts.exercised(law("lost-write"));
        verdicts.exercised(law("unseen"));
        for (Range const& range : partition.ranges)
            if (range.state == &RecordAccount::lost)
                account.lost += report(law("lost-write"), range.from, range.to,
                                       "they are missing from the log");
            else if (range.state == &RecordAccount::in_log && leader == nullptr)
                account.unreadable +=
                    report(law("unseen"), range.from, range.to, "the partition has no leader");
            else if (range.state == &RecordAccount::in_log && leader->high_watermark < range.to)
                account.unreadable +=
                    report(law("unseen"), std::max(range.from, leader->high_watermark), range.to,
                           "the high watermark is still below them");
        if (leader != nullptr)
            compare_stored_copies(end, *leader, surviving, names, verdicts);
    }
    return account;
}

}  // namespace odradek::kafka::check
