#include "model/kafka/broker/tiered/replica_rebuild.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

bool ReplicaRebuild::poll(TaskContext const& at)
{
    Partition* const partition = at.replicas.mutable_partition(request_.partition);
    if (partition == nullptr || partition->follower_role() == nullptr) {
        at.calls.forget(call_);
        outcome_ = Error::not_leader_or_follower;
    } else if (stage_ == Stage::none) {
        skips_uploaded_ = partition->skips_uploaded_records(at.config);
        list_offset(at, *partition, Stage::log_start, earliest_timestamp);
    } else if (auto const reply = at.calls.take(call_)) {
        on_reply(at, *partition, *reply);
    }
    if (outcome_)
        at.replicas.on_rebuilt(at.env, request_, *outcome_, at.out);
    return !outcome_;
}

void ReplicaRebuild::list_offset(TaskContext const& at, Partition const& partition, Stage stage,
                                 std::int64_t timestamp)
{
    ListOffsetsRequest request;
    request.replica = at.self;
    request.partitions.push_back({partition.id(), partition.leader_epoch(), timestamp});
    call_ =
        at.calls.call(at, request_.leader, std::move(request), at.config.replica_socket_timeout);
    stage_ = stage;
}

void ReplicaRebuild::on_reply(TaskContext const& at, Partition& partition,
                              CallClient::Reply const& reply)
{
    if (stage_ == Stage::leader_epochs || stage_ == Stage::producer_snapshot) {
        auto const* const download = reply.as<RemoteStoreResponse>();
        if (download == nullptr || download->status != StoreStatus::ok)
            return fail(at, partition, store_failed);
        return on_download(at, partition, *objects_of(download->payload));
    }
    auto const* const offsets = reply.as<ListOffsetsResponse>();
    auto const* const epochs = reply.as<OffsetsForLeaderEpochResponse>();
    Error const error = offsets != nullptr  ? offsets->partitions[0].error
                        : epochs != nullptr ? epochs->partitions[0].error
                                            : Error::network_exception;
    if (error != Error::none)
        return fail(at, partition,
                    fmt::format("the request to the leader failed with {}", to_string(error)),
                    error);
    if (offsets != nullptr)
        return on_offset(at, partition, offsets->partitions[0]);
    if (epochs->partitions[0].end_offset >= first_fetched_)
        epoch_ = epochs->partitions[0].leader_epoch;
    find_segment(at, partition);
}

void ReplicaRebuild::on_offset(TaskContext const& at, Partition& partition,
                               ListOffsetsPartitionResponse const& response)
{
    if (stage_ == Stage::log_end) {  // Kafka needs it for the lag metric.
        outcome_ = Error::none;
        return;
    }
    if (stage_ == Stage::log_start)
        log_start_ = response.offset;
    if (stage_ == Stage::log_start && skips_uploaded_)
        return list_offset(at, partition, Stage::pending_upload, earliest_pending_upload_timestamp);
    if (stage_ == Stage::log_start ||
        (stage_ == Stage::pending_upload && response.offset == no_offset))
        return list_offset(at, partition, Stage::local_start, earliest_local_timestamp);
    if (stage_ == Stage::local_start && skips_uploaded_ && response.offset != log_start_)
        return fail(at, partition, "the leader does not know its highest remote offset");
    first_fetched_ = response.offset;
    epoch_ = response.leader_epoch;
    find_epoch(at, partition);
}

// The record before the first fetched one may belong to an earlier epoch.
void ReplicaRebuild::find_epoch(TaskContext const& at, Partition& partition)
{
    if (first_fetched_ == log_start_ &&
        fixed_or_hit(proposed_fix(at.switches[rule::rebuild_accepts_empty_store]),
                     "rebuild-accepts-empty-store", {partition.id()})) {
        empty_log(at, partition, log_start_);
        at.out.observe(partition.tiered_state(at.self, TieredLogChanged::Kind::rebuild_finished));
        outcome_ = Error::none;
        return;
    }
    if (epoch_ <= Epoch{0})
        return find_segment(at, partition);
    OffsetsForLeaderEpochRequest request{
        at.self, {{partition.id(), partition.leader_epoch(), Epoch{epoch_.value - 1}}}};
    call_ =
        at.calls.call(at, request_.leader, std::move(request), at.config.replica_socket_timeout);
    stage_ = Stage::previous_epoch;
}

void ReplicaRebuild::find_segment(TaskContext const& at, Partition& partition)
{
    MetadataCache const* const cache = at.metadata.cache(partition.id());
    if (cache == nullptr)
        return fail(at, partition, "the remote log metadata is not loaded");
    RemoteSegmentRef const segment = cache->find(epoch_, first_fetched_ - 1);
    if (!segment)
        return fail(at, partition,
                    fmt::format("no remote segment has offset {} in epoch {}",
                                first_fetched_.value - 1, epoch_.value));
    if (!proposed_fix(at.switches[rule::rebuild_downloads_first]))
        empty_log(at, partition, segment->to);
    call_ = at.call_store(StoreOperation::read_leader_epochs, segment);
    stage_ = Stage::leader_epochs;
}

void ReplicaRebuild::on_download(TaskContext const& at, Partition& partition,
                                 SegmentObjects const& objects)
{
    bool const atomic = proposed_fix(at.switches[rule::rebuild_downloads_first]);
    Log& log = partition.log();
    if (stage_ == Stage::leader_epochs) {
        if (!atomic)
            log.restore_epochs(objects.epochs, at.out);
        call_ = at.call_store(StoreOperation::read_producer_snapshot, objects.metadata);
        stage_ = Stage::producer_snapshot;
        return;
    }
    if (atomic) {
        empty_log(at, partition, objects.metadata->to);
        log.restore_epochs(objects.epochs, at.out);
    }
    log.restore_producers(at.env, objects.producers, atomic, at.out);
    at.out.observe(partition.tiered_state(at.self, TieredLogChanged::Kind::rebuild_finished));
    at.out.note(words::RebuildFinished{partition.name(), log.start(), log.end()});
    list_offset(at, partition, Stage::log_end, latest_timestamp);
}

void ReplicaRebuild::empty_log(TaskContext const& at, Partition& partition, Offset next)
{
    partition.begin_rebuild(at.replicas.context(at.env, at.out), log_start_, next);
    at.replicas.on_log_changed(at.env, partition.id(), at.out);
}

void ReplicaRebuild::fail(TaskContext const& at, Partition const& partition,
                          std::string_view reason, Error error)
{
    outcome_ = error;
    at.out.observe(partition.tiered_state(at.self, TieredLogChanged::Kind::rebuild_failed));
    at.out.note(words::RebuildFailed{
        partition.name(), reason, partition.follower_role()->position_before_rebuild.has_value()});
}

}  // namespace odradek::kafka::tiered
