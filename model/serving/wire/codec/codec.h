// The primitive types of Kafka's wire protocol, in the classic and the flexible encoding (KIP-482).
// A Codec either decodes or encodes, so one transfer() function per struct serves both directions.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "model/base/protocol/directory_id.h"
#include "model/base/protocol/errors.h"
#include "model/base/record_bytes/byte_reader.h"

namespace odradek::kafka::serving {

using Uuid = DirectoryId;
struct Bytes {
    std::string data;
};
// IEEE 754 binary64. The model does no floating-point arithmetic.
struct Float64 {
    std::uint64_t bits{0};
};

// The array elements of one request. A decoded element is up to 200 times its size on the wire.
inline constexpr std::int64_t max_request_elements = 200'000;

class Codec {
public:
    struct Format {
        std::int16_t version{0};
        bool flexible{false};
    };
    struct TaggedField {
        std::uint64_t tag{0};
        bool in_version{false};
        bool is_set{false};
        std::function<void()> transfer;
    };
    enum class Sequence : std::uint8_t { string, bytes, array };

    // After an error, which the reader keeps, every value decodes as zero or empty.
    Codec(ByteReader& input, Format format) : input_(&input), format_(format) {}
    Codec(std::string& output, Format format) : output_(&output), format_(format) {}

    bool has_version(int min, int max) const
    {
        return min <= format_.version && format_.version <= max;
    }
    // These write the argument and return it, or return the decoded value.
    std::int64_t integer(std::int64_t value, int width);
    std::int64_t length(Sequence kind, std::int64_t value, bool nullable);  // -1: null.
    void characters(std::string& value, std::size_t size);
    // Skips unknown tags.
    void tagged_fields(std::initializer_list<TaggedField> fields);

private:
    void read_tagged_fields(std::initializer_list<TaggedField> fields);
    void write_tagged_fields(std::initializer_list<TaggedField> fields);

    ByteReader* input_{nullptr};
    std::string* output_{nullptr};
    Format format_;
    std::int64_t elements_{0};
};

template <class T>
concept Integer = std::integral<T> || std::same_as<T, Error>;

template <Integer T>
void transfer(Codec& codec, T& value)
{
    value = static_cast<T>(codec.integer(static_cast<std::int64_t>(value), sizeof(T)));
}
void transfer(Codec& codec, Uuid& value);
void transfer(Codec& codec, Float64& value);
void transfer(Codec& codec, std::string& value);
void transfer(Codec& codec, Bytes& value);
// In a version that is not `nullable`, null is encoded as empty and rejected when decoding.
void transfer(Codec& codec, std::optional<std::string>& value, bool nullable);
void transfer(Codec& codec, std::optional<Bytes>& value, bool nullable);

template <class T>
void transfer_elements(Codec& codec, std::vector<T>& values, std::int64_t count)
{
    if (count != std::ssize(values))
        values = std::vector<T>(static_cast<std::size_t>(count));
    for (T& value : values)
        transfer(codec, value);
}

template <class T>
void transfer(Codec& codec, std::vector<T>& values)
{
    transfer_elements(codec, values,
                      codec.length(Codec::Sequence::array, std::ssize(values), false));
}

template <class T>
void transfer(Codec& codec, std::optional<std::vector<T>>& values, bool nullable)
{
    std::int64_t const count =
        codec.length(Codec::Sequence::array, values ? std::ssize(*values) : -1, nullable);
    if (count < 0)
        values.reset();
    else
        transfer_elements(codec, values ? *values : values.emplace(), count);
}

template <class Struct>
void transfer(Codec& codec, std::optional<Struct>& value, bool nullable)
{
    if (nullable && codec.integer(value ? 1 : -1, 1) < 0)
        value.reset();
    else
        transfer(codec, value ? *value : value.emplace());
}

}  // namespace odradek::kafka::serving
