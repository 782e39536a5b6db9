// Names the setting that decided whether records stayed, vanished, waited or were rejected.
#pragma once

#include <vector>

#include "model/cluster/outcome/notices.h"

namespace odradek::kafka {

// Retention and compaction. Tiered topics have their own report.
void add_cleanup_notices(RunHistory const& past, Situation const& cluster,
                         std::vector<Notice>& notices);
// Rejected writes, full disks and slow consumers.
void add_capacity_notices(RunHistory const& past, RunResult const& result, Situation const& cluster,
                          std::vector<Notice>& notices);

}  // namespace odradek::kafka
