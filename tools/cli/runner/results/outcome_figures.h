// What came of two runs, side by side: only where they differ.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/output/table.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

struct FigurePair {
    std::string name;
    std::string left;
    std::string right;
};

// The verdict always comes first; then violations, what was expected in vain, and counts.
std::vector<FigurePair> compare_outcomes(RunRecord const& left, RunRecord const& right);

// A table with these titles over the two columns.
std::string figures_text(std::vector<FigurePair> const& figures, std::string const& left,
                         std::string const& right);
// The same for a report.
Table figures_table(std::vector<FigurePair> const& figures);

}  // namespace odradek::cli
