// Names the setting that decided whether records stayed, vanished, waited or were rejected.
#pragma once

#include <vector>

#include "model/cluster/outcome/notices.h"

namespace odradek::kafka {

// Retention and compaction. Tiered topics have their own report.
void add_cleanup_notices(RunHistory const& history, Situation const& cluster, Findings& notices);
// Called during the run, because the rejecting setting can change before the end.
void record_rejection(Error error, TopicId topic, Situation const& cluster,
                      TopicLimitFigures& figures);
// Rejected writes, full disks and throttles without effect.
void add_capacity_notices(RunHistory const& history, Situation const& cluster, Findings& notices);
// Records by partition, work by member, leaders by broker, and internal traffic.
void add_imbalance_notices(RunResult const& result, Situation const& cluster, Findings& notices);

}  // namespace odradek::kafka
