// A message of Protocol Buffers, written field by field:
// https://protobuf.dev/programming-guides/encoding
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::report {

class Protobuf {
public:
    // int32, int64, uint64, bool and enums.
    Protobuf& number(std::uint32_t field, std::uint64_t value)
    {
        varint(std::uint64_t{field} << 3);
        varint(value);
        return *this;
    }
    Protobuf& fixed64(std::uint32_t field, std::uint64_t value)
    {
        varint(std::uint64_t{field} << 3 | 1);
        for (int byte = 0; byte < 8; ++byte)
            bytes_ += static_cast<char>(value >> (8 * byte) & 0xff);
        return *this;
    }
    Protobuf& text(std::uint32_t field, std::string_view value)
    {
        varint(std::uint64_t{field} << 3 | 2);
        varint(value.size());
        bytes_ += value;
        return *this;
    }
    Protobuf& message(std::uint32_t field, Protobuf const& value)
    {
        return text(field, value.bytes_);
    }

    std::string const& bytes() const { return bytes_; }

private:
    void varint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7)
            bytes_ += static_cast<char>(value | 0x80);
        bytes_ += static_cast<char>(value);
    }

    std::string bytes_;
};

}  // namespace odradek::report
