#include "sim/trace/one_line.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include <boost/nowide/utf/utf.hpp>
#include <fmt/format.h>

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
    namespace utf = boost::nowide::utf;
    for (auto next = text.begin(); next != text.end();) {
        auto const at = next;
        std::uint32_t const character = utf::utf_traits<char>::decode(next, text.end());
        if (!utf::is_valid_codepoint(character)) {
            line += "\ufffd";
            next = at + 1;
        } else if (character == '\n' || character == '\t') {
            line += character == '\n' ? "\\n" : "\\t";
        } else if (is_hidden(character)) {
            line += fmt::format("\\u{:04x}", character);
        } else {
            line.append(at, next);
        }
    }
    return line;
}

}  // namespace odradek::sim
