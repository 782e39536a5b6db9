// Members come, are heard of, and go. Source: GroupMetadataManager (classicGroupJoin,
// classicGroupSync, classicGroupHeartbeat, classicGroupLeave).
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/hits.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/switches/rules/open.h"
#include "model/base/words/group.h"
#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site member_id_site("group.member-id");
// A member that was never in the group before waits so long for its first rebalance (KAFKA-9752).
constexpr Duration new_member_join_timeout{300'000'000'000};

// Whatever assignor is chosen, a consumer wants the same topics.
bool reads_the_same(std::vector<GroupProtocol> const& a, std::vector<GroupProtocol> const& b)
{
    return a.empty() || b.empty() || a.front().metadata.topics == b.front().metadata.topics;
}

}  // namespace

std::string make_member_id(Env const& env, JoinGroupRequest const& message)
{
    std::uint64_t part[4];
    for (std::uint64_t& one : part)
        one = env.below(member_id_site, std::uint64_t{1} << 32);
    // A member can outlive a served run, and the next run may have the same seed.
    part[3] ^= static_cast<std::uint32_t>(env.wall.ms());
    return fmt::format("{}-{:08x}-{:04x}-4{:03x}-{:04x}-{:04x}{:08x}",
                       message.instance_id.empty() ? message.client_id : message.instance_id,
                       part[0], part[1] >> 16, part[1] & 0xfff, 0x8000 | (part[2] >> 18),
                       part[2] & 0xffff, part[3]);
}

void ClassicGroups::refuse_join(RequestId request, Error error, std::string member)
{
    JoinGroupResponse response;
    response.error = error;
    response.member_id = std::move(member);
    at_.out.reply(request, std::move(response));
}

bool ClassicGroups::refuses_session_timeout(RequestId request, JoinGroupRequest const& message)
{
    if (message.session_timeout >= at_.config.group_min_session_timeout &&
        message.session_timeout <= at_.config.group_max_session_timeout)
        return false;
    at_.out.note(words::SessionTimeoutRefused{.group = message.group,
                                              .member = message.client_id,
                                              .asked = message.session_timeout,
                                              .least = at_.config.group_min_session_timeout,
                                              .most = at_.config.group_max_session_timeout});
    refuse_join(request, Error::invalid_session_timeout, message.member_id);
    return true;
}

void ClassicGroups::join(RequestId request, JoinGroupRequest const& message)
{
    auto const [entry, error] = find(message.group);
    if (entry == nullptr)
        return refuse_join(request, error, message.member_id);
    if (message.group.empty())
        return refuse_join(request, Error::invalid_group_id, message.member_id);
    if (refuses_session_timeout(request, message))
        return;
    if (entry->shard.find_share(message.group) != nullptr)
        return refuse_join(request, Error::inconsistent_group_protocol);
    bool const unknown = message.member_id.empty();
    bool const is_new = entry->shard.find(message.group) == nullptr;
    if (is_new && !unknown)
        return refuse_join(request, Error::unknown_member_id, message.member_id);
    ClassicGroup& group =
        entry->shard.groups.try_emplace(message.group, message.group).first->second;
    std::size_t const most = static_cast<std::size_t>(at_.config.group_max_size);
    ClassicMember const* const member = group.member(message.member_id);
    bool accepted = true;
    if (group.is(GroupState::preparing_rebalance))
        accepted = (member != nullptr && member->awaiting_join) || group.awaiting_join() < most;
    else if (!group.is(GroupState::empty))
        accepted = member != nullptr || group.members().size() < most;
    if (!accepted) {
        drop_member(group, message.member_id, RemovalReason::group_full);
        at_.out.note(words::JoinRefused{.group = message.group,
                                        .member = message.client_id,
                                        .error = Error::group_max_size_reached,
                                        .members = group.members().size()});
        refuse_join(request, Error::group_max_size_reached);
    } else if (unknown) {
        join_new(*entry, group, request, message);
    } else {
        join_known(*entry, group, request, message);
    }
    if (!is_new)
        return;
    ClassicGroup const empty(message.group);
    // Unlike Kafka's legacy coordinator, which has no such record. It must not fail the join there.
    append(*entry, {group_record(empty, {}, {})},
           has_legacy_coordinator(at_.version, at_.config) ? sim::Ref<DeferredEvent>{}
                                                           : deferred(NewGroup{message.group}));
}

void ClassicGroups::join_new(Entry& entry, ClassicGroup& group, RequestId request,
                             JoinGroupRequest const& message)
{
    if (!group.supports(message.protocol_type, message.protocols)) {
        at_.out.note(words::JoinRefused{.group = group.id(),
                                        .member = message.client_id,
                                        .error = Error::inconsistent_group_protocol});
        return refuse_join(request, Error::inconsistent_group_protocol);
    }
    std::string const id = make_member_id(at_.env, message);
    if (!message.instance_id.empty()) {
        if (!group.static_member(message.instance_id).empty())
            return rejoin_static(entry, group, request, message, id);
        return add_member(entry, group, request, message, id);
    }
    if (!at_.switches[rule::member_id_required] || is_before(message.version, 4))
        return add_member(entry, group, request, message, id);
    // KIP-394: an answer that is lost leaves no member behind, only a name.
    expect_join(group, id, message.session_timeout);
    at_.out.detail(words::MemberSteps{
        .group = group.id(), .member = message.client_id, .step = words::MemberStep::named});
    refuse_join(request, Error::member_id_required, id);
}

void ClassicGroups::join_known(Entry& entry, ClassicGroup& group, RequestId request,
                               JoinGroupRequest const& message)
{
    std::string const& id = message.member_id;
    if (!group.supports(message.protocol_type, message.protocols))
        return refuse_join(request, Error::inconsistent_group_protocol, id);
    if (group.is_pending(id) && !message.instance_id.empty())
        return refuse_join(request, Error::unknown_server_error);
    if (group.is_pending(id))
        return add_member(entry, group, request, message, id);
    if (Error const error = group.validate(id, message.instance_id); error != Error::none) {
        at_.out.note(
            words::JoinRefused{.group = group.id(), .member = message.client_id, .error = error});
        return refuse_join(request, error, id);
    }
    ClassicMember& member = *group.member(id);
    switch (group.state()) {
    case GroupState::preparing_rebalance:
        return update_member(entry, group, member, request, message, "joins");
    case GroupState::completing_rebalance:
        // The answer of before was lost.
        if (member.protocols == message.protocols)
            return answer_join(group, request, id);
        return update_member(entry, group, member, request, message, "wants something else");
    case GroupState::stable:
        if (group.is_leader(id))
            return update_member(entry, group, member, request, message, "leads and joins");
        if (member.protocols != message.protocols)
            return update_member(entry, group, member, request, message, "wants something else");
        return answer_join(group, request, id);
    default:
        return refuse_join(request, Error::unknown_member_id, id);
    }
}

void ClassicGroups::add_member(Entry& entry, ClassicGroup& group, RequestId request,
                               JoinGroupRequest const& message, std::string const& id)
{
    ClassicMember member;
    member.id = id;
    member.instance = message.instance_id;
    member.client_id = message.client_id;
    member.host = fmt::format("/{}", message.client_id);
    member.rebalance_timeout = message.rebalance_timeout;
    member.session_timeout = message.session_timeout;
    member.protocols = message.protocols;
    member.awaiting_join = request;
    member.is_new = true;
    if (group.is(GroupState::preparing_rebalance) && group.previous_state() == GroupState::empty)
        group.new_member_added = true;
    ClassicMember& mine = group.add(std::move(member), message.protocol_type);
    expect(group, mine, new_member_join_timeout);
    rebalance_or_complete(entry, group, message.client_id + " joins");
}

void ClassicGroups::update_member(Entry& entry, ClassicGroup& group, ClassicMember& member,
                                  RequestId request, JoinGroupRequest const& message,
                                  char const* why)
{
    member.protocols = message.protocols;
    member.rebalance_timeout = message.rebalance_timeout;
    member.session_timeout = message.session_timeout;
    // Who asks again has given the former answer up.
    if (member.awaiting_join)
        at_.out.hang_up(*member.awaiting_join);
    member.awaiting_join = request;
    rebalance_or_complete(entry, group, fmt::format("{} {}", member.client_id, why));
}

// KIP-345: a static member is back under a new id. The former one is fenced.
void ClassicGroups::rejoin_static(Entry& entry, ClassicGroup& group, RequestId request,
                                  JoinGroupRequest const& message, std::string const& new_id)
{
    StaticRejoin before;
    before.group = group.id();
    before.instance = message.instance_id;
    before.old_member = group.static_member(message.instance_id);
    before.new_member = new_id;
    before.former_leader = group.leader();
    before.request = request;
    before.version = message.version;
    ClassicMember& old = *group.member(before.old_member);
    before.rebalance_timeout = old.rebalance_timeout;
    before.session_timeout = old.session_timeout;
    before.protocols = old.protocols;
    if (old.awaiting_join)
        refuse_join(*std::exchange(old.awaiting_join, std::nullopt), Error::fenced_instance_id,
                    before.old_member);
    if (old.awaiting_sync)
        at_.out.reply(*std::exchange(old.awaiting_sync, std::nullopt),
                      SyncGroupResponse{Error::fenced_instance_id, {}});
    // KAFKA-8500: in whatever state the group is. Without, two members share the instance.
    if (!at_.switches[rule::static_member_replaced] && !group.is(GroupState::stable))
        return add_member(entry, group, request, message, new_id);
    at_.out.observe(GroupMemberRemoved{at_.self, group.id(), old.id, RemovalReason::replaced});
    ClassicMember& mine = group.replace_static(message.instance_id, new_id);
    mine.protocols = message.protocols;
    mine.rebalance_timeout = message.rebalance_timeout;
    mine.session_timeout = message.session_timeout;
    mine.awaiting_join = request;
    expect(group, mine, mine.session_timeout);
    at_.out.note(words::MemberSteps{.group = group.id(),
                                    .member = message.client_id,
                                    .step = words::MemberStep::back,
                                    .instance = message.instance_id});
    switch (group.state()) {
    case GroupState::stable: {
        if (group.protocol() != group.select_protocol())
            return rebalance_or_complete(
                entry, group,
                fmt::format("{} is back and wants another assignor", message.instance_id));
        if (!reads_the_same(mine.protocols, before.protocols) &&
            fixed_or_hit(at_.switches[rule::static_rejoin_heeds_subscription],
                         "static-rejoin-heeds-subscription", {.group = message.group}))
            return rebalance_or_complete(
                entry, group,
                fmt::format("{} is back and reads other topics", message.instance_id));
        // No rebalance: it goes on with what it had. KAFKA-10284: the log must know its new id.
        if (!at_.switches[rule::static_member_id_written]) {
            mine.awaiting_join.reset();
            return answer_static_rejoin(group, before);
        }
        Assignments assignments;
        for (auto const& [id, member] : group.members())
            assignments.push_back({id, member.assignment, member.original_assignment});
        append(entry, {group_record(group, assignments, names_of(at_, assignments))},
               deferred(std::move(before)));
        return;
    }
    case GroupState::completing_rebalance:
        // KAFKA-9801: the leader has not heard of the new id, and would leave it without anything.
        if (!at_.switches[rule::static_rejoin_rebalances]) {
            mine.awaiting_join.reset();
            return answer_join(group, request, new_id);
        }
        return prepare_rebalance(entry, group, fmt::format("{} is back", message.instance_id));
    default:
        return complete_join_if_all_came(entry, group);
    }
}

void ClassicGroups::answer_join(ClassicGroup const& group, RequestId request,
                                std::string const& member, bool skip_assignment)
{
    JoinGroupResponse response;
    response.generation = group.generation();
    response.protocol = group.protocol();
    response.leader = group.leader();
    response.member_id = member;
    response.skip_assignment = skip_assignment;
    bool const completing = group.is(GroupState::completing_rebalance) || skip_assignment;
    if (group.is_leader(member) && completing)
        response.members = group.joined_members();
    at_.out.reply(request, std::move(response));
}

void ClassicGroups::answer_static_rejoin(ClassicGroup const& group, StaticRejoin const& rejoin)
{
    if (!is_before(rejoin.version, 9))
        return answer_join(group, rejoin.request, rejoin.new_member,
                           group.is_leader(rejoin.new_member));
    // Before KIP-814, a returning leader must not recognize itself, or it would assign again.
    at_.out.reply(rejoin.request, JoinGroupResponse{Error::none,
                                                    group.generation(),
                                                    group.protocol(),
                                                    rejoin.former_leader,
                                                    false,
                                                    rejoin.new_member,
                                                    {}});
}

void ClassicGroups::sync(RequestId request, SyncGroupRequest const& message)
{
    auto const [entry, error] = find(message.group);
    auto const refuse_sync = [&](Error why) { at_.out.reply(request, SyncGroupResponse{why, {}}); };
    // The state of the rebalance is lost, so the legacy coordinator makes the member rejoin.
    if (error == Error::coordinator_load_in_progress &&
        has_legacy_coordinator(at_.version, at_.config))
        return refuse_sync(Error::rebalance_in_progress);
    if (entry == nullptr)
        return refuse_sync(error);
    ClassicGroup* const group = entry->shard.find(message.group);
    if (group == nullptr || group->is(GroupState::empty))
        return refuse_sync(Error::unknown_member_id);
    if (Error const why = group->validate(message.member_id, message.instance_id);
        why != Error::none)
        return refuse_sync(why);
    if (message.generation != group->generation())
        return refuse_sync(Error::illegal_generation);
    if (!message.protocol.empty() && message.protocol != group->protocol() &&
        !group->is(GroupState::preparing_rebalance))
        return refuse_sync(Error::inconsistent_group_protocol);
    if (!group->protocol().empty() &&
        message.contradicts(group->protocol_type(), group->protocol()))
        return refuse_sync(Error::inconsistent_group_protocol);
    ClassicMember& member = *group->member(message.member_id);
    switch (group->state()) {
    case GroupState::preparing_rebalance:
        return refuse_sync(Error::rebalance_in_progress);
    case GroupState::completing_rebalance:
        if (member.awaiting_sync)
            at_.out.hang_up(*member.awaiting_sync);
        member.awaiting_sync = request;
        group->pending_syncs.erase(member.id);
        if (group->is_leader(member.id))
            write_assignment(*entry, *group, message);
        return;
    case GroupState::stable:
        group->pending_syncs.erase(member.id);
        if (group->pending_syncs.empty())
            group->sync_due = Instant::never();
        at_.out.reply(
            request, SyncGroupResponse{Error::none, member.assignment, member.original_assignment});
        return;
    default:
        return refuse_sync(Error::unknown_member_id);
    }
}

void ClassicGroups::heartbeat(RequestId request, HeartbeatRequest const& message)
{
    auto const [entry, error] = find(message.group);
    HeartbeatResponse response;
    if (entry == nullptr) {
        // While it loads, nobody's session can end.
        response.error = error == Error::coordinator_load_in_progress ? Error::none : error;
        at_.out.reply(request, response);
        return;
    }
    ClassicGroup* const group = entry->shard.find(message.group);
    if (group == nullptr || group->is(GroupState::empty))
        response.error = Error::unknown_member_id;
    else if (Error const why = group->validate(message.member_id, message.instance_id);
             why != Error::none)
        response.error = why;
    else if (message.generation != group->generation())
        response.error = Error::illegal_generation;
    else {
        ClassicMember& member = *group->member(message.member_id);
        expect(*group, member, member.session_timeout);
        if (group->is(GroupState::preparing_rebalance))
            response.error = Error::rebalance_in_progress;
    }
    if (response.error != Error::none && response.error != Error::rebalance_in_progress) {
        at_.out.reply(request, response);
        return;
    }
    answer(*entry, {message.group, request, response,
                    [](Message const&, Error why) -> Message { return HeartbeatResponse{why}; }});
}

void ClassicGroups::leave(RequestId request, LeaveGroupRequest const& message)
{
    auto const [entry, error] = find(message.group);
    if (entry == nullptr) {
        at_.out.reply(request, LeaveGroupResponse{error});
        return;
    }
    ClassicGroup* const group = entry->shard.find(message.group);
    if (group == nullptr) {
        at_.out.reply(request, LeaveGroupResponse{Error::unknown_member_id});
        return;
    }
    std::string id = message.member_id;
    Error why = Error::none;
    if (id.empty()) {
        id = group->static_member(message.instance_id);
        why = id.empty() ? Error::unknown_member_id : Error::none;
    } else if (!group->is_pending(id)) {
        why = group->validate(id, message.instance_id);
    }
    if (why != Error::none) {
        at_.out.reply(request, LeaveGroupResponse{why});
        return;
    }
    ClassicMember const* const member = group->member(id);
    std::string const reason = (member == nullptr ? "somebody" : member->client_id) + " leaves";
    if (member != nullptr && member->awaiting_join)
        refuse_join(*member->awaiting_join, Error::unknown_member_id);
    // Only the new coordinator rebalances when a pending member leaves.
    bool const rebalances = member != nullptr || !has_legacy_coordinator(at_.version, at_.config);
    drop_member(*group, id, RemovalReason::left);
    if (rebalances &&
        (group->is(GroupState::stable) || group->is(GroupState::completing_rebalance)))
        rebalance_or_complete(*entry, *group, reason);
    else if (group->is(GroupState::preparing_rebalance))
        complete_join_if_all_came(*entry, *group);
    answer(*entry,
           {message.group, request, LeaveGroupResponse{},
            [](Message const&, Error failed) -> Message { return LeaveGroupResponse{failed}; }});
}

}  // namespace odradek::kafka
