// Groups the failures of many runs by their cause.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

struct CauseCount {
    std::optional<kafka::explain::Cause> cause;  // Without one, failures are grouped by name.
    bool accepted{false};  // The scenario allows this cause, so it does not fail a run.
    std::vector<std::string> failures;  // The names of the failed checks.
    std::uint64_t runs{0};
    std::uint64_t first_seed{0};

    std::string const& name() const { return cause ? cause->name : failures.front(); }
};

// In the order of their first runs. A run counts once for each of its causes, and a guided search
// counts as all of its runs. Violations that the scenario expects by name are left out.
std::vector<CauseCount> count_causes(std::vector<RunRecord const*> const& runs);
void add_cause_counts(std::vector<CauseCount>& totals, std::vector<CauseCount> const& more);
RunRecord const& first_run_of(CauseCount const& count, std::vector<RunRecord const*> const& runs);

// "accepted in 3 runs: known Kafka bug ...", for each accepted cause.
std::vector<std::string> accepted_cause_lines(std::vector<RunRecord const*> const& runs);

nlohmann::ordered_json cause_counts_json(std::vector<CauseCount> const& counts);
std::vector<CauseCount> read_cause_counts(nlohmann::ordered_json const& json);

}  // namespace odradek::cli
