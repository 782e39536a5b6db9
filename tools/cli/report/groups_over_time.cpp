#include "tools/cli/report/groups_over_time.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/any.h"

namespace odradek::report {

namespace {

// The limit per group or transactional ID; more changes would be unreadable.
constexpr std::size_t most_changes = 4000;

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
    auto const& told = group.recorded.owners.changes();
    bool const is_due =
        group.changed + apart_ < now || (!told.empty() && told.back().at + apart_ < group.changed);
    if (group.is_told || !is_due)
        return;
    std::vector<RecordedGroup::Owner> owners;
    for (auto const& [partition, process] : group.owners)
        owners.push_back({partition, process});
    group.recorded.owners.set(group.changed, std::move(owners));
    group.is_told = true;
}

void GroupsOverTime::note_change(sim::Instant now, Group& group)
{
    group.changed = now;
    group.is_told = false;
}

void GroupsOverTime::see(kafka::Cluster const& cluster, kafka::Observation const& fact,
                         PartitionsOverTime& partitions)
{
    sim::Instant const now = cluster.now();
    auto const process_of = [&](std::uint32_t client) {
        return Place{cluster.clients().at(client).value};
    };
    auto const give_back = [&](auto const& is) {
        Group& of = group(is.group);
        record_partition_owners(now, of);
        for (kafka::TopicPartition const partition : is.partitions) {
            auto const owner = of.owners.find(partitions.place_of(cluster, partition));
            // Another member may own the partition by now.
            if (owner != of.owners.end() && owner->second == process_of(is.client))
                of.owners.erase(owner);
        }
        note_change(now, of);
    };
    if (auto const* const state = get_if<kafka::GroupStateChanged>(&fact)) {
        Group& of = group(state->group);
        of.recorded.consumer_protocol = of.recorded.consumer_protocol ||
                                        state->to == kafka::GroupState::assigning ||
                                        state->to == kafka::GroupState::reconciling;
        of.recorded.state.set(now, {std::string(name_of(state->to)), state->generation});
    } else if (auto const* const assigned = get_if<kafka::PartitionsAssigned>(&fact)) {
        Group& of = group(assigned->group);
        record_partition_owners(now, of);
        for (kafka::TopicPartition const partition : assigned->owned)
            of.owners[partitions.place_of(cluster, partition)] = process_of(assigned->client);
        note_change(now, of);
    } else if (auto const* const revoked = get_if<kafka::PartitionsRevoked>(&fact)) {
        give_back(*revoked);
    } else if (auto const* const lost = get_if<kafka::PartitionsLost>(&fact)) {
        give_back(*lost);
    } else if (auto const* const committed = get_if<kafka::OffsetCommitted>(&fact)) {
        auto& commits = group(committed->group)
                            .recorded.commits[partitions.place_of(cluster, committed->partition)];
        if (commits.empty() || commits.back().offset != committed->offset.value)
            commits.push_back({now, committed->offset.value});
        if (commits.size() > most_changes)
            halve(commits);
    } else if (auto const* const changed = get_if<kafka::TransactionStateChanged>(&fact)) {
        see_transaction(now, changed->transactional_id, std::string(name_of(changed->to)));
    }
}

void GroupsOverTime::gone(sim::Instant now, Place process)
{
    for (auto& [name, group] : groups_) {
        record_partition_owners(now, group);
        if (std::erase_if(group.owners,
                          [&](auto const& owner) { return owner.second == process; }) != 0)
            note_change(now, group);
    }
}

// Idle states get no span.
void GroupsOverTime::see_transaction(sim::Instant now, std::string const& id, std::string state)
{
    Transactions& of = transactions_[id];
    of.recorded.id = id;
    bool const was_at_rest = of.state.empty() || of.state == "Empty" || of.state == "Dead" ||
                             of.state.starts_with("Complete");
    if (of.state == state)
        return;
    if (!was_at_rest)
        of.recorded.spans.push_back({{of.since, now}, of.state});
    of.state = std::move(state);
    of.since = now;
    if (of.recorded.spans.size() > most_changes)
        halve(of.recorded.spans);
}

void GroupsOverTime::finish(RecordedRun& run) &&
{
    for (auto& [name, group] : groups_) {
        record_partition_owners(sim::Instant::never(), group);
        run.groups.push_back(std::move(group.recorded));
    }
    for (auto& [id, of] : transactions_) {
        see_transaction(run.end, id, "Empty");
        run.transactions.push_back(std::move(of.recorded));
    }
}

}  // namespace odradek::report
