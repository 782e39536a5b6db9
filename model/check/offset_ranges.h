// Offsets that somebody has met, as ranges that do not touch: begin to end.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "model/base/record/record.h"

namespace odradek::kafka::check {

class OffsetRanges {
public:
    // How many of them were there before.
    std::int64_t add(std::int64_t from, std::int64_t to);
    // How many from `from` on and before `to` are in it.
    std::int64_t count(std::int64_t from, std::int64_t to) const;
    bool has(std::int64_t offset) const { return count(offset, offset + 1) != 0; }
    // Calls visit(begin, end) for each range of what is in it between these, ascending.
    template <class Visit>
    void for_each(std::int64_t from, std::int64_t to, Visit&& visit) const
    {
        auto const cut = [&](std::int64_t begin, std::int64_t end) {
            if (std::max(begin, from) < std::min(end, to))
                visit(std::max(begin, from), std::min(end, to));
        };
        if (from < last_begin_) {
            auto at = ranges_.upper_bound(from);
            if (at != ranges_.begin())
                --at;
            for (; at != ranges_.end() && at->first < to; ++at)
                cut(at->first, at->second);
        }
        cut(last_begin_, last_end_);
    }
    // The first offset from there on that is not in it.
    std::int64_t end_from(std::int64_t from) const;

private:
    std::int64_t merge(std::int64_t from, std::int64_t to);

    // Who reads on only makes the last one longer.
    std::int64_t last_begin_{INT64_MIN};
    std::int64_t last_end_{INT64_MIN};
    std::map<std::int64_t, std::int64_t> ranges_;  // Before it.
};

// Adds the offsets of its records, of those from `from` on and before `to`: a marker has none, and
// compaction has taken some.
void add_records(OffsetRanges& offsets, RecordBatch const& batch, Offset from, Offset to);

}  // namespace odradek::kafka::check
