#include "tools/cli/report/campaign/output.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/github.h"
#include "tools/cli/report/campaign/search_output.h"
#include "tools/cli/report/campaign/test_report.h"
#include "tools/cli/report/reports_of_runs.h"
#include "tools/cli/runner/runs/determinism.h"

namespace odradek::cli {

void check_sweep_format(std::string_view option, std::string_view format)
{
    choose(option, format, {"text", "json", "csv", "variants", "junit", "tap", "markdown"});
}

std::string campaign_in_format(CampaignResult const& result, std::string_view format, bool verbose,
                               Paint const& paint)
{
    return format == "json"       ? campaign_json(result)
           : format == "csv"      ? campaign_csv(result)
           : format == "variants" ? table_csv(campaign_table(result))
           : format == "junit"    ? campaign_junit(result)
           : format == "tap"      ? campaign_tap(result)
           : format == "markdown" ? campaign_markdown(result)
                                  : campaign_text(result, verbose, paint);
}

void add_result(Options& options, SweepArguments& a)
{
    options.value("--format", a.format, "text|json|csv|variants|junit|tap|markdown",
                  "Set the output format (default: text). `csv` has one row per run, and "
                  "`variants` has one row per variant.");
    options.value(
        "--report", a.reports, "FORMAT=FILE",
        "Also write the result to a file, as in --report junit=sweep.xml. html=sweep.html writes a "
        "web page that lists failed runs first. May be repeated.");
    options.quiet(a);
    options.flag("-v,--verbose", a.verbose, "Print every failure and all metrics.");
    options.color(a);
    options.value("--max-inconclusive", a.max_inconclusive, "SHARE",
                  "Pass if at most this fraction of each variant's runs, such as 1%, is "
                  "inconclusive and no run fails (default: none).");
    options.exit_code_style(a);
}

sim::Ratio read_max_inconclusive(SweepArguments const& arguments)
{
    std::string const& text = arguments.max_inconclusive;
    if (text.empty() || text == "0" || text == "0%")
        return {0, 1};
    if (!is_share(text))
        throw usage_error(fmt::format("--max-inconclusive: \"{}\" is not a valid fraction", text),
                          "use a value such as 1% or 0.01");
    return read_share("--max-inconclusive", text);
}

std::vector<ReportFile> read_output_options(SweepArguments const& arguments)
{
    check_sweep_format("--format", arguments.format);
    choose("--color", arguments.color, {"auto", "always", "never"});
    read_max_inconclusive(arguments);
    read_exit_code_style(arguments.exit_code_style);
    return read_reports(arguments.reports, arguments.quiet,
                        {"text", "json", "csv", "junit", "tap", "markdown"});
}

bool reports_show_runs(SweepArguments const& arguments)
{
    std::vector<ReportFile> const files = read_output_options(arguments);
    return std::any_of(files.begin(), files.end(),
                       [](ReportFile const& file) { return file.shows_runs(); });
}

// Over all files, in the order of runs. What workers tell of a run is only a part of it.
static void write_reports_with_runs(std::vector<ReportFile> const& files,
                                    CampaignResult const& result)
{
    std::vector<Sweep> const& sweeps = result.campaign->sweeps();
    std::string const title = sweeps.size() == 1 ? sweeps.front().variants.front().scenario->name
                                                 : fmt::format("{} scenarios", sweeps.size());
    if (result.campaign->is_on_real_kafka())
        throw usage_error("a report that shows runs needs simulated runs",
                          "use --report junit=FILE");
    if (result.campaign->is_guided()) {
        write_search_reports(files, title, result);
        return;
    }
    std::vector<report::Candidate> all;
    for (Report const& of_file : result.reports)
        for (report::Candidate& candidate : report::candidates_in(of_file)) {
            if (result.reports.size() > 1)
                candidate.group = candidate.scenario->name +
                                  (candidate.group.empty() ? "" : ", " + candidate.group);
            candidate.is_whole = false;
            all.push_back(std::move(candidate));
        }
    auto const write =
        result.campaign->has_programs() ? write_test_reports : report::write_reports_of;
    write(files,
          {.kind = "sweep",
           .title = title,
           .command = result.repeat(),
           .text = campaign_text(result, /*verbose*/ false, Paint{})},
          all);
}

void put_out(CampaignResult const& result, SweepArguments const& arguments)
{
    fmt::print("{}", campaign_in_format(result, arguments.format, arguments.verbose,
                                        Paint{shows_color(arguments.color, stdout)}));
    std::fflush(stdout);
    tell_github(result);
    std::vector<ReportFile> with_runs;
    for (ReportFile const& file : read_output_options(arguments))
        if (file.shows_runs())
            with_runs.push_back(file);
        else
            write_output(file.path,
                         campaign_in_format(result, file.format, arguments.verbose, Paint{}));
    if (!with_runs.empty())
        write_reports_with_runs(with_runs, result);
}

}  // namespace odradek::cli
