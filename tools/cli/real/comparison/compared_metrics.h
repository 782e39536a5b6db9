// Compares each metric of a real run with its range over the simulated seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "tools/cli/real/comparison/run_metrics.h"
#include "tools/cli/real/comparison/side_by_side.h"

namespace odradek::cli {

// Real servers compute, flush and collect garbage, and simulated ones do not; so a time counts as
// equal to all that are as close as this, and so do the records that are sent meanwhile.
inline constexpr sim::Duration timing_tolerance{1'000'000'000};

struct ComparedMetric {
    RunMetric figure;                       // Its value is the real one, if there is one.
    bool is_real{false};                    // The real run has it.
    std::optional<std::int64_t> simulated;  // Of the run that stands beside the real one.
    std::size_t seeds{0};                   // How many have it.
    std::optional<std::int64_t> lowest;     // Of these; nothing: there are none.
    std::optional<std::int64_t> highest;
    bool judged{true};    // False for an invariant that real runs cannot check.
    bool outside{false};  // The real one is further from them than chance and the machine explain.
};

std::vector<ComparedMetric> compare_metrics(RealComparison const& sides);

}  // namespace odradek::cli
