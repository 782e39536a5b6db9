// Names the causes of a run's violations. A cause needs evidence: an incident in the run's facts
// (incidents.h), or a rerun of the same seed in which the fix of a bug that is known to break the
// invariant removes the violation (suspects.h). A violation without evidence gets no cause.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "model/explain/cause.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

struct FailedRun {
    std::shared_ptr<Scenario const> scenario;
    std::uint64_t seed{0};
    std::optional<sim::Instant> until{};
};

// Costs one replay, and one rerun for each suspect that is tried.
std::vector<Attribution> attribute_violations(FailedRun const& run,
                                              std::vector<std::string> const& invariants,
                                              std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
