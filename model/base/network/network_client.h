// One role's connections to other nodes, as Kafka's NetworkClient keeps them: connects when asked,
// waits between attempts with growing backoff, bounds the requests under way, and closes a
// connection whose oldest request has waited too long, or that is of no use. One timer serves all
// of it. Source: org.apache.kafka.clients.NetworkClient, ClusterConnectionStates.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/base/protocol/errors.h"
#include "sim/containers/numbered.h"

namespace odradek::kafka {

// Kafka's ExponentialBackoff (KIP-580): min(longest, first * 2^attempts * [1 - 0.2, 1 + 0.2]);
// without jitter when the first is already the longest. `attempts` counts from 0.
Duration exponential_backoff(Env const& env, sim::Site site, Duration first, Duration longest,
                             int attempts);

class NetworkClient {
public:
    struct Config {
        Channel channel{Channel::client};
        Duration reconnect_backoff{50'000'000};
        Duration reconnect_backoff_max{1'000'000'000};
        Duration connection_setup_timeout{10'000'000'000};
        Duration connection_setup_timeout_max{30'000'000'000};
        Duration request_timeout{30'000'000'000};
        int max_in_flight{5};
        Duration max_idle{Duration::forever()};  // connections.max.idle.ms
        // Limits check_reconnection(), if it is shorter than request_timeout.
        Duration check_timeout{Duration::forever()};
        // The socket blocks once more than this many bytes wait behind the oldest request.
        std::uint64_t socket_capacity{UINT64_MAX};
    };
    // A request that is over: answered, or lost with its connection.
    struct Request {
        NodeId node;
        std::int32_t correlation{0};
        std::uint64_t cookie{0};  // The caller's own.
        Instant sent;
        bool parked{false};  // At the server, which has it answered and sent again (out.park).
        Duration timeout{};  // Nothing: as all of this client.
        std::uint64_t end_byte{0};  // Bytes sent up to its end. Only differences are meaningful.
    };
    struct Lost {
        NodeId node;
        std::vector<Request> requests;  // In the order sent.
        bool timed_out{false};          // Ours timed out; else the connection broke.

        Error error() const
        {
            return timed_out ? Error::request_timed_out : Error::network_exception;
        }
    };

    explicit NetworkClient(Config config) : config_(config) {}

    // Is the connection open with room for one more request, and not throttled?
    bool ready(NodeId node) const;
    // Is it being opened, or may it be (no connection, no backoff)? Both false: open, or waiting.
    bool connecting(NodeId node) const;
    bool can_connect(Env const& env, NodeId node) const;
    bool open(NodeId node) const;
    bool checking(NodeId node) const;  // The last part of connecting; see check_reconnection().
    // When the connection was last asked for or lost; the beginning of time when never.
    Instant last_attempt(NodeId node) const;
    // Opens a connection when there is none and the backoff is over; true when ready now. When not,
    // the owner is called again: on_connected, or its timer comes (see on_timer).
    bool make_ready(Env const& env, NodeId node, Out& out);
    // When will make_ready next do something for a node in backoff; now if it may connect at once.
    Instant retry_at(Env const& env, NodeId node) const;
    // The connection must be ready. Returns the correlation number.
    // `timeout`: of this request alone; nothing: request_timeout. `bytes` count against the
    // socket's capacity.
    template <class Asking>
    std::int32_t send(Env const& env, NodeId node, Asking&& request, std::uint64_t cookie, Out& out,
                      Duration timeout = {}, std::uint64_t bytes = 0)
    {
        // It becomes a message where the engine finds it, not on its way there.
        std::int32_t const correlation = next_correlation_++;
        out.send({node, static_cast<std::uint8_t>(config_.channel)}, correlation,
                 std::forward<Asking>(request));
        await(env, {node, correlation, cookie, env.now, false, timeout, bytes}, out);
        return correlation;
    }
    // A request without a response (acks=0): is over as soon as it is handed to the connection.
    std::int32_t send_and_forget(Env const& env, NodeId node, Message message, Out& out);
    std::size_t in_flight(NodeId node) const;
    std::size_t in_flight() const;
    // When the oldest request in flight was sent. A parked request does not count.
    std::optional<Instant> oldest_request(NodeId node) const;

    // The owner passes on what it is given; each says whether it was about this client's channel.
    bool owns(Peer peer) const
    {
        return peer.channel == static_cast<std::uint8_t>(config_.channel);
    }
    void on_connected(Env const& env, Peer peer, Out& out);
    // ClusterConnectionStates.CHECKING_API_VERSIONS: the connection is ready only after a first
    // response. Call this before the other handlers; it returns true if it has consumed the event.
    bool check_reconnection(Env const& env, ChannelEvent const& event, Out& out);
    // Requests that were under way when the connection broke.
    Lost on_disconnected(Env const& env, Peer peer, Out& out);
    // The server takes nothing for so long: nothing is sent to it (KIP-219). Then the owner's timer
    // comes.
    void throttle(Env const& env, NodeId node, Duration time, Out& out);
    // The request this answers; none when it is not known any more.
    std::optional<Request> on_response(Env const& env, Peer peer, std::int32_t correlation);
    // The server keeps the request instead of answering it to get it again (sim/network/network.h):
    // it waits without a timeout until it is unparked; then as if it had been sent when it would
    // have. False when it was not parked.
    void on_parked(Peer peer, std::int32_t correlation);
    bool on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out);
    // Names the request that is under way then: it has followed on the one that was parked.
    void request_under_way(Env const& env, NodeId node, Message message,
                           sim::ParkedRound const& round, Out& out);
    bool parked(NodeId node) const;
    // Timer TimerKind::network_client with index = channel: closes what has waited too long. For
    // each connection closed, the requests lost. The owner then goes on as after on_disconnected.
    std::vector<Lost> on_timer(Env const& env, Out& out);
    // That timer may come early; from now on it comes for the first deadline, and not before.
    void arm_exactly(Env const& env, Out& out);
    // Closes the connection as if it had broken: the backoff begins, and what was under way is
    // lost.
    Lost disconnect(Env const& env, NodeId node, Out& out);

    // The same two for an owner that has one place for what was lost, `on_lost(Lost const&)`: false
    // if the event was about another channel or timer. The story says what broke.
    template <class OnLost>
    bool hand_over(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out,
                   OnLost on_lost)
    {
        if (!owns(peer))
            return false;
        Lost const lost = on_disconnected(env, peer, out);
        tell(lost, reason, out);
        on_lost(lost);
        return true;
    }
    template <class OnLost>
    bool hand_over(Env const& env, Timer which, Out& out, OnLost on_lost)
    {
        if (which != timer(TimerKind::network_client, static_cast<std::uint32_t>(config_.channel)))
            return false;
        for (Lost const& lost : on_timer(env, out))
            on_lost(lost);
        return true;
    }
    // Closes the connection and forgets the node with its requests and backoff.
    void close(NodeId node, Out& out);
    void close_all(Out& out);

private:
    enum class State : std::uint8_t { none, connecting, open, checking };
    struct Connection {
        NodeId node;
        State state{State::none};
        int failures{0};  // Disconnections since it was last open, for the reconnect backoff.
        int failed_connects{0};  // Of those, attempts that never opened, for the setup timeout.
        Instant last_attempt;
        Instant retry_at;  // Not before.
        Instant setup_deadline;
        Instant last_used;
        Instant throttled_until;        // The beginning of time: it is not.
        std::vector<Request> requests;  // At most max_in_flight.
    };
    bool has_room(Connection const& connection) const
    {
        std::vector<Request> const& requests = connection.requests;
        return static_cast<int>(requests.size()) < config_.max_in_flight &&
               (requests.empty() ||
                requests.back().end_byte - requests.front().end_byte <= config_.socket_capacity) &&
               connection.throttled_until == Instant{};
    }
    Connection* find(NodeId node);
    Connection const* find(NodeId node) const;
    Connection& get(NodeId node);
    void await(Env const& env, Request request, Out& out);
    Instant timeout_of(Request const& request) const;
    Instant idle_until(Connection const& connection) const;
    // Of all that are under way there: whose time is over first. There is one.
    Request const& most_urgent(Connection const& connection) const;
    Instant deadline_of(Env const& env, Connection const& connection) const;
    Instant first_deadline(Env const& env) const;
    void arm(Env const& env, Instant deadline, Out& out);
    static void tell(Lost const& lost, sim::DisconnectReason reason, Out& out);

    Config config_;
    static constexpr std::uint32_t none = 0xffffffff;
    sim::Numbered<Connection> connections_;
    std::vector<std::uint32_t> index_;  // By node: where its connection is.
    std::size_t in_flight_{0};
    std::int32_t next_correlation_{0};
    bool own_timeouts_{false};  // Some request had one of its own: the first may not be first due.
    Instant armed_{Instant::never()};
};

}  // namespace odradek::kafka
