// Who leads a partition next: the four strategies of a controller with ZooKeeper, as pure
// functions. Source: Election, PartitionLeaderElectionAlgorithms.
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
    offline_or_unclean,   // The same; else any live one, as an operator wishes.
    reassign,             // The first target replica that is live and in sync.
    preferred,            // The first replica, or nobody.
    controlled_shutdown,  // The first in sync that does not shut down.
};

struct ElectedLeader {
    std::optional<LeaderAndIsr> is;    // Nothing: nobody can lead.
    std::vector<BrokerId> recipients;  // Who is told.
};

// `unclean`: records may be lost to have a leader. `recovers`: a leader that was not in sync says
// so (KIP-704).
ElectedLeader elect_leader_by(ElectionStrategy strategy, ControllerContext const& context,
                              TopicPartition partition, LeaderAndIsr const& now, bool unclean,
                              bool recovers);

// For the story: each replica in its order, and why it was or was not chosen.
words::Contest contest_by(ElectionStrategy strategy, ControllerContext const& context,
                          TopicPartition partition, LeaderAndIsr const& now,
                          ElectedLeader const& elected, bool unclean);

}  // namespace odradek::kafka
