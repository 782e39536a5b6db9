// Reports the violations of one share partition.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/protocol/share_state.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::share_check {

// A check::Moment that can be compared, and can be unset.
struct Stamp : check::Moment {
    explicit operator bool() const { return time != sim::Instant{}; }
    bool operator==(Stamp const& other) const { return time == other.time && event == other.event; }
};

inline std::string offsets(Offset begin, Offset end)
{
    return check::offsets_text(begin.value, end.value);
}

struct Reporter {
    SharePartitionKey const& key;
    Stamp now;
    Names const& names;
    check::Verdicts& verdicts;

    void violated(LawId invariant, std::int64_t count, std::string const& message,
                  std::vector<check::Proof> proofs = {}, check::ViolationReason reason = {}) const
    {
        verdicts.violated(
            invariant,
            concerning({.group = key.group},
                       check::violation_with_life(
                           key.partition, now, static_cast<std::uint64_t>(count),
                           "share group " + key.group + ": " + message, std::move(proofs)),
                       reason));
    }
    // The current event contradicts an earlier one.
    void contradicts(LawId invariant, std::int64_t count, std::string const& message,
                     check::Proof earlier = {}) const
    {
        violated(invariant, count, message, {std::move(earlier), {now, message}});
    }
};

}  // namespace odradek::kafka::share_check
