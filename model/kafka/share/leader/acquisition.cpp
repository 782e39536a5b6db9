// Selects the records that a share fetch acquires.
#include <algorithm>
#include <iterator>
#include <set>

#include "model/base/record_bytes/control_record.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/share/leader/share_partition.h"

namespace odradek::kafka::share {

namespace {

// The data batches of aborted transactions. Markers are delivered, and acknowledged as gaps.
std::vector<BatchRef> aborted_batches(FetchPartitionResponse const& read)
{
    std::vector<AbortedTransaction> upcoming = read.aborted_transactions.value;
    std::stable_sort(upcoming.begin(), upcoming.end(),
                     [](auto const& a, auto const& b) { return a.first_offset > b.first_offset; });
    std::set<ProducerId> aborting;
    std::vector<BatchRef> aborted;
    for (BatchRef const& batch : read.batches) {
        for (; !upcoming.empty() && upcoming.back().first_offset <= batch->last_offset();
             upcoming.pop_back())
            aborting.insert(upcoming.back().producer_id);
        if (!batch->transactional || !aborting.contains(batch->producer_id))
            continue;
        if (auto const* const marker = end_marker_of(*batch); marker && !marker->committed())
            aborting.erase(batch->producer_id);
        else
            aborted.push_back(batch);
    }
    return aborted;
}

std::vector<AcquiredRecords> without_batches(std::vector<ShareStateBatch> const& acquired,
                                             std::vector<BatchRef> const& excluded)
{
    std::vector<AcquiredRecords> rest;
    for (ShareStateBatch range : acquired) {
        for (BatchRef const& batch : excluded) {
            if (batch->last_offset() < range.first || batch->base_offset > range.last)
                continue;
            if (range.first < batch->base_offset)
                rest.push_back({range.first, batch->base_offset - 1, range.delivery_count});
            range.first = batch->end_offset();
        }
        if (range.first <= range.last)
            rest.push_back({range.first, range.last, range.delivery_count});
    }
    return rest;
}

}  // namespace

// One pass over the batches that a fetch has read.
class SharePartition::Acquisition {
public:
    Acquisition(SharePartition& partition, LeaderContext const& at,
                ShareFetchRequest const& request, std::vector<BatchRef> const& batches, Offset last,
                std::int64_t max_records)
        : partition_(partition),
          at_(at),
          request_(request),
          batches_(batches),
          first_(batches.front()->base_offset),
          last_(last),
          remaining_(max_records),
          delivery_limit_(partition.config_.share_delivery_count_limit),
          shrinks_from_(std::max(2, (delivery_limit_ + 1) / 2))
    {
    }

    Batches run()
    {
        Ranges& ranges = partition_.ranges_;
        Offset next = first_;  // The lowest offset that this pass has not covered.
        auto const below = partition_.floor(first_);
        if (below != ranges.end() && below->second.last() >= first_)
            next = below->first;
        else if (below == ranges.end() && next < partition_.start_ &&
                 (ranges.empty() ||
                  fixed_or_hit(at_.switches[rule::share_acquire_from_start_offset],
                               "share-acquire-from-start-offset",
                               {partition_.identity_.key.partition})))
            next = std::max(next, partition_.start_);
        for (auto it = ranges.lower_bound(std::min(first_, next));
             it != ranges.end() && it->first <= last_ && remaining_ > 0; ++it) {
            if (partition_.has_gap_window() && next < it->first)
                take_untracked(next, it->first - 1);
            next = it->second.last() + 1;
            if (remaining_ > 0)
                take_tracked(it->second);
        }
        if (remaining_ > 0 && next <= last_)
            take_untracked(next, last_);
        if (!acquired_.empty())
            partition_.move_gap_window(acquired_.back().last + 1);
        return std::move(acquired_);
    }

private:
    void take(InFlightState& records, Batches& taken)
    {
        records.state = RecordState::acquired;
        records.member = request_.member_id;
        ++records.delivery_count;
        partition_.lock(at_, records);
        remaining_ -= records.size();
        append_merged(taken, records);
    }

    Offset round_up_to_batch(Offset offset) const
    {
        for (BatchRef const& batch : batches_)
            if (batch->base_offset <= offset && offset <= batch->last_offset())
                return batch->last_offset();
        return offset;
    }

    void take_untracked(Offset first, Offset last)
    {
        if (remaining_ < last - first + 1) {
            Offset const rounded = round_up_to_batch(first + (remaining_ - 1));
            bool const stops =
                partition_.has_gap_window() && rounded > last &&
                fixed_or_hit(at_.switches[rule::share_gap_stops_at_range],
                             "share-gap-stops-at-range", {partition_.identity_.key.partition});
            last = stops ? std::min(rounded, last) : rounded;
        }
        Offset from = first;
        for (BatchRef const& batch : batches_) {
            if (request_.record_limit || batch->base_offset > last)
                break;
            if (batch->base_offset - from >= std::max(request_.batch_size, 1))
                add_range(std::exchange(from, batch->base_offset), batch->base_offset - 1);
        }
        add_range(from, last);
        if (partition_.ranges_.begin()->first == first)
            partition_.start_ = first;
        partition_.end_ = std::max(partition_.end_, last);
        partition_.move_gap_window(acquired_.back().last + 1);
    }

    void add_range(Offset first, Offset last)
    {
        InFlightRange& range = partition_.ranges_[first];
        range = InFlightRange{.states = {InFlightState{ShareStateBatch{first, last}}}};
        take_tracked(range);
    }

    bool is_candidate(InFlightState const& records) const
    {
        return records.is_available() && records.last >= first_ && records.first <= last_;
    }

    // Whether the records have been delivered so often that they are redelivered in ever smaller
    // portions, apart from other ranges. This isolates a poison record.
    bool shrinks(InFlightState const& records) const
    {
        return at_.switches[rule::share_redeliveries_shrink] &&
               records.delivery_count >= shrinks_from_;
    }

    void take_tracked(InFlightRange& range)
    {
        bool const is_isolated =
            std::any_of(range.states.begin(), range.states.end(), [&](auto const& records) {
                return is_candidate(records) && shrinks(records);
            });
        if (is_isolated && !acquired_.empty()) {
            remaining_ = 0;
            return;
        }
        bool const is_partial = is_isolated || !range.is_within(first_, last_) ||
                                (request_.record_limit && range.size() > remaining_);
        if (is_partial && range.states.front().is_available())
            range.split();
        Batches const taken = take_candidates(range);
        acquired_.insert(acquired_.end(), taken.begin(), taken.end());
        if (is_isolated)
            remaining_ = 0;
    }

    Batches take_candidates(InFlightRange& range)
    {
        Batches taken;
        std::int64_t count = 0;
        std::int64_t portion = 0;  // Set by the first record with a high delivery count.
        for (InFlightState& records : range.states) {
            if (!is_candidate(records))
                continue;
            bool const is_last_attempt =
                shrinks(records) && records.delivery_count == delivery_limit_ - 1;
            if (is_last_attempt && count > 0)
                break;
            if (portion == 0 && shrinks(records)) {
                int const halvings = std::min(records.delivery_count - shrinks_from_ + 1, 62);
                portion = std::max<std::int64_t>(1, range.size() >> halvings);
            }
            take(records, taken);
            // As in Kafka, a portion that earlier records have already exceeded is no limit.
            if (++count == portion || is_last_attempt || (request_.record_limit && remaining_ == 0))
                break;
        }
        return taken;
    }

    SharePartition& partition_;
    LeaderContext const& at_;
    ShareFetchRequest const& request_;
    std::vector<BatchRef> const& batches_;
    Offset first_;
    Offset last_;
    std::int64_t remaining_;
    std::int32_t delivery_limit_;
    std::int32_t shrinks_from_;
    Batches acquired_;
};

// Source: nextFetchOffset.
Offset SharePartition::lowest_available(LeaderContext const& at) const
{
    if (ranges_.empty() || start_ > last_tracked())
        return end_;
    Offset gap = has_gap_window() ? gaps_->first : end_;
    for (auto const& [first, range] : ranges_) {
        if (first > gap)
            return gap;
        gap = std::max(gap, range.last() + 1);
        // Before KAFKA-19476, a fetch was also attempted while a release was being written.
        for (InFlightState const& records : range.states)
            if (records.state == RecordState::available &&
                (records.write == 0 || !at.switches[rule::share_rollback_checks_lock]))
                return records.first;
    }
    return end_ + 1;
}

std::optional<Offset> SharePartition::fetch_offset(LeaderContext const& at)
{
    Offset const offset = lowest_available(at);
    if (offset != end_ + 1 || window_size() < config_.share_partition_max_record_locks)
        return offset;
    if (!std::exchange(reported_full_, true))
        report(at, event(ShareChange::window_full));
    return std::nullopt;
}

// Source: maybeArchiveStaleBatches, which neither closes a gap nor moves the start offset.
void SharePartition::skip_compacted(LeaderContext const& at, Offset first, Offset last)
{
    SharePartitionChanged skipped =
        event(ShareChange::compacted, archive(first, last, RecordState::available));
    skipped.offset = first;
    bool const is_repeated = std::exchange(reported_compacted_, first) == first;
    if (!skipped.ranges.empty() || (first < tracked_end() && !is_repeated))
        report(at, std::move(skipped));
}

SharePartition::Acquired SharePartition::acquire(LeaderContext const& at,
                                                 ShareFetchRequest const& request,
                                                 std::int64_t max_records, Offset offset,
                                                 FetchPartitionResponse const& read)
{
    if (read.batches.empty() || read.batches.back()->last_offset() < start_)
        return {};
    Offset last = read.batches.back()->last_offset();
    std::int64_t const room = config_.share_partition_max_record_locks - window_size();
    if (max_records > room &&
        fixed_or_hit(at.switches[rule::share_window_limits_fetch], "share-window-limits-fetch",
                     {identity_.key.partition})) {
        max_records = std::min(max_records, room > 0 ? room : end_ - offset + 1);
        if (room <= 0)
            last = std::min(last, end_);
    }
    if (max_records <= 0)
        return {};
    if (Offset const first = read.batches.front()->base_offset; offset < first)
        skip_compacted(at, offset, first - 1);

    Batches const acquired = Acquisition(*this, at, request, read.batches, last, max_records).run();
    if (acquired.empty())
        return {};
    reported_full_ = false;
    reported_error_ = {no_offset, Error::none};
    report(at, event(ShareChange::acquired, acquired, request.member_id));

    std::vector<BatchRef> const aborted = aborted_batches(read);
    if (!aborted.empty() && aborted.front()->base_offset < ranges_.begin()->first &&
        !fixed_or_hit(proposed_fix(at.switches[rule::share_aborted_batch_spans_start]),
                      "share-aborted-batch-spans-start",
                      {identity_.key.partition, identity_.key.group}))
        return {.error = Error::unknown_server_error};  // fetchSubMap throws.
    Batches archived;
    for (BatchRef const& batch : aborted)
        for (auto const& records :
             archive(batch->base_offset, batch->last_offset(), RecordState::acquired))
            append_merged(archived, records);
    if (!archived.empty()) {
        report(at, event(ShareChange::aborted, std::move(archived), request.member_id));
        if (proposed_fix(at.switches[rule::share_aborted_moves_start]))
            advance_start(at);
        else if (is_start_finished())
            record_hit("share-aborted-moves-start", {identity_.key.partition, identity_.key.group});
    }
    check_ranges(at);
    return {.records = without_batches(acquired, aborted)};
}

}  // namespace odradek::kafka::share
