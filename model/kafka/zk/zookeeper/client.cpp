#include "model/kafka/zk/zookeeper/client.h"

#include <algorithm>
#include <iterator>

#include "model/base/observations/zookeeper.h"
#include "model/base/words/zookeeper.h"

namespace odradek::zookeeper {

using namespace sim::literals;
using kafka::Channel;
using kafka::Peer;
using kafka::TimerKind;

namespace {

constexpr sim::Site server_site("zookeeper.client.server");
constexpr sim::Site pause_site("zookeeper.client.pause");
constexpr Timer session_timer = kafka::timer(TimerKind::zookeeper_session);
// The reserved xids of ClientCnxn.
constexpr std::int32_t ping_xid = -2;
constexpr std::int32_t set_watches_xid = -8;

}  // namespace

Client::Client(Config config) : config_(std::move(config)) {}

bool Client::closed() const { return state_ == State::closed; }
bool Client::connected() const { return state_ == State::connected; }

Peer Client::server() const
{
    return {config_.servers[server_order_[server_index_]],
            static_cast<std::uint8_t>(Channel::zookeeper)};
}

void Client::start(Env const& env, Out& out)
{
    closing_ = false;
    begin_session(env, out);
}

void Client::begin_session(Env const& env, Out& out)
{
    server_order_.clear();
    for (std::size_t i = 0; i < config_.servers.size(); ++i)
        server_order_.insert(server_order_.begin() + static_cast<std::ptrdiff_t>(env.below(
                                                         server_site, server_order_.size() + 1)),
                             i);
    session_ = no_session;
    last_zxid_ = 0;
    timeout_ = config_.session_timeout;
    watches_ = {};
    server_index_ = 0;
    last_connected_ = 0;
    connect(env, out);
}

void Client::connect(Env const& env, Out& out)
{
    state_ = State::connecting;
    last_received_ = last_sent_ = env.now;
    out.connect(server());
    arm_timer(env, out);
}

void Client::trace_session(SessionTraceEvent::Now change, Out& out) const
{
    out.note(SessionTraceEvent{change, server().node, session_, timeout_});
}

// Tries the next server after a backoff of up to a second, plus a second once all have been tried.
void Client::try_next_server(Env const& env, Out& out)
{
    server_index_ = (server_index_ + 1) % server_order_.size();
    Duration backoff = env.between(pause_site, 0_ms, 999_ms);
    if (server_index_ == last_connected_)
        backoff += 1_s;
    state_ = State::backing_off;
    backoff_until_ = env.now + backoff;
    arm_timer(env, out);
}

void Client::on_connection_lost(Env const& env, SessionTraceEvent::Now reason, Out& out)
{
    bool const was_connected = state_ == State::connected;
    for (PendingRequest& pending : in_flight_)
        fail(pending, Code::connection_loss);
    in_flight_.clear();
    if (was_connected) {
        trace_session(reason, out);
        events_.push_back({Event::Kind::disconnected});
    }
    if (closing_)
        return finish_closing(out);  // The session is left to expire.
    try_next_server(env, out);
}

void Client::finish_closing(Out& out)
{
    state_ = State::closed;
    out.cancel(session_timer);
    for (std::deque<PendingRequest>* const requests : {&in_flight_, &queued_}) {
        for (PendingRequest& pending : *requests)
            fail(pending, Code::connection_loss);
        requests->clear();
    }
}

void Client::fail(PendingRequest const& pending, Code code)
{
    Event event{Event::Kind::response, pending.ticket};
    event.response.code = code;
    event.response.results.assign(pending.request.size(), Result{code});
    events_.push_back(std::move(event));
}

void Client::close(Env const& env, Out& out)
{
    closing_ = true;
    if (state_ == State::connected) {
        last_sent_ = env.now;
        out.send(server(), next_xid_++, CloseSessionRequest{});
    } else if (state_ != State::closed) {
        out.close(server());
        finish_closing(out);
    }
}

std::uint32_t Client::submit(Env const& env, std::vector<Operation> request, Out& out)
{
    std::uint32_t const ticket = ++last_ticket_;
    if (closing_ || state_ == State::closed) {
        fail({ticket, 0, std::move(request)}, Code::connection_loss);
        return ticket;
    }
    queued_.push_back({ticket, 0, std::move(request)});
    send_queued(env, out);
    return ticket;
}

void Client::send_queued(Env const& env, Out& out)
{
    while (state_ == State::connected && !queued_.empty() &&
           in_flight_.size() < static_cast<std::size_t>(config_.max_in_flight)) {
        in_flight_.push_back(std::move(queued_.front()));
        queued_.pop_front();
        PendingRequest& pending = in_flight_.back();
        pending.xid = next_xid_++;
        last_sent_ = env.now;
        out.send(server(), pending.xid, ClientRequest{pending.xid, pending.request});
    }
}

void Client::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (state_ == State::closed || event.peer != server())
        return;
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        last_received_ = last_sent_ = env.now;
        out.send(server(), 0, ConnectRequest{last_zxid_, session_, config_.session_timeout});
        break;
    case ChannelEvent::Kind::disconnected:
        if (state_ != State::backing_off)
            on_connection_lost(env, SessionTraceEvent::Now::disconnected, out);
        break;
    case ChannelEvent::Kind::response:
        if (state_ == State::backing_off)
            break;
        last_received_ = env.now;
        on_message(env, event.correlation, *event.message, out);
        break;
    case ChannelEvent::Kind::timer:
        break;
    }
}

void Client::on_message(Env const& env, std::int32_t correlation, kafka::Message const& message,
                        Out& out)
{
    if (auto const* const connect_response = get_if<ConnectResponse>(&message))
        on_connect_response(env, *connect_response, out);
    else if (auto const* const response = get_if<ClientResponse>(&message))
        on_response(env, correlation, *response, out);
    else if (auto const* const watch = get_if<WatcherEvent>(&message)) {
        // A watch fires only once.
        watches_.forget(*watch);
        events_.push_back({Event::Kind::watch_fired, 0, {}, *watch});
    } else if (auto const* const ping = get_if<PingResponse>(&message))
        last_zxid_ = std::max(last_zxid_, ping->zxid);
    else if (holds_alternative<CloseSessionResponse>(message)) {
        out.close(server());
        finish_closing(out);
    }
}

void Client::on_connect_response(Env const& env, ConnectResponse const& connect_response, Out& out)
{
    if (connect_response.session == no_session) {
        trace_session(SessionTraceEvent::Now::expired, out);
        out.observe(kafka::ZooKeeperSessionExpired{env.self, session_});
        out.close(server());
        for (PendingRequest& pending : queued_)
            fail(pending, Code::session_expired);
        queued_.clear();
        events_.push_back({Event::Kind::expired});
        return begin_session(env, out);
    }
    bool const is_new = session_ != connect_response.session;
    if (is_new)
        out.observe(kafka::ZooKeeperSessionBegan{env.self, connect_response.session,
                                                 connect_response.timeout});
    state_ = State::connected;
    session_ = connect_response.session;
    timeout_ = connect_response.timeout;
    trace_session(is_new ? SessionTraceEvent::Now::begun : SessionTraceEvent::Now::resumed, out);
    last_connected_ = server_index_;
    if (!watches_.empty()) {
        last_sent_ = env.now;
        out.send(server(), set_watches_xid, watches_.request(last_zxid_));
    }
    events_.push_back({Event::Kind::connected});
    send_queued(env, out);
    arm_timer(env, out);
}

void Client::on_response(Env const& env, std::int32_t xid, ClientResponse const& response, Out& out)
{
    if (in_flight_.empty() || in_flight_.front().xid != xid)
        return;
    PendingRequest const pending = std::move(in_flight_.front());
    in_flight_.pop_front();
    last_zxid_ = std::max(last_zxid_, response.zxid);
    out.observe(kafka::ZnodesRead{env.self, session_, response.zxid});
    if (pending.request.size() == 1 && pending.request.front().watch)
        watches_.remember(pending.request.front(), response.code);
    events_.push_back({Event::Kind::response, pending.ticket, response});
    send_queued(env, out);
}

// -- Timers ---------------------------------------------------------------------------------------

// As in ClientCnxn: half of the read timeout. An interval above one second is shortened by a
// second, but not to less than one second.
Duration Client::ping_interval() const
{
    Duration const half = timeout_ / 3;
    return half <= 1_s ? half : std::max(1_s, half - 1_s);
}

Instant Client::read_deadline() const
{
    return last_received_ + (state_ == State::connected
                                 ? timeout_ * 2 / 3
                                 : timeout_ / static_cast<std::int64_t>(server_order_.size()));
}

// The timer may fire early, because later sends do not reschedule it.
void Client::arm_timer(Env const& env, Out& out) const
{
    Instant deadline = backoff_until_;
    if (state_ != State::backing_off)
        deadline = state_ == State::connected
                       ? std::min(read_deadline(), last_sent_ + ping_interval())
                       : read_deadline();
    out.arm(session_timer, std::max(deadline - env.now, 0_ms));
}

void Client::on_timer(Env const& env, Timer, Out& out)
{
    if (state_ == State::closed)
        return;
    if (state_ == State::backing_off) {
        if (env.now >= backoff_until_)
            return connect(env, out);
    } else if (env.now >= read_deadline()) {
        out.close(server());
        return on_connection_lost(env, SessionTraceEvent::Now::silent, out);
    } else if (state_ == State::connected && env.now >= last_sent_ + ping_interval()) {
        last_sent_ = env.now;
        out.send(server(), ping_xid, PingRequest{});
    }
    arm_timer(env, out);
}

}  // namespace odradek::zookeeper
