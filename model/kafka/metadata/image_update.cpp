// An image as the metadata cache of a broker with ZooKeeper: patched by what the controller tells.
// Source: kafka.server.metadata.ZkMetadataCache.updateMetadata.
//
// A topic may have gaps: partitions that have never had a leader are not told. In a gap stands a
// registration without replicas.
#include <algorithm>
#include <cstddef>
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

// An update as somebody has applied it.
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
void sort_once(std::vector<T>& list)
{
    std::sort(list.begin(), list.end());
    list.erase(std::unique(list.begin(), list.end()), list.end());
}

struct Patch {
    Parts& state;
    MetadataDelta& delta;

    void count(sim::Digest const& digest, bool in)
    {
        state.sum_low += in ? digest.low() : -digest.low();
        state.sum_high += in ? digest.high() : -digest.high();
    }

    // Whoever compares histories (MetadataImage::same_as) compares contents.
    void sign()
    {
        state.history = {};
        state.history.add(state.sum_low);
        state.history.add(state.sum_high);
    }

    void set_brokers(std::vector<LiveBroker> const& live)
    {
        Ref<Parts::Brokers> const before = std::exchange(state.brokers, {});
        Parts::Brokers& now = own(state.brokers);
        for (LiveBroker const& one : live) {
            BrokerRegistration is;
            is.id = one.broker;
            is.epoch = one.epoch;
            is.node = one.node;
            is.rack = one.rack;
            is.fenced = false;
            Ref<BrokerNode> node;
            if (before)
                if (auto const at = before->place_of(one.broker);
                    at != before->list.end() && (*at)->registration == is)
                    node = *at;
            if (!node) {
                delta.brokers.push_back(one.broker);
                node = share<BrokerNode>(std::move(is));
            }
            count(digest_of(node->registration), true);
            now.list.push_back(std::move(node));
        }
        std::sort(now.list.begin(), now.list.end(), [](auto const& a, auto const& b) {
            return a->registration.id < b->registration.id;
        });
        if (before)
            for (Ref<BrokerNode> const& node : before->list) {
                count(digest_of(node->registration), false);
                BrokerId const id = node->registration.id;
                if (auto const at = std::as_const(now).place_of(id);
                    at == now.list.end() || (*at)->registration.id != id)
                    delta.brokers.push_back(id);
            }
        sort_once(delta.brokers);
    }

    void name_topic(NamedTopic const& named)
    {
        Parts::NamedTopics& names = own(state.names);
        auto const [at, is_new] = names.ids.emplace(named.name, named.topic);
        if (!is_new && at->second == named.topic)
            return;
        if (!is_new) {  // Deleted and created again, unheard.
            remove_topic(at->second);
            own(state.names).ids[named.name] = named.topic;
        }
        Parts::Topics& topics = own(state.topics);
        if (topics.by_id.size() < named.topic.value)
            topics.by_id.resize(named.topic.value);
        TopicState& topic = own(topics.by_id[named.topic.value - 1]);
        topic.id = named.topic;
        topic.name = named.name;
        count(digest_of(topic), true);
        state.next_topic = std::max(state.next_topic, named.topic.next());
        delta.topics_created.push_back(named.topic);
    }

    void remove_topic(TopicId id)
    {
        Ref<TopicState> const gone = std::exchange(own(state.topics).by_id[id.value - 1], {});
        for (std::int32_t i = 0; i < gone->count; ++i)
            if (!gone->at(i).replicas.empty())
                count(digest_of({id, i}, gone->at(i)), false);
        count(digest_of(*gone), false);
        own(state.names).ids.erase(gone->name);
        delta.topics_deleted.push_back(id);
    }

    bool knows(TopicId id) const
    {
        return state.topics && id.value >= 1 && id.value <= state.topics->by_id.size() &&
               state.topics->by_id[id.value - 1];
    }

    Ref<PartitionNode>& place_in(TopicState& topic, std::int32_t index)
    {
        auto const place = static_cast<std::size_t>(index);
        for (; topic.count <= index; ++topic.count) {
            if (static_cast<std::size_t>(topic.count) % TopicState::chunk_size == 0)
                topic.chunks.push_back(share<TopicState::Chunk>());
            own(topic.chunks.back())
                .partitions.push_back(share<PartitionNode>(PartitionRegistration{}));
        }
        return own(topic.chunks[place / TopicState::chunk_size])
            .partitions[place % TopicState::chunk_size];
    }

    void set_partition(UpdateMetadataPartition const& told)
    {
        if (!knows(told.partition.topic))
            return;
        TopicState& topic = own(own(state.topics).by_id[told.partition.topic.value - 1]);
        Ref<PartitionNode>& node = place_in(topic, told.partition.partition);
        if (!node->registration.replicas.empty())
            count(digest_of(told.partition, node->registration), false);
        PartitionRegistration is;
        if (told.leader != UpdateMetadataPartition::leader_during_delete) {
            is.replicas = told.replicas;
            is.isr = told.isr;
            is.leader = told.leader;
            is.leader_epoch = told.leader_epoch;
            is.partition_epoch = told.partition_epoch;
            count(digest_of(told.partition, is), true);
        }
        node = share<PartitionNode>(std::move(is));
        delta.partitions.push_back(told.partition);
    }

    // Those of which nothing is left but gaps.
    void remove_empty(std::vector<UpdateMetadataPartition> const& told)
    {
        TopicId last;
        for (UpdateMetadataPartition const& one : told) {
            TopicId const id = one.partition.topic;
            if (one.leader != UpdateMetadataPartition::leader_during_delete || id == last ||
                !knows(id))
                continue;
            last = id;
            TopicState const& topic = *state.topics->by_id[id.value - 1];
            bool any = false;
            for (std::int32_t i = 0; i < topic.count && !any; ++i)
                any = !topic.at(i).replicas.empty();
            if (!any)
                remove_topic(id);
        }
    }

    void remove_unnamed(std::vector<NamedTopic> const& named)
    {
        if (!state.topics)
            return;
        std::vector<TopicId> unnamed;
        for (Ref<TopicState> const& topic : state.topics->by_id)
            if (topic && std::none_of(named.begin(), named.end(), [&](NamedTopic const& one) {
                    return one.topic == topic->id;
                }))
                unnamed.push_back(topic->id);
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
        state.names = known->after->names;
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
    patch.remove_empty(update.partitions);
    sort_once(delta.partitions);
    sort_once(delta.topics_created);
    sort_once(delta.topics_deleted);
    patch.sign();
    own(applied).after = state_;
    own(applied).delta = delta;
    update.applied.is = applied;
}

void MetadataImage::set_configs(std::string const& resource, ConfigMap configs)
{
    Parts& state = own(state_);
    if (configs.empty()) {
        if (state.configs)
            own(state.configs).by_resource.erase(resource);
        return;
    }
    own(state.configs).by_resource[resource] = std::move(configs);
}

void MetadataImage::set_features(std::map<std::string, std::int16_t, std::less<>> levels)
{
    own(own(state_).features).levels = std::move(levels);
}

}  // namespace odradek::kafka
