// A table that compares alternatives, one per row. Each column gets a readable unit, and its best
// and worst values are marked. It can be rendered as text, CSV, Markdown or JSON.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <nlohmann/json_fwd.hpp>

namespace odradek::cli {

// Formatted cells. Rows may differ in length, and only the last column may be colored.
using TextRows = std::vector<std::vector<std::string>>;

// Lays out every text table: one line per row, with its line break. `alignment` has 'l' or 'r' for
// each column, and its last letter applies to the remaining columns.
std::vector<std::string> aligned_lines(TextRows const& rows, std::string_view alignment,
                                       std::size_t margin = 2, std::size_t gap = 2);
std::string aligned_text(TextRows const& rows, std::string_view alignment, std::size_t margin = 2,
                         std::size_t gap = 2);

struct TableColumn {
    // The kind of the column's values. A time is in ns, a rate in bytes per second, and a share in
    // thousandths.
    enum class Is : std::uint8_t { text, count, time, bytes, rate, share };
    enum class Better : std::uint8_t { neither, less, more };

    std::string name;  // The display name: "no leader".
    std::string key;   // The CSV and JSON key: "leaderless". Times get a unit suffix.
    Is is{Is::count};
    Better better{Better::neither};
};

// std::monostate is an empty cell.
using TableCell = std::variant<std::monostate, std::string, std::int64_t>;

struct TableRow {
    std::vector<TableCell> cells;
    std::size_t group{0};                                 // Only rows of one group are compared.
    std::optional<std::size_t> run{};                     // The index of the row's run in a report.
    std::vector<std::optional<std::size_t>> cell_runs{};  // The same for single cells.
};

struct Table {
    std::string title;  // May be empty.
    std::vector<TableColumn> columns;
    std::vector<TableRow> rows;
    bool compares_rows{true};  // Then text moves a column with equal values into a footnote.
};

// A column, and the function that computes its cell for one alternative.
template <class Row>
struct MetricColumn {
    TableColumn column;
    std::function<TableCell(Row const&)> cell;
};

template <class Row>
Table comparison_table(std::vector<Row> const& rows, std::vector<MetricColumn<Row>> const& metrics)
{
    Table table;
    table.rows.resize(rows.size());
    for (MetricColumn<Row> const& metric : metrics) {
        table.columns.push_back(metric.column);
        for (std::size_t i = 0; i < rows.size(); ++i)
            table.rows[i].cells.push_back(metric.cell(rows[i]));
    }
    return table;
}

// At most 80 columns wide, with marks that need no colour. Columns that do not fit continue in
// another block. Ends with a blank line. Empty if the table has no rows.
std::string table_text(Table const& table);
std::string table_markdown(Table const& table);
// Keys and plain numbers: times in us, and shares as fractions.
std::string table_csv(Table const& table);
// The report format (tools/cli/report/README.md): names, units and scaled values.
nlohmann::ordered_json table_json(Table const& table);
// One row with the keys and values of the CSV output. Empty cells are omitted.
nlohmann::ordered_json table_row_json(Table const& table, TableRow const& row);

}  // namespace odradek::cli
