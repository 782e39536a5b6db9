#include "model/kafka/kraft/epoch_words.h"

#include <variant>

namespace odradek::kafka {

words::QuorumRole role_of(EpochState const& state, Epoch epoch)
{
    using Kind = words::QuorumRole::Kind;
    static constexpr Kind kinds[] = {Kind::unattached, Kind::prospective, Kind::candidate,
                                     Kind::follower,   Kind::leader,      Kind::resigned};
    auto const* const follower = std::get_if<Follower>(&state);
    return {kinds[state.index()], epoch, follower != nullptr ? follower->leader : no_broker};
}

words::VoteAnswered::Why why_no_vote(EpochAndOffset candidate, EpochAndOffset own,
                                     EpochState const& state)
{
    using Why = words::VoteAnswered::Why;
    static constexpr Why whys[] = {Why::has_voted, Why::has_voted, Why::stands,
                                   Why::follows,   Why::leads,     Why::has_led};
    return candidate < own ? Why::log_is_behind : whys[state.index()];
}

}  // namespace odradek::kafka
