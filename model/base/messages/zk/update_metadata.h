// UpdateMetadata (API key 6, until 4.0). The controller of a ZooKeeper cluster sends the live
// brokers and partition leaders to every broker, which serves client metadata from them.
#pragma once

#include <vector>

#include "model/base/messages/zk/leader_and_isr.h"
#include "sim/containers/ref.h"

namespace odradek::kafka {

struct UpdateMetadataResponse {
    Error error{Error::none};

    bool operator==(UpdateMetadataResponse const&) const = default;
};
DESCRIBE(UpdateMetadataResponse, error)

struct UpdateMetadataPartition {
    static constexpr BrokerId leader_during_delete{-2};  // Removes the partition from the cache.

    TopicPartition partition;
    Epoch controller_epoch;
    BrokerId leader{no_broker};
    Epoch leader_epoch;
    std::vector<BrokerId> isr;
    PartitionEpoch partition_epoch;
    std::vector<BrokerId> replicas;

    bool operator==(UpdateMetadataPartition const&) const = default;
};
DESCRIBE(UpdateMetadataPartition, partition, controller_epoch, leader, leader_epoch, isr,
         partition_epoch, replicas)

// A cached result that later recipients of the same message can reuse. A copy starts empty.
struct CachedUpdateResult {
    sim::Ref<sim::Shared> is;

    CachedUpdateResult() = default;
    CachedUpdateResult(CachedUpdateResult const&) {}
    CachedUpdateResult& operator=(CachedUpdateResult const&) = delete;
};

// Built once and shared by the requests to all brokers.
struct MetadataUpdate final : sim::Shared {
    std::vector<NamedTopic> topics;
    std::vector<UpdateMetadataPartition> partitions;
    std::vector<LiveBroker> brokers;  // All live brokers.
    // The last partition of each internal topic in `topics`. A broker needs the full count to map a
    // key to its coordinator, even if the controller has announced only some partitions. Kafka's
    // request has no such field: KafkaServer.startup reads ZooKeeper or the configuration.
    std::vector<TopicPartition> last_internal_partitions{};

    // Caches the result of MetadataImage::apply_update. It affects only performance.
    mutable CachedUpdateResult applied{};
};
template <class Visit>
void describe_fields(MetadataUpdate const& update, Visit&& visit)
{
    visit("topics", update.topics);
    visit("partitions", update.partitions);
    visit("brokers", update.brokers);
}
constexpr char const* describe_name(MetadataUpdate const*) { return "MetadataUpdate"; }

struct UpdateMetadataRequest {
    using Response = UpdateMetadataResponse;
    static constexpr int api_key = 6;

    ControllerHeader from;
    bool full{false};  // Replaces all cached metadata (KIP-866).
    sim::Ref<MetadataUpdate> update;

    bool operator==(UpdateMetadataRequest const&) const = default;
};
DESCRIBE(UpdateMetadataRequest, from, full, update)

}  // namespace odradek::kafka
