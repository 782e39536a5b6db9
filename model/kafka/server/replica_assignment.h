// Replica placement in ZooKeeper mode: round robin over the brokers from a random start, with the
// followers shifted further in each round. Replicas use distinct racks where possible. Source:
// org.apache.kafka.admin.AdminUtils.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/kafka/controller/placement.h"

namespace odradek::kafka {

struct BrokerMetadata {
    BrokerId id;
    std::string rack;  // Empty without a rack.
};

// For added partitions: the start index of the topic's first partition, and the existing count.
struct ExistingAssignment {
    std::int32_t start{-1};
    std::int32_t partitions{-1};
};

// Requires `brokers` to be sorted by ID, and 1 <= replication_factor <= brokers.size().
std::vector<std::vector<BrokerId>>
assign_replicas_to_brokers(std::vector<BrokerMetadata> const& brokers, std::int32_t partitions,
                           std::int32_t replication_factor, Draw const& draw,
                           ExistingAssignment existing = {});

}  // namespace odradek::kafka
