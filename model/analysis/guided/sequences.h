// Sequences: episodes whose moves have related targets and times. Independent draws seldom
// produce them.
#pragma once

#include <vector>

#include "model/analysis/guided/moves.h"

namespace odradek::kafka::guided {

// The first move is requested for `at`. Each move still needs admission when it is due.
std::vector<MoveRequest> draw_sequence(sim::Instant at, Focus const& focus,
                                       Situation const& cluster, Random& random);

}  // namespace odradek::kafka::guided
