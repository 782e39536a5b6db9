// Wraps the output of `debug` at 60 columns, so that it fits beside an editor or a debugger.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::cli {

inline constexpr std::size_t narrow_width = 60;

// Breaks long lines between words, with a hanging indent. Reduces the indentation of trace notes.
std::string in_narrow_lines(std::string_view text);

// Aligned columns, or one paragraph for each row if they are too wide. The first row has the titles
// if its first cell is empty.
using TextRows = std::vector<std::vector<std::string>>;
std::string narrow_table(TextRows const& rows);

}  // namespace odradek::cli
