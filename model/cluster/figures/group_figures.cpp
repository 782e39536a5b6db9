#include "model/cluster/figures/group_figures.h"

#include <algorithm>

#include "model/scenario/conditions/needs.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

void GroupFigures::see(sim::Instant now, Observation const& fact)
{
    if (auto const* consumed = get_if<RecordsConsumed>(&fact)) {
        if (groups_.is_member(consumed->client))
            groups_.of_client(consumed->client).work.on_poll(*consumed);
        return;
    }
    if (auto const* done = get_if<RecordsProcessed>(&fact))
        return processed(now, *done);
    check::ProcessedRecords::observe_abandonment(fact, groups_);
    if (auto const* state = get_if<GroupStateChanged>(&fact)) {
        change_state(now, *state);
    } else if (auto const* use = get_if<ExternalGroupUse>(&fact)) {
        external_.insert(use->group);
    } else if (auto const* got = get_if<PartitionsAssigned>(&fact)) {
        assigned(now, *got);
        for (TopicPartition const id : got->owned)
            backlogs_[id].groups.try_emplace(got->group);
    } else if (auto const* revoked = get_if<PartitionsRevoked>(&fact)) {
        gave_back(now, revoked->group, revoked->client, revoked->partitions);
    } else if (auto const* lost = get_if<PartitionsLost>(&fact)) {
        gave_back(now, lost->group, lost->client, lost->partitions);
    } else if (auto const* finished = get_if<ClientFinished>(&fact)) {
        if (!groups_.is_member(finished->client))
            return;
        Group& group = groups_.of_client(finished->client);
        // If close() timed out, it has not revoked its partitions.
        for (auto& [id, partition] : group.partitions)
            partition.release(now, finished->client);
        group.stopped.erase(finished->client);  // It does not wait for new partitions.
    } else if (auto const* change = get_if<PartitionChanged>(&fact)) {
        std::int32_t& count = partition_counts_[change->partition.topic];
        count = std::max(count, change->partition.partition + 1);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact)) {
        deleted_topics_.push_back({topic->name, topic->topic, partition_counts_[topic->topic]});
        deletions_.emplace(topic->topic, now);
    } else if (auto const* counts = get_if<OffsetCommitted>(&fact)) {
        committed(*counts);
    } else if (auto const* deleted = get_if<OffsetDeleted>(&fact)) {
        groups_.of_group(deleted->group).partitions[deleted->partition].committed = -1;
    } else if (auto const* expired = get_if<OffsetExpired>(&fact)) {
        groups_.of_group(expired->group).partitions[expired->partition].committed = -1;
    }
}

void GroupFigures::change_state(sim::Instant now, GroupStateChanged const& change)
{
    Group& group = groups_.of_group(change.group);
    if (!is_settled(change.to)) {
        group.unsettled_since = group.unsettled_since.value_or(now);
    } else if (auto const since = std::exchange(group.unsettled_since, std::nullopt)) {
        group.result.longest_rebalance = std::max(group.result.longest_rebalance, now - *since);
        group.result.rebalancing = group.result.rebalancing + (now - *since);
        group.result.rebalances += change.to == GroupState::stable ? 1 : 0;
    }
}

void GroupFigures::plan_stops(Scenario const& scenario)
{
    for (Workload const& workload : scenario.workloads) {
        sim::Instant& stop = stops_[group_id_of(workload)];
        stop = std::max(stop, workload.stop          ? sim::Instant{} + *workload.stop
                              : workload.is_scripted ? sim::Instant{} + scenario.run.duration
                                                     : sim::Instant::never());
    }
}

sim::Duration GroupFigures::idle_time(std::string const& group, TopicId topic, sim::Instant since,
                                      sim::Instant now) const
{
    if (auto const stop = stops_.find(group); stop != stops_.end())
        now = std::min(now, stop->second);
    if (auto const deletion = deletions_.find(topic); deletion != deletions_.end())
        now = std::min(now, deletion->second);
    return std::max(now, since) - since;
}

void GroupFigures::acknowledged(sim::Instant now, RecordsAcknowledged const& fact)
{
    constexpr sim::Duration sample_interval{100'000'000};
    auto const backlog = backlogs_.find(fact.partition);
    if (backlog == backlogs_.end() || fact.base_offset == no_offset ||
        (backlog->second.last_sample && now - *backlog->second.last_sample < sample_interval))
        return;
    backlog->second.last_sample = now;
    RecordId const record = fact.batch->record(0);
    for (auto& [group, samples] : backlog->second.groups)
        if (!external_.contains(group) &&
            !groups_.of_group(group).work.processed().contains(record))
            samples.insert_or_assign(fact.base_offset, Backlog::Sample{record, now});
}

void GroupFigures::measure_delay(sim::Instant now, RecordsProcessed const& fact, Group& group)
{
    auto const backlog = backlogs_.find(fact.partition);
    if (backlog == backlogs_.end())
        return;
    auto& samples = backlog->second.groups[fact.group];
    if (samples.empty() || samples.begin()->first >= fact.to)
        return;
    auto const end = samples.lower_bound(fact.to);
    for (auto sample = samples.lower_bound(fact.from); sample != end; ++sample)
        if (group.work.processed().contains(sample->second.record))
            group.result.longest_delay =
                std::max(group.result.longest_delay, now - sample->second.acknowledged);
    samples.erase(samples.begin(), end);
}

void GroupFigures::processed(sim::Instant now, RecordsProcessed const& fact)
{
    Group& group = groups_.is_member(fact.client) ? groups_.of_client(fact.client)
                                                  : groups_.of_group(fact.group);
    group.result.records += group.work.on_processed(fact);
    group.result.repeated = group.work.repeated().size();
    measure_delay(now, fact, group);
}

void GroupFigures::committed(OffsetCommitted const& fact)
{
    Owned& partition = groups_.of_group(fact.group).partitions[fact.partition];
    if (fact.record_end != no_offset) {
        // The next coordinator counts what the last one has counted already.
        std::pair const commit{fact.record_epoch, fact.record_end};
        if (commit <= partition.commit)
            return;
        partition.commit = commit;
    }
    partition.committed = fact.offset.value;
}

check::FinalPosition GroupFigures::position(std::string const& group, TopicPartition id) const
{
    Group const* const known = group.empty() ? nullptr : groups_.find({group, 0});
    if (known == nullptr || !known->partitions.contains(id))
        return {};
    auto const [from, to] = known->work.unfinished(id);
    return {known->partitions.at(id).committed, from.value, to.value};
}

void GroupFigures::assigned(sim::Instant now, PartitionsAssigned const& fact)
{
    groups_.join(fact.client, fact.group);
    Group& group = groups_.of_group(fact.group);
    for (TopicPartition const id : fact.owned) {
        Owned& partition = group.partitions[id];
        if (!partition.owners.insert(fact.client).second)
            continue;
        if (partition.idle_since)
            group.result.idle =
                group.result.idle + idle_time(fact.group, id.topic, *partition.idle_since, now);
        partition.idle_since.reset();
        if (partition.before && *partition.before != fact.client)
            ++group.result.moved;
        partition.before = fact.client;
    }
    if (fact.owned.empty())
        return;
    group.working.insert(fact.client);
    if (auto const stopped = group.stopped.extract(fact.client))
        group.result.stopped[fact.client] =
            group.result.stopped[fact.client] + (now - stopped.mapped());
}

void GroupFigures::Owned::release(sim::Instant now, std::uint32_t client)
{
    if (owners.erase(client) != 0 && owners.empty())
        idle_since = now;
}

void GroupFigures::gave_back(sim::Instant now, std::string const& name, std::uint32_t client,
                             std::vector<TopicPartition> const& partitions)
{
    Group& group = groups_.of_group(name);
    for (TopicPartition const id : partitions)
        group.partitions[id].release(now, client);
    bool const any = std::ranges::any_of(
        group.partitions, [&](auto const& entry) { return entry.second.owners.contains(client); });
    if (!any && group.working.erase(client) != 0)
        group.stopped.emplace(client, now);
}

void GroupFigures::gone(sim::Instant now, std::uint32_t client)
{
    if (!groups_.is_member(client))
        return;
    Group& group = groups_.of_client(client);
    for (auto& [id, partition] : group.partitions)
        partition.release(now, client);
    group.work.abandon(client);
    group.working.erase(client);
    group.stopped.erase(client);
}

void GroupFigures::thin_lag_samples(sim::Duration interval)
{
    groups_.for_each([&](check::ReaderName const&, Group& group) {
        std::erase_if(group.result.lag,
                      [&](GroupResult::Lag const& lag) { return lag.at.ns % interval.ns != 0; });
    });
}

void GroupFigures::look_at_lag(sim::Instant now, HighWatermark const& high_watermark)
{
    groups_.for_each([&](check::ReaderName const&, Group& group) {
        std::int64_t lag = 0;
        for (auto const& [id, partition] : group.partitions)
            if (partition.committed >= 0)
                if (std::optional<std::int64_t> const end = high_watermark(id))
                    lag += std::max<std::int64_t>(*end - partition.committed, 0);
        group.result.lag.push_back({now, lag});
    });
}

std::map<TopicPartition, std::int64_t>
GroupFigures::committed_offsets(std::string const& group) const
{
    std::map<TopicPartition, std::int64_t> offsets;
    if (Group const* const known = groups_.find({group, 0}))
        for (auto const& [id, partition] : known->partitions)
            if (partition.committed >= 0)
                offsets[id] = partition.committed;
    return offsets;
}

sim::Duration GroupFigures::Group::longest_rebalance(sim::Instant now) const
{
    return std::max(result.longest_rebalance, now - unsettled_since.value_or(now));
}

bool GroupFigures::is_rebalancing(std::string const& group) const
{
    Group const* const known = groups_.find({group, 0});
    return known != nullptr && known->unsettled_since;
}

std::optional<GroupResult> GroupFigures::counts_of(std::string const& group, sim::Instant now) const
{
    Group const* const known = groups_.find({group, 0});
    if (known == nullptr)
        return std::nullopt;
    GroupResult counts;
    counts.name = group;
    counts.external = external_.contains(group);
    counts.rebalances = known->result.rebalances;
    counts.moved = known->result.moved;
    counts.repeated = known->result.repeated;
    counts.longest_rebalance = known->longest_rebalance(now);
    return counts;
}

std::vector<GroupResult> GroupFigures::results(sim::Instant now) const
{
    std::vector<GroupResult> results;
    groups_.for_each([&](check::ReaderName const& name, Group const& group) {
        GroupResult& result = results.emplace_back(group.result);
        result.name = name.group;
        result.external = external_.contains(name.group);
        result.partitions = group.partitions.size();
        for (auto const& [id, partition] : group.partitions)
            if (partition.idle_since)
                result.idle =
                    result.idle + idle_time(name.group, id.topic, *partition.idle_since, now);
        result.longest_rebalance = group.longest_rebalance(now);
    });
    return results;
}

}  // namespace odradek::kafka
