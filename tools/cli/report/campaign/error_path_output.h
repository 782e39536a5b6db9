// The table of error paths as text and JSON.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/campaign/error_path_table.h"

namespace odradek::cli {

// For random seeds, only a sentence about their coverage.
std::string error_path_text(ErrorPathTable const& table);
std::string error_path_totals(ErrorPathTable const& table);  // "21 cells survived, 2 failed"
std::string cell_title(kafka::ErrorPathCell const& cell);    // "worker, when `produce bills` fails"
// "it gave up after 3 attempts"; empty unless the fault was persistent.
std::string cell_reaction_text(kafka::ErrorPathCell const& cell);
nlohmann::ordered_json error_path_json(ErrorPathTable const& table);

}  // namespace odradek::cli
