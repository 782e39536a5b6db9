// The leader's discovery, synchronization and monitoring of its followers.
#include <algorithm>
#include <utility>

#include "model/base/messages/any.h"
#include "model/base/observations/zookeeper.h"
#include "model/base/words/zookeeper.h"
#include "model/kafka/zk/zookeeper/leader.h"
#include "model/kafka/zk/zookeeper/server_timers.h"

namespace odradek::zookeeper {

using namespace sim::literals;
using kafka::NodeId;
using kafka::RequestId;

void Leader::begin(Env const& env, Replica& replica, Out& out)
{
    last_ = replica.log.last();
    max_accepted_epoch_ = replica.log.accepted_epoch();
    if (config_.ensemble.size() == 1)
        return establish(env, replica, out);
    init_deadline_ = env.now + config_.tick_time * config_.init_limit;
    out.arm(server_timer(ServerTimer::quorum), init_deadline_ - env.now);
}

std::size_t Leader::count(Follower::Phase from) const
{
    return 1 + static_cast<std::size_t>(
                   std::count_if(followers_.begin(), followers_.end(),
                                 [&](auto const& entry) { return entry.second.phase >= from; }));
}

class Leader::RequestDispatcher {
public:
    Leader& leader;
    Env const& env;
    Replica& replica;
    RequestId request;
    Out& out;

    void operator()(ElectionNotification const&) const {}
    void operator()(FollowerInfo const& info) const
    {
        leader.on_follower_info(env, replica, request, info, out);
    }
    void operator()(EpochAcknowledgement const& ack) const
    {
        leader.on_epoch_acknowledged(env, replica, request, ack, out);
    }
    void operator()(ProposalAcknowledgement const& ack) const
    {
        leader.on_proposal_acknowledged(env, replica, request, ack.zxid, out);
    }
    void operator()(ForwardedRequest const& forwarded) const
    {
        if (leader.is_established_)
            leader.submit(env, replica, forwarded, out);
    }
    void operator()(SessionRevalidation const& session) const
    {
        out.tell(request, SessionRevalidated{session.session, leader.touch(env, session.session)});
    }
    void operator()(SessionsTouched const& touched) const
    {
        for (SessionId const session : touched.sessions)
            leader.touch(env, session);
    }
    void operator()(LeaderPing const&) const {}
};

void Leader::on_request(Env const& env, Replica& replica, RequestId request,
                        kafka::Message const& message, Out& out)
{
    auto const from = followers_.find(request.client);
    if (from != followers_.end())
        from->second.last_contact = env.now;
    if (holds_alternative<LeaderPing>(message)) {
        if (from == followers_.end())
            return out.reply(request, FollowerPing{false});
        sim::Duration const half = config_.tick_time / 2;
        if (pings_.empty())
            out.arm(server_timer(ServerTimer::pings), half);
        pings_.push_back({request, env.now + half});
        return;
    }
    bool const is_known = from != followers_.end() &&
                          from->second.handle.connection == request.connection &&
                          from->second.handle.generation == request.generation;
    if (!is_known && !holds_alternative<FollowerInfo>(message))
        return out.hang_up(request);
    out.finish(request);
    kafka::EnsembleRequests::answer(message, RequestDispatcher{*this, env, replica, request, out});
}

void Leader::on_follower_info(Env const& env, Replica& replica, RequestId request,
                              FollowerInfo const& info, Out& out)
{
    followers_[request.client] = {Follower::Phase::connected, request, 0, 0, env.now};
    if (has_epoch_)
        return out.tell(request, LeaderInfo{epoch_});
    max_accepted_epoch_ = std::max(max_accepted_epoch_, info.accepted_epoch);
    if (count(Follower::Phase::connected) < config_.majority())
        return;
    has_epoch_ = true;
    epoch_ = max_accepted_epoch_ + 1;
    replica.log.accept_epoch(env, epoch_, out);
    for (auto const& [node, follower] : followers_)
        out.tell(follower.handle, LeaderInfo{epoch_});
}

void Leader::on_epoch_acknowledged(Env const& env, Replica& replica, RequestId request,
                                   EpochAcknowledgement const& ack, Out& out)
{
    Follower& follower = followers_.at(request.client);
    // Reject a follower whose history is ahead of the leader's.
    if (std::pair(ack.current_epoch, ack.last) >
        std::pair(replica.log.current_epoch(), replica.log.last())) {
        followers_.erase(request.client);
        return out.hang_up(request);
    }
    follower.phase = Follower::Phase::epoch_acknowledged;
    follower.last = ack.last;
    if (count(Follower::Phase::epoch_acknowledged) < config_.majority())
        return;
    if (replica.log.current_epoch() != epoch_)
        replica.log.begin_epoch(env, epoch_, out);
    for (auto& [node, other] : followers_)
        if (other.phase == Follower::Phase::epoch_acknowledged)
            synchronize(replica, other, out);
}

// Sends the missing transactions, or a snapshot if they are no longer in memory. The follower
// receives all proposals from now on.
void Leader::synchronize(Replica& replica, Follower& follower, Out& out) const
{
    follower.phase = Follower::Phase::synchronizing;
    Synchronization history{epoch_, follower.last, {}, {}};
    if (auto missing = replica.log.transactions_after(history.common))
        history.transactions = std::move(*missing);
    else {
        history.snapshot = sim::share<Snapshot>(replica.tree);
        history.common = replica.tree.last();
        history.transactions.assign(outstanding_.begin(), outstanding_.end());
    }
    bool const needs_truncation = history.common < follower.last;
    if (history.snapshot || needs_truncation || !history.transactions.empty())
        out.note(kafka::words::FollowerSynchronized{
            follower.handle.client, history.transactions.size(),
            static_cast<bool>(history.snapshot), needs_truncation});
    out.tell(follower.handle, std::move(history));
}

void Leader::on_proposal_acknowledged(Env const& env, Replica& replica, RequestId request,
                                      Zxid zxid, Out& out)
{
    Follower& follower = followers_.at(request.client);
    follower.acknowledged = zxid;
    if (follower.phase == Follower::Phase::synchronizing) {
        follower.phase = Follower::Phase::following;
        if (is_established_)
            out.tell(follower.handle, UpToDate{replica.tree.last()});
    }
    if (is_established_)
        commit(env, replica, out);
    else if (count(Follower::Phase::following) >= config_.majority())
        establish(env, replica, out);
}

void Leader::establish(Env const& env, Replica& replica, Out& out)
{
    is_established_ = true;
    last_ = std::max(last_, TransactionLog::first_of(epoch_));
    // Every session's timeout restarts.
    for (auto const& [session, details] : replica.tree.sessions())
        sessions_.add(session, details.timeout, env.now);
    wait_for_expiry(env, out);
    replica.serves = true;
    for (auto const& [node, follower] : followers_)
        if (follower.phase == Follower::Phase::following)
            out.tell(follower.handle, UpToDate{replica.tree.last()});
    watch_quorum(env, out);
    kafka::words::EnsembleLed led{epoch_, {}, config_.ensemble.size()};
    for (auto const& [node, follower] : followers_)
        if (follower.phase == Follower::Phase::following)
            led.followers.push_back(node);
    out.note(led);
    kafka::EnsembleLeaderEstablished established{env.self, epoch_, 0, {}};
    std::deque<TransactionRef> const& history = replica.log.recent(established.after);
    established.history.assign(history.begin(), history.end());
    out.observe(std::move(established));
}

// -- Quorum checks --------------------------------------------------------------------------------

void Leader::remove_follower(Env const& env, NodeId node, Out& out)
{
    auto const at = followers_.find(node);
    if (at == followers_.end())
        return;
    out.hang_up(at->second.handle);
    followers_.erase(at);
    if (is_established_)
        watch_quorum(env, out);
}

// The quorum is checked once per tick. Ticks are skipped until a follower leaves or could time out.
void Leader::watch_quorum(Env const& env, Out& out) const
{
    sim::Instant next = sim::Instant::never();
    for (auto const& [node, follower] : followers_)
        next = std::min(next, timeout_at(follower));
    if (count(Follower::Phase::synchronizing) < config_.majority())
        next = env.now;
    if (next == sim::Instant::never())
        return;
    std::int64_t const tick = config_.tick_time.ns;
    out.arm(server_timer(ServerTimer::quorum),
            sim::Duration{(next.ns / tick + 1) * tick - env.now.ns});
}

sim::Instant Leader::timeout_at(Follower const& follower) const
{
    return follower.last_contact + config_.tick_time * (follower.phase == Follower::Phase::following
                                                            ? config_.sync_limit
                                                            : config_.init_limit);
}

void Leader::check_quorum(Env const& env, Out& out)
{
    if (!is_established_) {
        has_lost_quorum_ = true;
        return;
    }
    for (auto at = followers_.begin(); at != followers_.end();) {
        if (timeout_at(at->second) > env.now) {
            ++at;
            continue;
        }
        out.hang_up(at->second.handle);
        at = followers_.erase(at);
    }
    has_lost_quorum_ = count(Follower::Phase::synchronizing) < config_.majority();
    if (!has_lost_quorum_)
        watch_quorum(env, out);
}

// Responds to each ping after half a tick. A follower that stops sending pings times out.
void Leader::respond_to_pings(Env const& env, Out& out)
{
    while (!pings_.empty() && pings_.front().due <= env.now) {
        out.reply(pings_.front().request, FollowerPing{});
        pings_.pop_front();
    }
    if (!pings_.empty())
        out.arm(server_timer(ServerTimer::pings), pings_.front().due - env.now);
}

void Leader::end(Env const& env, Replica& replica, Out& out)
{
    for (Ping const& ping : pings_)
        out.finish(ping.request);
    for (auto const& [node, follower] : followers_)
        out.hang_up(follower.handle);
    if (is_established_ && has_lost_quorum_)
        out.observe(kafka::EnsembleLeaderLost{env.self, epoch_});
    for (ServerTimer const timer : {ServerTimer::expiry, ServerTimer::pings, ServerTimer::quorum})
        out.cancel(server_timer(timer));
    replica.log.write_now(env, out);
    replica.apply_uncommitted(outstanding_);
}

}  // namespace odradek::zookeeper
