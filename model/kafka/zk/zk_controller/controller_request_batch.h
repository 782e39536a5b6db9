// Collects the requests for one state change. Each affected broker gets one LeaderAndIsr, then
// every live broker an UpdateMetadata with the changed partitions, then each affected broker one
// StopReplica. Source: ControllerBrokerRequestBatch.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/messages/zk/stop_replica.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

class ControllerRequestBatch {
public:
    explicit ControllerRequestBatch(ControllerThread& thread) : thread_(thread) {}

    // Also adds the partition to the UpdateMetadata for all brokers.
    void add_leader_and_isr(std::vector<BrokerId> const& brokers, TopicPartition partition,
                            bool is_new = false);
    void add_stop_replica(BrokerId broker, TopicPartition partition, bool deletes);
    // The request always includes the list of live brokers.
    void add_update_metadata(std::vector<BrokerId> const& brokers,
                             std::vector<TopicPartition> const& partitions);
    // Before KAFKA-9212: UpdateMetadata carries an older partition state than LeaderAndIsr.
    void use_outdated_state(TopicPartition partition, PartitionRegistration outdated);
    void send();

private:
    struct PendingPartition {
        TopicPartition partition;
        bool is_new{false};
    };
    ControllerHeader header_for(BrokerId broker) const;
    void send_leader_and_isr(BrokerId broker, std::vector<PendingPartition> partitions);
    void send_update_metadata();
    void send_stop_replica(BrokerId broker, std::map<TopicPartition, StopReplicaPartition> const&);

    ControllerThread& thread_;
    std::map<BrokerId, std::vector<PendingPartition>> leader_and_isr_;
    std::set<BrokerId> update_metadata_;
    bool update_all_brokers_{false};
    std::vector<TopicPartition> updated_;
    std::map<BrokerId, std::map<TopicPartition, StopReplicaPartition>> stop_replica_;
    std::map<TopicPartition, PartitionRegistration> outdated_;
};

// Sends a batch that contains only an UpdateMetadata.
void send_update_metadata(ControllerThread& thread, std::vector<BrokerId> const& brokers,
                          std::vector<TopicPartition> const& partitions);

}  // namespace odradek::kafka
