// The response to FindTopics, which the controllers of both modes give from their image.
#pragma once

#include "model/base/messages/find_topics.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

inline FindTopicsResponse list_topics(MetadataImage const& image)
{
    FindTopicsResponse response;
    for (TopicView const& topic : image.topics())
        response.topics.push_back({topic.name(), topic.id(), topic.partition_count()});
    return response;
}

}  // namespace odradek::kafka
