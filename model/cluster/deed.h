// What was done to a cluster, as it was done: of a step or a fault that left something to chance or
// to the moment, what became of it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/engine.h"
#include "model/scenario/action.h"
#include "sim/time.h"

namespace odradek::kafka {

struct Deed {
    std::uint32_t step{0};  // Of the timeline; behind its last one, the faults of chaos.
    std::uint32_t occurrence{0};
    bool chaos{false};
    sim::Instant at;
    std::optional<sim::Instant> undone;  // Before the end of the scenario's duration.
    // Whom a selector meant is named, and what was drawn is written out.
    Action action;
    std::optional<sim::Instant> completed{};  // When the last server of a restart was back in sync.
    std::vector<NodeId> impaired{};           // The servers that cannot work while the fault lasts.
    bool reached_healing{false};              // Only the final healing ended the fault.
    std::optional<sim::Instant> responded{};  // When its last admin request had its response.
    bool had_effect{true};  // False if it found nothing to change, such as no running process.
    std::string id{};       // That of its step.
};

// An action in the scenario's terms: "crash rack:az1".
std::string short_action_text(Action const& action);

struct Situation;
// An action as it is done now, to these.
Action as_done(Action const& action, std::vector<NodeId> const& targets,
               std::vector<std::vector<NodeId>> const& sides, Situation const& cluster);

}  // namespace odradek::kafka
