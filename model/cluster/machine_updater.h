// Keeps each server's machine model in step with its process: applies dynamic configuration changes
// immediately, and charges partition and producer state to the broker's heap.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/cluster/engine.h"
#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"
#include "sim/containers/ref.h"
#include "sim/network/connection.h"
#include "sim/time.h"

namespace odradek::kafka {

class MachineUpdater {
public:
    // Call after a server has handled an event. Returns the connections to close because its thread
    // count or connection limit was lowered.
    std::vector<sim::RequestId> update(Engine& engine, NodeId node, Scenario const& scenario,
                                       Roster const& roster);
    // Returns true once per incarnation, after the first failed heap allocation.
    bool ran_out_of_memory(Engine const& engine, NodeId node);

private:
    struct Server {
        sim::Ref<BrokerConfig> applied_config;
        sim::Instant heap_estimated_at;
        std::uint32_t out_of_memory_incarnation{0};  // The last incarnation that ran out of memory.
        std::int64_t out_of_memory{0};
        // A dedicated controller's last seen cluster defaults, and its effective configuration.
        std::optional<ConfigMap> defaults;
        ConfigMap effective;
    };
    std::vector<sim::RequestId> reconfigure_controller(Engine& engine, NodeId node,
                                                       Scenario const& scenario,
                                                       Roster const& roster);

    std::vector<Server> servers_;  // By node.
};

}  // namespace odradek::kafka
