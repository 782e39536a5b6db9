#include "model/kafka/broker/tiered/delayed_requests.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

DelayedFetch::DelayedFetch(ServiceContext const& at, ReaderPool& readers, RemoteFetch fetch)
    : request_(fetch.request),
      response_(std::move(fetch.response)),
      deadline_(at.env.now + at.config.remote_fetch_max_wait)
{
    for (RemoteReadRequest const& read : fetch.reads)
        if (!jobs_.contains(read.partition))
            jobs_[read.partition] = readers.submit(at, ReadJob(read, std::nullopt));
}

bool DelayedFetch::poll(PollContext const& at, ReaderPool& readers)
{
    for (FetchPartitionResponse& part : response_.partitions) {
        auto const job = jobs_.find(part.partition);
        std::optional<ReadResult> result =
            job != jobs_.end() ? readers.take(job->second) : std::nullopt;
        if (!result)
            continue;
        jobs_.erase(job);
        FetchPartitionResponse& read = result->response;
        read.partition = part.partition;
        if (read.error == Error::none) {
            read.high_watermark = part.high_watermark;
            read.last_stable_offset = part.last_stable_offset;
            read.log_start_offset = part.log_start_offset;
        }
        part = std::move(read);
    }
    if (!jobs_.empty() && !at.reached(deadline_))
        return true;
    for (auto const& [partition, job] : jobs_)
        readers.cancel(at, job);
    at.out.reply(request_, std::move(response_));
    return false;
}

static bool searches_tiered_log(ServiceContext const& at, ListOffsetsPartition const& requested)
{
    Partition const* const partition = at.replicas.partition(requested.partition);
    return (requested.timestamp >= 0 || requested.timestamp == max_timestamp) &&
           partition != nullptr && partition->tiered();
}

// The time to search the remote segments for, if any.
static std::optional<std::int64_t> remote_search_time(TaskContext const& at,
                                                      Partition const& partition,
                                                      std::int64_t timestamp,
                                                      std::int64_t found_locally)
{
    if (partition.log().start() == partition.log().end())
        return std::nullopt;
    if (timestamp != max_timestamp)
        return timestamp;
    if (!fixed_or_hit(proposed_fix(at.switches[rule::max_timestamp_searches_remote]),
                      "max-timestamp-searches-remote", {partition.id()}))
        return std::nullopt;
    std::int64_t largest = found_locally;
    if (at.metadata.is_ready(partition.id())) {
        RemoteLog const remote = at.remote_log(partition);
        for (CachedSegment const& cached : remote.segments())
            if (cached.finished() && cached.segment->to > remote.log.start() &&
                remote.matches_history(*cached.segment))
                largest = std::max(largest, cached.segment->largest_timestamp.ms());
    }
    return largest;
}

bool DelayedListOffsets::is_needed(ServiceContext const& at, ListOffsetsRequest const& request)
{
    return std::any_of(
        request.partitions.begin(), request.partitions.end(),
        [&](ListOffsetsPartition const& requested) { return searches_tiered_log(at, requested); });
}

DelayedListOffsets::DelayedListOffsets(TaskContext const& at, ReaderPool& readers, RequestId id,
                                       ListOffsetsRequest const& request)
    : request_(id),
      response_(at.replicas.list_offsets(at.env, request, ImageLeaders(at.image), at.out)),
      deadline_(at.is_version_at_least(4, 0)
                    ? at.env.now + at.config.remote_list_offsets_request_timeout
                    : Instant::never())
{
    for (std::size_t i = 0; i < request.partitions.size(); ++i) {
        ListOffsetsPartition const& requested = request.partitions[i];
        ListOffsetsPartitionResponse const& local = response_.partitions[i];
        if (!searches_tiered_log(at, requested) ||
            (local.error != Error::none && local.error != Error::offset_not_available))
            continue;
        Partition const& partition = *at.replicas.partition(requested.partition);
        Log const& log = partition.log();
        Lookup lookup{i,
                      request.read_committed ? log.last_stable_offset() : log.high_watermark(),
                      {at.self, requested.partition, RemoteRead::Kind::offset_lookup, no_offset,
                       log.start(), log.high_watermark()}};
        lookup.observation.timestamp = requested.timestamp;
        lookup.observation.read_committed = request.read_committed;
        if (auto const time =
                remote_search_time(at, partition, requested.timestamp, local.timestamp))
            lookup.job = readers.submit(at, ReadJob({requested.partition, log.start()}, time));
        lookups_.push_back(std::move(lookup));
    }
}

bool DelayedListOffsets::finish(PollContext const& at, ReaderPool& readers, Lookup const& lookup)
{
    ListOffsetsPartitionResponse& part = response_.partitions[lookup.index];
    std::optional<ReadResult> const result = lookup.job ? readers.take(*lookup.job) : ReadResult{};
    if (!result) {
        if (!at.reached(deadline_))
            return false;
        readers.cancel(at, *lookup.job);
        part = {part.partition, Error::request_timed_out};
    } else if (result->response.error != Error::none) {
        part = {part.partition, result->response.error};
    } else if (auto const& found = result->found; found && found->offset < lookup.readable_end) {
        part = {part.partition, Error::none, found->offset, found->leader_epoch,
                found->timestamp_ms};
    }
    if (part.error == Error::none) {
        RemoteRead observation = lookup.observation;
        observation.offset = part.offset;
        at.out.observe(std::move(observation));
    }
    return true;
}

bool DelayedListOffsets::poll(PollContext const& at, ReaderPool& readers)
{
    std::erase_if(lookups_, [&](Lookup const& lookup) { return finish(at, readers, lookup); });
    if (lookups_.empty())
        at.out.reply(request_, std::move(response_));
    return !lookups_.empty();
}

}  // namespace odradek::kafka::tiered
