// A partition's leader and ISR from its `state` znode, with the znode's version. Source:
// LeaderAndIsr.
#pragma once

#include <utility>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka {

struct LeaderAndIsr {
    BrokerId leader{no_broker};
    Epoch leader_epoch{0};
    std::vector<BrokerId> isr;
    LeaderRecoveryState recovery{LeaderRecoveryState::recovered};
    PartitionEpoch partition_epoch{0};  // The version in ZooKeeper.

    // Every change by the controller increments the leader epoch, even if the leader is the same.
    LeaderAndIsr with(BrokerId new_leader, std::vector<BrokerId> new_isr) const
    {
        return {new_leader, leader_epoch.next(), std::move(new_isr), recovery, partition_epoch};
    }
    TopicPartitionStateZNode to_znode(Epoch controller) const
    {
        return {leader, leader_epoch, isr, controller, recovery};
    }
    bool operator==(LeaderAndIsr const&) const = default;
};

}  // namespace odradek::kafka
