// Explains a run of `odradek serve`, for commands other than `explain`.
#pragma once

#include "tools/cli/report/explanation/report.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Explains the most relevant violation, if there is one. `verdict` has a single run, whose scenario
// has the recording.
ExplainReport explain_served_verdict(Report const& verdict);

}  // namespace odradek::cli
