// Loads a scenario with overridden settings, for the commands `tune` and `risk`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

// The diagnostics to print. --quiet suppresses warnings, but never errors.
enum class DiagnosticLevel : std::uint8_t { nothing, errors, errors_and_warnings };

// Applies `sets` after the --set arguments. Returns nullopt if the scenario has errors. `printed`
// collects the warnings of several calls, so that each is printed once.
std::optional<kafka::Scenario> read_for_trial(ScenarioText const& text,
                                              ScenarioArguments const& arguments,
                                              std::vector<std::string> const& sets,
                                              DiagnosticLevel level,
                                              std::vector<kafka::Diagnostic>* printed = nullptr);

}  // namespace odradek::cli
