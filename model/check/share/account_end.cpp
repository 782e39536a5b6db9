// Determines the final state of each record of a share partition.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/share/account.h"

namespace odradek::kafka::share_check {

void Account::finish(Scope const& scope, check::ReplicaEnd const* leader, bool members_are_idle,
                     check::ClusterEnd const& cluster)
{
    Offset limit = scope.log.high_watermark();
    RangeMap<bool> in_log;
    if (leader != nullptr) {
        if (scope.config.read_committed)
            limit = std::min(limit, leader->last_stable_offset);
        check::OffsetRanges kept;
        for (BatchRef const& batch : leader->batches.one_by_one())
            check::add_records(kept, *batch, leader->log_start, limit);
        kept.for_each(0, limit.value, [&](std::int64_t begin, std::int64_t end) {
            in_log.assign(Offset{begin}, Offset{end}, true);
        });
    } else {
        in_log.assign(Offset{scope.removed.end_from(0)}, limit, true);
    }
    // A leader delivers new records in order, and idle consumers have nothing buffered.
    if (observes_leader() || !members_are_idle)
        delivered_end_ = no_offset;
    std::array bounds{first_offset_.value_or(no_offset), start_, delivered_end_, max_offset};
    std::sort(bounds.begin(), bounds.end());
    fates_ = {};
    scope.log.entries().for_each(Offset{0}, limit, [&](Offset from, Offset to, LogEntry entry) {
        if (entry.kind == LogEntry::Kind::no_record)
            return;
        records_.for_each(from, to, [&](Offset first, Offset last, Record record) {
            if (record.batch_epoch != no_epoch && record.batch_epoch != entry.epoch)
                record = {};
            if (!observes_leader())
                check_isolation(scope, first, last, record);
            if (entry.kind == LogEntry::Kind::aborted && record.deliveries > 0)
                totals_.aborted_processed += static_cast<std::uint64_t>(last - first);
            if (entry.kind != LogEntry::Kind::committed &&
                (record.read_committed || scope.config.read_committed))
                return;
            for (Offset const bound : bounds) {
                in_log.for_each(first, std::min(last, bound),
                                [&](Offset begin, Offset end, bool kept) {
                                    add_final(scope, begin, end, record, kept);
                                    add_attempts(scope, fate_of(record, begin, kept), end - begin,
                                                 record, cluster);
                                });
                first = std::max(first, bound);
            }
        });
    });
    // The violation describes the first skipped range, if there is one.
    std::stable_partition(losses_.begin(), losses_.end(), [&](auto const& loss) {
        return final_ranges_[loss.first].fate == Fate::skipped;
    });
    for (auto const& [index, record] : losses_)
        report_missed(scope, final_ranges_[index], record);
}

Fate Account::fate_of(Record const& record, Offset offset, bool in_log) const
{
    if (record.outcome == Fate::before_start && !in_log)
        return Fate::deleted;
    if (record.outcome != Fate::unfinished)
        return record.outcome;
    if (record.requested != Fate::unfinished && (offset < start_ || record.passed))
        return record.requested;
    if (record.passed)
        return Fate::skipped;
    if (!in_log)
        return Fate::deleted;
    if (first_offset_ ? offset < *first_offset_ : fetched_at_ != sim::Instant::never())
        return Fate::before_start;
    return offset < start_ || (offset < delivered_end_ && record.deliveries == 0)
               ? Fate::skipped
               : Fate::unfinished;
}

// A record reaches the delivery limit only if every delivery fails. Faults explain that only if
// they affected both the first and the last one. Failures that the application chose do not count.
void Account::add_attempts(Scope const& scope, Fate fate, std::int64_t records,
                           Record const& record, check::ClusterEnd const& cluster)
{
    if (fate != Fate::accepted && (fate != Fate::exhausted || record.failed || record.external))
        return;
    auto const outcome =
        fate == Fate::accepted ? check::InputOutcome::done : check::InputOutcome::rejected;
    // Without a report of its outcome, the last delivery ended with its lock.
    sim::Instant const ended = record.ended != sim::Instant::never()
                                   ? record.ended
                                   : record.last_offer + scope.config.share_record_lock_duration;
    auto const excuse_of = [&](sim::Instant begin, sim::Instant end) {
        return cluster.excuse_of({0, scope.key.group, scope.key.partition, begin, end, outcome});
    };
    check::Excuse excuse = excuse_of(record.last_offer, ended);
    if (excuse == check::Excuse::fault && record.second_offer != sim::Instant::never())
        excuse = std::min(excuse, excuse_of(record.first_offer, record.second_offer));
    totals_.add_attempts(outcome, static_cast<std::uint64_t>(records), excuse);
}

void Account::add_final(Scope const& scope, Offset begin, Offset end, Record const& record,
                        bool in_log)
{
    Fate const fate = fate_of(record, begin, in_log);
    fates_[static_cast<std::size_t>(fate)] += end - begin;
    if (fate == Fate::exhausted && !record.failed && !record.external)
        exhausted_without_fault_ += end - begin;
    bool const is_lost = fate == Fate::skipped ||
                         (record.deliveries == 0 &&
                          (fate == Fate::exhausted || (fate == Fate::deleted && record.expired)));
    FinalRange* const last = final_ranges_.empty() ? nullptr : &final_ranges_.back();
    if (last != nullptr && last->fate == fate && last->deliveries == record.deliveries &&
        last->is_lost == is_lost) {
        last->end = end;
        last->records += end - begin;
    } else {
        final_ranges_.push_back({begin, end, end - begin, fate, record.deliveries, is_lost});
        if (is_lost)
            losses_.emplace_back(final_ranges_.size() - 1, record);
    }
    scope.verdicts.exercised(law("share-record-skipped"), static_cast<std::uint64_t>(end - begin));
}

void Account::report_missed(Scope const& scope, FinalRange const& range, Record const& record) const
{
    Offset const begin = range.begin;
    Offset const end = range.end;
    bool const is_expired = range.fate == Fate::deleted;
    Stamp const passed = is_expired ? record.expired : record.passed;
    std::vector<check::Proof> proofs{
        first_offset_reason_,
        scope.log.truncation(),
        {passed, "the leader moves the group past " + offsets(begin, end)}};
    if (record.delivered && !record.external)
        proofs.push_back(
            {record.delivered, fmt::format("{} receives {}", scope.names.client(record.client),
                                           offsets(begin, end))});
    Reporter{scope.key, passed ? passed : scope.now, scope.names, scope.verdicts}.violated(
        law("share-record-skipped"), range.records,
        fmt::format("the group moved past {} without {}", offsets(begin, end),
                    range.fate == Fate::exhausted ? "a delivery, after the last attempt"
                    : is_expired                  ? "a delivery, because retention had deleted them"
                    : record.deliveries == 0      ? "a delivery"
                                                  : "an acknowledgement"),
        std::move(proofs),
        is_expired ? check::ViolationReason::retention : check::ViolationReason::unspecified);
}

}  // namespace odradek::kafka::share_check
