// A client's session with a ZooKeeper ensemble. The client uses one connection at a time, sends
// pings, tries the next server after a timeout, and starts a new session after an expiry. Source:
// ClientCnxn of ZooKeeper, and ZooKeeperClient of Kafka, which begins the new session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/zk/zookeeper.h"
#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/base/words/zookeeper.h"
#include "model/kafka/zk/zookeeper/client_watches.h"

namespace odradek::zookeeper {

using kafka::ChannelEvent;
using kafka::Duration;
using kafka::Env;
using kafka::Instant;
using kafka::NodeId;
using kafka::Out;
using kafka::Timer;

class Client {
public:
    struct Config {
        std::vector<NodeId> servers;
        sim::Duration session_timeout{18'000'000'000};  // zookeeper.session.timeout.ms
        int max_in_flight{10};                          // zookeeper.max.in.flight.requests
    };
    // Events are delivered in the order in which they occur.
    struct Event {
        enum class Kind : std::uint8_t {
            connected,  // An existing session continues.
            disconnected,
            expired,  // The session and its ephemeral znodes are gone. A new session follows.
            response,
            watch_fired,
        };
        Kind kind{};
        std::uint32_t ticket{0};    // For Kind::response.
        ClientResponse response{};  // For Kind::response.
        WatcherEvent watch{};       // For Kind::watch_fired.
    };

    explicit Client(Config config);

    // Connects and requests a session.
    void start(Env const& env, Out& out);
    // Closes the session, which deletes its ephemeral znodes.
    void close(Env const& env, Out& out);
    bool closed() const;
    bool connected() const;
    SessionId session() const { return session_; }  // no_session until it is granted.

    // Queues one operation or an atomic multi-operation, and returns its ticket. Requests are sent
    // in order. Each gets one response: connection_loss if its outcome is unknown, and
    // session_expired if its session has ended.
    std::uint32_t submit(Env const& env, std::vector<Operation> request, Out& out);
    std::vector<Event> take_events() { return std::exchange(events_, {}); }

    // Its channel (Channel::zookeeper), and its timer (TimerKind::zookeeper_session).
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);

private:
    enum class State : std::uint8_t { closed, backing_off, connecting, connected };
    struct PendingRequest {
        std::uint32_t ticket{0};
        std::int32_t xid{0};
        std::vector<Operation> request;
    };

    kafka::Peer server() const;
    void begin_session(Env const& env, Out& out);
    void connect(Env const& env, Out& out);
    using SessionTraceEvent = kafka::words::ZooKeeperSession;
    void trace_session(SessionTraceEvent::Now change, Out& out) const;
    void on_connection_lost(Env const& env, SessionTraceEvent::Now reason, Out& out);
    void try_next_server(Env const& env, Out& out);
    void finish_closing(Out& out);
    void fail(PendingRequest const& pending, Code code);
    void send_queued(Env const& env, Out& out);
    void on_message(Env const& env, std::int32_t correlation, kafka::Message const& message,
                    Out& out);
    void on_connect_response(Env const& env, ConnectResponse const& connect_response, Out& out);
    void on_response(Env const& env, std::int32_t xid, ClientResponse const& response, Out& out);
    Duration ping_interval() const;
    Instant read_deadline() const;
    void arm_timer(Env const& env, Out& out) const;

    Config config_;
    std::vector<Event> events_;
    std::deque<PendingRequest> queued_;     // Not sent yet.
    std::deque<PendingRequest> in_flight_;  // In the order of the expected responses.
    ClientWatches watches_;
    std::vector<std::size_t> server_order_;  // The order in which servers are tried.
    std::size_t server_index_{0};            // An index into `server_order_`.
    std::size_t last_connected_{0};
    Instant last_received_;
    Instant last_sent_;
    Instant backoff_until_;  // The end of the reconnect backoff.
    Duration timeout_;
    SessionId session_{no_session};
    Zxid last_zxid_{0};
    std::uint32_t last_ticket_{0};
    std::int32_t next_xid_{1};
    State state_{State::closed};
    bool closing_{false};
};

}  // namespace odradek::zookeeper
