// The named cause of a violation: a bug of Kafka or a real client, Kafka's design or a setting.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/catalog/causes/cause_table.h"
#include "model/check/history.h"
#include "model/scenario/named_subject.h"
#include "sim/time.h"

namespace odradek::kafka {
struct Switch;
}

namespace odradek::kafka::explain {

struct Cause {
    using Kind = CauseCategory;

    Kind kind{Kind::known_bug};
    std::string name;  // From the table of causes, a protocol switch, or a reverted setting.
    std::string summary;
    std::string ticket{};    // Empty if no ticket is known.
    std::string fixed_in{};  // The first Kafka version with the fix; empty: no release has one.
    std::string evidence{};  // The reason for attributing this violation to it.
    bool injected{false};    // The scenario switches off a fix that its Kafka version has.
    bool allowed{false};     // An entry of `expect.allow` covers it in this violation.
    std::string title{};
    std::string settings{};  // The configuration keys that enable this cause, separated by spaces.
    std::string workaround{};
    // An occurrence of the violation that this cause explains.
    std::shared_ptr<check::Violation const> example{};
    // Set if the cause was found by reverting a setting. `expect.allow` cannot accept such a cause,
    // but can name the violation or notice given here. The string is empty for a metric bound or an
    // `expect.final` check.
    std::optional<std::string> reverted_for{};
    std::string pointer{};  // Of a reverted setting, in the scenario file.
    // Where it acted, if that is known. A loss in one topic can cause a failure in another.
    NamedSubject origin{};
    NamedSubject allow_for{};       // The names in the suggested entry of `expect.allow`.
    std::string special_case_of{};  // An entry for that cause accepts this one too.
    std::string
        assumption{};  // The value of the importer's that it rests on, and how to supply it.

    // Sets `allow_for`, for a failure of this subject.
    void limit_entry_to(NamedSubject const& failure);
};

Cause named_cause(std::string_view name);
// The cause for a protocol switch that is set to `value`, and so lacks its later fixes.
Cause switch_cause(Switch const& rule, std::size_t value);

inline std::string_view category_name(Cause const& cause)
{
    if (cause.kind == Cause::Kind::known_bug)
        return "known-bug";
    if (cause.kind == Cause::Kind::client_bug)
        return "client-bug";
    return cause.kind == Cause::Kind::setting ? "setting" : "design";
}

// Links a failure to its causes. A run has at most one violation for each invariant, partition and
// owner, which can have several causes.
struct Attribution {
    std::string invariant;  // Or the name of an `expect.final` check, metric bound or notice.
    std::string partition;  // "orders-0"; empty: the violation concerns no topic.
    Cause cause;  // The main cause: one that the scenario does not accept, if there is any.
    std::vector<Cause> other_causes{};
    // The consumer group of the violation, or the one whose problem made an `expect.final` check
    // fail.
    std::string group{};
    // The count and time tell whether a run has the same violation as its replay.
    std::uint64_t count{1};
    sim::Instant time{};
    bool partly_unexplained{false};      // Some occurrences have no known cause.
    bool accepted{false};                // `expect.allow` accepts all of its causes.
    std::string owner{};                 // The violation's workload, or Finding::about().
    std::optional<std::size_t> bound{};  // An index into Expect::metrics.
    NamedSubject subject{};

    // Keeps one cause of each name. One that fails the run comes first.
    void set_causes(std::vector<Cause> all);
    std::vector<Cause> causes() const
    {
        std::vector<Cause> all{cause};
        all.insert(all.end(), other_causes.begin(), other_causes.end());
        return all;
    }
};

}  // namespace odradek::kafka::explain
