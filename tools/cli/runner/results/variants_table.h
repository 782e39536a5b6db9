// Builds a table that compares the counts and latencies of a sweep's variants (its configurations).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/output/table.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

struct VariantRuns {
    std::string name;
    std::vector<RunRecord const*> runs;
    std::size_t comparison_set{0};     // Only variants with the same value are compared.
    std::optional<std::size_t> run{};  // The index of the variant's example run in a report.
};

// Counts are totals over a variant's runs, and times are maxima.
Table variants_table(std::vector<VariantRuns> const& variants);
Table variants_table(Report const& report);

// Appends a column for each metric that a variant bounds, with the worst value of the variant's
// runs. The table has a row for each entry of `rows`.
void add_bound_columns(Table& table, std::vector<VariantRuns const*> const& rows);
bool is_bound_column(TableColumn const& column);

}  // namespace odradek::cli
