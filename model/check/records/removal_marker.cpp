#include "model/check/records/removal_marker.h"

#include <algorithm>
#include <set>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/record/search_near.h"

namespace odradek::kafka::check {

namespace {

// sim::LongList stores its entries in chunks (packs). A search decodes about a dozen of them.
constexpr std::size_t packs_per_search = 16;

LeaderEra const* newest_era(PartitionLedger const& ledger)
{
    auto const newest =
        std::max_element(ledger.eras.rbegin(), ledger.eras.rend(),
                         [](LeaderEra const& a, LeaderEra const& b) { return a.epoch < b.epoch; });
    return newest == ledger.eras.rend() ? nullptr : &*newest;
}

// A leader that restarts before the controller notices leads again in the same epoch.
bool began_after(LeaderEra const& era, RecordBatch const& batch, Moment appended)
{
    return era.epoch > batch.leader_epoch ||
           (era.epoch == batch.leader_epoch && era.begun.time > appended.time);
}

// Whether the broker's log has a different batch at the offset.
bool is_overwritten(PartitionLedger const& ledger, BrokerId broker, Offset offset,
                    BatchIdentity const& identity)
{
    for (Mirror const& log : ledger.mirrors)
        if (log.broker == broker) {
            log.log.let_go(packs_per_search);
            Entry const* const entry = PartitionLedger::find(log, offset);
            return entry != nullptr &&
                   (!entry->batch->from_producer() || BatchIdentity(*entry->batch) != identity);
        }
    return false;
}

// Calls visit(RecordBatch const&) for a replica's batches in [from, to), except those that the
// newest leader was elected without: they are lost already, whatever a stale replica does to them.
template <class Visit>
void for_each_surviving(Mirror const& log, Offset from, Offset to, PartitionLedger const& ledger,
                        Visit&& visit)
{
    LeaderEra const* const era = newest_era(ledger);
    std::size_t index = search_back(log.log, [&](Entry const& entry) { return entry.end <= from; });
    log.log.let_go(0);
    for (auto entries = log.log.one_by_one(); index < entries.size(); ++index) {
        Entry const& entry = entries[index];
        if (entry.base >= to)
            break;
        bool const stale =
            era != nullptr && era->broker != log.broker &&
            began_after(*era, *entry.batch, entry.appended) &&
            (entry.base >= era->log_end ||
             is_overwritten(ledger, era->broker, entry.base, BatchIdentity(*entry.batch)));
        if (entry.batch->from_producer() && !stale)
            visit(*entry.batch);
    }
}

void mark_removed(RecordBatch const& batch, Offset from, Offset to, Marks cause, SentBatches& sends)
{
    sends.let_go(packs_per_search);
    sends.mark(batch, from, to, cause);
    // With acks=0 or without a response, only the log knew the offset.
    BatchIdentity const identity(batch);
    if (BatchSend const* const send = sends.find(identity);
        send != nullptr && send->base() == no_offset)
        sends.change(identity)->place = batch.base_offset;
}

// Marks the records in [from, to) that a log had and that are not among `remaining`.
void mark_cleaned(Mirror const& log, Offset from, Offset to, std::vector<BatchRef> const& remaining,
                  PartitionLedger const& ledger, SentBatches& sends)
{
    auto next = remaining.begin();
    for_each_surviving(log, from, to, ledger, [&](RecordBatch const& before) {
        while (next != remaining.end() && (*next)->end_offset() <= before.base_offset)
            ++next;
        if (next == remaining.end() || (*next)->base_offset >= before.end_offset())
            return mark_removed(before, from, to, marks::cleaned, sends);
        RecordBatch const& after = **next;
        if (after.record_count >= before.record_count || !same_batch(before, after))
            return;
        std::vector<std::int32_t> kept;
        for (std::int32_t index = 0, other = 0;
             index < before.record_count && other < after.record_count; ++index) {
            while (other + 1 < after.record_count && after.offset(other) < before.offset(index))
                ++other;
            if (after.offset(other) == before.offset(index))
                kept.push_back(index);
        }
        mark_removed(*before.without(kept), from, to, marks::cleaned, sends);
    });
}

template <class Predicate>
void mark_sends(SentBatches& sends, Marks cause, Predicate&& applies)
{
    std::vector<BatchIdentity> chosen;
    sends.for_each([&](BatchSend const& send, BatchMarks marked) {
        if (send.outcome == BatchSend::Outcome::acknowledged && applies(send, marked))
            chosen.push_back(send.identity);
    });
    for (BatchIdentity const& identity : chosen) {
        sends.let_go(packs_per_search);
        sends.mark(identity, cause);
    }
}

template <class... Observations>
std::optional<TopicPartition> partition_of_any(Observation const& observation)
{
    std::optional<TopicPartition> partition;
    auto const take_partition = [&](auto const* observed) {
        if (observed != nullptr)
            partition = observed->partition;
    };
    (take_partition(get_if<Observations>(&observation)), ...);
    return partition;
}

}  // namespace

std::optional<TopicPartition> RemovalMarker::partition_of(Observation const& observation)
{
    return partition_of_any<LogCompacted, LogRecovered, SegmentDeleted, DeletionAsked,
                            LogStartRaised, BecameLeader>(observation);
}

void RemovalMarker::see(Observation const& observation, PartitionLedger& ledger, SentBatches& sends)
{
    if (auto const* cleaned = get_if<LogCompacted>(&observation)) {
        compacted_ = true;
        cleaner_unobserved_ |= cleaned->from == cleaned->to;
        mark_cleaned(ledger.mirror(cleaned->broker), cleaned->from, cleaned->to, cleaned->batches,
                     ledger, sends);
    } else if (auto const* recovered = get_if<LogRecovered>(&observation)) {
        // Recovery completes a segment swap that the crash had interrupted.
        mark_cleaned(ledger.mirror(recovered->broker), recovered->log_start, recovered->log_end,
                     recovered->batches, ledger, sends);
    } else if (auto const* segment = get_if<SegmentDeleted>(&observation)) {
        // Retention may not delete above the high watermark (KAFKA-5634).
        bool const requested =
            segment->reason == DeletionReason::log_start && segment->to <= requested_to_;
        if (segment->to <= segment->high_watermark)
            delete_range(ledger.mirror(segment->broker), segment->from, segment->to,
                         requested ? marks::deleted : marks::expired, ledger, sends);
    } else if (auto const* request = get_if<DeletionAsked>(&observation)) {
        requested_to_ = std::max(requested_to_, request->offset);
        requested_all_ |= request->offset < Offset{0};
    } else if (auto const* raised = get_if<LogStartRaised>(&observation)) {
        Offset const allowed = requested_all_ ? raised->high_watermark : requested_to_;
        if (raised->reason == LogStartReason::client_record_deletion)
            delete_range(ledger.mirror(raised->broker), raised->from, std::min(raised->to, allowed),
                         marks::deleted, ledger, sends);
    } else if (auto const* leader = get_if<BecameLeader>(&observation)) {
        marked_to_ = std::min(marked_to_, leader->log_start);
        leader_start_ = std::max(leader_start_, leader->log_start);
    }
}

void RemovalMarker::delete_range(Mirror const& log, Offset from, Offset to, Marks cause,
                                 PartitionLedger& ledger, SentBatches& sends)
{
    retained_from_ = std::max(retained_from_, to);
    from = std::max(from, marked_to_);
    if (from >= to)
        return;
    for_each_surviving(log, from, to, ledger, [&](RecordBatch const& batch) {
        if (!lost_.has(batch.last_offset().value))
            mark_removed(batch, from, to, cause, sends);
    });
    if (LeaderEra const* const era = newest_era(ledger);
        era != nullptr && era->broker == log.broker)
        marked_to_ = to;
    leader_start_ = std::max(leader_start_, marked_to_);
}

void RemovalMarker::remove_tiered(RecordBatch const& batch, Offset from, Offset to, Marks cause,
                                  SentBatches& sends)
{
    retained_from_ = std::max(retained_from_, to);
    leader_start_ = std::max(leader_start_, to);
    if (batch.from_producer())
        mark_removed(batch, from, to, cause, sends);
}

// Brokers delete their replicas before or after the topic is gone, so their logs prove nothing. A
// record was lost before the deletion if a later leader started below it and the last one never had
// it.
void RemovalMarker::delete_topic(Moment at, PartitionLedger& ledger, SentBatches& sends) const
{
    LeaderEra const* const last = newest_era(ledger);
    std::set<BatchIdentity> dropped;
    std::set<BatchIdentity> kept;
    std::set<BatchIdentity> external_appends;
    auto const classify = [&](BrokerId broker, RecordBatch const& batch, Moment appended,
                              bool held_to_the_end) {
        auto const drops_batch = [&](LeaderEra const& era) {
            return era.begun.time <= at.time && began_after(era, batch, appended) &&
                   era.log_end <= batch.base_offset;
        };
        if (!batch.from_producer())
            return;
        if (batch.external())
            external_appends.emplace(batch);
        if (held_to_the_end && last != nullptr && broker == last->broker)
            kept.emplace(batch);
        else if (std::any_of(ledger.eras.begin(), ledger.eras.end(), drops_batch))
            dropped.emplace(batch);
    };
    for (Cut const& cut : ledger.cuts)
        classify(cut.broker, *cut.batch, cut.appended,
                 cut.how == Loss::deleted || cut.cut.time > at.time);
    for (Mirror const& log : ledger.mirrors)
        for (Entry const& entry : log.log.one_by_one())
            classify(log.broker, *entry.batch, entry.appended, true);
    mark_sends(sends, marks::deleted, [&](BatchSend const& send, BatchMarks marked) {
        if (lost_.has(send.base().value))
            return false;
        // A broker acknowledges a reused sequence number without appending the batch.
        if (send.batch->external() && marked.common == 0 && marked.by_record == nullptr &&
            !external_appends.contains(send.identity))
            return false;
        return kept.contains(send.identity) || !dropped.contains(send.identity);
    });
}

void RemovalMarker::finish(ReplicaEnd const* leader, PartitionLedger& ledger, SentBatches& sends)
{
    // Records that only a follower has deleted can still be read from the leader.
    retained_from_ = std::min(retained_from_, leader != nullptr ? leader->log_start : Offset{0});
    if (leader != nullptr)
        leader_start_ = std::max(leader_start_, leader->log_start);
    if (!cleaner_unobserved_ || leader == nullptr)
        return;
    // Compaction leaves gaps. It neither shortens a log nor reuses an offset.
    mark_sends(sends, marks::cleaned, [&](BatchSend const& send, BatchMarks) {
        return send.base() < leader->log_end &&
               !is_overwritten(ledger, leader->broker, send.base(), send.identity);
    });
}

}  // namespace odradek::kafka::check
