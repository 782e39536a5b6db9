// What happened in a variant, in numbers: over all its seeds, where there are many.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

// Laws whose premise never came up in any of the runs: they hold, and it means nothing.
std::vector<std::string> untested_laws(std::vector<RunRecord const*> const& runs);

// Expectations that had nothing to check in any of the runs. `runs` must not be empty.
std::vector<std::string> untested_states(std::vector<RunRecord const*> const& runs);

// The result of --check-reckoning as an indented line; empty unless every run passed that check.
std::string outcome_digest_text(std::vector<RunRecord const*> const& runs);

std::string numbers_text(std::vector<RunRecord const*> const& runs, Variant const& variant,
                         bool verbose);

}  // namespace odradek::cli
