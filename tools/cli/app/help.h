// Help texts, made from the options themselves.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

std::string short_help();                    // Without arguments: two examples and the verbs.
std::string help_of(std::string_view verb);  // Empty: the program. Throws for an unknown verb.

// All commands, in the order of the help.
std::vector<Subcommand> verbs();

}  // namespace odradek::cli
