#include "model/client/membership/group_leader.h"

#include <algorithm>
#include <set>

#include "model/base/assignors/assignor.h"
#include "model/base/words/consumer.h"

namespace odradek::kafka {

namespace {

// PartitionRackInfo: the racks of a partition's replicas. An offline broker has no rack.
std::set<std::string> racks_in(std::vector<ClusterView::ReplicaRack> const& replicas)
{
    std::set<std::string> racks;
    for (ClusterView::ReplicaRack const& one : replicas)
        racks.insert(one.rack);
    return racks;
}

// Since 4.4, an offline broker is assumed to be in its previous rack.
bool are_accounted_for(std::vector<ClusterView::ReplicaRack> const& these,
                       std::vector<ClusterView::ReplicaRack> const& those)
{
    return std::all_of(these.begin(), these.end(), [&](ClusterView::ReplicaRack const& one) {
        return one.rack.empty() ||
               std::any_of(those.begin(), those.end(), [&](ClusterView::ReplicaRack const& other) {
                   return other.rack == one.rack || (other.replica == one.replica && !other.there);
               });
    });
}

}  // namespace

bool GroupLeader::knows_topics(GroupTurn const& at, std::vector<std::string> const& own,
                               JoinGroupResponse const& response)
{
    topics_.clear();
    for (JoinedMember const& member : response.members)
        topics_.insert(topics_.end(), member.metadata.topics.begin(), member.metadata.topics.end());
    std::sort(topics_.begin(), topics_.end());
    topics_.erase(std::unique(topics_.begin(), topics_.end()), topics_.end());
    bool const all = std::includes(own.begin(), own.end(), topics_.begin(), topics_.end()) ||
                     std::all_of(topics_.begin(), topics_.end(), [&at](std::string const& name) {
                         ClusterView::Topic const* const topic = at.metadata.view().topic(name);
                         return topic != nullptr && !topic->partitions.empty();
                     });
    if (all)
        return true;
    at.metadata.add_topics(topics_);
    at.out.detail(words::ConsumerRemark::asks_for_topics_of_others);
    awaits_metadata_ = response;
    metadata_seen_ = at.metadata.updates();
    return false;
}

std::optional<JoinGroupResponse> GroupLeader::take_awaited(Metadata const& metadata)
{
    return metadata.updates() == metadata_seen_ ? std::nullopt
                                                : std::exchange(awaits_metadata_, std::nullopt);
}

GroupLeader::TopicsSeen GroupLeader::inspect_topic_partitions(GroupTurn const& at) const
{
    ClusterView const& view = at.metadata.view();
    TopicsSeen seen;
    for (std::string const& name : topics_) {
        auto& partitions = seen.emplace_back(name, TopicsSeen::value_type::second_type{}).second;
        ClusterView::Topic const* const topic = view.topic(name);
        if (topic == nullptr)
            continue;
        partitions.resize(topic->partitions.size());
        if (!at.config.client_rack.empty())
            for (std::size_t i = 0; i < partitions.size(); ++i)
                partitions[i] = view.rack_of_each(topic->partitions[i]);
    }
    return seen;
}

bool GroupLeader::partitions_have_changed(GroupTurn const& at)
{
    if (compared_ == at.metadata.updates())
        return false;
    compared_ = at.metadata.updates();
    TopicsSeen const seen = inspect_topic_partitions(at);
    auto const same_racks = [&at](auto const& a, auto const& b) {
        return at.plan.switches.dead_replicas_keep_racks
                   ? are_accounted_for(a, b) && are_accounted_for(b, a)
                   : racks_in(a) == racks_in(b);
    };
    return !std::equal(seen.begin(), seen.end(), assigned_from_.begin(), assigned_from_.end(),
                       [&](auto const& a, auto const& b) {
                           return a.first == b.first &&
                                  std::equal(a.second.begin(), a.second.end(), b.second.begin(),
                                             b.second.end(), same_racks);
                       });
}

std::vector<MemberAssignment> GroupLeader::assign(GroupTurn const& at,
                                                  JoinGroupResponse const& response)
{
    assigned_from_ = inspect_topic_partitions(at);
    compared_ = at.metadata.updates();
    std::vector<MemberAssignment> assignments;
    auto const assignor = assignor_of(response.protocol);
    if (response.skip_assignment || !assignor)
        return assignments;
    AssignorInput input;
    input.former_claims_count = at.plan.switches.former_claims_count;
    // KIP-881: the assignment is rack-aware if any member has a rack.
    bool const near =
        std::any_of(response.members.begin(), response.members.end(),
                    [](JoinedMember const& member) { return !member.metadata.rack.empty(); });
    for (std::string const& name : topics_) {
        ClusterView::Topic const* const topic = at.metadata.view().topic(name);
        if (topic == nullptr || topic->partitions.empty())
            continue;
        AssignableTopic& assignable = input.topics.emplace_back();
        assignable.name = name;
        assignable.id = topic->id;
        assignable.partitions = static_cast<std::int32_t>(topic->partitions.size());
        if (near)
            for (ClusterView::Partition const& partition : topic->partitions)
                assignable.racks.push_back(at.metadata.view().racks_of(partition));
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
        std::vector<TopicPartition>& mine = assignments.back().partitions;
        std::sort(mine.begin(), mine.end());
        at.out.detail(words::LeaderAssigns{input.members[m].member, {mine, at.metadata.view()}});
    }
    return assignments;
}

}  // namespace odradek::kafka
