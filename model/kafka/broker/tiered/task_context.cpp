#include "model/kafka/broker/tiered/task_context.h"

#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

CallId TaskContext::call_store(StoreOperation operation, RemoteSegmentRef const& segment,
                               RemotePayload payload, std::uint64_t read_bytes) const
{
    constexpr Duration timeout{600'000'000'000};  // Kafka leaves timeouts to the plug-in.
    return calls.call(*this, store,
                      RemoteStoreRequest{self, operation, segment, std::move(payload), read_bytes},
                      timeout);
}

std::optional<RemoteStoreResponse> TaskContext::store_response(CallId& call) const
{
    auto const reply = calls.take(call);
    if (!reply)
        return std::nullopt;
    auto const* const response = reply->as<RemoteStoreResponse>();
    return response != nullptr ? *response : RemoteStoreResponse{StoreStatus::failed};
}

bool TaskContext::raise_log_start(Partition& partition, Offset start, LogStartReason reason) const
{
    Log& log = partition.log();
    Offset const before = log.start();
    if (start > log.high_watermark())
        return false;
    if (log.raise_start(start, out)) {
        if (proposed_fix(switches[rule::log_start_written_at_once]))
            out.arm(timer(TimerKind::log_start_checkpoint), {});
        out.observe(LogStartRaised{self, partition.id(), partition.leader_epoch(), reason, before,
                                   start, log.high_watermark()});
        out.note(words::TieredStartRaised{partition.name(), before, start, to_string(reason)});
        replicas.on_log_changed(env, partition.id(), out);
    }
    return true;
}

void TaskContext::update_highest_remote_offset(Partition& partition, Offset offset) const
{
    Offset const before = partition.log().highest_remote_offset();
    if (offset == before ||
        (offset < before && !proposed_fix(switches[rule::deletion_lowers_remote_offset])))
        return;
    partition.set_highest_remote_offset(self, offset, out);
    out.note(words::HighestRemoteOffsetFound{partition.name(), offset});
}

void TaskContext::observe(RemoteSegmentChanged::Step step, RemoteSegmentRef const& segment,
                          RemoteDeletionReason reason) const
{
    RemoteSegmentChanged change{self, segment->partition, step, segment};
    change.reason = reason;
    change.wall = env.wall;
    if (Partition const* const partition = replicas.partition(segment->partition)) {
        change.leader_epoch = partition->leader_epoch();
        change.last_stable_offset = partition->log().last_stable_offset();
        change.highest_remote = partition->log().highest_remote_offset();
        change.retention = partition->topic().retention;
        change.retention_bytes = partition->topic().retention_bytes;
    }
    out.observe(std::move(change));
}

void TaskContext::note(words::RemoteSegmentStep::Kind kind, RemoteSegment const& segment,
                       std::string_view reason) const
{
    out.note(words::RemoteSegmentStep{kind, metadata.name(segment.partition), segment.from,
                                      segment.to, segment.bytes, reason});
}

void TaskContext::announce_deletion(RemoteSegmentRef const& segment,
                                    RemoteDeletionReason reason) const
{
    observe(RemoteSegmentChanged::Step::expired, segment, reason);
    note(words::RemoteSegmentStep::Kind::deleting, *segment, to_string(reason));
}

RemoteLog TaskContext::remote_log(Partition const& partition) const
{
    return {*metadata.cache(partition.id()), partition.log(), switches};
}

}  // namespace odradek::kafka::tiered
