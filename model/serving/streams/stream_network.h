// Carries the TCP connections (streams) between programs, services and HTTP callers over the
// simulated network. It knows no protocol: a request is the data that a client sends before a
// response.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/wire.h"
#include "model/base/process/out.h"
#include "model/cluster/external/gateway.h"
#include "model/scenario/action.h"
#include "sim/network/connection.h"
#include "sim/trace/note.h"

namespace odradek::kafka::serving {

class StreamNetwork {
public:
    using World = ExternalGateway::World;

    // A process uses the lower channels for its connections to brokers.
    static constexpr std::uint16_t first_channel = 0x8000;

    void apply(World const& world, ExternalInput const& input);
    ConnectionId new_simulated_stream() { return next_simulated_ += 2; }
    // A stream to an instance that bypasses the network and its faults.
    ConnectionId open_local_stream(std::uint32_t server, std::uint16_t port);
    std::vector<ExternalOutput> take_outputs() { return std::exchange(outputs_, {}); }

    // The event belongs to the process that ran last. Returns false if it concerns no stream.
    bool on_event(World const& world, WireEvent const& event,
                  std::vector<Observation>& observations);
    // Closes the ends whose process or connection is gone.
    void poll(World const& world);
    std::optional<NodeId> next_to_flush(Engine const& engine) const;
    void flush(NodeId node, Out& out);
    bool has_unsent_data(NodeId node) const;

private:
    struct Segment : WirePayload {
        enum class Kind : std::uint8_t { open, data, shutdown };

        Kind kind{};
        ConnectionId receiver{0};
        std::uint32_t client{0};
        std::uint16_t port{0};
        std::string bytes;
    };

    // One end of a stream. The two ends are independent, because data can outlive the end that sent
    // it.
    struct End {
        enum class State : std::uint8_t { created, connecting, open };

        ConnectionId id{0};
        NodeId node;
        std::uint32_t incarnation{0};
        std::uint32_t client{0};  // The index of the process at the client end.
        Peer peer{};              // Only the client end has a channel.
        std::uint16_t port{0};
        State state{};
        bool is_closing{false};
        // A fault has dropped a segment. TCP delivers nothing after a lost segment.
        bool is_silenced{false};
        std::vector<sim::Ref<Segment>> unsent{};
        std::vector<sim::Note> notes{};
        // Only at the server end.
        RequestId connection{};
        std::string request{};  // The start of the request, until the response begins.
        std::optional<ServiceRequest> response{};
    };

    void open(World const& world, ExternalInput const& input);
    void relay_locally(ExternalInput const& input);
    void write(World const& world, End& end, std::string const& bytes);
    bool drops(World const& world, End& end, std::string const& request);
    void enqueue(End& end, Segment::Kind kind, std::string const& bytes = {});
    void receive(World const& world, Segment const& segment,
                 std::vector<Observation>& observations);
    void close(End& end);
    void disconnect(End& end);  // Closes it, and tells its owner.
    void erase(End const& end);

    std::map<ConnectionId, End> ends_;
    std::map<std::pair<NodeId, std::uint16_t>, ConnectionId> by_channel_;
    std::set<ConnectionId> pending_;  // The ends that need to connect, send or close.
    std::set<ConnectionId> local_ends_;
    std::uint16_t last_channel_{0};
    ConnectionId next_simulated_{first_simulated_stream};
    std::vector<ExternalOutput> outputs_;
};

}  // namespace odradek::kafka::serving
