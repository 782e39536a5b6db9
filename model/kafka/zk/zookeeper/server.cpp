#include "model/kafka/zk/zookeeper/server.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/any.h"
#include "model/base/words/zookeeper.h"
#include "model/kafka/zk/zookeeper/server_timers.h"

namespace odradek::zookeeper {

using namespace sim::literals;
using kafka::Channel;
using kafka::ChannelEvent;
using kafka::Message;
using kafka::RequestId;

Server::Server(Config config)
    : config_(std::move(config)),
      replica_{{}, TransactionLog(config_.data_dir + "version-2/", config_.snap_count), {}, false},
      election_(config_.id, config_.ensemble.size())
{
}

void Server::on_start(Env const& env, Out& out)
{
    std::optional<DataTree> tree = replica_.log.load(env);
    if (!tree) {
        out.note_exit_reason(kafka::words::TransactionLogUnusable{});
        return out.exit();
    }
    replica_.tree = std::move(*tree);
    replica_.log.flush_after_restart(env, out);
    // SessionTrackerImpl.initializeNextSessionId: unique across servers and restarts.
    last_session_ = (std::int64_t{config_.id} << 56) | ((env.now.ms() << 24) >> 8);
    if (config_.ensemble.size() == 1) {
        leader_.emplace(config_);
        leader_->begin(env, replica_, out);
    } else {
        out.note(kafka::words::EnsembleLeaderSought{});
        start_election(env, out);
    }
    after_input(env, out);
}

// -- Elections and roles --------------------------------------------------------------------------

void Server::start_election(Env const& env, Out& out)
{
    replica_.stop_serving(out);
    election_.start_round(env.now, {config_.id, replica_.log.last(), replica_.log.current_epoch()});
}

void Server::after_input(Env const& env, Out& out)
{
    if (leader_ && leader_->has_lost_quorum()) {
        leader_->end(env, replica_, out);
        leader_.reset();
        out.note(kafka::words::EnsembleLeaderSought{
            kafka::words::EnsembleLeaderSought::Why::lost_majority, {}});
        start_election(env, out);
    } else if (follower_ && follower_->has_lost_leader()) {
        follower_->end(env, replica_, links_, out);
        out.note(
            kafka::words::EnsembleLeaderSought{kafka::words::EnsembleLeaderSought::Why::lost_leader,
                                               config_.node_of(follower_->leader())});
        follower_.reset();
        start_election(env, out);
    }
    if (std::optional<ServerId> const chosen = election_.leader();
        chosen && !leader_ && !follower_) {
        if (*chosen == config_.id) {
            leader_.emplace(config_);
            leader_->begin(env, replica_, out);
        } else {
            follower_.emplace(config_, *chosen);
            follower_->begin(env, out);
        }
    }
    for (Election::Outgoing const& outgoing : election_.take_outgoing())
        links_.send(config_.node_of(outgoing.to), outgoing.notification, out);
    if (!leader_ && !follower_)
        out.arm(server_timer(ServerTimer::election), std::max(election_.next() - env.now, 0_ms));
    replica_.log.write(env, replica_.tree, out);
}

// -- Inputs ---------------------------------------------------------------------------------------

void Server::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    if (!kafka::EnsembleRequests::holds(message))
        on_client(env, request, message, out);
    else if (auto const* const notification = get_if<ElectionNotification>(&message)) {
        out.finish(request);
        if (leader_ && notification->state == ServerState::looking)
            leader_->remove_follower(env, request.client, out);
        election_.on_notification(env.now, *notification);
    } else if (leader_)
        leader_->on_request(env, replica_, request, message, out);
    else if (holds_alternative<LeaderPing>(message))
        out.reply(request, FollowerPing{false});
    else
        out.hang_up(request);
    after_input(env, out);
}

void Server::on_client(Env const& env, RequestId request, Message const& message, Out& out)
{
    if (!replica_.serves)
        return out.hang_up(request);
    if (auto const* const connect = get_if<ConnectRequest>(&message))
        return open_session(env, request, *connect, out);
    if (SessionId const session = replica_.clients.session_of(request); session != no_session) {
        if (leader_)
            leader_->touch(env, session);
        else
            follower_->touch(env, session, out);
    }
    if (auto const forwarded = replica_.clients.submit(request, message, replica_.tree, out))
        submit(env, *forwarded, out);
}

void Server::open_session(Env const& env, RequestId request, ConnectRequest const& connect,
                          Out& out)
{
    // Reject a client that has seen a later zxid than this server has.
    if (connect.last_seen > replica_.tree.last())
        return out.hang_up(request);
    out.finish(request);
    if (connect.session == no_session) {
        replica_.clients.open(request, ++last_session_);
        return submit(env,
                      {Transaction::Kind::create_session,
                       last_session_,
                       config_.negotiate_timeout(connect.timeout),
                       {}},
                      out);
    }
    replica_.clients.open(request, connect.session);
    if (follower_)
        return follower_->revalidate(connect.session, connect.timeout, out);
    replica_.grant(connect.session, leader_->touch(env, connect.session), out);
}

void Server::submit(Env const& env, ForwardedRequest const& request, Out& out)
{
    if (leader_)
        leader_->submit(env, replica_, request, out);
    else
        follower_->submit(request, out);
}

void Server::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    kafka::NodeId const other = event.peer.node;
    bool const is_leader = follower_ && config_.node_of(follower_->leader()) == other;
    switch (event.channel()) {
    case Channel::ensemble:
        if (event.kind == ChannelEvent::Kind::connected)
            links_.on_connected(other, out);
        else if (event.kind == ChannelEvent::Kind::disconnected) {
            links_.on_disconnected(other);
            if (leader_)
                leader_->remove_follower(env, other, out);
            else if (is_leader)
                follower_->ping_again(out);
        } else if (is_leader)
            follower_->on_message(env, replica_, *event.message, links_, out);
        break;
    case Channel::learner:
        if (!is_leader)
            break;
        if (event.kind == ChannelEvent::Kind::connected)
            follower_->on_connected(replica_, out);
        else if (event.kind == ChannelEvent::Kind::disconnected)
            follower_->on_disconnected(out);
        else
            follower_->on_message(env, replica_, *event.message, links_, out);
        break;
    default:
        break;
    }
    after_input(env, out);
}

void Server::on_timer(Env const& env, kafka::Timer timer, Out& out)
{
    if (leader_)
        leader_->on_timer(env, replica_, timer, out);
    else if (follower_)
        follower_->on_timer(env, timer, links_, out);
    else if (timer == server_timer(ServerTimer::election))
        election_.on_time(env.now);
    after_input(env, out);
}

void Server::on_flushed(Env const& env, sim::FileId, Out& out)
{
    replica_.log.on_flushed();
    if (leader_)
        leader_->on_logged(env, replica_, out);
    else if (follower_)
        follower_->on_logged(replica_, out);
    after_input(env, out);
}

void Server::on_disk_error(Env const&, sim::FileId, sim::DiskError error, Out& out)
{
    out.note_exit_reason(kafka::words::TransactionLogFailed{to_string(error)});
    out.exit();
}

void Server::on_shutdown(Env const&, Out& out) { out.exit(); }

}  // namespace odradek::zookeeper
