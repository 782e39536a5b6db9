// The failures and notices in a sweep's summary: one entry for each cause and kind of notice.
#pragma once

#include <cstddef>
#include <string>

#include "tools/cli/output/screen.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/campaign/result.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/failure_kinds.h"

namespace odradek::cli {

// The unexpected failures of a run, with the most harmful first.
std::vector<FailureKind> failures_by_harm(RunRecord const& run);

// Adds the failure of `only`, which comes from only_of(), and then the lines of `footer`. Only the
// first entry of a section describes its failure and cause in sentences.
void add_failure_entry(ScreenSection& section, RunRecord const& only, std::string const& cause,
                       std::string const& title, std::string const& footer, Paint const& paint);

ScreenSection sweep_failure_section(CampaignResult const& result, Paint const& paint);
ScreenSection sweep_notice_section(CampaignResult const& result);

// The command that repeats the first run with that cause.
std::string cause_command(CampaignResult const& result, std::size_t part, CauseCount const& count);
// One line with the failures of a run and their causes.
std::string failed_run_headline(RunRecord const& run);

}  // namespace odradek::cli
