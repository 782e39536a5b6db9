#include "model/client/cluster_view.h"

#include <algorithm>
#include <utility>

namespace odradek::kafka {

ClusterView::Update ClusterView::update(MetadataResponse const& response)
{
    Update result;
    ++changes_;
    brokers_ = response.brokers;
    std::sort(brokers_.begin(), brokers_.end(),
              [](MetadataBroker const& a, MetadataBroker const& b) { return a.broker < b.broker; });
    nodes_.clear();
    for (MetadataBroker const& broker : brokers_)
        nodes_.push_back(broker.node);

    for (MetadataTopic const& told : response.topics) {
        auto known = std::find_if(topics_.begin(), topics_.end(),
                                  [&](Topic const& t) { return t.name == told.name; });
        if (told.error != Error::none) {
            result.incomplete = result.incomplete || is_invalid_metadata(told.error);
            if (known != topics_.end() && !known->partitions.empty()) {
                known->last_seen = std::exchange(known->partitions, {});
                for (Partition& partition : known->last_seen)
                    partition.leader = no_broker;
            }
            continue;
        }
        if (known == topics_.end()) {
            topics_.push_back({told.name, told.topic, {}});
            known = topics_.end() - 1;
        } else if (known->id != told.topic) {
            // Deleted and created again: epochs of the old topic say nothing about the new one.
            known->former = std::exchange(known->id, told.topic);
            known->partitions.clear();
        } else if (known->partitions.empty()) {
            known->partitions = std::move(known->last_seen);
        }
        known->last_seen.clear();
        for (MetadataPartition const& partition : told.partitions) {
            auto const index = static_cast<std::size_t>(partition.partition);
            if (index >= known->partitions.size())
                known->partitions.resize(index + 1);
            Partition& mine = known->partitions[index];
            if (partition.leader_epoch < mine.leader_epoch)
                continue;  // The broker asked is behind what we know already.
            result.progress = result.progress || partition.leader_epoch > mine.leader_epoch;
            mine.leader =
                partition.error == Error::leader_not_available ? no_broker : partition.leader;
            mine.leader_epoch = partition.leader_epoch;
            if (keeps_replicas_)
                mine.replicas = partition.replicas;
            result.incomplete = result.incomplete || is_invalid_metadata(partition.error);
        }
    }
    return result;
}

void ClusterView::forget_others(MetadataResponse const& response)
{
    ++changes_;
    std::erase_if(topics_, [&](Topic const& known) {
        return std::none_of(response.topics.begin(), response.topics.end(),
                            [&](MetadataTopic const& told) { return told.name == known.name; });
    });
}

bool ClusterView::update_leader(TopicPartition partition, LeaderHint hint)
{
    if (hint.leader == no_broker || hint.leader_epoch == no_epoch)
        return false;
    Partition* const known = find(partition);
    if (known == nullptr || hint.leader_epoch <= known->leader_epoch)
        return false;
    if (node_of(hint.leader) == nullptr) {
        if (!hint.address.value)
            return false;
        brokers_.insert(
            std::ranges::upper_bound(brokers_, hint.leader, {}, &MetadataBroker::broker),
            {hint.leader, *hint.address.value, {}});
        if (std::ranges::count(nodes_, *hint.address.value) == 0)  // It may be a bootstrap address.
            nodes_.push_back(*hint.address.value);
    }
    known->leader = hint.leader;
    known->leader_epoch = hint.leader_epoch;
    ++changes_;
    return true;
}

bool ClusterView::see_epoch(TopicPartition partition, Epoch epoch)
{
    Partition* const known = find(partition);
    if (known == nullptr || known->leader_epoch == no_epoch || epoch <= known->leader_epoch)
        return false;
    known->leader = no_broker;
    known->leader_epoch = epoch;
    ++changes_;
    return true;
}

ClusterView::Partition* ClusterView::find(TopicPartition partition)
{
    for (Topic& topic : topics_) {
        auto const index = static_cast<std::size_t>(partition.partition);
        if (topic.id == partition.topic)
            return index < topic.partitions.size() ? &topic.partitions[index] : nullptr;
    }
    return nullptr;
}

std::vector<std::string> ClusterView::racks_of(Partition const& partition) const
{
    std::vector<std::string> racks;
    for (BrokerId const replica : partition.replicas)
        for (MetadataBroker const& broker : brokers_)
            if (broker.broker == replica && !broker.rack.empty())
                racks.push_back(broker.rack);
    return racks;
}

std::vector<ClusterView::ReplicaRack> ClusterView::rack_of_each(Partition const& partition) const
{
    std::vector<ReplicaRack> racks;
    for (BrokerId const replica : partition.replicas) {
        auto const at =
            std::find_if(brokers_.begin(), brokers_.end(),
                         [&](MetadataBroker const& broker) { return broker.broker == replica; });
        bool const there = at != brokers_.end();
        racks.push_back({replica, there ? at->rack : std::string{}, there});
    }
    return racks;
}

void ClusterView::rebootstrap(std::vector<NodeId> const& bootstrap)
{
    nodes_ = bootstrap;
    for (Topic& topic : topics_)
        for (Partition& partition : topic.partitions)
            partition.leader = no_broker;
    ++changes_;
}

NodeId const* ClusterView::node_of(BrokerId broker) const
{
    if (brokers_.empty())
        return nullptr;
    // Ids mostly follow each other.
    auto const place = static_cast<std::size_t>(
        std::max(broker.value - brokers_.front().broker.value, std::int32_t{0}));
    if (place < brokers_.size() && brokers_[place].broker == broker)
        return &brokers_[place].node;
    auto const found = std::lower_bound(
        brokers_.begin(), brokers_.end(), broker,
        [](MetadataBroker const& known, BrokerId id) { return known.broker < id; });
    return found != brokers_.end() && found->broker == broker ? &found->node : nullptr;
}

BrokerId ClusterView::broker_at(NodeId node) const
{
    for (MetadataBroker const& known : brokers_)
        if (known.node == node)
            return known.broker;
    return no_broker;
}

ClusterView::Topic const* ClusterView::topic(std::string_view name) const
{
    for (Topic const& topic : topics_)
        if (topic.name == name)
            return &topic;
    return nullptr;
}

ClusterView::Topic const* ClusterView::topic(TopicId id) const
{
    for (Topic const& topic : topics_)
        if (topic.id == id)
            return &topic;
    return nullptr;
}

ClusterView::Topic const* ClusterView::successor(TopicId id) const
{
    if (id == TopicId{})
        return nullptr;
    for (Topic const& topic : topics_)
        if (topic.former == id)
            return &topic;
    return nullptr;
}

ClusterView::Partition const& ClusterView::partition(TopicPartition partition) const
{
    Topic const* known = topic(partition.topic);
    auto const index = static_cast<std::size_t>(partition.partition);
    return known != nullptr && index < known->partitions.size() ? known->partitions[index]
                                                                : unknown_;
}

NodeId const* ClusterView::leader_node(TopicPartition which) const
{
    BrokerId const leader = partition(which).leader;
    return leader == no_broker ? nullptr : node_of(leader);
}

}  // namespace odradek::kafka
