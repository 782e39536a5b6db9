// A consumer group as an admin client describes it, whichever protocol its members speak. Source:
// org.apache.kafka.clients.admin.{ConsumerGroupDescription, MemberDescription}.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "model/kafka/group/offset_store.h"
#include "tools/cli/commands/kafka/cluster_view.h"

namespace odradek::cli {

struct DescribedMember {
    std::string id;
    std::string instance;  // Empty: dynamic.
    std::string host;
    std::string client_id;
    std::vector<kafka::TopicPartition> assignment;
    // Of groups of KIP-848 alone.
    std::vector<kafka::TopicPartition> target{};
    std::optional<std::int32_t> epoch{};
    std::optional<bool> upgraded{};  // Does it speak the new protocol itself?
};

struct DescribedGroup {
    kafka::BrokerId coordinator;
    kafka::OffsetStore const* offsets{nullptr};
    kafka::GroupState state{kafka::GroupState::dead};
    std::int32_t generation{0};
    std::string assignor;
    std::optional<std::int32_t> group_epoch{};  // Of groups of KIP-848 alone.
    std::optional<std::int32_t> assignment_epoch{};
    std::vector<DescribedMember> members{};

    bool classic() const { return !group_epoch; }
};

// Those that somebody coordinates, by name.
std::map<std::string, DescribedGroup> described_groups(ClusterView const& cluster);
std::map<std::string, DescribedGroup> described_groups(kafka::Cluster const& cluster);

}  // namespace odradek::cli
