// The HTML report and the traces of `odradek test`, made from recordings. No program is started.
#pragma once

#include <vector>

#include "tools/cli/report/reports_of_runs.h"

namespace odradek::cli {

// Lists all runs, but shows details only for runs with a folder.
void write_test_reports(std::vector<ReportFile> const& files, report::ReportData data,
                        std::vector<report::Candidate> const& all_candidates);

}  // namespace odradek::cli
