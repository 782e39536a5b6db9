// Warns if a secret from an env file has reached data that is saved with the run.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/programs/program_run.h"

namespace odradek::cli {

inline constexpr char const* saved_secret_notice = "secret-saved";

// Searches the committed records and the programs' data directory.
void report_saved_secrets(kafka::Cluster const& cluster, ProgramSettings const& settings,
                          std::string const& data_directory, std::vector<kafka::Notice>& notices);

}  // namespace odradek::cli
