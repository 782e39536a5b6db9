// The random choice of a move's targets, with a preference for the participants in an event.
#pragma once

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::guided {

using Nodes = std::vector<NodeId>;

// An empty result means that there is no such target.
struct Targets {
    Situation const& cluster;
    Focus const& focus;
    Random& random;

    Nodes one_of(Nodes const& nodes) const;
    Nodes broker() const;  // Never empty.
    Nodes server() const;
    Nodes servers() const;      // Usually one.
    Nodes client() const;       // A running one.
    Nodes clients() const;      // Usually one, or else its whole workload.
    Nodes coordinator() const;  // The leader of a partition of an internal topic.
    Nodes process() const;
    Sides link() const;              // Senders and recipients.
    Sides replication_link() const;  // Between replicas of one partition.
    std::optional<TopicPartition> partition() const;
    Nodes replicas_of(std::optional<TopicPartition> id) const;
    Nodes leader_of(std::optional<TopicPartition> id) const;  // Any broker if there is none.
};

Nodes without(Nodes nodes, Nodes const& removed);

}  // namespace odradek::kafka::guided
