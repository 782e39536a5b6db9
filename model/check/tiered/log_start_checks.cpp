// Decides whether a rise of the log start offset is justified. The broker's own reason is not
// trusted: retention is recomputed from the records in both tiers.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/records/partition_account.h"
#include "model/check/tiered/tier_checker.h"

namespace odradek::kafka::tiered {

void TierChecker::release(BrokerId broker, OffsetSpan span, check::Marks cause)
{
    tiers.highest_released = std::max(tiers.highest_released, span.to);
    tiers.released = std::max(tiers.released, std::min(span.to, tiers.newest.end()));
    if (!tiers.ever_tiered)
        return;
    tiers.changed_at = now.time;
    check::PartitionAccount& account = checkers.account_of(id);
    auto const remove = [&](BatchRef const& batch) {
        // A record that an election discarded stays lost.
        if (tiers.newest.contains(*batch))
            account.removals.remove_tiered(*batch, span.from, span.to, cause, account.sends);
        return true;
    };
    if (auto const replica = lookup(broker, id))
        tiers.scan(broker, replica->log, span, remove);
    else
        tiers.scan_remote(broker, span, remove);
}

// Any replica can become leader, so only records that all of them have on disk remain guaranteed.
void TierChecker::release_remote_tier()
{
    for (auto const& [broker, replica] : tiers.replicas)
        if (replica.local_start > tiers.released)
            release(broker, {tiers.released, replica.local_start}, check::marks::deleted);
}

Offset TierChecker::expired_until(ReplicaView const& replica, OffsetSpan span) const
{
    TopicConfig const& topic = replica.topic;
    bool const by_size = topic.retention_bytes >= 0;
    std::int64_t remaining = by_size ? tiers.bytes_from(replica.broker, replica.log, span.from) : 0;
    Offset end = span.from;
    bool const all = tiers.scan(replica.broker, replica.log, span, [&](BatchRef const& batch) {
        remaining -= batch->size_bytes;
        bool const too_old = topic.retention != sim::Duration::forever() &&
                             batch->max_timestamp_ms() <= replica.wall.ms() - topic.retention.ms();
        if (!too_old && !(by_size && remaining >= topic.retention_bytes))
            return false;
        end = batch->end_offset();
        return true;
    });
    return all && end > span.from ? span.to : end;
}

void TierChecker::check_log_start(BrokerId broker, OffsetSpan span, std::string const& reason)
{
    auto const replica = lookup(broker, id);
    if (!replica || tiers.deleted)
        return;
    exercised(law("tiered-log-start"));
    span.from = std::max(span.from, tiers.released);
    if (Offset const expired = expired_until(*replica, span); expired > span.from) {
        release(broker, {span.from, expired}, check::marks::expired);
        span.from = expired;
    }
    // A deposed leader can still trim records that an election has discarded.
    if (span.from >= span.to ||
        tiers.history(broker).epoch_at(span.from) != tiers.newest.epoch_at(span.from))
        return;
    std::int64_t const added =
        span.to - span.from - tiers.skipped.add(span.from.value, span.to.value);
    if (added == 0)
        return;
    std::vector<check::Proof> proofs = trace(broker, span.from);
    proofs.push_back({now, fmt::format("broker-{} advances the log start offset to {} ({})",
                                       broker.value, span.to.value, reason)});
    record_loss(span, proofs);
    std::string text =
        fmt::format("broker-{} advanced the log start offset to {} ({}), but neither "
                    "retention nor an operator had released {}",
                    broker.value, span.to.value, reason, span_text(span));
    if (replica->topic.retention_bytes >= 0)
        text += fmt::format("; {} bytes remain, and retention.bytes is {}",
                            tiers.bytes_from(broker, replica->log, span.to),
                            replica->topic.retention_bytes);
    report(law("tiered-log-start"), text, proofs, added, check::ViolationReason::log_start_raised,
           {.offset = span.to});
}

void TierChecker::observe(LogStartRaised const& raise)
{
    // The invariant log-start-asked covers DeleteRecords and followers.
    if (raise.reason == LogStartReason::client_record_deletion ||
        raise.reason == LogStartReason::tiering_disabled)
        release(raise.broker, {raise.from, raise.to}, check::marks::deleted);
    else if (raise.reason != LogStartReason::leader_offset_incremented)
        check_log_start(raise.broker, {raise.from, raise.to}, to_string(raise.reason));
}

// Without uploads, local retention moves the log start offset past all older remote records too.
void TierChecker::observe(SegmentDeleted const& deletion)
{
    if (deletion.reason == DeletionReason::log_start || deletion.to > deletion.high_watermark)
        return;
    if (auto const replica = lookup(deletion.broker, id); !replica || !replica->uploads())
        release(deletion.broker, {tiers.released, deletion.to}, check::marks::expired);
}

}  // namespace odradek::kafka::tiered
