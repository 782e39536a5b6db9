#include "model/serving/application/flows/partition_history.h"

#include <algorithm>

#include "model/base/record_bytes/control_record.h"
#include "model/check/offset_ranges.h"

namespace odradek::kafka::serving {

std::span<FlowItem> PartitionHistory::items_of(Context context, std::size_t batch) const
{
    return {context.items.data() + batches_[batch].first_item, batches_[batch].item_count};
}

void PartitionHistory::set_state(Context context, std::size_t batch, FlowItem::State state) const
{
    for (FlowItem& item : items_of(context, batch))
        item.state = state;
}

std::size_t PartitionHistory::last_batch(BrokerId broker, Offset log_end) const
{
    auto const truncated = [&](std::size_t batch) {
        while (batch != 0 && batches_[batch].end > log_end)
            batch = batches_[batch].parent;
        return batch;
    };
    auto const known = last_appended_.find(broker);
    std::size_t const own = truncated(known != last_appended_.end() ? known->second : 0);
    // A follower that restarts at its leader's log start offset skips batches.
    return batches_[own].end == log_end ? own : truncated(log_.back());
}

void PartitionHistory::select_branch(Context context, std::size_t last)
{
    if (last == log_.back())
        return;
    std::vector<std::size_t> branch{last};
    while (branch.back() != 0)
        branch.push_back(batches_[branch.back()].parent);
    std::reverse(branch.begin(), branch.end());
    auto const fork = std::mismatch(log_.begin(), log_.end(), branch.begin(), branch.end()).first;
    high_watermark_ = std::min(high_watermark_, batches_[*(fork - 1)].end);
    for (auto batch = fork; batch != log_.end(); ++batch)
        set_state(context, *batch, FlowItem::State::lost);
    // The loss of a marker reopens its transaction, so the whole branch is evaluated again.
    log_ = std::move(branch);
    for (std::size_t const batch : log_)
        set_state(context, batch, FlowItem::State::unreplicated);
    replicated_ = stable_ = deleted_ = 0;
    open_transactions_.clear();
}

void PartitionHistory::advance(Context context)
{
    using State = FlowItem::State;
    for (; replicated_ < log_.size() && batches_[log_[replicated_]].end <= high_watermark_;
         ++replicated_) {
        Batch const& batch = batches_[log_[replicated_]];
        if (batch.kind == Batch::Kind::plain) {
            set_state(context, log_[replicated_], State::committed);
        } else if (batch.kind == Batch::Kind::transactional) {
            set_state(context, log_[replicated_], State::in_transaction);
            open_transactions_[batch.producer].push_back(replicated_);
        } else if (auto const ended = open_transactions_.extract(batch.producer)) {
            for (std::size_t const index : ended.mapped())
                set_state(context, log_[index],
                          batch.kind == Batch::Kind::commit ? State::committed : State::aborted);
        }
    }
    std::size_t stable_end = replicated_;
    for (auto const& [producer, indexes] : open_transactions_)
        stable_end = std::min(stable_end, indexes.front());
    for (; stable_ < stable_end; ++stable_)
        for (FlowItem& item : items_of(context, log_[stable_]))
            if (item.is_committed())
                item.readable_at = std::min(item.readable_at, context.now);
}

void PartitionHistory::on_leader_append(Context context, RecordsAppended const& appended,
                                        std::size_t first_item)
{
    RecordBatch const& batch = *appended.batch;
    auto kind = batch.transactional ? Batch::Kind::transactional : Batch::Kind::plain;
    if (auto const* const marker = end_marker_of(batch))
        kind = marker->committed() ? Batch::Kind::commit : Batch::Kind::abort;
    std::size_t const parent = last_batch(appended.broker, batch.base_offset);
    std::size_t const index = batches_.size();
    batches_.push_back({kind, parent, batch.end_offset(), batch.producer_id, first_item,
                        context.items.size() - first_item});
    last_appended_[appended.broker] = by_position_[{batch.leader_epoch, batch.base_offset}] = index;
    if (batch.leader_epoch < leader_epoch_)
        return;  // By a deposed leader.
    select_branch(context, parent);
    log_.push_back(index);
    set_state(context, index, FlowItem::State::unreplicated);
    advance(context);
}

void PartitionHistory::on_replicated(BrokerId broker, RecordBatch const& batch)
{
    if (auto const known = by_position_.find({batch.leader_epoch, batch.base_offset});
        known != by_position_.end())
        last_appended_[broker] = known->second;
}

void PartitionHistory::on_elected(Context context, BecameLeader const& leader)
{
    if (leader.leader_epoch < leader_epoch_)
        return;
    leader_epoch_ = leader.leader_epoch;
    select_branch(context, last_batch(leader.broker, leader.log_end));
    high_watermark_ = std::max(high_watermark_, leader.high_watermark);
    advance(context);
}

void PartitionHistory::on_high_watermark(Context context, HighWatermarkAdvanced const& moved)
{
    if (!moved.as_leader || moved.leader_epoch < leader_epoch_)
        return;
    high_watermark_ = std::max(high_watermark_, moved.to);
    advance(context);
}

void PartitionHistory::on_fetched(Context context, RecordBatch const& batch) const
{
    if (auto const known = by_position_.find({batch.leader_epoch, batch.base_offset});
        known != by_position_.end())
        for (FlowItem& item : items_of(context, known->second))
            item.was_fetched = true;
}

void PartitionHistory::on_deleted(Context context, Offset end)
{
    for (; deleted_ < log_.size(); ++deleted_)
        for (FlowItem& item : items_of(context, log_[deleted_])) {
            if (item.offset >= end)
                return;
            item.removed_at = std::min(item.removed_at, context.now);
        }
}

void PartitionHistory::on_compacted(Context context, LogCompacted const& compacted) const
{
    check::OffsetRanges kept;
    for (BatchRef const& batch : compacted.batches)
        check::add_records(kept, *batch, compacted.from, compacted.to);
    for (std::size_t const batch : log_)
        for (FlowItem& item : items_of(context, batch))
            if (item.offset >= compacted.from && item.offset < compacted.to &&
                item.removed_at > context.now && !kept.has(item.offset.value)) {
                item.removed_at = context.now;
                item.was_compacted = true;
            }
}

}  // namespace odradek::kafka::serving
