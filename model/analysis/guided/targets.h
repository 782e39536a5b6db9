// Randomly chooses where the search injects a fault or operator action. Prefers the nodes and the
// partition of the triggering event (`focus`).
#pragma once

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::guided {

using Nodes = std::vector<NodeId>;

// Each function draws a target. An empty result means that there is no such target.
struct Targets {
    Situation const& cluster;
    Focus const& focus;
    Random& random;

    Nodes one_of(Nodes const& nodes) const;
    Nodes broker() const;            // Never empty.
    Nodes server() const;            // A broker, controller or ZooKeeper node.
    Nodes servers() const;           // Usually one server, or else a group such as all brokers.
    Nodes client() const;            // A running client.
    Nodes clients() const;           // Usually one client, or else all clients of its workload.
    Nodes coordinator() const;       // The leader of a partition of an internal topic.
    Nodes process() const;           // A server or a client.
    Sides link() const;              // Senders and recipients.
    Sides replication_link() const;  // Between replicas of one partition.
    std::optional<TopicPartition> partition() const;
    Nodes replicas_of(std::optional<TopicPartition> id) const;
    Nodes leader_of(std::optional<TopicPartition> id) const;  // Any broker if there is none.
};

Nodes without(Nodes nodes, Nodes const& removed);

}  // namespace odradek::kafka::guided
