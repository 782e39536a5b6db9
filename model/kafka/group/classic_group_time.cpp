// Time of groups: sessions, rebalances, members that do not sync, batches that are to be written.
// One timer for all of them; what was put off is found out when it comes. Source:
// org.apache.kafka.coordinator.common.runtime.CoordinatorTimer and its uses in
// GroupMetadataManager (rescheduleClassicGroupMemberHeartbeat, expireClassicGroupMemberHeartbeat,
// completeClassicGroupJoin, expirePendingSync, tryCompleteInitialRebalanceElseSchedule).
#include <algorithm>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/words/group.h"
#include "model/base/words/listed.h"
#include "model/kafka/group/classic_groups.h"

namespace odradek::kafka {

namespace {

// An id that a coordinator gives is the client's, "-" and a UUID.
std::string_view client_named_in(std::string_view member_id)
{
    constexpr std::size_t added = 37;
    return member_id.substr(0, member_id.size() - std::min(added, member_id.size()));
}

}  // namespace

void ClassicGroups::expect(ClassicGroup const& group, ClassicMember& member, Duration within)
{
    member.expires = at_.env.now + within;
    if (member.expires >= member.looked_at)
        return;
    member.looked_at = member.expires;
    plan(member.expires, DueKind::session, group.id(), member.id);
}

void ClassicGroups::expect_join(ClassicGroup& group, std::string const& id, Duration within)
{
    group.add_pending(id);
    plan(at_.env.now + within, DueKind::pending_join, group.id(), id);
}

void ClassicGroups::join_due(ClassicGroup& group, Duration in)
{
    group.join_due = at_.env.now + in;
    plan(group.join_due, DueKind::join, group.id());
}

void ClassicGroups::sync_due(ClassicGroup& group, Duration in)
{
    group.sync_due = at_.env.now + in;
    plan(group.sync_due, DueKind::sync, group.id());
}

void ClassicGroups::on_loaded(Entry& entry)
{
    for (auto& [id, group] : entry.shard.groups) {
        for (auto const& [member_id, member] : group.members())
            expect(group, *group.member(member_id), member.session_timeout);
        // A rebalance that was under way died with its coordinator.
        if (group.is(GroupState::stable))
            at_.out.observe(GroupStateChanged{at_.self, id, group.generation(), group.state(),
                                              group.state(), group.members().size(),
                                              "it is read in the log"});
        // KIP-389: the excess members can commit their offsets before they are rejected.
        if (std::ssize(group.members()) > at_.config.group_max_size)
            prepare_rebalance(entry, group, "it has more members than group.max.size");
    }
}

void ClassicGroups::on_due(Entry& entry, Due const& due)
{
    ClassicGroup* const group = entry.shard.find(due.of);
    if (group == nullptr)
        return;
    if (due.kind == DueKind::pending_join)
        on_pending_join_due(entry, *group, due.member);
    else if (due.kind == DueKind::session)
        on_session_due(entry, *group, due.member);
    else if (due.kind == DueKind::join && group->join_due <= at_.env.now)
        on_join_due(entry, *group);
    else if (due.kind == DueKind::sync && group->sync_due <= at_.env.now)
        on_sync_due(entry, *group);
}

void ClassicGroups::on_pending_join_due(Entry& entry, ClassicGroup& group, std::string const& id)
{
    if (!group.is_pending(id))
        return;
    at_.out.note(words::MemberSteps{
        .group = group.id(), .member = client_named_in(id), .step = words::MemberStep::never_came});
    group.remove(id);
    if (group.is(GroupState::preparing_rebalance) && group.all_joined())
        complete_join(entry, group);
}

void ClassicGroups::on_session_due(Entry& entry, ClassicGroup& group, std::string const& id)
{
    ClassicMember* const member = group.member(id);
    if (member == nullptr)
        return;
    member->looked_at = Instant::never();
    if (member->expires > at_.env.now) {
        if (member->expires != Instant::never())
            expect(group, *member, member->expires - at_.env.now);
        return;
    }
    member->expires = Instant::never();
    if (member->heartbeat_satisfied())
        return;
    remove_member(entry, group, id,
                  fmt::format("{} was not heard of for {}", member->client_id,
                              to_string(member->session_timeout)));
}

void ClassicGroups::on_join_due(Entry& entry, ClassicGroup& group)
{
    group.join_due = Instant::never();
    if (!group.is(GroupState::preparing_rebalance))
        return;
    if (group.initial_delay && group.new_member_added && group.initial_remaining > Duration{}) {
        group.new_member_added = false;
        Duration const delay =
            std::min(at_.config.group_initial_rebalance_delay, group.initial_remaining);
        group.initial_remaining =
            std::max(group.initial_remaining - *group.initial_delay, Duration{});
        group.initial_delay = delay;
        return join_due(group, delay);
    }
    complete_join(entry, group);
}

void ClassicGroups::on_sync_due(Entry& entry, ClassicGroup& group)
{
    group.sync_due = Instant::never();
    if (group.pending_syncs.empty() ||
        (!group.is(GroupState::completing_rebalance) && !group.is(GroupState::stable)))
        return;
    std::vector<std::string> late;
    for (std::string const& id : std::exchange(group.pending_syncs, {})) {
        if (ClassicMember const* const member = group.member(id))
            late.push_back(member->client_id);
        drop_member(group, id, RemovalReason::rebalance_timeout);
    }
    prepare_rebalance(entry, group, words::listed(late) + " joined but did not sync");
}

}  // namespace odradek::kafka
