// Where the replicas of a topic go in a cluster with ZooKeeper: round robin over the brokers from a
// drawn start, the followers shifted further with each round; with racks, each replica in a rack of
// its own as far as there are racks. Source: org.apache.kafka.admin.AdminUtils.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/kafka/controller/placement.h"

namespace odradek::kafka {

struct BrokerMetadata {
    BrokerId id;
    std::string rack;  // Empty: none.
};

// Partitions that are added: where the first of the topic begins, and how many there are.
struct AssignedBefore {
    std::int32_t start{-1};
    std::int32_t partitions{-1};
};

// Brokers ascending by id; at least `replication_factor` of them, which is at least 1.
std::vector<std::vector<BrokerId>>
assign_replicas_to_brokers(std::vector<BrokerMetadata> const& brokers, std::int32_t partitions,
                           std::int32_t replication_factor, Draw const& draw,
                           AssignedBefore before = {});

}  // namespace odradek::kafka
