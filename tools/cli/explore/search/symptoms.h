// Selects the findings that a search reports, and merges those of one category and cause.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli::explore {

enum class Category : std::uint8_t {
    loss,
    duplicates,
    unavailability,
    invariant,
    bound,
    failed_sends
};

struct CategoryName {
    Category category;
    char const* key;
    char const* title;
};
inline constexpr std::array<CategoryName, 6> categories{{
    {Category::loss, "loss", "Data loss"},
    {Category::duplicates, "duplicates", "Duplicates"},
    {Category::unavailability, "unavailability", "Unavailability"},
    {Category::invariant, "invariant", "Other violation"},
    {Category::bound, "bound", "Exceeded bound"},
    {Category::failed_sends, "failed-sends", "Failed sends"},
}};

inline CategoryName const& name_of(Category category)
{
    return categories[static_cast<std::size_t>(category)];
}

struct OutageLimit {
    sim::Duration longest;
    bool stated{false};  // By the user. Otherwise a longer outage is only reported.
    bool forbids_failed_sends{false};
    bool forbids_dropped_records{false};
};

struct Symptom {
    Category category{};
    bool fails{true};    // Makes `explore` fail. If false, the symptom is only reported.
    std::string name{};  // Set for Category::invariant and Category::bound.
    std::string detail{};
    std::optional<kafka::explain::Attribution> cause{};
    std::set<std::string> partitions{};  // Those with a violation.
    std::string internal_topic{};        // Set if that topic failed.
    // Recognizes the symptom in a rerun. Set only for symptoms that `odradek run` does not count as
    // failures: failed sends and dropped records.
    bool (*occurs_in)(kafka::RunResult const&){nullptr};

    std::string cause_name() const { return cause ? cause->cause.name : ""; }
    bool loses_metadata() const
    {
        return cause_name() == "metadata-quorum-data-lost" || cause_name() == "zookeeper-data-lost";
    }
    // One cause violates many invariants, so their names count only if it is unknown.
    bool same_as(Symptom const& other) const
    {
        return category == other.category && fails == other.fails &&
               cause_name() == other.cause_name() && internal_topic == other.internal_topic &&
               (cause || name == other.name);
    }
    bool breaks_guarantee() const
    {
        return fails && (category <= Category::duplicates || category == Category::invariant ||
                         loses_metadata());
    }
    // A loss hides the other violations of its cause, and lost metadata can have any effect.
    bool repeats(Symptom const& earlier) const
    {
        return same_as(earlier) || (fails && cause && cause_name() == earlier.cause_name() &&
                                    (category == Category::loss || loses_metadata()));
    }
};

// Failures that `expect.allow` accepts, by the name of their cause, or else of their invariant.
struct AcceptedFailure {
    std::optional<kafka::explain::Cause> cause;
    std::set<std::string> violations;
    std::uint64_t runs{0};
};
using AcceptedFailures = std::map<std::string, AcceptedFailure>;
AcceptedFailures accepted_in(RunRecord const& run);
void add_accepted(AcceptedFailures& total, AcceptedFailures const& more);

// Empty unless the cause is a weak setting of an internal topic.
std::string internal_topic_of_cause(std::string const& cause);

// Loss, duplicates and outages count only in `topics`.
std::vector<Symptom> select_symptoms(RunRecord const& run, std::set<std::string> const& topics,
                                     OutageLimit limit);

// Also finds a violation or an unmet expectation that select_symptoms() omits beside another
// failure.
std::optional<Symptom> find_symptom(RunRecord const& run, Symptom const& wanted,
                                    std::set<std::string> const& topics, OutageLimit limit);

// The reason why a run proves nothing; empty if there is none.
std::string inconclusive_reason(RunRecord const& run);

}  // namespace odradek::cli::explore
