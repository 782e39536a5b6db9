// The result as text: a line for each variant, then what does not hold and why, then what happened
// in numbers. Says nothing that depends on the machine.
#pragma once

#include <string>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// The first line (scenario, cluster and seeds) and the last line (PASS or FAIL, with totals).
std::string result_header(Report const& report, Paint const& paint);
std::string result_footer(Report const& report, Paint const& paint);

// A run that is alone in its report is not "ok" if it missed a step or condition.
std::string run_word(Report const& report, RunRecord const& run, Paint const& paint);

// The parts of the last line: "PASS", and "0 violated  360 s virtual, ...".
std::string painted_verdict(ExitCode code, Paint const& paint);
std::string totals_text(std::vector<RunRecord const*> const& runs, std::size_t unused_invariants,
                        std::size_t invariants);

// `verbose`: every seed, and every line of Kafka's performance summary.
std::string report_text(Report const& report, bool verbose, Paint const& paint);

}  // namespace odradek::cli
