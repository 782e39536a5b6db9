// Compares each metric of a real run with its range over the simulated seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "tools/cli/real/comparison/side_by_side.h"
#include "tools/cli/real/measurement/run_metrics.h"

namespace odradek::cli {

struct ComparedMetric {
    RunMetric figure;                       // Holds the real run's value, if there is one.
    bool is_real{false};                    // The real run has this metric.
    std::optional<std::int64_t> simulated;  // The value in the first simulated run.
    std::size_t seeds{0};                   // The number of seeds that have this metric.
    std::optional<std::int64_t> lowest;     // Over those seeds; empty if there are none.
    std::optional<std::int64_t> highest;
    bool judged{true};    // False for an invariant that real runs cannot check.
    bool outside{false};  // The real value is outside the simulated range plus the tolerance.
};

std::vector<ComparedMetric> compare_metrics(RealComparison const& sides);

}  // namespace odradek::cli
