// A scenario with other settings, for the verbs that try several: tune and risk.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

// What is said of it. --quiet leaves out warnings, never errors.
enum class Told : std::uint8_t { nothing, errors, warnings_too };

// `sets` come after those of --set; without any it is the file itself. Nothing: it has errors.
// `printed` collects the warnings of several calls, so that each is printed once.
std::optional<kafka::Scenario> read_for_trial(ScenarioText const& text,
                                              ScenarioArguments const& arguments,
                                              std::vector<std::string> const& sets, Told told,
                                              std::vector<kafka::Diagnostic>* printed = nullptr);

}  // namespace odradek::cli
