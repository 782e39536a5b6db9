// An interval in which a partition was unavailable.
#pragma once

#include <vector>

#include "model/base/protocol/types.h"
#include "sim/time.h"

namespace odradek::kafka {

// The processes that a write was waiting for when an outage began.
struct Suspects {
    BrokerId leader{no_broker};
    std::vector<BrokerId> brokers{};
    bool producer{false};
};

struct Outage {
    sim::Instant from;
    sim::Instant to;
    Suspects suspects{};

    sim::Duration length() const { return to - from; }
};

// A shorter wait is latency, not an outage.
inline constexpr sim::Duration shortest_stall{1'000'000'000};

// Combines the outages that follow from the cluster's state (in order, disjoint) with the stalls
// that writes met. A stall extends the outages that it overlaps. Stalls do not extend each other,
// because writes succeeded between them: where two overlap, the longer one counts in full.
// The result is in order and disjoint.
std::vector<Outage> combine_outages(std::vector<Outage> const& blocked, std::vector<Outage> stalls);

}  // namespace odradek::kafka
