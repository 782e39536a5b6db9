// Prepares the executable, arguments, environment and directories of each process of a run.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/cli/host/supervisor/supervisor.h"
#include "tools/cli/programs/program_run.h"
#include "tools/cli/programs/run/program_instance.h"

namespace odradek::cli {

// Failures are UserErrors (74).
class LaunchBuilder {
public:
    // Creates `private_directory`, which holds the programs' data and temporary files.
    LaunchBuilder(ProgramSettings const& settings, std::uint64_t seed,
                  std::string const& private_directory);

    supervisor::Launch next_incarnation(ProgramInstance const& instance);
    supervisor::Launch check(ProgramSettings::Command const& command,
                             std::string const& log_directory) const;

    std::string const& private_directory() const { return private_directory_; }
    std::string data_directory() const { return private_directory_ + "/data"; }

private:
    ProgramSettings const& settings_;
    std::uint64_t seed_;
    std::string private_directory_;
    std::map<std::string, int> starts_;  // By instance name.
};

}  // namespace odradek::cli
