// Confirms a failure that was found in a reduced scenario (one partition with little traffic), by
// repeating its faults on the user's full scenario.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

#include "tools/cli/explore/search/exploration.h"

namespace odradek::cli::explore {

inline constexpr std::uint64_t max_candidate_seeds = 256;

// Pins the replicas to `placement`. Faults name their servers, so another seed must not move the
// replicas.
Subject with_fixed_placement(Subject full, Placement const& placement);
// The index of the server that is the active controller when the faults can begin.
std::optional<std::size_t> initial_controller(Subject const& subject, Context const& context);

// Tries to reproduce the finding with the seed of the search. `origin` is the index of the class
// that the faults are aimed at.
void confirm_finding(Finding& finding, std::size_t origin, Faults const& faults,
                     Exploration const& all);

// For a failure that depends on a random draw, such as the winner of an election. True if the full
// scenario failed, perhaps in another way.
bool confirm_with_other_seeds(Finding& finding, Exploration const& all);

// The same if the timing matters too: each attempt has another seed, and the faults of `timing`.
void confirm_with_other_timings(Finding& finding, std::function<Faults(std::size_t)> const& timing,
                                Exploration const& all);

}  // namespace odradek::cli::explore
