#include "model/kafka/zk/zookeeper/follower.h"

#include <algorithm>
#include <utility>

#include "model/base/words/zookeeper.h"
#include "model/kafka/zk/zookeeper/server_timers.h"

namespace odradek::zookeeper {

using namespace sim::literals;
using kafka::Message;

namespace {

constexpr int max_leader_connect_attempts = 5;
constexpr sim::Duration leader_connect_delay = 100_ms;  // leaderConnectDelayDuringRetryMs

}  // namespace

Follower::Follower(ServerConfig const& config, ServerId leader) : config_(config), leader_(leader)
{
}

kafka::Peer Follower::peer() const
{
    return {config_.node_of(leader_), static_cast<std::uint8_t>(kafka::Channel::learner)};
}

void Follower::begin(Env const& env, Out& out)
{
    last_contact_ = env.now;
    out.connect(peer());
    watch_leader(env, out);
}

void Follower::lose_leader(Out& out)
{
    if (phase_ == Phase::lost)
        return;
    phase_ = Phase::lost;
    out.close(peer());
}

void Follower::on_connected(Replica const& replica, Out& out)
{
    phase_ = Phase::discovery;
    out.send(peer(), 0, FollowerInfo{config_.id, replica.log.accepted_epoch()});
}

// Retries the connection, because the leader may not have finished its own election yet.
void Follower::on_disconnected(Out& out)
{
    if (phase_ == Phase::lost)
        return;
    if (phase_ > Phase::discovery || ++attempts_ == max_leader_connect_attempts) {
        phase_ = Phase::lost;
        return;
    }
    phase_ = Phase::connecting;
    out.arm(server_timer(ServerTimer::reconnect), leader_connect_delay);
}

void Follower::on_message(Env const& env, Replica& replica, Message const& message,
                          EnsembleLinks& links, Out& out)
{
    last_contact_ = env.now;
    if (phase_ == Phase::lost)
        return;
    if (auto const* const proposal = get_if<Proposal>(&message)) {
        replica.log.append(proposal->transaction);
        proposed_.push_back(proposal->transaction);
    } else if (auto const* const committed = get_if<Commit>(&message))
        commit(env, replica, committed->zxid, out);
    else if (auto const* const ping = get_if<FollowerPing>(&message)) {
        // The leader has restarted, which the idle learner connection does not reveal.
        if (!ping->follows)
            return lose_leader(out);
        links.send(peer().node, LeaderPing{config_.id}, out);
    } else if (auto const* const session = get_if<SessionRevalidated>(&message))
        replica.grant(session->session, session->valid, out);
    else if (auto const* const info = get_if<LeaderInfo>(&message)) {
        if (info->epoch < replica.log.accepted_epoch())
            return lose_leader(out);
        if (info->epoch > replica.log.accepted_epoch())
            replica.log.accept_epoch(env, info->epoch, out);
        out.send(peer(), 0, EpochAcknowledgement{replica.log.current_epoch(), replica.log.last()});
    } else if (auto const* const history = get_if<Synchronization>(&message))
        synchronize(env, replica, *history, out);
    else if (auto const* const up_to_date = get_if<UpToDate>(&message)) {
        phase_ = Phase::following;
        watch_leader(env, out);  // syncLimit replaces initLimit (Learner.syncWithLeader).
        commit(env, replica, up_to_date->zxid, out);
        replica.serves = true;
        out.note(kafka::words::EnsembleFollowed{peer().node, epoch_});
        links.send(peer().node, LeaderPing{config_.id}, out);
    }
}

void Follower::synchronize(Env const& env, Replica& replica, Synchronization const& history,
                           Out& out)
{
    phase_ = Phase::synchronizing;
    epoch_ = history.epoch;
    if (history.snapshot) {
        replica.tree = static_cast<Snapshot const&>(*history.snapshot).tree();
        replica.log.reset_to_snapshot(env, replica.tree, out);
    } else if (history.common < replica.log.last()) {
        replica.log.truncate_after(env, history.common, out);
        if (std::optional<DataTree> tree = replica.log.load(env, history.common))
            replica.tree = std::move(*tree);
        else
            return lose_leader(out);
    }
    for (TransactionRef const& transaction : history.transactions) {
        replica.log.append(transaction);
        proposed_.push_back(transaction);
    }
    replica.log.write_now(env, out);
    replica.log.begin_epoch(env, history.epoch, out);
    history_end_ = replica.log.last();
    on_logged(replica, out);
}

// Acknowledges all durable proposals. After synchronization, this also acknowledges the new epoch.
void Follower::on_logged(Replica const& replica, Out& out)
{
    if (phase_ >= Phase::synchronizing && phase_ != Phase::lost &&
        replica.log.durable() >= history_end_)
        out.send(peer(), 0,
                 ProposalAcknowledgement{
                     std::max(replica.log.durable(), TransactionLog::first_of(epoch_))});
}

void Follower::commit(Env const& env, Replica& replica, Zxid end, Out& out)
{
    while (!proposed_.empty() && (*proposed_.front())->zxid <= end) {
        replica.apply(env, proposed_.front(), false, out);
        proposed_.pop_front();
    }
}

void Follower::submit(ForwardedRequest const& request, Out& out) const
{
    out.send(peer(), 0, request);
}

void Follower::revalidate(SessionId session, sim::Duration timeout, Out& out) const
{
    out.send(peer(), 0, SessionRevalidation{session, timeout});
}

// Session activity is reported to the leader at the ping interval, twice per tick.
void Follower::touch(Env const& env, SessionId session, Out& out)
{
    if (touched_.empty()) {
        std::int64_t const half = config_.tick_time.ns / 2;
        out.arm(server_timer(ServerTimer::touches), sim::Duration{half - env.now.ns % half});
    }
    touched_.insert(session);
}

void Follower::watch_leader(Env const& env, Out& out) const
{
    int const ticks = phase_ == Phase::following ? config_.sync_limit : config_.init_limit;
    out.arm(server_timer(ServerTimer::leader),
            std::max(last_contact_ + config_.tick_time * ticks - env.now, 0_ms));
}

void Follower::ping_again(Out& out) const
{
    if (phase_ == Phase::following)
        out.arm(server_timer(ServerTimer::reconnect), leader_connect_delay);
}

void Follower::on_timer(Env const& env, kafka::Timer timer, EnsembleLinks& links, Out& out)
{
    if (phase_ == Phase::lost)
        return;
    if (timer == server_timer(ServerTimer::reconnect)) {
        if (phase_ == Phase::following)
            links.send(peer().node, LeaderPing{config_.id}, out);
        else
            out.connect(peer());
    } else if (timer == server_timer(ServerTimer::touches)) {
        out.send(peer(), 0, SessionsTouched{{touched_.begin(), touched_.end()}});
        touched_.clear();
    } else if (timer == server_timer(ServerTimer::leader)) {
        int const ticks = phase_ == Phase::following ? config_.sync_limit : config_.init_limit;
        if (env.now >= last_contact_ + config_.tick_time * ticks)
            return lose_leader(out);
        watch_leader(env, out);
    }
}

void Follower::end(Env const& env, Replica& replica, EnsembleLinks& links, Out& out)
{
    lose_leader(out);
    links.close(peer().node, out);
    for (ServerTimer const timer :
         {ServerTimer::reconnect, ServerTimer::touches, ServerTimer::leader})
        out.cancel(server_timer(timer));
    replica.log.write_now(env, out);
    replica.apply_uncommitted(proposed_);
}

}  // namespace odradek::zookeeper
