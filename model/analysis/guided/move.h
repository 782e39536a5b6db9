// A fault or operator action that the search adds to a run.
#pragma once

#include <optional>

#include "model/cluster/faults/faults.h"
#include "model/scenario/action.h"

namespace odradek::kafka::guided {

// The participants in an event. Moves prefer them as targets.
struct Focus {
    std::optional<NodeId> node;
    std::optional<NodeId> peer;  // The recipient of its output, or else the sender of its input.
    std::optional<TopicPartition> partition;
};

inline bool is_operator_action(Action const& action)
{
    return action.target.empty() && action.between.empty();
}

struct Move {
    sim::Instant at;
    Action action;  // With explicit targets and a constant duration.
    Impact impact;
    std::optional<std::size_t> chaos_fault{};  // Its index in chaos.faults.

    sim::Instant end() const { return action.lasts ? at + action.lasts->value : at; }
    Step step() const { return {{}, At{at - sim::Instant{}}, action, {}}; }
};

}  // namespace odradek::kafka::guided
