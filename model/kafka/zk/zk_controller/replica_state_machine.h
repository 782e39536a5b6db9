// Replicas between the states that the controller knows: to go online is to be told whom to follow,
// to go offline is to leave the ISR. Source: ZkReplicaStateMachine.
#pragma once

#include <vector>

#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

class ReplicaStateMachine {
public:
    using Replica = ControllerContext::Replica;
    using State = ControllerContext::ReplicaState;

    explicit ReplicaStateMachine(ControllerThread& thread) : thread_(thread) {}

    // As a new controller finds them: those of live brokers are told of all their partitions, the
    // others leave their ISRs.
    void start_up();
    // Those that may not go there stay where they are.
    void change(std::vector<Replica> const& replicas, State target);

private:
    void go_online(Replica replica, ControllerRequestBatch& batch);
    void go_offline(BrokerId broker, std::vector<Replica> const& replicas,
                    ControllerRequestBatch& batch);
    // Of the partitions' ISRs. The last member stays. What the partitions are now.
    std::vector<TopicPartition> leave_isr(BrokerId broker, std::vector<TopicPartition> partitions);

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
