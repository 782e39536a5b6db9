// The search for the fewest changes that remove a finding. A command supplies the candidates, and
// the runs that decide whether a set of them is a cure.
#pragma once

#include <functional>
#include <ranges>
#include <utility>

#include "model/causes/experiment.h"

namespace odradek::cli {

using kafka::explain::ChangeSet;
using CureCheck = std::function<bool(ChangeSet const&)>;

// Takes the first of the `candidates` that is a cure, and removes the changes that it does not
// need; those at its end are kept if possible. Empty if none is a cure. Later candidates are not
// read, so they can be a view whose elements cost runs.
template <std::ranges::input_range Candidates>
ChangeSet first_cure(Candidates&& candidates, CureCheck const& cures)
{
    constexpr auto smallest = kafka::explain::Experiment<bool>::smallest_cure;
    for (ChangeSet const& changes : std::forward<Candidates>(candidates))
        // A change that only another one needed can go once that one has gone.
        if (ChangeSet const cure = smallest(changes, cures); !cure.empty())
            return smallest(cure, cures);
    return {};
}

}  // namespace odradek::cli
