// Applies the entries of `expect.allow` that name a cause. Causes are found after a run, so
// Cluster::run() ignores these entries and reports the violations as unexpected.
#pragma once

#include <string>
#include <vector>

#include "model/causes/attribution.h"
#include "model/cluster/result.h"

namespace odradek::kafka::explain {

// True if the run has a failure whose cause must be reported or counted.
bool needs_causes(Expect const& expect, RunResult const& result);

// Finds the causes of the result's violations, and of the failed `expect.final` checks that follow
// from them. Accepts a failure only if all of its causes are known and allowed, and updates the
// verdict. Call it once for a result.
void find_and_accept_causes(FailedRun const& run, RunResult& result,
                            std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
