// The final logs of tiered replicas, and the invariants that need a cluster at rest.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/check/tiered/tier_checker.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

void add_remote_records(check::ReplicaEnd& replica, PartitionTiers const& tiers,
                        ReplicaView const* view)
{
    Offset const local =
        replica.batches.empty() ? replica.log_end : replica.batches.front()->base_offset;
    // A log start offset can lag behind a deletion by another replica.
    replica.log_start = std::max(replica.log_start, std::min(tiers.released, local));
    sim::LongList<BatchRef> batches;
    tiers.scan_remote(replica.broker, {replica.log_start, local}, [&](BatchRef const& batch) {
        batches.push_back(batch);
        if (view != nullptr && !view->finds_remote(batch->last_offset()))
            replica.unreachable.add(batch->base_offset.value, batch->end_offset().value);
        return true;
    });
    if (batches.empty())
        return;
    for (BatchRef const& batch : replica.batches.one_by_one())
        batches.push_back(batch);
    replica.batches = std::move(batches);
}

// Expiration stops at the first segment that it keeps, even if that is an unfinished upload.
static char const* retention_reason(RemoteSegment const& segment, PartitionTiers const& tiers,
                                    ReplicaView const& leader, sim::Duration grace)
{
    auto const is_old = [&](RemoteSegment const& other) {
        return leader.wall - other.largest_timestamp - grace > leader.topic.retention;
    };
    if (is_old(segment) &&
        std::all_of(tiers.segments().begin(), tiers.segments().end(), [&](auto const& entry) {
            RemoteSegment const& other = *entry.second.metadata;
            return other.from >= segment.to || other.to <= leader.log.start() || is_old(other);
        }))
        return "past retention.ms";
    // Overlapping segments make Kafka's total inexact at both ends.
    std::int64_t const slack = 2 * static_cast<std::int64_t>(leader.topic.segment_bytes);
    if (leader.topic.retention_bytes >= 0 &&
        tiers.bytes_from(leader.broker, leader.log, segment.to) - slack >=
            leader.topic.retention_bytes)
        return "beyond retention.bytes";
    return nullptr;
}

check::ViolationReason garbage_kind(TrackedSegment const& segment, PartitionTiers const& tiers)
{
    using enum check::ViolationReason;
    if (segment.state == RemoteSegmentState::delete_finished)
        return uploaded_after_deletion;
    if (tiers.deleted || tiers.disabled)
        return remote_log_abandoned;
    return segment.state == RemoteSegmentState::delete_started ? deletion_unfinished : unspecified;
}

char const* garbage_reason(TrackedSegment const& segment, PartitionTiers const& tiers,
                           ReplicaView const* leader, sim::Duration grace)
{
    if (segment.state == RemoteSegmentState::delete_finished)
        return "uploaded after its deletion";
    if (tiers.deleted)
        return "topic deleted";
    if (tiers.disabled)
        return "tiered storage disabled";
    if (segment.state == RemoteSegmentState::delete_started)
        return "deletion unfinished";
    if (leader == nullptr)
        return nullptr;
    RemoteSegment const& metadata = *segment.metadata;
    // Kafka keeps a segment with discarded records until the log start has passed its epochs.
    if (segment.shared_end(tiers.history(leader->broker), metadata.from) < metadata.to)
        return nullptr;
    return metadata.to <= leader->log.start() ? "below the log start offset"
                                              : retention_reason(metadata, tiers, *leader, grace);
}

void TierChecker::check_garbage(ReplicaView const* leader, sim::Duration grace)
{
    for (auto const& [key, segment] : tiers.segments()) {
        exercised(law("remote-garbage"));
        if (!segment.stored)
            continue;
        if (char const* const reason = garbage_reason(segment, tiers, leader, grace))
            report(law("remote-garbage"),
                   fmt::format("remote storage still has the segment with {} ({})",
                               span_text({segment.metadata->from, segment.metadata->to}), reason),
                   {segment.upload, segment.deletion}, 1, garbage_kind(segment, tiers),
                   {.offset = segment.metadata->from});
    }
}

void TierChecker::check_uploads(ReplicaView const& leader, QuietPeriod const& quiet)
{
    Log const& log = leader.log;
    CopyStatus const status = leader.copy_status();
    if (status == CopyStatus::no_thread || status == CopyStatus::quota ||
        status == CopyStatus::uploading || status == CopyStatus::delayed ||
        status == CopyStatus::metadata_write)
        return;
    exercised(law("tiering-progress"));
    OffsetSpan const first{log.start(), std::min(log.start() + 1, first_on_disk(log))};
    if (log.start() < tiers.released && !tiers.remote_gaps(leader.broker, first).empty())
        report(law("remote-offset-covered"),
               fmt::format("leader broker-{} still has log start offset {}, but that record was "
                           "deleted, so a consumer cannot start at the earliest offset",
                           leader.broker.value, log.start().value),
               trace(leader.broker, log.start()), 1, check::ViolationReason::log_start_stale,
               {.broker = leader.broker});
    OffsetSpan due{std::max({log.local_start(), log.highest_remote_offset() + 1, tiers.released}),
                   Offset{0}};
    // The timestamp of an empty segment is the time of the roll.
    for (LogSegment const& next : log.segments())
        if (next.base() <= log.last_stable_offset() &&
            (!next.empty() || leader.wall - next.largest_timestamp() > quiet.grace))
            due.to = next.base();
    if (auto const gaps = tiers.remote_gaps(leader.broker, due); !gaps.empty())
        report(law("tiering-progress"),
               fmt::format("leader broker-{} has not uploaded {} after {} without faults: {}",
                           leader.broker.value, span_text(gaps.front()), check::to_ms(quiet.length),
                           upload_obstacle(status)));
}

void TierChecker::check_local_retention(ReplicaView const& replica, QuietPeriod const& quiet)
{
    // Kafka pauses retention during a move. The invariant move-completes covers a stuck move.
    if (replica.partition.move().future_start != no_offset)
        return;
    auto const& segments = replica.log.segments();
    sim::Duration const delay = std::max(replica.config.log_retention_check_interval,
                                         replica.config.log_initial_task_delay);
    if (std::min(quiet.length, now.time - tiers.changed_at) - quiet.grace < delay ||
        segments.size() < 2)
        return;
    exercised(law("tiering-progress"));
    OffsetSpan const oldest{segments[0].base(), segments[1].base()};
    std::int64_t const limit = replica.topic.local_retention_size();
    auto const rest =
        static_cast<std::int64_t>(replica.log.size_bytes() - segments[0].size_bytes());
    sim::Duration const age = replica.wall - segments[0].largest_timestamp();
    if (((limit >= 0 && rest >= limit) ||
         age - delay - quiet.grace > replica.topic.local_retention()) &&
        oldest.to <= replica.log.high_watermark() &&
        tiers.remote_gaps(replica.broker, oldest).empty())
        report(law("tiering-progress"),
               fmt::format("broker-{} keeps {} on its disk, although the segment is uploaded and "
                           "past local retention; its highest remote offset is {}",
                           replica.broker.value, span_text(oldest),
                           replica.log.highest_remote_offset().value));
}

void TierChecker::finish(check::PartitionEnd const* partition, QuietPeriod const& quiet)
{
    for (BrokerId const member : tiers.isr)
        check_in_sync_replica(member);
    if (std::min(quiet.length, now.time - tiers.changed_at) < quiet.grace)
        return;
    auto const leader = lookup(partition != nullptr ? partition->leader : no_broker, id);
    if (quiet.since_remote_deletion >= quiet.grace && (leader || tiers.deleted))
        check_garbage(leader ? &*leader : nullptr, quiet.grace);
    if (!leader || partition == nullptr)
        return;
    if (leader->uploads())
        check_uploads(*leader, quiet);
    for (BrokerId const broker : partition->replicas) {
        auto const replica = lookup(broker, id);
        std::uint64_t const failures = tiers.replicas[broker].failed_rebuilds;
        if (replica && !contains(tiers.isr, broker) && failures > 0)
            report(law("tiering-progress"),
                   fmt::format("broker-{} cannot join the ISR: {} attempts to rebuild its replica "
                               "from remote storage have failed",
                               broker.value, failures),
                   {tiers.replicas[broker].failed});
        else if (replica && replica->uploads())
            check_local_retention(*replica, quiet);
    }
}

}  // namespace odradek::kafka::tiered
