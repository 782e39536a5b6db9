// How each record of the metadata log changes the image. A record that cannot be applied breaks a
// law: it is fatal in Kafka too (KAFKA-14275).
#include <algorithm>
#include <array>

#include "model/base/protocol/list_of_brokers.h"
#include "model/kafka/metadata/image_state.h"
#include "sim/ensure.h"

namespace odradek::kafka {

std::vector<TopicPartition> MetadataState::with_elr(ClearElrRecord const& record) const
{
    std::vector<TopicPartition> found;
    if (!topics || !names)
        return found;
    auto const add = [&](sim::Ref<TopicState> const& topic) {
        for (std::int32_t i = 0; topic && i < topic->count; ++i)
            if (!topic->at(i).elr.empty() || !topic->at(i).last_known_elr.empty())
                found.push_back({topic->id, i});
    };
    if (record.topic.empty())
        std::ranges::for_each(topics->by_id, add);
    else if (auto const named = names->ids.find(record.topic); named != names->ids.end())
        add(topics->by_id[named->second.value - 1]);
    return found;
}

namespace {

using sim::own;
using sim::Ref;
using sim::share;
using Parts = MetadataState;

Parts::BrokerPartitions& partitions_of(Parts::Index& index, BrokerId broker)
{
    auto const place = index.brokers.begin() + (index.place_of(broker) - index.brokers.cbegin());
    if (place == index.brokers.end() || (*place)->broker != broker) {
        Ref<Parts::BrokerPartitions> entry;
        own(entry).broker = broker;
        return own(*index.brokers.insert(place, std::move(entry)));
    }
    return own(*place);
}

void set(PartitionSet& partitions, TopicPartition partition, bool in)
{
    if (in)
        partitions.insert(partition);
    else
        partitions.erase(partition);
}

std::vector<Ref<BrokerNode>>::iterator place_of(Parts::Brokers& brokers, BrokerId id)
{
    return brokers.list.begin() + (std::as_const(brokers).place_of(id) - brokers.list.cbegin());
}

// A partition was one thing and is another; none: it came, or went.
void update(Ref<Parts::Index>& shared, TopicPartition partition, PartitionRegistration const* was,
            PartitionRegistration const* is)
{
    BrokerId const led = was != nullptr ? was->leader : no_broker;
    BrokerId const leads = is != nullptr ? is->leader : no_broker;
    auto const flags = [](PartitionRegistration const* one) {
        return std::array<bool, 3>{one != nullptr && !one->has_leader(),
                                   one != nullptr && !one->has_preferred_leader(),
                                   one != nullptr && one->reassigning()};
    };
    bool const moved = was == nullptr || is == nullptr || was->replicas != is->replicas;
    if (!moved && led == leads && flags(was) == flags(is))
        return;
    Parts::Index& index = own(shared);
    if (was != nullptr && moved)
        for (BrokerId const broker : was->replicas)
            if (is == nullptr || !contains(is->replicas, broker))
                partitions_of(index, broker).replicas.erase(partition);
    if (is != nullptr && moved)
        for (BrokerId const broker : is->replicas)
            if (was == nullptr || !contains(was->replicas, broker))
                partitions_of(index, broker).replicas.insert(partition);
    if (led != leads) {
        if (led != no_broker)
            --partitions_of(index, led).leads;
        if (leads != no_broker)
            ++partitions_of(index, leads).leads;
    }
    auto const now = flags(is);
    set(index.leaderless, partition, now[0]);
    set(index.imbalanced, partition, now[1]);
    set(index.reassigning, partition, now[2]);
}

struct Fold {
    MetadataState& state;
    Offset offset;

    BrokerRegistration& broker(BrokerId id, BrokerEpoch epoch)
    {
        Parts::Brokers& brokers = own(state.brokers);
        auto const at = place_of(brokers, id);
        ENSURE(at != brokers.list.end() && (*at)->registration.id == id,
               "a change of a broker follows its registration");
        ENSURE((*at)->registration.epoch == epoch,
               "a change of a broker names its registered epoch");
        return own(*at).registration;
    }
    TopicState& topic(TopicId id)
    {
        ENSURE(id.value >= 1 && state.topics && id.value <= state.topics->by_id.size(),
               "a partition belongs to a topic");
        Ref<TopicState>& ref = own(state.topics).by_id[id.value - 1];
        ENSURE(static_cast<bool>(ref), "a partition belongs to a topic that was not deleted");
        return own(ref);
    }

    void operator()(RegisterBrokerRecord const& record)
    {
        Parts::Brokers& brokers = own(state.brokers);
        auto at = place_of(brokers, record.broker);
        if (at == brokers.list.end() || (*at)->registration.id != record.broker)
            at = brokers.list.insert(at, Ref<BrokerNode>{});
        BrokerRegistration registered{record.broker,
                                      record.broker_epoch,
                                      record.incarnation,
                                      offset,
                                      record.node,
                                      record.rack,
                                      record.fenced,
                                      record.in_controlled_shutdown,
                                      record.log_dirs,
                                      record.features,
                                      record.migrating_zk_broker,
                                      record.cordoned};
        std::sort(registered.directories.begin(), registered.directories.end());
        *at = share<BrokerNode>(std::move(registered));
    }
    void operator()(UnregisterBrokerRecord const& record)
    {
        broker(record.broker, record.broker_epoch);
        Parts::Brokers& brokers = own(state.brokers);
        brokers.list.erase(brokers.place_of(record.broker));
    }
    void operator()(TopicRecord const& record)
    {
        // ZooKeeper has given some to topics that are gone.
        bool const is_copied = state.zk_migration == ZkMigrationState::pre_migration;
        ENSURE(record.topic == state.next_topic || (is_copied && record.topic > state.next_topic),
               "topic ids are consecutive");
        state.next_topic = record.topic.next();
        if (is_copied)
            own(state.topics).by_id.resize(record.topic.value - 1);
        Ref<TopicState> ref;
        TopicState& topic = own(ref);
        topic.id = record.topic;
        topic.name = record.name;
        own(state.topics).by_id.push_back(std::move(ref));
        bool const is_new = own(state.names).ids.emplace(record.name, record.topic).second;
        ENSURE(is_new, "a topic's name is not taken");
    }
    void operator()(PartitionRecord const& record)
    {
        TopicState& owner = topic(record.partition.topic);
        ENSURE(record.partition.partition == owner.count, "a topic's partitions are consecutive");
        if (owner.count % static_cast<std::int32_t>(TopicState::chunk_size) == 0)
            owner.chunks.push_back(share<TopicState::Chunk>());
        ++owner.count;
        Ref<PartitionNode> node = share<PartitionNode>(PartitionRegistration{
            record.replicas, record.isr, record.leader, record.leader_epoch, record.partition_epoch,
            record.recovery, record.adding_replicas, record.removing_replicas,
            record.eligible_leader_replicas, record.last_known_elr, record.directories});
        update(state.index, record.partition, nullptr, &node->registration);
        own(owner.chunks.back()).partitions.push_back(std::move(node));
    }
    void operator()(PartitionChangeRecord const& record)
    {
        change(topic(record.partition.topic), record);
    }
    void change(TopicState& owner, PartitionChangeRecord const& record)
    {
        ENSURE(record.partition.partition >= 0 && record.partition.partition < owner.count,
               "a changed partition exists");
        auto const index = static_cast<std::size_t>(record.partition.partition);
        Ref<PartitionNode>& node = own(owner.chunks[index / TopicState::chunk_size])
                                       .partitions[index % TopicState::chunk_size];
        Ref<PartitionNode> merged = share<PartitionNode>(merge(node->registration, record));
        update(state.index, record.partition, &node->registration, &merged->registration);
        node = std::move(merged);
    }
    void operator()(ClearElrRecord const& record)
    {
        for (TopicPartition const partition : state.with_elr(record)) {
            PartitionChangeRecord cleared;
            cleared.partition = partition;
            cleared.eligible_leader_replicas.emplace();
            cleared.last_known_elr.emplace();
            change(topic(partition.topic), cleared);
        }
    }
    void operator()(FeatureLevelRecord const& record)
    {
        Parts::Features& features = own(state.features);
        if (record.level == 0)
            features.levels.erase(record.name);
        else
            features.levels[record.name] = record.level;
    }
    void operator()(RemoveTopicRecord const& record)
    {
        TopicState const& removed = topic(record.topic);
        std::string const name = removed.name;
        for (std::int32_t i = 0; i < removed.count; ++i)
            update(state.index, {record.topic, i}, &removed.at(i), nullptr);
        own(state.topics).by_id[record.topic.value - 1] = {};
        own(state.names).ids.erase(name);
        if (state.configs && state.configs->by_resource.count(topic_resource(name)) != 0)
            own(state.configs).by_resource.erase(topic_resource(name));
    }
    void operator()(ConfigRecord const& record)
    {
        Parts::Configs& configs = own(state.configs);
        if (record.value) {
            configs.by_resource[record.resource][record.key] = *record.value;
            return;
        }
        auto const at = configs.by_resource.find(record.resource);
        if (at == configs.by_resource.end())
            return;
        at->second.erase(record.key);
        if (at->second.empty())
            configs.by_resource.erase(at);
    }
    void operator()(ProducerIdsRecord const& record)
    {
        ENSURE(record.next > state.next_producer, "producer id blocks are consecutive");
        state.next_producer = record.next;
    }
    void operator()(BrokerRegistrationChangeRecord const& record)
    {
        BrokerRegistration& changed = broker(record.broker, record.broker_epoch);
        if (record.fenced)
            changed.fenced = *record.fenced;
        if (record.in_controlled_shutdown)
            changed.in_controlled_shutdown = *record.in_controlled_shutdown;
        if (record.cordoned_log_dirs.value)
            changed.cordoned = *record.cordoned_log_dirs.value;
        if (record.log_dirs) {
            changed.directories = *record.log_dirs;
            std::sort(changed.directories.begin(), changed.directories.end());
        }
    }
    void operator()(ZkMigrationStateRecord const& record)
    {
        ENSURE(record.state >= state.zk_migration, "the migration state only advances");
        state.zk_migration = record.state;
        if (record.next_topic > state.next_topic) {
            state.next_topic = record.next_topic;
            own(state.topics).by_id.resize(record.next_topic.value - 1);
        }
    }
    // OffsetControlManager: what an aborted transaction has changed was never there.
    void operator()(BeginTransactionRecord const&)
    {
        ENSURE(!state.before_transaction, "metadata transactions do not overlap");
        state.before_transaction = share<MetadataState>(state);
    }
    void operator()(EndTransactionRecord const&)
    {
        ENSURE(state.before_transaction, "a transaction that ends has begun");
        state.before_transaction = {};
    }
    void operator()(AbortTransactionRecord const&)
    {
        ENSURE(state.before_transaction, "a transaction that is aborted has begun");
        Ref<MetadataState> const before = state.before_transaction;
        state = *before;
    }
    void operator()(NoOpRecord const&) {}
    void operator()(LeaderChangeMessage const&) {}
    void operator()(KRaftVersionRecord const&) {}
    void operator()(VotersRecord const&) {}
};

}  // namespace

void MetadataState::fold(RecordBatch const& batch)
{
    Fold into{*this, batch.base_offset};
    for (MetadataRecord const& record :
         static_cast<MetadataRecords const&>(*batch.contents).records) {
        std::visit(into, record);
        into.offset += 1;
    }
    end = batch.end_offset();
    last_epoch = batch.leader_epoch;
}

// -- Without a log --------------------------------------------------------------------------------

void MetadataImage::put_broker(BrokerRegistration broker)
{
    Parts::Brokers& brokers = own(own(state_).brokers);
    auto at = place_of(brokers, broker.id);
    if (at == brokers.list.end() || (*at)->registration.id != broker.id)
        at = brokers.list.insert(at, Ref<BrokerNode>{});
    *at = share<BrokerNode>(std::move(broker));
}

void MetadataImage::remove_broker(BrokerId broker)
{
    if (this->broker(broker) == nullptr)
        return;
    Parts::Brokers& brokers = own(own(state_).brokers);
    brokers.list.erase(place_of(brokers, broker));
}

void MetadataImage::put_topic(TopicId id, std::string const& name)
{
    MetadataState& state = own(state_);
    Parts::Topics& topics = own(state.topics);
    if (topics.by_id.size() < id.value)
        topics.by_id.resize(id.value);
    ENSURE(!topics.by_id[id.value - 1], "topic ids are unique");
    TopicState& topic = own(topics.by_id[id.value - 1]);
    topic.id = id;
    topic.name = name;
    bool const is_new = own(state.names).ids.emplace(name, id).second;
    ENSURE(is_new, "a topic's name is not taken");
    state.next_topic = std::max(state.next_topic, id.next());
}

void MetadataImage::remove_topic(TopicId id)
{
    MetadataState& state = own(state_);
    Fold{state, {}}(RemoveTopicRecord{id});
}

void MetadataImage::put_partition(TopicPartition partition, PartitionRegistration registration)
{
    MetadataState& state = own(state_);
    TopicState& owner = Fold{state, {}}.topic(partition.topic);
    auto const index = static_cast<std::size_t>(partition.partition);
    for (; owner.count <= partition.partition; ++owner.count) {
        if (static_cast<std::size_t>(owner.count) % TopicState::chunk_size == 0)
            owner.chunks.push_back(share<TopicState::Chunk>());
        own(owner.chunks.back())
            .partitions.push_back(share<PartitionNode>(PartitionRegistration{}));
    }
    Ref<PartitionNode>& node = own(owner.chunks[index / TopicState::chunk_size])
                                   .partitions[index % TopicState::chunk_size];
    bool const is_new = node->registration.replicas.empty();
    Ref<PartitionNode> const now = share<PartitionNode>(std::move(registration));
    update(state.index, partition, is_new ? nullptr : &node->registration, &now->registration);
    node = now;
}

}  // namespace odradek::kafka
