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
constexpr Timer wake_timer = kafka::timer(TimerKind::zookeeper_session);
// The reserved xids of ClientCnxn.
constexpr std::int32_t ping_number = -2;
constexpr std::int32_t watches_number = -8;

}  // namespace

Client::Client(Config config) : config_(std::move(config)) {}

bool Client::closed() const { return state_ == State::closed; }
bool Client::connected() const { return state_ == State::connected; }

Peer Client::server() const
{
    return {config_.servers[order_[at_]], static_cast<std::uint8_t>(Channel::zookeeper)};
}

void Client::start(Env const& env, Out& out)
{
    closing_ = false;
    begin_session(env, out);
}

void Client::begin_session(Env const& env, Out& out)
{
    order_.clear();
    for (std::size_t i = 0; i < config_.servers.size(); ++i)
        order_.insert(order_.begin() +
                          static_cast<std::ptrdiff_t>(env.below(server_site, order_.size() + 1)),
                      i);
    session_ = no_session;
    last_zxid_ = 0;
    timeout_ = config_.session_timeout;
    watches_ = {};
    at_ = 0;
    last_connected_ = 0;
    connect(env, out);
}

void Client::connect(Env const& env, Out& out)
{
    state_ = State::connecting;
    last_received_ = sent_ = env.now;
    out.connect(server());
    wake(env, out);
}

void Client::tell(SessionTraceEvent::Now now, Out& out) const
{
    out.note(SessionTraceEvent{now, server().node, session_, timeout_});
}

// Tries the next server after a backoff of up to a second, plus a second once all have been tried.
void Client::try_next(Env const& env, Out& out)
{
    at_ = (at_ + 1) % order_.size();
    Duration pause = env.between(pause_site, 0_ms, 999_ms);
    if (at_ == last_connected_)
        pause += 1_s;
    state_ = State::pausing;
    until_ = env.now + pause;
    wake(env, out);
}

void Client::lose(Env const& env, SessionTraceEvent::Now how, Out& out)
{
    bool const was_connected = state_ == State::connected;
    for (PendingRequest& asked : in_flight_)
        fail(asked, Code::connection_loss);
    in_flight_.clear();
    if (was_connected) {
        tell(how, out);
        events_.push_back({Event::Kind::disconnected});
    }
    if (closing_)
        return end(out);  // The session is left to expire.
    try_next(env, out);
}

void Client::end(Out& out)
{
    state_ = State::closed;
    out.cancel(wake_timer);
    for (std::deque<PendingRequest>* const asked : {&in_flight_, &waiting_}) {
        for (PendingRequest& one : *asked)
            fail(one, Code::connection_loss);
        asked->clear();
    }
}

void Client::fail(PendingRequest const& asked, Code code)
{
    Event event{Event::Kind::answered, asked.ticket};
    event.response.code = code;
    event.response.results.assign(asked.request.size(), Result{code});
    events_.push_back(std::move(event));
}

void Client::close(Env const& env, Out& out)
{
    closing_ = true;
    if (state_ == State::connected) {
        sent_ = env.now;
        out.send(server(), next_xid_++, CloseSessionRequest{});
    } else if (state_ != State::closed) {
        out.close(server());
        end(out);
    }
}

std::uint32_t Client::ask(Env const& env, std::vector<Operation> request, Out& out)
{
    std::uint32_t const ticket = ++last_ticket_;
    if (closing_ || state_ == State::closed) {
        fail({ticket, 0, std::move(request)}, Code::connection_loss);
        return ticket;
    }
    waiting_.push_back({ticket, 0, std::move(request)});
    send_waiting(env, out);
    return ticket;
}

void Client::send_waiting(Env const& env, Out& out)
{
    while (state_ == State::connected && !waiting_.empty() &&
           in_flight_.size() < static_cast<std::size_t>(config_.max_in_flight)) {
        in_flight_.push_back(std::move(waiting_.front()));
        waiting_.pop_front();
        PendingRequest& asked = in_flight_.back();
        asked.xid = next_xid_++;
        sent_ = env.now;
        out.send(server(), asked.xid, ClientRequest{asked.xid, asked.request});
    }
}

void Client::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (state_ == State::closed || event.peer != server())
        return;
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        last_received_ = sent_ = env.now;
        out.send(server(), 0, ConnectRequest{last_zxid_, session_, config_.session_timeout});
        break;
    case ChannelEvent::Kind::disconnected:
        if (state_ != State::pausing)
            lose(env, SessionTraceEvent::Now::disconnected, out);
        break;
    case ChannelEvent::Kind::response:
        if (state_ == State::pausing)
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
    if (auto const* const granted = get_if<ConnectResponse>(&message))
        on_granted(env, *granted, out);
    else if (auto const* const answer = get_if<ClientResponse>(&message))
        on_response(env, correlation, *answer, out);
    else if (auto const* const watch = get_if<WatcherEvent>(&message)) {
        // A watch fires only once.
        watches_.forget(*watch);
        events_.push_back({Event::Kind::changed, 0, {}, *watch});
    } else if (auto const* const ping = get_if<PingResponse>(&message))
        last_zxid_ = std::max(last_zxid_, ping->zxid);
    else if (holds_alternative<CloseSessionResponse>(message)) {
        out.close(server());
        end(out);
    }
}

void Client::on_granted(Env const& env, ConnectResponse const& granted, Out& out)
{
    if (granted.session == no_session) {
        tell(SessionTraceEvent::Now::expired, out);
        out.observe(kafka::ZooKeeperSessionExpired{env.self, session_});
        out.close(server());
        for (PendingRequest& asked : waiting_)
            fail(asked, Code::session_expired);
        waiting_.clear();
        events_.push_back({Event::Kind::expired});
        return begin_session(env, out);
    }
    bool const is_new = session_ != granted.session;
    if (is_new)
        out.observe(kafka::ZooKeeperSessionBegan{env.self, granted.session, granted.timeout});
    state_ = State::connected;
    session_ = granted.session;
    timeout_ = granted.timeout;
    tell(is_new ? SessionTraceEvent::Now::begun : SessionTraceEvent::Now::resumed, out);
    last_connected_ = at_;
    if (!watches_.empty()) {
        sent_ = env.now;
        out.send(server(), watches_number, watches_.request(last_zxid_));
    }
    events_.push_back({Event::Kind::connected});
    send_waiting(env, out);
    wake(env, out);
}

void Client::on_response(Env const& env, std::int32_t xid, ClientResponse const& answer, Out& out)
{
    if (in_flight_.empty() || in_flight_.front().xid != xid)
        return;
    PendingRequest const asked = std::move(in_flight_.front());
    in_flight_.pop_front();
    last_zxid_ = std::max(last_zxid_, answer.zxid);
    out.observe(kafka::ZnodesRead{env.self, session_, answer.zxid});
    if (asked.request.size() == 1 && asked.request.front().watch)
        watches_.remember(asked.request.front(), answer.code);
    events_.push_back({Event::Kind::answered, asked.ticket, answer});
    send_waiting(env, out);
}

// -- Timers ---------------------------------------------------------------------------------------

// ClientCnxn: a second early, if nothing was sent for a second.
Duration Client::ping_after() const
{
    Duration const half = timeout_ / 3;
    return half <= 1_s ? half : std::max(1_s, half - 1_s);
}

Instant Client::silent_at() const
{
    return last_received_ + (state_ == State::connected
                                 ? timeout_ * 2 / 3
                                 : timeout_ / static_cast<std::int64_t>(order_.size()));
}

// The timer may fire early, because later sends do not reschedule it.
void Client::wake(Env const& env, Out& out) const
{
    Instant at = until_;
    if (state_ != State::pausing)
        at = state_ == State::connected ? std::min(silent_at(), sent_ + ping_after()) : silent_at();
    out.arm(wake_timer, std::max(at - env.now, 0_ms));
}

void Client::on_timer(Env const& env, Timer, Out& out)
{
    if (state_ == State::closed)
        return;
    if (state_ == State::pausing) {
        if (env.now >= until_)
            return connect(env, out);
    } else if (env.now >= silent_at()) {
        out.close(server());
        return lose(env, SessionTraceEvent::Now::silent, out);
    } else if (state_ == State::connected && env.now >= sent_ + ping_after()) {
        sent_ = env.now;
        out.send(server(), ping_number, PingRequest{});
    }
    wake(env, out);
}

}  // namespace odradek::zookeeper
