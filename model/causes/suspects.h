// The known bugs and pitfalls that a scenario has and that a rerun can fix.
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
    // False if the scenario has chosen it: a pitfall, or a released fix that it switches off.
    bool needs_hit{false};

    // `failure` is an invariant, a final state, a notice or a metric.
    bool can_cause(std::string_view failure) const;
};

std::vector<Suspect> suspects_of(Scenario const& scenario);

}  // namespace odradek::kafka::explain
