#include "model/kafka/kraft/quorum_state.h"

namespace odradek::kafka {

BrokerId QuorumState::leader() const
{
    if (auto const* follower = as<Follower>())
        return follower->leader;
    if (auto const* unattached = as<Unattached>())
        return unattached->leader;
    if (auto const* prospective = as<Prospective>())
        return prospective->leader;
    return is<Candidate>() ? no_broker : self_.id;
}

std::optional<NodeId> QuorumState::leader_node() const
{
    if (auto const* follower = as<Follower>())
        return follower->leader_node;
    if (auto const* prospective = as<Prospective>())
        return prospective->leader_node;
    if (is<LeaderState>() || is<Resigned>())
        return node_;
    return std::nullopt;
}

std::optional<ReplicaKey> QuorumState::voted() const
{
    if (auto const* unattached = as<Unattached>())
        return unattached->voted;
    if (auto const* prospective = as<Prospective>())
        return prospective->voted;
    if (auto const* follower = as<Follower>())
        return follower->voted;
    return is<Candidate>() ? std::optional(self_) : std::nullopt;
}

bool QuorumState::may_vote(VoteRequest const& request, EpochAndOffset log_end,
                           bool by_followers) const
{
    bool const up_to_date = request.last >= log_end;
    if (is<LeaderState>())
        return false;
    if (auto const* follower = as<Follower>())
        return request.pre_vote && up_to_date && (!follower->has_fetched || by_followers);
    if (is<Candidate>() || is<Resigned>())
        return request.pre_vote && up_to_date;
    // Unattached or Prospective.
    if (request.pre_vote)
        return up_to_date;
    if (std::optional<ReplicaKey> const vote = voted())
        return vote->id == request.candidate.id && (vote->directory == migrating_directory ||
                                                    vote->directory == request.candidate.directory);
    return leader() == no_broker && up_to_date;
}

}  // namespace odradek::kafka
