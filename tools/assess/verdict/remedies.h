// Finds the fewest changes that prevent the failures of a round, and measures their price.
#pragma once

#include "tools/assess/verdict/round.h"

namespace odradek::cli::assess {

// Our choice: any change shifts the timing, which alone can hide fewer hits than these. So they
// show no remedy or precaution, unless a setting is known to cause them.
inline constexpr unsigned min_hits_for_remedy = 3;

// Fills in `remedies` and `fixed` of the round's result. Each remedy is tested together with the
// earlier ones.
void find_remedies(Round& round);

}  // namespace odradek::cli::assess
