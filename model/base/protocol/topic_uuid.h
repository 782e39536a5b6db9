// A topic's id as files and tools show it. Kafka draws one; ours follows from the topic's number,
// so that bytes can be made by whoever knows the number. Source: org.apache.kafka.common.Uuid.
#pragma once

#include <optional>

#include "model/base/protocol/directory_id.h"
#include "model/base/protocol/types.h"
#include "sim/random/words.h"

namespace odradek::kafka {

constexpr DirectoryId uuid_of(TopicId topic)
{
    if (topic == metadata_topic)
        return {0, 1};  // Uuid.METADATA_TOPIC_ID.
    std::uint64_t const most = sim::mix64(topic.value * 2 + 1);
    std::uint64_t const least = sim::mix64(topic.value * 2 + 2);
    // Version 4 and the variant of RFC 4122, and no text that begins with a dash.
    return {(most & 0x7fffffffffff0fff) | 0x4000,
            (least & 0x3fffffffffffffff) | 0x8000000000000000};
}

// The inverse of uuid_of(), except for the metadata topic. The topic need not exist.
constexpr std::optional<TopicId> topic_of_uuid(DirectoryId uuid)
{
    // Inverts mix64() for each value of the two bits that the variant has overwritten.
    for (std::uint64_t variant = 0; variant < 4; ++variant) {
        std::uint64_t z = uuid.least ^ variant << 62;
        z = (z ^ z >> 31 ^ z >> 62) * 0x319642b2d24d8ec3;
        z = (z ^ z >> 27 ^ z >> 54) * 0x96de1b173f119089;
        TopicId const topic{static_cast<std::uint32_t>((z ^ z >> 30 ^ z >> 60) / 2 - 1)};
        if (uuid_of(topic) == uuid)
            return topic;
    }
    return std::nullopt;
}
static_assert(topic_of_uuid(uuid_of(TopicId{123'456})) == TopicId{123'456} && !topic_of_uuid({}));

}  // namespace odradek::kafka
