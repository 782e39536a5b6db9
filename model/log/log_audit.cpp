// Whether what lies beside the records agrees with them: every entry of an index is compared with
// the batch that it names. Source: DumpLogSegments --index-sanity-check.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/log/log.h"
#include "model/record_bytes/control_record.h"

namespace odradek::kafka {

namespace {

std::string offsets_disagree(LogSegment const& segment, std::uint64_t& compared)
{
    auto stored = segment.batches().one_by_one();
    std::size_t at = 0;
    std::uint32_t before = 0;
    for (OffsetIndexEntry const& entry : segment.offset_index().entries().one_by_one()) {
        ++compared;
        if (entry.position < before)
            at = 0;
        before = entry.position;
        while (at != stored.size() && stored[at].position < entry.position)
            ++at;
        Offset const offset{segment.base().value + std::int64_t{entry.relative_offset}};
        if (at == stored.size() || stored[at].position != entry.position)
            return fmt::format("{}.index has offset {} at byte {}, and no batch begins there",
                               offset_name(segment.base()), offset.value, entry.position);
        if (stored[at].batch->last_offset() != offset)
            return fmt::format("{}.index has offset {} at byte {}, the batch there ends with {}",
                               offset_name(segment.base()), offset.value, entry.position,
                               stored[at].batch->last_offset().value);
    }
    return {};
}

std::string times_disagree(LogSegment const& segment, std::uint64_t& compared)
{
    auto stored = segment.batches().one_by_one();
    std::size_t next = 0;
    Instant newest;
    for (TimeIndexEntry const& entry : segment.time_index().entries().one_by_one()) {
        ++compared;
        Offset const offset{segment.base().value + std::int64_t{entry.relative_offset}};
        for (; next < stored.size() && stored[next].batch->last_offset() <= offset; ++next) {
            Instant const time = stored[next].batch->max_timestamp;
            newest = next == 0 ? time : std::max(newest, time);
        }
        std::int64_t const latest = next == 0 ? -1 : to_millis(newest);
        if (latest != entry.timestamp_ms)
            return fmt::format("{}.timeindex says that nothing up to offset {} is later than {} "
                               "ms, but the latest there is {} ms",
                               offset_name(segment.base()), offset.value, entry.timestamp_ms,
                               latest);
    }
    return {};
}

// What is aborted and still there is in the index of the segment that has its marker, and what is
// in it has its marker there.
std::string aborted_disagree(std::vector<LogSegment> const& segments, std::uint64_t& compared)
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
                if (!batch.control && batch.record_count != 0)
                    open.try_emplace(batch.producer_id, batch.offset(0));
                continue;
            }
            auto const ended = open.extract(batch.producer_id);
            bool const indexed = entry != entries.end() && entry->last_offset == stored.base;
            if (indexed)
                ++entry;
            ++compared;
            if (!indexed && !ended.empty() && !marker->committed())
                return fmt::format("{}.txnindex says nothing of producer {}, whose records from "
                                   "offset {} on are aborted by the marker at {}",
                                   offset_name(segment.base()), batch.producer_id.value,
                                   ended.mapped().value, stored.base.value);
        }
        if (entry != entries.end())
            return fmt::format("{}.txnindex says that a transaction of producer {} was aborted at "
                               "offset {}, and no marker is there",
                               offset_name(segment.base()), entry->producer_id.value,
                               entry->last_offset.value);
    }
    return {};
}

}  // namespace

std::string Log::disagreement(std::uint64_t& compared) const
{
    for (std::size_t i = 0; i < segments_.size(); ++i) {
        if (i != 0 && segments_[i].base() < segments_[i - 1].end())
            return fmt::format("segment {} begins before segment {} ends, at {}",
                               segments_[i].base().value, segments_[i - 1].base().value,
                               segments_[i - 1].end().value);
        if (std::string found = offsets_disagree(segments_[i], compared); !found.empty())
            return found;
        if (std::string found = times_disagree(segments_[i], compared); !found.empty())
            return found;
    }
    auto const& known = producers_.producers();
    bool const any_marker = std::any_of(known.begin(), known.end(), [](ProducerEntry const& entry) {
        return entry.coordinator_epoch != -1;
    });
    return any_marker ? aborted_disagree(segments_, compared) : std::string{};
}

}  // namespace odradek::kafka
