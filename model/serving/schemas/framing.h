// The prefix that Confluent's serializers give a record: a zero byte, the schema's ID, and for
// Protobuf the indexes of the message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/serving/formats/format.h"

namespace odradek::kafka::serving {

inline constexpr std::size_t schema_id_prefix_bytes = 5;

// `message` is empty unless the format is Protobuf.
inline std::string framing_prefix(std::int32_t id, MessageIndexes const& message)
{
    std::string prefix(1, '\0');
    put_i32(prefix, id);
    if (message == MessageIndexes{0})  // It has a short form.
        return prefix + '\0';
    if (!message.empty())
        put_varint(prefix, std::ssize(message));
    for (std::int32_t const index : message)
        put_varint(prefix, index);
    return prefix;
}

inline std::optional<std::int32_t> framed_schema_id(std::string_view bytes)
{
    if (bytes.size() < schema_id_prefix_bytes || bytes.front() != '\0')
        return std::nullopt;
    return ByteReader(bytes.substr(1)).i32();
}

// Removes the indexes from the start of `bytes`. Throws a FormatError.
inline MessageIndexes take_message_indexes(std::string_view& bytes)
{
    ByteReader reader(bytes);
    std::int32_t const count = reader.varint();
    MessageIndexes indexes;
    while (reader.good() && std::ssize(indexes) < count && indexes.size() < max_value_depth)
        indexes.push_back(reader.varint());
    if (!reader.good() || std::ssize(indexes) != count)
        throw FormatError("it has no valid message indexes after the schema ID");
    bytes.remove_prefix(reader.position());
    return count == 0 ? MessageIndexes{0} : indexes;
}

}  // namespace odradek::kafka::serving
