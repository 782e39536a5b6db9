// The end of a run, before it is simulated.
#pragma once

#include <algorithm>

#include "model/external/setup.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

// Unlike Cluster::end(), this anticipates the `settle` input of a recording.
inline sim::Instant planned_end(Scenario const& scenario)
{
    sim::Instant const limit = sim::Instant{} + scenario.run.duration;
    return (scenario.external ? std::min(limit, scenario.external->recording_end) : limit) +
           scenario.run.settle;
}

}  // namespace odradek::kafka::explain
