// The internal state of a metadata image. Its parts are shared between images and copied on write.
// Only the image's implementation uses this header.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/kafka/metadata/image.h"
#include "model/kafka/metadata/topic_table.h"
#include "sim/trace/digest.h"

namespace odradek::kafka {

// The lower bound of `id` in a list sorted by broker ID, with a fast path for consecutive IDs.
template <class T, class IdOf>
auto lower_bound_by_broker(std::vector<sim::Ref<T>> const& list, BrokerId id, IdOf id_of)
{
    std::int64_t const guess = list.empty() ? 0 : std::int64_t{id.value} - id_of(*list[0]).value;
    if (guess >= 0 && guess < std::ssize(list) && id_of(*list.begin()[guess]) == id)
        return list.begin() + guess;
    return std::partition_point(list.begin(), list.end(),
                                [&](sim::Ref<T> const& entry) { return id_of(*entry) < id; });
}

struct MetadataState final : sim::Shared {
    struct Brokers final : sim::Shared {
        std::vector<sim::Ref<BrokerNode>> list;  // Ascending by id.

        auto place_of(BrokerId id) const
        {
            return lower_bound_by_broker(
                list, id, [](BrokerNode const& node) { return node.registration.id; });
        }
    };
    struct Features final : sim::Shared {
        std::map<std::string, std::int16_t, std::less<>> levels;
    };
    // An index of one broker's replicas, which avoids a scan of all partitions.
    struct BrokerPartitions final : sim::Shared {
        BrokerId broker;
        PartitionSet replicas;
        std::int32_t leads{0};
    };
    struct Index final : sim::Shared {
        std::vector<sim::Ref<BrokerPartitions>> brokers;  // Ascending by id.
        PartitionSet leaderless;
        PartitionSet imbalanced;
        PartitionSet reassigning;

        auto place_of(BrokerId broker) const
        {
            return lower_bound_by_broker(
                brokers, broker, [](BrokerPartitions const& entry) { return entry.broker; });
        }
    };

    Offset end;
    Epoch last_epoch{no_epoch};
    sim::Digest history;  // Covers all applied batches: equal digests imply equal images.
    sim::Ref<Brokers> brokers;
    TopicTable topics;
    sim::SharedMap<ConfigMap> configs;  // By resource.
    sim::Ref<Features> features;
    sim::Ref<Index> index;
    TopicId next_topic{1};
    ProducerId next_producer{0};
    ZkMigrationState zk_migration{ZkMigrationState::none};
    // The state before the open transaction (KIP-868); null if none is open.
    sim::Ref<MetadataState> before_transaction;
    // For a metadata cache: the sum of the digests of its topics, partitions and brokers. Equal
    // caches have equal sums, regardless of the updates that produced them.
    std::uint64_t sum_low{0};
    std::uint64_t sum_high{0};

    // The partitions with an ELR or a last known ELR, in the record's topic or in all topics.
    std::vector<TopicPartition> with_elr(ClearElrRecord const& record) const;
    // Applies one batch. The state must not be shared yet.
    void fold(RecordBatch const& batch);
};

inline std::string topic_resource(std::string_view name) { return "topic " + std::string(name); }

}  // namespace odradek::kafka
