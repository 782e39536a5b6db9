// What somebody called something, as Markdown shows it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace odradek::cli {

// Backticks that no others in the text can end.
std::string longer_than_any_in(std::string_view text, std::size_t least);

// A name that would mean something there (a link, a tag, somebody to tell) is code.
std::string in_markdown(std::string const& name);

// In a row of a table.
std::string markdown_cell(std::string words);

}  // namespace odradek::cli
