#include "model/causes/group_incidents.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::kafka::explain {

void GroupIncidents::see(check::Fact const& fact)
{
    settings_.see(fact);
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        group_of_client_[assigned->client] = assigned->group;
        client_of_member_[assigned->member] = assigned->client;
        fatal_errors_.erase(assigned->group);
    } else if (auto const* commit = get_if<OffsetCommitted>(&fact.is)) {
        on_commit(fact.time, *commit);
    } else if (auto const* error = get_if<ClientError>(&fact.is)) {
        on_error(fact.time, *error);
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        position_set_[{reset->client, reset->partition}] = fact.time;
    } else if (auto const* resumed = get_if<PositionFromCommitted>(&fact.is)) {
        position_set_[{resumed->client, resumed->partition}] = fact.time;
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        position_set_[{moved->client, moved->partition}] = fact.time;
    }
}

// The switch commits-in-order keeps its state in memory, so a rerun cannot confirm this case. If
// the member's position only advanced, the lower commit must have been sent first.
void GroupIncidents::find_late_commit(sim::Instant time, OffsetCommitted const& commit,
                                      std::uint32_t client)
{
    auto& [highest, first_applied] = commits_[{client, commit.partition}];
    if (highest.member == commit.member && commit.offset < highest.offset)
        record_hit("commits-in-order", {commit.partition, commit.group});
    if (highest.member != commit.member || highest.generation != commit.generation) {
        highest = commit;
        first_applied = time;
    } else if (commit.offset >= highest.offset) {
        highest = commit;
    } else if (commit.record_epoch > highest.record_epoch &&
               position_set_[{client, commit.partition}] < first_applied) {
        late_commits_.push_back({highest, evidence_.incidents.size()});
        evidence_.incidents.push_back(
            {.cause = named_cause("commits-in-order"),
             .evidence = fmt::format("{} only moved forward, but its commit of offset {} reached "
                                     "a new coordinator at {}, after that of offset {}",
                                     names_.client(client), commit.offset.value, to_string(time),
                                     highest.offset.value),
             .time = time,
             .invariants = std::string{broken_by_stale_offset},
             .partition = commit.partition,
             .group = commit.group});
    }
}

void GroupIncidents::on_commit(sim::Instant time, OffsetCommitted const& commit)
{
    std::erase_if(late_commits_, [&](LateCommit const& late) {
        bool const is_repaired = commit.group == late.overwritten.group &&
                                 commit.partition == late.overwritten.partition &&
                                 commit.offset >= late.overwritten.offset;
        if (is_repaired)
            evidence_.incidents[late.incident].until = time;
        return is_repaired;
    });
    OffsetCommitted const previous =
        std::exchange(last_commits_[{commit.group, commit.partition}], commit);
    auto const client = client_of_member_.find(commit.member);
    if (commit.member.empty() || client == client_of_member_.end())
        return;
    if (commit.generation >= 0)
        return find_late_commit(time, commit, client->second);
    if (commit.offset >= previous.offset)
        return;
    late_commits_.push_back({previous, evidence_.incidents.size()});
    evidence_.incidents.push_back(
        {.cause = named_cause("former-member-commits"),
         .evidence = fmt::format("{} was no longer a member when its commit was applied at {}",
                                 names_.client(client->second), to_string(time)),
         .time = time,
         .invariants = "committed-offset-monotonic",
         .group = commit.group});
}

void GroupIncidents::on_error(sim::Instant time, ClientError const& error)
{
    auto const group = group_of_client_.find(error.client);
    if (!error.fatal || error.name != to_string(Error::group_id_not_found) ||
        group == group_of_client_.end())
        return;
    fatal_errors_[group->second] = {
        .cause = named_cause("missing-group-is-fatal"),
        .evidence = fmt::format("{} failed with {} at {}, and no member was assigned partitions "
                                "afterwards",
                                names_.client(error.client), error.name, to_string(time)),
        .time = time,
        .invariants = std::string{broken_by_dead_member},
        .group = group->second};
}

void GroupIncidents::finish()
{
    settings_.finish();
    for (auto& [group, incident] : fatal_errors_) {
        evidence_.blame_setting("__consumer_offsets", incident);
        evidence_.incidents.push_back(incident);
    }
}

}  // namespace odradek::kafka::explain
