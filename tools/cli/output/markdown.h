// Escapes user-supplied text for Markdown.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace odradek::cli {

// A fence of at least `min_length` backticks that is longer than any run of backticks in `text`.
std::string longer_than_any_in(std::string_view text, std::size_t min_length);

// Formats the name as code if Markdown could read it as a link, a tag or a mention.
std::string in_markdown(std::string const& name);

// Escapes a sentence or a table cell, so that no name in it becomes a link, a tag or a mention.
std::string markdown_text(std::string const& text);

// Escapes the pipes in a table cell.
std::string markdown_cell(std::string text);

}  // namespace odradek::cli
