// The active controller's in-memory state: a metadata image, and the states of partitions and
// replicas. Copies are cheap, so each event can work on one. Source: ControllerContext,
// PartitionState, ReplicaState.
//
// Unlike Kafka: the epoch of the controller that wrote a partition's state is not kept. Requests
// carry the current controller epoch.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/metadata/partition_set.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/leader_and_isr.h"

namespace odradek::kafka {

class ControllerContext {
public:
    enum class PartitionState : std::uint8_t { non_existent, created, online, offline };
    enum class ReplicaState : std::uint8_t {
        non_existent,
        created,
        online,
        offline,
        deletion_started,
        deletion_successful,
        deletion_ineligible,
    };
    static constexpr std::size_t replica_states = 7;
    struct Replica {
        TopicPartition partition;
        BrokerId broker;

        auto operator<=>(Replica const&) const = default;
    };

    BrokerId controller{no_broker};  // The last known owner of /controller.
    Epoch epoch{0};                  // 0: this broker is not the controller.
    std::int32_t epoch_version{0};   // The version of /controller_epoch, which fences writes.

    // The state that remains after the controller resigns. Without `forget_reassignments`, the
    // reassignments in progress remain in `former_reassignments`.
    ControllerContext after_resignation(bool forget_reassignments) const;

    // -- Brokers: those registered in ZooKeeper; a broker that shuts down is not live -------------
    MetadataImage const& image() const { return image_; }
    void add_broker(BrokerRegistration broker) { image_.put_broker(std::move(broker)); }
    void remove_broker(BrokerId broker);
    void begin_shutdown(BrokerId broker);
    bool is_live(BrokerId broker) const { return image_.is_active(broker); }
    std::vector<BrokerId> live_or_shutting_down() const;
    // Its broker is live and its log directory is not known to have failed.
    bool is_online(BrokerId broker, TopicPartition partition,
                   bool include_shutting_down = false) const;
    std::vector<BrokerId> online_replicas(std::vector<BrokerId> const& replicas,
                                          TopicPartition partition,
                                          bool include_shutting_down = false) const;
    // The broker's replicas in failed log directories.
    PartitionSet const& on_offline_directories(BrokerId broker) const;
    void set_on_offline_directories(BrokerId broker, PartitionSet partitions);

    // -- Topics and replica assignments -----------------------------------------------------------
    void add_topic(TopicId topic, std::string const& name) { image_.put_topic(topic, name); }
    void remove_topic(TopicId topic);
    std::vector<TopicPartition> partitions_of(TopicId topic) const;
    std::vector<Replica> replicas_of(TopicId topic) const;
    std::vector<Replica> replicas_on(BrokerId broker) const;
    ReplicaAssignment assignment(TopicPartition partition) const;  // Empty if unknown.
    // Existing replicas keep their state, and added ones start as non_existent.
    void set_assignment(TopicPartition partition, ReplicaAssignment const& assignment);
    // For controller failover: every replica starts as online.
    void load_assignment(TopicPartition partition, ReplicaAssignment const& assignment);

    // -- Leadership -------------------------------------------------------------------------------
    // Returns null until the partition's state has been written to ZooKeeper.
    PartitionRegistration const* leadership(TopicPartition partition) const;
    // Sets the leader, epochs, ISR and recovery state, and keeps the assignment.
    void set_leadership(TopicPartition partition, LeaderAndIsr const& state);
    // These exclude topics that are queued for deletion.
    std::vector<TopicPartition> with_leadership() const;
    std::vector<TopicPartition> with_offline_leader() const;
    std::vector<TopicPartition> led_by(BrokerId broker) const;  // With more than one replica.

    // -- States -----------------------------------------------------------------------------------
    PartitionState state_of(TopicPartition partition) const;
    void set_state(TopicPartition partition, PartitionState state);
    // The created and offline partitions, except those of topics that are queued for deletion.
    std::vector<TopicPartition> to_bring_online() const;
    ReplicaState state_of(Replica replica) const;
    void set_state(Replica replica, ReplicaState state);
    std::vector<Replica> replicas_in(TopicId topic, ReplicaState state) const;

    // -- State from a previous term, which is cleared since KAFKA-5310
    std::map<TopicPartition, std::vector<BrokerId>> former_reassignments;

    // -- Deletion ---------------------------------------------------------------------------------
    std::set<TopicId> topics_to_delete;
    std::set<TopicId> topics_ineligible_for_deletion;  // A replica is offline or being reassigned.
    std::set<TopicId> topics_with_deletion_started;
    bool is_to_be_deleted(TopicId topic) const { return topics_to_delete.count(topic) != 0; }

private:
    MetadataImage image_;
    PartitionSet created_;
    PartitionSet offline_;
    // By broker and state. An unlisted replica is online if it is assigned, otherwise non_existent.
    std::map<BrokerId, std::array<PartitionSet, replica_states>> replicas_;
    std::map<BrokerId, PartitionSet> offline_directories_;
};

char const* to_string(ControllerContext::PartitionState state);
char const* to_string(ControllerContext::ReplicaState state);

}  // namespace odradek::kafka
