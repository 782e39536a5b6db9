// One relayed connection between a caller and a server. Bytes are buffered here until the injected
// network faults let them arrive.
//
// Unlike in a real network partition, the caller's connect() succeeds at once, so the caller sees a
// first request without a response instead of a lost SYN. The relay connects to the server when a
// SYN would have arrived, and resets the caller when Kafka's connection setup timeout expires.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include <boost/asio/steady_timer.hpp>

#include "sim/random/chance.h"
#include "sim/time.h"
#include "tools/cli/real/relay/client_id_rewriter.h"
#include "tools/cli/real/relay/relay_lane.h"
#include "tools/cli/real/relay/relay_path.h"
#include "tools/cli/real/relay/relay_socket.h"

namespace odradek::cli {

class RelayConnection : public std::enable_shared_from_this<RelayConnection> {
public:
    // Receives the client id of the first request, and must call route() or reset().
    using Router = std::function<void(RelayConnection&, std::string const& client_id)>;

    // Call update() to start. Connections on one thread may share `read_buffer`.
    RelayConnection(Tcp::socket caller, std::string server, std::uint16_t server_port,
                    std::span<char> read_buffer, Router router);

    void rewrite_client_id(QuotaClientIds const& ids) { rewriter_.emplace(ids); }
    void route(std::string caller, RelayPath& to_server, RelayPath& to_caller, sim::Chance& chance);

    // Delivers the bytes that are due and waits for the next event. Call it when a path changes.
    void update();
    // Closes the end that belongs to a killed process, if there is one.
    void disconnect(std::string const& process);
    void reset();
    bool is_closed() const { return !caller_.socket.is_open() && !server_.socket.is_open(); }

private:
    struct Side {
        Tcp::socket socket;
        std::string process{};
        RelayPath* path{nullptr};  // The path and the lane lead away from this side.
        std::optional<RelayLane> lane{};
        bool is_full{false};   // The socket accepts no more bytes for now.
        bool is_reset{false};  // A write failed. Bytes received earlier are still read.
        bool awaits_read{false};
        bool awaits_write{false};

        std::size_t write(std::string_view bytes);
        bool accepts_more() const { return !is_full || !socket.is_open(); }
    };

    bool is_routed() const { return caller_.lane.has_value(); }
    Side& peer_of(Side const& side) { return &side == &caller_ ? server_ : caller_; }
    void simulate_handshake(sim::Instant now);
    void connect_to_server();
    void read(Side& from);
    void forward(Side& from, std::string_view bytes);
    void deliver(Side& to, sim::Instant now);
    void await_socket(Side& side);
    void await_deadline();
    sim::Instant next_deadline() const;

    Side caller_;
    Side server_;
    std::uint16_t server_port_;
    std::span<char> read_buffer_;
    Router router_;
    boost::asio::steady_timer timer_;
    sim::Instant deadline_{sim::Instant::never()};
    std::string unrouted_bytes_;
    std::optional<ClientIdRewriter> rewriter_;
    bool handshake_done_{false};
    sim::Instant handshake_start_;
    sim::Instant syn_at_;
    int syn_retries_{0};
};

}  // namespace odradek::cli
