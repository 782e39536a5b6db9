// Lists a scenario's suspects: the known bugs and configuration pitfalls that it has, each with a
// fix that a rerun can apply.
#pragma once

#include <string>
#include <vector>

#include "model/causes/cause.h"
#include "model/causes/experiment.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

struct Suspect {
    Cause cause;
    Change fix;  // Its key describes it: "--set /protocol/pre-vote=on".
    // The bug counts only if its faulty branch took effect (see hit_log.h). False for a pitfall,
    // and for a released fix that the scenario switches off.
    bool needs_hit{false};
    // If set, the suspect is a disabled protection against this cause, and explains nothing else.
    std::string_view protects_from{};

    // `failure` names an invariant, an `expect.final` check, a notice or a metric.
    bool can_cause(std::string_view failure) const;
};

std::vector<Suspect> suspects_of(Scenario const& scenario);

}  // namespace odradek::kafka::explain
