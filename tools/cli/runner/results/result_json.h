// The result as one JSON object, schema "odradek/result/1": the facts of the text, with stable
// keys, and seeds as strings because JavaScript and jq lose integers above 2^53.
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

std::string report_json(Report const& report);

std::string_view kind_name(kafka::Finding::Source expectation);  // "allow", "final".

// Of one run: what a report has of each.
nlohmann::ordered_json run_json(RunRecord const& run, std::string const& command);

// Of one run, each with its facts.
nlohmann::ordered_json violations_json(RunRecord const& run);

nlohmann::ordered_json notices_json(RunRecord const& run);

// Of one run, for its folder: the same object with one variant and one run, as if the scenario.json
// beside it had been run.
std::string one_run_json(Sweep const& sweep, RunRecord const& record);

}  // namespace odradek::cli
