// A temporary, read-only view of a cluster's current state. It holds only references.
#pragma once

#include <string>
#include <vector>

#include "model/base/process/names.h"
#include "model/cluster/controllers.h"
#include "model/cluster/engine.h"
#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Log;
class Partition;
class ProcessStates;

struct Situation {
    Scenario const& scenario;
    Engine const& engine;
    Roster const& roster;
    Names const& names;
    MetadataImage const& last_image;          // See LastMetadata. Read it through image().
    ProcessStates const* processes{nullptr};  // Null: no broker is absent.

    sim::Instant now() const;
    Controllers controllers() const { return {engine, roster, last_image}; }
    MetadataImage const& image() const { return controllers().image(); }
    // A broker's replica; null when there is no such broker, or it has none.
    Partition const* replica(BrokerId broker, TopicPartition id) const;
    Log const* log(BrokerId broker, TopicPartition id) const;  // That replica's log, or null.
    // A broker that is spare or has been removed.
    bool is_absent(NodeId node) const;
    std::vector<NodeId> present(std::vector<NodeId> nodes) const;
    std::vector<NodeId> present_brokers() const { return present(roster.brokers()); }
    std::size_t node_count() const;
    std::string const& name(NodeId node) const;
    Workload const& workload(Roster::Client const& client) const
    {
        return scenario.workloads[client.workload];
    }
    ExternalWorkload const* program(Roster::Client const& client) const;  // Null for other clients.
};

}  // namespace odradek::kafka
