#include "model/base/network/network_client.h"

#include <algorithm>

#include "model/base/messages/metadata.h"
#include "model/base/words/connection.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {
constexpr sim::Site reconnect_site("network-client.reconnect-backoff");
constexpr sim::Site setup_site("network-client.connection-setup-timeout");
}  // namespace

Duration exponential_backoff(Env const& env, sim::Site site, Duration first, Duration longest,
                             int attempts)
{
    if (longest <= first)
        return first;
    Duration term = first;
    for (int i = 0; i < attempts && term < longest; ++i)
        term = term * 2;
    term = std::min(term, longest);
    Duration const jittered = env.between(site, term - term / 5, term + term / 5);
    return std::min(jittered, longest);
}

NetworkClient::Connection* NetworkClient::find(NodeId node)
{
    std::uint32_t const at = node.value < index_.size() ? index_[node.value] : none;
    return at != none ? &connections_[at] : nullptr;
}

NetworkClient::Connection const* NetworkClient::find(NodeId node) const
{
    return const_cast<NetworkClient*>(this)->find(node);
}

NetworkClient::Connection& NetworkClient::get(NodeId node)
{
    if (Connection* known = find(node))
        return *known;
    if (index_.size() <= node.value)
        index_.resize(node.value + std::size_t{1}, none);
    index_[node.value] = static_cast<std::uint32_t>(connections_.size());
    Connection& added = connections_.add();
    added.node = node;
    return added;
}

bool NetworkClient::ready(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr && connection->state == State::open && has_room(*connection);
}

bool NetworkClient::connecting(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr &&
           (connection->state == State::connecting || connection->state == State::checking);
}

bool NetworkClient::checking(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr && connection->state == State::checking;
}

bool NetworkClient::open(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr && connection->state == State::open;
}

bool NetworkClient::can_connect(Env const& env, NodeId node) const
{
    Connection const* connection = find(node);
    return connection == nullptr ||
           (connection->state == State::none && env.now >= connection->retry_at);
}

Instant NetworkClient::last_attempt(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr ? connection->last_attempt : Instant{};
}

bool NetworkClient::make_ready(Env const& env, NodeId node, Out& out)
{
    Connection& connection = get(node);
    if (connection.state == State::open)
        return has_room(connection);
    if (connection.state == State::none && env.now >= connection.retry_at) {
        connection.state = State::connecting;
        connection.last_attempt = env.now;
        // KIP-601: the time allowed for setting up a connection grows with each attempt that
        // failed.
        connection.setup_deadline =
            env.now + exponential_backoff(env, setup_site, config_.connection_setup_timeout,
                                          config_.connection_setup_timeout_max,
                                          connection.failed_connects);
        out.connect({node, static_cast<std::uint8_t>(config_.channel)});
    }
    arm(env, deadline_of(env, connection), out);
    return false;
}

Instant NetworkClient::retry_at(Env const& env, NodeId node) const
{
    Connection const* connection = find(node);
    if (connection == nullptr || connection->state != State::none)
        return env.now;
    return std::max(env.now, connection->retry_at);
}

void NetworkClient::await(Env const& env, Request request, Out& out)
{
    Connection* connection = find(request.node);
    ENSURE(connection != nullptr && connection->state == State::open,
           "a request is sent over an open connection");
    own_timeouts_ = own_timeouts_ || request.timeout != Duration{};
    if (!connection->requests.empty())
        request.end_byte += connection->requests.back().end_byte;
    connection->requests.emplace_back(request);
    connection->last_used = env.now;
    ++in_flight_;
    arm(env, deadline_of(env, *connection), out);
}

std::int32_t NetworkClient::send_and_forget(Env const& env, NodeId node, Message message, Out& out)
{
    ENSURE(ready(node), "a request is sent over an open connection below its in-flight limit");
    find(node)->last_used = env.now;
    std::int32_t const correlation = next_correlation_++;
    out.send({node, static_cast<std::uint8_t>(config_.channel)}, correlation, std::move(message));
    return correlation;
}

std::size_t NetworkClient::in_flight(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr ? connection->requests.size() : 0;
}

std::size_t NetworkClient::in_flight() const { return in_flight_; }

void NetworkClient::on_connected(Env const& env, Peer peer, Out& out)
{
    Connection* connection = find(peer.node);
    if (!connecting(peer.node))
        return;
    connection->state = State::open;
    connection->throttled_until = {};
    connection->last_used = env.now;
    connection->failures = 0;
    connection->failed_connects = 0;
    arm(env, deadline_of(env, *connection), out);
}

// A paused or starting server accepts connections, but gets no records through them.
// Unlike Kafka: the first connection is not checked, and an empty Metadata replaces ApiVersions.
bool NetworkClient::check_reconnection(Env const& env, ChannelEvent const& event, Out& out)
{
    Connection* const connection = find(event.peer.node);
    if (connection == nullptr || connection->failures == 0)
        return false;
    if (event.kind == ChannelEvent::Kind::connected && connection->state == State::connecting) {
        connection->state = State::checking;
        connection->setup_deadline =
            env.now + std::min(config_.request_timeout, config_.check_timeout);
        out.send(event.peer, next_correlation_++, MetadataRequest{});
        arm(env, connection->setup_deadline, out);
        return true;
    }
    if (event.kind != ChannelEvent::Kind::response || connection->state != State::checking)
        return false;
    on_connected(env, event.peer, out);
    return true;
}

NetworkClient::Lost NetworkClient::on_disconnected(Env const& env, Peer peer, Out& out)
{
    Lost lost;
    lost.node = peer.node;
    Connection* connection = find(peer.node);
    if (connection == nullptr || connection->state == State::none)
        return lost;
    lost.requests = std::move(connection->requests);
    connection->requests.clear();
    in_flight_ -= lost.requests.size();
    connection->failed_connects =
        connection->state == State::connecting ? connection->failed_connects + 1 : 0;
    connection->state = State::none;
    connection->last_attempt = env.now;
    connection->retry_at =
        env.now + exponential_backoff(env, reconnect_site, config_.reconnect_backoff,
                                      config_.reconnect_backoff_max, connection->failures);
    ++connection->failures;
    arm(env, deadline_of(env, *connection), out);
    return lost;
}

void NetworkClient::tell(Lost const& lost, sim::DisconnectReason reason, Out& out)
{
    words::ConnectionLost const fact{lost.node, lost.requests.size(), reason};
    if (lost.requests.empty())
        out.detail(fact);
    else
        out.note(fact);
}

// ClusterConnectionStates.throttle
std::optional<Instant> NetworkClient::oldest_request(NodeId node) const
{
    Connection const* const connection = find(node);
    if (connection == nullptr || connection->requests.empty() ||
        connection->requests.front().parked)
        return std::nullopt;
    return connection->requests.front().sent;
}

void NetworkClient::throttle(Env const& env, NodeId node, Duration time, Out& out)
{
    Connection* const connection = find(node);
    if (connection == nullptr || connection->state != State::open)
        return;
    connection->throttled_until = std::max(connection->throttled_until, env.now + time);
    arm(env, connection->throttled_until, out);
}

std::optional<NetworkClient::Request> NetworkClient::on_response(Env const& env, Peer peer,
                                                                 std::int32_t correlation)
{
    Connection* connection = find(peer.node);
    if (connection == nullptr)
        return std::nullopt;
    connection->last_used = env.now;
    for (auto it = connection->requests.begin(); it != connection->requests.end(); ++it)
        if (it->correlation == correlation) {
            Request const request = *it;
            connection->requests.erase(it);
            --in_flight_;
            return request;
        }
    return std::nullopt;
}

std::vector<NetworkClient::Lost> NetworkClient::on_timer(Env const& env, Out& out)
{
    std::vector<Lost> closed;
    armed_ = Instant::never();
    for (Connection& connection : connections_) {
        if (env.now >= connection.throttled_until)
            connection.throttled_until = {};
        bool const setup_over = connecting(connection.node) && env.now >= connection.setup_deadline;
        bool const request_over = connection.state == State::open && !connection.requests.empty() &&
                                  env.now >= timeout_of(most_urgent(connection));
        bool const idle_over = connection.state == State::open && connection.requests.empty() &&
                               env.now >= idle_until(connection);
        if (!setup_over && !request_over && !idle_over)
            continue;
        if (idle_over)
            out.detail(words::ConnectionUnused{connection.node, config_.max_idle});
        else if (setup_over)
            out.note(words::NotConnected{connection.node});
        else
            out.note(words::NotAnswered{connection.node, most_urgent(connection).correlation,
                                        timeout_of(most_urgent(connection)) -
                                            most_urgent(connection).sent});
        Peer const peer{connection.node, static_cast<std::uint8_t>(config_.channel)};
        out.close(peer);
        closed.push_back(on_disconnected(env, peer, out));
        closed.back().timed_out = !idle_over;
    }
    arm(env, first_deadline(env), out);
    return closed;
}

void NetworkClient::arm_exactly(Env const& env, Out& out)
{
    if (armed_ <= env.now)
        return;  // It is about to come.
    armed_ = Instant::never();
    out.cancel(timer(TimerKind::network_client, static_cast<std::uint32_t>(config_.channel)));
    arm(env, first_deadline(env), out);
}

Instant NetworkClient::first_deadline(Env const& env) const
{
    Instant first = Instant::never();
    for (Connection const& connection : connections_)
        first = std::min(first, deadline_of(env, connection));
    return first;
}

// -- Parked requests

void NetworkClient::on_parked(Peer peer, std::int32_t correlation)
{
    if (Connection* connection = find(peer.node))
        for (Request& request : connection->requests)
            if (request.correlation == correlation)
                request.parked = true;
}

bool NetworkClient::on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out)
{
    if (!parked(peer.node))
        return false;
    Connection& connection = *find(peer.node);
    Request& request = connection.requests.front();
    request.parked = false;
    if (round.since_sent != sim::ParkedRound::not_yet)
        request.sent = env.now - round.since_sent;
    arm(env, deadline_of(env, connection), out);
    return true;
}

void NetworkClient::request_under_way(Env const& env, NodeId node, Message message,
                                      sim::ParkedRound const& round, Out& out)
{
    Connection* connection = find(node);
    ENSURE(connection != nullptr && !connection->requests.empty(),
           "a request is in flight after a parked one");
    Request& request = connection->requests.front();
    request.correlation = next_correlation_++;
    request.sent = env.now - round.since_sent;
    out.request_under_way({node, static_cast<std::uint8_t>(config_.channel)}, request.correlation,
                          std::move(message));
}

bool NetworkClient::parked(NodeId node) const
{
    Connection const* connection = find(node);
    return connection != nullptr && !connection->requests.empty() &&
           connection->requests.front().parked;
}

NetworkClient::Lost NetworkClient::disconnect(Env const& env, NodeId node, Out& out)
{
    Peer const peer{node, static_cast<std::uint8_t>(config_.channel)};
    out.close(peer);
    return on_disconnected(env, peer, out);
}

void NetworkClient::close(NodeId node, Out& out)
{
    Connection* connection = find(node);
    if (connection == nullptr)
        return;
    if (connection->state != State::none)
        out.close({node, static_cast<std::uint8_t>(config_.channel)});
    in_flight_ -= connection->requests.size();
    std::uint32_t const place = index_[node.value];
    index_[node.value] = none;
    connections_.remove(place);
    if (place < connections_.size())
        index_[connections_[place].node.value] = place;
}

void NetworkClient::close_all(Out& out)
{
    while (connections_.size() != 0)
        close(connections_[connections_.size() - 1].node, out);
}

Instant NetworkClient::timeout_of(Request const& request) const
{
    Duration const timeout =
        request.timeout == Duration{} ? config_.request_timeout : request.timeout;
    return request.parked ? Instant::never() : request.sent + timeout;
}

// Selector.IdleExpiryManager
Instant NetworkClient::idle_until(Connection const& connection) const
{
    return config_.max_idle == Duration::forever() ? Instant::never()
                                                   : connection.last_used + config_.max_idle;
}

NetworkClient::Request const& NetworkClient::most_urgent(Connection const& connection) const
{
    if (!own_timeouts_)
        return connection.requests.front();
    return *std::min_element(
        connection.requests.begin(), connection.requests.end(),
        [this](Request const& a, Request const& b) { return timeout_of(a) < timeout_of(b); });
}

// When something must be done about a connection, if nothing happens to it.
Instant NetworkClient::deadline_of(Env const& env, Connection const& connection) const
{
    if (connection.state == State::connecting || connection.state == State::checking)
        return connection.setup_deadline;
    if (connection.state == State::open) {
        Instant const next = connection.requests.empty() ? idle_until(connection)
                                                         : timeout_of(most_urgent(connection));
        return connection.throttled_until == Instant{} ? next
                                                       : std::min(next, connection.throttled_until);
    }
    if (connection.state == State::none && connection.retry_at > env.now)
        return connection.retry_at;
    return Instant::never();
}

// The timer comes for the earliest of all deadlines. It may come early (a deadline that moved
// away), never late: it is only armed anew when it must come sooner or has just come.
void NetworkClient::arm(Env const& env, Instant deadline, Out& out)
{
    if (deadline >= armed_)
        return;
    armed_ = deadline;
    out.arm(timer(TimerKind::network_client, static_cast<std::uint32_t>(config_.channel)),
            deadline - env.now);
}

}  // namespace odradek::kafka
