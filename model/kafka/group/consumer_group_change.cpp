#include "model/kafka/group/consumer_group_change.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/consumer_groups.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/assignors/server_assignor.h"
#include "model/base/text/name_pattern.h"
#include "model/base/words/group.h"
#include "model/kafka/group/consumer_group_reconciliation.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

namespace {

// So long at least between two looks at all topics (REGEX_BATCH_REFRESH_INTERVAL_MS).
constexpr Duration regex_pause{10'000'000'000};

bool is_subset(std::optional<Partitions> const& owned, Partitions const& assigned)
{
    return owned && std::includes(assigned.begin(), assigned.end(), owned->begin(), owned->end());
}

}  // namespace

ConsumerGroupChange::ConsumerGroupChange(CoordinatorContext const& at, ConsumerGroup const& group)
    : epoch(group.epoch()),
      at_(at),
      group_(group),
      regexes_(group.regexes()),
      topics_(group.topics())
{
}

// -- Who it is ----------------------------------------------------------------------------------
Error ConsumerGroupChange::identify(Asking const& asking)
{
    if (!asking.instance.empty())
        return identify_static(asking);
    if (ConsumerGroupMember const* const known = group_.member(asking.id))
        before = *known;
    else if (asking.joins)
        before.id = asking.id;
    else
        return Error::unknown_member_id;
    now = before;
    return asking.classic ? Error::none : check_epoch(before, asking);
}

Error ConsumerGroupChange::identify_static(Asking const& asking)
{
    ConsumerGroupMember const* const known = group_.static_member(asking.instance);
    if (!asking.joins) {
        if (known == nullptr)
            return Error::unknown_member_id;
        if (known->id != asking.id)
            return Error::fenced_instance_id;
        now = before = *known;
        return asking.classic ? Error::none : check_epoch(before, asking);
    }
    if (known == nullptr) {
        if (ConsumerGroupMember const* const same = group_.member(asking.id))
            before = *same;
        before.id = asking.id;
        now = before;
        return Error::none;
    }
    // Whoever speaks KIP-848 says that it will be back before another may take its place.
    if (!asking.classic && !known->wants.classic && known->has.epoch != leave_group_static_epoch) {
        at_.out.note(words::JoinRefused{.group = group_.id(),
                                        .member = asking.client,
                                        .error = Error::unreleased_instance_id,
                                        .instance = asking.instance});
        return Error::unreleased_instance_id;
    }
    replaced = known->id;
    before = *known;
    before.id = asking.id;
    before.has.epoch = 0;
    before.has.previous_epoch = 0;
    now = before;
    at_.out.note(words::MemberSteps{.group = group_.id(),
                                    .member = asking.client,
                                    .step = words::MemberStep::back,
                                    .instance = asking.instance});
    if (replaced != asking.id)
        facts.push_back(
            GroupMemberRemoved{at_.self, group_.id(), replaced, RemovalReason::replaced});
    forget_member(group_.id(), replaced, records);
    records.push_back(member_record(group_.id(), asking.id, before.wants));
    records.push_back(target_record(group_.id(), asking.id, group_.target(replaced)));
    records.push_back(progress_record(group_.id(), asking.id, before.has));
    return Error::none;
}

// An answer with a new epoch may have been lost: who has no more than it was given may go on.
Error ConsumerGroupChange::check_epoch(ConsumerGroupMember const& member,
                                       Asking const& asking) const
{
    if (asking.epoch == join_group_epoch &&
        fixed_or_hit(at_.switches[rule::fenced_member_joins_at_once], "fenced-member-joins-at-once",
                     {.group = std::string{group_.id()}}))
        return Error::none;
    bool const same = asking.epoch == member.has.epoch;
    bool const late = asking.epoch < member.has.epoch &&
                      asking.epoch == member.has.previous_epoch &&
                      is_subset(asking.owned, member.has.assigned);
    if (same || late)
        return Error::none;
    at_.out.note(words::MemberFenced{.group = group_.id(),
                                     .member = member.wants.client_id,
                                     .epoch = member.has.epoch,
                                     .comes_with = asking.epoch});
    return Error::fenced_member_epoch;
}

// -- What it wants ------------------------------------------------------------------------------
Error ConsumerGroupChange::subscribe(MemberSubscription wants, TopicNames names)
{
    now.wants = std::move(wants);
    bool const is_new = group_.member(now.id) == nullptr && replaced.empty();
    if (is_new || now.wants != before.wants)
        records.push_back(member_record(group_.id(), now.id, now.wants, std::move(names)));
    std::string const& known_as = replaced.empty() ? before.id : replaced;
    bool const other_assignor =
        at_.switches[rule::new_assignor_counts] &&
        group_.preferred_assignor(known_as, now.wants.assignor) != group_.preferred_assignor();
    subscription_changed =
        group_.epoch() == 0 || now.wants.topics != before.wants.topics || other_assignor;
    if (Error const error = look_at_regex(); error != Error::none)
        return error;
    // Members and topics are looked through only when something may be different.
    bool const topics_may_differ =
        at_.image.next_topic_id() != group_.seen_topics ||
        std::any_of(topics_.begin(), topics_.end(), [this](auto const& known) {
            return subscribed_topic(at_, known.first) != known.second;
        });
    if (subscription_changed || topics_may_differ || group_.epoch() > group_.assignment_epoch())
        see_topics(wanted({before.id, replaced}, true));
    return Error::none;
}

// maybeUpdateRegularExpressions
Error ConsumerGroupChange::look_at_regex()
{
    std::string const& old = before.wants.topic_regex;
    std::string const& wish = now.wants.topic_regex;
    std::string const& known_as = replaced.empty() ? before.id : replaced;
    bool unknown = false;
    if (old != wish) {
        if (!old.empty() && group_.subscribers(old) == 1) {
            records.push_back(regex_tombstone(group_.id(), old));
            regexes_.erase(old);
        }
        if (!wish.empty() && group_.subscribers(wish) == 0) {
            NamePattern const compiled(wish);
            if (!compiled.problem().empty()) {
                at_.out.note(words::ExpressionMeans{
                    .group = group_.id(), .expression = wish, .problem = compiled.problem()});
                return Error::invalid_regular_expression;
            }
            unknown = true;
        } else if (!wish.empty()) {
            subscription_changed |= group_.regexes().count(wish) != 0;
        } else {
            subscription_changed = true;
        }
    }
    std::set<std::string> subscribed;
    for (auto const& [id, member] : group_.members())
        if (id != known_as && !member.wants.topic_regex.empty())
            subscribed.insert(member.wants.topic_regex);
    if (!wish.empty())
        subscribed.insert(wish);
    if (subscribed.empty())
        return Error::none;
    auto const& known = group_.regexes();
    if (!known.empty()) {
        ResolvedRegex const& last = known.begin()->second;
        if (at_.env.wall - last.at <= regex_pause)
            return Error::none;
        unknown |= last.version < static_cast<std::int64_t>(at_.image.next_topic_id().value) ||
                   at_.env.wall - last.at > at_.config.group_consumer_regex_refresh;
    }
    wants_regexes_resolved = unknown || subscribed.size() != known.size();
    return Error::none;
}

std::vector<std::string> ConsumerGroupChange::topics_of(MemberSubscription const& wants) const
{
    auto const means = regexes_.find(wants.topic_regex);
    if (wants.topic_regex.empty() || means == regexes_.end())
        return wants.topics;
    std::vector<std::string> both;
    std::set_union(wants.topics.begin(), wants.topics.end(), means->second.topics.begin(),
                   means->second.topics.end(), std::back_inserter(both));
    return both;
}

ConsumerGroupChange::Wanted ConsumerGroupChange::wanted(std::set<std::string> const& without,
                                                        bool with_now) const
{
    Wanted result;
    MemberSubscription const* first = nullptr;
    std::set<std::string> names;
    auto const count = [&](MemberSubscription const& wants) {
        std::vector<std::string> const topics = topics_of(wants);
        names.insert(topics.begin(), topics.end());
        result.alike &= (first == nullptr || (first->topics == wants.topics &&
                                              first->topic_regex == wants.topic_regex)) &&
                        (wants.topics.empty() || wants.topic_regex.empty());
        if (first == nullptr)
            first = &wants;
    };
    for (auto const& [id, member] : group_.members())
        if (without.count(id) == 0)
            count(member.wants);
    if (with_now)
        count(now.wants);
    for (std::string const& name : names)
        if (auto const topic = subscribed_topic(at_, name))
            result.topics[name] = *topic;
    return result;
}

// updateSubscriptionMetadata
void ConsumerGroupChange::see_topics(Wanted seen)
{
    alike_ = seen.alike;
    if (seen.topics != topics_) {
        topics_ = std::move(seen.topics);
        subscription_changed = true;
        records.push_back(group_topics_record(group_.id(), topics_));
    }
    if (subscription_changed)
        records.push_back(group_epoch_record(group_.id(), ++epoch));
}

// -- Who is to have what ------------------------------------------------------------------------
// updateTargetAssignment, TargetAssignmentBuilder
void ConsumerGroupChange::assign()
{
    std::string const& known_as = replaced.empty() ? now.id : replaced;
    target_epoch_ = group_.assignment_epoch();
    // canComputeNextTargetAssignment
    bool const waits =
        at_.switches[rule::assignments_wait] && group_.assigned_at() != Instant{} &&
        at_.env.wall <
            group_.assigned_at() + group_config(at_, group_.id()).consumer_assignment_interval;
    if (epoch > target_epoch_ && waits)
        at_.out.note(
            words::AssignmentWaits{group_.id(), epoch, at_.env.wall - group_.assigned_at()});
    if (epoch <= target_epoch_ || waits) {
        target_ = group_.target(known_as);
        return;
    }
    ServerAssignorInput input;
    input.alike = alike_;
    input.balanced_stays = at_.switches[rule::balanced_assignment_stays];
    for (auto const& [name, topic] : topics_)
        input.topics.push_back({topic.id, topic.partitions});
    std::sort(input.topics.begin(), input.topics.end(),
              [](auto const& a, auto const& b) { return a.id < b.id; });
    auto const add = [&](ConsumerGroupMember const& member, Partitions const& assigned) {
        ServerAssignorMember& one = input.members.emplace_back();
        one.id = member.id;
        one.instance = member.wants.instance;
        for (std::string const& name : topics_of(member.wants))
            if (auto const topic = topics_.find(name); topic != topics_.end())
                one.topics.push_back(topic->second.id);
        std::sort(one.topics.begin(), one.topics.end());
        one.assigned = assigned;
    };
    for (auto const& [id, member] : group_.members())
        if (id != now.id && id != replaced)
            add(member, group_.target(id));
    add(now, group_.target(known_as));
    std::sort(input.members.begin(), input.members.end(),
              [](auto const& a, auto const& b) { return a.id < b.id; });
    std::string name = group_.preferred_assignor(known_as, now.wants.assignor);
    if (name.empty())
        name = at_.config.group_consumer_assignors.front();
    Assignment const assigned = kafka::assign(*server_assignor_of(name), input);
    std::vector<std::int32_t> held;
    std::int32_t moved = 0;
    std::int32_t total = 0;
    std::map<TopicPartition, std::size_t> owners;
    for (std::size_t m = 0; m < input.members.size(); ++m)
        for (TopicPartition const partition : assigned[m])
            owners[partition] = m;
    for (std::size_t m = 0; m < input.members.size(); ++m) {
        ServerAssignorMember const& member = input.members[m];
        std::int32_t stayed = 0;
        for (TopicPartition const partition : member.assigned)
            if (auto const to = owners.find(partition); to != owners.end()) {
                ++stayed;
                moved += to->second == m ? 0 : 1;
            }
        held.push_back(stayed);
        total += static_cast<std::int32_t>(assigned[m].size());
        auto const old = group_.targets().find(member.id);
        if (old == group_.targets().end() || old->second != assigned[m])
            records.push_back(target_record(group_.id(), member.id, assigned[m]));
        if (member.id == now.id)
            target_ = assigned[m];
    }
    target_epoch_ = epoch;
    records.push_back(assignment_epoch_record(
        group_.id(), epoch, at_.switches[rule::assignments_wait] ? at_.env.wall : Instant{}));
    at_.out.note(words::PartitionsShared{.group = group_.id(),
                                         .epoch = epoch,
                                         .assignor = name,
                                         .members = input.members.size(),
                                         .shared = {total, moved},
                                         .begins_epoch = epoch != group_.epoch()});
    facts.push_back(
        TargetAssigned{at_.self, group_.id(), epoch, name, alike_, total, std::move(held), moved});
}

// maybeReconcile
void ConsumerGroupChange::reconcile(std::optional<Partitions> const& owned)
{
    // It gives back what it does not subscribe to any more, whatever it is to have (KAFKA-19431).
    bool const subscribes_anew = at_.switches[rule::unsubscribed_taken_at_once] &&
                                 (now.wants.topics != before.wants.topics ||
                                  now.wants.topic_regex != before.wants.topic_regex);
    if (now.has.reached(target_epoch_) && !subscribes_anew)
        return;
    Partitions kept;
    if (at_.switches[rule::unsubscribed_taken_at_once]) {
        std::set<TopicId> ids;
        for (std::string const& name : topics_of(now.wants))
            if (auto const id = at_.topic_id(name))
                ids.insert(*id);
        std::copy_if(now.has.assigned.begin(), now.has.assigned.end(), std::back_inserter(kept),
                     [&ids](TopicPartition partition) { return ids.contains(partition.topic); });
        std::erase_if(target_,
                      [&ids](TopicPartition partition) { return !ids.contains(partition.topic); });
    }
    MemberProgress next =
        kafka::reconcile(now.has, {target_epoch_, target_, owned, group_, at_.switches,
                                   subscribes_anew ? &kept : nullptr});
    if (next == now.has)
        return;
    now.has = std::move(next);
    records.push_back(progress_record(group_.id(), now.id, now.has));
    at_.out.note(
        words::MemberReconciled{.group = group_.id(),
                                .member = now.wants.client_id,
                                .epoch = now.has.epoch,
                                .partitions = now.has.assigned.size(),
                                .revoking = now.has.revoking.size(),
                                .waits = now.has.state == MemberState::unreleased_partitions});
}

// -- Members who go -----------------------------------------------------------------------------
void ConsumerGroupChange::remove(std::set<std::string> const& members)
{
    std::map<std::string, std::size_t> fewer;  // Subscribers of expressions.
    for (std::string const& id : members) {
        forget_member(group_.id(), id, records);
        if (ConsumerGroupMember const* const gone = group_.member(id))
            ++fewer[gone->wants.topic_regex];
    }
    for (auto const& [regex, count] : fewer)
        if (!regex.empty() && group_.subscribers(regex) == count) {
            records.push_back(regex_tombstone(group_.id(), regex));
            regexes_.erase(regex);
        }
    subscription_changed = true;
    see_topics(wanted(members, false));
    // Since 4.4, an empty group counts as assigned, so its next member need not wait.
    if (at_.version >= KafkaVersion{4, 4} && members.size() == group_.members().size())
        records.push_back(assignment_epoch_record(group_.id(), epoch));
}

// handleRegularExpressionsResult
void ConsumerGroupChange::resolve(std::map<std::string, ResolvedRegex> means)
{
    for (auto& [regex, is] : means) {
        if (group_.subscribers(regex) == 0)
            continue;
        ResolvedRegex& known = regexes_[regex];
        subscription_changed |= known.topics != is.topics;
        known = is;
        records.push_back(regex_record(group_.id(), regex, std::move(is)));
    }
    see_topics(wanted({}, false));
}

}  // namespace odradek::kafka
