// What consumer groups went through, in numbers: of one variant, and of all side by side.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

std::string groups_text(std::vector<RunRecord const*> const& runs, bool verbose);

// A line for each variant and group; empty where there is nothing to compare.
std::string groups_table(Report const& report);

}  // namespace odradek::cli
