// Escapes the IDs in the result of a database query, which is recorded with one ID on each line.
#pragma once

#include <string>
#include <string_view>

namespace odradek::kafka::serving {

inline constexpr std::string_view escaped_row_characters = "\\\n\r\t";
inline constexpr std::string_view row_escape_letters = "\\nrt";

inline std::string escape_row(std::string_view id)
{
    std::string line;
    for (char const byte : id)
        if (std::size_t const at = escaped_row_characters.find(byte); at != std::string_view::npos)
            line += {'\\', row_escape_letters[at]};
        else
            line += byte;
    return line;
}

inline std::string unescape_row(std::string_view line)
{
    std::string id;
    for (std::size_t i = 0; i < line.size(); ++i) {
        std::size_t const at = line[i] == '\\' && i + 1 < line.size()
                                   ? row_escape_letters.find(line[++i])
                                   : std::string_view::npos;
        id += at != std::string_view::npos ? escaped_row_characters[at] : line[i];
    }
    return id;
}

}  // namespace odradek::kafka::serving
