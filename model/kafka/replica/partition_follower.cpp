// A replica as follower: what it asks its leader for, and what it does with the answer.
#include <algorithm>
#include <utility>

#include "model/base/messages/fetch.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/observations/replicas.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/replication.h"
#include "model/base/switches/rules/storage.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"
#include "model/kafka/replica/truncation.h"

namespace odradek::kafka {

Partition::Changed Partition::become_follower(ReplicaContext const& at, PartitionState const& state)
{
    Changed changed;
    if (state.partition_epoch < partition_epoch_)
        return changed;
    FollowerRole const* const followed = follower_role();
    bool const same_leader = followed != nullptr && leader_ == state.leader;
    bool const in_fetcher = same_leader && followed->in_fetcher;
    // Before KAFKA-7164 who had the same leader as before had nothing to do.
    bool const new_epoch =
        state.leader_epoch > leader_epoch_ &&
        (at.switches[rule::truncate_in_each_epoch] || !same_leader || followed->failed);
    changed.role = new_epoch || followed == nullptr;
    bool const led = is_leader();
    replicas_ = state.replicas;
    topic_ = state.topic;
    leader_ = state.leader;
    was_led_ = was_led_ || leader_ != no_broker;
    leader_epoch_ = std::max(leader_epoch_, state.leader_epoch);
    partition_epoch_ = state.partition_epoch;
    if (!changed.role)
        return changed;
    FollowerRole& role = role_.emplace<FollowerRole>();
    role.in_fetcher = in_fetcher;
    role.truncating = asks_for_epochs(at.switches.truncation);
    at.out.observe(
        BecameFollower{at.self, id_, leader_, leader_epoch_, log_.end(), log_.high_watermark()});
    at.out.note(words::Follows{.partition = name(),
                               .has_led = led,
                               .leader = leader_,
                               .epoch = leader_epoch_,
                               .log_end = log_.end(),
                               .high_watermark = log_.high_watermark()});
    // Before KIP-101: what is above the own high watermark may not be the leader's, so it goes,
    // without asking. It may be acknowledged all the same: the high watermark here is always late.
    if (leader_ == no_broker)
        return changed;
    if (at.switches.truncation == Truncation::high_watermark)
        truncate_to_high_watermark(at, words::Truncates::Why::leader_may_differ);
    else if (truncates_on_fetch(at.switches.truncation) && !log_.epochs().latest_epoch())
        truncate_to_high_watermark(at, words::Truncates::Why::no_epoch_known);
    return changed;
}

std::optional<OffsetForLeaderPartition> Partition::ask_for_epoch(ReplicaContext const& at)
{
    std::optional<Epoch> const latest = log_.epochs().latest_epoch();
    if (!latest) {
        truncate_to_high_watermark(at, words::Truncates::Why::no_epoch_known);
        follower_role()->truncating = false;
        return std::nullopt;
    }
    OffsetForLeaderPartition question;
    question.partition = id_;
    question.leader_epoch = *latest;
    if (is_fenced(at.switches.truncation))
        question.current_leader_epoch = leader_epoch_;
    return question;
}

// AbstractFetcherThread.getOffsetTruncationState.
void Partition::on_epoch_end(ReplicaContext const& at, EpochEndOffset const& answer)
{
    if (answer.end_offset == no_offset) {
        truncate_to_high_watermark(at, words::Truncates::Why::leader_knows_no_epoch);
        follower_role()->truncating = false;
        return;
    }
    follower_role()->truncating =
        !truncate_to_divergence(at, {answer.leader_epoch, answer.end_offset});
}

Offset Partition::fetch_offset() const
{
    auto const& kept = follower_role()->position_before_rebuild;
    return kept ? kept->end_offset : log_.end();
}

FetchPartition Partition::next_fetch(ReplicaContext const& at) const
{
    FetchPartition wanted;
    wanted.partition = id_;
    if (is_fenced(at.switches.truncation))
        wanted.current_leader_epoch = leader_epoch_;
    wanted.fetch_offset = log_.end();
    if (truncates_on_fetch(at.switches.truncation) && !follower_role()->epoch_forgotten)
        wanted.last_fetched_epoch = log_.epochs().latest_epoch().value_or(no_epoch);
    if (auto const& kept = follower_role()->position_before_rebuild) {
        wanted.fetch_offset = kept->end_offset;
        wanted.last_fetched_epoch = kept->epoch;
    }
    wanted.log_start_offset = log_.start();
    wanted.max_bytes = at.config.replica_fetch_max_bytes;
    return wanted;
}

Partition::Replicated Partition::on_fetched(ReplicaContext const& at,
                                            FetchPartitionResponse const& response)
{
    Replicated done;
    if (response.diverging_epoch) {
        // KAFKA-14704: nothing else of this answer counts, least of all the high watermark.
        if (!at.switches[rule::no_high_watermark_while_diverging]) {
            take_high_watermark(at, response.high_watermark);
            if (response.log_start_offset > log_.high_watermark()) {
                fail(at, words::StopsFollowing::Why::log_starts_later);
                return done;
            }
        }
        truncate_to_divergence(at, *response.diverging_epoch);
        done.changed = true;
        return done;
    }
    // UnifiedLog.analyzeAndValidateRecords looks at all that came before it appends any of it.
    for (BatchRef const& batch : response.batches)
        if (batch->damaged) {
            at.out.note(words::CorruptFromLeader{
                .partition = name(), .at = batch->base_offset, .leader = leader_});
            done.corrupt = true;
            return done;
        }
    for (BatchRef const& batch : response.batches) {
        if (batch->leader_epoch > leader_epoch_ && is_fenced(at.switches.truncation) &&
            at.switches[rule::append_only_own_epoch]) {
            at.out.note(words::FromLaterEpoch{.partition = name(),
                                              .at = batch->base_offset,
                                              .epoch = batch->leader_epoch,
                                              .own = leader_epoch_});
            break;
        }
        if (batch->base_offset < log_.end()) {
            // KAFKA-6975: the leader's log may start inside of a batch, and a log that is empty
            // begins with all of it.
            if (log_.start() != log_.end() || batch->end_offset() <= log_.end() ||
                !at.switches[rule::first_batch_spans_log_start]) {
                fail(at, words::StopsFollowing::Why::batch_begins_before);
                return done;
            }
            truncate(at, batch->base_offset, true, words::Truncates::Why::first_batch_begins);
        }
        // A leadership that was resumed on a shortened log has left its epoch in the cache. An
        // older batch now removes that entry, and the start of its own epoch with it.
        if (batch->leader_epoch < log_.epochs().latest_epoch().value_or(no_epoch))
            record_hit("leadership-awaits-registration", {id_});
        log_.append_as_follower(at.env, batch, topic(), at.out);
        at.out.observe(RecordsAppended{at.self, id_, false, batch});
        done.records = true;
    }
    if (done.records && at.follower_quota != nullptr && at.follower_quota->is_throttled(id_))
        at.follower_quota->record(at.env.wall, fetched_bytes(response));
    if (!at.switches[rule::last_fetched_epoch_kept])
        follower_role()->epoch_forgotten = !done.records;
    Offset const before = log_.high_watermark();
    take_high_watermark(at, response.high_watermark);
    done.changed = log_.high_watermark() != before;
    Offset const start = log_.start();
    take_log_start(at, response.log_start_offset);
    done.changed |= done.records || log_.start() != start;
    follower_role()->in_sync = response.high_watermark <= log_.end();
    return done;
}

// ReplicaFetcherThread.processPartitionData: what the leader has deleted is deleted here too.
void Partition::take_log_start(ReplicaContext const& at, Offset leaders)
{
    Offset const start = log_.start();
    if (leaders <= start || leaders > log_.high_watermark())
        return;
    log_.raise_start(leaders, at.out);
    if (at.switches[rule::log_start_written_at_once])
        at.out.arm(timer(TimerKind::log_start_checkpoint), {});
    at.out.observe(LogStartRaised{at.self, id_, leader_epoch_,
                                  LogStartReason::leader_offset_incremented, start, log_.start(),
                                  log_.high_watermark()});
    at.out.note(words::TakesLogStart{.partition = name(), .from = start, .to = leaders});
}

// Never beyond our own log, and it may go back (on a follower).
void Partition::take_high_watermark(ReplicaContext const& at, Offset leaders)
{
    Offset const before = log_.high_watermark();
    if (!log_.set_high_watermark(leaders))
        return;
    Offset const after = log_.high_watermark();
    at.out.observe(HighWatermarkAdvanced{at.self, id_, false, leader_epoch_, before, after});
    at.out.detail(words::HighWatermarkMoves{.partition = name(),
                                            .from = before,
                                            .to = after,
                                            .leaders = leaders,
                                            .log_end = log_.end()});
}

bool Partition::truncate_to_divergence(ReplicaContext const& at, EpochAndOffset diverging)
{
    TruncationPoint const point = truncation_point(diverging, log_.epochs(), log_.end());
    at.out.note(
        words::LogsPart{.partition = name(),
                        .leaders = diverging,
                        .own = {log_.epochs().latest_epoch().value_or(no_epoch), log_.end()}});
    truncate(at, point.offset, false,
             point.complete ? words::Truncates::Why::logs_part : words::Truncates::Why::epoch_ends);
    return point.complete;
}

void Partition::truncate_to_high_watermark(ReplicaContext const& at, words::Truncates::Why why)
{
    truncate(at, log_.high_watermark(), false, why);
}

bool Partition::forget_refused(ReplicaContext const& at)
{
    Offset const from = log_.end();
    Offset const high_watermark = log_.high_watermark();
    if (!log_.forget_refused(at.env, at.out))
        return false;
    at.out.observe(LogTruncated{at.self, id_, from, log_.end(), high_watermark});
    at.out.note(words::LogFinding{words::LogFinding::What::append_refused, name(), log_.end()});
    return true;
}

void Partition::truncate(ReplicaContext const& at, Offset to, bool fully, words::Truncates::Why why)
{
    Offset const from = log_.end();
    Offset const high_watermark = log_.high_watermark();
    std::optional<Offset> const cleaned = log_.cleaned_to();
    Offset const recovery_point = log_.recovery_point();
    if (FollowerRole* const role = follower_role())
        role->position_before_rebuild.reset();
    if (at.switches[rule::deep_truncation_rebuilds] && !fully && is_remote(to))
        to = log_.start();
    if (fully)
        log_.truncate_fully_and_start_at(at.env, to, topic(), at.out);
    else if (to >= from && !at.switches[rule::trim_epoch_cache_at_end])
        return;  // KAFKA-10706: no record is cut, so nothing is done.
    else if (!log_.truncate_to(at.env, to, topic(), at.out))
        return;
    if (log_.cleaned_to() != cleaned && at.cut_cleaned != nullptr)
        *at.cut_cleaned = true;
    at.out.observe(LogTruncated{at.self, id_, from, log_.end(), high_watermark});
    if (at.switches[rule::truncation_lowers_remote_offset] &&
        log_.highest_remote_offset() >= log_.end())
        set_highest_remote_offset(at.self, log_.end() - 1, at.out);
    // The file must not say that more is durable than is there (LogManager.truncateTo).
    if (log_.recovery_point() < recovery_point)
        at.out.arm(timer(TimerKind::recovery_point_checkpoint), {});
    at.out.note(words::Truncates{.partition = name(),
                                 .from = from,
                                 .to = log_.end(),
                                 .why = why,
                                 .high_watermark = high_watermark});
}

// KAFKA-2143: the leader's end was asked after we found ourselves out of range, so it may have
// grown past ours meanwhile; then we are not ahead, and the start decides.
bool Partition::on_leader_end(ReplicaContext const& at, Offset leader_end)
{
    if (leader_end >= log_.end())
        return false;
    if (!at.switches[rule::follower_ahead_not_fatal] && !topic().unclean_leader_election_enable) {
        at.out.note_exit_reason(words::AheadOfLeader{
            .partition = name(), .log_end = log_.end(), .leaders = leader_end});
        at.out.exit();
        return true;
    }
    truncate(at, leader_end, false, words::Truncates::Why::leader_ends);
    return true;
}

void Partition::on_leader_start(ReplicaContext const& at, Offset leader_start)
{
    follower_role()->position_before_rebuild.reset();
    if (leader_start > log_.end() || !at.switches[rule::out_of_range_keeps_log])
        truncate(at, leader_start, true, words::Truncates::Why::leader_starts);
}

void Partition::fail(ReplicaContext const& at, words::StopsFollowing::Why why)
{
    follower_role()->failed = true;
    at.out.note(words::StopsFollowing{
        .partition = name(), .leader = leader_, .epoch = leader_epoch_, .why = why});
}

}  // namespace odradek::kafka
