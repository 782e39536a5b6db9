#include "tools/cli/runner/results/section_output.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/output/paragraph.h"

namespace odradek::cli {

namespace {

std::pair<TableCell, TableColumn::Is> section_cell(kafka::ResultCell const& cell)
{
    if (auto const* count = std::get_if<std::int64_t>(&cell))
        return {*count, TableColumn::Is::count};
    if (auto const* bytes = std::get_if<kafka::ResultBytes>(&cell))
        return {bytes->count, TableColumn::Is::bytes};
    if (auto const* time = std::get_if<sim::Duration>(&cell))
        return {time->ns, TableColumn::Is::time};
    if (auto const* text = std::get_if<std::string>(&cell))
        return {*text, TableColumn::Is::text};
    return {};
}

std::string section_summary(kafka::ResultSection const& section)
{
    std::string text = "  " + section.title + "\n";
    for (std::string const& sentence : section.summary)
        text += paragraph("    ", 4, sim::one_line(sentence));
    return text + "\n";
}

nlohmann::ordered_json section_row_json(kafka::ResultTable const& table,
                                        std::vector<kafka::ResultCell> const& row)
{
    nlohmann::ordered_json json;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        TableCell const cell = section_cell(row.at(i)).first;
        auto& value = json[table.columns[i].key];
        if (auto const* number = std::get_if<std::int64_t>(&cell))
            value = *number;
        else if (auto const* text = std::get_if<std::string>(&cell))
            value = *text;
    }
    return json;
}

}  // namespace

Table section_table(kafka::ResultTable const& source, std::size_t max_rows)
{
    Table table{source.title, {}, std::vector<TableRow>(std::min(source.rows.size(), max_rows))};
    table.compares_rows = false;
    if (source.rows.size() > max_rows)
        table.title += fmt::format(" (first {} of {} rows; --format json has all)", max_rows,
                                   source.rows.size());
    for (std::size_t i = 0; i < source.columns.size(); ++i) {
        if (source.columns[i].heading.empty())
            continue;
        table.columns.push_back({source.columns[i].heading, source.columns[i].key});
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            auto [cell, type] = section_cell(source.rows[row].at(i));
            if (!std::holds_alternative<std::monostate>(cell))
                table.columns.back().is = type;
            table.rows[row].cells.push_back(std::move(cell));
        }
    }
    if (table.columns.empty())
        table.rows.clear();
    return table;
}

ScreenSection section_summaries(std::vector<kafka::ResultSection> const& sections)
{
    ScreenSection screen{"line"};
    for (kafka::ResultSection const& section : sections)
        for (std::size_t i = 0; i < section.summary.size(); ++i) {
            // The user has asked for this result, with --backend.
            bool const is_requested = section.key == "storage" && i == 0;
            screen.entries.push_back({(i == 0 ? "  " + section.title + "\n" : "") +
                                          paragraph("    ", 4, sim::one_line(section.summary[i])),
                                      is_requested ? Relevance::essential : important_if(i < 2),
                                      section.title});
        }
    return screen;
}

std::string sections_text(std::vector<kafka::ResultSection> const& sections)
{
    constexpr std::size_t max_rows = 24;
    std::string text;
    for (kafka::ResultSection const& section : sections) {
        text += section_summary(section);
        for (kafka::ResultTable const& table : section.tables)
            text += table_text(section_table(table, max_rows));
    }
    return text;
}

nlohmann::ordered_json section_json(kafka::ResultSection const& section)
{
    nlohmann::ordered_json json;
    json["summary"] = section.summary;
    for (kafka::ResultTable const& table : section.tables) {
        auto& rows = json[table.key] = nlohmann::ordered_json::array();
        for (auto const& row : table.rows)
            rows.push_back(section_row_json(table, row));
    }
    return json;
}

}  // namespace odradek::cli
