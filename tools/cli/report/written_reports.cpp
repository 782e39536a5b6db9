#include "tools/cli/report/written_reports.h"

#include <string_view>
#include <utility>

#include "tools/cli/host/jobs.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/phase_progress.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/page.h"
#include "tools/cli/report/traces.h"

namespace odradek::report {

namespace {

// The total for all runs, so that a report with several runs opens equally fast.
constexpr std::size_t total_log_samples = 20'000;

std::string in_format(std::string_view format, ReportData const& data)
{
    if (format == "perfetto")
        return data.runs.empty() ? std::string{} : perfetto_trace(data.runs.front());
    return format == "shiviz" ? shiviz_log(data.runs) : report_page(data);
}

}  // namespace

void record_runs(ReportData& data, std::vector<RunToRecord> runs, std::function<void()> const& tick,
                 std::atomic<bool> const& interrupted)
{
    data.runs.resize(runs.size());
    cli::in_order(
        runs.size(), cli::read_jobs(""),
        [&](std::size_t i) {
            runs[i].max_log_samples = total_log_samples / runs.size();
            data.runs[i] = record_run(runs[i], interrupted);
        },
        [](std::size_t) {}, tick, interrupted);
}

std::string run_page(RunToRecord const& run, std::string command,
                     std::atomic<bool> const& interrupted)
{
    ReportData data{
        .kind = "run", .title = run.scenario->name, .command = std::move(command), .text = {}};
    data.runs.push_back(record_run(run, interrupted));
    for (std::string const& sentence : data.runs.front().summary)
        data.text += sentence + "\n";
    return report_page(data);
}

void write_reports(std::vector<cli::ReportFile> const& files, ReportData data,
                   std::vector<RunToRecord> runs)
{
    if (files.empty())
        return;
    cli::PhaseProgress const progress(files.front().shows_progress, "recording for the report");
    record_runs(data, std::move(runs), [] {}, cli::interrupted_flag());
    if (cli::interrupted_flag())
        throw cli::UserError{cli::ExitCode::interrupted, files.front().path,
                             "not written, because the run was interrupted"};
    for (cli::ReportFile const& file : files)
        cli::write_output(file.path, in_format(file.format, data));
}

}  // namespace odradek::report
