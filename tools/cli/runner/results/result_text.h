// The result as text: a line for each variant, then what does not hold and why, then what happened
// in numbers. Says nothing that depends on the machine.
#pragma once

#include <string>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Without -v, causes are searched for in this many failed runs.
inline constexpr std::size_t failures_in_full = 5;

// The first line (scenario, cluster and seeds) and the last line (PASS or FAIL, with totals).
std::string result_header(Report const& report, Paint const& paint);
std::string result_footer(Report const& report, Paint const& paint);

// `verbose`: every seed, and every line of Kafka's performance summary.
std::string report_text(Report const& report, bool verbose, Paint const& paint);

// Finds the causes for the failed runs that report_text() prints in full without `verbose`.
void name_printed_causes(Report& report, std::optional<sim::Instant> until);

}  // namespace odradek::cli
