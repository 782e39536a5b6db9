#include "model/client/consumer/assigned_partition.h"

namespace odradek::kafka {

void AssignedPartition::await_reset(std::int64_t timestamp, words::ResetReason reason)
{
    state = State::awaits_reset;
    position = {};
    reset_to = timestamp;
    reset_reason = reason;
    retry_at = {};
    behind_record = no_offset;
}

void AssignedPartition::seek_validated(FetchPosition to)
{
    state = State::fetching;
    position = to;
    retry_at = {};
}

void AssignedPartition::seek(FetchPosition to, bool validates)
{
    seek_validated(to);
    if (validates && to.epoch != no_epoch && to.leader.epoch != no_epoch)
        state = State::awaits_validation;
}

bool AssignedPartition::meet(LeaderAndEpoch now, bool validates)
{
    if (!has_position() || now.leader == no_broker || now == position.leader)
        return state == State::awaits_validation;
    FetchPosition moved = position;
    moved.leader = now;
    seek(moved, validates);
    preferred = no_broker;
    return state == State::awaits_validation;
}

void AssignedPartition::validated()
{
    if (has_position())
        seek_validated(position);
}

}  // namespace odradek::kafka
