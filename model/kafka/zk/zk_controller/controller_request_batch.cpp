#include "model/kafka/zk/zk_controller/controller_request_batch.h"

#include <algorithm>

#include "model/base/messages/zk/update_metadata.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/switches/rules/zk_controller.h"

namespace odradek::kafka {

namespace {

LiveBroker to_live_broker(BrokerRegistration const& broker)
{
    return {broker.id, broker.node, broker.epoch, broker.rack};
}

void add_topic_name(TopicPartition partition, MetadataImage const& image,
                    std::vector<NamedTopic>& topics)
{
    if (topics.empty() || topics.back().topic != partition.topic)
        topics.push_back({partition.topic, image.topic(partition.topic)->name()});
}

}  // namespace

void ControllerRequestBatch::add_leader_and_isr(std::vector<BrokerId> const& brokers,
                                                TopicPartition partition, bool is_new)
{
    for (BrokerId const broker : brokers)
        leader_and_isr_[broker].push_back({partition, is_new});
    update_all_brokers_ = true;
    updated_.push_back(partition);
}

void ControllerRequestBatch::add_stop_replica(BrokerId broker, TopicPartition partition,
                                              bool deletes)
{
    PartitionRegistration const* const registration = thread_.context.leadership(partition);
    Epoch const epoch = thread_.context.is_to_be_deleted(partition.topic)
                            ? StopReplicaPartition::epoch_during_delete
                        : registration != nullptr ? registration->leader_epoch
                                                  : no_epoch;
    StopReplicaPartition& entry = stop_replica_[broker][partition];
    entry = {partition, epoch, entry.deletes || deletes};
}

void ControllerRequestBatch::use_outdated_state(TopicPartition partition,
                                                PartitionRegistration outdated)
{
    outdated_[partition] = std::move(outdated);
}

void ControllerRequestBatch::add_update_metadata(std::vector<BrokerId> const& brokers,
                                                 std::vector<TopicPartition> const& partitions)
{
    update_metadata_.insert(brokers.begin(), brokers.end());
    updated_.insert(updated_.end(), partitions.begin(), partitions.end());
}

ControllerHeader ControllerRequestBatch::header_for(BrokerId broker) const
{
    // Before KIP-380, control requests had no broker epoch.
    BrokerEpoch const epoch = thread_.identity.switches[rule::quick_restart_noticed]
                                  ? thread_.context.image().broker(broker)->epoch
                                  : no_broker_epoch;
    return {thread_.identity.id, thread_.context.epoch, epoch};
}

// A partition that was added several times is sent once, with its latest state.
void ControllerRequestBatch::send_leader_and_isr(BrokerId broker,
                                                 std::vector<PendingPartition> partitions)
{
    MetadataImage const& image = thread_.context.image();
    std::stable_sort(partitions.begin(), partitions.end(),
                     [](PendingPartition const& a, PendingPartition const& b) {
                         return a.partition < b.partition;
                     });
    LeaderAndIsrRequest request;
    request.from = header_for(broker);
    std::set<BrokerId> leaders;
    for (PendingPartition const& pending : partitions) {
        if (!request.partitions.empty() &&
            request.partitions.back().partition == pending.partition) {
            request.partitions.back().is_new |= pending.is_new;
            continue;
        }
        PartitionRegistration const* const registration =
            thread_.context.leadership(pending.partition);
        if (registration == nullptr)
            continue;
        add_topic_name(pending.partition, image, request.topics);
        request.partitions.push_back(
            {pending.partition, thread_.context.epoch, registration->leader,
             registration->leader_epoch, registration->isr, registration->partition_epoch,
             registration->replicas, registration->adding, registration->removing, pending.is_new,
             registration->recovery});
        leaders.insert(registration->leader);
    }
    for (BrokerRegistration const& live : image.brokers())
        if (leaders.count(live.id) != 0)
            request.leaders.push_back(to_live_broker(live));
    thread_.send(broker, std::move(request));
}

void ControllerRequestBatch::send_update_metadata()
{
    MetadataImage const& image = thread_.context.image();
    std::sort(updated_.begin(), updated_.end());
    updated_.erase(std::unique(updated_.begin(), updated_.end()), updated_.end());
    sim::Ref<MetadataUpdate> shared;
    MetadataUpdate& update = sim::own(shared);
    for (TopicPartition const partition : updated_) {
        PartitionRegistration const* registration = thread_.context.leadership(partition);
        if (registration == nullptr)
            continue;
        if (auto const at = outdated_.find(partition); at != outdated_.end())
            registration = &at->second;
        add_topic_name(partition, image, update.topics);
        UpdateMetadataPartition entry{partition,
                                      thread_.context.epoch,
                                      registration->leader,
                                      registration->leader_epoch,
                                      registration->isr,
                                      registration->partition_epoch,
                                      registration->replicas};
        if (thread_.context.is_to_be_deleted(partition.topic)) {
            entry.leader = UpdateMetadataPartition::leader_during_delete;
            entry.leader_epoch = Epoch{0};
            entry.partition_epoch = PartitionEpoch{0};
        }
        update.partitions.push_back(std::move(entry));
    }
    for (NamedTopic const& topic : update.topics)
        if (is_internal_topic_name(topic.name))
            update.last_internal_partitions.push_back(
                {topic.topic, image.topic(topic.topic)->partition_count() - 1});
    for (BrokerRegistration const& live : image.brokers())
        update.brokers.push_back(to_live_broker(live));
    for (BrokerRegistration const& live : image.brokers())
        if (update_all_brokers_ || update_metadata_.count(live.id) != 0)
            thread_.send(live.id, UpdateMetadataRequest{header_for(live.id), false, shared});
}

void ControllerRequestBatch::send_stop_replica(
    BrokerId broker, std::map<TopicPartition, StopReplicaPartition> const& partitions)
{
    StopReplicaRequest request{header_for(broker), {}};
    for (auto const& [partition, entry] : partitions)
        request.partitions.push_back(entry);
    thread_.send(broker, std::move(request));
}

void ControllerRequestBatch::send()
{
    if (!thread_.zk.is_new())
        return;
    MetadataImage const& image = thread_.context.image();
    for (auto& [broker, partitions] : leader_and_isr_)
        if (image.broker(broker) != nullptr)
            send_leader_and_isr(broker, std::move(partitions));
    if (update_all_brokers_ || !update_metadata_.empty())
        send_update_metadata();
    for (auto const& [broker, partitions] : stop_replica_)
        if (image.broker(broker) != nullptr)
            send_stop_replica(broker, partitions);
}

void send_update_metadata(ControllerThread& thread, std::vector<BrokerId> const& brokers,
                          std::vector<TopicPartition> const& partitions)
{
    ControllerRequestBatch batch(thread);
    batch.add_update_metadata(brokers, partitions);
    batch.send();
}

}  // namespace odradek::kafka
