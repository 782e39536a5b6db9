// The fast path for messages that no fault affects; part of network.h. It is most of the network's
// work, so it is inlined into the engine. The other paths are in network.cpp and tcp.cpp. A
// `handle` identifies a message that the engine stores, and `earliest` is the time at which it may
// leave.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/ensure.h"
#include "sim/network/network.h"

namespace odradek::sim {

// -- Sending --

// The client's connection to the server, or null. `found_at` caches the result of the search.
inline Network::Dialed const* Network::dialed_to(NodeId client, Peer server) const
{
    Node const& node = nodes_[client.value];
    std::vector<Dialed> const& dialed = node.dialed;
    std::uint32_t const wanted = key_of(server);
    std::uint8_t& hint =
        node.found_at[(server.node.value + 7U * server.channel) % node.found_at.size()];
    if (hint < dialed.size() && dialed[hint].server == wanted)
        return &dialed[hint];
    auto const found = std::partition_point(
        dialed.begin(), dialed.end(), [=](Dialed const& entry) { return entry.server < wanted; });
    auto const at = static_cast<std::size_t>(found - dialed.begin());
    hint = static_cast<std::uint8_t>(at);
    return at < dialed.size() && dialed[at].server == wanted ? &dialed[at] : nullptr;
}

inline std::uint32_t Network::find_request(NodeId server, RequestId const& request) const
{
    if (request.connection >= connections_.size())
        return nil;
    Connection const& connection = connections_[request.connection];
    bool const matches = connection.in_use && connection.generation == request.generation &&
                         connection.nodes[at(End::server)] == server;
    return matches && connection.ends[at(End::server)] == EndState::open ? request.connection : nil;
}

inline bool Network::send(Agenda& agenda, Chance& chance, NodeId client, Peer server,
                          std::int32_t correlation, std::uint32_t handle, std::uint64_t bytes,
                          Instant earliest)
{
    Dialed const* const dialed = dialed_to(client, server);
    if (dialed == nullptr)
        return false;
    std::uint32_t const index = dialed->connection;
    Connection const& connection = connections_[index];
    if (connection.ends[at(End::client)] != EndState::open)
        return false;
    if (is_parked(connection))
        end_parking(agenda, chance, index);  // The message queues behind the parked request.
    send_message(agenda, chance, index, End::client, handle, correlation, bytes, earliest);
    return true;
}

inline bool Network::reply(Agenda& agenda, Chance& chance, NodeId server, RequestId const& request,
                           std::uint32_t handle, std::uint64_t bytes, Instant earliest)
{
    std::uint32_t const index = find_request(server, request);
    if (index == nil)
        return false;
    Connection& connection = connections_[index];
    ENSURE(connection.is_serving && connection.serving == request.correlation,
           "a request must receive at most one response");
    connection.is_serving = false;
    if (connection.was_reset && (handle != no_handle || connection.unread.empty())) {
        free_connection(index);
        return false;
    }
    if (is_parked(connection))
        end_parking(agenda, chance, index);
    connection.reads_on_at = later(later(agenda.now(), earliest), connection.reads_on_at);
    if (handle != no_handle)
        send_message(agenda, chance, index, End::server, handle, request.correlation, bytes,
                     earliest);
    if (!connection.unread.empty())
        schedule_next_request(agenda, index);
    return true;
}

inline void Network::send_message(Agenda& agenda, Chance& chance, std::uint32_t index, End sender,
                                  std::uint32_t handle, std::int32_t correlation,
                                  std::uint64_t bytes, Instant earliest)
{
    ++messages_sent_;
    bytes_sent_ += bytes;
    std::uint32_t const place = segments_.add();
    Segment& segment = segments_[place];
    segment.kind = Segment::Kind::message;
    segment.handle = handle;
    segment.correlation = correlation;
    segment.departure = earliest;
    send_segment(agenda, chance, index, sender, place, bytes);
}

// -- Arriving --

// Header prediction (Jacobson, 1990): most events are the arrival of an unobstructed message, which
// on_arrival() would only deliver.
inline bool Network::is_read_at_once(Instant now, Event const& event) const
{
    Connection const& connection = connections_[static_cast<std::uint32_t>(event.payload)];
    if (connection.generation != event.payload >> 32 || waiting_ != 0 ||
        static_cast<Step>(event.aux) > Step::arrival_at_client)
        return false;
    End const sender = sender_of(event);
    Lane const& lane = connection.lanes[at(sender)];
    if (lane.under_way.empty() || lane.parked ||
        connection.ends[at(other(sender))] != EndState::open)
        return false;
    Segment const& segment = segments_[lane.under_way.first];
    if (segment.kind != Segment::Kind::message || segment.arrival > now ||
        (sender == End::client && is_muted(now, connection)))
        return false;
    return !topology_.has_obstacles() || is_clear(connection, sender);
}

inline NetworkInput Network::read_at_once(Event const& event)
{
    auto const index = static_cast<std::uint32_t>(event.payload);
    End const sender = sender_of(event);
    return read_message(index, other(sender),
                        segments_.pop(connections_[index].lanes[at(sender)].under_way));
}

inline NetworkInput Network::read_message(std::uint32_t index, End reader, std::uint32_t place)
{
    Connection& connection = connections_[index];
    Segment const& segment = segments_[place];
    NetworkInput input;
    input.kind = reader == End::server ? NetworkInput::Kind::request : NetworkInput::Kind::response;
    input.to = connection.nodes[at(reader)];
    input.end = reader;
    input.peer.node = connection.nodes[at(other(reader))];
    input.peer.channel = connection.channel;
    input.correlation = segment.correlation;
    input.handle = segment.handle;
    if (reader == End::server) {
        input.begun = later(segment.departure, connection.reads_on_at);
        input.request.connection = index;
        input.request.generation = connection.generation;
        input.request.correlation = segment.correlation;
        input.request.client = input.peer.node;
        connection.is_serving = true;
        connection.serving = segment.correlation;
    }
    segments_.free(place);
    return input;
}

}  // namespace odradek::sim
