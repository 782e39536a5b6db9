// The table of variants for `odradek test`. It has the flows' totals instead of a sweep's columns,
// which do not observe the processing in programs.
#pragma once

#include <vector>

#include "tools/cli/runner/results/variants_table.h"

namespace odradek::cli {

Table test_table(std::vector<VariantRuns> const& variants);

}  // namespace odradek::cli
