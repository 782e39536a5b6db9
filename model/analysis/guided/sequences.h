// Draws a sequence: a few moves (faults and operator actions) with related targets and times.
// Independent draws seldom produce such combinations.
#pragma once

#include <vector>

#include "model/analysis/guided/moves.h"

namespace odradek::kafka::guided {

// The first move is requested for `at`. Each move must still pass is_admitted() when it is due.
std::vector<MoveRequest> draw_sequence(sim::Instant at, Focus const& focus,
                                       Situation const& cluster, Random& random);

}  // namespace odradek::kafka::guided
