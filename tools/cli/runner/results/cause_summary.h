// The failures and notices in a summary of many seeds: one entry per cause and kind of notice.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "tools/cli/output/screen.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/failure_kinds.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// The unexpected failures of a run, with the most harmful first.
std::vector<FailureKind> failures_by_harm(RunRecord const& run);

// Adds the failure of `only`, which comes from only_of(), and then the lines of `footer`. Only the
// first entry of a section describes its failure and cause in sentences.
void add_failure_entry(ScreenSection& section, RunRecord const& only, std::string const& cause,
                       std::string const& title, std::string const& footer, Paint const& paint);

ScreenSection sweep_failure_section(std::span<Report const> reports, Paint const& paint);
// A line with `lead` and the `run` command for real Kafka. Empty if that cannot run the scenario.
std::string real_kafka_line(std::string_view lead, std::string const& run_command,
                            kafka::Scenario const& scenario);
ScreenSection sweep_notice_section(std::span<Report const> reports, bool counts_searches = false);

// A summary prints such a notice even if the screen is full.
bool is_essential_notice(std::string_view name);

}  // namespace odradek::cli
