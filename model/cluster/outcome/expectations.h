// Checks a run against the scenario's expectations, and decides the verdict.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/findings/finding_list.h"
#include "model/cluster/outcome/final_states.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/watches.h"

namespace odradek::kafka {

// `occurrences` counts the occurrences of each `sometimes` condition, and `metrics` has the result
// of each bound. `result` must be otherwise complete, and receives the verdict.
void check_run_expectations(Scenario const& scenario, Names const& names,
                            std::vector<std::uint64_t> const& occurrences, Findings metrics,
                            check::ClusterEnd const& end, FinalState const& cluster,
                            check::Judges& checkers, RunResult& result);

// The overload for a simulated cluster. `watches` has the `sometimes` counts.
void check_run_expectations(Watches const& watches, Findings metrics, check::ClusterEnd const& end,
                            Situation const& cluster, GroupFigures const& groups,
                            check::Judges& checkers, RunResult& result);

Finding sometimes_finding(Sometimes const& condition, bool is_reached, std::string detail);

// Whether any workload uses a consumer group.
bool has_group(Scenario const& scenario);
// The topics that the workload's group reads; null if it has no group.
std::vector<std::string> const* topics_of_group(Workload const& workload);

}  // namespace odradek::kafka
