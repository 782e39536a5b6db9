// The producers that still send at the end of a run, and the workloads that their records reach.
#pragma once

#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::kafka {

// Whether the workload is a producer whose `stop` is still ahead.
bool sends_after(Workload const& workload, sim::Instant time);

// Whether `target` is `source`, or reads its records, directly or through transforms.
bool feeds(Workload const& source, Workload const& target, Scenario const& scenario);

}  // namespace odradek::kafka
