// The cluster's metadata at one offset of the metadata log: the fold of its records (KIP-500,
// KIP-631). Controller and brokers hold one each; equal histories share one immutable object, so a
// copy costs a reference count and a thousand brokers at the same offset cost as much as one.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/metadata/records.h"
#include "model/base/protocol/types.h"
#include "model/base/versions/metadata_version.h"
#include "model/kafka/metadata/delta.h"
#include "model/kafka/metadata/partition_set.h"
#include "model/kafka/metadata/registration.h"
#include "sim/containers/ref.h"

namespace odradek::kafka {

struct MetadataState;
struct MetadataUpdate;
struct TopicState;

// A registration as images share it: a change of one broker copies no other.
struct BrokerNode final : sim::Shared {
    BrokerNode() = default;
    explicit BrokerNode(BrokerRegistration r) : registration(std::move(r)) {}
    BrokerRegistration registration;
};

// The registered brokers inside an image, ascending by id; valid as long as the image it came from.
class BrokerList {
public:
    class Iterator {
    public:
        using value_type = BrokerRegistration;
        using difference_type = std::ptrdiff_t;
        using reference = BrokerRegistration const&;
        using pointer = BrokerRegistration const*;
        using iterator_category = std::forward_iterator_tag;

        Iterator() = default;
        explicit Iterator(sim::Ref<BrokerNode> const* at) : at_(at) {}
        reference operator*() const { return (*at_)->registration; }
        pointer operator->() const { return &(*at_)->registration; }
        Iterator& operator++()
        {
            ++at_;
            return *this;
        }
        Iterator operator++(int) { return Iterator(at_++); }
        bool operator==(Iterator const&) const = default;

    private:
        sim::Ref<BrokerNode> const* at_{nullptr};
    };

    BrokerList() = default;
    explicit BrokerList(std::vector<sim::Ref<BrokerNode>> const& list)
        : first_(list.data()), size_(list.size())
    {
    }

    Iterator begin() const { return Iterator(first_); }
    Iterator end() const { return Iterator(first_ + size_); }
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    BrokerRegistration const& operator[](std::size_t i) const { return first_[i]->registration; }
    // A copy that outlives the image.
    operator std::vector<BrokerRegistration>() const { return {begin(), end()}; }
    friend bool operator==(BrokerList const& a, BrokerList const& b)
    {
        return a.size_ == b.size_ &&
               (a.first_ == b.first_ || std::equal(a.begin(), a.end(), b.begin(), b.end()));
    }
    friend bool operator==(BrokerList const& a, std::vector<BrokerRegistration> const& b)
    {
        return std::equal(a.begin(), a.end(), b.begin(), b.end());
    }

private:
    sim::Ref<BrokerNode> const* first_{nullptr};
    std::size_t size_{0};
};

// A topic inside an image; valid as long as the image it came from.
class TopicView {
public:
    explicit TopicView(TopicState const* topic) : topic_(topic) {}

    TopicId id() const;
    std::string const& name() const;
    std::int32_t partition_count() const;
    PartitionRegistration const& partition(std::int32_t index) const;

private:
    TopicState const* topic_;
};

class MetadataImage {
public:
    MetadataImage();
    MetadataImage(MetadataImage const& other);
    MetadataImage(MetadataImage&& other) noexcept;
    MetadataImage& operator=(MetadataImage other) noexcept;
    ~MetadataImage();

    // -- Building -----------------------------------------------------------------------------
    // Applies a whole batch of the metadata log; the batch must begin at end_offset(). Says what it
    // changed, if asked. A record that cannot be applied breaks a law: it is fatal in Kafka too
    // (KAFKA-14275).
    void apply(RecordBatch const& batch, MetadataDelta* delta = nullptr);
    // Leaves this image with the batch applied last: whoever applies that batch to the same history
    // shares it instead of making an equal one. The caller ends it with forget_in when nearly
    // everybody should have it.
    void remember_in(RecordBatch const& batch) const;
    static void forget_in(RecordBatch const& batch);

    // -- The metadata cache of a broker with ZooKeeper (image_update.cpp), behind which there is no
    // log: end_offset() stays 0. Who leads how many, and what is leaderless, is not kept.
    // The controller tells it: live brokers are replaced, partitions set whatever was known of
    // them. `full`: topics that are not named go (KIP-866).
    void apply_update(MetadataUpdate const& update, bool full, MetadataDelta& delta);
    void set_configs(std::string const& resource, ConfigMap configs);
    void set_features(std::map<std::string, std::int16_t, std::less<>> levels);

    // -- Reading ------------------------------------------------------------------------------
    Offset end_offset() const;  // Of the last record applied + 1; 0 when there is none.
    Epoch last_epoch() const;   // Of the last batch applied; -1 when there is none.

    // Ascending by id.
    BrokerList brokers() const;
    BrokerRegistration const* broker(BrokerId id) const;
    bool is_active(BrokerId id) const;  // Registered, not fenced, not shutting down.

    // Ascending by id: in order of creation.
    std::vector<TopicView> topics() const;
    std::optional<TopicView> topic(TopicId id) const;
    std::optional<TopicView> topic(std::string_view name) const;
    // A topic whose name differs from this one at most in '.' and '_'.
    std::optional<TopicView> colliding_topic(std::string_view name) const;
    std::int64_t partition_count() const;  // Of all topics.
    TopicId next_topic_id() const;
    PartitionRegistration const* partition(TopicPartition partition) const;
    // "orders-0" for people; the numbers if the topic is not known.
    std::string name_of(TopicPartition partition) const;
    // Calls visit(TopicPartition, PartitionRegistration const&) in order of topic and partition.
    template <class Visit>
    void for_each_partition(Visit&& visit) const
    {
        for (TopicView const& topic : topics())
            for (std::int32_t i = 0; i < topic.partition_count(); ++i)
                visit(TopicPartition{topic.id(), i}, topic.partition(i));
    }
    // Kept while records are applied, so that no question walks all partitions (Kafka's
    // BrokersToIsrs, BrokersToElrs, imbalancedPartitions, reassigningTopics).
    PartitionSet const& replicas_of(BrokerId broker) const;  // Partitions it is a replica of.
    std::int32_t leaderships(BrokerId broker) const;         // How many it leads.
    bool leads_any(BrokerId broker) const { return leaderships(broker) > 0; }
    PartitionSet const& leaderless() const;   // Nobody leads them.
    PartitionSet const& imbalanced() const;   // Not led by their first replica.
    PartitionSet const& reassigning() const;  // Replicas are being added or removed.

    // Finalized features (KIP-584); one that is absent is at 0.
    std::map<std::string, std::int16_t, std::less<>> const& features() const;
    std::int16_t feature(std::string_view name) const;
    // Level 0 before the first record about it.
    MetadataVersion metadata_version() const;

    // Dynamic configuration of a resource ("topic orders", "group billing"); empty if it has none.
    ConfigMap const& configs(std::string const& resource) const;
    ConfigMap const& topic_configs(std::string_view topic) const;
    // The resources with this prefix that have a configuration, in alphabetical order.
    std::vector<std::string> configured_resources(std::string_view prefix = {}) const;
    // Groups that have one, by name; whether there are such groups only their coordinators know.
    std::vector<std::string> configured_groups() const;
    // Users and client ids that have quotas, as resources
    // (model/base/protocol/client_quota_entity.h).
    std::vector<std::string> configured_quotas() const;

    ProducerId next_producer_id() const;
    ZkMigrationState zk_migration() const;
    bool in_transaction() const;  // Of the metadata log: half of it is here.

    // Made by the same batches, and so equal.
    bool same_as(MetadataImage const& other) const;
    // The same object.
    bool shares_memory_with(MetadataImage const& other) const { return state_ == other.state_; }

    // -- The memory of a controller that keeps in ZooKeeper what it decides: there is no log, and
    // what is put here takes the place of what was. Topics come in any order.
    void put_broker(BrokerRegistration broker);
    void remove_broker(BrokerId broker);  // No effect if it is not there.
    void put_topic(TopicId id, std::string const& name);
    void remove_topic(TopicId id);
    // The first of a topic that are not put yet have no replicas.
    void put_partition(TopicPartition partition, PartitionRegistration registration);

private:
    sim::Ref<MetadataState> state_;  // Empty: nothing applied yet.
};

}  // namespace odradek::kafka
