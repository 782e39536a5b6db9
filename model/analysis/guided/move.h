// A move is a fault or operator action that the guided search adds to a run.
#pragma once

#include <optional>

#include "model/cluster/faults/faults.h"
#include "model/scenario/action.h"

namespace odradek::kafka::guided {

// The nodes and the partition of the event that triggers a move. They are its preferred targets.
struct Focus {
    std::optional<NodeId> node;
    // The recipient of the node's output, or else the sender of its input.
    std::optional<NodeId> peer;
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
