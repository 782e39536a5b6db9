// Partition reassignment: adds the new replicas, and removes the old ones when all target replicas
// are in sync. The progress is stored in ZooKeeper, so the next controller can resume it. Source:
// KafkaController.onPartitionReassignment; KIP-455.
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
    // Resumes all reassignments in progress, or only those that wait for one of `brokers`.
    void resume(std::optional<std::vector<BrokerId>> const& brokers = {});
    // Completes the partition's reassignment if the new ISR allows it.
    void on_isr_change(TopicPartition partition);

private:
    struct Refusal {
        Error error{Error::none};
        std::string message{};
    };
    Refusal alter_partition(ReassignablePartition const& requested);
    // Advances the reassignment as far as is currently possible.
    void advance(TopicPartition partition, ReplicaAssignment const& assignment);
    void write_assignment(TopicPartition partition, ReplicaAssignment const& assignment);
    bool is_complete(TopicPartition partition, ReplicaAssignment const& assignment);
    void complete(TopicPartition partition, ReplicaAssignment const& assignment);
    // An unchanged leader needs a new epoch to accept the new assignment.
    void raise_leader_epoch(TopicPartition partition, ReplicaAssignment const& assignment);
    void move_leader_if_required(TopicPartition partition, ReplicaAssignment const& target);
    void stop_replicas(TopicPartition partition, std::vector<BrokerId> const& brokers);
    std::vector<ControllerContext::Replica> replicas(TopicPartition partition,
                                                     std::vector<BrokerId> const& brokers) const;

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
