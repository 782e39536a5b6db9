// Recognizes the folder of a saved run by the schema in its run.json.
#pragma once

#include <string>

namespace odradek::cli {

inline constexpr char const* run_schema = "odradek/run/1";

// Whether `run --out` of any release wrote the folder.
bool is_run_folder(std::string const& folder);
// Whether the file is the scenario.json of a run folder.
bool is_of_saved_run(std::string const& file);

}  // namespace odradek::cli
