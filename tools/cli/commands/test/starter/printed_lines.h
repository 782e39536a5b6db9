// Derives the pattern of the line that a consumer prints for each item in a probe (see probe.h).
#pragma once

#include <string>

#include "tools/cli/commands/test/starter/probe.h"

namespace odradek::cli {

// The pattern of the last kind of line in which the program prints all `ids`, and which no other
// line resembles. The line may also have the other IDs in `sent`. Empty if there is no such line.
std::string find_line_pattern(FieldValues const& ids, FieldValues const& sent,
                              std::string const& program, Probe const& probe);

}  // namespace odradek::cli
