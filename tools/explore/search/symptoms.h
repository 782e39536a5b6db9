// Classifies the failures of a finished run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/run/one_run.h"

namespace odradek::cli::explore {

enum class Category : std::uint8_t { loss, duplicates, unavailability, invariant, bound };

struct CategoryName {
    Category category;
    char const* key;
    char const* title;
};
inline constexpr std::array<CategoryName, 5> categories{{
    {Category::loss, "loss", "Data loss"},
    {Category::duplicates, "duplicates", "Duplicates"},
    {Category::unavailability, "unavailability", "Unavailability"},
    {Category::invariant, "invariant", "Other violation"},
    {Category::bound, "bound", "Exceeded bound"},
}};

inline CategoryName const& name_of(Category category)
{
    return categories[static_cast<std::size_t>(category)];
}

struct OutageLimit {
    sim::Duration longest;
    bool stated{false};  // By the user. Otherwise a longer outage is only reported.
};

struct Symptom {
    Category category{};
    bool fails{true};    // The gate.
    std::string name{};  // Of the invariant or bound, in those two categories.
    std::string detail{};

    bool same_as(Symptom const& other) const
    {
        return category == other.category && fails == other.fails && name == other.name;
    }
};

// Loss, duplicates and outages count only in `topics`.
std::vector<Symptom> symptoms_of(RunRecord const& run, std::set<std::string> const& topics,
                                 OutageLimit limit);

// Also finds a violation or an unmet expectation that symptoms_of() omits beside another failure.
std::optional<Symptom> find_symptom(RunRecord const& run, Symptom const& wanted,
                                    std::set<std::string> const& topics, OutageLimit limit);

// The reason why a run proves nothing; empty if there is none.
std::string inconclusive_reason(RunRecord const& run);

}  // namespace odradek::cli::explore
