// The machines of servers, kept as their processes are while a run goes on: a configuration that is
// changed acts at once, and what a broker knows of partitions and producers takes room in its heap.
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
    // A server has handled something. Answers with the connections that it closes, because it is
    // told to have fewer threads or connections.
    std::vector<sim::RequestId> look(Engine& engine, NodeId node, Scenario const& scenario,
                                     Roster const& roster);
    // For the first time since the server was started, something has found no room in its heap.
    bool ran_out_of_memory(Engine const& engine, NodeId node);

private:
    struct Server {
        sim::Ref<BrokerConfig> told;
        sim::Instant weighed;
        std::uint32_t life{0};  // In which it ran out of memory.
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
