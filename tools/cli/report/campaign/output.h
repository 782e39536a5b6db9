// Where a sweep's result goes: stdout, the files of --report, GitHub.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/campaign/arguments.h"
#include "tools/cli/runner/campaign/result.h"
#include "tools/cli/runner/options/options.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::cli {

// UserError (64) if --format, --report, --color or --exit-code-style says what is not there: before
// anything is run.
// Of a result that is over many runs.
void add_result(Options& options, SweepArguments& a);

std::vector<ReportFile> read_output_options(SweepArguments const& arguments);
bool reports_show_runs(SweepArguments const& arguments);

void put_out(CampaignResult const& result, SweepArguments const& arguments);

sim::Ratio read_max_inconclusive(SweepArguments const& arguments);

}  // namespace odradek::cli
