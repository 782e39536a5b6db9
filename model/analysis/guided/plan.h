// The choices that are made before a run: when its moves begin, and which moves it favours.
#pragma once

#include <vector>

#include "model/analysis/guided/landmarks.h"
#include "model/analysis/guided/random.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::guided {

// The period in which moves may begin.
struct Window {
    sim::Instant from;
    sim::Instant until;
};

struct Plan {
    sim::Instant start;                  // Of the first move.
    std::optional<Landmark> landmark{};  // The first move is aimed at it.

    // An episode is a few overlapping moves. The cluster may recover before the next one.
    std::uint64_t episodes{0};
    std::uint64_t episode_size{1};         // At most.
    std::vector<std::uint64_t> weights{};  // By kind of move.
    sim::Duration longest_fault{};
    bool awaits_recovery{false};
    bool is_rapid{false};  // Each episode is a burst of short faults around one partition.
    bool uses_sequences{false};
};

// The knowledge from a search's earlier runs.
struct Experience {
    Landmarks landmarks;
    std::uint64_t runs{0};
    std::uint64_t failed_runs{0};  // With a failure that the run without moves did not have.
};

Plan draw_plan(Scenario const& searched, Window window, Experience const& experience,
               Random& random);

}  // namespace odradek::kafka::guided
