// Notices for runs that meet a difference from Kafka (tools/manual/reference/differences.md) or one
// of the scenario's doubts, or in which clients undo the deletion of a topic.
#pragma once

#include <vector>

#include "model/cluster/outcome/notices.h"

namespace odradek::kafka {

Findings difference_notices(RunHistory const& run_history, RunResult const& result,
                            Situation const& cluster);

}  // namespace odradek::kafka
