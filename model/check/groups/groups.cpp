#include "model/check/groups/groups.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/controller.h"
#include "model/base/words/group.h"

namespace odradek::kafka::check {

static constexpr std::int32_t generation_of_expired_group = -2;

void GroupLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    coordinators_.see(fact.is);
    if (holds_alternative<RecordsAppended>(fact.is))
        return;
    if (auto const* now = get_if<PartitionsAssigned>(&fact.is)) {
        assigned(fact, *now, names, verdicts);
    } else if (auto const* use = get_if<ExternalGroupUse>(&fact.is)) {
        external_.insert(use->group);
        for (auto& [partition, progress] : progress_[use->group])
            progress.acknowledged = -1;
    } else if (auto const* revoked = get_if<PartitionsRevoked>(&fact.is)) {
        gave_back(fact, *revoked, names, verdicts);
    } else if (auto const* lost = get_if<PartitionsLost>(&fact.is)) {
        for (TopicPartition const partition : lost->partitions)
            gives_up(progress_[lost->group][partition], lost->client, fact);
    } else if (auto const* committed_now = get_if<OffsetCommitted>(&fact.is)) {
        // Who stood still sees late that it is replicated: others have gone on since.
        if (!coordinators_.is_deposed(committed_now->broker, committed_now->group) &&
            !external_.contains(committed_now->group))
            committed(fact, *committed_now, names, verdicts);
    } else if (auto const* told = get_if<OffsetsAcknowledged>(&fact.is)) {
        if (!external_.contains(told->group))
            acknowledged(fact, *told);
    } else if (auto const* goes_on = get_if<PositionFromCommitted>(&fact.is)) {
        went_on(fact, *goes_on, names, verdicts);
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        on_reset(fact, *reset, names, verdicts);
    } else if (auto const* moved_to = get_if<PositionMoved>(&fact.is)) {
        on_move(*moved_to);
    } else if (auto const* state = get_if<GroupStateChanged>(&fact.is)) {
        if (!coordinators_.is_deposed(state->broker, state->group))
            changed(*state, {fact.time, fact.event});
    } else if (auto const* target = get_if<TargetAssigned>(&fact.is)) {
        moved(fact, *target, verdicts);
    } else if (auto const* finished = get_if<ClientFinished>(&fact.is)) {
        auto const group = groups_.find(finished->client);
        if (group != groups_.end())
            for (auto& [partition, progress] : progress_[group->second])
                gives_up(progress, finished->client, fact);
    } else if (auto const* deleted = get_if<OffsetDeleted>(&fact.is)) {
        if (coordinators_.is_deposed(deleted->broker, deleted->group))
            return;
        Progress& progress = progress_[deleted->group][deleted->partition];
        progress.committed = progress.acknowledged = -1;
    } else if (auto const* removed = get_if<TopicDeleted>(&fact.is)) {
        // Its offsets go with it. No OffsetDeleted reports that, because the topic ID is gone.
        for (auto& [group, partitions] : progress_)
            for (auto& [partition, progress] : partitions)
                if (partition.topic == removed->topic)
                    progress.acknowledged = -1;
    } else if (auto const* expiry = get_if<OffsetExpired>(&fact.is)) {
        if (!external_.contains(expiry->group))
            expired(fact, *expiry, names, verdicts);
    } else if (auto const* done = get_if<RecordsProcessed>(&fact.is)) {
        if (!external_.contains(done->group))
            processed(fact, *done, names, verdicts);
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        on_leader(fact, *leader, names, verdicts);
    }
}

void GroupLaws::gives_up(Progress& progress, std::uint32_t client, Fact const& fact)
{
    if (progress.owners.erase(client) == 0)
        return;
    progress.former = client;
    progress.given_up = {fact.time, fact.event};
}

std::string GroupLaws::generation_text(std::string const& group, std::int32_t generation) const
{
    return fmt::format("{} {}", modern_.contains(group) ? "epoch" : "generation", generation);
}

void GroupLaws::changed(GroupStateChanged const& now, Moment at)
{
    // An empty group can expire, and its successor counts generations from the beginning. A former
    // member may still be processing, but shares no generation with the new ones. In contrast, a
    // new coordinator that loads an earlier state continues the same group.
    if (auto const before = states_.find(now.group);
        before != states_.end() && before->second.is == GroupState::empty &&
        now.from == GroupState::empty && now.generation < before->second.generation)
        for (auto& [partition, progress] : progress_[now.group])
            for (auto& [client, owner] : progress.owners)
                owner.generation = generation_of_expired_group;
    states_[now.group] = {now.to, now.generation, at, now.members, now.reason};
    if (now.to == GroupState::assigning) {
        // Who has missed the last generation of the classic protocol is no member of this one.
        if (modern_.insert(now.group).second)
            for (auto& [partition, progress] : progress_[now.group])
                std::erase_if(progress.owners, [&now](auto const& owner) {
                    return owner.second.generation + 1 < now.generation;
                });
    } else if (now.to == GroupState::preparing_rebalance) {
        modern_.erase(now.group);
    }
    // What nobody is there to read may be forgotten after a time.
    if (now.to == GroupState::empty)
        for (auto& [partition, progress] : progress_[now.group])
            progress.acknowledged = -1;
}

bool GroupLaws::is_gone(std::string const& group, Owner const& owner) const
{
    if (!modern_.contains(group))
        return owner.generation == generation_of_expired_group;
    return owner.generation < 0 ||
           coordinators_.has_forgotten(group, owner.member, owner.generation);
}

// Members who had more than their share give up the rest, and nobody else anything (KAFKA-18688).
void GroupLaws::moved(Fact const& fact, TargetAssigned const& now, Verdicts& verdicts)
{
    if (!now.alike || now.assignor != "uniform" || now.held.empty())
        return;
    verdicts.exercised(law("group-moves-few"));
    std::vector<std::int32_t> held = now.held;
    std::sort(held.rbegin(), held.rend());
    auto const members = static_cast<std::int32_t>(held.size());
    std::int32_t needed = 0;
    for (std::int32_t i = 0; i < members; ++i) {
        std::int32_t const share =
            now.partitions / members + (i < now.partitions % members ? 1 : 0);
        needed += std::max(held[static_cast<std::size_t>(i)] - share, 0);
    }
    if (now.moved <= needed)
        return;
    std::string shares;
    for (std::int32_t const one : held)
        shares += fmt::format("{}{}", shares.empty() ? "" : ", ", one);
    verdicts.violated(
        law("group-moves-few"),
        concerning({.group = now.group},
                   violation_of(
                       {}, {fact.time, fact.event}, static_cast<std::uint64_t>(now.moved - needed),
                       fmt::format("group {}: in epoch {}, the {} assignor moved {} partitions "
                                   "between members, although moving {} would have balanced the "
                                   "group (the members owned {} of {} partitions)",
                                   now.group, now.epoch, now.assignor, now.moved, needed, shares,
                                   now.partitions))));
}

// Whoever coordinates it now says whether it goes on; what the last one has said may never have
// reached the log. Without one, that is all there is.
bool GroupLaws::rebalances(ClusterEnd const& end, std::string const& group, GroupState said) const
{
    std::optional<std::int32_t> const partition = coordinators_.partition_of(group);
    for (GroupsEnd const& coordinator : end.groups)
        if (coordinator.partition.partition == partition)
            return coordinator.rebalancing.contains(group);
    return !is_settled(said);
}

void GroupLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    // Our choice: several heartbeat intervals (3 s classic, 5 s with KIP-848). The cluster must
    // have been healthy for as long before the rebalance began.
    constexpr sim::Duration enough{20'000'000'000};
    for (auto const& [group, state] : states_) {
        if (end.settled_for < enough + enough)
            break;
        if (external_.contains(group))
            continue;
        verdicts.exercised(law("group-rebalance-ends"));
        if (end.time - state.since.time < enough || !rebalances(end, group, state.is))
            continue;
        verdicts.violated(
            law("group-rebalance-ends"),
            concerning(
                {.group = group},
                violation_of(
                    {}, {end.time, 0}, 1,
                    fmt::format(
                        "group {}: a rebalance with {} members has been stuck for {} in state "
                        "{}, although all faults were healed {} ago",
                        group, state.members, to_ms(end.time - state.since.time), name_of(state.is),
                        to_string(end.settled_for)),
                    {{state.since,
                      fmt::format("the group is {} in {} with {} members{}{}", name_of(state.is),
                                  generation_text(group, state.generation), state.members,
                                  state.reason.empty() ? "" : ": ",
                                  words::group_reason_text(state.reason))}})));
    }
    for (GroupsEnd const& coordinator : end.groups) {
        verdicts.exercised(law("group-agrees-with-log"));
        if (coordinator.disagreement.empty())
            continue;
        Violation violation;
        violation.partition = coordinator.partition;
        violation.what =
            fmt::format("broker-{}, coordinator of {}: {}", coordinator.broker.value,
                        names.partition(coordinator.partition), coordinator.disagreement);
        violation.time = end.time;
        verdicts.violated(law("group-agrees-with-log"), std::move(violation));
    }
    for (auto const& [group, partitions] : progress_) {
        State const state = states_[group];
        if (state.is != GroupState::stable || end.time - state.since.time < enough ||
            external_.contains(group))
            continue;
        for (auto const& [partition, progress] : partitions)
            is_read(end, group, partition, progress, names, verdicts);
    }
}

void GroupLaws::is_read(ClusterEnd const& end, std::string const& group, TopicPartition partition,
                        Progress const& progress, Names const& names, Verdicts& verdicts) const
{
    bool const exists =
        std::ranges::binary_search(end.partitions, partition, {}, &PartitionEnd::partition);
    // A member that closed without reaching its coordinator keeps its partitions for a session.
    bool const waits = std::any_of(end.groups.begin(), end.groups.end(), [&](GroupsEnd const& one) {
        return one.awaiting_expiry.contains(group);
    });
    if (!exists || waits || end.unsubscribed.contains({group, partition.topic}))
        return;
    verdicts.exercised(law("group-owns-all"));
    State const& state = states_.at(group);
    bool const owned =
        std::any_of(progress.owners.begin(), progress.owners.end(), [&](auto const& owner) {
            return !is_gone(group, owner.second) &&
                   excludes(group, owner.second.generation, state.generation);
        });
    if (owned)
        return;
    std::string const where = names.partition(partition);
    verdicts.violated(
        law("group-owns-all"),
        concerning(
            {.group = group},
            violation_of(
                partition, {end.time, 0}, 1,
                fmt::format(
                    "group {}: {} has no owner, although the group has been stable in {} for {}",
                    group, where, generation_text(group, state.generation),
                    to_ms(end.time - state.since.time)),
                {{progress.given_up,
                  fmt::format("{} no longer owns {}", names.client(progress.former), where)},
                 {state.since,
                  fmt::format("the group is stable in {} with {} members",
                              generation_text(group, state.generation), state.members)}})));
}

void GroupLaws::assigned(Fact const& fact, PartitionsAssigned const& now, Names const& names,
                         Verdicts& verdicts)
{
    groups_[now.client] = now.group;
    if (now.is_manual())
        assigning_.insert(now.group);
    else
        members_[now.member] = now.client;
    Owner const mine{now.generation, now.member, {fact.time, fact.event}};
    bool const outdated = is_gone(now.group, mine);
    for (TopicPartition const partition : now.owned) {
        Progress& progress = progress_[now.group][partition];
        (now.at_most_once ? progress.has_at_most_once : progress.has_at_least_once) = true;
        verdicts.exercised(law("group-single-owner"), now.is_manual() ? 0 : 1);
        for (auto const& [client, owner] : progress.owners) {
            if (now.is_manual()) {  // No coordinator divides the partitions.
                progress.is_shared = progress.is_shared || client != now.client;
                continue;
            }
            if (client == now.client || outdated || is_gone(now.group, owner) ||
                !excludes(now.group, owner.generation, now.generation))
                continue;
            verdicts.violated(
                law("group-single-owner"),
                concerning(
                    {.group = now.group},
                    violation_at(fact, partition,
                                 fmt::format("group {}: {} and {} both own {} in {}", now.group,
                                             names.client(client), names.client(now.client),
                                             names.partition(partition),
                                             generation_text(now.group, now.generation)),
                                 {given(now.group, partition, client, owner, names),
                                  given(now.group, partition, now.client, mine, names)})));
        }
        progress.owners[now.client] = mine;
    }
    // A process that has begun anew owns nothing of its former life.
    for (auto& [partition, progress] : progress_[now.group])
        if (!std::binary_search(now.owned.begin(), now.owned.end(), partition))
            gives_up(progress, now.client, fact);
}

Proof GroupLaws::given(std::string const& group, TopicPartition partition, std::uint32_t client,
                       Owner const& owner, Names const& names) const
{
    return {owner.since,
            fmt::format("{} owns {} in {}", names.client(client), names.partition(partition),
                        generation_text(group, owner.generation))};
}

// Who gives a partition back in a generation (KIP-429) has it until then: somebody else gets it in
// the next one.
void GroupLaws::gave_back(Fact const& fact, PartitionsRevoked const& back, Names const& names,
                          Verdicts& verdicts)
{
    for (TopicPartition const partition : back.partitions) {
        Progress& progress = progress_[back.group][partition];
        auto& owners = progress.owners;
        // It was removed from the group, and does not know yet.
        auto const mine = owners.find(back.client);
        if (mine == owners.end() ? modern_.contains(back.group)
                                 : is_gone(back.group, mine->second)) {
            gives_up(progress, back.client, fact);
            continue;
        }
        for (auto const& [client, owner] : owners) {
            if (client == back.client || is_gone(back.group, owner) ||
                !excludes(back.group, owner.generation, back.generation))
                continue;
            std::string const who = names.client(back.client);
            std::vector<Proof> proofs{
                given(back.group, partition, client, owner, names),
                {{fact.time, fact.event},
                 fmt::format("{} revokes {}", who, names.partition(partition))}};
            if (mine != owners.end())
                proofs.push_back(given(back.group, partition, back.client, mine->second, names));
            verdicts.violated(
                law("group-single-owner"),
                concerning(
                    {.group = back.group},
                    violation_at(
                        fact, partition,
                        fmt::format("group {}: {} was assigned {} in {} before {} had revoked it",
                                    back.group, names.client(client), names.partition(partition),
                                    generation_text(back.group, back.generation), who),
                        std::move(proofs))));
        }
        gives_up(progress, back.client, fact);
    }
}

}  // namespace odradek::kafka::check
