// The causes of a failed connection that lie outside the links: idle timeouts of a server or of a
// load balancer, and addresses that cannot be reached.
#include <algorithm>

#include "sim/network/network.h"

namespace odradek::sim {

Instant Network::last_traffic(Connection const& connection)
{
    return std::max(connection.lanes[0].last_arrival, connection.lanes[1].last_arrival);
}

// -- A load balancer or NAT

void Network::set_load_balancer(NodeId client, LoadBalancer balancer)
{
    nodes_[client.value].balancer = balancer;
    has_load_balancers_ = true;
}

// Returns false if the segment passes. Otherwise marks it to cause a reset or a timeout.
bool Network::drops_at_load_balancer(std::uint32_t index, End sender, Segment& segment)
{
    Connection const& connection = connections_[index];
    Node& client = nodes_[connection.nodes[at(End::client)].value];
    bool& is_forgotten = details_[index][0].is_forgotten;
    Duration const idle = segment.departure - last_traffic(connection);
    if (!client.balancer || (!is_forgotten && idle < client.balancer->idle_timeout))
        return false;
    is_forgotten = true;
    if (segment.kind == Segment::Kind::message &&
        !std::exchange(details_[index][0].has_lost_message, true) &&
        client.dropped_connections.count++ == 0)
        client.dropped_connections.first = segment.departure;
    segment.left = segment.arrival = segment.departure;
    // A reset reaches only the sender, so it does not tell the other end about a close.
    if (client.balancer->resets && segment.kind == Segment::Kind::message &&
        sender == End::client) {
        segment.kind = Segment::Kind::breaking;
        return true;
    }
    segment.kind = Segment::Kind::doomed;
    for (int i = 0; i <= rules_.retransmissions_max; ++i)
        segment.arrival = segment.arrival + rules_.retransmit_after(i);
    return true;
}

// -- A server's own timeout

void Network::set_idle_timeout(NodeId server, Duration timeout)
{
    nodes_[server.value].idle_timeout = timeout;
}

Network::IdleConnections Network::idle_connections(Instant now) const
{
    IdleConnections idle;
    for (Node const& node : nodes_)
        if (node.idle_timeout)
            idle.next = std::min(idle.next, now + *node.idle_timeout);
    for (std::uint32_t index = 0; index < connections_.size(); ++index) {
        Connection const& connection = connections_[index];
        NodeId const server = connection.nodes[at(End::server)];
        if (!connection.in_use || connection.ends[at(End::server)] != EndState::open ||
            connection.is_waiting || is_parked(connection) || !nodes_[server.value].idle_timeout)
            continue;
        Instant const expiry = last_traffic(connection) + *nodes_[server.value].idle_timeout;
        if (expiry <= now)
            idle.expired.emplace_back(server, RequestId{index, connection.generation, 0,
                                                        connection.nodes[at(End::client)]});
        else
            idle.next = std::min(idle.next, expiry);
    }
    return idle;
}

// -- Addresses

void Network::add_address_fault(AddressFault fault) { address_faults_.insert(fault); }

void Network::remove_address_fault(AddressFault fault)
{
    address_faults_.erase(address_faults_.find(fault));
}

std::optional<AddressFault> Network::address_fault(HostId from, HostId to) const
{
    auto const found = address_faults_.lower_bound({from, to, false});
    return found != address_faults_.end() && found->from == from && found->to == to
               ? std::optional{*found}
               : std::nullopt;
}

bool Network::lacks_address(NodeId client, NodeId server) const
{
    return address_fault(host_of(client), host_of(server)) &&
           std::ranges::none_of(nodes_[client.value].dialed, [&](Dialed const& dialed) {
               Connection const& connection = connections_[dialed.connection];
               return connection.nodes[at(End::server)] == server &&
                      connection.ends[at(End::client)] == EndState::open;
           });
}

// Returns false if the SYN reaches the server.
bool Network::misses_address(Agenda& agenda, Chance& chance, std::uint32_t index)
{
    Connection const& connection = connections_[index];
    auto const fault =
        address_fault(host_at(connection, End::client), host_at(connection, End::server));
    if (!fault)
        return false;
    FailedConnections& failed = nodes_[connection.nodes[at(End::server)].value].missed_connections;
    if (connection.connect_retries == 0 && failed.count++ == 0)
        failed.first = agenda.now();
    if (fault->fails_at_once)
        send_packet(agenda, chance, index, End::server, Segment::Kind::refusal, agenda.now());
    else
        schedule_connect_retry(agenda, index);
    return true;
}

}  // namespace odradek::sim
