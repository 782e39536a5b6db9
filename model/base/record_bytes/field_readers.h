// Readers for fields that FieldWriter has written.
#pragma once

#include <cstdint>

#include "model/base/protocol/topic_uuid.h"
#include "model/base/record_bytes/byte_reader.h"

namespace odradek::kafka {

// Fails for a UUID that no simulated topic can have.
inline TopicId read_topic_id(ByteReader& in)
{
    auto const topic =
        topic_of_uuid({static_cast<std::uint64_t>(in.i64()), static_cast<std::uint64_t>(in.i64())});
    if (!topic)
        in.fail("invalid topic ID");
    return topic.value_or(TopicId{});
}

template <class ReadElement>
void read_compact_array(ByteReader& in, ReadElement const& read)
{
    for (std::uint64_t left = in.unsigned_varint(); left > 1 && in.good(); --left)
        read();
}

}  // namespace odradek::kafka
