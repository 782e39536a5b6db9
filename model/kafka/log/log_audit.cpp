// Whether what lies beside the records agrees with them: every entry of an index is compared with
// the batch that it names. Source: DumpLogSegments --index-sanity-check.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/base/record_bytes/control_record.h"
#include "model/kafka/log/log.h"

namespace odradek::kafka {

namespace {

// Goes through one index of a segment, beside the batches that it names.
template <class Entry>
struct IndexWalk {
    explicit IndexWalk(SegmentIndex<Entry> const& index) : entries(index.entries()) {}

    bool goes_on() const { return agreed < entries.size() && found.empty(); }
    std::uint64_t compared() const { return agreed + (found.empty() ? 0 : 1); }

    typename sim::LongList<Entry>::Reader entries;
    std::size_t agreed{0};  // So many of them.
    std::size_t batch{0};   // That it looks at next.
    std::string found;
};

// A step is past a batch or past an entry. `stored`: the walk's batch; null: there are no more.
struct OffsetWalk : IndexWalk<OffsetIndexEntry> {
    using IndexWalk::IndexWalk;

    void step(Offset base, StoredBatch const* stored)
    {
        OffsetIndexEntry const entry = entries[agreed];
        Offset const offset{base.value + std::int64_t{entry.relative_offset}};
        if (stored != nullptr && stored->position < entry.position)
            ++batch;
        else if (stored == nullptr || stored->position != entry.position)
            found = fmt::format("{}.index maps offset {} to byte {}, but no batch starts there",
                                offset_name(base), offset.value, entry.position);
        else if (stored->batch->last_offset() != offset)
            found = fmt::format(
                "{}.index maps offset {} to byte {}, but the batch there ends at offset {}",
                offset_name(base), offset.value, entry.position,
                stored->batch->last_offset().value);
        else if (++agreed < entries.size() && entries[agreed].position < entry.position)
            batch = 0;
    }
};

struct TimeWalk : IndexWalk<TimeIndexEntry> {
    using IndexWalk::IndexWalk;

    void step(Offset base, StoredBatch const* stored)
    {
        TimeIndexEntry const& entry = entries[agreed];
        Offset const offset{base.value + std::int64_t{entry.relative_offset}};
        if (stored != nullptr && stored->batch->last_offset() <= offset) {
            std::int64_t const time = stored->batch->max_timestamp_ms();
            newest = batch++ == 0 ? time : std::max(newest, time);
            return;
        }
        std::int64_t const latest = batch == 0 ? -1 : newest;
        if (latest == entry.timestamp_ms)
            ++agreed;
        else
            found = fmt::format("{}.timeindex gives the largest timestamp up to offset {} as {} "
                                "ms, but it is {} ms",
                                offset_name(base), offset.value, entry.timestamp_ms, latest);
    }

    std::int64_t newest{0};  // Of the batches that it has passed.
};

// Who is behind goes on, so that a batch is unpacked once for both.
std::string indexes_disagree(LogSegment const& segment, std::uint64_t& compared)
{
    auto batches = segment.batches().one_by_one();
    auto const at = [&](std::size_t batch) {
        return batch < batches.size() ? &batches[batch] : nullptr;
    };
    OffsetWalk offsets(segment.offset_index());
    TimeWalk times(segment.time_index());
    while (offsets.goes_on() || times.goes_on())
        if (offsets.goes_on() && (!times.goes_on() || offsets.batch <= times.batch))
            offsets.step(segment.base(), at(offsets.batch));
        else
            times.step(segment.base(), at(times.batch));
    compared += offsets.compared();
    if (!offsets.found.empty())
        return offsets.found;
    compared += times.compared();
    return times.found;
}

// In all that indexes_disagree() looks at.
bool is_indexed_alike(LogSegment const& a, LogSegment const& b)
{
    return a.base() == b.base() &&
           a.offset_index().entries().is_copy_of(b.offset_index().entries()) &&
           a.time_index().entries().is_copy_of(b.time_index().entries()) &&
           a.batches().is_copy_of(b.batches());
}

// What is aborted and still there is in the index of the segment that has its marker, and what is
// in it has its marker there.
// Records below the log start offset cannot be fetched, and need no entry.
std::string aborted_disagree(std::vector<LogSegment> const& segments, Offset start,
                             std::uint64_t& compared)
{
    std::map<ProducerId, Offset> open;  // Since the first record that is left of its transaction.
    for (LogSegment const& segment : segments) {
        auto const& entries = segment.txn_index().entries();
        auto entry = entries.begin();
        for (LogSegment::Stored const& stored : segment.batches().one_by_one()) {
            RecordBatch const& batch = *stored.batch;
            if (!batch.transactional)
                continue;
            EndTransactionMarker const* const marker = end_marker_of(batch);
            if (marker == nullptr) {
                if (!batch.control && batch.record_count != 0 && batch.end_offset() > start)
                    open.try_emplace(batch.producer_id, batch.offset(0));
                continue;
            }
            auto const ended = open.extract(batch.producer_id);
            bool const indexed = entry != entries.end() && entry->last_offset == stored.base;
            if (indexed)
                ++entry;
            ++compared;
            if (!indexed && !ended.empty() && !marker->committed())
                return fmt::format("{}.txnindex has no entry for producer {}, whose records from "
                                   "offset {} are aborted by the marker at {}",
                                   offset_name(segment.base()), batch.producer_id.value,
                                   ended.mapped().value, stored.base.value);
        }
        if (entry != entries.end())
            return fmt::format("{}.txnindex lists a transaction of producer {} as aborted at "
                               "offset {}, but there is no marker at that offset",
                               offset_name(segment.base()), entry->producer_id.value,
                               entry->last_offset.value);
    }
    return {};
}

}  // namespace

std::string Log::disagreement(std::uint64_t& compared, Log const* sound) const
{
    for (std::size_t i = 0; i < segments_.size(); ++i) {
        if (i != 0 && segments_[i].base() < segments_[i - 1].end())
            return fmt::format("segment {} begins before segment {} ends, at {}",
                               segments_[i].base().value, segments_[i - 1].base().value,
                               segments_[i - 1].end().value);
        if (sound != nullptr && i < sound->segments_.size() &&
            is_indexed_alike(segments_[i], sound->segments_[i]))
            compared += segments_[i].offset_index().entries().size() +
                        segments_[i].time_index().entries().size();
        else if (std::string found = indexes_disagree(segments_[i], compared); !found.empty())
            return found;
    }
    auto const& known = producers_.producers();
    bool const any_marker = std::any_of(known.begin(), known.end(), [](ProducerEntry const& entry) {
        return entry.coordinator_epoch != -1;
    });
    return any_marker ? aborted_disagree(segments_, start_, compared) : std::string{};
}

}  // namespace odradek::kafka
