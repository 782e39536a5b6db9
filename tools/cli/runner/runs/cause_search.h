// Finds the causes of violations by repeating the run. A violation does not fail the run if its
// cause is "accepted", that is, listed in `expect.allow`.
#pragma once

#include "model/causes/attribution.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

using Attributions = std::vector<kafka::explain::Attribution>;

// Finds the causes of the findings if the run has an unexpected violation, and accepts the causes
// that the scenario allows. If a rerun fails, the verdict stands without causes. The search ends
// early after Ctrl-C, or when `must_stop` returns true.
void accept_causes(RunRecord& record, kafka::explain::FailedRun const& run,
                   std::function<bool()> const& must_stop = {});
// Calls accept_causes(), and then looks for a setting behind each failure that still has no cause.
// That second search changes no verdict.
void name_causes(RunRecord& record, kafka::explain::FailedRun const& run,
                 std::function<bool()> const& must_stop = {});

// The causes of the violations of these invariants, expected or not. Accepts nothing.
Attributions causes_of(kafka::explain::FailedRun const& run,
                       std::vector<std::string> const& invariants);

}  // namespace odradek::cli
