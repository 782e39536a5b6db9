// Finds the processes that would block a write with acks=all at this moment, from the cluster's
// state alone. So it also covers partitions that receive no write during a fault.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "model/cluster/faults/link_faults.h"
#include "model/cluster/figures/outages/outage.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

struct RemoteReplica;

class WritePath {
public:
    WritePath(Situation const& cluster, LinkFaults const& links, sim::Instant now);

    // Null unless that broker runs and knows that it leads.
    Partition const* leading_replica(BrokerId leader, TopicPartition id) const;

    struct Obstacles {
        Suspects suspects;
        // The earliest time at which the leader stops waiting for a suspect, without any event.
        std::optional<sim::Instant> expiry{};
    };
    Obstacles obstacles(BrokerId leader, Partition const& replica);

private:
    Partition const* running_replica(BrokerId broker, TopicPartition id) const;
    bool connected(NodeId a, NodeId b) const;
    bool has_stalled_disk(NodeId node, Partition const& replica) const;
    bool replicates(BrokerId follower, BrokerId leader, TopicPartition id) const;
    std::optional<sim::Instant> awaited_until(RemoteReplica const& remote, NodeId leader) const;
    std::set<std::string_view> const& topics_cut_off_from(NodeId leader);

    Situation const& cluster_;
    sim::Instant now_;
    LinkFaults const& links_;
    std::map<NodeId, std::set<std::string_view>> cut_off_topics_;  // By leader; a cache.
};

}  // namespace odradek::kafka
