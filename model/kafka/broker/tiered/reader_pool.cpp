#include "model/kafka/broker/tiered/reader_pool.h"

#include <utility>

#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::tiered {

ReaderPool::ReaderPool(BrokerConfig const& config)
    : quota_(config.remote_log_manager_fetch_max_bytes_per_second,
             config.remote_log_manager_fetch_quota_window_num,
             config.remote_log_manager_fetch_quota_window_size)
{
}

bool ReaderPool::throttled(ServiceContext const& context)
{
    quota_.set_bound(context.config.remote_log_manager_fetch_max_bytes_per_second);
    return quota_.exceeded(context.env.wall);
}

JobId ReaderPool::submit(ServiceContext const& context, ReadJob job)
{
    Entry& entry =
        jobs_.emplace(++last_job_id_, Entry{std::move(job), context.env.now}).first->second;
    if (entry.job.is_lookup() && context.version < KafkaVersion{4, 0}) {
        running_.push_back(last_job_id_);  // Before KIP-1075, a request handler thread ran it.
    } else if (std::ssize(queued_) + std::ssize(running_) <
               std::int64_t{context.config.remote_log_reader_threads} +
                   context.config.remote_log_reader_max_pending_tasks) {
        queued_.push_back(last_job_id_);
    } else {
        entry.job.fail(Error::unknown_server_error);
        report(context, entry, RemoteRead::Kind::rejected,
               "the queue of the reader threads is full");
    }
    return last_job_id_;
}

std::optional<ReadResult> ReaderPool::take(JobId id)
{
    if (!jobs_.at(id).job.finished())
        return std::nullopt;
    return jobs_.extract(id).mapped().job.result();
}

void ReaderPool::cancel(ServiceContext const& context, JobId id)
{
    if (take(id))
        return;
    jobs_.at(id).cancelled = true;
    report(context, jobs_.at(id), RemoteRead::Kind::timed_out,
           "the read did not finish within remote.fetch.max.wait.ms");
}

void ReaderPool::poll(TaskContext const& context)
{
    ENSURE(queued_.size() + running_.size() <= jobs_.size(),
           "a remote read is queued or running at most once");
    for (JobId const id : std::exchange(running_, {}))
        run(context, id);
    for (; !queued_.empty() && std::ssize(running_) < context.config.remote_log_reader_threads;
         queued_.pop_front())
        if (jobs_.at(queued_.front()).cancelled)
            jobs_.erase(queued_.front());
        else
            run(context, queued_.front());
}

void ReaderPool::run(TaskContext const& context, JobId id)
{
    using Kind = RemoteRead::Kind;
    Entry& entry = jobs_.at(id);
    ENSURE(!entry.job.finished(), "a finished remote read does not run");
    if (entry.job.poll(context, indexes_))
        return running_.push_back(id);
    FetchPartitionResponse const& response = entry.job.result().response;
    if (!entry.job.is_lookup())
        quota_.record(context.env.wall, fetched_bytes(response));
    if (entry.cancelled)
        jobs_.erase(id);
    else if (response.error == Error::none)
        report(context, entry, Kind::served, "");
    else if (response.error == Error::offset_out_of_range)
        report(context, entry, Kind::out_of_range,
               "no remote segment has this offset in the epoch of the leader epoch cache");
    else if (!context.metadata.is_ready(entry.job.request().partition))
        report(context, entry, Kind::not_ready, "the remote log metadata is not loaded");
    else
        report(context, entry, Kind::failed, store_failed);
}

void ReaderPool::report(ServiceContext const& context, Entry const& entry, RemoteRead::Kind kind,
                        std::string_view problem)
{
    RemoteReadRequest const& request = entry.job.request();
    Partition const* const partition = context.replicas.partition(request.partition);
    if (entry.job.is_lookup() || partition == nullptr)
        return;
    RemoteRead read{context.self,   request.partition,        kind,
                    request.offset, partition->log().start(), partition->log().high_watermark()};
    read.duration = context.env.now - entry.submitted;
    read.read_committed = request.read_committed;
    if (kind == RemoteRead::Kind::served) {
        FetchPartitionResponse const& response = entry.job.result().response;
        read.bytes = fetched_bytes(response);
        read.batches = response.batches;
        for (AbortedTransaction const& transaction : response.aborted_transactions.value)
            read.aborted.push_back({transaction.producer_id, transaction.first_offset});
    }
    context.out.note(words::RemoteReadEnded{partition->name(), request.offset, read.bytes,
                                            read.duration, problem});
    context.out.observe(std::move(read));
}

}  // namespace odradek::kafka::tiered
