// Finds the internal topics that the requested number of faults can break.
#pragma once

#include "tools/cli/commands/explore/search/exploration.h"

namespace odradek::cli::explore {

// Adds a class for each weak partition of a coordinator, and a gap for other weak topics.
void add_internal_topics(Exploration& all);

// Whether the partition tolerates too few faults, so that a search would aim at it.
bool is_weak_internal_topic(Subject const& reduced, Exploration const& all);

}  // namespace odradek::cli::explore
