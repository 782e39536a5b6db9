// The named cause of a violation: a known Kafka bug, or behaviour that Kafka has by design.
#pragma once

#include <cstdint>
#include <string>

namespace odradek::kafka::explain {

struct Cause {
    enum class Kind : std::uint8_t { known_bug, design };

    Kind kind{Kind::known_bug};
    std::string name;
    std::string summary;
    std::string ticket{};    // Empty: none is known.
    std::string fixed_in{};  // The first Kafka version with the fix; empty: no release has one.
    std::string evidence{};  // The reason for attributing this violation to it.
};

// A run has at most one violation for each invariant and partition.
struct Attribution {
    std::string invariant;
    std::string partition;  // "orders-0"; empty: the violation concerns no topic.
    Cause cause;
};

}  // namespace odradek::kafka::explain
