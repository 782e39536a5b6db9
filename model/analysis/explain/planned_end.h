// Computes when a run will end, without simulating it.
#pragma once

#include <algorithm>

#include "model/base/external/setup.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

// The start of the settle phase, in which the cluster recovers without faults. Unlike
// Cluster::settle_begin(), this anticipates the `settle` input of a recording.
inline sim::Instant planned_settle(Scenario const& scenario)
{
    sim::Instant const limit = sim::Instant{} + scenario.run.duration;
    if (!scenario.external)
        return limit;
    sim::Instant const recorded = scenario.external->recording_end;
    if (!scenario.has_program_workload())
        return std::min(limit, recorded);
    return recorded != sim::Instant::never() ? recorded : limit + scenario.application.drain;
}

inline sim::Instant planned_end(Scenario const& scenario)
{
    return planned_settle(scenario) + scenario.run.settle;
}

}  // namespace odradek::kafka::explain
