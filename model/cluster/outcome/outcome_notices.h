// Reports what the logs contain beside the acknowledged records.
#pragma once

#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

// Sends that did not succeed, but reached the log. `result` must have its accounts.
void add_arrival_notices(RunResult& result);
// Explains gaps between offsets. It reads every log.
void add_marker_notices(check::ClusterEnd const& end, Situation const& cluster, Findings& notices);

}  // namespace odradek::kafka
