#include "model/check/groups/group_progress.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka::check {

namespace {

// The log has other records from this offset on, or none.
void forget_skips_from(GroupProgress::Partition& partition, std::int64_t offset)
{
    std::erase_if(partition.skips, [&](auto const& skip) { return skip.from >= offset; });
    if (!partition.skips.empty())
        partition.skips.back().to = std::min(partition.skips.back().to, offset);
    partition.truncated_end =
        std::max({partition.truncated_end, partition.received_to, partition.passed_to});
    partition.passed_to = std::min(partition.passed_to, offset);
    partition.received_to = std::min(partition.received_to, offset);
    partition.committed = std::min(partition.committed, offset);
}

void advance_past_processed(GroupProgress::Partition& partition, Offset to)
{
    partition.position = to.value;
    partition.passed_to = std::max(partition.passed_to, to.value);
    partition.started = partition.has_position = true;
}

}  // namespace

GroupProgress::LogStart GroupProgress::log_start(TopicPartition partition) const
{
    auto const known = logs_.find(partition);
    return known != logs_.end() ? known->second : LogStart{};
}

TopicId GroupProgress::first_id_of(TopicId topic) const
{
    while (is_recreated(topic))
        topic = predecessors_.at(topic);
    return topic;
}

GroupProgress::Partition& GroupProgress::partition_of(Group& group, TopicPartition id)
{
    Partition& partition = group.partitions[id];
    if (partition.has_position)
        return partition;
    // A group that reads a topic is expected to read its new partitions from their beginning, also
    // those of a new topic with the same name.
    if (auto const first = group.first_positions.find(first_id_of(id.topic));
        first != group.first_positions.end())
        partition.started |= logs_[id].created > first->second;
    // Offsets are committed by name, so one from an earlier topic can reach this one.
    for (TopicPartition earlier = id; is_recreated(earlier.topic);) {
        earlier.topic = predecessors_.at(earlier.topic);
        if (auto const old = group.partitions.find(earlier); old != group.partitions.end())
            partition.truncated_end =
                std::max({partition.truncated_end, old->second.received_to, old->second.passed_to});
    }
    return partition;
}

void GroupProgress::see(Fact const& fact)
{
    now_ = {fact.time, fact.event};
    if (auto const* poll = get_if<RecordsConsumed>(&fact.is))
        return on_poll(*poll);
    if (auto const* processed = get_if<RecordsProcessed>(&fact.is))
        return on_processed(*processed);
    ProcessedRecords::observe_abandonment(fact.is, groups_);
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        groups_.join(assigned->client, assigned->group);
        groups_.of_group(assigned->group).at_most_once |= assigned->at_most_once;
        groups_.of_group(assigned->group).assigns |= assigned->is_manual();
    } else if (auto const* output = get_if<RecordsTransformed>(&fact.is)) {
        if (output->exactly_once && exactly_once_.insert(output->client).second)
            groups_.of_group(output->group).exactly_once = true;
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        on_reset(*reset);
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        on_move(*moved);
    } else {
        observe_commits(fact.is);
        observe_log(fact.is);
    }
}

void GroupProgress::on_poll(RecordsConsumed const& poll)
{
    Group& group = groups_.of_client(poll.client);
    Partition& partition = partition_of(group, poll.partition);
    for (BatchRef const& batch : poll.batches) {
        group.received.add(*batch, poll.from, poll.to);
        partition.read_uncommitted |= batch->transactional && !poll.read_committed;
    }
    partition.received_to = std::max(partition.received_to, poll.to.value);
    if (!partition.skips.empty())
        partition.skips.back().excuses_until =
            std::min(partition.skips.back().excuses_until, now_.time);
    if (groups_.is_member(poll.client))
        return group.work.on_poll(poll);
    // A reader outside a group only receives records.
    group.work.add(poll.batches, poll.from, poll.to);
    advance_past_processed(partition, poll.to);
}

void GroupProgress::on_processed(RecordsProcessed const& work)
{
    if (!groups_.is_member(work.client))
        return;
    Group& group = groups_.of_client(work.client);
    Partition& partition = partition_of(group, work.partition);
    // A worker thread can finish records that a truncation has removed since their poll.
    if (group.work.on_processed(work) != 0 && work.to.value > partition.received_to)
        return;
    if (work.from.value > partition.passed_to || !partition.has_position)
        resume(group, work.partition, work.from.value);
    advance_past_processed(partition, work.to);
}

void GroupProgress::on_move(PositionMoved const& moved)
{
    Group& group = groups_.of_client(moved.client);
    TopicPartition const id = moved.partition;
    Partition& partition = partition_of(group, id);
    if (moved.truncated)
        forget_skips_from(partition, moved.to.value);
    else  // A seek does not excuse the records that were polled before it.
        skip(id, partition, std::min(moved.from.value, partition.received_to),
             SkipReason::early_commit);
    if (moved.to < Offset{0})
        return;
    // A consumer keeps its position when it finds a new topic under the same name.
    if (moved.truncated || (moved.from == no_offset && is_recreated(id.topic)))
        return move(group, id, moved.to.value, SkipReason::log_diverged);
    std::size_t const skips = partition.skips.size();
    move(group, id, moved.to.value, SkipReason::seek);
    // The application may choose an offset that the log reaches only before the next poll.
    if (partition.skips.size() > skips)
        partition.skips.back().excuses_until = sim::Instant::never();
}

void GroupProgress::on_reset(OffsetReset const& reset)
{
    using words::ResetReason;
    Group& group = groups_.of_client(reset.client);
    Partition& partition = partition_of(group, reset.partition);
    SkipReason reason = SkipReason::offset_reset;
    if (reset.reason == ResetReason::out_of_range || reset.reason == ResetReason::log_truncated)
        forget_skips_from(partition, reset.to.value);
    else if (reset.reason == ResetReason::seeks_there || partition.commit_deleted)
        reason = SkipReason::seek;
    else if (partition.last_commit && !partition.commit_expired)
        reason = SkipReason::lost_commit;
    if (reason != SkipReason::seek)
        skip(reset.partition, partition,
             std::min(logs_[reset.partition].removed_to, reset.to.value), SkipReason::retention);
    // A reader has no committed offset, so this is its chosen way to resume after a restart.
    bool const is_restart =
        !groups_.is_member(reset.client) && partition.has_position &&
        (reset.reason == ResetReason::no_position || reset.reason == ResetReason::begins_there);
    std::size_t const skips = partition.skips.size();
    move(group, reset.partition, reset.to.value, reason);
    if (is_restart && partition.skips.size() > skips)
        partition.skips.back().is_restart = true;
}

void GroupProgress::observe_commits(Observation const& observation)
{
    auto const of_group = [&](auto const& event) -> Partition& {
        return partition_of(groups_.of_group(event.group), event.partition);
    };
    if (auto const* commit = get_if<OffsetCommitted>(&observation)) {
        Partition& partition = of_group(*commit);
        partition.committed = commit->offset.value;
        partition.last_commit = now_;
        partition.commit_deleted = partition.commit_expired = false;
        if (commit->member.empty() && commit->generation < 0 && !commit->transactional &&
            !groups_.of_group(commit->group).assigns)
            skip(commit->partition, partition, commit->offset.value, SkipReason::seek);
    } else if (auto const* resumed = get_if<PositionFromCommitted>(&observation)) {
        Partition& partition = of_group(*resumed);
        partition.last_commit = partition.last_commit.value_or(now_);
        resume(groups_.of_group(resumed->group), resumed->partition, resumed->offset.value);
    } else if (auto const* deleted = get_if<OffsetDeleted>(&observation)) {
        of_group(*deleted).commit_deleted = true;
    } else if (auto const* expired = get_if<OffsetExpired>(&observation)) {
        of_group(*expired).commit_expired = true;
    } else if (auto const* use = get_if<ExternalGroupUse>(&observation)) {
        groups_.of_group(use->group).external = true;
    }
}

void GroupProgress::observe_log(Observation const& observation)
{
    auto const remove = [this](LogStart& log, Offset to) {
        if (to.value > log.removed_to) {
            log.removed_to = to.value;
            log.removed_at = now_;
        }
    };
    if (auto const* segment = get_if<SegmentDeleted>(&observation)) {
        remove(logs_[segment->partition], segment->to);
    } else if (auto const* raise = get_if<LogStartRaised>(&observation)) {
        LogStart& log = logs_[raise->partition];
        remove(log, raise->to);
        if (raise->reason == LogStartReason::client_record_deletion ||
            raise->reason == LogStartReason::tiering_disabled)
            log.requested_to = log.deleted_to = std::max(log.deleted_to, raise->to.value);
    } else if (auto const* request = get_if<DeletionAsked>(&observation)) {
        // A real consumer can notice a deletion before the operator gets the response.
        std::int64_t& to = logs_[request->partition].requested_to;
        to = request->offset < Offset{0} ? INT64_MAX : std::max(to, request->offset.value);
    } else if (auto const* topic = get_if<TopicCreated>(&observation)) {
        TopicId& latest = topic_ids_.try_emplace(topic->name, topic->topic).first->second;
        if (latest < topic->topic)
            predecessors_.emplace(topic->topic, std::exchange(latest, topic->topic));
    } else if (auto const* change = get_if<PartitionChanged>(&observation)) {
        std::optional<sim::Instant>& created = logs_[change->partition].created;
        created = created.value_or(now_.time);
    } else if (auto const* leader = get_if<BecameLeader>(&observation)) {
        LogStart& log = logs_[leader->partition];
        if (leader->leader_epoch < log.leader_epoch)
            return;
        log.leader_epoch = leader->leader_epoch;
        log.removed_to = std::min(log.removed_to, leader->log_end.value);
    }
}

// A member commits only offsets that it has received, so an operator chose any higher one.
void GroupProgress::resume(Group& group, TopicPartition id, std::int64_t offset)
{
    Partition& partition = partition_of(group, id);
    skip(id, partition, std::min(offset, partition.received_to), SkipReason::early_commit);
    skip(id, partition, std::min(offset, partition.truncated_end), SkipReason::log_diverged);
    move(group, id, offset, SkipReason::seek);
}

void GroupProgress::move(Group& group, TopicPartition id, std::int64_t offset, SkipReason reason)
{
    Partition& partition = partition_of(group, id);
    skip(id, partition, offset, reason);
    partition.position = offset;
    partition.started = partition.has_position = true;
    group.first_positions.try_emplace(first_id_of(id.topic), now_.time);
}

void GroupProgress::skip(TopicPartition id, Partition& partition, std::int64_t offset,
                         SkipReason reason)
{
    if (offset <= partition.passed_to)
        return;
    bool const is_start =
        !partition.started && reason != SkipReason::retention && reason != SkipReason::lost_commit;
    partition.skips.push_back({.from = partition.passed_to,
                               .to = offset,
                               .reason = is_start ? SkipReason::before_start : reason,
                               .at = now_,
                               .excuses_until = now_.time,
                               .unintended = reason == SkipReason::lost_commit ||
                                             (partition.started && reason != SkipReason::seek),
                               .requested = reason == SkipReason::seek && !partition.commit_deleted,
                               .commit_expired = partition.commit_expired,
                               .deletion_requested_to = logs_[id].requested_to,
                               .last_commit = partition.last_commit,
                               .removed_at = logs_[id].removed_at});
    partition.passed_to = offset;
}

}  // namespace odradek::kafka::check
