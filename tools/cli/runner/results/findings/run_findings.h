// The list of a run's findings (model/cluster/findings/), and the selections that commands share.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "model/causes/findings.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

inline constexpr char const* internal_error_name = "internal error";
inline constexpr char const* nondeterminism_name = "not deterministic";

// Those that are problems, with the causes that were found so far, and with the simulator's own
// failures.
kafka::Findings findings_of(RunRecord const& run);

// Those that `explain` and `shrink` can work on: the violations in their order, allowed or not, and
// then the unmet bounds and final states.
kafka::Findings explainable_findings(RunRecord const& run);

// Whether a run that passes has a measured finding that is not harmless.
bool has_harm(RunRecord const& run);

// The sentence of a measured finding, and the reason why it does not fail the run.
std::string finding_text(kafka::Finding const& finding);

// `wanted` is a number from 1 on, or a name. Without it, the first of `names` that occurs is
// chosen. Unless `is_limited_to_names`, the last choice is the finding with the most evidence.
std::optional<std::size_t> choose_finding(kafka::Findings const& all,
                                          std::vector<std::string> const& names,
                                          std::string const& wanted,
                                          bool is_limited_to_names = false);

}  // namespace odradek::cli
