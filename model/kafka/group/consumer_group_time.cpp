// Members of groups of KIP-848 who go, or are gone: they leave, are not heard of, or do not give
// back in time what others are to have. Source: GroupMetadataManager (consumerGroupFenceMembers,
// scheduleConsumerGroupSessionTimeout, scheduleConsumerGroupRebalanceTimeout, onLoaded,
// refreshRegularExpressions).
#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/consumer_groups.h"
#include "model/base/switches/rules/open.h"
#include "model/base/text/name_pattern.h"
#include "model/base/words/group.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/consumer_groups.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

namespace {

// EventBasedCoordinatorTimer.schedule
constexpr Duration removal_backoff{500'000'000};

}  // namespace

void ConsumerGroups::remove(Entry& entry, ConsumerGroup const& group,
                            std::set<std::string> const& members, RemovalReason removal,
                            std::string const& reason, std::optional<Answer> answer)
{
    if (at_.out.listening()) {
        std::vector<std::string> clients;
        for (std::string const& id : members)
            clients.push_back(group.member(id)->wants.client_id);
        at_.out.note(words::MembersGone{group.id(), clients, reason});
    }
    std::vector<Observation> removals;
    for (std::string const& id : members)
        removals.push_back(GroupMemberRemoved{at_.self, group.id(), id, removal});
    if (downgrades(group, members, 0))
        return downgrade(entry, group, members, nullptr, true, {}, std::move(removals),
                         std::move(answer));
    // cancelTimers: who leaves is waited for no more before it has left. Who was put out by a timer
    // is put out again if it comes to nothing.
    if (answer && !fixed_or_hit(at_.switches[rule::every_member_has_a_session],
                                "every-member-has-a-session", {.group = std::string{group.id()}}))
        cancel_deadlines(entry, *entry.shard.find_consumer(group.id()), members);
    ConsumerGroupChange change(at_, group);
    change.facts = std::move(removals);
    change.remove(members);
    write(entry, std::string(group.id()), std::move(change.records), std::move(change.facts),
          std::move(answer), reason);
}

void ConsumerGroups::on_loaded(Entry& entry)
{
    for (auto& [id, group] : entry.shard.consumer_groups) {
        GroupConfig const config = group_config(at_, id);
        for (auto const& [member, is] : group.members()) {
            expect(group, member, config.consumer_session_timeout);
            expect_revocation(group, is);
        }
    }
}

void ConsumerGroups::expect(ConsumerGroup& group, std::string const& member, Duration within)
{
    look_at(group, group.deadlines[member].session = at_.env.now + within);
}

// A member that does not give back keeps the others from going on.
void ConsumerGroups::expect_revocation(ConsumerGroup& group, ConsumerGroupMember const& member)
{
    ConsumerGroup::Deadlines& due = group.deadlines[member.id];
    due.rebalance = Instant::never();
    if (member.has.state != MemberState::unrevoked_partitions || member.wants.classic ||
        !at_.switches[rule::rebalance_timeout_enforced])
        return;
    due.rebalance_epoch = member.has.epoch;
    look_at(group, due.rebalance = at_.env.now + member.wants.rebalance_timeout);
}

// Also where the group comes back as it was before it left.
void ConsumerGroups::cancel_deadlines(Entry& entry, ConsumerGroup& group,
                                      std::set<std::string> const& members)
{
    auto const is_one = [&members](auto const& due) { return members.contains(due.first); };
    std::erase_if(group.deadlines, is_one);
    if (ConsumerGroup* const before = entry.shard.before(group.id()))
        std::erase_if(before->deadlines, is_one);
}

void ConsumerGroups::on_undone(Entry& entry, std::vector<std::string> const& groups)
{
    for (std::string const& id : groups)
        if (ConsumerGroup* const group = entry.shard.find_consumer(id)) {
            group->look_at = Instant::never();
            look_at_next(*group);
        }
}

// Mostly it has been put off when the time comes.
void ConsumerGroups::look_at(ConsumerGroup& group, Instant when)
{
    if (when >= group.look_at)
        return;
    group.look_at = when;
    plan(when, DueKind::group, group.id());
}

void ConsumerGroups::on_due(Entry& entry, Due const& what)
{
    std::string const& id = what.of;
    Instant const now = at_.env.now;
    if (what.kind != DueKind::group)
        return;
    if (entry.shard.find_consumer(id) == nullptr || entry.shard.find_consumer(id)->look_at > now)
        return;
    ConsumerGroup& known = *entry.shard.find_consumer(id);
    known.look_at = Instant::never();
    if (known.resolve_at <= now)
        resolve_regexes(entry, id);
    std::erase_if(known.deadlines,
                  [&](auto const& due) { return known.member(due.first) == nullptr; });
    std::vector<std::tuple<std::string, RemovalReason, std::string>> late;
    for (auto& [member, due] : known.deadlines) {
        char const* why = nullptr;
        // It is forgotten with its deadlines, or, if that cannot be written, looked at again.
        auto const passed = [now](Instant& when) {
            return when <= now && std::exchange(when, now + removal_backoff) <= now;
        };
        if (known.member(member)->has.epoch != due.rebalance_epoch)
            due.rebalance = Instant::never();
        bool const has_expired = passed(due.session);
        if (has_expired)
            why = "it was not heard of for its session";
        if (passed(due.rebalance))
            why = "it has not given back in time what others are to have";
        if (passed(due.join))
            why = "it has not joined again in time";
        if (passed(due.sync))
            why = "it has joined but not synced";
        if (why != nullptr)
            late.emplace_back(member,
                              has_expired ? RemovalReason::session_expired
                                          : RemovalReason::rebalance_timeout,
                              why);
    }
    for (auto const& [member, removal, why] : late) {
        // The one before may have been the last of its kind.
        ConsumerGroup const* const group = entry.shard.find_consumer(id);
        if (group != nullptr && group->member(member) != nullptr)
            remove(entry, *group, {member}, removal, why, std::nullopt);
    }
    if (ConsumerGroup* const group = entry.shard.find_consumer(id))
        look_at_next(*group);
}

void ConsumerGroups::look_at_next(ConsumerGroup& group)
{
    Instant next = group.resolve_at;
    for (auto const& [member, due] : group.deadlines)
        next = std::min(next, due.first());
    if (next != Instant::never())
        look_at(group, next);
}

void ConsumerGroups::resolve_regexes(Entry& entry, std::string const& id)
{
    ConsumerGroup& group = *entry.shard.find_consumer(id);
    group.resolve_at = Instant::never();
    std::map<std::string, ResolvedRegex> means;
    for (auto const& [member, is] : group.members())
        if (!is.wants.topic_regex.empty())
            means[is.wants.topic_regex];
    std::vector<std::string> names;
    for (TopicView const& topic : at_.image.topics())
        if (!std::ranges::binary_search(group.hidden_topics, topic.id()))
            names.push_back(topic.name());
    std::sort(names.begin(), names.end());
    for (auto& [regex, is] : means) {
        NamePattern const compiled(regex);
        std::copy_if(names.begin(), names.end(), std::back_inserter(is.topics),
                     [&compiled](std::string const& name) { return compiled.matches(name); });
        is.version = static_cast<std::int64_t>(at_.image.next_topic_id().value);
        is.at = at_.env.wall;
        at_.out.note(words::ExpressionMeans{id, regex, is.topics.size()});
    }
    ConsumerGroupChange change(at_, group);
    change.resolve(std::move(means));
    write(entry, id, std::move(change.records), std::move(change.facts), std::nullopt,
          "its expressions stand for other topics");
}

}  // namespace odradek::kafka
