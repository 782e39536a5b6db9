// What the folder of a run is known by.
#pragma once

#include <string>

namespace odradek::cli {

inline constexpr char const* run_schema = "odradek/run/1";

// Whether `run --out` made it, whichever release.
bool is_run_folder(std::string const& folder);
// Whether it is the scenario.json of a run's folder.
bool is_of_saved_run(std::string const& file);

}  // namespace odradek::cli
