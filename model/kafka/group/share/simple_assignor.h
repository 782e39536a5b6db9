// The assignor of share groups. Several members can have the same partition. Where Java iterates a
// hash map, this code takes members by ID and partitions in ascending order. Source:
// SimpleAssignor, SimpleHomogeneousAssignmentBuilder, SimpleHeterogeneousAssignmentBuilder.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/base/versions/version.h"

namespace odradek::kafka::share {

struct AssignorMember {
    std::string id;
    std::set<TopicPartition> eligible;  // The initialized partitions of its subscribed topics.
    std::set<TopicPartition> previous;
    std::set<TopicPartition> assigned{};  // The result.
};

// With equal subscriptions, all topics are balanced together; otherwise each topic separately.
enum class Subscribed : bool { differently, equally };

void assign_simple(std::vector<AssignorMember>& members, Subscribed subscribed,
                   KafkaVersion version);

}  // namespace odradek::kafka::share
