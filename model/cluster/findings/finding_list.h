// The verdict that follows from the findings of one run, and from those of a command's runs.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/cluster/findings/finding.h"
#include "model/cluster/result.h"

namespace odradek::kafka {

// Called once for a result, when the checkers have finished.
void add_violations(std::vector<check::Violation> const& violations, Names const& names,
                    RunResult& result);

// For `run`, `sweep` and the libraries. An inconclusive run has not failed.
bool fails_run(Finding const& finding);
bool is_inconclusive(Finding const& finding);

// Sorts the findings, and derives the verdict from them. It can be called repeatedly.
void decide_verdict(RunResult& result);

// Sets `inconclusive_because`, and decides the verdict.
void leave_unfinished(RunResult& result, std::string reason);

// Whether `run` has not reached the same step or `sometimes`, for whatever reason.
bool misses_too(Findings const& run, Finding const& missed);

// One doubt for each step, `sometimes` or chaos section that is not optional, and that took effect
// in none of a command's runs of one scenario. It has the place and the remedy. The verdict of a
// single run never depends on this, so reruns with fewer steps stay conclusive.
Findings never_reached(std::span<Findings const* const> runs);

}  // namespace odradek::kafka
