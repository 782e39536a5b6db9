#include "model/kafka/share/coordinator/state_rules.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_coordinator.h"
#include "sim/ensure.h"

namespace odradek::kafka::share {

namespace {

StateRecord initial_snapshot(CoordinatorContext const& at, ShareState const& request,
                             StoredState const* stored, Offset offset)
{
    return {.snapshot_epoch = stored == nullptr ? 0 : stored->merged.snapshot_epoch + 1,
            .state = {request.state_epoch, Epoch{0}, request.start,
                      request.start == no_offset ? -1 : 0},
            .created_ms = at.env.wall.ms(),
            .written_ms = at.env.wall.ms(),
            .cause = ShareStateStored::Kind::initialized,
            .request_state_epoch = request.state_epoch,
            .initialized_at = offset};
}

StateRecord update_or_snapshot(CoordinatorContext const& at, ShareState state,
                               StoredState const& stored)
{
    StateRecord record;
    record.is_snapshot =
        stored.updates >= at.config.share_coordinator_snapshot_update_records_per_snapshot ||
        state.state_epoch > stored.merged.state.state_epoch;
    record.snapshot_epoch = stored.merged.snapshot_epoch + (record.is_snapshot ? 1 : 0);
    record.created_ms = record.written_ms = at.env.wall.ms();
    record.initialized_at = stored.merged.initialized_at;
    state.batches = combine_batches(record.is_snapshot ? stored.merged.state.batches
                                                       : std::vector<ShareStateBatch>{},
                                    state.batches, state.start);
    record.state = std::move(state);
    return record;
}

StateRecord record_of_read(CoordinatorContext const& at, Epoch leader_epoch,
                           StoredState const& stored)
{
    ShareState const& old = stored.merged.state;
    StateRecord record = update_or_snapshot(
        at, {old.state_epoch, leader_epoch, old.start, old.delivery_complete_count}, stored);
    record.cause = ShareStateStored::Kind::read;
    record.request_leader_epoch = leader_epoch;
    return record;
}

StateRecord record_of_write(CoordinatorContext const& at, ShareState const& request,
                            StoredState const& stored)
{
    ShareState const& old = stored.merged.state;
    ShareState state = request;
    if (at.switches[rule::share_write_keeps_epochs]) {
        state.leader_epoch = old.leader_epoch;
        state.state_epoch = old.state_epoch;
    }
    if (at.switches[rule::share_stored_start_never_falls] && state.start <= old.start) {
        if (state.start < old.start || state.delivery_complete_count < old.delivery_complete_count)
            state.delivery_complete_count = old.delivery_complete_count;
        state.start = old.start;
    }
    if (state.start == no_offset)
        state.start = old.start;
    StateRecord record = update_or_snapshot(at, std::move(state), stored);
    record.cause = ShareStateStored::Kind::written;
    record.request_leader_epoch = request.leader_epoch;
    record.request_state_epoch = request.state_epoch;
    return record;
}

// The relations between a key's state and its next record.
void check_next_record(CoordinatorContext const& at, StateRecord const& next,
                       StoredState const* stored)
{
    Offset from = next.state.start;
    for (ShareStateBatch const& batch : next.state.batches) {
        ENSURE(from <= batch.first && batch.first <= batch.last,
               "stored ranges are ascending and disjoint, from the start offset on");
        ENSURE(batch.state != RecordState::acquired && batch.delivery_count >= 0,
               "stored ranges have a delivery count and are not acquired");
        from = batch.last + 1;
    }
    ENSURE(stored != nullptr || next.is_snapshot, "the state of a key begins with a snapshot");
    if (stored == nullptr)
        return;
    ShareState const& old = stored->merged.state;
    ENSURE(stored->leader_fence >= old.leader_epoch, "the leader fence covers the stored epoch");
    ENSURE(next.is_snapshot ? next.state.state_epoch >= old.state_epoch
                            : next.state.state_epoch == old.state_epoch,
           "the state epoch never falls, and only a snapshot raises it");
    ENSURE(next.state.start >= old.start || next.cause == ShareStateStored::Kind::initialized ||
               !at.switches[rule::share_stored_start_never_falls],
           "only an initialization lowers the stored start offset");
}

}  // namespace

Error validate_state_request(CoordinatorContext const& at, ShareStateOperation operation,
                             ShareStatePartition const& request, StoredState const* stored)
{
    bool const writes = operation == ShareStateOperation::write;
    bool const from_leader = writes || operation == ShareStateOperation::read;
    if (request.partition.partition < 0 || (from_leader && stored == nullptr))
        return Error::invalid_request;
    if (from_leader && request.state.leader_epoch < stored->leader_fence)
        return Error::fenced_leader_epoch;
    if ((writes || operation == ShareStateOperation::initialize) && stored != nullptr &&
        request.state.state_epoch < stored->merged.state.state_epoch)
        return Error::fenced_state_epoch;
    return at.image.partition(request.partition) == nullptr ? Error::unknown_topic_or_partition
                                                            : Error::none;
}

std::optional<CoordinatorRecord> record_for(CoordinatorContext const& at,
                                            ShareStateOperation operation,
                                            SharePartitionKey const& key, ShareState const& request,
                                            StoredState const* stored, Offset offset)
{
    StateRecord record;
    switch (operation) {
    case ShareStateOperation::initialize:
        if (proposed_fix(at.switches[rule::share_initialization_idempotent]) && stored != nullptr &&
            stored->merged.state.state_epoch == request.state_epoch)
            return std::nullopt;
        record = initial_snapshot(at, request, stored, offset);
        break;
    case ShareStateOperation::read:
        if (request.leader_epoch == stored->leader_fence)
            return std::nullopt;
        record = record_of_read(at, request.leader_epoch, *stored);
        break;
    case ShareStateOperation::write:
        record = record_of_write(at, request, *stored);
        break;
    case ShareStateOperation::remove:
        return stored == nullptr ? std::nullopt : std::optional(state_tombstone(key));
    case ShareStateOperation::read_summary:
        return std::nullopt;
    }
    if (at.version < KafkaVersion{4, 2})  // KIP-1226 added the field.
        record.state.delivery_complete_count = -1;
    check_next_record(at, record, stored);
    return state_record(key, std::move(record));
}

}  // namespace odradek::kafka::share
