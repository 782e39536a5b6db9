// The situation that a regression test must still reach after its failure has been fixed.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/analysis/shrink/simpler.h"
#include "sim/time.h"

namespace odradek::kafka::shrink {

struct FailedSeed {
    std::uint64_t seed{0};
    sim::Instant decided;
};

// One entry of `expect.sometimes` for each reaction to a fault (EventRow::of_reaction) that
// precedes all these failures, and that needs the scenario's steps.
std::vector<Sometimes> situation_of(Scenario const& scenario, std::optional<Spot> const& spot,
                                    std::vector<FailedSeed> const& failures);

}  // namespace odradek::kafka::shrink
