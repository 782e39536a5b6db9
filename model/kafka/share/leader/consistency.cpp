// Assertions on the private state of a share partition. They also hold while Kafka's known bugs are
// simulated: a relation that a bug breaks depends on that bug's switch.
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/share/leader/share_partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::share {

void SharePartition::check_offsets(LeaderContext const& at) const
{
    ENSURE(ranges_.empty() ? end_ == start_ : end_ >= last_tracked(),
           "the end offset of a share partition covers its ranges");
    // Overlapping ranges can stay behind a finished range that reaches the end offset.
    ENSURE(start_ <= end_ + (at.switches[rule::share_gap_stops_at_range] ? 0 : 1),
           "the start offset of a share partition does not pass its end offset");
    ENSURE(!gaps_ || gaps_->first <= gaps_->last, "a gap window is not empty");
}

void SharePartition::check_ranges(LeaderContext const& at) const
{
    check_offsets(at);
    Offset previous = no_offset;
    for (auto const& [first, range] : ranges_) {
        ENSURE(!range.states.empty() && range.first() == first && range.size() > 0,
               "an in-flight range has offsets and is stored under the first one");
        ENSURE(std::ssize(range.states) == (range.per_offset ? range.size() : 1),
               "an in-flight range has one state, or one for each offset");
        ENSURE(first > previous || !at.switches[rule::share_gap_stops_at_range],
               "in-flight ranges do not overlap");
        previous = range.last();
        for (InFlightState const& records : range.states)
            check_records(at, records);
    }
}

void SharePartition::check_records(LeaderContext const& at, InFlightState const& records) const
{
    bool const is_locked = records.lock_deadline != Instant::never();
    ENSURE(records.lock_deadline >= next_lock_check_, "no lock expires before the next lock check");
    if (records.state == RecordState::acquired) {
        ENSURE(records.write == 0 && records.delivery_count > 0,
               "acquired records have a delivery count and no pending write");
        ENSURE(is_locked || !at.switches[rule::share_rollback_checks_lock],
               "acquired records have a lock");
    } else if (records.write == 0) {
        ENSURE(!is_locked, "only acquired records and those in transition have a lock");
    } else {
        auto const pending = writes_.find(records.write);
        ENSURE(pending != writes_.end() && pending->second.cause == ShareChange::writing,
               "records in transition wait for a pending write");
    }
}

}  // namespace odradek::kafka::share
