// Texts that somebody gave, in outputs for people: nothing in them begins a line, moves a cursor or
// colours a terminal.
#pragma once

#include <string>
#include <string_view>

namespace odradek::sim {

// Line ends, other control characters and those that turn the direction of writing as JSON writes
// them: "\n", "\u001b". What is no UTF-8 becomes the replacement character.
std::string one_line(std::string text);

}  // namespace odradek::sim
