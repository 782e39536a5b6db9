// The topics that only brokers may write. Source: org.apache.kafka.common.internals.Topic.
#pragma once

#include <string_view>

#include "model/base/protocol/transaction_state.h"

namespace odradek::kafka {

constexpr bool is_internal_topic_name(std::string_view topic)
{
    return topic == consumer_offsets_topic_name || topic == transaction_state_topic_name ||
           topic == "__share_group_state";
}

}  // namespace odradek::kafka
