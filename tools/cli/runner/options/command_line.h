// The command line as data: what was typed, and what can be typed. With options.cpp the only one to
// know CLI11.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

struct Command {
    std::string verb;  // Empty: none was given.
    bool version{false};
    bool help{false};  // `--help`, for the verb or, without one, for the program.
    Subcommand::Deed perform;
};

// A line that calls one of these verbs. Throws UserError for what cannot be understood.
Command parse_command(int argc, char const* const* given, std::vector<Subcommand> const& verbs);

struct OptionInfo {
    std::vector<std::string> names;  // "--quiet", "-q"; the placeholder of a positional.
    std::string value;               // "N", "text|json"; empty: a flag.
    std::string doc;
    bool positional{false};
    bool repeats{false};
};

struct VerbInfo {
    std::string name;  // Empty: the program itself.
    std::string doc;
    std::vector<OptionInfo> options;
    bool takes_program{false};  // After `--`.
    std::string examples{};
};

// The program first, then its verbs in the order of the help.
std::vector<VerbInfo> describe_commands(std::vector<Subcommand> const& verbs);

}  // namespace odradek::cli
