// A replica's part in tiered storage. Sources: UnifiedLog.fetchOffsetByTimestamp, TierStateMachine;
// KIP-405, KIP-1005, KIP-1023.
#include <algorithm>
#include <utility>

#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

bool Partition::skips_uploaded_records(BrokerConfig const& config) const
{
    return tiered() && config.follower_fetch_last_tiered_offset_enable && log_.end() == Offset{0};
}

TieredLogChanged Partition::tiered_state(BrokerId self, TieredLogChanged::Kind kind) const
{
    TieredLogChanged state{.broker = self,
                           .partition = id_,
                           .kind = kind,
                           .log_start = log_.start(),
                           .local_start = log_.local_start(),
                           .highest_remote = log_.highest_remote_offset(),
                           .high_watermark = log_.high_watermark(),
                           .log_end = log_.end()};
    for (EpochEntry const& entry : log_.epochs().entries())
        state.epochs.push_back({entry.epoch, entry.start});
    return state;
}

void Partition::set_highest_remote_offset(BrokerId self, Offset offset, Out& out)
{
    Offset const before = log_.highest_remote_offset();
    log_.set_highest_remote_offset(offset);
    TieredLogChanged change = tiered_state(self, TieredLogChanged::Kind::highest_remote_offset);
    change.from = before;
    change.to = offset;
    out.observe(std::move(change));
}

void Partition::report_local_deletion(ReplicaContext const& at, Log::Deleted const& segment) const
{
    TieredLogChanged change = tiered_state(at.self, TieredLogChanged::Kind::local_segment_deleted);
    change.from = segment.base;
    change.to = segment.end;
    change.bytes = segment.bytes;
    at.out.observe(std::move(change));
    bool const by_size = segment.reason == DeletionReason::size;
    at.out.note(
        words::SegmentDropped{.partition = name(),
                              .from = segment.base,
                              .to = segment.end,
                              .bytes = segment.bytes,
                              .why = by_size ? "local.retention.bytes" : "local.retention.ms"});
}

void Partition::begin_rebuild(ReplicaContext const& at, Offset start, Offset next)
{
    FetchPartition const position = next_fetch(at);
    truncate(at, next, true, words::Truncates::Why::remote_segment_ends);
    log_.restore_start(start);
    follower_role()->position_before_rebuild = {position.last_fetched_epoch, position.fetch_offset};
    at.out.observe(tiered_state(at.self, TieredLogChanged::Kind::rebuild_started));
}

void Partition::list_tier_offset(std::int64_t timestamp,
                                 ListOffsetsPartitionResponse& response) const
{
    Offset const highest = log_.highest_remote_offset();
    if (timestamp == earliest_local_timestamp)
        response.offset = log_.local_start();
    else if (timestamp == latest_tiered_timestamp)
        response.offset = highest;
    else if (highest != no_offset || log_.local_start() == log_.start())
        response.offset = std::max(highest + 1, log_.start());
    response.leader_epoch = log_.epochs().epoch_at(response.offset);
}

}  // namespace odradek::kafka
