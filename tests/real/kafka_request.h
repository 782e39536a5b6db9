// A request as Kafka's clients frame it, for tests that only look at the header.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::tests {

inline std::string big_endian_bytes(std::uint64_t number, int size)
{
    std::string bytes;
    for (int i = size - 1; i >= 0; --i)
        bytes += static_cast<char>(number >> (8 * i) & 0xff);
    return bytes;
}

// ApiVersions of version 0, with `body` after the header.
inline std::string request_of(std::string_view client_id, std::string_view body)
{
    std::string const rest = big_endian_bytes(18, 2) + big_endian_bytes(0, 2) +
                             big_endian_bytes(7, 4) + big_endian_bytes(client_id.size(), 2) +
                             std::string{client_id} + std::string{body};
    return big_endian_bytes(rest.size(), 4) + rest;
}

}  // namespace odradek::tests
