#include "model/kafka/zk/migration/migration_propagator.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "model/base/messages/zk/stop_replica.h"
#include "model/base/messages/zk/update_metadata.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/rules/migration.h"

namespace odradek::kafka {

namespace {

bool receives_control_requests(BrokerRegistration const& broker)
{
    return broker.migrating_zk_broker && !broker.fenced;
}

LiveBroker live_broker_of(BrokerRegistration const& broker)
{
    return {broker.id, broker.node, broker.epoch, broker.rack};
}

void add_migrated_topic_name(TopicPartition partition, MetadataImage const& image,
                             std::vector<NamedTopic>& topics)
{
    if (topics.empty() || topics.back().topic != partition.topic)
        topics.push_back({partition.topic, image.topic(partition.topic)->name()});
}

std::vector<TopicPartition> all_partitions(MetadataImage const& image)
{
    std::vector<TopicPartition> partitions;
    image.for_each_partition([&](TopicPartition partition, PartitionRegistration const&) {
        partitions.push_back(partition);
    });
    return partitions;
}

}  // namespace

// Builds and sends the requests for one image.
struct MigrationPropagator::RequestSender {
    MigrationPropagator& propagator;
    Env const& env;
    MetadataImage const& image;
    Epoch epoch;
    Out& out;

    ControllerHeader header(BrokerId broker) const
    {
        return {propagator.controller_, epoch, image.broker(broker)->epoch, true};
    }
    void send(BrokerId broker, Message request) const
    {
        propagator.channels_.send(env, broker, std::move(request), out);
    }
    // `deleted` refers to topics of the previous image.
    void send_update_metadata(std::vector<BrokerId> const& brokers,
                              std::vector<TopicPartition> const& partitions, bool full,
                              std::vector<TopicView> const& deleted = {}) const
    {
        if (brokers.empty())
            return;
        sim::Ref<MetadataUpdate> shared;
        MetadataUpdate& update = sim::own(shared);
        for (TopicView const& topic : deleted) {
            update.topics.push_back({topic.id(), topic.name()});
            for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
                PartitionRegistration const& previous = topic.partition(i);
                update.partitions.push_back({{topic.id(), i},
                                             epoch,
                                             UpdateMetadataPartition::leader_during_delete,
                                             StopReplicaPartition::epoch_during_delete,
                                             previous.isr,
                                             PartitionEpoch{0},
                                             previous.replicas});
            }
        }
        for (TopicPartition const partition : partitions) {
            PartitionRegistration const& registration = *image.partition(partition);
            add_migrated_topic_name(partition, image, update.topics);
            update.partitions.push_back({partition, epoch, registration.leader,
                                         registration.leader_epoch, registration.isr,
                                         registration.partition_epoch, registration.replicas});
        }
        for (BrokerRegistration const& broker : image.brokers())
            if (!broker.fenced)
                update.brokers.push_back(live_broker_of(broker));
        for (BrokerId const broker : brokers)
            send(broker, UpdateMetadataRequest{header(broker), full, shared});
    }
    // UpdateMetadata should come first, so that brokers know the leaders named in LeaderAndIsr.
    void send_state(std::vector<BrokerId> const& brokers,
                    std::vector<TopicPartition> const& partitions, bool full) const
    {
        if (!propagator.switches_[rule::quorum_tells_brokers_first])
            send_leader_and_isr(brokers, partitions, full);
        send_update_metadata(brokers, partitions, full);
        if (propagator.switches_[rule::quorum_tells_brokers_first])
            send_leader_and_isr(brokers, partitions, full);
    }
    // Sends each broker a LeaderAndIsr with those partitions that it replicates.
    void send_leader_and_isr(std::vector<BrokerId> const& brokers,
                             std::vector<TopicPartition> const& partitions, bool full) const
    {
        for (BrokerId const broker : brokers) {
            LeaderAndIsrRequest request;
            request.from = header(broker);
            request.full = full;
            std::set<BrokerId> leaders;
            for (TopicPartition const partition : partitions) {
                PartitionRegistration const& registration = *image.partition(partition);
                if (!registration.has_replica(broker))
                    continue;
                add_migrated_topic_name(partition, image, request.topics);
                request.partitions.push_back(
                    {partition, epoch, registration.leader, registration.leader_epoch,
                     registration.isr, registration.partition_epoch, registration.replicas,
                     registration.adding, registration.removing, true, registration.recovery});
                leaders.insert(registration.leader);
            }
            for (BrokerRegistration const& live_broker : image.brokers())
                if (leaders.count(live_broker.id) != 0)
                    request.leaders.push_back(live_broker_of(live_broker));
            if (full || !request.partitions.empty())
                send(broker, std::move(request));
        }
    }
    void send_stop_replica(std::map<BrokerId, std::vector<StopReplicaPartition>> stopped) const
    {
        for (auto& [broker, partitions] : stopped)
            if (propagator.connected_.count(broker) != 0)
                send(broker, StopReplicaRequest{header(broker), std::move(partitions)});
    }
};

// Opens channels to new and restarted brokers, and closes those that are no longer needed.
void MigrationPropagator::connect(MetadataImage const& image, Out& out)
{
    for (auto at = connected_.begin(); at != connected_.end();) {
        BrokerRegistration const* const current = image.broker(at->first);
        if (current != nullptr && receives_control_requests(*current) &&
            current->epoch == at->second) {
            ++at;
            continue;
        }
        channels_.remove_broker(at->first, out);
        at = connected_.erase(at);
    }
    for (BrokerRegistration const& broker : image.brokers())
        if (receives_control_requests(broker) && connected_.emplace(broker.id, broker.epoch).second)
            channels_.add_broker(broker.id, broker.node);
}

void MigrationPropagator::send_full_state(Env const& env, MetadataImage const& image, Epoch epoch,
                                          Out& out)
{
    connect(image, out);
    std::vector<BrokerId> brokers;
    for (auto const& [broker, broker_epoch] : connected_)
        brokers.push_back(broker);
    std::vector<TopicPartition> const partitions = all_partitions(image);
    RequestSender const sender{*this, env, image, epoch, out};
    sender.send_state(brokers, partitions, true);
}

void MigrationPropagator::send_changes(Env const& env, MetadataImage const& before,
                                       MetadataImage const& after, MetadataDelta const& delta,
                                       Epoch epoch, Out& out)
{
    connect(after, out);
    std::vector<BrokerId> changed;  // Brokers whose registration has changed.
    std::vector<BrokerId> others;
    for (auto const& [broker, broker_epoch] : connected_)
        (contains(delta.brokers, broker) ? changed : others).push_back(broker);
    RequestSender const sender{*this, env, after, epoch, out};
    if (!delta.brokers.empty())
        sender.send_update_metadata(others, {}, false);
    sender.send_state(
        changed, changed.empty() ? std::vector<TopicPartition>{} : all_partitions(after), false);

    std::vector<TopicPartition> partitions;
    std::map<BrokerId, std::vector<StopReplicaPartition>> stopped;
    for (TopicPartition const partition : delta.partitions) {
        PartitionRegistration const* const registration = after.partition(partition);
        if (registration == nullptr)
            continue;
        PartitionRegistration const* const previous = before.partition(partition);
        if (previous == nullptr && before.topic(partition.topic) &&
            !switches_[rule::added_partitions_told])
            continue;
        partitions.push_back(partition);
        if (previous != nullptr)
            for (BrokerId const removed : without(previous->replicas, registration->replicas))
                stopped[removed].push_back({partition, registration->leader_epoch,
                                            switches_[rule::replaced_replicas_deleted]});
    }
    std::vector<TopicView> deleted;
    for (TopicId const id : delta.topics_deleted)
        if (auto const topic = before.topic(id)) {
            deleted.push_back(*topic);
            for (std::int32_t i = 0; i < topic->partition_count(); ++i)
                for (BrokerId const replica : topic->partition(i).replicas)
                    stopped[replica].push_back(
                        {{id, i}, StopReplicaPartition::epoch_during_delete, true});
        }
    sender.send_leader_and_isr(others, partitions, false);
    if (!partitions.empty() || !deleted.empty()) {
        sender.send_update_metadata(others, partitions, false, deleted);
        sender.send_update_metadata(changed, {}, false, deleted);
    }
    sender.send_stop_replica(std::move(stopped));
}

void MigrationPropagator::clear(Out& out)
{
    channels_.shut_down(out);
    connected_.clear();
}

}  // namespace odradek::kafka
