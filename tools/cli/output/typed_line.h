// A line that somebody types at a terminal. With libedit it can be edited, and the arrow keys bring
// earlier ones back.
#pragma once

#include <optional>
#include <string>

namespace odradek::cli {

// Nothing: there are no more (Ctrl-D). Ctrl-C gives a line up and asks for another.
std::optional<std::string> typed_line(std::string const& prompt);

}  // namespace odradek::cli
