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
    std::string invariants;  // Those that it is known to break, for lists_name().
    std::function<void(Scenario&)> fix;
    std::string fix_text;  // "--set /protocol/pre-vote=on"
    bool injected{false};  // The Kafka version has the fix, and the scenario switches it off.
};

std::vector<Suspect> suspects_of(Scenario const& scenario);

}  // namespace odradek::kafka::explain
