#include "tools/cli/output/csv_line.h"

#include <algorithm>

namespace odradek::cli {

std::vector<std::string> csv_fields(std::string_view line)
{
    constexpr std::string_view blanks = " \t\r";
    std::vector<std::string> fields;
    line = line.substr(0, line.find_last_not_of(blanks) + 1);
    while (!line.empty()) {
        line.remove_prefix(std::min(line.find_first_not_of(blanks), line.size()));
        std::string& field = fields.emplace_back();
        if (line.starts_with('"')) {
            std::size_t at = 1;
            for (; at < line.size(); ++at) {
                if (line[at] == '"' && (at + 1 == line.size() || line[at + 1] != '"'))
                    break;
                at += line[at] == '"' ? 1 : 0;
                field += line[at];
            }
            line.remove_prefix(std::min(at + 1, line.size()));
        }
        std::size_t const comma = line.find(',');
        std::string_view const rest = line.substr(0, comma);
        field += rest.substr(0, rest.find_last_not_of(blanks) + 1);
        if (comma == std::string_view::npos)
            break;
        line.remove_prefix(comma + 1);
        if (line.empty())
            fields.emplace_back();
    }
    return fields;
}

std::string csv_cell(std::string const& text)
{
    bool const is_formula = text.find_first_of("=+-@\t\r") == 0;
    if (!is_formula && text.find_first_of("\",\n\r") == std::string::npos)
        return text;
    std::string cell = is_formula ? "\"'" : "\"";
    for (char const c : text)
        cell += c == '"' ? std::string{"\"\""} : std::string{c};
    return cell + "\"";
}

}  // namespace odradek::cli
