// Lists the topics that the active controller knows. Kafka has no such RPC: its controller resolves
// the names in a forwarded request itself (QuorumController.findTopicIds). Model requests carry
// IDs, and the forwarding broker's own metadata may lack a topic that was just created.
#pragma once

#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka {

struct FoundTopic {
    std::string name;
    TopicId id;
    std::int32_t partitions{0};
    bool operator==(FoundTopic const&) const = default;
};
DESCRIBE(FoundTopic, name, id, partitions)

struct FindTopicsResponse {
    Error error{Error::none};
    std::vector<FoundTopic> topics;
    bool operator==(FindTopicsResponse const&) const = default;
};
DESCRIBE(FindTopicsResponse, error, topics)

struct FindTopicsRequest {
    using Response = FindTopicsResponse;
    bool operator==(FindTopicsRequest const&) const = default;
};
DESCRIBE_EMPTY(FindTopicsRequest)

}  // namespace odradek::kafka
