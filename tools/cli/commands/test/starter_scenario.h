// `odradek test -- COMMAND`: observes one run of a program, and writes a scenario to start from.
#pragma once

#include "tools/cli/host/exit_code.h"
#include "tools/cli/runner/campaign/arguments.h"

namespace odradek::cli {

// Overwrites nothing. It has tested nothing either, so it never returns ExitCode::held.
ExitCode write_starter_scenario(SweepArguments const& arguments, bool with_registry,
                                std::vector<std::string> const& security_settings);

}  // namespace odradek::cli
