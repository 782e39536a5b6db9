// Replicas of a partition move: those that are to come are assigned beside those that are there;
// when all targets are in sync, the others go. Each step is written before it is done, so that
// whoever is the controller next goes on with it. Source: KafkaController.onPartitionReassignment;
// KIP-455.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

class PartitionReassignment {
public:
    explicit PartitionReassignment(ControllerThread& thread) : thread_(thread) {}

    AlterPartitionReassignmentsResponse alter(AlterPartitionReassignmentsRequest const& request);
    ListPartitionReassignmentsResponse list(ListPartitionReassignmentsRequest const& request) const;
    // All that are under way, or those that wait for one of these brokers.
    void resume(std::optional<std::vector<BrokerId>> const& brokers = {});
    // The partition's ISR has changed: perhaps that was all that was missing.
    void on_isr_change(TopicPartition partition);

private:
    struct Refusal {
        Error error{Error::none};
        std::string message{};
    };
    Refusal alter_one(ReassignablePartition const& wanted);
    // Towards this assignment, as far as it can go now.
    void go_on(TopicPartition partition, ReplicaAssignment const& wanted);
    void write_assignment(TopicPartition partition, ReplicaAssignment const& wanted);
    bool is_complete(TopicPartition partition, ReplicaAssignment const& wanted);
    void complete(TopicPartition partition, ReplicaAssignment const& wanted);
    // A leader that stays learns of the new assignment by a new epoch.
    void raise_leader_epoch(TopicPartition partition, ReplicaAssignment const& told);
    void move_leader_if_required(TopicPartition partition, ReplicaAssignment const& target);
    void stop_replicas(TopicPartition partition, std::vector<BrokerId> const& brokers);
    std::vector<ControllerContext::Replica> replicas(TopicPartition partition,
                                                     std::vector<BrokerId> const& brokers) const;

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
