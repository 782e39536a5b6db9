// The API version of a request, where it changes a server's behaviour. Each request defaults to the
// version that the simulated Java client sends.
#pragma once

#include <cstdint>

#include "sim/trace/describe.h"

namespace odradek::kafka {

struct RequestVersion {
    std::int16_t number{0};

    bool operator==(RequestVersion const&) const = default;
};
DESCRIBE(RequestVersion, number)
// It is part of the request header.
constexpr std::uint64_t wire_size_of(RequestVersion const& /*version*/) { return 0; }

constexpr bool is_before(RequestVersion version, int limit) { return version.number < limit; }

}  // namespace odradek::kafka
