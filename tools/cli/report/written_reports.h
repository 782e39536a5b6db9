// Records the runs that a report shows, and writes it in every form that was asked for.
#pragma once

#include <atomic>
#include <functional>
#include <vector>

#include "tools/cli/report/recording.h"
#include "tools/cli/report/report_data.h"
#include "tools/cli/runner/options/report_files.h"

namespace odradek::report {

// Into `data`, several at a time; `tick` is called now and then. What is not over when
// `interrupted` is set is not whole.
void record_runs(ReportData& data, std::vector<RunToRecord> runs, std::function<void()> const& tick,
                 std::atomic<bool> const& interrupted);

// The HTML report of one run; `command` repeats the run.
std::string run_page(RunToRecord const& run, std::string command,
                     std::atomic<bool> const& interrupted);

// `data` has all but the runs. Nothing happens when no file is wanted. UserError (74) for a file
// that cannot be written, (130) if somebody interrupts.
void write_reports(std::vector<cli::ReportFile> const& files, ReportData data,
                   std::vector<RunToRecord> runs);

}  // namespace odradek::report
