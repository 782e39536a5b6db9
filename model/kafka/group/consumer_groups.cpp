#include "model/base/switches/rules/consumer_groups.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/kafka/group/consumer_groups.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/assignors/server_assignor.h"
#include "model/base/process/draw_uuid.h"
#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site consumer_member_id_site("group.consumer-member-id");

std::string make_consumer_id(Env const& env)
{
    DirectoryId id = draw_uuid_bits(env, consumer_member_id_site);
    id.least ^= static_cast<std::uint32_t>(env.wall.ms());  // See make_member_id().
    return to_string(id);
}

// Fields that a heartbeat leaves out are as they were.
MemberSubscription updated(MemberSubscription wants, ConsumerGroupHeartbeatRequest const& message)
{
    if (!message.instance_id.empty())
        wants.instance = message.instance_id;
    wants.client_id = message.client_id;
    wants.host = fmt::format("/{}", message.client_id);
    wants.classic.reset();
    if (!message.wish)
        return wants;
    MembershipWish const& wish = *message.wish;
    if (!wish.rack.empty())
        wants.rack = wish.rack;
    wants.topics = wish.topics.value_or(wants.topics);
    wants.topic_regex = wish.topic_regex.value_or(wants.topic_regex);
    wants.rebalance_timeout = wish.rebalance_timeout.value_or(wants.rebalance_timeout);
    wants.assignor = wish.assignor.value_or(wants.assignor);
    return wants;
}

// Does it say all that there is to say?
bool is_whole(ConsumerGroupHeartbeatRequest const& message)
{
    return message.wish && message.wish->rebalance_timeout && message.owned &&
           (message.wish->topics || message.wish->topic_regex);
}

}  // namespace

// -- Heartbeats ---------------------------------------------------------------------------------
void ConsumerGroups::heartbeat(RequestId request, ConsumerGroupHeartbeatRequest const& message)
{
    auto const [entry, error] = find(message.group);
    bool const enabled = has_consumer_protocol(at_.version, at_.config, at_.image);
    Error const refused = !enabled                        ? Error::unsupported_version
                          : check(message) != Error::none ? check(message)
                                                          : error;
    ConsumerGroupHeartbeatResponse response;
    response.error = refused;
    if (refused != Error::none)
        at_.out.reply(request, std::move(response));
    else if (message.member_epoch < join_group_epoch)
        leave(request, *entry, message);
    else
        beat(request, *entry, message);
}

// throwIfConsumerGroupHeartbeatRequestIsInvalid
Error ConsumerGroups::check(ConsumerGroupHeartbeatRequest const& message) const
{
    bool const joins = message.member_epoch == join_group_epoch;
    if (message.group.empty() || (message.member_id.empty() && !joins) ||
        (joins && (!is_whole(message) || !message.owned->empty())) ||
        message.member_epoch < leave_group_static_epoch ||
        (message.member_epoch == leave_group_static_epoch && message.instance_id.empty()))
        return Error::invalid_request;
    auto const& known = at_.config.group_consumer_assignors;
    if (message.wish && message.wish->assignor &&
        std::find(known.begin(), known.end(), *message.wish->assignor) == known.end())
        return Error::unsupported_assignor;
    return Error::none;
}

// throwIfConsumerGroupIsFull
bool ConsumerGroups::is_full_for(ConsumerGroup const& group, std::string const& member,
                                 std::string const& instance) const
{
    return group.member(member) == nullptr &&
           group.members().size() >= static_cast<std::size_t>(at_.config.group_consumer_max_size) &&
           (group.static_member(instance) == nullptr ||
            !fixed_or_hit(at_.switches[rule::full_group_takes_replacement],
                          "full-group-takes-replacement", {.group = std::string{group.id()}}));
}

Error ConsumerGroups::create(Entry& entry, ConsumerGroupHeartbeatRequest const& message,
                             ConsumerGroup& group, std::vector<CoordinatorRecord>& records) const
{
    if (ClassicGroup const* const classic = entry.shard.find(message.group)) {
        records.push_back(group_tombstone(message.group));
        if (!classic->members().empty()) {
            if (Error const error = may_upgrade(*classic, message.client_id); error != Error::none)
                return error;
            group = upgraded(*classic);
            write_group(group, records);
            return Error::none;
        }
    }
    if (at_.version >= KafkaVersion{4, 3}) {  // Epochs start at 1.
        group.set_epoch(1);
        group.set_assignment_epoch(1);
    }
    return Error::none;
}

void ConsumerGroups::beat(RequestId request, Entry& entry,
                          ConsumerGroupHeartbeatRequest const& message)
{
    auto const refuse = [&](Error error) {
        ConsumerGroupHeartbeatResponse response;
        response.error = error;
        at_.out.reply(request, std::move(response));
    };
    bool const joins = message.member_epoch == join_group_epoch;
    ConsumerGroup made(message.group);
    std::vector<CoordinatorRecord> first;
    ConsumerGroup const* group = entry.shard.find_consumer(message.group);
    if (group == nullptr && (!joins || entry.shard.find_share(message.group) != nullptr))
        return refuse(Error::group_id_not_found);
    if (Error const error = create(entry, message, made, first); error != Error::none)
        return refuse(error);
    group = group == nullptr ? &made : group;
    std::string const id =
        message.member_id.empty() ? make_consumer_id(at_.env) : message.member_id;
    if (is_full_for(*group, id, message.instance_id))
        return refuse(Error::group_max_size_reached);
    ConsumerGroupChange change(at_, *group);
    change.records = std::move(first);
    Error error =
        change.identify({id, message.client_id, message.instance_id, message.member_epoch,
                         message.owns_unknown.value ? std::nullopt : message.owned, joins, false});
    if (error == Error::none)
        error = change.subscribe(updated(change.now.wants, message));
    if (error != Error::none)
        return refuse(error);
    change.assign();
    change.reconcile(message.owned);
    // Unlike Kafka, a replayed group starts at 0, so the log must have initial epochs that remain.
    if (group == &made && made.members().empty() && made.epoch() != 0) {
        if (change.epoch == made.epoch())
            change.records.push_back(group_epoch_record(message.group, made.epoch()));
        if (change.now.has.epoch == made.epoch())
            change.records.push_back(assignment_epoch_record(message.group, made.epoch()));
    }

    ConsumerGroupHeartbeatResponse response;
    response.member_id = id;
    response.member_epoch = change.now.has.epoch;
    GroupConfig const config = group_config(at_, message.group);
    response.heartbeat_interval = config.consumer_heartbeat_interval;
    // Who says everything is told everything.
    if (joins || is_whole(message) || change.before.has.assigned != change.now.has.assigned)
        response.assignment = change.now.has.assigned;
    bool const moved = change.before.has != change.now.has;
    if (ClassicGroup* const classic = entry.shard.find(message.group))
        ClassicGroups(coordinator_, at_).fail_waiting(*classic, Error::rebalance_in_progress);
    write(entry, message.group, std::move(change.records), std::move(change.facts),
          answer_of(message.group, request, std::move(response)),
          joins ? message.client_id + " joins" : "it is to be assigned anew");
    ConsumerGroup* const written = entry.shard.find_consumer(message.group);
    if (written == nullptr)
        return;  // The log refused the records, for example because they are too large.
    ConsumerGroup& now = *written;
    now.seen_topics = at_.image.next_topic_id();
    for (auto const& [member, is] : made.members())
        expect(now, member, is.wants.classic->session_timeout);
    expect(now, id, config.consumer_session_timeout);
    if (moved && now.member(id) != nullptr)
        expect_revocation(now, *now.member(id));
    if (change.wants_regexes_resolved && now.resolve_at == Instant::never()) {
        now.hidden_topics = message.wish ? message.wish->hidden_topics : std::vector<TopicId>{};
        look_at(now, now.resolve_at = at_.env.now);
    }
}

// consumerGroupLeave
void ConsumerGroups::leave(RequestId request, Entry& entry,
                           ConsumerGroupHeartbeatRequest const& message)
{
    ConsumerGroup const* const group = entry.shard.find_consumer(message.group);
    ConsumerGroupMember const* member = nullptr;
    ConsumerGroupHeartbeatResponse response;
    response.member_id = message.member_id;
    response.member_epoch = message.member_epoch;
    if (group != nullptr)
        member = message.instance_id.empty() ? group->member(message.member_id)
                                             : group->static_member(message.instance_id);
    response.error = group == nullptr                  ? Error::group_id_not_found
                     : member == nullptr               ? Error::unknown_member_id
                     : member->id != message.member_id ? Error::fenced_instance_id
                                                       : Error::none;
    if (response.error != Error::none) {
        at_.out.reply(request, std::move(response));
        return;
    }
    if (message.member_epoch == leave_group_epoch)
        return remove(entry, *group, {member->id}, RemovalReason::left, "it leaves",
                      answer_of(message.group, request, std::move(response)));
    // It will be back: what it has stays its own.
    at_.out.note(words::MemberSteps{.group = group->id(),
                                    .member = member->wants.client_id,
                                    .step = words::MemberStep::away,
                                    .instance = message.instance_id});
    MemberProgress away = member->has;
    away.epoch = leave_group_static_epoch;
    away.revoking.clear();
    for (auto& [partition, epoch] : away.given_in)  // KIP-1251
        epoch = 0;
    write(entry, message.group, {progress_record(message.group, member->id, std::move(away))}, {},
          answer_of(message.group, request, std::move(response)), "a static member is away");
}

void ConsumerGroups::describe(RequestId request, ConsumerGroupDescribeRequest const& message)
{
    auto const [entry, error] = find(message.group);
    ConsumerGroupDescribeResponse response;
    response.group = message.group;
    response.error = error;
    if (entry != nullptr) {
        if (ConsumerGroup const* const group = entry->shard.find_consumer(message.group))
            response = group->describe(at_.config.group_consumer_assignors.front());
        else
            response.error = Error::group_id_not_found;
    }
    // Since 4.3, the assignment includes the partitions that are pending revocation.
    if (entry != nullptr && at_.version >= KafkaVersion{4, 3})
        for (DescribedConsumer& one : response.members) {
            Partitions const& revoking =
                entry->shard.find_consumer(message.group)->member(one.member_id)->has.revoking;
            one.assignment.insert(one.assignment.end(), revoking.begin(), revoking.end());
            std::sort(one.assignment.begin(), one.assignment.end());
        }
    at_.out.reply(request, std::move(response));
}

// -- What is decided becomes true, and is told --------------------------------------------------
void ConsumerGroups::write(Entry& entry, std::string const& id,
                           std::vector<CoordinatorRecord> records, std::vector<Observation> facts,
                           std::optional<Answer> told, std::string const& why)
{
    if (records.empty()) {
        if (told)
            answer(entry, std::move(*told));
        return;
    }
    ConsumerGroup const* group = entry.shard.find_consumer(id);
    GroupState const before = group == nullptr ? GroupState::empty : group->state();
    std::int32_t const epoch = group == nullptr ? 0 : group->epoch();
    if (told)
        append(entry, std::move(records), std::move(*told));
    else
        append(entry, std::move(records));
    std::optional<words::GroupStateIs::Shared> shared;
    for (Observation& fact : facts) {
        if (auto const* const assigned = get_if<TargetAssigned>(&fact))
            shared = {assigned->partitions, assigned->moved};
        at_.out.observe(std::move(fact));
    }
    tell_state(entry, id, before, epoch, why, shared);
}

void ConsumerGroups::tell_state(Entry& entry, std::string const& id, GroupState before,
                                std::int32_t epoch_before, std::string const& why,
                                std::optional<words::GroupStateIs::Shared> shared)
{
    ConsumerGroup const* const group = entry.shard.find_consumer(id);
    if (group == nullptr)
        return;
    auto const tell = [&](GroupState from, GroupState to) {
        at_.out.note(words::GroupStateIs{.group = id,
                                         .from = from,
                                         .to = to,
                                         .counts_epochs = true,
                                         .generation = group->epoch(),
                                         .members = group->members().size(),
                                         .reason = why,
                                         .shared = shared});
        at_.out.observe(GroupStateChanged{at_.self, id, group->epoch(), from, to,
                                          group->members().size(), why});
    };
    // With a new epoch a rebalance begins, even if the assignment is made at once.
    GroupState const now = group->state();
    GroupState from = before;
    if (group->epoch() != epoch_before && now != GroupState::empty) {
        tell(from, GroupState::assigning);
        from = GroupState::assigning;
    }
    if (now != from)
        tell(from, now);
}

}  // namespace odradek::kafka
