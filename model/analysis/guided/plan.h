// The choices that are made before a run: when its moves begin, and which moves it favours.
#pragma once

#include <vector>

#include "model/analysis/guided/random.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::guided {

// The period in which moves may begin.
struct Window {
    sim::Instant from;
    sim::Instant until;
};

struct Plan {
    sim::Instant start;  // Of the first move.

    // An episode is a few overlapping moves. The cluster may recover before the next one.
    std::uint64_t episodes{0};
    std::uint64_t episode_size{1};         // At most.
    std::vector<std::uint64_t> weights{};  // By kind of move.
    sim::Duration longest_fault{};
    bool awaits_recovery{false};
    bool is_rapid{false};  // Each episode is a burst of short faults around one partition.
};

Plan draw_plan(Scenario const& searched, Window window, Random& random);

}  // namespace odradek::kafka::guided
