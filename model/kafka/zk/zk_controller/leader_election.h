// The leader election strategies of the ZooKeeper controller, as pure functions. Source: Election,
// PartitionLeaderElectionAlgorithms.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_context.h"
#include "model/kafka/zk/zk_controller/leader_and_isr.h"

namespace odradek::kafka {

enum class ElectionStrategy : std::uint8_t {
    offline,              // The first replica that is live and in sync.
    offline_or_unclean,   // The same, or else any live replica; used on request.
    reassign,             // The first target replica that is live and in sync.
    preferred,            // Only the first replica.
    controlled_shutdown,  // The first in-sync replica that is not shutting down.
};

struct ElectedLeader {
    std::optional<LeaderAndIsr> leader_and_isr;  // nullopt if no replica can lead.
    std::vector<BrokerId> recipients;            // The brokers that get a LeaderAndIsr.
};

// `unclean` allows an out-of-sync leader, which may lose records. `recovers` marks such a leader as
// recovering (KIP-704).
ElectedLeader elect_leader_by(ElectionStrategy strategy, ControllerContext const& context,
                              TopicPartition partition, LeaderAndIsr const& current, bool unclean,
                              bool recovers);

// For the trace: the replicas in assignment order, and why each was or was not chosen.
words::Contest describe_election(ElectionStrategy strategy, ControllerContext const& context,
                                 TopicPartition partition, LeaderAndIsr const& current,
                                 ElectedLeader const& elected, bool unclean);

}  // namespace odradek::kafka
