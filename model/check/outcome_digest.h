// The second digest of a run: not of its events but of what came of them. It is over every fact
// that a process states (what clients were told, appends and cuts of logs, elections, groups) with
// its moment and who stated it, so it is the same whether rounds were reckoned or made.
#pragma once

#include <cstdint>
#include <string>

#include "model/check/history.h"
#include "sim/trace/digest.h"

namespace odradek::kafka::check {

class OutcomeDigest {
public:
    // False of a fact about the exchange of messages itself, which a reckoned round does not state.
    static bool covers(Observation const& fact);

    // Facts of one moment may come in any order.
    void see(Fact const& fact);
    std::uint64_t facts() const { return facts_; }
    // 32 hexadecimal digits.
    std::string text() const;

    bool operator==(OutcomeDigest const&) const = default;

private:
    // Sums of the digests of single facts.
    std::uint64_t low_{0};
    std::uint64_t high_{0};
    std::uint64_t facts_{0};
};

// "12.5s broker-1 BecameLeader {partition ...}": all that the digest knows of it.
std::string digested_text(Fact const& fact);

}  // namespace odradek::kafka::check
