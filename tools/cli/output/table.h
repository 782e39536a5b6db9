// A table for a decision: rows to choose from, and columns to compare them by. Each column has one
// unit, chosen so that its values can be read, and the best and the worst of it are marked. The
// same table is printed for terminals, spreadsheets, comments and reports.
#pragma once

#include <cstddef>
#include <cstdint>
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
    enum class Is : std::uint8_t { text, count, time, bytes };  // A time is in ns.
    enum class Better : std::uint8_t { neither, less, more };

    std::string name;  // For people: "no leader".
    std::string key;   // For programs: "leaderless"; a time has its unit behind it.
    Is is{Is::count};
    Better better{Better::neither};
};

// Nothing, where there is nothing to say.
using TableCell = std::variant<std::monostate, std::string, std::int64_t>;

struct TableRow {
    std::vector<TableCell> cells;
    std::size_t group{0};              // Only rows of one group are compared.
    std::optional<std::size_t> run{};  // Of a report: the run that it is about.
};

struct Table {
    std::string title;  // What its values are, in words; may be empty.
    std::vector<TableColumn> columns;
    std::vector<TableRow> rows;
    bool compares_rows{true};  // Then text moves a column with equal values into a footnote.
};

// In lines of at most eighty columns, with marks that need no colour: what is too wide stands below
// in a second block. Ends with an empty line; without rows there is nothing.
std::string table_text(Table const& table);
std::string table_markdown(Table const& table);
// Keys and plain numbers, times in us.
std::string table_csv(Table const& table);
// As a report shows it (tools/manual/reference/results.md): names, units and values in them.
nlohmann::ordered_json table_json(Table const& table);
// Of one row, by key, as CSV has it: what is nothing is left out.
nlohmann::ordered_json table_row_json(Table const& table, TableRow const& row);

}  // namespace odradek::cli
