// The choices that the search makes before a run: when its moves (faults and operator actions)
// begin, and which kinds it favours.
#pragma once

#include <vector>

#include "model/analysis/guided/baseline_events.h"
#include "model/analysis/guided/random.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::guided {

// The period in which moves may begin.
struct Window {
    sim::Instant from;
    sim::Instant until;
};

struct Plan {
    sim::Instant start;                             // The time of the first move.
    std::optional<BaselineEvent> baseline_event{};  // The first move is timed around this event.

    // An episode is a few overlapping moves. The cluster may recover before the next one.
    std::uint64_t episodes{0};
    std::uint64_t episode_size{1};         // The maximum number of moves in an episode.
    std::vector<std::uint64_t> weights{};  // By kind of move.
    sim::Duration longest_fault{};
    bool awaits_recovery{false};  // The next episode waits until the cluster has recovered.
    bool is_rapid{false};         // Each episode is a burst of short faults around one partition.
    bool uses_sequences{false};   // Episodes begin with related moves (sequences.h).
};

// The results of a search's earlier runs.
struct Experience {
    BaselineEvents baseline_events;
    std::uint64_t runs{0};
    std::uint64_t failed_runs{0};  // Runs with a failure that the baseline run did not have.
};

Plan draw_plan(Scenario const& searched, Window window, Experience const& experience,
               Random& random);

}  // namespace odradek::kafka::guided
