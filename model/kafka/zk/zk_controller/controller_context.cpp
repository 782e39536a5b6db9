#include "model/kafka/zk/zk_controller/controller_context.h"

#include <utility>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka {

namespace {

constexpr PartitionEpoch not_written{-1};
PartitionSet const no_offline_partitions;

}  // namespace

char const* to_string(ControllerContext::PartitionState state)
{
    constexpr std::array names{"NonExistentPartition", "NewPartition", "OnlinePartition",
                               "OfflinePartition"};
    return names[static_cast<std::size_t>(state)];
}

char const* to_string(ControllerContext::ReplicaState state)
{
    constexpr std::array names{"NonExistentReplica",
                               "NewReplica",
                               "OnlineReplica",
                               "OfflineReplica",
                               "ReplicaDeletionStarted",
                               "ReplicaDeletionSuccessful",
                               "ReplicaDeletionIneligible"};
    return names[static_cast<std::size_t>(state)];
}

ControllerContext ControllerContext::after_resignation(bool forget_reassignments) const
{
    ControllerContext next;
    if (!forget_reassignments)
        image_.reassigning().for_each([&](TopicPartition partition) {
            next.former_reassignments[partition] = assignment(partition).target();
        });
    return next;
}

// -- Brokers --------------------------------------------------------------------------------------

void ControllerContext::remove_broker(BrokerId broker)
{
    image_.remove_broker(broker);
    offline_directories_.erase(broker);
}

void ControllerContext::begin_shutdown(BrokerId broker)
{
    BrokerRegistration leaving = *image_.broker(broker);
    leaving.in_controlled_shutdown = true;
    image_.put_broker(std::move(leaving));
}

std::vector<BrokerId> ControllerContext::live_or_shutting_down() const
{
    std::vector<BrokerId> brokers;
    for (BrokerRegistration const& broker : image_.brokers())
        brokers.push_back(broker.id);
    return brokers;
}

bool ControllerContext::is_online(BrokerId broker, TopicPartition partition,
                                  bool include_shutting_down) const
{
    return (include_shutting_down ? image_.broker(broker) != nullptr : is_live(broker)) &&
           !on_offline_directories(broker).contains(partition);
}

std::vector<BrokerId> ControllerContext::online_replicas(std::vector<BrokerId> const& replicas,
                                                         TopicPartition partition,
                                                         bool include_shutting_down) const
{
    std::vector<BrokerId> online;
    for (BrokerId const replica : replicas)
        if (is_online(replica, partition, include_shutting_down))
            online.push_back(replica);
    return online;
}

PartitionSet const& ControllerContext::on_offline_directories(BrokerId broker) const
{
    auto const at = offline_directories_.find(broker);
    return at != offline_directories_.end() ? at->second : no_offline_partitions;
}

void ControllerContext::set_on_offline_directories(BrokerId broker, PartitionSet partitions)
{
    if (partitions.empty())
        offline_directories_.erase(broker);
    else
        offline_directories_[broker] = std::move(partitions);
}

// -- Topics ---------------------------------------------------------------------------------------

void ControllerContext::remove_topic(TopicId topic)
{
    for (TopicPartition const partition : partitions_of(topic)) {
        created_.erase(partition);
        offline_.erase(partition);
        for (auto& [broker, states] : replicas_)
            for (PartitionSet& in_state : states)
                in_state.erase(partition);
        for (auto& [broker, partitions] : offline_directories_)
            partitions.erase(partition);
    }
    topics_to_delete.erase(topic);
    topics_ineligible_for_deletion.erase(topic);
    topics_with_deletion_started.erase(topic);
    image_.remove_topic(topic);
}

std::vector<TopicPartition> ControllerContext::partitions_of(TopicId topic) const
{
    std::vector<TopicPartition> partitions;
    if (auto const view = image_.topic(topic))
        for (std::int32_t i = 0; i < view->partition_count(); ++i)
            partitions.push_back({topic, i});
    return partitions;
}

std::vector<ControllerContext::Replica> ControllerContext::replicas_of(TopicId topic) const
{
    std::vector<Replica> replicas;
    if (auto const view = image_.topic(topic))
        for (std::int32_t i = 0; i < view->partition_count(); ++i)
            for (BrokerId const broker : view->partition(i).replicas)
                replicas.push_back({{topic, i}, broker});
    return replicas;
}

std::vector<ControllerContext::Replica> ControllerContext::replicas_on(BrokerId broker) const
{
    std::vector<Replica> replicas;
    image_.replicas_of(broker).for_each(
        [&](TopicPartition partition) { replicas.push_back({partition, broker}); });
    return replicas;
}

ReplicaAssignment ControllerContext::assignment(TopicPartition partition) const
{
    PartitionRegistration const* const registration = image_.partition(partition);
    return registration != nullptr ? ReplicaAssignment{registration->replicas, registration->adding,
                                                       registration->removing}
                                   : ReplicaAssignment{};
}

void ControllerContext::load_assignment(TopicPartition partition,
                                        ReplicaAssignment const& assignment)
{
    PartitionRegistration const* const registration = image_.partition(partition);
    PartitionRegistration next;
    if (registration != nullptr) {
        next = *registration;
    } else {
        next.leader_epoch = no_epoch;
        next.partition_epoch = not_written;
    }
    next.replicas = assignment.replicas;
    next.adding = assignment.adding;
    next.removing = assignment.removing;
    image_.put_partition(partition, std::move(next));
}

void ControllerContext::set_assignment(TopicPartition partition,
                                       ReplicaAssignment const& assignment)
{
    std::vector<BrokerId> const before = this->assignment(partition).replicas;
    std::vector<std::pair<BrokerId, ReplicaState>> states;
    for (BrokerId const removed : without(before, assignment.replicas))
        states.emplace_back(removed, state_of(Replica{partition, removed}));
    for (BrokerId const added : without(assignment.replicas, before))
        states.emplace_back(added, state_of(Replica{partition, added}));
    load_assignment(partition, assignment);
    for (auto const& [broker, state] : states)
        set_state(Replica{partition, broker}, state);
}

// -- Leadership -----------------------------------------------------------------------------------

PartitionRegistration const* ControllerContext::leadership(TopicPartition partition) const
{
    PartitionRegistration const* const registration = image_.partition(partition);
    return registration != nullptr && registration->partition_epoch != not_written ? registration
                                                                                   : nullptr;
}

void ControllerContext::set_leadership(TopicPartition partition, LeaderAndIsr const& state)
{
    PartitionRegistration next = *image_.partition(partition);
    next.leader = state.leader;
    next.leader_epoch = state.leader_epoch;
    next.isr = state.isr;
    next.recovery = state.recovery;
    next.partition_epoch = state.partition_epoch;
    image_.put_partition(partition, std::move(next));
}

std::vector<TopicPartition> ControllerContext::with_leadership() const
{
    std::vector<TopicPartition> partitions;
    image_.for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& registration) {
            if (registration.partition_epoch != not_written && !is_to_be_deleted(partition.topic))
                partitions.push_back(partition);
        });
    return partitions;
}

std::vector<TopicPartition> ControllerContext::with_offline_leader() const
{
    std::vector<TopicPartition> partitions;
    image_.for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& registration) {
            if (registration.partition_epoch != not_written &&
                !is_online(registration.leader, partition) && !is_to_be_deleted(partition.topic))
                partitions.push_back(partition);
        });
    return partitions;
}

std::vector<TopicPartition> ControllerContext::led_by(BrokerId broker) const
{
    std::vector<TopicPartition> partitions;
    image_.replicas_of(broker).for_each([&](TopicPartition partition) {
        PartitionRegistration const& registration = *image_.partition(partition);
        if (registration.leader == broker && registration.replicas.size() > 1 &&
            !is_to_be_deleted(partition.topic))
            partitions.push_back(partition);
    });
    return partitions;
}

// -- States ---------------------------------------------------------------------------------------

ControllerContext::PartitionState ControllerContext::state_of(TopicPartition partition) const
{
    if (image_.partition(partition) == nullptr ||
        topics_with_deletion_started.count(partition.topic) != 0)
        return PartitionState::non_existent;
    if (created_.contains(partition))
        return PartitionState::created;
    if (offline_.contains(partition))
        return PartitionState::offline;
    return leadership(partition) != nullptr ? PartitionState::online : PartitionState::non_existent;
}

void ControllerContext::set_state(TopicPartition partition, PartitionState state)
{
    created_.erase(partition);
    offline_.erase(partition);
    if (state == PartitionState::created)
        created_.insert(partition);
    else if (state == PartitionState::offline)
        offline_.insert(partition);
}

std::vector<TopicPartition> ControllerContext::to_bring_online() const
{
    std::vector<TopicPartition> partitions;
    for (PartitionSet const* const set : {&created_, &offline_})
        set->for_each([&](TopicPartition partition) {
            if (!is_to_be_deleted(partition.topic))
                partitions.push_back(partition);
        });
    return partitions;
}

ControllerContext::ReplicaState ControllerContext::state_of(Replica replica) const
{
    if (auto const at = replicas_.find(replica.broker); at != replicas_.end())
        for (std::size_t i = 0; i < replica_states; ++i)
            if (at->second[i].contains(replica.partition))
                return static_cast<ReplicaState>(i);
    PartitionRegistration const* const registration = image_.partition(replica.partition);
    return registration != nullptr && registration->has_replica(replica.broker)
               ? ReplicaState::online
               : ReplicaState::non_existent;
}

void ControllerContext::set_state(Replica replica, ReplicaState state)
{
    std::array<PartitionSet, replica_states>& states = replicas_[replica.broker];
    for (PartitionSet& in_state : states)
        in_state.erase(replica.partition);
    PartitionRegistration const* const registration = image_.partition(replica.partition);
    bool const is_assigned = registration != nullptr && registration->has_replica(replica.broker);
    if (state != (is_assigned ? ReplicaState::online : ReplicaState::non_existent))
        states[static_cast<std::size_t>(state)].insert(replica.partition);
}

std::vector<ControllerContext::Replica> ControllerContext::replicas_in(TopicId topic,
                                                                       ReplicaState state) const
{
    std::vector<Replica> in_state;
    for (Replica const replica : replicas_of(topic))
        if (state_of(replica) == state)
            in_state.push_back(replica);
    return in_state;
}

}  // namespace odradek::kafka
