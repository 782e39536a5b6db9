// A line that somebody types at a terminal. With libedit it can be edited, and the arrow keys bring
// earlier ones back.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace odradek::cli {

// The words that Tab can complete after this beginning of a line.
using Completer = std::function<std::vector<std::string>(std::string const& before)>;

// Nothing: there are no more (Ctrl-D). Ctrl-C gives a line up and asks for another.
std::optional<std::string> typed_line(std::string const& prompt, Completer const& completer);

}  // namespace odradek::cli
