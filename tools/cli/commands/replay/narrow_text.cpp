#include "tools/cli/commands/replay/narrow_text.h"

#include <algorithm>

#include "sim/trace/one_line.h"

namespace odradek::cli {

namespace {

// "    4.990147 s  broker-3      ..."
bool begins_with_time(std::string_view line)
{
    return line.size() > 16 && line.substr(12, 4) == " s  ";
}

// Breaks at the last space that keeps the first part short enough. A longer word stays whole.
std::string narrow_line(std::string line)
{
    constexpr std::string_view note = "-> ";
    constexpr std::size_t trace_margin = 17;
    std::size_t const indent = std::min(line.find_first_not_of(' '), line.size());
    std::size_t margin = begins_with_time(line) ? trace_margin : indent + 2;
    if (indent > trace_margin && line.compare(indent, note.size(), note) == 0) {
        line = std::string(6, ' ') + line.substr(indent);
        margin = 9;
    }
    std::string text;
    while (line.size() > narrow_width) {
        std::size_t const begin = line.find_first_not_of(' ');
        std::size_t space = line.rfind(' ', narrow_width);
        if (space == std::string::npos || space < begin)
            space = line.find(' ', narrow_width);
        std::size_t const next =
            space == std::string::npos ? space : line.find_first_not_of(' ', space);
        if (next == std::string::npos)
            break;
        text += line.substr(0, line.find_last_not_of(' ', space) + 1) + "\n";
        line = std::string(margin, ' ') + line.substr(next);
    }
    return text + line + "\n";
}

}  // namespace

std::string in_narrow_lines(std::string_view text)
{
    std::string narrow;
    while (!text.empty()) {
        std::size_t const end = std::min(text.find('\n'), text.size());
        narrow += narrow_line(sim::one_line(std::string(text.substr(0, end))));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return narrow;
}

}  // namespace odradek::cli
