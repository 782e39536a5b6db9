// Names the causes of a run's violations. A cause needs one of two kinds of evidence:
// - The run contains an incident: a pattern that is known to break the invariant (incidents.h).
// - The faulty branch of a known bug ran (hit_log.h), and the violation disappears when the same
//   seed is rerun with the fix (suspects.h).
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

// The inputs for repeating a run.
struct FailedRun {
    std::shared_ptr<Scenario const> scenario;
    std::uint64_t seed{0};
    std::optional<sim::Instant> until{};  // The time at which to stop it early.
    // Its violations and incidents, if they were collected while it ran.
    std::shared_ptr<Detection const> detection{};
};

// "orders-0", or empty if the violation concerns no topic.
std::string partition_name(check::Violation const& violation, Names const& names);

// False for a run with real clients whose requests were not recorded.
bool is_repeatable(Scenario const& scenario);

// Finds the causes of the failed checks that `invariants` names. These can include `expect.final`
// checks, which can fail because of an incident in a consumer group. Costs one replay unless
// `run.detection` is set, and one rerun for each fix that is tried. A cause is listed once for
// each of its origins, until Attribution::set_causes() merges them.
std::vector<Attribution> attribute_violations(FailedRun const& run,
                                              std::vector<std::string> const& invariants,
                                              std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
