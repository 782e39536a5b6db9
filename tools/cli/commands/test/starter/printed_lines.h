// Derives the pattern of the line that a consumer prints for each item.
#pragma once

#include <string>

#include "tools/cli/commands/test/starter/probe.h"

namespace odradek::cli {

// The last kind of line in which the program prints every ID, and which no other line resembles.
// It may also print the other IDs in `sent`. Empty if there is none.
std::string find_line_pattern(FieldValues const& ids, FieldValues const& sent,
                              std::string const& program, Probe const& probe);

}  // namespace odradek::cli
