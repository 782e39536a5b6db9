// Expands the files, folders and built-in examples on the command line into scenario files.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/campaign/arguments.h"

namespace odradek::cli {

// Within a folder, it skips saved results. Unless the command starts programs, it also skips the
// scenarios that have some, and names them on stderr.
std::vector<std::string> scenario_files(SweepArguments const& arguments);

}  // namespace odradek::cli
