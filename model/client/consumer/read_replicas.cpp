#include "model/client/consumer/read_replicas.h"

#include <algorithm>

namespace odradek::kafka {

using words::ReadReplica;

// Even a read from a follower requires a known leader.
NodeId const* ReadReplicas::select(ReaderTurn const& context, AssignedPartition const& partition)
{
    ClusterView const& view = context.metadata.view();
    NodeId const* const leader = view.node_of(partition.position.leader.leader);
    if (leader == nullptr || partition.preferred == no_broker)
        return leader;
    BrokerId const preferred = partition.preferred;
    NodeId const* const node = view.node_of(preferred);
    bool const expired = context.env.now > partition.preferred_until;
    if (!expired && node != nullptr)
        return node;
    context.out.note(ReadReplica{expired ? ReadReplica::Kind::old : ReadReplica::Kind::gone,
                                 context.named(partition.id), preferred});
    context.positions.change(partition).preferred = no_broker;
    if (!expired)
        context.metadata.request_update();
    return leader;
}

void ReadReplicas::update(ReaderTurn const& context, Place first, Places buffered)
{
    if (positions_changes_ != context.positions.changes() ||
        view_changes_ != context.metadata.view().changes() || context.env.now >= valid_until_ ||
        !context.env.reckons)
        rebuild(context, first, buffered);
    if (std::any_of(leaderless_.begin(), leaderless_.end(), [&](Place const place) {
            return !std::binary_search(buffered.begin(), buffered.end(), place);
        }))
        context.metadata.request_update();
}

bool ReadReplicas::is_unchanged(ReaderTurn const& context, NodeId node) const
{
    auto const replica = std::ranges::find(replicas_, node, &Replica::node);
    return positions_changes_ == context.positions.changes() &&
           view_changes_ == context.metadata.view().changes() && valid_until_ == Instant::never() &&
           leaderless_.empty() && replica != replicas_.end() && replica->session_is_complete &&
           replica->moved.empty();
}

void ReadReplicas::rebuild(ReaderTurn const& context, Place first, Places buffered)
{
    std::vector<AssignedPartition> const& partitions = context.positions.all();
    for (Replica& replica : replicas_) {
        replica.places.clear();
        replica.session_is_complete = false;
        replica.moved.clear();
    }
    replica_of_.assign(partitions.size(), none);
    leaderless_.clear();
    valid_until_ = Instant::never();
    Place place = first;
    for (std::size_t visited = 0; visited < partitions.size();
         ++visited, place = place + 1 == partitions.size() ? 0 : place + 1) {
        AssignedPartition const& partition = partitions[place];
        if (!partition.fetchable())
            continue;
        if (context.env.now < partition.retry_at) {
            valid_until_ = std::min(valid_until_, partition.retry_at);
        } else if (partition.preferred != no_broker &&
                   std::binary_search(buffered.begin(), buffered.end(), place)) {
            valid_until_ = context.env.now;  // Recheck the preferred replica at the next fetch.
        } else if (NodeId const* const node = select(context, partition)) {
            add(*node, place);
            if (partition.preferred != no_broker)
                valid_until_ = std::min(valid_until_, partition.preferred_until);
        } else {
            leaderless_.push_back(place);
        }
    }
    for (Replica& replica : replicas_)
        std::rotate(replica.places.begin(),
                    std::is_sorted_until(replica.places.begin(), replica.places.end()),
                    replica.places.end());
    positions_changes_ = context.positions.changes();
    view_changes_ = context.metadata.view().changes();
}

void ReadReplicas::add(NodeId node, Place place)
{
    auto replica = std::find_if(replicas_.begin(), replicas_.end(),
                                [&](Replica const& candidate) { return candidate.node == node; });
    if (replica == replicas_.end())
        replica = replicas_.insert(replica, Replica{.node = node});
    replica->places.push_back(place);
    replica_of_[place] = static_cast<std::uint32_t>(replica - replicas_.begin());
}

void ReadReplicas::advanced(Positions const& positions, Place place)
{
    if (positions_changes_ != positions.changes() || replica_of_[place] == none)
        return;
    Replica& replica = replicas_[replica_of_[place]];
    auto const position = std::lower_bound(replica.moved.begin(), replica.moved.end(), place);
    if (replica.session_is_complete && (position == replica.moved.end() || *position != place))
        replica.moved.insert(position, place);
}

}  // namespace odradek::kafka
