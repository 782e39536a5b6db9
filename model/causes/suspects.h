// Lists a scenario's suspects: the known bugs and configuration pitfalls that it has, each with a
// fix that a rerun can apply.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "model/causes/cause.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

struct Suspect {
    Cause cause;
    std::function<void(Scenario&)> fix;
    std::string fix_text;  // "--set /protocol/pre-vote=on"
    // The bug counts only if its faulty branch took effect (see hit_log.h). False for a pitfall,
    // and for a released fix that the scenario switches off.
    bool needs_hit{false};

    // `failure` names an invariant, an `expect.final` check, a notice or a metric.
    bool can_cause(std::string_view failure) const;
};

std::vector<Suspect> suspects_of(Scenario const& scenario);

}  // namespace odradek::kafka::explain
