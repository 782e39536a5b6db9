#include "tools/cli/output/table.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/markdown.h"
#include "tools/cli/output/paragraph.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using Is = TableColumn::Is;
using Better = TableColumn::Better;

std::int64_t const* number_of(TableCell const& cell) { return std::get_if<std::int64_t>(&cell); }

// The display unit and precision of a column.
struct Scale {
    std::string unit{};
    std::int64_t divisor{1};
    int decimals{0};

    std::string show(std::int64_t value) const
    {
        double const shown = static_cast<double>(value) / static_cast<double>(divisor);
        std::string const text = fmt::format("{:.{}f}", shown, decimals);
        bool const is_zero = text.find_first_not_of("-0.") == std::string::npos;
        return value > 0 && is_zero ? "<" + text.substr(0, text.size() - 1) + "1" : text;
    }
};

// The unit of the largest value, and as many decimals as the smallest needs.
Scale scale_of(Table const& table, std::size_t column)
{
    Is const kind = table.columns[column].is;
    if (kind == Is::rate)
        return {"MB/s", 1'000'000, 2};
    if (kind == Is::share)
        return {"%", 10, 0};
    if (kind != Is::time && kind != Is::bytes)
        return {};
    std::int64_t maximum = 0;
    std::int64_t minimum = std::numeric_limits<std::int64_t>::max();
    for (TableRow const& row : table.rows)
        if (std::int64_t const* value = number_of(row.cells[column]); value != nullptr) {
            maximum = std::max(maximum, *value);
            if (*value > 0)
                minimum = std::min(minimum, *value);
        }
    if (kind == Is::bytes)
        return maximum >= 1 << 30   ? Scale{"GiB", 1 << 30, 1}
               : maximum >= 1 << 20 ? Scale{"MiB", 1 << 20, 1}
                                    : Scale{"KiB", 1 << 10, 1};
    constexpr std::int64_t s = 1'000'000'000;
    constexpr std::int64_t ms = 1'000'000;
    std::int64_t const divisor = maximum >= s || maximum == 0 ? s : ms;
    int const decimals = maximum == 0               ? 0
                         : minimum >= divisor * 100 ? 0
                         : minimum >= divisor       ? 1
                         : minimum >= divisor / 10  ? 2
                                                    : 3;
    return {divisor == s ? "s" : "ms", divisor, decimals};
}

std::string cell_text(TableCell const& cell, Scale const& scale)
{
    if (auto const* text = std::get_if<std::string>(&cell))
        return sim::one_line(*text);
    std::int64_t const* const value = number_of(cell);
    return value != nullptr ? scale.show(*value) : "-";
}

enum class Mark : std::uint8_t { none, best, worst };

// A value is not marked if most rows share it, or if all values are within 5 %.
Mark mark_of(Table const& table, std::size_t row, std::size_t column)
{
    Better const better = table.columns[column].better;
    std::int64_t const* const own = number_of(table.rows[row].cells[column]);
    if (better == Better::neither || own == nullptr)
        return Mark::none;
    std::size_t rows = 0;
    std::size_t equal = 0;
    std::int64_t minimum = *own;
    std::int64_t maximum = *own;
    for (TableRow const& other : table.rows) {
        std::int64_t const* const value = number_of(other.cells[column]);
        if (other.group != table.rows[row].group || value == nullptr)
            continue;
        ++rows;
        equal += *value == *own ? 1 : 0;
        minimum = std::min(minimum, *value);
        maximum = std::max(maximum, *value);
    }
    if (equal * 2 > rows || maximum - minimum <= maximum / 20 ||
        (*own != minimum && *own != maximum))
        return Mark::none;
    return (*own == minimum) == (better == Better::less) ? Mark::best : Mark::worst;
}

// A column with the same value in every row does not help a comparison.
bool is_constant(Table const& table, std::size_t column)
{
    return table.compares_rows && table.rows.size() > 1 && table.columns[column].is != Is::text &&
           std::all_of(table.rows.begin(), table.rows.end(), [&](TableRow const& row) {
               return row.cells[column] == table.rows.front().cells[column];
           });
}

bool is_empty(Table const& table, std::size_t column)
{
    return std::all_of(table.rows.begin(), table.rows.end(), [&](TableRow const& row) {
        return std::holds_alternative<std::monostate>(row.cells[column]);
    });
}

// ---- Text

// Characters, not bytes.
std::size_t characters_in(std::string_view text)
{
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) {
        return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
    }));
}

// Wraps at `width`, preferably after a word or a component of a name.
std::vector<std::string> in_lines_of(std::string_view text, std::size_t width)
{
    std::vector<std::string> lines;
    while (characters_in(text) > width) {
        std::size_t end = 0;            // The line's end, in bytes.
        std::size_t preferred_end = 0;  // The preferred break position.
        for (std::size_t length = 0; length < width; ++length) {
            ++end;
            while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U)
                ++end;
            if (std::string_view{" ,.="}.find(text[end - 1]) != std::string_view::npos)
                preferred_end = end;
        }
        if (preferred_end != 0)
            end = preferred_end;
        std::string_view const line = text.substr(0, end);
        lines.emplace_back(line.substr(0, line.find_last_not_of(' ') + 1));
        text.remove_prefix(end);
    }
    lines.emplace_back(text);
    return lines;
}

// A formatted column. Its title and cells may span several lines.
struct FormattedColumn {
    bool is_left_aligned{false};
    std::size_t width{0};
    std::vector<std::vector<std::string>> cells;  // The title, then one cell per row.
};

constexpr std::size_t widest_text = 34;

// The trailing space leaves room for the mark after each number.
std::vector<std::string> title_of_numbers(std::string_view name, std::string const& unit)
{
    std::vector<std::string> title;
    for (std::string_view const word : kafka::split(name, ' '))
        title.push_back(fmt::format("{} ", word));
    if (!unit.empty())
        title.push_back(unit + " ");
    return title;
}

FormattedColumn format_column(Table const& table, std::size_t column, std::size_t widest)
{
    TableColumn const& definition = table.columns[column];
    Scale const scale = scale_of(table, column);
    FormattedColumn result;
    result.is_left_aligned = definition.is == Is::text;
    std::size_t longest = 0;
    for (std::string_view const word : kafka::split(definition.name, ' '))
        longest = std::max(longest, characters_in(word));
    for (TableRow const& row : table.rows)
        longest = std::max(longest, characters_in(cell_text(row.cells[column], scale)));
    result.cells.push_back(result.is_left_aligned
                               ? in_lines_of(definition.name, std::min(longest, widest))
                               : title_of_numbers(definition.name, scale.unit));
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        std::string text = cell_text(table.rows[row].cells[column], scale);
        if (result.is_left_aligned) {
            result.cells.push_back(in_lines_of(text, widest));
            continue;
        }
        Mark const mark = mark_of(table, row, column);
        result.cells.push_back({text + (mark == Mark::best    ? "+"
                                        : mark == Mark::worst ? "-"
                                                              : " ")});
    }
    for (std::vector<std::string> const& lines : result.cells)
        for (std::string const& line : lines)
            result.width = std::max(result.width, characters_in(line));
    result.width += result.is_left_aligned ? 1 : 0;
    return result;
}

// Titles are aligned at the bottom, and other cells at the top.
void print_row(TextRows& text, std::vector<FormattedColumn const*> const& columns, std::size_t row)
{
    std::size_t height = 0;
    for (FormattedColumn const* column : columns)
        height = std::max(height, column->cells[row].size());
    for (std::size_t line = 0; line < height; ++line) {
        std::vector<std::string>& cells = text.emplace_back();
        for (FormattedColumn const* column : columns) {
            std::vector<std::string> const& lines = column->cells[row];
            std::size_t const skipped = row == 0 ? height - lines.size() : 0;
            bool const has_line = line >= skipped && line - skipped < lines.size();
            cells.push_back((has_line ? lines[line - skipped] : "") +
                            (column->is_left_aligned ? " " : ""));
        }
    }
}

// One line per column, for a row that is wider than the page.
std::string single_row_text(Table const& table)
{
    TextRows rows;
    for (std::size_t i = 0; i < table.columns.size(); ++i)
        if (Scale const scale = scale_of(table, i); !is_empty(table, i))
            rows.push_back({table.columns[i].name,
                            cell_text(table.rows.front().cells[i], scale) + " " + scale.unit});
    return aligned_text(rows, "l");
}

}  // namespace

std::vector<std::string> aligned_lines(TextRows const& rows, std::string_view alignment,
                                       std::size_t margin, std::size_t gap)
{
    std::vector<std::size_t> widths;
    for (std::vector<std::string> const& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], characters_in(row[i]));
    }
    std::vector<std::string> lines;
    for (std::vector<std::string> const& row : rows) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            std::string const pad(widths[i] - characters_in(row[i]), ' ');
            bool const left = alignment[std::min(i, alignment.size() - 1)] == 'l';
            line += std::string(i == 0 ? margin : gap, ' ') + (left ? row[i] + pad : pad + row[i]);
        }
        lines.push_back(line.substr(0, line.find_last_not_of(' ') + 1) + "\n");
    }
    return lines;
}

std::string aligned_text(TextRows const& rows, std::string_view alignment, std::size_t margin,
                         std::size_t gap)
{
    return fmt::format("{}", fmt::join(aligned_lines(rows, alignment, margin, gap), ""));
}

std::string table_text(Table const& table)
{
    if (table.rows.empty())
        return {};
    std::string text = table.title.empty() ? std::string{} : paragraph("  ", 2, table.title);
    std::vector<FormattedColumn> columns(1);
    std::string constant_columns;
    std::size_t other_width = 3;
    for (std::size_t i = 1; i < table.columns.size(); ++i) {
        if (is_empty(table, i))
            continue;
        if (!is_constant(table, i)) {
            columns.push_back(format_column(table, i, widest_text));
            other_width += columns.back().width + 1;
            continue;
        }
        Scale const scale = scale_of(table, i);
        constant_columns +=
            fmt::format("{}{} {}{}{}", constant_columns.empty() ? "" : ", ", table.columns[i].name,
                        cell_text(table.rows.front().cells[i], scale),
                        scale.unit.empty() ? "" : " ", scale.unit);
    }
    // Narrow the name column if that makes the whole table fit.
    constexpr std::size_t narrowest_text = 18;
    columns.front() = format_column(table, 0,
                                    other_width + narrowest_text <= page_width
                                        ? std::min(widest_text, page_width - other_width)
                                        : widest_text);
    if (table.compares_rows && table.rows.size() == 1 &&
        other_width + columns.front().width > page_width + 2)
        return text + single_row_text(table) + "\n";
    bool const has_marks =
        std::any_of(columns.begin(), columns.end(), [](FormattedColumn const& column) {
            return !column.is_left_aligned &&
                   std::any_of(column.cells.begin() + 1, column.cells.end(),
                               [](auto const& cell) { return cell.front().back() != ' '; });
        });
    // The first column begins each block.
    for (std::size_t next = 1; next == 1 || next < columns.size();) {
        std::vector<FormattedColumn const*> block{&columns.front()};
        std::size_t width = 2 + columns.front().width;
        for (; next < columns.size() &&
               (block.size() == 1 || width + 1 + columns[next].width <= page_width + 1);
             ++next) {
            width += 1 + columns[next].width;
            block.push_back(&columns[next]);
        }
        std::string alignment;
        for (FormattedColumn const* column : block)
            alignment += column->is_left_aligned ? 'l' : 'r';
        TextRows lines;
        for (std::size_t row = 0; row <= table.rows.size(); ++row)
            print_row(lines, block, row);
        text += aligned_text(lines, alignment, 2, 1);
        if (next >= columns.size())
            break;
        text += "\n";
    }
    if (!constant_columns.empty())
        text += paragraph("  same in all rows:", 4, constant_columns);
    if (has_marks)
        text += "  + marks the best value in a column, - the worst\n";
    return text + "\n";
}

std::string table_markdown(Table const& table)
{
    if (table.rows.empty())
        return {};
    std::string titles = "|";
    std::string rules = "|";
    std::vector<Scale> scales;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        scales.push_back(scale_of(table, i));
        titles += fmt::format(" {}{} |", markdown_text(table.columns[i].name),
                              scales[i].unit.empty() ? "" : ", " + scales[i].unit);
        rules += table.columns[i].is == Is::text ? "---|" : "---:|";
    }
    std::string text = titles + "\n" + rules + "\n";
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        text += "|";
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            std::string cell = cell_text(table.rows[row].cells[i], scales[i]);
            if (table.columns[i].is == Is::text)
                cell = markdown_cell(in_markdown(cell));
            Mark const mark = mark_of(table, row, i);
            text += mark == Mark::best    ? fmt::format(" **{}** |", cell)
                    : mark == Mark::worst ? fmt::format(" {} (worst) |", cell)
                                          : fmt::format(" {} |", cell);
        }
        text += "\n";
    }
    return text;
}

std::string table_csv(Table const& table)
{
    std::string text;
    for (TableColumn const& column : table.columns)
        text +=
            (text.empty() ? "" : ",") + csv_cell(column.key + (column.is == Is::time ? "Us" : ""));
    text += "\n";
    for (TableRow const& row : table.rows) {
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            text += i == 0 ? "" : ",";
            if (auto const* words = std::get_if<std::string>(&row.cells[i]))
                text += csv_cell(*words);
            else if (std::int64_t const* value = number_of(row.cells[i]))
                text +=
                    table.columns[i].is == Is::share
                        ? fmt::to_string(static_cast<double>(*value) / 1000)
                        : std::to_string(table.columns[i].is == Is::time ? *value / 1000 : *value);
        }
        text += "\n";
    }
    return text;
}

Json table_row_json(Table const& table, TableRow const& row)
{
    Json json = Json::object();
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        TableColumn const& column = table.columns[i];
        if (auto const* words = std::get_if<std::string>(&row.cells[i]))
            json[column.key] = *words;
        else if (std::int64_t const* value = number_of(row.cells[i]))
            json[column.key + (column.is == Is::time ? "Us" : "")] =
                column.is == Is::time ? *value / 1000 : *value;
    }
    return json;
}

Json table_json(Table const& table)
{
    Json json{{"title", table.title}, {"columns", Json::array()}, {"rows", Json::array()}};
    std::vector<Scale> scales;
    constexpr std::array better{"", "less", "more"};
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        scales.push_back(scale_of(table, i));
        json["columns"].push_back(
            {{"name", table.columns[i].name},
             {"unit", scales[i].unit},
             {"better", better[static_cast<std::size_t>(table.columns[i].better)]}});
    }
    for (TableRow const& row : table.rows) {
        Json cells = Json::array();
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            if (auto const* words = std::get_if<std::string>(&row.cells[i]))
                cells.push_back(*words);
            else if (std::int64_t const* value = number_of(row.cells[i]); value == nullptr)
                cells.push_back(nullptr);
            else if (scales[i].divisor == 1)
                cells.push_back(*value);
            else
                cells.push_back(static_cast<double>(*value) /
                                static_cast<double>(scales[i].divisor));
        }
        Json row_json{{"cells", std::move(cells)}};
        for (std::size_t i = 0; i < table.columns.size(); ++i) {
            Mark const mark = mark_of(table, json["rows"].size(), i);
            row_json["texts"].push_back(cell_text(row.cells[i], scales[i]));
            row_json["marks"].push_back(mark == Mark::best    ? "best"
                                        : mark == Mark::worst ? "worst"
                                                              : "");
        }
        if (row.run)
            row_json["run"] = *row.run;
        for (std::optional<std::size_t> const& run : row.cell_runs)
            row_json["cellRuns"].push_back(run ? nlohmann::ordered_json(*run) : nullptr);
        json["rows"].push_back(std::move(row_json));
    }
    return json;
}

}  // namespace odradek::cli
