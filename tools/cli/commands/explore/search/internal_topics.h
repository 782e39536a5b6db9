// Finds the internal topics that the requested number of faults can break.
#pragma once

#include "tools/cli/commands/explore/search/exploration.h"

namespace odradek::cli::explore {

// Adds a class for each weak partition of a coordinator, and a gap for other weak topics.
void add_internal_topics(Exploration& all);

}  // namespace odradek::cli::explore
