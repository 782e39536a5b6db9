// The measured values of the metrics that a scenario bounds in `expect.metrics`.
#pragma once

#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

struct BoundedMetric {
    // "group.delay max group=billing". It omits the limits, so that variants can differ in them.
    std::string name;
    kafka::Quantity value;
    bool is_more_better{false};  // It only has a lower limit.
};

// Omits the bounds that measured nothing.
std::vector<BoundedMetric> bounded_metrics(kafka::Scenario const& scenario,
                                           kafka::RunResult const& result);

}  // namespace odradek::cli
