// The periods of a run in which a fault, or the recovery from it, can make work fail.
#pragma once

#include <utility>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

class FaultPeriods {
public:
    // Adds a fault, and the time to recover from it.
    void add(sim::Instant begin, sim::Instant end);

    bool empty() const { return periods_.empty(); }
    bool overlaps(sim::Instant begin, sim::Instant end) const;

private:
    std::vector<std::pair<sim::Instant, sim::Instant>> periods_;  // Ascending and disjoint.
};

}  // namespace odradek::kafka
