// Iterates over uncompressed v2 records without copying them. Every produced record passes through
// here; read_records() is the slower reader that explains errors. Source: DefaultRecord.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <type_traits>

namespace odradek::kafka {

// Timestamp arithmetic wraps around, as it does in Java.
constexpr std::int64_t wrapping_sum(std::int64_t a, std::int64_t b)
{
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}
constexpr std::int64_t wrapping_difference(std::int64_t a, std::int64_t b)
{
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) - static_cast<std::uint64_t>(b));
}

struct RecordView {
    std::int64_t timestamp_delta{0};
    std::int32_t offset_delta{0};
    std::optional<std::string_view> key;
    std::optional<std::string_view> value;
    std::string_view fields;  // The encoded key, value and headers.
};

class RecordCursor {
public:
    explicit RecordCursor(std::string_view bytes) : rest_(bytes) {}

    bool at_end() const { return rest_.empty(); }
    // False at the end, and at a malformed record.
    bool next(RecordView& record)
    {
        std::optional<std::string_view> const bytes = field();
        if (!bytes || bytes->empty())
            return false;
        RecordCursor body(bytes->substr(1));  // Skips the attributes.
        record.timestamp_delta = body.varint<std::int64_t>();
        record.offset_delta = body.varint<std::int32_t>();
        record.fields = body.rest_;
        record.key = body.field();
        record.value = body.field();
        auto headers = body.varint<std::int32_t>();
        for (; headers > 0 && body.field(); --headers)
            body.field();
        return headers == 0 && !body.failed_ && body.at_end();
    }

private:
    template <class Signed>
    Signed varint()
    {
        using Unsigned = std::make_unsigned_t<Signed>;
        Unsigned number = 0;
        for (unsigned shift = 0; shift < 8 * sizeof number && !rest_.empty(); shift += 7) {
            Unsigned const byte = static_cast<unsigned char>(rest_.front());
            rest_.remove_prefix(1);
            number |= (byte & 0x7f) << shift;
            if (byte < 0x80)
                return static_cast<Signed>(number >> 1 ^ (0 - (number & 1)));
        }
        failed_ = true;
        return -1;
    }

    std::optional<std::string_view> field()
    {
        auto const length = varint<std::int32_t>();
        if (length < 0)
            return std::nullopt;
        auto const size = static_cast<std::size_t>(length);
        if (size > rest_.size()) {
            failed_ = true;
            return std::nullopt;
        }
        std::string_view const bytes = rest_.substr(0, size);
        rest_.remove_prefix(size);
        return bytes;
    }

    std::string_view rest_;
    bool failed_{false};
};

}  // namespace odradek::kafka
