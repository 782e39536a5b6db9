// What `debug` prints stands beside an editor or a debugger: sixty columns are enough for it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace odradek::cli {

inline constexpr std::size_t narrow_width = 60;

// Longer lines are broken between words and go on further in; notes of a story stand further left.
std::string in_narrow_lines(std::string_view text);

}  // namespace odradek::cli
