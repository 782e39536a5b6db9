// What users of a cluster waited for with KRaft and with ZooKeeper, where a scenario has both.
#pragma once

#include <string>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Empty unless the variants differ in how their clusters agree on metadata.
std::string modes_table(Report const& report);

}  // namespace odradek::cli
