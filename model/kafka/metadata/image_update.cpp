// Applies UpdateMetadata requests to an image, which is a broker's metadata cache in ZooKeeper
// mode. Source: kafka.server.metadata.ZkMetadataCache.updateMetadata.
//
// A topic may have gaps, because the controller omits partitions that have never had a leader. A
// registration without replicas represents a gap.
#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "model/base/messages/zk/update_metadata.h"
#include "model/kafka/metadata/image_state.h"
#include "sim/trace/digest.h"

namespace odradek::kafka {

namespace {

using sim::own;
using sim::Ref;
using sim::share;
using Parts = MetadataState;

// The cached result of an update, for reuse by brokers with an equal cache.
struct AppliedUpdate final : sim::Shared {
    bool full{false};
    Ref<Parts> before;
    Ref<Parts> after;
    MetadataDelta delta;
};

bool same_cache(Ref<Parts> const& a, Ref<Parts> const& b)
{
    if (a == b)
        return true;
    return a && b && a->sum_low == b->sum_low && a->sum_high == b->sum_high;
}

sim::Digest digest_of(TopicPartition id, PartitionRegistration const& partition)
{
    sim::Digest digest;
    digest.add(id.topic.value);
    digest.add(static_cast<std::uint64_t>(id.partition));
    digest.add(static_cast<std::uint64_t>(partition.leader.value));
    digest.add(static_cast<std::uint64_t>(partition.leader_epoch.value));
    digest.add(static_cast<std::uint64_t>(partition.partition_epoch.value));
    for (auto const* list : {&partition.replicas, &partition.isr}) {
        digest.add(list->size());
        for (BrokerId const broker : *list)
            digest.add(static_cast<std::uint64_t>(broker.value));
    }
    return digest;
}

sim::Digest digest_of(BrokerRegistration const& broker)
{
    sim::Digest digest;
    digest.add(static_cast<std::uint64_t>(broker.id.value));
    digest.add(static_cast<std::uint64_t>(broker.epoch.value));
    digest.add(broker.node.value);
    digest.add(broker.rack);
    return digest;
}

sim::Digest digest_of(TopicState const& topic)
{
    sim::Digest digest;
    digest.add(topic.id.value);
    digest.add(topic.name);
    return digest;
}

template <class T>
void sort_unique_ids(std::vector<T>& list)
{
    std::sort(list.begin(), list.end());
    list.erase(std::unique(list.begin(), list.end()), list.end());
}

struct Patch {
    Parts& state;
    MetadataDelta& delta;

    void count(sim::Digest const& digest, bool is_added)
    {
        state.sum_low += is_added ? digest.low() : -digest.low();
        state.sum_high += is_added ? digest.high() : -digest.high();
    }

    // Derives the history digest from the contents, so that MetadataImage::same_as compares those.
    void update_history()
    {
        state.history = {};
        state.history.add(state.sum_low);
        state.history.add(state.sum_high);
    }

    void set_brokers(std::vector<LiveBroker> const& live)
    {
        Ref<Parts::Brokers> const before = std::exchange(state.brokers, {});
        Parts::Brokers& current = own(state.brokers);
        for (LiveBroker const& broker : live) {
            BrokerRegistration registration;
            registration.id = broker.broker;
            registration.epoch = broker.epoch;
            registration.node = broker.node;
            registration.rack = broker.rack;
            registration.fenced = false;
            Ref<BrokerNode> node;
            if (before)
                if (auto const at = before->place_of(broker.broker);
                    at != before->list.end() && (*at)->registration == registration)
                    node = *at;
            if (!node) {
                delta.brokers.push_back(broker.broker);
                node = share<BrokerNode>(std::move(registration));
            }
            count(digest_of(node->registration), true);
            current.list.push_back(std::move(node));
        }
        std::sort(current.list.begin(), current.list.end(), [](auto const& a, auto const& b) {
            return a->registration.id < b->registration.id;
        });
        if (before)
            for (Ref<BrokerNode> const& node : before->list) {
                count(digest_of(node->registration), false);
                BrokerId const id = node->registration.id;
                if (auto const at = std::as_const(current).place_of(id);
                    at == current.list.end() || (*at)->registration.id != id)
                    delta.brokers.push_back(id);
            }
        sort_unique_ids(delta.brokers);
    }

    void name_topic(NamedTopic const& named)
    {
        if (TopicState const* const known = state.topics.find(named.name)) {
            if (known->id == named.topic)
                return;
            remove_topic(known->id);  // The topic was recreated; the deletion was missed.
        }
        state.topics.add(named.topic, named.name);
        count(digest_of(*state.topics.find(named.topic)), true);
        state.next_topic = std::max(state.next_topic, named.topic.next());
        delta.topics_created.push_back(named.topic);
    }

    void remove_topic(TopicId id)
    {
        Ref<TopicState> const removed = state.topics.remove(id);
        for (std::int32_t i = 0; i < removed->count; ++i)
            if (!removed->at(i).replicas.empty())
                count(digest_of({id, i}, removed->at(i)), false);
        count(digest_of(*removed), false);
        delta.topics_deleted.push_back(id);
    }

    bool has_topic(TopicId id) const { return state.topics.find(id) != nullptr; }

    void set_partition(UpdateMetadataPartition const& update)
    {
        if (!has_topic(update.partition.topic))
            return;
        Ref<PartitionNode>& node = state.topics.partition(update.partition);
        if (node && !node->registration.replicas.empty())
            count(digest_of(update.partition, node->registration), false);
        PartitionRegistration registration;
        if (update.leader != UpdateMetadataPartition::leader_during_delete) {
            registration.replicas = update.replicas;
            registration.isr = update.isr;
            registration.leader = update.leader;
            registration.leader_epoch = update.leader_epoch;
            registration.partition_epoch = update.partition_epoch;
            count(digest_of(update.partition, registration), true);
        }
        node = share<PartitionNode>(std::move(registration));
        delta.partitions.push_back(update.partition);
    }

    // Partitions that the controller has not announced yet become gaps.
    void extend_to(TopicPartition last)
    {
        if (has_topic(last.topic) && state.topics.find(last.topic)->count <= last.partition)
            state.topics.partition(last) = share<PartitionNode>(PartitionRegistration{});
    }

    // Removes the topics under deletion that have only gaps left.
    void remove_empty(std::vector<UpdateMetadataPartition> const& partitions)
    {
        TopicId last;
        for (UpdateMetadataPartition const& partition : partitions) {
            TopicId const id = partition.partition.topic;
            if (partition.leader != UpdateMetadataPartition::leader_during_delete || id == last ||
                !has_topic(id))
                continue;
            last = id;
            TopicState const& topic = *state.topics.find(id);
            bool any = false;
            for (std::int32_t i = 0; i < topic.count && !any; ++i)
                any = !topic.at(i).replicas.empty();
            if (!any)
                remove_topic(id);
        }
    }

    void remove_unnamed(std::vector<NamedTopic> const& named)
    {
        std::set<TopicId> unnamed;
        state.topics.for_each([&](TopicState const& topic) { unnamed.insert(topic.id); });
        for (NamedTopic const& named_topic : named)
            unnamed.erase(named_topic.topic);
        for (TopicId const id : unnamed)
            remove_topic(id);
    }
};

}  // namespace

void MetadataImage::apply_update(MetadataUpdate const& update, bool full, MetadataDelta& delta)
{
    auto const* const known = static_cast<AppliedUpdate const*>(update.applied.is.get());
    if (known != nullptr && known->full == full && same_cache(known->before, state_)) {
        delta = known->delta;
        Parts& state = own(state_);
        state.brokers = known->after->brokers;
        state.topics = known->after->topics;
        state.next_topic = known->after->next_topic;
        state.sum_low = known->after->sum_low;
        state.sum_high = known->after->sum_high;
        state.history = known->after->history;
        return;
    }
    Ref<AppliedUpdate> applied = share<AppliedUpdate>();
    own(applied).full = full;
    own(applied).before = state_;
    delta = {};
    Patch patch{own(state_), delta};
    patch.set_brokers(update.brokers);
    if (full)
        patch.remove_unnamed(update.topics);
    for (NamedTopic const& topic : update.topics)
        patch.name_topic(topic);
    for (UpdateMetadataPartition const& partition : update.partitions)
        patch.set_partition(partition);
    for (TopicPartition const last : update.last_internal_partitions)
        patch.extend_to(last);
    patch.remove_empty(update.partitions);
    sort_unique_ids(delta.partitions);
    sort_unique_ids(delta.topics_created);
    sort_unique_ids(delta.topics_deleted);
    patch.update_history();
    own(applied).after = state_;
    own(applied).delta = delta;
    update.applied.is = applied;
}

void MetadataImage::set_configs(std::string const& resource, ConfigMap configs)
{
    Parts& state = own(state_);
    if (configs.empty())
        state.configs.erase(resource);
    else
        state.configs[resource] = std::move(configs);
}

void MetadataImage::set_features(std::map<std::string, std::int16_t, std::less<>> levels)
{
    own(own(state_).features).levels = std::move(levels);
}

}  // namespace odradek::kafka
