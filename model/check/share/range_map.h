// A value for every offset, stored as runs of equal values. Range ends are exclusive.
#pragma once

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>

#include "model/base/protocol/types.h"

namespace odradek::kafka::share_check {

inline constexpr Offset max_offset{std::numeric_limits<std::int64_t>::max()};

template <class Value>
class RangeMap {
public:
    // Calls visit(begin, end, value) for each run, in ascending order.
    template <class Visit>
    void for_each(Offset from, Offset to, Visit const& visit) const
    {
        for (auto next = runs_.upper_bound(from); from < to;) {
            Value const& value = std::prev(next)->second;
            Offset const end = next == runs_.end() ? to : std::min(to, (next++)->first);
            visit(from, end, value);
            from = end;
        }
    }

    // Like for_each(), but `change` may modify the value.
    template <class Change>
    void update(Offset from, Offset to, Change const& change)
    {
        if (from >= to)
            return;
        auto const last = split(to);
        for (auto run = split(from); run != last; run = merge(run))
            change(run->first, std::next(run)->first, run->second);
        merge(last);
    }

    void assign(Offset from, Offset to, Value const& value)
    {
        update(from, to, [&](Offset, Offset, Value& entry) { entry = value; });
    }

private:
    using Runs = std::map<Offset, Value>;  // By first offset.

    typename Runs::iterator split(Offset offset)
    {
        auto const next = runs_.upper_bound(offset);
        return runs_.try_emplace(next, offset, std::prev(next)->second);
    }
    // Joins a run with an equal predecessor, and returns the next run.
    typename Runs::iterator merge(typename Runs::iterator run)
    {
        return std::prev(run)->second == run->second ? runs_.erase(run) : std::next(run);
    }

    Runs runs_{{Offset{std::numeric_limits<std::int64_t>::min()}, Value{}}};
};

}  // namespace odradek::kafka::share_check
