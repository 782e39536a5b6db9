// Applies `drop-request` and `drop-response` to simulated clients, as the gateway does for external
// ones. A message is dropped when it reaches its receiver.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/faults/fault_periods.h"
#include "model/cluster/faults/request_faults.h"
#include "model/cluster/situation.h"
#include "sim/network/connection.h"

namespace odradek::kafka {

class ClientMessageFilter {
public:
    // If false, no message can be dropped, and the engine can step by itself.
    bool is_needed(RequestFaults const& faults) const
    {
        return is_active_ || revision_ != faults.revision();
    }
    // Handles the engine's next event.
    void step(Engine& engine, RequestFaults& faults, Situation const& cluster);
    // When each workload has lost messages, by its name.
    std::map<std::string, FaultPeriods> const& losses() const { return losses_; }

private:
    struct Delivery;

    void select_clients(Engine& engine, RequestFaults const& faults, Situation const& cluster);

    // A connection that has lost a message loses all later ones in the same direction.
    std::vector<std::pair<NodeId, sim::RequestId>> deaf_servers_;
    std::set<std::pair<NodeId, sim::Peer>> deaf_clients_;
    std::map<std::string, FaultPeriods> losses_;
    std::uint64_t revision_{0};
    bool is_active_{false};
};

}  // namespace odradek::kafka
