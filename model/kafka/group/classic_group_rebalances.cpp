// Rebalances: who is waited for, for how long, and what becomes of a generation. Source:
// GroupMetadataManager (prepareRebalance, completeClassicGroupJoin, propagateAssignment,
// setAndPropagateAssignment).
#include <algorithm>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/base/words/group.h"
#include "model/kafka/group/classic_groups.h"
#include "sim/ensure.h"

namespace odradek::kafka {

TopicNames names_of(CoordinatorContext const& at, Assignments const& assignments)
{
    TopicNames names;
    for (MemberAssignment const& share : assignments)
        for (TopicPartition const partition : share.partitions) {
            bool const known = std::any_of(names.begin(), names.end(), [&](auto const& entry) {
                return entry.first == partition.topic;
            });
            if (!known)
                names.emplace_back(partition.topic, at.topic_name(partition.topic));
        }
    return names;
}

OriginalBytes encode_assignment_for(CoordinatorContext const& at,
                                    std::vector<GroupProtocol> const& protocols,
                                    std::vector<TopicPartition> const& partitions)
{
    OriginalBytes encoded;
    if (protocols.empty() || !protocols.front().metadata.original.value)
        return encoded;
    std::int16_t const version =
        std::clamp<std::int16_t>(ByteReader(protocols.front().metadata.original.value->data).i16(),
                                 0, consumer_protocol_version);
    std::vector<TopicPartition> known = partitions;
    std::erase_if(known, [&at](TopicPartition one) { return !at.image.topic(one.topic); });
    sim::own(encoded.value).data = assignment_bytes(known, names_of(at, {{"", known}}), version);
    return encoded;
}

void ClassicGroups::change_state(ClassicGroup const& group, GroupState before,
                                 std::string const& why)
{
    at_.out.note(words::GroupStateIs{.group = group.id(),
                                     .from = before,
                                     .to = group.state(),
                                     .generation = group.generation(),
                                     .members = group.members().size(),
                                     .reason = why});
    at_.out.observe(GroupStateChanged{at_.self, group.id(), group.generation(), before,
                                      group.state(), group.members().size(), why});
}

// Whatever it waits for comes to nothing.
void ClassicGroups::fail_waiting(ClassicGroup& group, Error error)
{
    for (auto const& [id, known] : group.members()) {
        ClassicMember& member = *group.member(id);
        if (member.awaiting_join) {
            JoinGroupResponse response;
            response.error = error;
            at_.out.reply(*std::exchange(member.awaiting_join, std::nullopt), std::move(response));
        }
        if (member.awaiting_sync)
            at_.out.reply(*std::exchange(member.awaiting_sync, std::nullopt),
                          SyncGroupResponse{error, {}});
    }
}

void ClassicGroups::on_resigning(Entry& entry)
{
    for (auto& [id, group] : entry.shard.groups)
        fail_waiting(group, Error::not_coordinator);
}

void ClassicGroups::rebalance_or_complete(Entry& entry, ClassicGroup& group, std::string const& why)
{
    if (group.may_rebalance())
        prepare_rebalance(entry, group, why);
    else
        complete_join_if_all_came(entry, group);
}

void ClassicGroups::prepare_rebalance(Entry& entry, ClassicGroup& group, std::string const& why)
{
    GroupState const before = group.state();
    if (before == GroupState::completing_rebalance) {
        for (auto const& [id, known] : group.members())
            group.member(id)->assign({});
        propagate_assignment(group, Error::rebalance_in_progress);
    }
    group.pending_syncs.clear();
    group.sync_due = Instant::never();
    group.transition_to(GroupState::preparing_rebalance, at_.env.wall);
    change_state(group, before, why);
    if (before == GroupState::empty) {
        // More members are likely to come soon: better one rebalance than many.
        Duration const delay = at_.config.group_initial_rebalance_delay;
        group.new_member_added = false;
        group.initial_delay = delay;
        group.initial_remaining = std::max(group.rebalance_timeout() - delay, Duration{});
        return join_due(group, delay);
    }
    group.initial_delay.reset();
    if (group.all_joined())
        complete_join(entry, group);
    else
        join_due(group, group.rebalance_timeout());
}

void ClassicGroups::complete_join_if_all_came(Entry& entry, ClassicGroup& group)
{
    // The first rebalance of an empty group takes its time.
    if (!group.is(GroupState::preparing_rebalance) || group.previous_state() == GroupState::empty ||
        !group.all_joined())
        return;
    complete_join(entry, group);
}

void ClassicGroups::complete_join(Entry& entry, ClassicGroup& group)
{
    group.join_due = Instant::never();
    group.initial_delay.reset();
    std::vector<std::string> gone;
    std::vector<std::string> clients;
    for (auto const& [id, member] : group.members())
        if (!member.awaiting_join && !member.is_static()) {
            gone.push_back(id);
            clients.push_back(member.client_id);
        }
    for (std::string const& id : gone)
        drop_member(group, id, RemovalReason::rebalance_timeout);
    if (!gone.empty())
        at_.out.note(words::MembersGone{group.id(), clients, "not back in time for the rebalance"});
    if (!group.elect_joined_leader() && !group.members().empty()) {
        // Only static members are left, and none of them has come. Time must advance even if
        // their rebalance timeouts are zero.
        return join_due(group, std::max(group.rebalance_timeout(), Duration{1'000'000}));
    }
    GroupState const before = group.state();
    ENSURE(group.members().empty() || group.members().at(group.leader()).awaiting_join.has_value(),
           "the leader of a new generation has joined it");
    group.begin_next_generation(at_.env.wall);
    if (group.is(GroupState::empty)) {
        change_state(group, before, "nobody is left");
        append(entry, {group_record(group, {}, {})});
        return;
    }
    change_state(group, before,
                 fmt::format("everybody has come, {} leads, assignor {}",
                             group.member(group.leader())->client_id, group.protocol()));
    for (auto const& [id, known] : group.members()) {
        ClassicMember& member = *group.member(id);
        if (member.awaiting_join)
            answer_join(group, *std::exchange(member.awaiting_join, std::nullopt), id);
        expect(group, member, member.session_timeout);
        member.is_new = false;
        group.pending_syncs.insert(id);
    }
    sync_due(group, group.rebalance_timeout());
}

void ClassicGroups::write_assignment(Entry& entry, ClassicGroup const& group,
                                     SyncGroupRequest const& message)
{
    ENSURE(group.is(GroupState::completing_rebalance) && group.is_leader(message.member_id),
           "only the leader of a completing rebalance assigns partitions");
    Assignments assignments = message.assignments;
    std::size_t partitions = 0;
    for (MemberAssignment& share : assignments) {
        partitions += share.partitions.size();
        auto const member = group.members().find(share.member_id);
        if (!share.original.value && member != group.members().end())
            share.original = encode_assignment_for(at_, member->second.protocols, share.partitions);
    }
    at_.out.note(
        words::PartitionsSharedByLeader{.group = group.id(),
                                        .member = group.members().at(message.member_id).client_id,
                                        .partitions = partitions,
                                        .members = group.members().size(),
                                        .generation = group.generation()});
    CoordinatorRecord record = group_record(group, assignments, names_of(at_, assignments));
    append(entry, {std::move(record)},
           deferred(AssignmentWritten{group.id(), group.generation(), std::move(assignments)}));
}

void ClassicGroups::propagate_assignment(ClassicGroup& group, Error error)
{
    for (auto const& [id, known] : group.members()) {
        ClassicMember& member = *group.member(id);
        if (!member.awaiting_sync)
            continue;
        at_.out.reply(*std::exchange(member.awaiting_sync, std::nullopt),
                      error == Error::none
                          ? SyncGroupResponse{error, member.assignment, member.original_assignment}
                          : SyncGroupResponse{error, {}});
        expect(group, member, member.session_timeout);
    }
}

void ClassicGroups::drop_member(ClassicGroup& group, std::string const& id, RemovalReason reason)
{
    if (group.member(id) != nullptr)
        at_.out.observe(GroupMemberRemoved{at_.self, group.id(), id, reason});
    group.remove(id);
}

void ClassicGroups::remove_member(Entry& entry, ClassicGroup& group, std::string const& id,
                                  std::string const& why)
{
    if (ClassicMember* const member = group.member(id);
        member != nullptr && member->awaiting_join) {
        JoinGroupResponse response;
        response.error = Error::unknown_member_id;
        at_.out.reply(*member->awaiting_join, std::move(response));
    }
    drop_member(group, id, RemovalReason::session_expired);
    if (group.is(GroupState::stable) || group.is(GroupState::completing_rebalance))
        rebalance_or_complete(entry, group, why);
    else if (group.is(GroupState::preparing_rebalance) && group.all_joined())
        complete_join(entry, group);
}

// -- What has been written ----------------------------------------------------------------------
// Whoever waits is answered also when a group ceases to be, or to be ours.
void ClassicGroups::on_decided(Entry& entry, DeferredEvent const& what, Error error)
{
    if (error == Error::request_timed_out)  // Only in the legacy coordinator's storeGroup.
        error = Error::rebalance_in_progress;
    if (auto const* const rejoin = deferred_as<StaticRejoin>(what)) {
        if (ClassicGroup* const group = entry.shard.find(rejoin->group))
            on_static_rejoin(*group, *rejoin, error);
    } else if (auto const* const written = deferred_as<AssignmentWritten>(what)) {
        if (ClassicGroup* const group = entry.shard.find(written->group))
            on_assignment_written(entry, *group, *written, error);
    } else if (auto const* const made = deferred_as<NewGroup>(what);
               made != nullptr && error != Error::none) {
        ClassicGroup* const group = entry.shard.find(made->group);
        if (group == nullptr || group->generation() != 0)
            return;
        fail_waiting(*group, error);
        entry.shard.groups.erase(made->group);
    }
}

void ClassicGroups::on_assignment_written(Entry& entry, ClassicGroup& group,
                                          AssignmentWritten const& written, Error error)
{
    // Another rebalance may have begun in the meantime.
    if (!group.is(GroupState::completing_rebalance) || group.generation() != written.generation)
        return;
    if (error != Error::none) {
        for (auto const& [member_id, known] : group.members())
            group.member(member_id)->assign({});
        propagate_assignment(group, error);
        rebalance_or_complete(entry, group, "its assignment could not be written");
        return;
    }
    for (auto const& known : group.members()) {
        std::string const& member_id = known.first;
        auto const at_member =
            std::find_if(written.assignments.begin(), written.assignments.end(),
                         [&](MemberAssignment const& a) { return a.member_id == member_id; });
        MemberAssignment const omitted;
        group.member(member_id)->assign(at_member == written.assignments.end() ? omitted
                                                                               : *at_member);
    }
    propagate_assignment(group, Error::none);
    ENSURE(group.has_member(group.leader()), "the leader of a stable group is a member");
    group.transition_to(GroupState::stable, at_.env.wall);
    if (group.pending_syncs.empty())
        group.sync_due = Instant::never();
    change_state(group, GroupState::completing_rebalance, "the assignment is written");
}

void ClassicGroups::on_static_rejoin(ClassicGroup& group, StaticRejoin const& rejoin, Error error)
{
    ClassicMember* const member = group.member(rejoin.new_member);
    bool const waits =
        member != nullptr && member->awaiting_join && *member->awaiting_join == rejoin.request;
    if (error == Error::none) {
        if (waits) {
            member->awaiting_join.reset();
            answer_static_rejoin(group, rejoin);
        }
        return;
    }
    if (member != nullptr && group.static_member(rejoin.instance) == rejoin.new_member) {
        at_.out.note(words::MemberSteps{.group = group.id(),
                                        .member = member->client_id,
                                        .step = words::MemberStep::not_back,
                                        .instance = rejoin.instance});
        ClassicMember& old = group.replace_static(rejoin.instance, rejoin.old_member);
        old.protocols = rejoin.protocols;
        old.rebalance_timeout = rejoin.rebalance_timeout;
        old.session_timeout = rejoin.session_timeout;
        expect(group, old, old.session_timeout);
    }
    if (!waits)
        return;  // It was answered meanwhile, or has asked again.
    JoinGroupResponse response;
    response.error = error;
    response.generation = group.generation();
    response.leader = rejoin.former_leader;
    at_.out.reply(rejoin.request, std::move(response));
}

}  // namespace odradek::kafka
