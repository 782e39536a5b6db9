// What a scenario expects of its runs, and whether one has kept it: the verdict.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/outcome/final_states.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/watches.h"

namespace odradek::kafka {

// `seen`: how often each `sometimes` was; `metrics`: what came of each bound. `result` has
// everything else, and gets the verdict.
void judge_expectations(Scenario const& scenario, Names const& names,
                        std::vector<std::uint64_t> const& seen,
                        std::vector<ExpectationResult> metrics, check::ClusterEnd const& end,
                        FinalState const& cluster, check::Judges& checkers, RunResult& result);

// The same of a simulated cluster. `watches` have counted each `sometimes`.
void judge_expectations(Watches const& watches, std::vector<ExpectationResult> metrics,
                        check::ClusterEnd const& end, Situation const& cluster,
                        check::Judges& checkers, RunResult& result);

// Derives the verdict from the violations, expectations and notices. It can be called repeatedly.
void decide_verdict(RunResult& result);

// Is there a workload of consumers in a group?
bool has_group(Scenario const& scenario);
// What members of a group read by that workload; null: they are in none.
std::vector<std::string> const* topics_of_group(Workload const& workload);

}  // namespace odradek::kafka
