// Finds the partitions that a request names, by the broker's own metadata. Source:
// ReplicaManager.getPartitionOrError, KafkaApis.getCurrentLeader.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "model/base/messages/produce.h"
#include "model/kafka/replica/replica_context.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

struct LocalReplica {
    TopicPartition id;
    Partition const* replica{nullptr};  // Null if there is an error. Invalid after ask().
    Error error{Error::none};           // UNKNOWN_TOPIC_OR_PARTITION if the metadata lacks it.
};
LocalReplica find_local_replica(Call const& call, std::optional<TopicId> topic, std::int32_t index);
// Also checks that the client may perform the operation on the topic.
LocalReplica find_local_replica(Call const& call, AclOperation operation, std::string const& topic,
                                std::int32_t index);

LeaderHint current_leader_of(Call const& call, TopicPartition partition);

// The first batch that ends after `offset`; empty if there is none.
BatchRef local_batch_at(Call const& call, TopicPartition partition, Offset offset);

// A negative timeout has already expired.
constexpr Duration client_timeout(std::int32_t ms)
{
    return Duration{std::int64_t{std::max(ms, 0)} * 1'000'000};
}

inline constexpr std::int8_t read_committed_level = 1;
constexpr bool is_isolation_level(std::int8_t level)
{
    return level == 0 || level == read_committed_level;
}

}  // namespace odradek::kafka::serving
