// Limits concurrent random faults. A fault that would exceed the budget is skipped.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "model/cluster/faults/faults.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

// The session timeout of a broker, with KRaft or ZooKeeper.
sim::Duration broker_session_timeout_of(Scenario const& scenario);

// The state on which the budget depends. By default it is that of the simulated cluster; a real
// cluster takes only the scenario and the roster from `layout`.
class ServerHealth {
public:
    // NOLINTNEXTLINE(google-explicit-constructor): a simulated cluster is its own description.
    ServerHealth(Situation const& cluster) : layout(cluster) {}
    virtual ~ServerHealth() = default;

    virtual sim::Instant now() const { return layout.now(); }
    virtual MetadataImage const& image() const { return layout.image(); }
    virtual bool is_running(NodeId server) const;
    virtual bool has_lost_disk(NodeId broker) const;
    virtual bool is_registered(NodeId broker) const;  // In its current incarnation.
    virtual bool acts_as_controller(NodeId server) const;

    Situation layout;
};

// Whether budget.avoidTimelineDataLoss rules out a fault that lasts from now until `end`.
bool overlaps_timeline_data_loss(Impact const& impact, sim::Instant end,
                                 ServerHealth const& health);

// The field of the budget that rules out the fault even in a healthy cluster; empty if none does.
std::string_view forbidding_limit(Verb verb, Impact const& impact, Situation const& cluster);

class ChaosBudget {
public:
    explicit ChaosBudget(std::size_t processes)
        : has_lost_power_(processes), last_fault_end_(processes)
    {
    }

    // -- Records past faults, both random and scripted.
    void lost_power(NodeId node) { has_lost_power_[node.value] = true; }
    void ended(Impact const& impact, sim::Instant now, Roster const& roster);

    // Whether a new fault fits the budget together with the active ones.
    bool allows(Verb verb, Impact const& impact, std::vector<ActiveFault> const& active,
                ServerHealth const& health) const;

private:
    bool keeps_in_sync(Verb verb, Impact const& impact, std::vector<ActiveFault> const& active,
                       ServerHealth const& health) const;

    std::vector<bool> has_lost_power_;                         // By node, at any time in the run.
    std::vector<std::optional<sim::Instant>> last_fault_end_;  // By node; set only for brokers.
    std::optional<sim::Instant> last_controller_fault_end_;    // On any quorum node.
};

}  // namespace odradek::kafka
