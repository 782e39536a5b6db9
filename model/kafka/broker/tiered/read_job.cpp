#include "model/kafka/broker/tiered/read_job.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"

namespace odradek::kafka::tiered {

void ReadJob::fail(Error error)
{
    result_ = {};
    result_.response.error = error;
    stage_ = Stage::finished;
}

bool ReadJob::poll(TaskContext const& at, IndexCache& indexes)
{
    Partition const* const partition = at.replicas.partition(request_.partition);
    if (partition == nullptr)
        fail(Error::not_leader_or_follower);
    else if (!at.metadata.is_ready(request_.partition))
        await_metadata(at);
    else
        while (!finished() && step(at, indexes, at.remote_log(*partition))) {
        }
    if (finished()) {
        at.calls.forget(call_);
        load_.cancel(at);
    }
    return !finished();
}

void ReadJob::await_metadata(TaskContext const& at)
{
    constexpr Duration wait{100'000'000};
    if (!at.metadata.started() || !at.metadata.is_assigned(request_.partition))
        return fail(Error::unknown_server_error);
    if (!metadata_deadline_)
        metadata_deadline_ = at.env.now + wait;
    if (!at.switches[rule::remote_read_awaits_metadata] || at.reached(*metadata_deadline_))
        fail(Error::replica_not_available);
}

bool ReadJob::step(TaskContext const& at, IndexCache& indexes, RemoteLog const& remote)
{
    if (stage_ == Stage::locating) {
        locate(remote);
        return true;
    }
    Progress progress = Progress::pending;
    if (stage_ != Stage::reading)
        progress = load_.poll(at, indexes, segment_);
    else if (auto const response = at.store_response(call_))
        progress = response->status == StoreStatus::ok ? Progress::done : Progress::failed;
    if (progress == Progress::failed)
        fail(Error::unknown_server_error);
    if (progress != Progress::done)
        return false;

    if (stage_ == Stage::indexing) {
        std::uint64_t const bytes = is_lookup() ? find_timestamp() : select_batches(remote);
        load_.objects().log.let_go();
        call_ = at.call_store(StoreOperation::read_segment, segment_, {}, bytes);
        stage_ = Stage::reading;
    } else if (stage_ == Stage::reading) {
        on_downloaded(remote);
    } else if (add_aborted(load_.objects().log.txn_index())) {
        stage_ = Stage::finished;
    } else {
        next_transaction_index(at, remote);
    }
    return true;
}

void ReadJob::locate(RemoteLog const& remote)
{
    segment_ =
        is_lookup() ? remote.first_at_time(*timestamp_ms_) : remote.segment_at(request_.offset);
    stage_ = Stage::indexing;
    if (is_lookup() && (!segment_ || segment_->from >= remote.log.segments().front().base()))
        stage_ = Stage::finished;
    else if (!segment_)
        fail(Error::offset_out_of_range);
}

// Neither the high watermark nor the end of the offset's epoch limits the read.
std::uint64_t ReadJob::select_batches(RemoteLog const& remote)
{
    SegmentObjects const& objects = load_.objects();
    FetchPartitionResponse& response = result_.response;
    std::uint64_t bytes = 0;
    for (std::size_t i = objects.log.index_of(request_.offset); i < objects.log.batches().size();
         ++i) {
        BatchRef batch = objects.batch(i);
        if (proposed_fix(remote.switches[rule::remote_read_stops_at_epoch_end]) &&
            batch->leader_epoch != remote.log.epochs().epoch_at(batch->last_offset()))
            break;
        if (bytes + batch->size_bytes > request_.max_bytes &&
            !(request_.at_least_one && bytes == 0)) {
            if (bytes != 0 && bytes < request_.max_bytes)
                response.partial_batch.value.bytes =
                    static_cast<std::uint32_t>(request_.max_bytes - bytes);
            break;
        }
        bytes += batch->size_bytes;
        response.batches.push_back(std::move(batch));
    }
    return fetched_bytes(response);
}

std::uint64_t ReadJob::find_timestamp()
{
    SegmentObjects const& objects = load_.objects();
    result_.found = objects.log.find_by_time(*timestamp_ms_, request_.offset);
    return result_.found ? objects.batch(objects.log.index_of(result_.found->offset))->size_bytes
                         : 0;
}

void ReadJob::on_downloaded(RemoteLog const& remote)
{
    stage_ = Stage::finished;
    if (is_lookup())
        return;
    if (request_.read_committed && !result_.response.batches.empty())
        stage_ = Stage::collecting_aborted;
    // KAFKA-15388: compaction, before the topic was tiered, may have removed the segment's tail.
    LogSegment const& contents = load_.objects().log;
    if ((contents.empty() || contents.end() <= request_.offset) &&
        remote.switches[rule::remote_read_skips_compacted_tail]) {
        segment_ = remote.segment_at(segment_->to);
        if (segment_)
            stage_ = Stage::indexing;
    }
}

bool ReadJob::add_aborted(TransactionIndex const& index)
{
    Offset const from = result_.response.batches.front()->base_offset;
    Offset const to = result_.response.batches.back()->end_offset();
    auto& aborted = result_.response.aborted_transactions.value;
    for (AbortedTxn const& entry : index.entries()) {
        AbortedTransaction const transaction{entry.producer_id, entry.first_offset};
        if (entry.last_offset >= from && entry.first_offset < to &&
            std::find(aborted.begin(), aborted.end(), transaction) == aborted.end())
            aborted.push_back(transaction);
        if (entry.last_stable_offset >= to)
            return true;
    }
    return false;
}

void ReadJob::next_transaction_index(TaskContext const& at, RemoteLog const& remote)
{
    // KIP-1058: the metadata tells which segments have an empty index.
    segment_ = at.is_version_at_least(4, 0) ? remote.next_with_aborted(segment_->to)
                                            : remote.segment_at(segment_->to);
    if (segment_)
        return;
    stage_ = Stage::finished;
    for (LogSegment const& local : remote.log.segments())
        if (add_aborted(local.txn_index()))
            break;
}

}  // namespace odradek::kafka::tiered
