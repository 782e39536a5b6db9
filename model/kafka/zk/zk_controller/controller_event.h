// What the controller's thread is told to do, one after the other. Source: ControllerEvent and
// ControllerEventManager.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <variant>

#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/messages/zk/stop_replica.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

namespace controller_event {

// /controller is there, or says something else.
struct ControllerChange {};
// It is gone, or this broker begins another session.
struct Reelect {};
struct Startup {};
// This broker was elected: it takes over, step by step.
struct Failover {
    int step{0};
};
struct BrokerChange {};
struct TopicChange {};
struct PartitionModifications {
    std::string topic;
};
struct TopicDeletion {};
// All replicas of the topic are deleted: it goes from ZooKeeper.
struct CompleteDeleteTopic {
    TopicId topic;
};
struct LogDirEventNotification {};
struct AutoPreferredReplicaLeaderElection {};
struct UncleanLeaderElectionEnable {
    std::string topic;  // Empty: by default.
};
struct LeaderAndIsrResponseReceived {
    BrokerId broker;
    LeaderAndIsrResponse response;
};
struct TopicDeletionStopReplicaResponseReceived {
    BrokerId broker;
    Error error{Error::none};
    std::vector<LeaderAndIsrPartitionError> partitions;  // That were to be deleted.
};
// By a broker or an operator, who waits for the answer.
struct Request {
    RequestId request;
    Message message;
};

}  // namespace controller_event

using ControllerEvent = std::variant<
    controller_event::ControllerChange, controller_event::Reelect, controller_event::Startup,
    controller_event::Failover, controller_event::BrokerChange, controller_event::TopicChange,
    controller_event::PartitionModifications, controller_event::TopicDeletion,
    controller_event::CompleteDeleteTopic, controller_event::LogDirEventNotification,
    controller_event::AutoPreferredReplicaLeaderElection,
    controller_event::UncleanLeaderElectionEnable, controller_event::LeaderAndIsrResponseReceived,
    controller_event::TopicDeletionStopReplicaResponseReceived, controller_event::Request>;

}  // namespace odradek::kafka
