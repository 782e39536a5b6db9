// Who commits offsets for a group: what a consumer tells a producer that commits them in its
// transaction (KIP-447). Source: org.apache.kafka.clients.consumer.ConsumerGroupMetadata.
#pragma once

#include <cstdint>
#include <string>

namespace odradek::kafka {

struct GroupMetadata {
    std::string group;
    std::int32_t generation{-1};  // Or the member's epoch (KIP-848); -1: it has none.
    std::string member_id;
    std::string instance_id;

    bool operator==(GroupMetadata const&) const = default;
};

}  // namespace odradek::kafka
