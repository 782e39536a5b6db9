// The offsets that a share partition tracks in memory. Ranges include their last offset.
// Source: InFlightBatch, InFlightState.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/observations/share.h"
#include "model/base/protocol/share.h"
#include "sim/time.h"

namespace odradek::kafka::share {

// The state of a whole range, or of one of its offsets.
struct InFlightState : ShareStateBatch {
    std::string member{};  // The current or most recent holder.
    sim::Instant lock_deadline{sim::Instant::never()};
    // Non-zero while that write persists `state`. No request can change the records meanwhile.
    std::uint32_t write{0};
    ShareChange cause{};             // The reason for the write.
    std::int16_t rollback_count{0};  // The delivery count before the write.
    bool rollback_allowed{true};     // False once the leader itself has archived the records.

    std::int64_t size() const { return last - first + 1; }
    bool is_available() const { return state == RecordState::available && write == 0; }
    bool is_finished() const { return is_terminal(state) && write == 0; }
    bool is_held_by(std::string const& id) const
    {
        return state == RecordState::acquired && member == id;
    }
};

// Offsets that were first acquired, or loaded, together. They share one state until some of them
// are treated differently.
struct InFlightRange {
    std::vector<InFlightState> states;
    bool per_offset{false};

    Offset first() const { return states.front().first; }
    Offset last() const { return states.back().last; }
    std::int64_t size() const { return last() - first() + 1; }
    bool is_within(Offset from, Offset to) const { return first() >= from && last() <= to; }
    bool straddles(Offset start) const { return first() < start && last() >= start; }

    void split()
    {
        if (per_offset)
            return;
        per_offset = true;
        InFlightState const whole = states.front();
        states.assign(static_cast<std::size_t>(whole.size()), whole);
        Offset offset = whole.first;
        for (InFlightState& records : states) {
            records.first = records.last = offset;
            offset += 1;
        }
    }
};

// Extends the last batch if `next` continues it.
inline void append_merged(std::vector<ShareStateBatch>& batches, ShareStateBatch const& next)
{
    if (!batches.empty() && batches.back().last + 1 == next.first &&
        batches.back().state == next.state && batches.back().delivery_count == next.delivery_count)
        batches.back().last = next.last;
    else
        batches.push_back(next);
}

}  // namespace odradek::kafka::share
