// ConsumerGroupDescribe (API key 69; KIP-848, KIP-1099): what a coordinator knows of a group that
// it assigns itself. Of one group, where Kafka asks for several at once.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/group_state.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct DescribedConsumer {
    std::string member_id;
    std::string instance_id;
    std::string rack;
    std::int32_t member_epoch{0};
    std::string client_id;
    std::string host;
    std::vector<std::string> topics;
    std::string topic_regex;
    std::vector<TopicPartition> assignment;
    std::vector<TopicPartition> target;
    bool classic{false};  // It speaks the classic protocol.

    bool operator==(DescribedConsumer const&) const = default;
};
DESCRIBE(DescribedConsumer, member_id, instance_id, rack, member_epoch, client_id, host, topics,
         topic_regex, assignment, target, classic)

struct ConsumerGroupDescribeResponse {
    Error error{Error::none};
    std::string group;
    GroupState state{GroupState::dead};
    std::int32_t group_epoch{0};
    std::int32_t assignment_epoch{0};
    std::string assignor;
    std::vector<DescribedConsumer> members;

    bool operator==(ConsumerGroupDescribeResponse const&) const = default;
};
DESCRIBE(ConsumerGroupDescribeResponse, error, group, state, group_epoch, assignment_epoch,
         assignor, members)

struct ConsumerGroupDescribeRequest {
    using Response = ConsumerGroupDescribeResponse;
    static constexpr int api_key = 69;

    std::string group;

    bool operator==(ConsumerGroupDescribeRequest const&) const = default;
};
DESCRIBE(ConsumerGroupDescribeRequest, group)

}  // namespace odradek::kafka
