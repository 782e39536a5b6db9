#include "model/check/moves/move_checks.h"

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/record/stored_records.h"
#include "model/check/replication/ledger.h"

namespace odradek::kafka::check {

namespace {

// Our choice: ten times the default replica.fetch.backoff.ms, after which a copy is retried.
constexpr sim::Duration move_stuck_after{10'000'000'000};
// A queued move can wait for a request timeout of 30 s and a backoff of 10 s. The rest is a margin.
constexpr sim::Duration queued_stuck_after{60'000'000'000};

// Empty if nothing is missing. A future log that was offline can have more: batches that the
// cleaner has since removed from the current log.
std::string promotion_defect(LogRecovered const& before, LogRecovered const& after)
{
    if (after.log_end != before.log_end)
        return fmt::format("ends at offset {} instead of {}", after.log_end.value,
                           before.log_end.value);
    if (after.log_start < before.log_start)
        return fmt::format("starts at offset {} instead of {}", after.log_start.value,
                           before.log_start.value);
    if (after.high_watermark < before.high_watermark)
        return fmt::format("has high watermark {} instead of {}", after.high_watermark.value,
                           before.high_watermark.value);
    auto const stored_records = [&](LogRecovered const& log) {
        std::int64_t records = 0;
        for (BatchRef const& batch : log.batches)
            if (is_stored(*batch) && batch->end_offset() > after.log_start)
                records += batch->end_offset() - std::max(batch->base_offset, after.log_start);
        return records;
    };
    if (stored_records(after) < stored_records(before))
        return fmt::format("has {} stored records instead of {}", stored_records(after),
                           stored_records(before));
    auto copy = after.batches.begin();
    for (BatchRef const& batch : before.batches) {
        if (batch->end_offset() <= after.log_start || is_stored(*batch))
            continue;
        while (copy != after.batches.end() && (*copy)->base_offset < batch->base_offset)
            ++copy;
        if (copy == after.batches.end() || !same_batch(**copy, *batch))
            return fmt::format("lacks the batch of epoch {} at offset {}",
                               batch->leader_epoch.value, batch->base_offset.value);
    }
    return {};
}

}  // namespace

void check_promotion(Fact const& fact, ReplicaMoveChanged const& move, Moment started,
                     Names const& names, Verdicts& verdicts)
{
    verdicts.exercised(law("move-preserves-log"));
    std::string const defect = promotion_defect(move.logs.front(), move.logs.back());
    if (defect.empty())
        return;
    std::string const name = names.partition(move.partition);
    verdicts.violated(
        law("move-preserves-log"),
        violation_at(fact, move.partition,
                     fmt::format("{}: broker-{} moved its log from {} to {}, but the new log {}",
                                 name, move.broker.value, move.from, move.to, defect),
                     {{started, fmt::format("broker-{} starts moving {}", move.broker.value, name)},
                      {{fact.time, fact.event},
                       fmt::format("broker-{} promotes the future log", move.broker.value)}}));
}

void check_progress(MoveEnd const& move, Names const& names, Verdicts& verdicts)
{
    verdicts.exercised(law("move-completes"));
    if (move.idle < (move.needs_controller ? queued_stuck_after : move_stuck_after))
        return;
    std::string const name = names.partition(move.partition);
    verdicts.violated(law("move-completes"),
                      violation_of(move.partition, move.started, 1,
                                   fmt::format("{}: the move to {} on broker-{} made no progress "
                                               "for {}, without any fault or throttle",
                                               name, move.to, move.broker.value, to_ms(move.idle)),
                                   {{move.started, fmt::format("broker-{} starts moving {}",
                                                               move.broker.value, name)}}));
}

}  // namespace odradek::kafka::check
