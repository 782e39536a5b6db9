// Names the causes of a run's violations. A cause needs evidence: an incident in the run's facts
// (incidents.h), or a hit of a bug (hit_log.h) whose fix removes the violation in a rerun of the
// same seed (suspects.h). A violation without evidence gets no cause.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "model/causes/cause.h"
#include "model/check/history.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

struct Detection;

struct FailedRun {
    std::shared_ptr<Scenario const> scenario;
    std::uint64_t seed{0};
    std::optional<sim::Instant> until{};
    std::shared_ptr<Detection const> detection{};  // If an IncidentWatch has observed the run.
};

// "orders-0", or empty if the violation concerns no topic.
std::string partition_name(check::Violation const& violation, Names const& names);

// False for a served run without its recorded inputs.
bool is_repeatable(Scenario const& scenario);

// `invariants` can include final states, which an incident of a group can prevent.
// Costs one replay unless the run has a detection, and one rerun for each suspect that is tried.
std::vector<Attribution> attribute_violations(FailedRun const& run,
                                              std::vector<std::string> const& invariants,
                                              std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
