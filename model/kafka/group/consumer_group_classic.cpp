// Members of the classic protocol in a group of KIP-848. To them a member epoch is a generation:
// they join again whenever they are to have something else, and nobody of them leads. Source:
// GroupMetadataManager (classicGroupJoinToConsumerGroup, classicGroupSyncToConsumerGroup,
// classicGroupHeartbeatToConsumerGroup, classicGroupLeaveToConsumerGroup).
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/consumer_groups.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/switches/rules/open.h"
#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/consumer_groups.h"

namespace odradek::kafka {

namespace {

// Who speaks to a group as a member of the classic protocol, or why it may not. (It may be a member
// of the other protocol: that is told apart by whoever asks.)
std::pair<ConsumerGroupMember const*, Error>
member_of(ConsumerGroup const& group, std::string const& id, std::string const& instance)
{
    ConsumerGroupMember const* const member =
        instance.empty() ? group.member(id) : group.static_member(instance);
    if (member == nullptr)
        return {nullptr, Error::unknown_member_id};
    if (member->id != id)
        return {nullptr, Error::fenced_instance_id};
    return {member, Error::none};
}

// Whoever is behind it joins again. Since KIP-1263 the members of KIP-848 see to it that the group
// is assigned.
std::int32_t due_epoch(CoordinatorContext const& at, ConsumerGroup const& group)
{
    return at.switches[rule::assignments_wait] ? group.assignment_epoch() : group.epoch();
}

Partitions owned_by_joining_member(ConsumerSubscription const& subscription)
{
    auto const& bytes = subscription.original.value;
    return !bytes || bytes->has_owned_partitions ? subscription.owned : Partitions{};
}

bool names_other_protocol(SyncGroupRequest const& message, std::vector<GroupProtocol> const& known)
{
    return known.empty() || message.contradicts(consumer_protocol_type, known.front().name) ||
           (!message.protocol.empty() && message.protocol != known.front().name);
}

}  // namespace

std::pair<ConsumerGroups::Entry*, ConsumerGroup*>
ConsumerGroups::find_modern(std::string const& group) const
{
    Entry* const entry = find(group).first;
    return {entry, entry == nullptr ? nullptr : entry->shard.find_consumer(group)};
}

void ConsumerGroups::join(RequestId request, JoinGroupRequest const& message)
{
    auto const [entry, group] = find_modern(message.group);
    if (!group->members().empty())
        return join(request, *entry, *group, message);
    // Nobody is in it: it is a classic group from here on.
    std::vector<CoordinatorRecord> records;
    group->forget(records);
    append(*entry, std::move(records));
    ClassicGroups(coordinator_, at_).join(request, message);
}

void ConsumerGroups::join(RequestId request, Entry& entry, ConsumerGroup const& group,
                          JoinGroupRequest const& message)
{
    JoinGroupResponse response;
    auto const refuse = [&](Error error) {
        response.error = error;
        if (error != Error::member_id_required)
            response.member_id.clear();
        at_.out.reply(request, std::move(response));
    };
    if (at_.switches[rule::classic_join_needs_migration] && !at_.config.group_consumer_upgrade &&
        !at_.config.group_consumer_downgrade)
        return refuse(Error::inconsistent_group_protocol);
    bool const unknown = message.member_id.empty();
    std::string const id = unknown ? make_member_id(at_.env, message) : message.member_id;
    response.member_id = id;
    if (is_full_for(group, id, message.instance_id))
        return refuse(Error::group_max_size_reached);
    if (!group.supports(message.protocol_type, message.protocols))
        return refuse(Error::inconsistent_group_protocol);
    if (unknown && message.instance_id.empty() && at_.switches[rule::member_id_required] &&
        !is_before(message.version, 4))
        return refuse(Error::member_id_required);
    ConsumerSubscription const& says = message.protocols.front().metadata;
    if (is_malformed(says.original))
        return refuse(at_.version >= KafkaVersion{4, 4} ? Error::inconsistent_group_protocol
                                                        : Error::unknown_server_error);
    // getOrMaybeSubscribeDynamicConsumerGroupMember takes whoever has an id; a classic group tells
    // whom it has put out that it does not know it, and it gives everything up.
    if (message.instance_id.empty() && group.member(id) == nullptr &&
        !owned_by_joining_member(says).empty() &&
        fixed_or_hit(at_.switches[rule::forgotten_member_owns_nothing],
                     "forgotten-member-owns-nothing", {.group = message.group}))
        return refuse(Error::unknown_member_id);
    ConsumerGroupChange change(at_, group);
    Error error = change.identify({id, message.client_id, message.instance_id, no_generation,
                                   Partitions{}, message.instance_id.empty() || unknown, true});
    MemberSubscription wants = change.now.wants;
    wants.instance = message.instance_id;
    wants.rack = says.rack.empty() ? wants.rack : says.rack;
    wants.client_id = message.client_id;
    wants.host = fmt::format("/{}", message.client_id);
    wants.topics = says.topics;
    if (at_.version >= KafkaVersion{4, 3})
        wants.topic_regex.clear();
    wants.rebalance_timeout = message.rebalance_timeout;
    wants.classic = {message.session_timeout, message.protocols};
    if (error == Error::none)
        error = change.subscribe(std::move(wants), names_of(at_, {{id, says.owned}}));
    if (error != Error::none)
        return refuse(error);
    // KAFKA-19546: with the last member of KIP-848 it goes away that somebody assigns anything. Who
    // takes its place and wants something else must make the others come together.
    bool const last = !change.replaced.empty() && downgrades(group, {change.replaced}, 1);
    // Since KIP-1263 a pending assignment also forces the rebalance.
    bool const pending =
        at_.switches[rule::assignments_wait] && group.assignment_epoch() < group.epoch();
    bool const rebalances = last && (change.subscription_changed || pending) &&
                            fixed_or_hit(at_.switches[rule::downgrade_heeds_subscription],
                                         "downgrade-heeds-subscription", {.group = message.group});
    if (!rebalances) {
        change.assign();
        change.reconcile(owned_by_joining_member(says));
    }
    response.generation = change.now.has.epoch;
    response.protocol = message.protocols.front().name;
    if (last)
        return downgrade(entry, group, {change.replaced}, &change.now, rebalances,
                         std::move(change.records), std::move(change.facts),
                         answer_of(message.group, request, std::move(response)));
    write(entry, message.group, std::move(change.records), std::move(change.facts),
          answer_of(message.group, request, std::move(response)),
          "a member of the classic protocol joins");
    if (fixed_or_hit(at_.switches[rule::every_member_has_a_session], "every-member-has-a-session",
                     {.group = message.group}))
        expect(*entry.shard.find_consumer(message.group), id, message.session_timeout);
}

// The appendFuture of classicGroupJoinToConsumerGroup: a member's time begins when it is told that
// it is one.
void ConsumerGroups::on_answered(DeferredAnswer const& answer)
{
    auto const* const joined = get_if<JoinGroupResponse>(&answer.message);
    ConsumerGroup* const group = joined == nullptr ? nullptr : find_modern(answer.of).second;
    ConsumerGroupMember const* const member =
        group == nullptr ? nullptr : group->member(joined->member_id);
    if (member == nullptr || !member->wants.classic)
        return;
    expect(*group, member->id, member->wants.classic->session_timeout);
    ConsumerGroup::Deadlines& due = group->deadlines[member->id];
    due.join = Instant::never();
    look_at(*group, due.sync = at_.env.now + member->wants.rebalance_timeout);
}

void ConsumerGroups::sync(RequestId request, SyncGroupRequest const& message)
{
    auto const [entry, known] = find_modern(message.group);
    ConsumerGroup& group = *known;
    auto const [member, refused] = member_of(group, message.member_id, message.instance_id);
    Error error = refused;
    if (error == Error::none) {
        bool const behind = due_epoch(at_, group) > member->has.epoch &&
                            member->has.state != MemberState::unrevoked_partitions;
        error = !member->wants.classic                    ? Error::unknown_member_id
                : member->has.epoch != message.generation ? Error::illegal_generation
                : names_other_protocol(message, member->wants.classic->protocols)
                    ? Error::inconsistent_group_protocol
                : behind ? Error::rebalance_in_progress
                         : Error::none;
        if (error == Error::rebalance_in_progress)
            expect_join(group, *member);
    }
    if (error != Error::none) {
        at_.out.reply(request, SyncGroupResponse{error, {}});
        return;
    }
    group.deadlines[member->id].sync = Instant::never();
    expect(group, member->id, member->wants.classic->session_timeout);
    SyncGroupResponse response{Error::none, member->has.assigned};
    response.original =
        encode_assignment_for(at_, member->wants.classic->protocols, response.assignment);
    answer(*entry, answer_of(message.group, request, std::move(response)));
}

void ConsumerGroups::expect_join(ConsumerGroup& group, ConsumerGroupMember const& member)
{
    Instant& due = group.deadlines[member.id].join;
    if (due != Instant::never())
        return;
    look_at(group, due = at_.env.now + member.wants.rebalance_timeout);
}

void ConsumerGroups::heartbeat(RequestId request, HeartbeatRequest const& message)
{
    auto const [entry, known] = find_modern(message.group);
    ConsumerGroup& group = *known;
    auto const [member, refused] = member_of(group, message.member_id, message.instance_id);
    Error error = refused;
    if (error == Error::none)
        error = !member->wants.classic                    ? Error::unknown_member_id
                : member->has.epoch != message.generation ? Error::illegal_generation
                                                          : Error::none;
    if (error != Error::none) {
        at_.out.reply(request, HeartbeatResponse{error});
        return;
    }
    expect(group, member->id, member->wants.classic->session_timeout);
    // It learns only by joining what it must give back, or may have now.
    bool const moves = member->has.epoch < due_epoch(at_, group) ||
                       member->has.state == MemberState::unrevoked_partitions ||
                       (member->has.state == MemberState::unreleased_partitions &&
                        !group.waits_for_others(*member));
    if (moves)
        expect_join(group, *member);
    answer(*entry,
           answer_of(message.group, request,
                     HeartbeatResponse{moves ? Error::rebalance_in_progress : Error::none}));
}

void ConsumerGroups::leave(RequestId request, LeaveGroupRequest const& message)
{
    auto const [entry, known] = find_modern(message.group);
    ConsumerGroup& group = *known;
    ConsumerGroupMember const* const member = message.instance_id.empty()
                                                  ? group.member(message.member_id)
                                                  : group.static_member(message.instance_id);
    Error const error = member == nullptr ? Error::unknown_member_id
                        : !message.member_id.empty() && member->id != message.member_id
                            ? Error::fenced_instance_id
                            : Error::none;
    if (error != Error::none) {
        at_.out.reply(request, LeaveGroupResponse{error});
        return;
    }
    remove(*entry, group, {member->id}, RemovalReason::left, "it leaves",
           answer_of(message.group, request, LeaveGroupResponse{}));
}

}  // namespace odradek::kafka
