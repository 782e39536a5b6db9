#include "model/check/share/account.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::share_check {

template <class Change>
void Account::update(Offset from, Offset to, Change const& change)
{
    records_.update(from, to, [&](Offset begin, Offset end, Record& record) {
        Fate const before = record.outcome;
        change(begin, end, record);
        if (record.outcome == before)
            return;
        fates_[static_cast<std::size_t>(before)] -= end - begin;
        fates_[static_cast<std::size_t>(record.outcome)] += end - begin;
    });
}

void Account::Record::offer(sim::Instant now)
{
    if (first_offer != sim::Instant::never())
        second_offer = std::min(second_offer, now);
    first_offer = std::min(first_offer, now);
    last_offer = now;
    ended = sim::Instant::never();
}

void Account::expect_from(Offset offset, check::Proof reason)
{
    if (first_offset_)
        return;
    first_offset_ = offset;
    first_offset_reason_ = std::move(reason);
    update(offset, max_offset, [](Offset, Offset, Record& record) {
        if (record.outcome == Fate::before_start)
            record.outcome = Fate::unfinished;
    });
}

void Account::on_append(Offset offset, Stamp now)
{
    // Our choice: a healthy leader finds the group's start offset in a few round trips.
    constexpr sim::Duration time_to_resolve_start{2'000'000'000};
    if (!first_offset_ && now.time > fetched_at_ + time_to_resolve_start)
        expect_from(offset, {now, fmt::format("offset {} is appended after the group's first fetch",
                                              offset.value)});
}

void Account::on_truncation(Offset log_end)
{
    if (first_offset_ && log_end < *first_offset_)
        first_offset_ = log_end;
    // The stored start offset may be lost too, so it skips no new record until a leader loads it.
    start_ = std::min(start_, log_end);
    update(log_end, max_offset, [](Offset, Offset, Record& record) {
        record.passed = {};
        if (record.outcome == Fate::before_start)
            record.outcome = Fate::unfinished;
    });
}

void Account::on_reset(Offset start)
{
    // The records before a deleted state's start stay excluded, unless a new start includes them.
    if (start == no_offset && first_offset_)
        update(Offset{0}, *first_offset_, [](Offset, Offset, Record& record) {
            if (record.outcome == Fate::unfinished && record.requested == Fate::unfinished &&
                !record.passed)
                record.outcome = Fate::before_start;
        });
    first_offset_.reset();
    if (start != no_offset)
        expect_from(start, {});
    start_ = delivered_end_ = start;
    fetched_at_ = sim::Instant::never();
    update(start, max_offset, [&](Offset, Offset, Record& record) {
        record.finalized = {};
        record.freed = record.reason = Redelivery::reset;
        if (start == no_offset)
            return;
        record.outcome = record.requested = Fate::unfinished;
        record.passed = {};
    });
}

void Account::on_client(Scope const& scope, ShareConsumerEvent const& event, sim::Instant started)
{
    using Kind = ShareConsumerEvent::Kind;
    using Type = ShareConsumerEvent::Type;
    if (event.kind == Kind::delivered)
        return deliver(scope, event, started);
    if (event.kind == Kind::assigned || event.type == Type::renew)
        return;
    Fate const outcome = event.type == Type::reject ? Fate::rejected : Fate::accepted;
    update(event.first, std::max(event.first, event.last) + 1,
           [&](Offset begin, Offset, Record& record) {
               if (event.kind == Kind::crashed) {
                   record.failed = true;
               } else if (event.type == Type::release) {
                   record.failed = true;
                   if (!observes_leader() && event.kind == Kind::acknowledged)
                       record.reason = Redelivery::released;
               } else if (event.kind == Kind::acknowledged) {
                   record.rejected = event.type == Type::reject;
                   if (!observes_leader())
                       record.requested = outcome;
               } else if (event.error == Error::none && !record.finalized &&
                          record.freed != Redelivery::reset &&
                          (record.requested == outcome ||
                           (begin >= start_ && record.outcome == Fate::unfinished))) {
                   // Below the start offset, a late acknowledgement succeeds without any effect.
                   record.finalized = scope.now;
                   if (record.outcome == Fate::unfinished)
                       record.outcome = outcome;
               }
           });
}

void Account::count_delivery(Record& record, std::int64_t size, Stamp now)
{
    if (record.deliveries++ > 0)
        redeliveries_[static_cast<std::size_t>(record.reason)] += size;
    if (!observes_leader())
        record.reason = Redelivery::unknown;
    record.delivered = now;
}

void Account::deliver(Scope const& scope, ShareConsumerEvent const& event, sim::Instant started)
{
    if (!observes_leader())
        expect_from(event.first, {});
    delivered_end_ = std::max(delivered_end_, event.last + 1);
    update(event.first, event.last + 1, [&](Offset begin, Offset end, Record& record) {
        if (!observes_leader()) {
            if (record.batch_epoch != event.batch_epoch)
                record = {};
            // Another running consumer may have buffered the record before it was acknowledged.
            scope.verdicts.exercised(law("share-acknowledged-final"));
            if (record.finalized &&
                (record.client == event.client || started > record.finalized.time))
                scope.contradicts(law("share-acknowledged-final"), end - begin,
                                  fmt::format("{} receives {} after the final acknowledgement",
                                              scope.names.client(event.client),
                                              offsets(begin, end)),
                                  {record.finalized, "the acknowledgement succeeds"});
            if (event.delivery_count >= scope.config.share_delivery_count_limit)
                record.requested = Fate::exhausted;
            record.offer(scope.now.time);
            record.read_committed = scope.config.read_committed;
            record.freed = Redelivery::unknown;
        }
        record.batch_epoch = event.batch_epoch;
        record.client = event.client;
        if (!std::exchange(record.external, false))
            count_delivery(record, end - begin, scope.now);
        if (observes_leader())
            check_isolation(scope, begin, end, record);
    });
}

void Account::check_isolation(Scope const& scope, Offset from, Offset to, Record const& record)
{
    if (!record.read_committed)
        return;
    scope.verdicts.exercised(law("share-isolation"));
    scope.log.entries().for_each(from, to, [&](Offset begin, Offset end, LogEntry const& entry) {
        if (entry.epoch != record.batch_epoch || entry.kind == LogEntry::Kind::committed)
            return;
        std::string const message = fmt::format(
            "{} receives {} of an {} transaction, despite share.isolation.level=read_committed",
            scope.names.client(record.client), offsets(begin, end),
            entry.kind == LogEntry::Kind::open ? "open" : "aborted");
        scope.violated(law("share-isolation"), end - begin, message, {{record.delivered, message}});
    });
}

void Account::on_leader(Scope const& scope, SharePartitionChanged const& event, bool external)
{
    // A served cluster can begin with the state of an earlier run.
    if (external && !observes_leader())
        for (ShareStateBatch const& range : event.ranges)
            if (range.state > RecordState::acquired)
                update(range.first, range.last + 1, [&](Offset, Offset, Record& record) {
                    record.outcome =
                        range.state == RecordState::acknowledged ? Fate::accepted : Fate::rejected;
                });
    bool const is_newest = event.leader_epoch >= leader_epoch_;
    leader_epoch_ = std::max(leader_epoch_, event.leader_epoch);
    if (event.change == ShareChange::loaded)
        expect_from(event.start_offset,
                    {scope.now, fmt::format("broker-{} starts the group at offset {}",
                                            event.broker.value, event.start_offset.value)});
    for (ShareStateBatch const& range : event.ranges)
        if (event.change == ShareChange::acquired)
            acquire(scope, event, range, external);
        else
            transition(scope, event, range);
    bool const moves =
        event.change == ShareChange::start_moved || event.change == ShareChange::log_start;
    if (is_newest &&
        (event.change == ShareChange::loaded || (moves && event.start_offset > start_)))
        move_start(scope, event.start_offset);
}

void Account::acquire(Scope const& scope, SharePartitionChanged const& event,
                      ShareStateBatch const& range, bool external)
{
    scope.verdicts.exercised(law("share-acknowledged-final"));
    auto const acquire_entry = [&](Offset from, Offset to, LogEntry const& entry) {
        if (entry.kind == LogEntry::Kind::no_record)
            return;
        update(from, to, [&](Offset begin, Offset end, Record& record) {
            if (record.batch_epoch != no_epoch && record.batch_epoch != entry.epoch)
                record = {};
            record.batch_epoch = entry.epoch;
            record.offer(scope.now.time);
            record.read_committed = event.read_committed;
            record.reason = std::exchange(record.freed, Redelivery::unknown);
            if (record.reason == Redelivery::unknown)
                record.reason = record.leader_epoch == event.leader_epoch
                                    ? Redelivery::reloaded
                                    : Redelivery::leader_changed;
            record.external = external;
            if (external)
                count_delivery(record, end - begin, scope.now);
            if (event.leader_epoch < record.leader_epoch)
                return;  // A deposed leader cannot know its successor's acknowledgements.
            if (record.finalized)
                scope.contradicts(
                    law("share-acknowledged-final"), end - begin,
                    fmt::format("broker-{} delivers {} again after the final acknowledgement",
                                event.broker.value, offsets(begin, end)),
                    {record.finalized,
                     fmt::format("the acknowledgement of {} succeeds", offsets(begin, end))});
            record.finalized = {};
            if (event.leader_epoch == leader_epoch_)
                record.passed = {};
            record.leader_epoch = event.leader_epoch;
            record.count = range.delivery_count;
            record.outcome = Fate::unfinished;
        });
    };
    scope.log.entries().for_each(range.first, range.last + 1, acquire_entry);
}

// The stored state does not say why a record was archived.
Fate Account::outcome_of(Record const& record, ShareStateBatch const& range, std::int32_t limit)
{
    if (range.state == RecordState::acknowledged)
        return record.deliveries > 0 ? Fate::accepted : Fate::unfinished;
    return record.rejected                 ? Fate::rejected
           : range.delivery_count >= limit ? Fate::exhausted
           : record.external               ? Fate::rejected
                                           : record.requested;
}

void Account::transition(Scope const& scope, SharePartitionChanged const& event,
                         ShareStateBatch const& range)
{
    ShareChange const change = event.change;
    bool const ends = range.state > RecordState::acquired;
    Redelivery const freed = change == ShareChange::released           ? Redelivery::released
                             : change == ShareChange::session_released ? Redelivery::session_ended
                             : change == ShareChange::lock_expired     ? Redelivery::lock_expired
                                                                       : Redelivery::unknown;
    update(range.first, range.last + 1, [&](Offset begin, Offset end, Record& record) {
        // The account verifies the leader's reason for discarding a record, in pass().
        if (record.batch_epoch == no_epoch ||
            (change >= ShareChange::aborted && change <= ShareChange::compacted))
            return;
        if (ends)
            record.ended = std::min(record.ended, scope.now.time);
        if (ends && record.outcome == Fate::unfinished)
            record.requested = outcome_of(record, range, event.delivery_limit);
        if (record.requested == Fate::exhausted && record.deliveries == 0 && ends && !record.passed)
            record.passed = scope.now;
        if (change == ShareChange::writing || event.leader_epoch < record.leader_epoch)
            return;
        if (ends && record.outcome == Fate::unfinished && event.leader_epoch == leader_epoch_)
            record.outcome = record.requested;
        if (record.external && (change == ShareChange::accepted || change == ShareChange::rejected))
            record.finalized = scope.now;
        if (freed == Redelivery::unknown)
            return;
        record.freed = freed;
        if (range.delivery_count < record.count && ++record.uncounted == event.delivery_limit)
            scope.contradicts(law("share-delivery-count"), end - begin,
                              fmt::format("the delivery count of {} is back at {} after {} "
                                          "attempts, so the delivery limit has no effect",
                                          offsets(begin, end), range.delivery_count,
                                          record.uncounted));
    });
    if (ends && change != ShareChange::writing && event.leader_epoch == leader_epoch_)
        pass(scope, range.first, range.last + 1);
}

void Account::on_stored(Scope const& scope, ShareState const& state)
{
    if (observes_leader())
        return;
    for (ShareStateBatch const& range : state.batches)
        if (range.state > RecordState::acquired)
            update(range.first, range.last + 1, [&](Offset, Offset, Record& record) {
                record.ended = std::min(record.ended, scope.now.time);
                record.outcome = outcome_of(record, range, scope.config.share_delivery_count_limit);
            });
    start_ = std::max(start_, state.start);
}

void Account::move_start(Scope const& scope, Offset start)
{
    pass(scope, start_, start);
    // A new leader offers the records again whose outcome was never stored.
    update(start, start_, [](Offset, Offset, Record& record) { record.passed = {}; });
    start_ = start;
}

void Account::pass(Scope const& scope, Offset from, Offset to)
{
    from = std::max(from, first_offset_.value_or(to));
    update(std::max(from, scope.expired.first), std::min(to, scope.expired.second),
           [&](Offset, Offset, Record& record) {
               if (record.outcome == Fate::unfinished && !record.expired)
                   record.expired = scope.now;
           });
    auto const mark_until = [&](Offset end) {
        update(from, end, [&](Offset, Offset, Record& record) {
            if (record.outcome == Fate::unfinished)
                record.outcome = record.requested;
            if (record.outcome == Fate::unfinished && !record.passed) {
                record.passed = scope.now;
                record.read_committed |= scope.config.read_committed;
            }
        });
    };
    scope.removed.for_each(from.value, to.value, [&](std::int64_t begin, std::int64_t end) {
        mark_until(Offset{begin});
        from = Offset{end};
    });
    mark_until(to);
}

}  // namespace odradek::kafka::share_check
