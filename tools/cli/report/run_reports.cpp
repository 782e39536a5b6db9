// The files of `odradek run --report`.
#include "tools/cli/report/reports_of_runs.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/runs/arguments.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

void write_run_reports(std::vector<ReportFile> const& files, Report const& report,
                       RunArguments const& arguments, std::optional<sim::Instant> until)
{
    report::write_reports_of(files,
                             {.kind = "run",
                              .title = report.sweep->variants.front().scenario->name,
                              .command = report.repeat(),
                              .text = report_text(report, arguments.verbose, Paint{})},
                             report::candidates_in(report, until));
}

}  // namespace odradek::cli
