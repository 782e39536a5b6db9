// In how many runs what went wrong, by name: a thousand runs that fail have a few reasons.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

struct FailureKind {
    std::string name;  // Of a law, an anomaly, an end state, a bound; "internal error".
    std::size_t runs{0};
    RunRecord const* first{nullptr};
    bool expected{true};  // In every run: allowed or required.
    std::optional<std::string> cause{};  // Only failures with this cause; empty: an unknown one.
};

// In the order in which they came up.
std::vector<FailureKind> failure_kinds(std::vector<RunRecord const*> const& runs);
// The unexpected failures of a run, once for each name and cause that is not accepted.
std::vector<FailureKind> failure_kinds_by_cause(RunRecord const& run);

// The first run of it with nothing else in it, to be explained.
RunRecord only_of(FailureKind const& kind);

}  // namespace odradek::cli
