// What of many runs a report shows: a row for each, and a few of them in full.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "sim/time.h"
#include "tools/cli/report/recording.h"
#include "tools/cli/report/report_data.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::report {

// One of many.
struct Candidate {
    std::shared_ptr<kafka::Scenario const> scenario;  // Null: it cannot be replayed.
    std::string group;  // What it has in common with others: its file and variant.
    cli::RunRecord const* record{nullptr};
    std::optional<sim::Instant> until{};  // It was told to stop there.
    bool is_whole{true};                  // The record has all that a run comes to.
};

std::vector<Candidate> candidates_in(cli::Report const& report,
                                     std::optional<sim::Instant> until = {});

// Which are shown in full: their places, those that matter most first. Those that failed, then one
// of each group.
std::vector<std::size_t> runs_to_show(std::vector<Candidate> const& all, std::size_t most);

// Puts the tables and the summary of all into `data`, and says which are to be there in full.
std::vector<RunToRecord> describe_runs(ReportData& data, std::vector<Candidate> const& all);

// Repeats those for it, and writes the reports. `data`: what it is about.
void write_reports_of(std::vector<cli::ReportFile> const& files, ReportData data,
                      std::vector<Candidate> const& all);

}  // namespace odradek::report
