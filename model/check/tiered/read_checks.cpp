// Checks remote reads and offset lookups. The transaction invariants cover aborted records.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/tiered/tier_checker.h"

namespace odradek::kafka::tiered {

void TierChecker::check_served(RemoteRead const& read)
{
    EpochHistory const& history = tiers.history(read.broker);
    Offset next = read.offset;
    for (BatchRef const& batch : read.batches) {
        if (batch->end_offset() <= std::max(read.offset, tiers.released))
            next = std::max(next, batch->end_offset());
        if (batch->end_offset() <= next)
            continue;
        // A lagging replica can serve a segment that extends beyond its own log.
        if (!history.contains(*batch) && !tiers.newest.contains(*batch))
            return report(law("remote-read-correct"),
                          fmt::format("broker-{} served offset {} of leader epoch {} from remote "
                                      "storage, but an election had discarded that record",
                                      read.broker.value, batch->base_offset.value,
                                      batch->leader_epoch.value),
                          trace(read.broker, batch->base_offset), 1,
                          check::ViolationReason::discarded_record_served);
        OffsetSpan const gap{next, batch->base_offset};
        if (!tiers.scan_remote(read.broker, gap, [](BatchRef const&) { return false; }))
            return report(law("remote-read-correct"),
                          fmt::format("a remote read on broker-{} skipped {}", read.broker.value,
                                      span_text(gap)));
        next = batch->end_offset();
    }
}

// Records that expired or were appended during the lookup may be found, but need not be.
void TierChecker::check_lookup(RemoteRead const& read)
{
    auto const replica = lookup(read.broker, id);
    if (!replica)
        return;
    exercised(law("tiered-offset-lookup"));
    OffsetSpan span{std::max(tiers.released, replica->log.start()),
                    std::min(read.high_watermark, replica->log.last_stable_offset())};
    std::int64_t target_timestamp = std::max<std::int64_t>(read.timestamp, 0);
    if (read.timestamp < 0) {
        // Only a remote record that is newer than all local ones proves a wrong result.
        span.to = std::min(span.to, first_on_disk(replica->log));
        for (LogSegment const& segment : replica->log.segments())
            target_timestamp =
                std::max(target_timestamp, std::min(segment.max_record_ms(), INT64_MAX - 1) + 1);
        if (read.offset != no_offset && read.offset < span.to)
            return;
    } else if (read.offset != no_offset) {
        span.to = std::min(span.to, read.offset);
    }
    auto const& local = replica->log.segments();
    bool const shadowed = std::any_of(local.begin(), local.end(), [&](LogSegment const& segment) {
        return segment.max_record_ms() >= target_timestamp &&
               !segment.find_by_time(target_timestamp, replica->log.start());
    });
    tiers.scan(read.broker, replica->log, span, [&](BatchRef const& batch) {
        if (batch->base_offset < span.from || batch->end_offset() > span.to || batch->control ||
            batch->record_count == 0 || batch->max_timestamp_ms() < target_timestamp)
            return true;
        report(law("tiered-offset-lookup"),
               fmt::format("broker-{} answered ListOffsets for {} with offset {}, but the batch at "
                           "offset {} has timestamp {}{}",
                           read.broker.value,
                           read.timestamp < 0 ? "the largest timestamp"
                                              : fmt::format("timestamp {}", read.timestamp),
                           read.offset.value, batch->base_offset.value, batch->max_timestamp_ms(),
                           shadowed ? "; an earlier local segment matches only below the log start"
                                    : ""),
               {}, 1,
               shadowed ? check::ViolationReason::lookup_shadowed
                        : check::ViolationReason::unspecified,
               {.offset = read.offset});
        return false;
    });
}

void TierChecker::observe(RemoteRead const& read)
{
    if (tiers.deleted)
        return;
    if (read.kind == RemoteRead::Kind::offset_lookup)
        return check_lookup(read);
    if (read.kind != RemoteRead::Kind::served && read.kind != RemoteRead::Kind::out_of_range)
        return;
    exercised(law("remote-read-correct"));
    if (read.kind == RemoteRead::Kind::served)
        return check_served(read);
    if (read.offset >= std::max(read.log_start, tiers.released) &&
        read.offset < read.high_watermark &&
        !checkers.verdicts().violated_again(law("remote-read-correct"), id))
        report(law("remote-read-correct"),
               fmt::format("broker-{} answered a fetch at offset {} with OFFSET_OUT_OF_RANGE, but "
                           "its log start offset is {} and its high watermark is {}",
                           read.broker.value, read.offset.value, read.log_start.value,
                           read.high_watermark.value),
               trace(read.broker, read.offset), 1, check::ViolationReason::offset_out_of_range,
               {.offset = read.offset});
}

}  // namespace odradek::kafka::tiered
