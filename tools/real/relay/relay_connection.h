// One connection through a relay: from who called to the server behind it. What one end sends is
// kept here until it arrives at the other.
//
// One thing differs from a network that is cut: the caller's own kernel has connected it at once,
// so a cut shows as a first request without an answer, not as a SYN without one. The server hears
// of it when a SYN would have got through, and the caller is let go when Kafka's patience with a
// SYN ends.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/random/chance.h"
#include "sim/time.h"
#include "tools/real/relay/client_id_rewriter.h"
#include "tools/real/relay/relay_lane.h"
#include "tools/real/relay/relay_path.h"
#include "tools/real/relay/relay_socket.h"
#include "tools/real/relay/relay_watch.h"

namespace odradek::cli {

class RelayConnection {
public:
    enum class End : std::uint8_t { caller, server };

    // In `watch` its ends are called `name` and `name + 1`.
    RelayConnection(RelayWatch& watch, std::uint64_t name, RelaySocket caller, std::string server,
                    std::uint16_t behind);

    std::string const& server() const { return server_; }
    // What the caller has said before anybody knew who it is.
    std::string const& first_words() const { return first_words_; }
    bool has_caller() const { return lanes_.has_value(); }
    // Before calls().
    void rewrite_client_id(QuotaClientIds const& ids) { rewriter_.emplace(ids); }
    void calls(std::string caller, RelayPath& to_server, RelayPath& to_caller, sim::Chance& chance,
               sim::Instant now);

    // An end has something to say, which is read into `room`, or can hear more.
    void read(End end, std::span<char> room, sim::Instant now);
    void writable(End end, sim::Instant now);
    // Hands on what arrives by now.
    void look(sim::Instant now);
    sim::Instant next() const;  // When to look again; a change of its paths is another reason.

    // This process was killed: whatever it had at this connection is gone.
    void lose(std::string const& process, sim::Instant now);
    void reset();
    bool is_over() const { return !caller_.socket.is_open() && !server_end_.socket.is_open(); }

private:
    struct Side {
        RelaySocket socket;
        std::uint64_t name{0};
        bool is_full{false};   // It takes no more for now.
        bool is_reset{false};  // Writing has shown it; what it has said before is still read.
        RelayWatch::For watched{RelayWatch::For::reading};

        std::size_t write(std::string_view bytes);
        bool takes_more() const { return !is_full || !socket.is_open(); }
    };
    struct Lanes {
        RelayLane to_server;
        RelayLane to_caller;
    };

    Side& side(End end) { return end == End::caller ? caller_ : server_end_; }
    RelayLane& lane_from(End end)
    {
        return end == End::caller ? lanes_->to_server : lanes_->to_caller;
    }
    void hand_on(End from, std::string_view bytes, sim::Instant now);
    void connect(sim::Instant now);
    void deliver(End to, sim::Instant now);
    void watch(End end);

    RelayWatch& watch_;
    Side caller_;
    Side server_end_;
    std::string server_;
    std::uint16_t behind_;
    std::string caller_name_;
    std::string first_words_;
    std::optional<ClientIdRewriter> rewriter_;
    std::optional<Lanes> lanes_;
    RelayPath* to_server_{nullptr};
    RelayPath* to_caller_{nullptr};
    // Until the server has heard of it.
    bool is_connected_{false};
    sim::Instant began_;
    sim::Instant syn_at_;
    int syns_{0};
};

}  // namespace odradek::cli
