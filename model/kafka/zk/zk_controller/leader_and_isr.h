// Who leads a partition and who is in sync, as a partition's `state` in ZooKeeper says it, with the
// version that this state has. Source: LeaderAndIsr.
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

    // Each decision of the controller raises the leader epoch, whoever leads.
    LeaderAndIsr with(BrokerId new_leader, std::vector<BrokerId> new_isr) const
    {
        return {new_leader, leader_epoch.next(), std::move(new_isr), recovery, partition_epoch};
    }
    TopicPartitionStateZNode written_by(Epoch controller) const
    {
        return {leader, leader_epoch, isr, controller, recovery};
    }
    bool operator==(LeaderAndIsr const&) const = default;
};

}  // namespace odradek::kafka
