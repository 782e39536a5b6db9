// The named cause of a violation: a known Kafka bug, Kafka's design or one of the user's settings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka::explain {

struct Cause {
    enum class Kind : std::uint8_t { known_bug, design, setting };

    Kind kind{Kind::known_bug};
    std::string name;  // A protocol switch, or listed in model/base/catalog/cause_names.cpp.
    std::string summary;
    std::string ticket{};    // Empty: none is known.
    std::string fixed_in{};  // The first Kafka version with the fix; empty: no release has one.
    std::string evidence{};  // The reason for attributing this violation to it.
    bool injected{false};    // The Kafka version has the fix, and the scenario switches it off.
    bool allowed{false};     // An entry of `expect.allow` covers it in this violation.
};

inline std::string_view category_name(Cause const& cause)
{
    if (cause.kind == Cause::Kind::known_bug)
        return "known-bug";
    return cause.kind == Cause::Kind::setting ? "setting" : "design";
}

// A run has at most one violation for each invariant and partition, which can have several causes.
struct Attribution {
    std::string invariant;  // Or a final state that was not reached.
    std::string partition;  // "orders-0"; empty: the violation concerns no topic.
    Cause cause;            // If the scenario accepts only some causes, one of the others.
    std::vector<Cause> other_causes{};
    std::string group{};  // Only for a final state that an incident of this group prevents.
    // The count and time tell whether a run has the same violation as its replay.
    std::uint64_t count{1};
    sim::Instant time{};
    std::optional<std::size_t> violation{};  // Its index in the run's result.
    bool partly_unexplained{false};          // Some occurrences have no known cause.
    bool accepted{false};                    // `expect.allow` accepts all of its causes.

    std::vector<Cause> causes() const
    {
        std::vector<Cause> all{cause};
        all.insert(all.end(), other_causes.begin(), other_causes.end());
        return all;
    }
};

}  // namespace odradek::kafka::explain
