#include "tools/cli/report/groups_over_time.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/any.h"

namespace odradek::report {

namespace {

// The limit per group or transactional ID; more changes would be unreadable.
constexpr std::size_t max_recorded_changes = 4000;

// Drops every second value, but keeps the last.
template <class Value>
void halve(std::vector<Value>& values)
{
    std::vector<Value> kept;
    for (std::size_t i = 0; i < values.size(); ++i)
        if (i % 2 == 0 || i + 1 == values.size())
            kept.push_back(std::move(values[i]));
    values = std::move(kept);
}

}  // namespace

GroupsOverTime::Group& GroupsOverTime::group(std::string const& name)
{
    Group& group = groups_[name];
    group.recorded.name = name;
    return group;
}

void GroupsOverTime::record_partition_owners(sim::Instant now, Group& group) const
{
    auto const& changes = group.recorded.owners.changes();
    bool const is_due = group.changed + min_interval_ < now ||
                        (!changes.empty() && changes.back().at + min_interval_ < group.changed);
    if (group.is_recorded || !is_due)
        return;
    std::vector<RecordedGroup::Owner> owners;
    for (auto const& [partition, process] : group.owners)
        owners.push_back({partition, process});
    group.recorded.owners.set(group.changed, std::move(owners));
    group.is_recorded = true;
}

void GroupsOverTime::note_change(sim::Instant now, Group& group)
{
    group.changed = now;
    group.is_recorded = false;
}

void GroupsOverTime::observe(kafka::Cluster const& cluster, kafka::Observation const& observation,
                             PartitionsOverTime& partitions)
{
    sim::Instant const now = cluster.now();
    auto const process_of = [&](std::uint32_t client) {
        return Place{cluster.clients().at(client).value};
    };
    auto const release = [&](auto const& event) {
        Group& entry = group(event.group);
        record_partition_owners(now, entry);
        for (kafka::TopicPartition const partition : event.partitions) {
            auto const owner = entry.owners.find(partitions.place_of(cluster, partition));
            // Another member may own the partition by now.
            if (owner != entry.owners.end() && owner->second == process_of(event.client))
                entry.owners.erase(owner);
        }
        note_change(now, entry);
    };
    if (auto const* const state = get_if<kafka::GroupStateChanged>(&observation)) {
        Group& entry = group(state->group);
        entry.recorded.consumer_protocol = entry.recorded.consumer_protocol ||
                                           state->to == kafka::GroupState::assigning ||
                                           state->to == kafka::GroupState::reconciling;
        entry.recorded.state.set(now, {std::string(name_of(state->to)), state->generation});
    } else if (auto const* const assigned = get_if<kafka::PartitionsAssigned>(&observation)) {
        Group& entry = group(assigned->group);
        record_partition_owners(now, entry);
        for (kafka::TopicPartition const partition : assigned->owned)
            entry.owners[partitions.place_of(cluster, partition)] = process_of(assigned->client);
        note_change(now, entry);
    } else if (auto const* const revoked = get_if<kafka::PartitionsRevoked>(&observation)) {
        release(*revoked);
    } else if (auto const* const lost = get_if<kafka::PartitionsLost>(&observation)) {
        release(*lost);
    } else if (auto const* const committed = get_if<kafka::OffsetCommitted>(&observation)) {
        auto& commits = group(committed->group)
                            .recorded.commits[partitions.place_of(cluster, committed->partition)];
        if (commits.empty() || commits.back().offset != committed->offset.value)
            commits.push_back({now, committed->offset.value});
        if (commits.size() > max_recorded_changes)
            halve(commits);
    } else if (auto const* const changed = get_if<kafka::TransactionStateChanged>(&observation)) {
        observe_transaction(now, changed->transactional_id, std::string(name_of(changed->to)));
    }
}

void GroupsOverTime::on_process_stopped(sim::Instant now, Place process)
{
    for (auto& [name, group] : groups_) {
        record_partition_owners(now, group);
        if (std::erase_if(group.owners,
                          [&](auto const& owner) { return owner.second == process; }) != 0)
            note_change(now, group);
    }
}

// Idle states get no span.
void GroupsOverTime::observe_transaction(sim::Instant now, std::string const& id, std::string state)
{
    Transactions& entry = transactions_[id];
    entry.recorded.id = id;
    bool const was_idle = entry.state.empty() || entry.state == "Empty" || entry.state == "Dead" ||
                          entry.state.starts_with("Complete");
    if (entry.state == state)
        return;
    if (!was_idle)
        entry.recorded.spans.push_back({{entry.since, now}, entry.state});
    entry.state = std::move(state);
    entry.since = now;
    if (entry.recorded.spans.size() > max_recorded_changes)
        halve(entry.recorded.spans);
}

void GroupsOverTime::finish(RecordedRun& run) &&
{
    for (auto& [name, group] : groups_) {
        record_partition_owners(sim::Instant::never(), group);
        run.groups.push_back(std::move(group.recorded));
    }
    for (auto& [id, entry] : transactions_) {
        observe_transaction(run.end, id, "Empty");
        run.transactions.push_back(std::move(entry.recorded));
    }
}

}  // namespace odradek::report
