#include "model/check/offset_ranges.h"

#include <algorithm>
#include <iterator>

namespace odradek::kafka::check {

std::int64_t OffsetRanges::add(std::int64_t from, std::int64_t to)
{
    if (from >= to)
        return 0;
    if (to < last_begin_)
        return merge(from, to);
    if (from >= last_begin_ && from <= last_end_) {
        std::int64_t const met = std::min(last_end_, to) - from;
        last_end_ = std::max(last_end_, to);
        return met;
    }
    if (last_begin_ != last_end_)
        ranges_.emplace_hint(ranges_.end(), last_begin_, last_end_);
    if (from > last_end_) {
        last_begin_ = from;
        last_end_ = to;
        return 0;
    }
    std::int64_t const met = merge(from, to);
    auto const last = ranges_.extract(std::prev(ranges_.end()));
    last_begin_ = last.key();
    last_end_ = last.mapped();
    return met;
}

// The same, of `ranges_` alone.
std::int64_t OffsetRanges::merge(std::int64_t from, std::int64_t to)
{
    std::int64_t met = 0;
    std::int64_t const begin = from;
    std::int64_t const end = to;
    auto at = ranges_.upper_bound(from);
    if (at != ranges_.begin() && std::prev(at)->second >= from) {
        --at;
        // Mostly it makes one range longer and meets no other.
        if (auto const next = std::next(at); next == ranges_.end() || next->first > to) {
            met = std::min(at->second, to) - from;
            at->second = std::max(at->second, to);
            return met;
        }
    }
    while (at != ranges_.end() && at->first <= end) {
        met += std::max<std::int64_t>(std::min(at->second, end) - std::max(at->first, begin), 0);
        from = std::min(from, at->first);
        to = std::max(to, at->second);
        at = ranges_.erase(at);
    }
    ranges_[from] = to;
    return met;
}

std::int64_t OffsetRanges::count(std::int64_t from, std::int64_t to) const
{
    std::int64_t found = 0;
    for_each(from, to, [&](std::int64_t begin, std::int64_t end) { found += end - begin; });
    return found;
}

std::int64_t OffsetRanges::end_from(std::int64_t from) const
{
    if (from >= last_begin_)
        return std::max(from, last_end_);
    auto const at = ranges_.upper_bound(from);
    return at != ranges_.begin() ? std::max(from, std::prev(at)->second) : from;
}

void add_records(OffsetRanges& offsets, RecordBatch const& batch, Offset from, Offset to)
{
    if (batch.control)
        return;
    if (!batch.kept) {
        offsets.add(std::max(from, batch.base_offset).value,
                    std::min(to, batch.end_offset()).value);
        return;
    }
    for (std::int32_t place = 0; place < batch.record_count; ++place)
        if (Offset const offset = batch.offset(place); offset >= from && offset < to)
            offsets.add(offset.value, offset.value + 1);
}

}  // namespace odradek::kafka::check
