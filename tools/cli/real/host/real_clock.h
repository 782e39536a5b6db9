// The clock of a real run: sim::Instant values taken from the monotonic clock, which Java's
// System.nanoTime() also reads on Linux.
#pragma once

#include <cstdint>

#include "sim/time.h"

namespace odradek::cli {

class ClusterHost;

class RealClock {
public:
    // Until begin(), time 0 is when the clock was made.
    RealClock();
    explicit RealClock(ClusterHost const& host);  // Its clock may be virtual.

    void begin();  // Time 0 is now.
    sim::Instant now() const;
    std::int64_t zero_ns() const { return zero_ns_; }  // Time 0, as the monotonic clock says it.

private:
    std::int64_t monotonic_ns() const;

    ClusterHost const* host_{nullptr};
    std::int64_t zero_ns_;
};

}  // namespace odradek::cli
