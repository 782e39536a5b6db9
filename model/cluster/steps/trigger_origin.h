// Finds the processes that have made a condition true.
#pragma once

#include <optional>

#include "model/cluster/roster.h"
#include "model/cluster/steps/conditions.h"
#include "model/cluster/steps/trigger_source.h"

namespace odradek::kafka {

struct TriggerOrigin {
    Roster const& roster;
    std::optional<sim::NodeId> reporter;  // The process whose observations were passed last.

    TriggerSource of(ConditionState const& condition) const
    {
        std::optional<BrokerId> const broker = condition.location();
        return {broker ? roster.broker_node(*broker) : reporter, condition.requester()};
    }
};

}  // namespace odradek::kafka
