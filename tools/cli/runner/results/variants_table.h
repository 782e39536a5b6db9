// What the variants of a sweep came to, side by side, for who has to choose one of them.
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
    std::size_t group{0};              // Variants of one scenario are compared.
    std::optional<std::size_t> run{};  // Of a report: the run that stands for it.
};

// Counts are of all runs of a variant together, times the longest of any.
Table variants_table(std::vector<VariantRuns> const& variants);
Table variants_table(Report const& report);

}  // namespace odradek::cli
