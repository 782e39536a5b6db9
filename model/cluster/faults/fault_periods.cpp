#include "model/cluster/faults/fault_periods.h"

#include <algorithm>

namespace odradek::kafka {

void FaultPeriods::add(sim::Instant begin, sim::Instant end)
{
    constexpr sim::Duration recovery{45'000'000'000};  // The default session.timeout.ms.
    if (end != sim::Instant::never())
        end = std::max(begin, end) + recovery;
    auto next = std::partition_point(periods_.begin(), periods_.end(),
                                     [&](auto const& period) { return period.second < begin; });
    for (; next != periods_.end() && next->first <= end; next = periods_.erase(next)) {
        begin = std::min(begin, next->first);
        end = std::max(end, next->second);
    }
    periods_.emplace(next, begin, end);
}

bool FaultPeriods::overlaps(sim::Instant begin, sim::Instant end) const
{
    auto const next =
        std::partition_point(periods_.begin(), periods_.end(),
                             [&](auto const& period) { return period.second < begin; });
    return next != periods_.end() && next->first <= end;
}

}  // namespace odradek::kafka
