#include "model/serving/application/progress/readable_records.h"

#include <algorithm>

#include "model/base/observations/controller.h"
#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka::serving {

void add_offsets_except(check::OffsetRanges& target, std::int64_t from, std::int64_t to,
                        check::OffsetRanges const& excluded)
{
    std::int64_t next = from;
    excluded.for_each(from, to, [&](std::int64_t begin, std::int64_t end) {
        target.add(next, begin);
        next = end;
    });
    target.add(next, to);
}

std::size_t ReadableRecords::Partition::index_of(Offset offset) const
{
    auto const found = std::partition_point(
        batches.begin(), batches.end(), [&](Batch const& batch) { return batch.end <= offset; });
    return static_cast<std::size_t>(found - batches.begin());
}

void ReadableRecords::Partition::truncate(Offset end)
{
    batches.resize(index_of(end));
    std::erase_if(open_transactions, [&](auto const& entry) { return entry.second >= end; });
    high_watermark = std::min(high_watermark, end);
}

void ReadableRecords::Partition::append(RecordBatch const& batch, sim::Instant now)
{
    if (batch.leader_epoch < leader_epoch)
        return;  // By a deposed leader.
    truncate(batch.base_offset);
    if (auto const* const marker = end_marker_of(batch)) {
        auto const open = open_transactions.extract(batch.producer_id);
        if (open && !marker->committed())
            for (std::size_t i = index_of(open.mapped()); i < batches.size(); ++i)
                batches[i].aborted |= batches[i].transaction == batch.producer_id;
    } else if (batch.from_producer() && !batch.control) {
        batches.push_back({batch.base_offset, batch.end_offset(), now,
                           batch.transactional ? batch.producer_id : no_producer});
        if (batch.transactional)
            open_transactions.try_emplace(batch.producer_id, batch.base_offset);
    }
}

void ReadableRecords::Partition::compact(LogCompacted const& compacted)
{
    check::OffsetRanges kept;
    for (BatchRef const& batch : compacted.batches)
        check::add_records(kept, *batch, compacted.from, compacted.to);
    add_offsets_except(removed, compacted.from.value, compacted.to.value, kept);
}

void ReadableRecords::observe(Observation const& observation, sim::Instant now)
{
    if (auto const* const changed = get_if<PartitionChanged>(&observation)) {
        last_change_ = now;
        if (changed->leader == no_broker || changed->isr.size() < changed->replicas.size())
            degraded_.insert(changed->partition);
        else
            degraded_.erase(changed->partition);
    } else if (auto const* const deleted = get_if<TopicDeleted>(&observation)) {
        deleted_topics_.insert(deleted->topic);
        std::erase_if(degraded_, [&](TopicPartition id) { return id.topic == deleted->topic; });
    } else {
        observe_log(observation, now);
    }
}

void ReadableRecords::observe_log(Observation const& observation, sim::Instant now)
{
    if (auto const* const appended = get_if<RecordsAppended>(&observation)) {
        if (appended->as_leader)
            partitions_[appended->partition].append(*appended->batch, now);
    } else if (auto const* const moved = get_if<HighWatermarkAdvanced>(&observation)) {
        Partition& log = partitions_[moved->partition];
        if (moved->as_leader && moved->leader_epoch >= log.leader_epoch)
            log.high_watermark = std::max(log.high_watermark, moved->to);
    } else if (auto const* const leader = get_if<BecameLeader>(&observation)) {
        Partition& log = partitions_[leader->partition];
        if (leader->leader_epoch < log.leader_epoch)
            return;
        log.leader_epoch = leader->leader_epoch;
        log.high_watermark = std::max(log.high_watermark, leader->high_watermark);
        log.truncate(leader->log_end);
    } else if (auto const* const raised = get_if<LogStartRaised>(&observation)) {
        partitions_[raised->partition].removed.add(0, raised->to.value);
    } else if (auto const* const segment = get_if<SegmentDeleted>(&observation)) {
        partitions_[segment->partition].removed.add(0, segment->to.value);
    } else if (auto const* const compacted = get_if<LogCompacted>(&observation)) {
        partitions_[compacted->partition].compact(*compacted);
    }
}

Offset ReadableRecords::stable_end(TopicPartition partition) const
{
    auto const log = partitions_.find(partition);
    if (log == partitions_.end())
        return Offset{0};
    Offset end = log->second.high_watermark;
    for (auto const& [producer, first] : log->second.open_transactions)
        end = std::min(end, first);
    return end;
}

ReadableRecords::Selection ReadableRecords::select(TopicPartition partition, Offset from,
                                                   Offset to) const
{
    Selection selection;
    auto const known = partitions_.find(partition);
    if (known == partitions_.end() || deleted_topics_.contains(partition.topic))
        return selection;
    Partition const& log = known->second;
    to = std::min(to, stable_end(partition));
    for (std::size_t i = log.index_of(from); i < log.batches.size() && log.batches[i].begin < to;
         ++i) {
        Batch const& batch = log.batches[i];
        Offset const begin{log.removed.end_from(std::max(from, batch.begin).value)};
        Offset const end = std::min(to, batch.end);
        if (batch.aborted || begin >= end)
            continue;
        add_offsets_except(selection.offsets, begin.value, end.value, log.removed);
        if (selection.first == no_offset) {
            selection.first = begin;
            selection.first_appended = batch.appended;
        }
    }
    selection.count = selection.offsets.count(0, INT64_MAX);
    return selection;
}

std::int64_t ReadableRecords::count_aborted(TopicPartition partition,
                                            check::OffsetRanges const& among) const
{
    std::int64_t count = 0;
    if (auto const log = partitions_.find(partition); log != partitions_.end())
        for (Batch const& batch : log->second.batches)
            count += batch.aborted ? among.count(batch.begin.value, batch.end.value) : 0;
    return count;
}

sim::Instant ReadableRecords::oldest_unstable() const
{
    sim::Instant oldest = sim::Instant::never();
    for (auto const& [partition, log] : partitions_)
        if (std::size_t const i = log.index_of(stable_end(partition));
            i < log.batches.size() && !deleted_topics_.contains(partition.topic))
            oldest = std::min(oldest, log.batches[i].appended);
    return oldest;
}

}  // namespace odradek::kafka::serving
