// The table of the default summary: one row per workload, or per variant if there are several.
#pragma once

#include <string>

#include "tools/cli/output/screen.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

ScreenSection summary_table(Report const& report);

// The workload with the longest latency, if the finding is a latency above its bound. Otherwise, or
// if that workload is not known, the result is empty.
std::string slowest_workload(Report const& report, RunRecord const& run,
                             kafka::Finding const& finding);

// Explains a lag that remains although nothing is left to read. Empty unless transactions are used,
// the lag is nonzero and steady at the end, and the group has processed every acknowledged record.
std::string final_lag_text(kafka::GroupResult const& group, kafka::RunResult const& result);

// Identifies the reasons for a group's rebalances in a summary.
inline std::string rebalance_key(std::string const& group) { return "rebalances of " + group; }

// The variant's name. A long name is shortened and prefixed with its index for --variant.
std::string short_variant_name(Variant const& variant);

}  // namespace odradek::cli
