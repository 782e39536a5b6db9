// The headings under which the help lists the options of a command that has many.
#pragma once

#include <string_view>
#include <vector>

#include "tools/cli/runner/options/command_line.h"

namespace odradek::cli {

struct OptionGroup {
    std::string_view title;
    std::vector<OptionInfo> options{};
};

// The first group has no title. It holds the operands, or all options if there are only a few.
// The common options follow it.
std::vector<OptionGroup> group_options(VerbInfo const& command);

}  // namespace odradek::cli
