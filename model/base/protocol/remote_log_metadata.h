// The topic that stores the metadata of remote segments (KIP-405). Kafka does not treat it as an
// internal topic.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "model/base/protocol/murmur2.h"
#include "model/base/protocol/topic_uuid.h"

namespace odradek::kafka {

inline constexpr std::string_view remote_log_metadata_topic_name = "__remote_log_metadata";

// Source: RemoteLogMetadataTopicPartitioner.
inline std::int32_t remote_metadata_partition(DirectoryId topic, std::int32_t partition,
                                              std::int32_t partitions)
{
    std::uint32_t hash = 1;  // Java's Objects.hash.
    for (std::uint64_t const part :
         {topic.least, topic.most, static_cast<std::uint64_t>(partition)})
        hash = 31 * hash + static_cast<std::uint32_t>(part ^ part >> 32);
    std::string key;
    for (int shift = 24; shift >= 0; shift -= 8)
        key += static_cast<char>(hash >> shift & 0xff);
    return partition_for_key(key, partitions);
}

inline std::int32_t remote_metadata_partition(TopicPartition id, std::int32_t partitions)
{
    return remote_metadata_partition(uuid_of(id.topic), id.partition, partitions);
}

}  // namespace odradek::kafka
