// The garbage collector of a process. Allocations fill the young generation, and all threads pause
// when it is full. Traffic and heap size determine the frequency of pauses. Their length varies
// between collections, as it does in a real broker.
//
// Measured on Kafka 4.1 under load: a young collection costs 10 to 110 ms of CPU time, with a
// median of 32, regardless of the young generation's size, since few objects survive. G1 sizes the
// young generation at 5 % of the heap while pauses exceed MaxGCPauseMillis, and at up to 60 %
// otherwise. Live data reduces that space, so a fuller heap is collected more often. ZGC never
// falls behind. A scenario may also specify the pauses explicitly.
#pragma once

#include <cstdint>

#include "model/scenario/sections/machine.h"
#include "sim/time.h"

namespace odradek::kafka {

using sim::Duration;
using sim::Instant;

class GarbageCollector {
public:
    // `seed` must differ between processes.
    GarbageCollector(MachineSpec const& machine, std::uint64_t seed);

    // Allocates `bytes` while `live` bytes are in use. Returns the length of the resulting pause,
    // or zero.
    Duration allocate(Instant now, std::int64_t bytes, std::int64_t live = 0);
    // Compacts the heap because a large allocation does not fit. Returns the length of the pause.
    Duration collect_fully(Instant now, std::int64_t live);
    // The earliest time at or after `time` at which the process is not paused.
    Instant resumes_at(Instant time) const;
    // The completion time of work that begins at `time`, including pauses.
    Instant finishes_at(Instant time, Duration work) const;
    void reset() { young_used_ = 0; }

    std::int64_t collections(Instant until) const;
    Duration paused(Instant until) const;

private:
    Duration next_pause();
    void add_pause(Instant now, Duration length);

    std::uint64_t seed_;
    Collector kind_;
    std::int64_t threads_;
    std::int64_t speed_;  // In thousandths.
    std::int64_t heap_bytes_;
    std::int64_t young_bytes_;
    std::int64_t young_used_{0};
    std::int64_t count_{0};
    // The latest pause, or the first one if the pauses are explicit.
    Instant from_;
    Instant until_;
    Duration every_;  // The period of explicit pauses; zero if there are none.
    Duration total_;
};

}  // namespace odradek::kafka
