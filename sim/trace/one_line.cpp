#include "sim/trace/one_line.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include <fmt/format.h>

#include "sim/trace/utf8_decoder.h"

namespace odradek::sim {

namespace {

bool is_plain(char c) { return static_cast<unsigned char>(c) - 0x20U < 0x5fU; }

// Control characters, line and paragraph separators, and bidirectional marks.
bool is_hidden(std::uint32_t character)
{
    return character < 0x20 || (character >= 0x7f && character < 0xa0) || character == 0x61c ||
           character == 0x200e || character == 0x200f ||
           (character >= 0x2028 && character <= 0x202e) ||
           (character >= 0x2066 && character <= 0x2069) || character == 0xfeff;
}

}  // namespace

std::string one_line(std::string text)
{
    if (std::all_of(text.begin(), text.end(), [](char c) { return is_plain(c); }))
        return text;
    std::string line;
    for (std::string_view rest = text; !rest.empty();) {
        Character const next = first_character(rest);
        if (next.size == 0)
            line += "\xef\xbf\xbd";
        else if (next.value == '\n')
            line += "\\n";
        else if (next.value == '\t')
            line += "\\t";
        else if (is_hidden(next.value))
            line += fmt::format("\\u{:04x}", next.value);
        else
            line += rest.substr(0, next.size);
        rest.remove_prefix(std::max<std::size_t>(next.size, 1));
    }
    return line;
}

}  // namespace odradek::sim
