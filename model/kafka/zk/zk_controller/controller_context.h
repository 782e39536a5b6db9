// What the active controller has in its memory: the cluster's metadata as an image, and in which
// state partitions and replicas are. A copy costs little, so that an event can be carried out on
// one. Source: ControllerContext, PartitionState, ReplicaState.
//
// Unlike Kafka: of who wrote a partition's state, the epoch is not remembered; requests name the
// controller's own.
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

    BrokerId controller{no_broker};  // Who has /controller, as far as this broker knows.
    Epoch epoch{0};                  // 0: this broker is not the controller.
    std::int32_t epoch_version{0};   // Of /controller_epoch: the fence.

    // What is left when it resigns.
    ControllerContext after_term(bool forgets) const;

    // -- Brokers: those registered in ZooKeeper; a broker that shuts down is not live
    // --------------
    MetadataImage const& image() const { return image_; }
    void add_broker(BrokerRegistration broker) { image_.put_broker(std::move(broker)); }
    void remove_broker(BrokerId broker);
    void begin_shutdown(BrokerId broker);
    bool is_live(BrokerId broker) const { return image_.is_active(broker); }
    std::vector<BrokerId> live_or_shutting_down() const;
    // Its broker is live and its log directory is not known to have failed.
    bool is_online(BrokerId broker, TopicPartition partition,
                   bool even_shutting_down = false) const;
    std::vector<BrokerId> online_of(std::vector<BrokerId> const& replicas, TopicPartition partition,
                                    bool even_shutting_down = false) const;
    // Of a broker, in directories that have failed.
    PartitionSet const& on_offline_directories(BrokerId broker) const;
    void set_on_offline_directories(BrokerId broker, PartitionSet partitions);

    // -- Topics and who replicates them
    // -------------------------------------------------------------
    void add_topic(TopicId topic, std::string const& name) { image_.put_topic(topic, name); }
    void remove_topic(TopicId topic);
    std::vector<TopicPartition> partitions_of(TopicId topic) const;
    std::vector<Replica> replicas_of(TopicId topic) const;
    std::vector<Replica> replicas_on(BrokerId broker) const;
    ReplicaAssignment assignment(TopicPartition partition) const;  // Empty: it is not known.
    // Each replica stays in its state, those that are added in that of not being there.
    void set_assignment(TopicPartition partition, ReplicaAssignment const& assignment);
    // As a new controller finds it: every replica is online until it says something else.
    void load_assignment(TopicPartition partition, ReplicaAssignment const& assignment);

    // -- Who leads them
    // ------------------------------------------------------------------------------- None as long
    // as nothing of it is written.
    PartitionRegistration const* leadership(TopicPartition partition) const;
    // Leader, epochs, ISR and recovery; the assignment stays.
    void set_leadership(TopicPartition partition, LeaderAndIsr const& is);
    // Of topics that are not to be deleted.
    std::vector<TopicPartition> with_leadership() const;
    std::vector<TopicPartition> with_offline_leader() const;
    std::vector<TopicPartition> led_by(BrokerId broker) const;  // With more than one replica.

    // -- States
    // ------------------------------------------------------------------------------------------
    PartitionState state_of(TopicPartition partition) const;
    void set_state(TopicPartition partition, PartitionState state);
    // Created or offline, of topics that are not to be deleted: somebody may be able to lead them.
    std::vector<TopicPartition> to_bring_online() const;
    ReplicaState state_of(Replica replica) const;
    void set_state(Replica replica, ReplicaState state);
    std::vector<Replica> replicas_in(TopicId topic, ReplicaState state) const;

    // -- Of a former term: forgotten since KAFKA-5310
    std::map<TopicPartition, std::vector<BrokerId>> former_reassignments;

    // -- Deletion
    // ------------------------------------------------------------------------------------------
    std::set<TopicId> topics_to_delete;
    std::set<TopicId> topics_not_to_delete_now;  // Of these: a replica is away, or moves.
    std::set<TopicId> topics_deletion_begun;
    bool is_to_be_deleted(TopicId topic) const { return topics_to_delete.count(topic) != 0; }

private:
    MetadataImage image_;
    PartitionSet created_;
    PartitionSet offline_;
    // Of brokers, by state; a replica that is nowhere is online if it is assigned, else there is
    // none.
    std::map<BrokerId, std::array<PartitionSet, replica_states>> replicas_;
    std::map<BrokerId, PartitionSet> offline_directories_;
};

char const* to_string(ControllerContext::PartitionState state);
char const* to_string(ControllerContext::ReplicaState state);

}  // namespace odradek::kafka
