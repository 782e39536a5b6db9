#include "model/client/membership/group_leader.h"

#include <algorithm>
#include <set>

#include "model/base/assignors/assignor.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/words/consumer.h"

namespace odradek::kafka {

namespace {

// PartitionRackInfo: the racks of a partition's replicas. An offline broker has no rack.
std::set<std::string> racks_in(std::vector<ClusterView::ReplicaRack> const& replicas)
{
    std::set<std::string> racks;
    for (ClusterView::ReplicaRack const& replica : replicas)
        racks.insert(replica.rack);
    return racks;
}

// Whether each rack of `replicas` also occurs in `others`. Since 4.4, an offline broker is assumed
// to be in its previous rack.
bool are_accounted_for(std::vector<ClusterView::ReplicaRack> const& replicas,
                       std::vector<ClusterView::ReplicaRack> const& others)
{
    return std::all_of(
        replicas.begin(), replicas.end(), [&](ClusterView::ReplicaRack const& replica) {
            return replica.rack.empty() ||
                   std::any_of(others.begin(), others.end(),
                               [&](ClusterView::ReplicaRack const& other) {
                                   return other.rack == replica.rack ||
                                          (other.replica == replica.replica && !other.there);
                               });
        });
}

}  // namespace

bool GroupLeader::ensure_topic_metadata(GroupTurn const& context,
                                        std::vector<std::string> const& subscription,
                                        JoinGroupResponse const& response)
{
    topics_.clear();
    for (JoinedMember const& member : response.members)
        topics_.insert(topics_.end(), member.metadata.topics.begin(), member.metadata.topics.end());
    std::sort(topics_.begin(), topics_.end());
    topics_.erase(std::unique(topics_.begin(), topics_.end()), topics_.end());
    // ConsumerNetworkClient.ensureFreshMetadata also waits for a topic that was just subscribed.
    bool const has_all_topics =
        (!context.metadata.update_wanted() && std::ranges::includes(subscription, topics_)) ||
        std::all_of(topics_.begin(), topics_.end(), [&context](std::string const& name) {
            ClusterView::Topic const* const topic = context.metadata.view().topic(name);
            return topic != nullptr && !topic->partitions.empty();
        });
    if (has_all_topics)
        return true;
    context.metadata.add_topics(topics_);
    context.out.detail(words::ConsumerRemark::requests_group_metadata);
    deferred_join_ = response;
    deferred_at_update_ = context.metadata.updates();
    return false;
}

std::optional<JoinGroupResponse> GroupLeader::take_deferred_join(Metadata const& metadata)
{
    return metadata.updates() == deferred_at_update_ ? std::nullopt
                                                     : std::exchange(deferred_join_, std::nullopt);
}

GroupLeader::TopicSnapshot GroupLeader::inspect_topic_partitions(GroupTurn const& context) const
{
    ClusterView const& view = context.metadata.view();
    TopicSnapshot snapshot;
    for (std::string const& name : topics_) {
        auto& partitions =
            snapshot.emplace_back(name, TopicSnapshot::value_type::second_type{}).second;
        ClusterView::Topic const* const topic = view.topic(name);
        if (topic == nullptr)
            continue;
        partitions.resize(topic->partitions.size());
        if (!context.config.client_rack.empty())
            for (std::size_t i = 0; i < partitions.size(); ++i)
                partitions[i] = view.rack_of_each(topic->partitions[i]);
    }
    return snapshot;
}

bool GroupLeader::partitions_have_changed(GroupTurn const& context)
{
    if (compared_at_update_ == context.metadata.updates())
        return false;
    compared_at_update_ = context.metadata.updates();
    TopicSnapshot const snapshot = inspect_topic_partitions(context);
    auto const same_racks = [&context](auto const& a, auto const& b) {
        return context.plan.switches[rule::dead_replicas_keep_racks]
                   ? are_accounted_for(a, b) && are_accounted_for(b, a)
                   : racks_in(a) == racks_in(b);
    };
    return !std::equal(snapshot.begin(), snapshot.end(), assignment_snapshot_.begin(),
                       assignment_snapshot_.end(), [&](auto const& a, auto const& b) {
                           return a.first == b.first &&
                                  std::equal(a.second.begin(), a.second.end(), b.second.begin(),
                                             b.second.end(), same_racks);
                       });
}

std::vector<MemberAssignment> GroupLeader::assign(GroupTurn const& context,
                                                  JoinGroupResponse const& response)
{
    assignment_snapshot_ = inspect_topic_partitions(context);
    compared_at_update_ = context.metadata.updates();
    std::vector<MemberAssignment> assignments;
    auto const assignor = assignor_of(response.protocol);
    if (response.skip_assignment || !assignor)
        return assignments;
    AssignorInput input;
    input.former_claims_count = context.plan.switches[rule::former_claims_count];
    // KIP-881: the assignment is rack-aware if any member has a rack.
    bool const is_rack_aware =
        std::any_of(response.members.begin(), response.members.end(),
                    [](JoinedMember const& member) { return !member.metadata.rack.empty(); });
    for (std::string const& name : topics_) {
        ClusterView::Topic const* const topic = context.metadata.view().topic(name);
        if (topic == nullptr || topic->partitions.empty())
            continue;
        AssignableTopic& assignable = input.topics.emplace_back();
        assignable.name = name;
        assignable.id = topic->id;
        assignable.partitions = static_cast<std::int32_t>(topic->partitions.size());
        if (is_rack_aware)
            for (ClusterView::Partition const& partition : topic->partitions)
                assignable.racks.push_back(context.metadata.view().racks_of(partition));
    }
    for (JoinedMember const& member : response.members) {
        Subscriber subscriber;
        subscriber.member = member.member_id;
        if (!member.instance_id.empty())
            subscriber.instance = member.instance_id;
        subscriber.topics = member.metadata.topics;
        subscriber.owned = member.metadata.owned;
        subscriber.generation = member.metadata.generation;
        subscriber.rack = member.metadata.rack;
        input.members.push_back(std::move(subscriber));
    }
    Assignment const assigned = kafka::assign(*assignor, input);
    for (std::size_t m = 0; m < input.members.size(); ++m) {
        assignments.push_back({input.members[m].member, assigned[m]});
        std::vector<TopicPartition>& partitions = assignments.back().partitions;
        std::sort(partitions.begin(), partitions.end());
        context.out.detail(
            words::LeaderAssigns{input.members[m].member, {partitions, context.metadata.view()}});
    }
    return assignments;
}

}  // namespace odradek::kafka
