// Takes variables from the .env files among the inputs.
#pragma once

#include <map>
#include <span>

#include "tools/import/facts.h"
#include "tools/import/input/input_file.h"

namespace odradek::importer {

// The last definition of each variable that is not `given`, expanded. One that cannot be expanded
// is left out. Values may refer to `outer`, which includes `given`, or else to earlier entries, or
// else to the variables that are defined `elsewhere`, whose values are unknown.
std::map<std::string, Setting> define_variables(Settings const& entries, Variables const& given,
                                                Variables const& outer,
                                                VariableNames elsewhere = {});

// False if the file defines variables only for a service, and none for Compose itself.
bool supplies_project_variables(InputFile const& file, std::span<InputFile const> others);

// True if a Compose file among `others` names the file as an `env_file`.
bool is_service_env_file(InputFile const& file, std::span<InputFile const> others);

// Adds a doubt for each variable of Compose's .env at `path` that the inputs use, but that neither
// --var nor the `env_files` in its place define.
void report_skipped_env_file(std::string const& path, std::span<InputFile const> env_files,
                             std::span<InputFile const> others, ReadOptions const& options,
                             Facts& facts);

// Fills options.env_files, and adds the variables that --var does not set. `others` are the
// remaining inputs.
// Returns the variables of a deployment's files, which lack those of a service's `env_file`.
Variables read_env_files(std::span<InputFile const> env_files, std::span<InputFile const> others,
                         ReadOptions& options, Facts& facts);

}  // namespace odradek::importer
