// The invariants, metrics and final states that do not fully apply to external clients.
#pragma once

#include "model/cluster/result.h"

namespace odradek::kafka::wire {

// Adds the list to the result, and a notice that summarizes it.
void add_coverage_limits(ExternalResult& external, std::vector<Notice>& notices);

}  // namespace odradek::kafka::wire
