#include "model/check/share/leader_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::share_check {

void LeaderChecker::Transition::violates(LawId invariant, std::string_view verb,
                                         std::string const& details) const
{
    std::string const records = offsets(range.first, range.last + 1);
    scope.contradicts(
        invariant, range.last - range.first + 1,
        fmt::format("broker-{} {} {} {}", event.broker.value, verb, records, details),
        {before.changed, fmt::format("the state of {} becomes {}, with delivery count {}", records,
                                     to_string(before.state), before.count)});
}

void LeaderChecker::observe(Scope const& scope, SharePartitionChanged const& event)
{
    highest_limit_ = std::max(highest_limit_, event.delivery_limit);
    for (ShareStateBatch const& range : event.ranges)
        apply(scope, event, range);
    switch (event.change) {
    case ShareChange::loaded:
        start_ = event.start_offset;
        break;
    case ShareChange::acquired:
        check_window(scope, event);
        blocked_.reset();
        break;
    case ShareChange::start_moved:
    case ShareChange::log_start:
        move_start(scope, event);
        break;
    case ShareChange::session_ended:
        locks_.update(start_, end_, [&](Offset, Offset, Lock& lock) {
            if (lock.state == RecordState::acquired && lock.member == event.member && !lock.writing)
                lock.session_ended = scope.now;
        });
        break;
    case ShareChange::window_full:
        read_fails_ = false;
        blocked_ = {scope.now,
                    fmt::format("the window on broker-{} is full with {}", event.broker.value,
                                offsets(event.start_offset, event.end_offset))};
        break;
    case ShareChange::read_failed:
        read_fails_ = true;
        blocked_ = {scope.now,
                    fmt::format("broker-{} fails to read offset {} with {}", event.broker.value,
                                event.offset.value, to_string(event.error))};
        break;
    case ShareChange::unloaded:
        unload();
        break;
    default:
        break;
    }
    end_ = event.end_offset;
}

void LeaderChecker::apply(Scope const& scope, SharePartitionChanged const& event,
                          ShareStateBatch range)
{
    locks_.update(range.first, range.last + 1, [&](Offset begin, Offset end, Lock& lock) {
        Transition const transition{
            scope, event, {begin, end - 1, range.state, range.delivery_count}, lock};
        if (event.change == ShareChange::acquired) {
            check_acquisition(transition);
            lock.member = event.member;
        } else if (begin >= start_) {
            check_release(transition);
            check_dead_letter(transition);
        }
        lock.session_ended = {};
        lock.writing = event.change == ShareChange::writing;
        if (lock.writing)
            return;
        if (event.change == ShareChange::acquired || event.change == ShareChange::renewed)
            lock.deadline = scope.now.time + event.lock_duration;
        lock.state = range.state;
        lock.count = range.delivery_count;
        lock.changed = scope.now;
    });
}

void LeaderChecker::check_acquisition(Transition const& transition) const
{
    for (LawId const invariant : {law("share-single-holder"), law("share-delivery-count"),
                                  law("share-isolation"), law("share-lock-released")})
        transition.scope.verdicts.exercised(invariant);
    std::int16_t const count = transition.range.delivery_count;
    if (transition.range.first < start_)
        transition.violates(law("share-start-offset"), "delivers",
                            fmt::format("below its start offset {}", start_.value));
    else if (transition.before.state != RecordState::available)
        transition.violates(law("share-single-holder"), "delivers",
                            fmt::format("in the state {}", to_string(transition.before.state)));
    else if (count != transition.before.count + 1 || count > highest_limit_)
        transition.violates(law("share-delivery-count"), "delivers",
                            fmt::format("with delivery count {} after {}; the limit is {}", count,
                                        transition.before.count, highest_limit_));
    if (transition.range.last >= transition.scope.log.highest_committed())
        transition.violates(law("share-isolation"), "delivers",
                            fmt::format("although the high watermark is {}",
                                        transition.scope.log.highest_committed().value));
}

void LeaderChecker::check_release(Transition const& transition)
{
    ShareChange const change = transition.event.change;
    Lock const& lock = transition.before;
    bool const is_acknowledgement =
        change >= ShareChange::renewed && change <= ShareChange::released;
    if (is_acknowledgement &&
        (lock.state != RecordState::acquired || lock.member != transition.event.member))
        transition.violates(law("share-single-holder"), "applies an acknowledgement of",
                            "from a member that has no lock");
    if (change == ShareChange::lock_expired && lock.session_ended)
        transition.scope.contradicts(
            law("share-lock-released"), transition.range.last - transition.range.first + 1,
            fmt::format("broker-{} kept the lock on {} until it expired, "
                        "although the holder's session had ended",
                        transition.event.broker.value,
                        offsets(transition.range.first, transition.range.last + 1)),
            {lock.session_ended, "the holder's share session ends"});
}

void LeaderChecker::check_dead_letter(Transition const& transition)
{
    ShareChange const change = transition.event.change;
    if (change == ShareChange::dead_lettered) {
        transition.scope.verdicts.exercised(law("share-dead-letter-written"));
        if (transition.event.error != Error::none)
            transition.violates(
                law("share-dead-letter-written"), "archives",
                fmt::format("although the write to the dead-letter topic failed with {}",
                            to_string(transition.event.error)));
    } else if (transition.event.has_dead_letter_topic &&
               transition.range.state == RecordState::archived &&
               transition.before.state == RecordState::acquired &&
               (change == ShareChange::rejected || change == ShareChange::rolled_back ||
                (change >= ShareChange::released && change <= ShareChange::lock_expired))) {
        transition.violates(law("share-dead-letter-written"), "archives",
                            "without a write to the dead-letter topic");
    }
}

void LeaderChecker::check_window(Scope const& scope, SharePartitionChanged const& event) const
{
    if (event.end_offset <= end_)
        return;
    scope.verdicts.exercised(law("share-window-bounded"));
    Offset const end = window_ == Window::limits_fetch ? event.end_offset : end_;
    std::int64_t const size =
        end - event.start_offset - scope.removed.count(event.start_offset.value, end.value);
    if (size >= std::int64_t{event.window_limit} + scope.log.largest_batch())
        scope.contradicts(law("share-window-bounded"), 1,
                          fmt::format("broker-{} tracks {}, although the window is {} records and "
                                      "the largest batch has {}",
                                      event.broker.value,
                                      offsets(event.start_offset, event.end_offset),
                                      event.window_limit, scope.log.largest_batch()));
}

void LeaderChecker::move_start(Scope const& scope, SharePartitionChanged const& event)
{
    scope.verdicts.exercised(law("share-start-offset"));
    if (event.start_offset < start_)
        scope.contradicts(law("share-start-offset"), 1,
                          fmt::format("broker-{} lowers the start offset from {} to {}",
                                      event.broker.value, start_.value, event.start_offset.value));
    locks_.update(start_, event.start_offset, [&](Offset begin, Offset end, Lock& lock) {
        if (lock.changed && lock.state <= RecordState::acquired &&
            scope.removed.end_from(begin.value) < end.value)
            Transition{scope, event, {begin, end - 1}, lock}.violates(
                law("share-start-offset"), "moves the start offset past",
                fmt::format("in the state {}", to_string(lock.state)));
        lock = {};
    });
    if (event.start_offset > start_ && (!read_fails_ || event.change == ShareChange::log_start))
        blocked_.reset();
    start_ = event.start_offset;
}

std::optional<check::Proof> LeaderChecker::deadlock() const
{
    bool can_change = !loaded_;
    locks_.for_each(start_, end_, [&](Offset, Offset, Lock const& lock) {
        can_change |= lock.state == RecordState::acquired || lock.state == RecordState::archiving;
        // A full window does not block the redelivery of a record that was freed since.
        can_change |= blocked_ && !read_fails_ && lock.state == RecordState::available &&
                      lock.changed.time > blocked_->at.time;
    });
    return can_change ? std::nullopt : blocked_;
}

void LeaderChecker::finish(Scope const& scope, sim::Instant healed) const
{
    // Our choice: a healthy leader releases a lock at its deadline, after one write to the share
    // coordinator.
    constexpr sim::Duration tolerance{5'000'000'000};
    locks_.for_each(start_, end_, [&](Offset begin, Offset end, Lock const& lock) {
        if (loaded_ && lock.state == RecordState::acquired && !lock.writing &&
            std::max({lock.deadline, lock.changed.time, healed}) + tolerance < scope.now.time)
            scope.violated(law("share-lock-released"), end - begin,
                           fmt::format("the lock on {} was due to expire at {}, and is still held",
                                       offsets(begin, end), to_string(lock.deadline)),
                           {{lock.changed, "the state becomes ACQUIRED for the last time"}});
    });
}

}  // namespace odradek::kafka::share_check
