// The options with which `test` and `shrink` name the user's programs.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct ProgramArguments {
    std::vector<std::string> command;      // The words after `--`.
    std::vector<std::string> environment;  // "NAME=value", or "NAME" to pass on our own value.
    std::string setup;
    std::string check;
    std::string spin_limit;
    bool real_time{false};
    bool allow_programs{false};

    bool operator==(ProgramArguments const&) const = default;

    bool starts_programs() const { return allow_programs || !command.empty(); }
};

// --instances changes the scenario, so its value goes to `scenario`.
void add_program_options(Options& options, ProgramArguments& programs, ScenarioArguments& scenario);

// The end of a shell command line with these options: " --real-time -- python3 billing.py".
std::string program_options_text(ProgramArguments const& unfiltered);

// " python3 'my app.py'"
std::string shell_arguments(std::vector<std::string> const& words);
// For printing and saving. A variable with the password of a SASL user loses its value, so that it
// comes from the environment next time. Elsewhere, the password is overwritten.
ProgramArguments without_passwords(ProgramArguments programs);

}  // namespace odradek::cli
