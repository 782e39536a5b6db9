#include "model/kafka/broker/share/delayed_share_fetch.h"

#include <algorithm>
#include <utility>

#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/remote_log_reader.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::share {

namespace {

RemoteLogReader& remote_reader_of(ServiceContext const& at)
{
    return static_cast<RemoteLogReader&>(*at.broker.service(Owner::tiered));
}

std::uint64_t even_share_of(std::int64_t bytes, std::size_t partitions)
{
    return std::max<std::uint64_t>(1, static_cast<std::uint64_t>(bytes) / partitions);
}

}  // namespace

DelayedShareFetch::DelayedShareFetch(ShareFetchRequest request, std::vector<Target> targets,
                                     Instant now)
    : request_(std::move(request)),
      targets_(std::move(targets)),
      arrival_(now),
      deadline_(now + std::max(request_.max_wait, Duration{})),
      remaining_records_(request_.max_records)
{
}

bool DelayedShareFetch::needs_attempt(Instant now, std::set<std::uint32_t> const& woken) const
{
    if (now >= deadline_ || !remote_reads_.empty())
        return true;
    return !woken.empty() &&
           std::any_of(targets_.begin(), targets_.end(),
                       [&](Target const& target) { return woken.contains(target.instance); });
}

bool DelayedShareFetch::try_complete(ServiceContext const& at, SharePartitionManager& manager,
                                     Results& results)
{
    for (Target const& target : targets_)
        if (Error const error = leadership_error(at, target.partition);
            error != Error::none && manager.active(target.instance) != nullptr) {
            results[target.partition].error = error;
            manager.unload_if_fenced(at, {request_.group, target.partition}, error);
        }
    if (remote_reads_.empty()) {
        std::vector<Read> reads = acquirable(at, manager);
        bool const has_expired = at.env.now >= deadline_;
        if (!has_expired || at.env.now == arrival_)
            start_remote_reads(at, manager, reads);
        if (remote_reads_.empty()) {
            if (!has_expired && !has_enough(at, reads))
                return false;
            complete(at, manager, std::move(reads), results);
            return true;
        }
    }
    if (!remote_reads_finished(at, manager))
        return false;
    complete(at, manager, acquirable(at, manager), results);
    return true;
}

std::vector<DelayedShareFetch::Read>
DelayedShareFetch::acquirable(ServiceContext const& at, SharePartitionManager& manager) const
{
    std::vector<Read> reads;
    for (Target const& target : targets_) {
        SharePartition* const partition = manager.active(target.instance);
        if (partition == nullptr || manager.is_locked(target.instance) ||
            leadership_error(at, target.partition) != Error::none)
            continue;
        if (std::optional<Offset> const offset = partition->fetch_offset(leader_context(at))) {
            Partition const& hosted = *at.replicas.partition(target.partition);
            bool const committed = partition->config().read_committed;
            Offset const bound =
                committed ? hosted.log().last_stable_offset() : hosted.log().high_watermark();
            reads.push_back({target, *offset, bound, committed, hosted.is_remote(*offset)});
        }
    }
    return reads;
}

bool DelayedShareFetch::has_enough(ServiceContext const& at, std::vector<Read> const& reads) const
{
    auto const min_bytes = static_cast<std::uint64_t>(std::max(request_.min_bytes, 0));
    std::uint64_t bytes = 0;
    for (Read const& read : reads) {
        if (read.is_remote)
            continue;
        Log const& log = at.replicas.partition(read.partition)->log();
        Offset const active_segment = log.segments().back().base();
        // Do not wait if the offset is out of range, or in an older segment than the bound.
        if (read.offset < log.start() || read.offset > read.bound ||
            (read.offset < active_segment && read.bound >= active_segment))
            return true;
        bytes += std::min(even_share_of(request_.max_bytes, reads.size()),
                          log.bytes_between(read.offset, read.bound, min_bytes));
    }
    return !reads.empty() && bytes >= min_bytes;
}

void DelayedShareFetch::start_remote_reads(ServiceContext const& at, SharePartitionManager& manager,
                                           std::vector<Read> const& reads)
{
    for (Read const& read : reads) {
        if (!read.is_remote || remote_reader_of(at).reads_throttled(at))
            continue;
        std::uint64_t const number = remote_reader_of(at).start_read(
            at, {read.partition, read.offset, even_share_of(request_.max_bytes, reads.size()),
                 remote_reads_.empty(), read.read_committed});
        remote_reads_.emplace_back(read).remote_number = number;
        manager.lock_for_fetch(read.instance);
        deadline_ = std::max(deadline_, arrival_ + at.config.remote_fetch_max_wait);
    }
}

bool DelayedShareFetch::remote_reads_finished(ServiceContext const& at,
                                              SharePartitionManager& manager)
{
    bool all_done = true;
    bool is_abandoned = at.env.now >= deadline_;
    for (Read& read : remote_reads_) {
        if (!read.data)
            read.data = remote_reader_of(at).take_read(read.remote_number);
        all_done = all_done && read.data;
        is_abandoned = is_abandoned || manager.active(read.instance) == nullptr;
    }
    return all_done || is_abandoned;
}

// Acquires the records from remote storage first, then those of `reads` that are local.
void DelayedShareFetch::complete(ServiceContext const& at, SharePartitionManager& manager,
                                 std::vector<Read> reads, Results& results)
{
    std::int64_t max_bytes = request_.max_bytes;
    for (Read const& read : remote_reads_) {
        if (read.data)
            max_bytes -= static_cast<std::int64_t>(fetched_bytes(*read.data));
        else
            remote_reader_of(at).cancel_read(at, read.remote_number);
    }
    bool has_records = false;
    for (Read& read : reads) {
        if (read.is_remote || max_bytes <= 0)
            continue;
        read.data = read_local(at, read, manager.active(read.instance)->tracked_end(),
                               even_share_of(max_bytes, reads.size()), !has_records);
        has_records = has_records || !read.data->batches.empty();
    }
    reads.insert(reads.begin(), remote_reads_.begin(), remote_reads_.end());
    Error failure = Error::none;
    for (Read const& read : reads) {
        if (read.data && failure == Error::none)
            failure = acquire(at, manager, read, results);
        manager.wake_after_fetch(read.instance);
    }
    if (failure == Error::none)
        return;
    // An exception fails all partitions of the fetch. Their records stay acquired.
    for (Read const& read : reads) {
        ShareFetchPartitionResponse& result = results[read.partition];
        result = {read.partition, failure, result.acknowledge_error};
        if (SharePartition* const partition = manager.active(read.instance))
            partition->report_read_error(leader_context(at), read.offset, failure);
    }
}

FetchPartitionResponse DelayedShareFetch::read_local(ServiceContext const& at, Read const& read,
                                                     Offset tracked_end, std::uint64_t max_bytes,
                                                     bool at_least_one) const
{
    Log const& log = at.replicas.partition(read.partition)->log();
    FetchPartitionResponse data;
    if (read.offset < log.start() || read.offset > log.end()) {
        data.error = Error::offset_out_of_range;
        return data;
    }
    // Listing a whole backlog for every fetch would take quadratic time. Unless compaction has left
    // holes, no batch after the one with this offset can be acquired.
    Offset const reach = tracked_end + std::max(request_.max_records, 0);
    if (reach < read.bound && at.env.reckons)
        log.read(at.env, read.offset, std::min(read.bound, log.end_of_batch_at(reach)), max_bytes,
                 at_least_one, data.batches);
    if (data.batches.empty() || data.batches.front()->base_offset > read.offset ||
        data.batches.back()->last_offset() < reach) {
        data.batches.clear();
        log.read(at.env, read.offset, read.bound, max_bytes, at_least_one, data.batches);
    }
    if (read.read_committed && !data.batches.empty()) {
        std::vector<AbortedTxn> aborted;
        log.collect_aborted(read.offset, data.batches.back()->end_offset(), aborted);
        for (AbortedTxn const& transaction : aborted)
            data.aborted_transactions.value.push_back(
                {transaction.producer_id, transaction.first_offset});
    }
    return data;
}

// Returns an error only if it fails the whole fetch.
Error DelayedShareFetch::acquire(ServiceContext const& at, SharePartitionManager& manager,
                                 Read const& read, Results& results)
{
    SharePartition* const partition = manager.active(read.instance);
    if (partition == nullptr)
        return Error::none;
    if (Error error = read.data->error; error != Error::none) {
        if (error == Error::offset_out_of_range)
            error = manager.on_out_of_range(at, read.instance, read.offset);
        else
            partition->report_read_error(leader_context(at), read.offset, error);
        if (error != Error::none)
            results[read.partition].error = error;
        return Error::none;
    }
    SharePartition::Acquired acquired = partition->acquire(
        leader_context(at), request_, remaining_records_, read.offset, *read.data);
    if (acquired.records.empty())
        return acquired.error;
    ShareFetchPartitionResponse& result = results[read.partition];
    result.acquired = std::move(acquired.records);
    for (AcquiredRecords const& range : result.acquired)
        remaining_records_ -= range.last_offset - range.first_offset + 1;
    std::uint64_t bytes = 0;
    for (BatchRef const& batch : read.data->batches) {
        if (batch->base_offset > result.acquired.back().last_offset)
            break;
        if (batch->base_offset <= result.acquired.front().first_offset) {
            result.batches.clear();
            bytes = 0;
        }
        result.batches.push_back(batch);
        bytes += batch->size_bytes;
    }
    if (!read.is_remote && at.env.disk->has_page_cache())
        at.replicas.partition(read.partition)
            ->log()
            .load(result.batches.front()->base_offset, bytes, at.out);
    return Error::none;
}

}  // namespace odradek::kafka::share
