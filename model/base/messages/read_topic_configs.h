// Makes a server in ZooKeeper mode read topic configs from ZooKeeper, for an external client's
// DescribeConfigs. It never crosses the network. Source: ZkConfigRepository.
#pragma once

#include <string>
#include <vector>

#include "model/base/messages/create_topics.h"

namespace odradek::kafka {

struct ReadTopicConfigsResponse {
    Error error{Error::none};
    std::vector<std::vector<ConfigEntry>> configs;  // In request order.
    bool operator==(ReadTopicConfigsResponse const&) const = default;
};
DESCRIBE(ReadTopicConfigsResponse, error, configs)

struct ReadTopicConfigsRequest {
    using Response = ReadTopicConfigsResponse;

    std::vector<std::string> topics;
    bool operator==(ReadTopicConfigsRequest const&) const = default;
};
DESCRIBE(ReadTopicConfigsRequest, topics)

}  // namespace odradek::kafka
