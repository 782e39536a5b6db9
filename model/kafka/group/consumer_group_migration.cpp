// Groups go from the classic protocol to KIP-848 and back while they run: in one batch the old
// group is forgotten and the new one written. Source: GroupMetadataManager (validateOnlineUpgrade,
// convertToConsumerGroup, validateOnlineDowngradeWithFencedMembers, convertToClassicGroup),
// ConsumerGroup.fromClassicGroup, ClassicGroup.fromConsumerGroup; KAFKA-18687, KAFKA-19546.
#include <algorithm>
#include <utility>

#include "model/base/observations/groups.h"
#include "model/base/words/group.h"
#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/consumer_groups.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

std::optional<UpgradeObstacle> upgrade_obstacle(ClassicGroup const& group,
                                                BrokerConfig const& config)
{
    if (!config.group_consumer_upgrade)
        return {{"group.consumer.migration.policy does not allow upgrading a classic group",
                 "online upgrade is disabled"}};
    if (group.protocol_type() != consumer_protocol_type)
        return {{"the classic group cannot be upgraded, because its protocol type is not consumer",
                 "the group does not use the consumer embedded protocol"}};
    if (group.members().size() > static_cast<std::size_t>(config.group_consumer_max_size))
        return {{"the classic group cannot be upgraded, because it has too many members",
                 "the group size exceeds the consumer group maximum size"}};
    for (auto const& [id, member] : group.members()) {
        auto const& assignment = member.original_assignment.value;
        if (assignment && assignment->has_user_data)
            return {{"the classic group cannot be upgraded, because an assignment has user data",
                     "an unsupported custom assignor is in use. Please refer to the documentation "
                     "or switch to a default assignor before re-attempting the upgrade"}};
        ConsumerSubscription const* const subscription = member.metadata(group.protocol());
        if ((is_malformed(member.original_assignment) && !assignment->data.empty()) ||
            (subscription != nullptr && is_malformed(subscription->original)))
            return {{"the classic group cannot be upgraded, because a subscription or assignment "
                     "is malformed",
                     "the embedded consumer protocol is malformed"}};
    }
    return std::nullopt;
}

Error ConsumerGroups::may_upgrade(ClassicGroup const& group, std::string const& client) const
{
    auto const obstacle = upgrade_obstacle(group, at_.config);
    if (!obstacle)
        return Error::none;
    at_.out.note(words::JoinRefused{.group = group.id(),
                                    .member = client,
                                    .error = Error::group_id_not_found,
                                    .reason = obstacle->story});
    return Error::group_id_not_found;
}

ConsumerGroup ConsumerGroups::upgraded(ClassicGroup const& group) const
{
    at_.out.note(words::ProtocolChanges{group.id(), true, group.members().size()});
    ConsumerGroup now(group.id());
    now.set_epoch(group.generation());
    now.set_assignment_epoch(group.generation());
    std::map<std::string, SubscribedTopic> topics;
    std::set<TopicPartition> targeted;
    for (auto const& [id, member] : group.members()) {
        ConsumerSubscription const* const says = member.metadata(group.protocol());
        MemberSubscription wants;
        wants.instance = member.instance;
        wants.client_id = member.client_id;
        wants.host = member.host;
        if (says != nullptr) {
            wants.rack = says->rack;
            wants.topics = says->topics;
        }
        wants.rebalance_timeout = member.rebalance_timeout;
        wants.classic = {member.session_timeout, member.protocols};
        for (std::string const& name : wants.topics)
            if (auto const topic = subscribed_topic(at_, name))
                topics[name] = *topic;
        Partitions assigned = member.assignment;
        std::sort(assigned.begin(), assigned.end());
        now.set_subscription(id, std::move(wants));
        // A custom assignor may have assigned a partition twice, but the server-side assignors
        // need disjoint targets. Unlike Kafka, the later member then has to revoke it.
        Partitions target;
        for (TopicPartition const partition : assigned)
            if (targeted.insert(partition).second)
                target.push_back(partition);
        now.set_target(id, std::move(target));
        now.set_progress(
            id,
            {group.generation(), group.generation(), MemberState::stable, std::move(assigned), {}});
    }
    now.set_topics(std::move(topics));
    return now;
}

// Are all that stay members of the classic protocol, and may they go back to it?
bool ConsumerGroups::downgrades(ConsumerGroup const& group, std::set<std::string> const& without,
                                std::size_t joining) const
{
    std::size_t classic = group.classic_members();
    for (std::string const& id : without)
        if (ConsumerGroupMember const* const gone = group.member(id))
            classic -= gone->wants.classic ? 1 : 0;
    std::size_t const left = group.members().size() - without.size();
    // Somebody of KIP-848 must be among those who go.
    bool const last = classic == left && group.classic_members() != group.members().size();
    return last && left + joining > 0 && at_.config.group_consumer_downgrade &&
           left + joining <= static_cast<std::size_t>(at_.config.group_max_size);
}

void ConsumerGroups::downgrade(Entry& entry, ConsumerGroup const& group,
                               std::set<std::string> const& without,
                               ConsumerGroupMember const* joining, bool rebalance,
                               std::vector<CoordinatorRecord> records,
                               std::vector<Observation> facts, std::optional<Answer> answer)
{
    std::string const id = group.id();
    at_.out.note(words::ProtocolChanges{
        id, false, group.members().size() - without.size() + (joining == nullptr ? 0 : 1)});
    ClassicGroup::Loaded now;
    now.protocol_type = consumer_protocol_type;
    now.generation = group.epoch();
    now.state_since = at_.env.wall;
    Assignments assignments;
    auto const add = [&](ConsumerGroupMember const& member, std::string const& known_as) {
        ClassicMember& one = now.members.emplace_back();
        one.id = member.id;
        one.instance = member.wants.instance;
        one.client_id = member.wants.client_id;
        one.host = member.wants.host;
        one.rebalance_timeout = member.wants.rebalance_timeout;
        one.session_timeout = member.wants.classic->session_timeout;
        one.protocols = member.wants.classic->protocols;
        one.assignment = group.target(known_as);
        one.original_assignment = encode_assignment_for(at_, one.protocols, one.assignment);
        assignments.push_back({one.id, one.assignment, one.original_assignment});
    };
    for (auto const& [member, is] : group.members())
        if (without.count(member) == 0)
            add(is, member);
    if (joining != nullptr) {
        add(*joining, *without.begin());
        forget_member(id, joining->id, records);
    }
    group.forget(records);
    now.leader = now.members.front().id;
    now.protocol = ClassicGroup::from_log(id, now).select_protocol();
    ClassicGroup classic = ClassicGroup::from_log(id, now);
    records.push_back(group_record(classic, assignments, names_of(at_, assignments)));
    GroupState const before = group.state();
    if (answer)
        append(entry, std::move(records), std::move(*answer));
    else
        append(entry, std::move(records));
    if (entry.shard.find_consumer(id) != nullptr)
        return;  // The log refused the records: the subscriptions can exceed its batch size.
    for (Observation& fact : facts)
        at_.out.observe(std::move(fact));
    // Not only what the chosen assignor needs, which is all that the log keeps.
    ClassicGroup& mine = entry.shard.groups.insert_or_assign(id, std::move(classic)).first->second;
    ClassicGroups groups(coordinator_, at_);
    for (auto const& [member, is] : mine.members())
        groups.expect(mine, *mine.member(member), is.session_timeout);
    if (before != mine.state())
        groups.change_state(mine, before, "the last member of KIP-848 has gone");
    // Kafka's, too: that they are to come together is in no record. A coordinator that takes over
    // before they have finds a group that is assigned, and whoever comes back as it is written
    // there changes nothing.
    if (rebalance)
        groups.prepare_rebalance(entry, mine, "the last member of KIP-848 has gone");
}

}  // namespace odradek::kafka
