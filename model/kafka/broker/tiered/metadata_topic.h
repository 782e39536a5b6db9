// The leaders of __remote_log_metadata. Unlike Kafka's embedded clients, which send Metadata
// requests, the broker uses the latest cluster metadata that it has received.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/process/out.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka::tiered {

inline constexpr Duration client_retry_backoff{100'000'000};

struct MetadataTopic {
    MetadataImage const& image;
    TopicId id;

    std::optional<NodeId> leader(std::int32_t partition) const
    {
        PartitionRegistration const* const state = image.partition({id, partition});
        BrokerRegistration const* const broker =
            state != nullptr && state->leader != no_broker ? image.broker(state->leader) : nullptr;
        return broker != nullptr ? std::optional(broker->node) : std::nullopt;
    }
    // The partition must have a leader.
    Epoch leader_epoch(std::int32_t partition) const
    {
        return image.partition({id, partition})->leader_epoch;
    }
};

}  // namespace odradek::kafka::tiered
