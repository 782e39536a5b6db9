// The processes that fired a step's `when` trigger, for the selectors `there` and `requester`.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/id.h"

namespace odradek::kafka {

struct TriggerSource {
    std::optional<sim::NodeId> there;        // The process on which the condition became true.
    std::optional<std::uint32_t> requester;  // An index into Cluster::clients().
};

}  // namespace odradek::kafka
