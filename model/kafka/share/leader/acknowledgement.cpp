// The ways in which an acquisition ends: an acknowledgement, the end of the share session, or the
// expiry of the lock.
#include <algorithm>
#include <map>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/share/leader/share_partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::share {

// The state changes of one request. They share a write, and take effect together or not at all.
class SharePartition::Transition {
public:
    Transition(SharePartition& partition, LeaderContext const& at, std::string const& member)
        : partition_(partition), at_(at), member_(member)
    {
    }

    Error acknowledge(AcknowledgementBatch const& batch)
    {
        Offset const start = partition_.start_;
        if (batch.last_offset < start)
            return Error::none;
        auto const none = partition_.ranges_.end();
        auto it = partition_.floor(batch.first_offset);
        if (it == none && batch.first_offset >= start)
            return Error::invalid_record_state;
        if (it == none)
            it = partition_.floor(start);
        if (it == none)
            return Error::unknown_server_error;  // Kafka throws a NullPointerException.
        if (partition_.floor(batch.last_offset)->second.last() < batch.last_offset)
            return Error::invalid_request;
        for (; it != none && it->first <= batch.last_offset; ++it)
            if (it->second.last() >= start && !acknowledge_in(it->second, batch))
                return Error::invalid_record_state;
        return Error::none;
    }

    void release(InFlightRange& range)
    {
        if (range.states.front().is_held_by(member_) && range.straddles(partition_.start_))
            range.split();
        for (InFlightState& records : range.states) {
            if (records.is_held_by(member_)) {
                // Without the fix, the end of a session takes this delivery off the count.
                bool const refunds =
                    records.last >= partition_.start_ &&
                    !fixed_or_hit(at_.switches[rule::share_session_end_keeps_count],
                                  "share-session-end-keeps-count",
                                  {partition_.identity_.key.partition});
                change(records,
                       refunds ? RecordState::available : partition_.released_state(records),
                       ShareChange::session_released);
                if (refunds)
                    --records.delivery_count;
            } else if (records.state == RecordState::acquired &&
                       !fixed_or_hit(at_.switches[rule::share_release_skips_other_members],
                                     "share-release-skips-other-members",
                                     {partition_.identity_.key.partition})) {
                return;
            }
        }
    }

    Outcome finish(Error error)
    {
        if (!renewed_.empty())  // A renewal is not rolled back.
            partition_.report(at_, partition_.event(ShareChange::renewed, renewed_, member_));
        partition_.effects_.wakes_fetches = true;
        Batches batches;
        for (InFlightState* const records : changed_) {
            if (error == Error::none)
                append_merged(batches, *records);
            else
                partition_.roll_back(at_, *records);
        }
        if (batches.empty())
            return {.error = error};
        partition_.report(at_, partition_.event(ShareChange::writing, batches, member_));
        return {.write = partition_.write({ShareChange::writing, member_, std::move(batches)})};
    }

private:
    bool acknowledge_in(InFlightRange& range, AcknowledgementBatch const& batch)
    {
        if (!range.per_offset && !range.states.front().is_held_by(member_))
            return false;
        Offset const first = std::max(batch.first_offset, partition_.start_);
        bool const has_one_type = batch.types.size() == 1;
        if (!has_one_type || !range.is_within(first, batch.last_offset))
            range.split();
        for (InFlightState& records : range.states) {
            if (records.first < first || records.last > batch.last_offset)
                continue;
            auto const index = static_cast<std::size_t>(records.first - batch.first_offset);
            if (!records.is_held_by(member_) ||
                !apply(records, batch.types[has_one_type ? 0 : index]))
                return false;
        }
        return true;
    }

    bool apply(InFlightState& records, AcknowledgeType type)
    {
        switch (type) {
        case AcknowledgeType::gap:
            change(records, RecordState::archived, ShareChange::gap);
            break;
        case AcknowledgeType::accept:
            change(records, RecordState::acknowledged, ShareChange::accepted);
            break;
        case AcknowledgeType::release:
            change(records, partition_.released_state(records), ShareChange::released);
            break;
        case AcknowledgeType::reject:
            change(records, partition_.discarded_state(), ShareChange::rejected);
            break;
        case AcknowledgeType::renew:
            if (!partition_.config_.share_renew_acknowledge_enable)
                return false;
            partition_.lock(at_, records);
            append_merged(renewed_, records);
            break;
        }
        return true;
    }

    void change(InFlightState& records, RecordState state, ShareChange cause)
    {
        ENSURE(records.is_held_by(member_) && records.write == 0,
               "only the holder of records starts their transition");
        records.state = state;
        records.cause = cause;
        records.rollback_count = records.delivery_count;
        records.write = partition_.next_write_;
        changed_.push_back(&records);
    }

    SharePartition& partition_;
    LeaderContext const& at_;
    std::string const& member_;
    std::vector<InFlightState*> changed_;  // Stable: a changed range is not split afterwards.
    Batches renewed_;
};

bool SharePartition::has_dead_letter_topic() const
{
    return !config_.errors_deadletterqueue_topic_name.empty();
}

RecordState SharePartition::discarded_state() const
{
    return has_dead_letter_topic() ? RecordState::archiving : RecordState::archived;
}

RecordState SharePartition::released_state(InFlightState const& records) const
{
    if (records.last < start_)
        return RecordState::archived;
    return records.delivery_count >= config_.share_delivery_count_limit ? discarded_state()
                                                                        : RecordState::available;
}

SharePartition::Outcome
SharePartition::acknowledge(LeaderContext const& at, std::string const& member,
                            std::vector<AcknowledgementBatch> const& batches)
{
    Transition transition(*this, at, member);
    for (AcknowledgementBatch const& batch : batches)
        if (Error const error = transition.acknowledge(batch); error != Error::none)
            return transition.finish(error);
    return transition.finish(Error::none);
}

SharePartition::Outcome SharePartition::release_session(LeaderContext const& at,
                                                        std::string const& member)
{
    report(at, event(ShareChange::session_ended, {}, member));
    Transition transition(*this, at, member);
    for (auto& [first, range] : ranges_)
        transition.release(range);
    return transition.finish(Error::none);
}

// Unlike Kafka, which has one write per timer, a member's locks that expire together share a write.
void SharePartition::expire_locks(LeaderContext const& at)
{
    next_lock_check_ = Instant::never();
    std::map<std::string, Batches> expired;
    for (auto& [first, range] : ranges_) {
        InFlightState const& front = range.states.front();
        if (front.lock_deadline <= at.now && front.write == 0 && range.straddles(start_))
            range.split();
        for (InFlightState& records : range.states) {
            if (records.lock_deadline > at.now) {
                next_lock_check_ = std::min(next_lock_check_, records.lock_deadline);
                continue;
            }
            records.lock_deadline = Instant::never();
            if (records.write == 0) {
                records.state = released_state(records);
                append_merged(expired[records.member], records);
            }
        }
    }
    for (auto& [member, batches] : expired) {
        report(at, event(ShareChange::lock_expired, batches, member));
        write({ShareChange::lock_expired, member, std::move(batches)});
        effects_.wakes_fetches = true;
    }
}

// -- State writes ---------------------------------------------------------------------------------

// The write carries the current start offset, even if its batches will let that offset advance.
std::uint32_t SharePartition::write(PendingWrite pending)
{
    std::int64_t complete = 0;
    for (auto const& [first, range] : ranges_)
        for (InFlightState const& records : range.states)
            if (is_terminal(records.state) && records.last >= start_)
                complete += records.last - std::max(records.first, start_) + 1;
    effects_.writes.push_back({next_write_,
                               {state_epoch_, identity_.leader_epoch, start_,
                                static_cast<std::int32_t>(complete), pending.batches}});
    writes_.emplace(next_write_, std::move(pending));
    return next_write_++;
}

void SharePartition::on_written(LeaderContext const& at, std::uint32_t number, Error error)
{
    ENSURE(writes_.contains(number), "a state write completes once");
    check_ranges(at);
    PendingWrite const pending = std::move(writes_.extract(number).mapped());
    if (pending.cause == ShareChange::writing) {
        finish_transition(at, number, pending, error);
        if (error != Error::none)
            return;
    } else {
        send_dead_letters(pending.batches, pending.cause);
    }
    // A completed release does not wake the waiting fetches, unless the start offset can move.
    if (advance_start(at) && pending.cause != ShareChange::lock_expired)
        effects_.wakes_fetches = true;
}

void SharePartition::finish_transition(LeaderContext const& at, std::uint32_t number,
                                       PendingWrite const& pending, Error error)
{
    std::map<ShareChange, Batches> changes;
    for (auto& [first, range] : ranges_)
        for (InFlightState& records : range.states) {
            if (records.write != number)
                continue;
            records.write = 0;
            if (!records.rollback_allowed)
                continue;
            if (error == Error::none)
                records.lock_deadline = Instant::never();
            else
                roll_back(at, records);
            append_merged(changes[error == Error::none ? records.cause : ShareChange::rolled_back],
                          records);
        }
    for (auto& [cause, batches] : changes) {
        send_dead_letters(batches, cause);
        SharePartitionChanged changed = event(cause, std::move(batches), pending.member);
        changed.error = error;
        report(at, std::move(changed));
    }
}

// Source: InFlightState.completeStateTransition, which ignores the start offset and the dead-letter
// topic.
void SharePartition::roll_back(LeaderContext const& at, InFlightState& records) const
{
    records.write = 0;
    records.delivery_count = records.rollback_count;
    if (records.lock_deadline != Instant::never() ||
        !fixed_or_hit(at.switches[rule::share_rollback_checks_lock], "share-rollback-checks-lock",
                      {identity_.key.partition}))
        records.state = RecordState::acquired;
    else if (records.delivery_count < config_.share_delivery_count_limit)
        records.state = RecordState::available;
    else
        records.state = proposed_fix(at.switches[rule::share_dead_letters_retried])
                            ? discarded_state()
                            : RecordState::archived;
}

// -- Dead letters ---------------------------------------------------------------------------------

void SharePartition::send_dead_letters(Batches const& batches, ShareChange cause)
{
    for (ShareStateBatch const& batch : batches)
        if (batch.state == RecordState::archiving) {
            effects_.dead_letters.push_back({batch, cause == ShareChange::rejected});
            ++pending_dead_letters_;
        }
}

void SharePartition::on_dead_letter_done(LeaderContext const& at, ShareStateBatch const& records,
                                         Error error)
{
    ENSURE(pending_dead_letters_ > 0, "a dead letter completes once");
    --pending_dead_letters_;
    archive(records.first, records.last, RecordState::archiving);
    Batches const archived{
        {records.first, records.last, RecordState::archived, records.delivery_count}};
    SharePartitionChanged done = event(ShareChange::dead_lettered, archived);
    done.error = error;
    report(at, std::move(done));
    write({ShareChange::dead_lettered, {}, archived});
}

}  // namespace odradek::kafka::share
