#include "model/cluster/faults/fault_periods.h"

#include <algorithm>

#include "model/scenario/verbs.h"

namespace odradek::kafka {

FaultPeriods::FaultPeriods(std::vector<Deed> const& applied, sim::Instant heal_time)
{
    constexpr sim::Duration recovery{45'000'000'000};  // The default session.timeout.ms.
    for (Deed const& step : applied) {
        VerbRow const& row = verb_row(step.action.verb);
        // The purpose of these steps is to make requests fail, and healing does not undo them.
        bool const denies = row.verb == Verb::delete_topic || row.verb == Verb::revoke_acl ||
                            row.verb == Verb::change_password;
        if (!denies && !row.has(VerbRow::fault) && !row.ends_by_itself())
            continue;
        bool const lasts = row.has(VerbRow::undoable) || row.ends_by_itself();
        sim::Instant const end =
            denies && !step.undone
                ? sim::Instant::never()
                : std::max(step.at, step.undone.value_or(lasts ? heal_time : step.at)) + recovery;
        if (!periods_.empty() && step.at <= periods_.back().second)
            periods_.back().second = std::max(periods_.back().second, end);
        else
            periods_.emplace_back(step.at, end);
    }
}

bool FaultPeriods::overlaps(sim::Instant begin, sim::Instant end) const
{
    auto const next =
        std::partition_point(periods_.begin(), periods_.end(),
                             [&](auto const& period) { return period.second < begin; });
    return next != periods_.end() && next->first <= end;
}

}  // namespace odradek::kafka
