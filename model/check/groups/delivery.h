// How often each record was worked on that a group is done with: what its delivery guarantee comes
// to.
#pragma once

#include <cstdint>

namespace odradek::kafka::check {

struct Delivery {
    std::uint64_t once{0};
    std::uint64_t repeated{0};  // Twice or more.
    std::uint64_t lost{0};      // Never, and never will be.
    // As who reads the group's results finds it; else as its members have worked.
    bool by_results{false};
};

}  // namespace odradek::kafka::check
