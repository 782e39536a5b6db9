// Loads a share partition and moves its start offset.
#include "model/kafka/share/leader/share_partition.h"

#include <algorithm>
#include <iterator>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/share/leader/partition_story.h"
#include "sim/ensure.h"

namespace odradek::kafka::share {

Error SharePartition::load(LeaderContext const& at, ShareState const& stored, Offset start)
{
    ENSURE(ranges_.empty() && writes_.empty(), "a share partition is loaded once");
    if (!stored.batches.empty() && stored.batches.front().first < start)
        return Error::unknown_server_error;
    state_epoch_ = stored.state_epoch;
    start_ = start;
    end_ = stored.batches.empty() ? start : stored.batches.back().last;
    Offset expected = start;
    for (ShareStateBatch const& batch : stored.batches) {
        if (!gaps_ && batch.first > expected &&
            fixed_or_hit(at.switches[rule::share_gaps_tracked], "share-gaps-tracked",
                         {identity_.key.partition}))
            gaps_ = GapWindow{expected, end_};
        expected = batch.last + 1;
        ranges_[batch.first].states = {InFlightState{batch}};
        // The stored state does not include the reason for ARCHIVING.
        bool const at_limit = batch.delivery_count >= config_.share_delivery_count_limit;
        send_dead_letters({batch}, at_limit ? ShareChange::released : ShareChange::rejected);
    }
    SharePartitionChanged loaded = event(ShareChange::loaded, stored.batches);
    loaded.offset = stored.start;
    report(at, std::move(loaded));
    advance_start(at);
    check_ranges(at);
    effects_.wakes_fetches = true;
    return Error::none;
}

void SharePartition::unload(LeaderContext const& at, Error reason)
{
    SharePartitionChanged unloaded = event(ShareChange::unloaded);
    unloaded.error = reason;
    report(at, std::move(unloaded));
}

bool SharePartition::is_idle() const
{
    return next_lock_check_ == Instant::never() && writes_.empty() && pending_dead_letters_ == 0;
}

Offset SharePartition::tracked_end() const
{
    return ranges_.empty() || start_ > last_tracked() ? end_ : end_ + 1;
}

SharePartition::Ranges::iterator SharePartition::floor(Offset offset)
{
    auto const above = ranges_.upper_bound(offset);
    return above == ranges_.begin() ? ranges_.end() : std::prev(above);
}

SharePartition::Ranges::iterator SharePartition::floor_or_first(Offset offset)
{
    auto const found = floor(offset);
    return found == ranges_.end() ? ranges_.begin() : found;
}

void SharePartition::move_gap_window(Offset first)
{
    if (has_gap_window() && first <= gaps_->last)
        gaps_->first = first;
    else
        gaps_.reset();
}

void SharePartition::lock(LeaderContext const& at, InFlightState& records)
{
    records.lock_deadline = at.now + config_.share_record_lock_duration;
    next_lock_check_ = std::min(next_lock_check_, records.lock_deadline);
}

// Changes only the memory. Returns the archived records.
SharePartition::Batches SharePartition::archive(Offset first, Offset last, RecordState from)
{
    Batches archived;
    for (auto it = floor_or_first(first); it != ranges_.end() && it->first <= last; ++it) {
        InFlightRange& range = it->second;
        if (!range.is_within(first, last) && range.states.front().state == from)
            range.split();
        for (InFlightState& records : range.states) {
            if (records.first < first || records.last > last || records.state != from)
                continue;
            records.state = RecordState::archived;
            records.lock_deadline = Instant::never();
            records.rollback_allowed = false;
            append_merged(archived, records);
        }
    }
    return archived;
}

// -- The start offset -----------------------------------------------------------------------------

// Acquired records below the new start offset keep their locks.
void SharePartition::on_log_start(LeaderContext const& at, Offset log_start)
{
    if (log_start <= start_)
        return;
    Batches archived = archive(start_, log_start - 1, RecordState::available);
    reported_error_ = {no_offset, Error::none};
    start_ = log_start;
    end_ = std::max(end_, start_);
    if (has_gap_window() && gaps_->first < start_ &&
        !proposed_fix(at.switches[rule::share_gap_follows_log_start]))
        record_hit("share-gap-follows-log-start", {identity_.key.partition, identity_.key.group});
    bool const moves_gap =
        proposed_fix(at.switches[rule::share_gap_follows_log_start]) && has_gap_window();
    if (moves_gap)
        move_gap_window(std::max(gaps_->first, start_));
    SharePartitionChanged moved = event(ShareChange::log_start, std::move(archived));
    moved.offset = log_start;
    report(at, std::move(moved));
    if (moves_gap)
        advance_start(at);
}

bool SharePartition::is_start_finished()
{
    auto const found = floor(start_);
    if (found == ranges_.end())
        return false;
    InFlightRange const& range = found->second;
    // Kafka does not check that the range reaches the start offset. With per-offset state, the
    // lookup then throws.
    auto const index = range.per_offset ? static_cast<std::size_t>(start_ - range.first()) : 0;
    return index < range.states.size() && range.states[index].is_finished();
}

// Inclusive; -1 if the first tracked record is unfinished.
Offset SharePartition::end_of_finished_prefix() const
{
    Offset finished = no_offset;
    for (auto const& [first, range] : ranges_) {
        if (has_gap_window() && range.last() >= gaps_->first)
            break;
        for (InFlightState const& records : range.states) {
            if (!records.is_finished())
                return finished;
            finished = records.last;
        }
    }
    return finished;
}

// Source: maybeUpdateCachedStateAndOffsets. Returns whether there was a finished prefix.
bool SharePartition::advance_start(LeaderContext const& at)
{
    for (auto range = ranges_.begin(); range != ranges_.end() && has_gap_window(); ++range)
        if (range->first <= gaps_->first && range->second.last() >= gaps_->first &&
            fixed_or_hit(proposed_fix(at.switches[rule::share_start_passes_filled_gap]),
                         "share-start-passes-filled-gap",
                         {identity_.key.partition, identity_.key.group}))
            move_gap_window(range->second.last() + 1);
    Offset const finished = is_start_finished() ? end_of_finished_prefix() : no_offset;
    if (finished == no_offset)
        return false;
    Offset const before = start_;
    if (finished == last_tracked()) {
        start_ = finished + 1;
        if (proposed_fix(at.switches[rule::share_start_survives_clearing]))
            start_ = std::max(start_, before);
        end_ = start_;
        ranges_.clear();
    } else {
        auto kept = floor(finished);
        bool const ends_range = kept->second.last() == finished;
        start_ = ends_range ? (++kept)->first : finished + 1;
        if (start_ < before &&
            fixed_or_hit(at.switches[rule::share_start_keeps_log_start],
                         "share-start-keeps-log-start", {identity_.key.partition}))
            start_ = before;
        if (ends_range && has_gap_window())
            start_ = std::min(start_, gaps_->first);
        ranges_.erase(ranges_.begin(), kept);
    }
    if (start_ != before)
        report(at, event(ShareChange::start_moved));
    return true;
}

// -- Observations ---------------------------------------------------------------------------------

void SharePartition::report_read_error(LeaderContext const& at, Offset offset, Error error)
{
    std::pair const current{offset, error};
    if (std::exchange(reported_error_, current) == current)
        return;
    SharePartitionChanged failed = event(ShareChange::read_failed);
    failed.offset = offset;
    failed.error = error;
    report(at, std::move(failed));
}

SharePartitionChanged SharePartition::event(ShareChange change, Batches batches,
                                            std::string member) const
{
    return {.group = identity_.key.group,
            .member = std::move(member),
            .ranges = std::move(batches),
            .partition = identity_.key.partition,
            .broker = identity_.broker,
            .instance = identity_.instance,
            .leader_epoch = identity_.leader_epoch,
            .state_epoch = state_epoch_,
            .start_offset = start_,
            .end_offset = tracked_end(),
            .lock_duration = config_.share_record_lock_duration,
            .delivery_limit = config_.share_delivery_count_limit,
            .window_limit = config_.share_partition_max_record_locks,
            .change = change,
            .read_committed = config_.read_committed,
            .has_dead_letter_topic = has_dead_letter_topic()};
}

void SharePartition::report(LeaderContext const& at, SharePartitionChanged changed) const
{
    check_offsets(at);
    PartitionStory const story{identity_.name, changed};
    if (story.is_routine())
        at.out.detail(story);
    else
        at.out.note(story);
    at.out.observe(std::move(changed));
}

}  // namespace odradek::kafka::share
