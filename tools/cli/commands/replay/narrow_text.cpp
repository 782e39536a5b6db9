#include "tools/cli/commands/replay/narrow_text.h"

#include <algorithm>
#include <functional>

#include "sim/trace/one_line.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"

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

static std::string rows_as_paragraphs(TextRows const& rows)
{
    constexpr std::size_t longest_name = 20;
    bool const has_titles = rows.front().front().empty();
    std::size_t width = 0;
    for (std::vector<std::string> const& row : rows)
        width = std::max(width, row.front().size());
    std::size_t const margin = width > longest_name ? 4 : width + 4;
    std::string text;
    for (std::size_t i = has_titles ? 1 : 0; i < rows.size(); ++i) {
        std::string words;
        for (std::size_t column = 1; column < rows[i].size(); ++column) {
            if (rows[i][column].empty())
                continue;
            words += words.empty() ? "" : ", ";
            words += has_titles ? rows.front()[column] + " " : "";
            words += rows[i][column];
        }
        text += paragraph("  " + rows[i].front(), margin, words, narrow_width);
    }
    return text;
}

std::string narrow_table(TextRows const& rows)
{
    std::vector<std::size_t> widths;
    for (std::vector<std::string> const& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], row[i].size());
    }
    std::size_t const width = std::ranges::fold_left(widths, 2 * widths.size(), std::plus{});
    return width > narrow_width ? rows_as_paragraphs(rows) : aligned_text(rows, "l");
}

}  // namespace odradek::cli
