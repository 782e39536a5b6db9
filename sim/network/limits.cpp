// Delays messages according to the network cards of both hosts and the buffers of both sockets.
#include <algorithm>
#include <utility>

#include "sim/network/network.h"

namespace odradek::sim {

void Network::set_buffers(NodeId node, End end, SocketBuffers buffers,
                          std::optional<std::uint8_t> channel)
{
    std::vector<BufferRule>& rules = nodes_[node.value].buffers;
    std::erase_if(
        rules, [&](BufferRule const& rule) { return rule.end == end && rule.channel == channel; });
    rules.push_back({end, channel, buffers});
}

SocketBuffers Network::buffers_of(NodeId node, End end, std::uint16_t channel) const
{
    SocketBuffers found;
    for (BufferRule const& rule : nodes_[node.value].buffers) {
        if (rule.end == end && rule.channel == channel)
            return rule.buffers;
        if (rule.end == end && !rule.channel)
            found = rule.buffers;
    }
    return found;
}

void Network::find_limits(std::uint32_t index)
{
    Connection& connection = connections_[index];
    HostId const hosts[2] = {host_at(connection, End::client), host_at(connection, End::server)};
    if (hosts[0] == hosts[1])
        return;
    bool const has_card =
        topology_.card(hosts[0]) != nullptr || topology_.card(hosts[1]) != nullptr;
    for (End const sender : {End::client, End::server}) {
        End const receiver = other(sender);
        std::uint64_t const send_bytes =
            buffers_of(connection.nodes[at(sender)], sender, connection.channel).send;
        std::uint64_t const receive_bytes =
            buffers_of(connection.nodes[at(receiver)], receiver, connection.channel).receive;
        std::uint64_t const window = send_bytes == 0 || receive_bytes == 0
                                         ? std::max(send_bytes, receive_bytes)
                                         : std::min(send_bytes, receive_bytes);
        details_[index][at(sender)].window = Window(window);
        connection.lanes[at(sender)].is_limited = has_card || window != 0;
    }
}

Transit Network::transit(Instant now, NodeId client, NodeId server) const
{
    using Stage = Transit::Stage;
    Transit found;
    Instant longest = now + Duration{2'000'000};  // A shorter queue is no congestion.
    auto const consider = [&](Instant busy_until, Transit const& limit) {
        if (busy_until > longest) {
            longest = busy_until;
            found = limit;
        }
    };
    for (Dialed const& dialed : nodes_[client.value].dialed) {
        Connection const& connection = connections_[dialed.connection];
        if (connection.nodes[at(End::server)] != server ||
            details_[dialed.connection][at(End::client)].is_forgotten)
            continue;
        if (connection.is_serving && connection.ends[at(End::server)] == EndState::open)
            found.stage = std::max(found.stage, Stage::at_server);
        for (End const sender : {End::client, End::server}) {
            Lane const& lane = connection.lanes[at(sender)];
            if (lane.parked)
                found.stage = std::max(found.stage, Stage::retransmission);
            if (lane.parked || lane.last_arrival <= now)
                continue;
            found.stage = std::max(found.stage,
                                   lane.last_departure > now ? Stage::at_server : Stage::on_wire);
            bool const from_server = sender == End::server;
            Link const& link = topology_.link(lane.link);
            consider(link.wire().busy_until(now), {Stage::link, false, link.bandwidth()});
            if (auto const& card = topology_.card_of(host_at(connection, sender)))
                consider(card->out.busy_until(), {Stage::card, from_server, card->speed.sends});
            if (auto const& card = topology_.card_of(host_at(connection, other(sender))))
                consider(card->in.busy_until(), {Stage::card, !from_server, card->speed.receives});
            LaneDetails const& details = details_[dialed.connection][at(sender)];
            bool const by_sender =
                buffers_of(connection.nodes[at(sender)], sender, connection.channel).send ==
                details.window.size();
            consider(details.window.busy_until() - details.latency,
                     {by_sender ? Stage::send_buffer : Stage::receive_buffer,
                      by_sender == from_server, details.window.size()});
        }
    }
    return found;
}

// The cards, the link and the window work in parallel, so the slowest determines the delay.
void Network::hold_back(Instant now, std::uint32_t index, End sender, Segment& segment,
                        std::uint64_t bytes)
{
    Connection const& connection = connections_[index];
    LaneDetails& lane = details_[index][at(sender)];
    lane.latency = segment.arrival - segment.left;
    Duration const return_latency = details_[index][at(other(sender))].latency;
    Duration const round_trip =
        lane.latency + (return_latency.ns != 0 ? return_latency : lane.latency);
    Instant left = lane.window.leave(segment.departure, bytes, round_trip);
    if (Card* const card = topology_.card(host_at(connection, sender)))
        left = std::max(left, segment.departure + card->out.pass(now, bytes, card->speed.sends));
    if (Card* const card = topology_.card(host_at(connection, other(sender))))
        left = std::max(left, segment.departure + card->in.pass(now, bytes, card->speed.receives));
    segment.left = std::max(segment.left, left);
    segment.arrival = segment.left + lane.latency;
    if (sender == End::client)
        segment.rest = lane.window.rest(bytes, round_trip);
}

}  // namespace odradek::sim
