#include "model/check/share/log_history.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/record_bytes/control_record.h"

namespace odradek::kafka::share_check {

bool LogHistory::on_leader(BecameLeader const& leader, Stamp now)
{
    if (leader.leader_epoch <= epoch_)
        return false;
    epoch_ = leader.leader_epoch;
    if (leader.log_end < high_watermark_)
        truncation_ = {now, fmt::format("broker-{} becomes leader without {}", leader.broker.value,
                                        offsets(leader.log_end, high_watermark_))};
    high_watermark_ = std::min(std::max(high_watermark_, leader.high_watermark), leader.log_end);
    highest_committed_ = std::max(highest_committed_, high_watermark_);
    entries_.assign(leader.log_end, max_offset, {});
    return true;
}

void LogHistory::on_append(RecordBatch const& batch)
{
    if (batch.leader_epoch >= epoch_)
        add(batch);
}

void LogHistory::on_high_watermark(HighWatermarkAdvanced const& advance)
{
    highest_committed_ = std::max(highest_committed_, advance.to);
    if (advance.leader_epoch >= epoch_)
        high_watermark_ = std::max(high_watermark_, advance.to);
}

void LogHistory::on_final_log(check::ReplicaEnd const& leader)
{
    for (BatchRef const& batch : leader.batches.one_by_one()) {
        // A lost marker can change the outcome of a transaction.
        if (batch->transactional && batch->record_count > 0)
            entries_.assign(batch->base_offset, batch->end_offset(), {});
        add(*batch);
    }
    high_watermark_ = leader.high_watermark;
}

void LogHistory::add(RecordBatch const& batch)
{
    using Kind = LogEntry::Kind;
    largest_batch_ = std::max(largest_batch_, batch.last_offset_delta() + 1);
    LogEntry added{batch.control ? Kind::no_record : Kind::committed, batch.leader_epoch};
    if (batch.transactional && !batch.control) {
        added = {Kind::open, batch.leader_epoch, batch.producer_id};
        Offset& first = open_since_.try_emplace(batch.producer_id, max_offset).first->second;
        first = std::min(first, batch.base_offset);
    }
    entries_.update(batch.base_offset, batch.end_offset(), [&](Offset, Offset, LogEntry& entry) {
        if (entry.epoch != added.epoch)
            entry = added;
    });
    EndTransactionMarker const* const marker = end_marker_of(batch);
    auto const open = open_since_.find(batch.producer_id);
    if (marker == nullptr || open == open_since_.end())
        return;
    entries_.update(open->second, batch.base_offset, [&](Offset, Offset, LogEntry& entry) {
        if (entry.producer == batch.producer_id)
            entry = {marker->committed() ? Kind::committed : Kind::aborted, entry.epoch};
    });
    open_since_.erase(open);
}

}  // namespace odradek::kafka::share_check
