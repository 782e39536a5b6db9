// Finds the parts of a scenario that a real cluster does not support, so that they can be reported
// with their location before any server starts.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/diagnostics.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

// `text` is the file's, to show the places in it; empty where it cannot be had again.
std::vector<kafka::Diagnostic> unsupported_features(kafka::Scenario const& scenario,
                                                    std::string const& text,
                                                    bool virtual_time = false);

// The first event or metric in it that a real cluster does not show; empty: there is none.
std::string first_unobservable(kafka::Condition const& condition, bool virtual_time = false);

// What is done and yet is not as the file has it, in one line; empty: nothing.
std::string ignored_settings(kafka::Scenario const& scenario, bool virtual_time = false);

}  // namespace odradek::cli
