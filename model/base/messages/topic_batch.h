// Changes of many topics in one round trip to a KRaft controller. Kafka's CreateTopics,
// CreatePartitions and DeleteTopics each take a list, whereas the model's requests name one topic.
#pragma once

#include <vector>

#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"

namespace odradek::kafka {

// The lists are parallel to the request's, and empty if there is an error.
struct TopicBatchResponse {
    Error error{Error::none};
    std::vector<CreateTopicsResponse> creations;
    std::vector<CreatePartitionsResponse> additions;
    std::vector<DeleteTopicsResponse> deletions;
    bool operator==(TopicBatchResponse const&) const = default;
};
DESCRIBE(TopicBatchResponse, error, creations, additions, deletions)

struct TopicBatchRequest {
    using Response = TopicBatchResponse;

    std::vector<CreateTopicsRequest> creations;
    std::vector<CreatePartitionsRequest> additions;
    std::vector<DeleteTopicsRequest> deletions;
    bool operator==(TopicBatchRequest const&) const = default;
};
DESCRIBE(TopicBatchRequest, creations, additions, deletions)

}  // namespace odradek::kafka
