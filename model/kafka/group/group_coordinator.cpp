#include "model/kafka/group/group_coordinator.h"

#include <algorithm>
#include <utility>

#include "model/base/protocol/transaction_state.h"
#include "model/base/switches/rules/groups.h"
#include "model/kafka/group/group_kinds.h"
#include "model/kafka/group/group_offsets.h"

namespace odradek::kafka {

// -- Its partitions -----------------------------------------------------------------------------
GroupCoordinator::GroupCoordinator()
    : CoordinatorOf({.type = CoordinatorType::group,
                     .topic = consumer_offsets_topic_name,
                     .entries = "groups and offsets",
                     .timers = Owner::groups,
                     .load = TimerKind::group_load,
                     // CoordinatorPartitionWriter: the high watermark tells what counts, and
                     // stands still below min.insync.replicas. See also required_acks().
                     .acks = 1},
                    TimerKind::group_due)
{
}

void GroupCoordinator::on_elected(CoordinatorContext const& at, CoordinatedPartition& to)
{
    shard_of(to).latest_wins = at.switches[rule::later_commit_wins];
    if (extension_)
        shard_of(to).share = extension_->new_shard(at.version);
}

void GroupCoordinator::on_resigning(CoordinatorContext const& at, CoordinatedPartition& from)
{
    for_each_kind(*this, at, [&](GroupKind& kind) { kind.on_resigning(entry_of(from)); });
    CoordinatorRuntime::on_resigning(at, from);
}

void GroupCoordinator::replay(CoordinatorContext const& at, CoordinatedPartition& to,
                              std::vector<BatchRef> log)
{
    // As it was before KAFKA-5600.
    if (!at.switches[rule::whole_log_loaded])
        log.resize(std::min(log.size(), at.broker.in_first_segment(to.log())));
    CoordinatorRuntime::replay(at, to, std::move(log));
}

std::size_t GroupCoordinator::entries(CoordinatedPartition const& of) const
{
    return shard_of(of).entries();
}

void GroupCoordinator::on_loaded(CoordinatorContext const& at, CoordinatedPartition& now)
{
    auto& entry = entry_of(now);
    entry.shard.loaded = entry.position;
    for_each_kind(*this, at, [&](GroupKind& kind) { kind.on_loaded(entry); });
    if (extension_)
        extension_->on_loaded(*this, at, now);
    if (!std::exchange(expiring_, true))
        at.out.arm(timer(TimerKind::offset_expiration), at.config.offsets_retention_check_interval);
}

void GroupCoordinator::on_topic_deleted(CoordinatorContext const& at, std::string const& name)
{
    for (Entry& entry : shards_.entries())
        if (!entry.loading)
            GroupOffsets(*this, at).on_topic_deleted(entry, name);
}

// -- What is decided ----------------------------------------------------------------------------
CoordinatorRuntime::Pace GroupCoordinator::pace(BrokerConfig const& config) const
{
    return {config.group_append_linger, config.offsets_commit_timeout};
}

void GroupCoordinator::replay(Partition& to, RecordBatch const& batch)
{
    shard_of(to).replay(batch, to.position);
}

void GroupCoordinator::apply(Partition& to, CoordinatorRecord const& record, ProducerId transaction)
{
    shard_of(to).apply(record, to.position, transaction);
}

void GroupCoordinator::on_flushed(CoordinatorContext const& at, Partition& of, bool refused)
{
    GroupShard& shard = shard_of(of);
    if (!refused)
        return shard.keep();
    shard.offsets = shard.replicated;
    for (Written const& written : of.unreplicated)
        shard.replay_offsets(shard.offsets, *written.batch, written.position);
    std::vector<std::string> const undone = shard.undo();
    for_each_kind(*this, at, [&](GroupKind& kind) { kind.on_undone(entry_of(of), undone); });
}

void GroupCoordinator::on_replicated(CoordinatorContext const& at, Partition& of,
                                     Written const& written)
{
    GroupShard& shard = shard_of(of);
    shard.replay_offsets(shard.replicated, *written.batch, written.position);
    if (!of.loading)
        GroupOffsets(*this, at).on_replicated(written);
}

void GroupCoordinator::on_answered(CoordinatorContext const& at, DeferredAnswer const& answer)
{
    for_each_kind(*this, at, [&](GroupKind& kind) { kind.on_answered(answer); });
}

void GroupCoordinator::on_decided(CoordinatorContext const& at, CoordinatedPartition* in,
                                  DeferredEvent const& what, Error error)
{
    if (extension_)
        extension_->on_decided(*this, at, what, error);
    if (in != nullptr)
        for_each_kind(*this, at,
                      [&](GroupKind& kind) { kind.on_decided(entry_of(*in), what, error); });
}

// -- Time ---------------------------------------------------------------------------------------
void GroupCoordinator::on_due(CoordinatorContext const& at, Partition& in, Due const& due)
{
    if (due.kind == share_member)
        return extension_->on_session_due(*this, at, due.of, due.member);
    for_each_kind(*this, at, [&](GroupKind& kind) { kind.on_due(entry_of(in), due); });
}

void GroupCoordinator::on_timer(CoordinatorContext const& at, Timer which)
{
    if (static_cast<TimerKind>(which.kind) != TimerKind::offset_expiration)
        return CoordinatorRuntime::on_timer(at, which);
    expiring_ = !shards_.empty();
    if (!expiring_)
        return;
    at.out.arm(which, at.config.offsets_retention_check_interval);
    for (Entry& entry : shards_.entries())
        if (!entry.loading)
            GroupOffsets(*this, at).expire(entry);
}

Error GroupCoordinator::may_commit(CoordinatorContext const& at,
                                   TxnOffsetCommitRequest const& message)
{
    return GroupOffsets(*this, at).may_commit(message);
}

void GroupCoordinator::on_marker(CoordinatorContext const& at, std::int32_t partition,
                                 ProducerId producer, bool committed)
{
    Entry* const entry = shards_.find(partition);
    if (entry != nullptr && !entry->loading)  // Else it is read from the log.
        GroupOffsets(*this, at).on_marker(*entry, producer, committed);
}

// -- For judges ---------------------------------------------------------------------------------
std::string GroupCoordinator::disagreement(std::int32_t partition,
                                           std::vector<BatchRef> const& log) const
{
    auto const& entries = shards_.entries();
    auto const entry = std::find_if(entries.begin(), entries.end(),
                                    [&](Entry const& e) { return e.partition == partition; });
    // What is decided and not written yet is in no log.
    if (entry == entries.end() || entry->loading || entry->gathered)
        return {};
    return entry->shard.difference(log);
}

}  // namespace odradek::kafka
