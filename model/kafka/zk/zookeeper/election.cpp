#include "model/kafka/zk/zookeeper/election.h"

#include <algorithm>
#include <tuple>

namespace odradek::zookeeper {

using namespace sim::literals;

namespace {

constexpr sim::Duration finalize_wait = 200_ms;
constexpr sim::Duration max_notification_interval = 60_s;

// totalOrderPredicate
bool is_better(Vote const& a, Vote const& b)
{
    return std::tie(a.epoch, a.last, a.leader) > std::tie(b.epoch, b.last, b.leader);
}

}  // namespace

Election::Election(ServerId self, std::size_t servers) : self_(self), servers_(servers) {}

std::optional<ServerId> Election::leader() const
{
    return state_ == ServerState::looking ? std::nullopt : std::optional(vote_.leader);
}

void Election::notify(ServerId to) { outgoing_.push_back({to, {self_, state_, round_, vote_}}); }

void Election::notify_all(sim::Instant now)
{
    for (ServerId to = 1; to <= static_cast<ServerId>(servers_); ++to)
        if (to != self_)
            notify(to);
    is_finalizing_ = false;
    deadline_ = now + resend_interval_;
}

void Election::start_round(sim::Instant now, Vote own)
{
    state_ = ServerState::looking;
    ++round_;
    own_ = vote_ = own;
    votes_.clear();
    votes_[self_] = vote_;
    settled_.clear();
    resend_interval_ = finalize_wait;
    notify_all(now);
}

bool Election::has_majority(Vote const& vote) const
{
    auto const agreeing = std::count_if(votes_.begin(), votes_.end(),
                                        [&](auto const& entry) { return entry.second == vote; });
    return static_cast<std::size_t>(agreeing) > servers_ / 2;
}

void Election::finish(ServerId leader)
{
    vote_.leader = leader;
    state_ = leader == self_ ? ServerState::leading : ServerState::following;
    deadline_ = sim::Instant::never();
}

void Election::on_notification(sim::Instant now, ElectionNotification const& received)
{
    if (state_ != ServerState::looking) {
        if (received.state == ServerState::looking)
            notify(received.from);
        return;
    }
    if (received.state != ServerState::looking) {
        join_existing_leader(received);
        return;
    }
    if (received.round < round_)
        return notify(received.from);
    bool const is_later = received.round > round_;
    if (is_later) {
        round_ = received.round;
        votes_.clear();
    }
    Vote const& compared = is_later ? own_ : vote_;
    bool const adopts_vote = is_better(received.vote, compared);
    if (adopts_vote || is_later) {
        vote_ = adopts_vote ? received.vote : own_;
        notify_all(now);
    }
    votes_[self_] = vote_;
    votes_[received.from] = received.vote;
    if (!is_finalizing_ && has_majority(vote_)) {
        is_finalizing_ = true;
        deadline_ = now + finalize_wait;
    }
}

// Joins an existing leader if a majority supports it and it confirms that it leads.
void Election::join_existing_leader(ElectionNotification const& received)
{
    settled_[received.from] = received;
    ServerId const leader = received.vote.leader;
    auto const followers = std::count_if(settled_.begin(), settled_.end(), [&](auto const& entry) {
        return entry.second.vote.leader == leader;
    });
    auto const leader_entry = settled_.find(leader);
    if (static_cast<std::size_t>(followers) <= servers_ / 2 || leader_entry == settled_.end() ||
        leader_entry->second.state != ServerState::leading)
        return;
    round_ = received.round;
    finish(leader);
}

void Election::on_time(sim::Instant now)
{
    if (state_ != ServerState::looking || now < deadline_)
        return;
    if (is_finalizing_)
        return finish(vote_.leader);
    resend_interval_ = std::min(2 * resend_interval_, max_notification_interval);
    notify_all(now);
}

}  // namespace odradek::zookeeper
