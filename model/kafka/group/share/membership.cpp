// Heartbeats, assignments and sessions of share group members.
#include <algorithm>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/base/switches/rules/share_coordinator.h"
#include "model/base/words/share/coordinator.h"
#include "model/kafka/group/group_metadata.h"
#include "model/kafka/group/share/share_groups.h"
#include "model/kafka/group/share/simple_assignor.h"

namespace odradek::kafka::share {

namespace {

constexpr Duration expiry_retry_backoff{500'000'000};

ShareGroupConfig membership_config(CoordinatorContext const& at, std::string const& group)
{
    return resolve_share_group_config(at.image.configs("group " + group), at.config);
}

std::uint64_t subscribed_topics_hash(CoordinatorContext const& at, ShareGroup const& group)
{
    std::uint64_t hash = 0;
    for (std::string const& name : group.subscribed_topics())
        if (auto const topic = subscribed_topic(at, name))
            hash = sim::mix64(hash ^ in_one_word({topic->id, topic->partitions})) ^ topic->racks;
    return hash;
}

PartitionIds within_topics(CoordinatorContext const& at, PartitionIds ids,
                           std::set<std::string> const& topics)
{
    std::erase_if(ids,
                  [&](TopicPartition id) { return !topics.contains(at.topic_name(id.topic)); });
    return ids;
}

bool has_unassigned_partition(CoordinatorContext const& at, ShareGroup const& group)
{
    PartitionIds rest = group.partitions.initialized;
    for (auto const& [member, target] : group.targets)
        for (TopicPartition const id : target)
            rest.erase(id);
    return !within_topics(at, std::move(rest), group.subscribed_topics()).empty();
}

void update_targets(CoordinatorContext const& at, ShareGroup& group, Duration interval)
{
    auto const [epoch, computed_at] = group.target_metadata;
    bool const too_soon =
        interval > Duration{} && computed_at != Instant{} && at.env.wall < computed_at + interval;
    if (epoch >= group.metadata.epoch || too_soon)
        return;
    std::vector<AssignorMember> members;
    Subscribed subscribed = Subscribed::equally;
    for (auto const& [id, subscription] : group.members) {
        members.push_back({id, within_topics(at, group.partitions.initialized, subscription.topics),
                           group.targets[id]});
        if (subscription.topics != group.members.begin()->second.topics)
            subscribed = Subscribed::differently;
    }
    assign_simple(members, subscribed, at.version);
    for (AssignorMember& member : members)
        group.targets[member.id] = std::move(member.assigned);
    group.target_metadata = {group.metadata.epoch,
                             at.version >= KafkaVersion{4, 3} ? at.env.wall : Instant{}};
}

// The subscribed partitions that are neither initialized nor part of a recent attempt.
std::vector<ShareStatePartition> partitions_to_initialize(CoordinatorContext const& at,
                                                          ShareGroup const& group)
{
    ShareGroup::StatePartitions const& known = group.partitions;
    Duration const interval = at.version >= KafkaVersion{4, 2}
                                  ? at.config.group_share_initialize_retry_interval
                                  : Duration{2 * at.config.offsets_commit_timeout.ns};
    bool const retries = at.switches[rule::share_initialization_retried] && known.replayed_at &&
                         at.env.wall - *known.replayed_at >= interval;
    std::vector<ShareStatePartition> result;
    for (std::string const& name : group.subscribed_topics()) {
        auto const topic = at.image.topic(name);
        if (!topic)
            continue;
        auto const has_topic = [&](PartitionIds const& ids) {
            auto const first = ids.lower_bound({topic->id(), 0});
            return first != ids.end() && first->topic == topic->id();
        };
        // As in Kafka, the retry of a topic's first initialization counts as an expansion too.
        bool const is_expansion = has_topic(known.initialized) || has_topic(known.initializing);
        for (TopicPartition id{topic->id(), 0}; id.partition < topic->partition_count();
             ++id.partition)
            if (!known.initialized.contains(id) && (retries || !known.initializing.contains(id))) {
                bool const from_zero =
                    is_expansion &&
                    fixed_or_hit(at.switches[rule::share_added_partitions_start_at_zero],
                                 "share-added-partitions-start-at-zero", {id});
                result.push_back(
                    {id, {group.metadata.epoch, no_epoch, from_zero ? Offset{0} : no_offset}});
            }
    }
    return result;
}

}  // namespace

Error ShareGroups::validate(ShareGroupHeartbeatRequest const& message) const
{
    if (!has_share_groups(at_.version, at_.config, at_.image))
        return Error::unsupported_version;
    bool const joins = message.member_epoch == join_group_epoch;
    bool const leaves = message.member_epoch == leave_group_epoch;
    if (message.group.empty() || message.member_id.empty() ||
        message.member_epoch < leave_group_epoch ||
        (joins && (!message.topics || message.topics->empty())))
        return Error::invalid_request;
    auto const [entry, error] = find(message.group);
    if (entry == nullptr)
        return error;
    ShareGroup const* const group = shard_of(*entry).find(message.group);
    if (group == nullptr)
        return joins && entry->shard.any(message.group) == nullptr ? Error::none
                                                                   : Error::group_id_not_found;
    if (!group->members.contains(message.member_id)) {
        if (!leaves && std::ssize(group->members) >= at_.config.group_share_max_size)
            return Error::group_max_size_reached;
        return joins ? Error::none : Error::unknown_member_id;
    }
    if (leaves || (joins && at_.version >= KafkaVersion{4, 2}))  // KAFKA-19233
        return Error::none;
    auto const current = group->assignments.find(message.member_id);
    bool const valid = current != group->assignments.end() &&
                       (message.member_epoch == current->second.epoch ||
                        message.member_epoch == current->second.previous_epoch);
    return valid ? Error::none : Error::fenced_member_epoch;
}

void ShareGroups::heartbeat(RequestId request, ShareGroupHeartbeatRequest const& message)
{
    GroupOperation operation{GroupOperation::Kind::heartbeat, message.group, request};
    if (Error const error = validate(message); error != Error::none)
        return fail(operation, error);
    Entry& entry = *find(message.group).first;
    ShareGroup group = shard_of(entry).copy_or_new(message.group);
    if (message.member_epoch == leave_group_epoch) {
        remove_member(group, message.member_id, Event::left);
        operation.heartbeat.member_id = message.member_id;
        operation.heartbeat.member_epoch = leave_group_epoch;
    } else {
        operation.heartbeat = update_member(group, message);
        renew_session(entry, message.group, message.member_id);
        operation.partitions = partitions_to_initialize(at_, group);
        mark_initializing(group, operation.partitions);
    }
    write(entry, std::move(group), deferred(std::move(operation)));
}

ShareGroupHeartbeatResponse ShareGroups::update_member(ShareGroup& group,
                                                       ShareGroupHeartbeatRequest const& message)
{
    std::string const& id = message.member_id;
    bool const is_new = !group.members.contains(id);
    bool bump =
        group.target_metadata.epoch >= group.metadata.epoch && has_unassigned_partition(at_, group);
    ShareGroup::Subscription& member = group.members[id];
    member.client_id = message.client_id;
    if (!message.rack.empty())
        member.rack = message.rack;
    if (message.topics) {
        std::set<std::string> topics(message.topics->begin(), message.topics->end());
        bump = bump || topics != member.topics;
        member.topics = std::move(topics);
    }
    if (std::uint64_t const hash = subscribed_topics_hash(at_, group);
        bump || hash != group.metadata.topics_hash)
        group.metadata = {group.metadata.epoch + 1, hash};
    if (is_new) {
        at_.out.note(words::ShareMembershipChanges{group.id(), member.client_id, "joins",
                                                   group.metadata.epoch});
        at_.out.observe(
            ShareGroupEvent{at_.self, Event::joined, group.id(), id, group.metadata.epoch});
    }
    ShareGroupConfig const config = membership_config(at_, group.id());
    update_targets(at_, group, config.share_assignment_interval);

    // The target applies at once, because no other member has to revoke a partition first.
    ShareGroup::CurrentAssignment& current = group.assignments[id];
    if (current.epoch != group.target_metadata.epoch)
        current.previous_epoch = std::exchange(current.epoch, group.target_metadata.epoch);
    PartitionIds const target = group.targets.contains(id)
                                    ? within_topics(at_, group.targets[id], member.topics)
                                    : PartitionIds{};
    bool const changed = std::exchange(current.partitions, target) != target;
    ShareGroupHeartbeatResponse response{
        Error::none, id, current.epoch, config.share_heartbeat_interval, {}};
    if (changed || message.topics)
        response.assignment.emplace(target.begin(), target.end());
    if (changed) {
        words::ShareMemberAssigned line{group.id(), member.client_id, current.epoch, {}};
        for (TopicPartition const partition : target)
            line.partitions.push_back(at_.image.name_of(partition));
        at_.out.note(line);
        at_.out.observe(ShareGroupEvent{at_.self, Event::assigned, group.id(), id,
                                        group.metadata.epoch, *response.assignment});
    }
    return response;
}

void ShareGroups::remove_member(ShareGroup& group, std::string const& member, Event reason)
{
    std::int32_t const epoch = group.metadata.epoch + 1;
    at_.out.note(words::ShareMembershipChanges{
        group.id(), group.members.at(member).client_id,
        reason == Event::left ? "leaves" : "is removed because its session expired", epoch});
    at_.out.observe(ShareGroupEvent{at_.self, reason, group.id(), member, epoch});
    group.members.erase(member);
    group.targets.erase(member);
    group.assignments.erase(member);
    group.metadata = {epoch, subscribed_topics_hash(at_, group)};
    if (group.members.empty() && at_.version >= KafkaVersion{4, 4})  // KAFKA-20442
        group.target_metadata = {epoch};
}

void ShareGroups::renew_session(Entry& entry, std::string const& id, std::string const& member)
{
    Instant const deadline = at_.env.now + membership_config(at_, id).share_session_timeout;
    Instant& known =
        shard_of(entry).sessions.try_emplace({id, member}, Instant::never()).first->second;
    if (deadline < std::exchange(known, deadline))
        plan(deadline, DueKind::share_member, id, member);
}

void ShareGroups::on_session_due(std::string const& id, std::string const& member)
{
    Entry* const entry = find(id).first;
    if (entry == nullptr)
        return;
    ShareGroupShard& shard = shard_of(*entry);
    auto const session = shard.sessions.find({id, member});
    if (session == shard.sessions.end())
        return;
    if (at_.env.now < session->second)
        return plan(session->second, DueKind::share_member, id, member);
    ShareGroup group = shard.copy_or_new(id);
    if (!group.members.contains(member)) {
        shard.sessions.erase(session);
        return;
    }
    remove_member(group, member, Event::expired);
    write(*entry, std::move(group));
    // If the append fails, the member returns and must be removed again.
    plan(at_.env.now + expiry_retry_backoff, DueKind::share_member, id, member);
}

void ShareGroups::on_loaded(Entry& entry)
{
    shard_of(entry).keep();
    for (auto& [id, group] : shard_of(entry).groups) {
        if (group.partitions.replayed_at)
            group.partitions.replayed_at = at_.env.wall;
        for (auto const& [member, subscription] : group.members)
            renew_session(entry, id, member);
    }
}

}  // namespace odradek::kafka::share
