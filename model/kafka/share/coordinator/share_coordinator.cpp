#include "model/kafka/share/coordinator/share_coordinator.h"

#include <algorithm>
#include <array>

#include "model/base/words/share/coordinator.h"
#include "model/kafka/share/coordinator/state_rules.h"

namespace odradek::kafka::share {

namespace {

void report_stored(CoordinatorContext const& at, CoordinatedPartition const& in,
                   ShareStateStored::Kind kind, SharePartitionKey const& key,
                   StoredState const& stored, StateRecord const& record = {})
{
    using Kind = ShareStateStored::Kind;
    if (at.out.listening()) {
        constexpr std::array actions{"initialized", "raised the leader epoch in", "updated",
                                     "deleted",     "written a snapshot of",      "loaded"};
        words::ShareStateCommitted const line{
            key.group, at.image.name_of(key.partition), actions[static_cast<std::size_t>(kind)],
            kind == Kind::deleted ? nullptr : &stored.merged.state};
        if (kind == Kind::written || kind == Kind::snapshot)
            at.out.detail(line);
        else
            at.out.note(line);
    }
    at.out.observe(ShareStateStored{at.self, kind, key.group, key.partition,
                                    record.request_leader_epoch, record.request_state_epoch,
                                    stored.merged.state, in.epoch, stored.last_offset,
                                    stored.merged.initialized_at});
}

}  // namespace

ShareCoordinator::ShareCoordinator()
    : CoordinatorOf({.type = CoordinatorType::share,
                     .topic = share_state_topic_name,
                     .entries = "share-partitions",
                     .timers = Owner::share_coordinator,
                     .load = TimerKind::share_state_load,
                     .acks = 1},  // The runtime waits for the high watermark.
                    TimerKind::share_coordinator)
{
}

// -- Requests -----------------------------------------------------------------------------------
void ShareCoordinator::on_request(CoordinatorContext const& at, RequestId request,
                                  Message const& message)
{
    auto const& body = get<ShareStateRequest>(message);
    std::size_t const count = body.partitions.size();
    ENSURE(count > 0, "a share state request names a partition");
    std::uint64_t const id = ++last_response_;
    responses_.emplace(
        id,
        PendingResponse{request, {body.operation, std::vector<ShareStatePartition>(count)}, count});
    for (std::size_t index = 0; index < count; ++index)
        handle(at, body, {id, index});
}

void ShareCoordinator::handle(CoordinatorContext const& at, ShareStateRequest const& request,
                              Slot slot)
{
    ShareStatePartition const& data = request.partitions[slot.index];
    ShareStatePartition& result = responses_.at(slot.response).response.partitions[slot.index];
    result.partition = data.partition;
    auto const [known, error] = active(at, share_coordinator_key(request.group, data.partition));
    if (known == nullptr)
        return finish(at, slot, error);
    Entry& entry = entry_of(*known);
    SharePartitionKey const key{request.group, data.partition};
    StoredState const* const stored = entry.shard.latest.find(key);
    result.error = validate_state_request(at, request.operation, data, stored);
    if (result.error != Error::none) {
        at.out.note(words::ShareStateRejected{key.group, at.image.name_of(key.partition),
                                              to_string(request.operation), result.error});
        return defer(at, entry, deferred(slot));
    }
    if (request.operation == ShareStateOperation::read) {
        result.state = stored->merged.state;
    } else if (request.operation == ShareStateOperation::read_summary) {
        result.state = stored == nullptr ? ShareState{0, Epoch{0}} : stored->merged.state;
        result.state.batches.clear();
    }
    Offset const next =
        at.broker.end(entry.log()) + (entry.gathered ? std::ssize(entry.gathered->records) : 0);
    if (auto record = record_for(at, request.operation, key, data.state, stored, next))
        append(at, entry, {*std::move(record)}, deferred(slot));
    else
        defer(at, entry, deferred(slot));
}

void ShareCoordinator::on_decided(CoordinatorContext const& at, CoordinatedPartition* /*in*/,
                                  DeferredEvent const& event, Error error)
{
    if (Slot const* const slot = deferred_as<Slot>(event))
        finish(at, *slot, error);
}

void ShareCoordinator::finish(CoordinatorContext const& at, Slot slot, Error error)
{
    ENSURE(responses_.contains(slot.response), "a share state request gets one response");
    PendingResponse& pending = responses_.at(slot.response);
    ShareStatePartition& result = pending.response.partitions[slot.index];
    if (error != Error::none)
        result = {result.partition, {}, error};
    if (--pending.remaining > 0)
        return;
    at.out.reply(pending.request, std::move(pending.response));
    responses_.erase(slot.response);
}

void ShareCoordinator::on_topics_deleted(CoordinatorContext const& at,
                                         std::vector<TopicId> const& topics)
{
    for (Entry& entry : shards_.entries()) {
        std::vector<CoordinatorRecord> records;
        for (auto const& [key, stored] : entry.shard.latest.all())
            if (std::binary_search(topics.begin(), topics.end(), key.partition.topic))
                records.push_back(state_tombstone(key));
        if (!records.empty())
            append(at, entry, std::move(records));
    }
}

// -- The log ------------------------------------------------------------------------------------
void ShareCoordinator::on_elected(CoordinatorContext const& at, CoordinatedPartition& to)
{
    StateStore const empty(at.config.share_coordinator_snapshot_update_records_per_snapshot);
    shard_of(to) = {empty, empty};
}

std::size_t ShareCoordinator::entries(CoordinatedPartition const& of) const
{
    return shard_of(of).latest.all().size();
}

void ShareCoordinator::on_loaded(CoordinatorContext const& at, CoordinatedPartition& loaded)
{
    for (auto const& [key, stored] : shard_of(loaded).latest.all())
        report_stored(at, loaded, ShareStateStored::Kind::loaded, key, stored);
    schedule(at, loaded.partition, prune_due);
    schedule(at, loaded.partition, snapshot_due);
}

CoordinatorRuntime::Pace ShareCoordinator::pace(BrokerConfig const& config) const
{
    return {config.share_coordinator_append_linger, config.share_coordinator_write_timeout};
}

void ShareCoordinator::replay(Partition& to, RecordBatch const& batch)
{
    shard_of(to).latest.apply(batch, batch.end_offset());
}

void ShareCoordinator::apply(Partition& to, CoordinatorRecord const& record,
                             ProducerId /*transaction*/)
{
    shard_of(to).latest.apply(record, no_offset);
}

void ShareCoordinator::on_flushed(CoordinatorContext const& /*at*/, Partition& of, bool refused)
{
    if (!refused)
        return;
    StateShard& shard = shard_of(of);
    shard.latest = shard.committed;
    for (Written const& written : of.unreplicated)
        shard.latest.apply(*written.batch, written.end);
}

void ShareCoordinator::on_replicated(CoordinatorContext const& at, Partition& of,
                                     Written const& written)
{
    StateStore& store = shard_of(of).committed;
    if (of.loading)
        return store.apply(*written.batch, written.end);
    Offset offset = written.end - written.batch->record_count;
    for_each_coordinator_record(*written.batch, [&](CoordinatorRecord const& record) {
        store.apply(record, offset);
        SharePartitionKey const key = state_key_of(record);
        StoredState const* const stored = store.find(key);
        if (stored == nullptr)
            report_stored(at, of, ShareStateStored::Kind::deleted, key,
                          {.merged = {}, .last_offset = offset});
        else if (StateRecord const* const value = state_value_of(record);
                 stored->snapshot_offset != no_offset)
            report_stored(at, of, value->cause, key, *stored, *value);
        offset += 1;
    });
}

// -- Periodic jobs ------------------------------------------------------------------------------
void ShareCoordinator::schedule(CoordinatorContext const& at, std::int32_t partition, DueKind kind)
{
    Duration const interval = kind == prune_due
                                  ? at.config.share_coordinator_state_topic_prune_interval
                                  : at.config.share_coordinator_cold_partition_snapshot_interval;
    Duration const wait{interval.ns - (at.env.now - started_).ns % interval.ns};
    plan(at, {at.env.now + wait, partition, kind, {}, {}});
}

void ShareCoordinator::on_due(CoordinatorContext const& at, Partition& in, Due const& due)
{
    schedule(at, in.partition, static_cast<DueKind>(due.kind));
    if (due.kind == snapshot_due)
        return snapshot_cold_partitions(at, in);
    look_at_log(at, in);
    StateShard& shard = shard_of(in);
    if (Offset const offset = shard.committed.redundant_before(); offset > shard.pruned_before) {
        shard.pruned_before = offset;
        prunings_.push_back({in.log(), offset});
    }
}

// An old snapshot would prevent pruning. Kafka skips a shard whose snapshots all come from this
// job, even if updates have followed them.
void ShareCoordinator::snapshot_cold_partitions(CoordinatorContext const& at, Partition& in)
{
    std::vector<CoordinatorRecord> records;
    bool all_cold = true;
    for (auto const& [key, stored] : shard_of(in).latest.all()) {
        StateRecord const& old = stored.merged;
        all_cold = all_cold && old.created_ms != old.written_ms;
        if (at.env.wall.ms() - old.written_ms >=
            at.config.share_coordinator_cold_partition_snapshot_interval.ns / 1'000'000)
            records.push_back(state_record(key, {.snapshot_epoch = old.snapshot_epoch + 1,
                                                 .state = old.state,
                                                 .created_ms = old.created_ms,
                                                 .written_ms = at.env.wall.ms(),
                                                 .initialized_at = old.initialized_at}));
    }
    if (!all_cold && !records.empty())
        append(at, in, std::move(records));
}

}  // namespace odradek::kafka::share
