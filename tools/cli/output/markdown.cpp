#include "tools/cli/output/markdown.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

std::string longer_than_any_in(std::string_view text, std::size_t min_length)
{
    std::size_t longest = 0;
    std::size_t run = 0;
    for (char const c : text) {
        run = c == '`' ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    return std::string(std::max(min_length, longest + 1), '`');
}

std::string in_markdown(std::string const& name)
{
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 .,=-/+%";
    if (name.find_first_not_of(plain) == std::string::npos && !name.contains("www."))
        return name;
    std::string const ticks = longer_than_any_in(name, 1);
    return fmt::format("{} {} {}", ticks, name, ticks);  // The spaces are not shown.
}

std::string markdown_text(std::string const& text)
{
    std::string escaped;
    for (char const c : sim::one_line(text)) {
        if (std::string_view{"\\`*_[]<>|&~#$!"}.find(c) != std::string_view::npos)
            escaped += '\\';
        escaped += c;
        if (c == '@' || escaped.ends_with(":/") || escaped.ends_with("www"))
            escaped += "<!-- -->";
    }
    return escaped;
}

std::string markdown_cell(std::string text)
{
    for (std::size_t at = 0; (at = text.find('|', at)) != std::string::npos; at += 2)
        text.insert(at, "\\");
    return text;
}

}  // namespace odradek::cli
