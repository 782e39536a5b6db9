#include "model/check/tiered/tier_checker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/check/records/partition_account.h"

namespace odradek::kafka::tiered {

void TierChecker::report(LawId invariant, std::string const& text, std::vector<check::Proof> proofs,
                         std::int64_t count, check::ViolationReason reason, check::Subject subject)
{
    auto const make = proofs.empty() ? check::violation_of : check::violation_with_life;
    checkers.verdicts().violated(
        invariant, concerning(std::move(subject),
                              make(id, now, static_cast<std::uint64_t>(count),
                                   names.partition(id) + ": " + text, std::move(proofs)),
                              reason));
}

std::vector<check::Proof> TierChecker::trace(BrokerId broker, Offset offset) const
{
    PartitionTiers::Replica const& replica = tiers.replicas[broker];
    std::vector<check::Proof> proofs{replica.emptied, replica.failed, replica.joined,
                                     replica.truncated};
    for (TrackedSegment const* const segment : tiers.segments_at(offset))
        if (!segment->upload.what.empty())
            proofs.insert(proofs.end(), {segment->upload, segment->deletion});
    std::erase_if(proofs, [](check::Proof const& proof) { return proof.what.empty(); });
    return proofs;
}

void TierChecker::record_loss(OffsetSpan span, std::vector<check::Proof> const& proofs)
{
    checkers.account_of(id).removals.lose_tiered(span.from, span.to);
    checkers.ledger().of(id).tiered_losses.push_back({span.from, span.to, proofs});
}

void TierChecker::observe(RecordsAppended const& append)
{
    PartitionTiers::Replica& replica = tiers.replicas[append.broker];
    replica.history.append(*append.batch);
    replica.failed_rebuilds = 0;
    if (append.as_leader && append.batch->leader_epoch == tiers.newest_epoch)
        tiers.newest.append(*append.batch);
}

void TierChecker::observe(HighWatermarkAdvanced const& /*advance*/) { tiers.changed_at = now.time; }

// A follower that skips ahead continues its leader's log.
void TierChecker::adopt_leader_history(BrokerId broker, Offset end)
{
    PartitionTiers::Replica& replica = tiers.replicas[broker];
    EpochHistory const& followed = tiers.history(replica.leader);
    replica.history = followed.end() >= end ? followed : tiers.newest;
    replica.history.end_at(end);
}

void TierChecker::observe(LogTruncated const& truncation)
{
    if (truncation.to > truncation.from)
        return adopt_leader_history(truncation.broker, truncation.to);
    PartitionTiers::Replica& replica = tiers.replicas[truncation.broker];
    replica.history.end_at(truncation.to);
    replica.local_start = std::min(replica.local_start, truncation.to);
    if (truncation.to < truncation.high_watermark)
        replica.truncated = {now, fmt::format("broker-{} truncates its log from offset {} to {}",
                                              truncation.broker.value, truncation.from.value,
                                              truncation.to.value)};
}

void TierChecker::observe(LogRecovered const& recovery)
{
    EpochHistory& history = tiers.replicas[recovery.broker].history;
    // A recovered log can have gaps, whose epochs stay as they were.
    for (BatchRef const& batch : recovery.batches)
        if (!history.contains(*batch))
            history.append(*batch);
    history.end_at(recovery.log_end);
}

void TierChecker::observe(BecameFollower const& follower)
{
    PartitionTiers::Replica& replica = tiers.replicas[follower.broker];
    replica.history.end_at(follower.log_end);
    replica.leader = follower.leader;
}

void TierChecker::observe(BecameLeader const& leader)
{
    EpochHistory& history = tiers.replicas[leader.broker].history;
    history.end_at(leader.log_end);
    if (leader.leader_epoch < tiers.newest_epoch)
        return;
    tiers.newest_epoch = leader.leader_epoch;
    tiers.newest = history;
    if (tiers.segments().empty())
        tiers.highest_released = std::max(tiers.highest_released, leader.log_start);
    tiers.released = std::max(std::min(tiers.released, leader.log_end),
                              std::min(leader.log_start, tiers.highest_released));
    if (leader.log_start > tiers.released)
        check_log_start(leader.broker, {tiers.released, leader.log_start}, "on becoming leader");
    check_in_sync_replica(leader.broker);
}

void TierChecker::observe(PartitionChanged const& change)
{
    std::vector<BrokerId> const before = std::exchange(tiers.isr, change.isr);
    for (BrokerId const member : change.isr) {
        if (contains(before, member))
            continue;
        if (auto& known = tiers.replicas[member]; known.rebuilt && !known.emptied.what.empty())
            known.joined = {now, fmt::format("broker-{} joins the ISR with an unfinished rebuild",
                                             member.value)};
        check_in_sync_replica(member);
        auto const replica = lookup(member, id);
        auto const leader = lookup(change.leader, id);
        if (std::exchange(tiers.replicas[member].rebuilt, false) && replica && leader)
            check_producers(*replica, *leader);
    }
}

void TierChecker::observe(TieredLogChanged const& change)
{
    using Kind = TieredLogChanged::Kind;
    tiers.ever_tiered = true;
    PartitionTiers::Replica& replica = tiers.replicas[change.broker];
    if (change.local_start > change.log_start)
        replica.local_start = change.local_start;
    auto const view = lookup(change.broker, id);
    if (change.kind == Kind::rebuild_started) {
        adopt_leader_history(change.broker, change.log_end);
        replica.rebuilt = true;
        replica.emptied = {now, fmt::format("broker-{} empties its log to rebuild it from remote "
                                            "storage, and continues at offset {}",
                                            change.broker.value, change.log_end.value)};
    }
    if (tiers.disabled || change.kind == Kind::disabled)
        release_remote_tier();
    if (change.kind == Kind::local_segment_deleted) {
        OffsetSpan const span{change.from, change.to};
        check_durability(
            change.broker, span,
            {now, fmt::format("broker-{} deletes {} from its disk; its highest remote offset is {}",
                              change.broker.value, span_text(span), change.highest_remote.value)});
    } else if (change.kind == Kind::highest_remote_offset && view) {
        check_remote_offset(*view, {change.from + 1, change.log_end});
    } else if (change.kind == Kind::rebuild_failed) {
        ++replica.failed_rebuilds;
        replica.failed = {now, fmt::format("broker-{} fails to restore its leader epochs and "
                                           "producer state from remote storage",
                                           change.broker.value)};
    } else if (change.kind == Kind::rebuild_finished) {
        replica.failed_rebuilds = 0;
        replica.emptied = replica.failed = replica.joined = {};
    }
}

void TierChecker::on_stored(RemoteSegmentChanged const& change, TrackedSegment& segment)
{
    segment.stored = true;
    for (BatchRef const& batch : change.batches) {
        segment.batches.push_back({batch->base_offset, 0, batch});
        if (segment.epochs.empty() || segment.epochs.back().first != batch->leader_epoch)
            segment.epochs.push_back({batch->leader_epoch, {batch->base_offset, {}}});
        segment.epochs.back().second.to = batch->end_offset();
    }
    segment.upload = {now, fmt::format("broker-{} uploads {} (last epoch {})", change.broker.value,
                                       span_text({change.segment->from, change.segment->to}),
                                       change.segment->epochs.back().epoch.value)};
    tiers.changed_at = now.time;
}

void TierChecker::on_applied(RemoteSegmentChanged const& change, TrackedSegment& segment)
{
    if (change.state <= segment.state)
        return;
    segment.state = change.state;
    if (change.state != RemoteSegmentState::copy_finished)
        return;
    tiers.changed_at = now.time;
    exercised(law("remote-upload-valid"));
    if (!segment.stored)
        report(law("remote-upload-valid"),
               fmt::format("the copy of {} is recorded as finished, but the remote store does not "
                           "have the segment",
                           span_text({change.segment->from, change.segment->to})));
}

void TierChecker::observe(RemoteSegmentChanged const& change)
{
    using Step = RemoteSegmentChanged::Step;
    TrackedSegment& segment = tiers.track(change.segment);
    OffsetSpan const span{change.segment->from, change.segment->to};
    bool const was_readable = segment.readable();
    if (change.step == Step::copy_started) {
        exercised(law("remote-upload-valid"));
        if (change.last_stable_offset != no_offset && span.to > change.last_stable_offset)
            report(law("remote-upload-valid"),
                   fmt::format("broker-{} started to upload {}, but its last stable offset is {}",
                               change.broker.value, span_text(span),
                               change.last_stable_offset.value));
    } else if (change.step == Step::stored) {
        on_stored(change, segment);
    } else if (change.step == Step::applied) {
        on_applied(change, segment);
    } else if (change.step == Step::expired && segment.state < RemoteSegmentState::delete_started) {
        segment.deletion = {
            now, fmt::format("broker-{} decides to delete {} from remote storage ({})",
                             change.broker.value, span_text(span), to_string(change.reason))};
    } else if (change.step == Step::removed) {
        segment.stored = false;
        segment.batches = {};
    }
    if (was_readable && !segment.readable())
        for (BrokerId const member : tiers.isr)
            check_durability(member, span);
}

}  // namespace odradek::kafka::tiered
