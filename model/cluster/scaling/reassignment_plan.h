// Generates the reassignment for brokers that join or leave. Unlike kafka-reassign-partitions
// --generate, which places every replica anew, it moves only the replicas that have to move.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka {

struct PlannedPartition {
    TopicPartition id;
    std::string topic;
    std::vector<BrokerId> from;
    std::vector<BrokerId> to;

    std::string name() const { return topic + "-" + std::to_string(id.partition); }
};

using BrokerRacks = std::map<BrokerId, std::string>;  // The brokers that can take replicas.

// Both functions change `to`. `partitions` has all partitions of the cluster, grouped by topic.

// Evens out each topic's replicas, and then the totals. No partition ends up in fewer racks.
void plan_scale_out(std::vector<PlannedPartition>& partitions, BrokerRacks const& brokers,
                    std::set<BrokerId> const& joining);
// Prefers a rack that the partition does not use, and then the broker with the fewest replicas.
// A replica stays if every other broker already has one. `brokers` excludes `leaving`.
void plan_removal(std::vector<PlannedPartition>& partitions, BrokerRacks const& brokers,
                  std::set<BrokerId> const& leaving);

}  // namespace odradek::kafka
