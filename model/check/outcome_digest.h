// A digest of a run's outcomes, as opposed to its events. It covers the observations (client
// results, log appends and truncations, elections, group changes) with their times and processes,
// so it is the same with and without fast-forwarding.
#pragma once

#include <cstdint>
#include <string>

#include "model/check/history.h"
#include "sim/trace/digest.h"

namespace odradek::kafka::check {

class OutcomeDigest {
public:
    // False for observations of the message exchange itself, which fast-forwarding omits.
    static bool covers(Observation const& observation);

    // The order of simultaneous observations does not affect the digest.
    void see(Fact const& fact);
    std::uint64_t facts() const { return facts_; }
    // 32 hexadecimal digits.
    std::string text() const;

    bool operator==(OutcomeDigest const&) const = default;

private:
    // Sums of the hashes of the individual observations.
    std::uint64_t low_{0};
    std::uint64_t high_{0};
    std::uint64_t facts_{0};
};

// Formats the hashed fields: "12.5s broker-1 BecameLeader {partition ...}".
std::string digested_text(Fact const& fact);

}  // namespace odradek::kafka::check
