// Observations that no process emits. The cluster derives them from others for conditions and
// counts (model/cluster/steps/derived_events.h), and checkers do not see them.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct LeaderElected {
    TopicPartition partition;
    BrokerId leader;
    Epoch leader_epoch;
    bool unclean{false};
};
DESCRIBE(LeaderElected, partition, leader, leader_epoch, unclean)

struct LeaderResigned {
    TopicPartition partition;
    BrokerId broker;  // The former leader.
    BrokerId leader;
    Epoch leader_epoch;
};
DESCRIBE(LeaderResigned, partition, broker, leader, leader_epoch)

struct IsrShrunk {
    TopicPartition partition;
    BrokerId broker;  // The replica that left.
    BrokerId leader;
};
DESCRIBE(IsrShrunk, partition, broker, leader)

struct IsrExpanded {
    TopicPartition partition;
    BrokerId broker;  // The replica that joined.
    BrokerId leader;
};
DESCRIBE(IsrExpanded, partition, broker, leader)

struct ProducerFenced {
    std::uint32_t client{0};
};
DESCRIBE(ProducerFenced, client)

// Something that happens to a process or its host.
struct WorldEvent {
    enum class Kind : std::uint8_t { process_crashed, process_started, power_lost };

    Kind kind{};
    std::string process;  // "broker-1"
    BrokerId broker{no_broker};
};
DESCRIBE(WorldEvent, kind, process, broker)

}  // namespace odradek::kafka
