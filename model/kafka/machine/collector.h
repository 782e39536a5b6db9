// The garbage collector of a process: what it allocates fills the young space, and when that is
// full all its threads stand still. How often follows from traffic and heap, how long from what a
// collection costs, which differs from one to the next as it does in a broker.
//
// Measured on Kafka 4.1 under load: a young collection costs 10 to 110 ms of CPU time, 32 in the
// middle, whatever the size of the young space, since little survives; G1 makes the young space 5 %
// of the heap while pauses miss MaxGCPauseMillis, and up to 60 % when they keep to it. What lives
// takes its room: the fuller the heap, the more collections. ZGC does not fall behind. A pause may
// also be set by hand.
#pragma once

#include <cstdint>

#include "model/scenario/machine.h"
#include "sim/time.h"

namespace odradek::kafka {

using sim::Duration;
using sim::Instant;

class GarbageCollector {
public:
    // `seed`: another one for each process.
    GarbageCollector(MachineSpec const& machine, std::uint64_t seed);

    // So many bytes more, while `live` are in use. The length of the pause that begins now; 0: none
    // does.
    Duration allocate(Instant now, std::int64_t bytes, std::int64_t live = 0);
    // All that lives is moved together, since something large finds no room.
    Duration collect_fully(Instant now, std::int64_t live);
    // The first moment from then on in which the process does not stand still.
    Instant awake(Instant then) const;
    // When work is done that begins then.
    Instant done(Instant then, Duration work) const;
    void begin_life() { young_used_ = 0; }

    std::int64_t collections(Instant until) const;
    Duration paused(Instant until) const;

private:
    Duration next_pause();
    void stand_still(Instant now, Duration length);

    std::uint64_t seed_;
    Collector kind_;
    std::int64_t threads_;
    std::int64_t speed_;  // In thousandths.
    std::int64_t heap_bytes_;
    std::int64_t young_bytes_;
    std::int64_t young_used_{0};
    std::int64_t count_{0};
    // The last pause, or the first of those set by hand.
    Instant from_;
    Instant until_;
    Duration every_;  // 0: not set by hand.
    Duration total_;
};

}  // namespace odradek::kafka
