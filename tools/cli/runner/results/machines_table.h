// What each machine of a run was busy with, and with what most.
#pragma once

#include <string>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Of a single run; empty where no process has a machine.
std::string machines_table(Report const& report);

}  // namespace odradek::cli
