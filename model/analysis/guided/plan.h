// The choices that are made before a run: where it branches off, and which moves it favours.
#pragma once

#include "model/analysis/guided/archive.h"

namespace odradek::kafka::guided {

// The period in which moves may begin.
struct Window {
    sim::Instant from;
    sim::Instant until;
};

struct Plan {
    std::shared_ptr<Path> parent;  // Null for a fresh start.
    sim::Instant divergence;       // Before this time, the run equals its parent.
    sim::Instant branch;           // The time of the first new move.
    std::vector<Move> prefix;      // The moves before it.
    std::vector<Move> suffix;      // Later moves of the parent that are tried again.
    Focus focus;                   // Of the first new move.

    // An episode is a few overlapping moves. The cluster may recover before the next one.
    std::uint64_t episodes{0};
    std::uint64_t episode_size{1};       // At most.
    std::vector<std::uint64_t> weights;  // By kind of move.
    sim::Duration longest_fault;
    bool awaits_recovery{false};
    bool is_rapid{false};  // Each episode is a burst of short faults around one partition.
    std::optional<std::size_t> trigger;  // A signal that every further episode waits for.
};

Plan fresh_plan(Scenario const& searched, Window window, Random& random);
Plan branch_plan(Visit const& visit, Scenario const& searched, Window window, Random& random);

}  // namespace odradek::kafka::guided
