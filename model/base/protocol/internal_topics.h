// Kafka's own topics. A user's topic may begin with "__" too, so a prefix does not identify them.
#pragma once

#include <string_view>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka {

// The topics that only brokers may write. Source: org.apache.kafka.common.internals.Topic.
constexpr bool is_internal_topic_name(std::string_view topic)
{
    return topic == consumer_offsets_topic_name || topic == transaction_state_topic_name ||
           topic == "__share_group_state";
}

// The internal topics, and the two that Kafka uses without marking them as internal.
constexpr bool is_system_topic(std::string_view topic)
{
    return is_internal_topic_name(topic) || topic == metadata_topic_name ||
           topic == remote_log_metadata_topic_name;
}

inline bool is_system_partition(std::string_view partition)
{
    return is_system_topic(topic_of_partition(partition));
}

}  // namespace odradek::kafka
