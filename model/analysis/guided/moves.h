// The kinds of moves that a scenario permits, and the random choice of their targets and durations.
#pragma once

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::guided {

enum class Pace : std::uint8_t { usual, rapid };

// The relative frequency of each kind of move.
std::vector<std::uint64_t> move_weights(Scenario const& searched, Pace pace);

struct MoveRequest {
    std::size_t kind{0};  // An index into move_weights().
    sim::Instant at;
    sim::Duration length;  // Of a built-in fault.
    Focus focus;
};

// Returns nothing if the kind has no target now. `cluster.scenario` is the searched scenario.
std::optional<Move> draw_move(MoveRequest const& request, Situation const& cluster, Random& random);

}  // namespace odradek::kafka::guided
