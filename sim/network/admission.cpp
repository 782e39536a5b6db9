// A server's connection limits (AcceptRules). The kernel completes the handshake before the server
// accepts a connection, so a client sees a limit only as silence or as a disconnect.
#include <algorithm>
#include <utility>

#include "sim/network/network.h"

namespace odradek::sim {

void Network::set_accept_rules(NodeId server, AcceptRules rules)
{
    nodes_[server.value].accepts = rules;
}

void Network::set_listening(NodeId server, bool is_listening, std::uint32_t other_port)
{
    nodes_[server.value].is_listening = is_listening;
    nodes_[server.value].other_port = other_port;
}

bool Network::is_port_open(Connection const& connection) const
{
    Node const& server = nodes_[connection.nodes[at(End::server)].value];
    return server.is_listening ||
           (connection.channel < 32 && (server.other_port >> connection.channel & 1U) != 0);
}

void Network::close_connections(Agenda& agenda, Chance& chance, NodeId server)
{
    for (std::uint32_t index = 0; index < connections_.size(); ++index)
        if (Connection const& connection = connections_[index];
            connection.in_use && connection.nodes[at(End::server)] == server &&
            connection.ends[at(End::server)] == EndState::open && !is_port_open(connection))
            close_end(agenda, chance, index, End::server, agenda.now());
}

// The open connections above the server's limit, starting with the one that was idle longest.
std::vector<RequestId> Network::excess(NodeId server) const
{
    struct Open {
        Instant last_arrival;
        RequestId connection;
    };
    std::vector<Open> open;
    for (std::uint32_t index = 0; index < connections_.size(); ++index) {
        Connection const& candidate = connections_[index];
        if (candidate.in_use && candidate.nodes[at(End::server)] == server &&
            !candidate.is_waiting && candidate.ends[at(End::server)] == EndState::open)
            open.push_back({candidate.lanes[at(End::client)].last_arrival,
                            {index, candidate.generation, 0, candidate.nodes[at(End::client)]}});
    }
    std::stable_sort(open.begin(), open.end(),
                     [](Open const& a, Open const& b) { return a.last_arrival < b.last_arrival; });
    std::size_t const limit = nodes_[server.value].accepts.open;
    std::vector<RequestId> excess;
    for (std::size_t i = 0; i + limit < open.size(); ++i)
        excess.push_back(open[i].connection);
    return excess;
}

// Linux ignores a SYN while the accept queue is full, and the client retransmits it.
bool Network::is_heard(std::uint32_t index) const
{
    Node const& server = nodes_[connections_[index].nodes[at(End::server)].value];
    return server.waiting.size() < server.accepts.backlog;
}

// Whether the server is below its limit of open connections.
bool Network::has_place(NodeId server) const
{
    std::uint32_t const limit = nodes_[server.value].accepts.open;
    return limit == AcceptRules::any ||
           std::count_if(
               connections_.begin(), connections_.end(), [&](Connection const& candidate) {
                   return candidate.in_use && candidate.nodes[at(End::server)] == server &&
                          !candidate.is_waiting &&
                          candidate.ends[at(End::server)] == EndState::open;
               }) < std::int64_t{limit};
}

// Accepts or queues a connection whose handshake the kernel has completed.
void Network::admit(Agenda& agenda, Chance& chance, std::uint32_t index)
{
    Connection& connection = connections_[index];
    NodeId const server = connection.nodes[at(End::server)];
    connection.is_waiting = true;
    if (nodes_[server.value].waiting.empty() && has_place(server))
        return take_in(agenda, chance, index);
    unheard_.push_back(
        {server, connection.nodes[at(End::client)], true, nodes_[server.value].accepts.open});
    nodes_[server.value].waiting.push_back({index, connection.generation});
    ++waiting_;
}

// Accepts a connection, and closes it at once if the client's host exceeds the per-host limit.
void Network::take_in(Agenda& agenda, Chance& chance, std::uint32_t index)
{
    Connection& connection = connections_[index];
    connection.is_waiting = false;
    NodeId const server = connection.nodes[at(End::server)];
    HostId const from = host_at(connection, End::client);
    std::uint32_t const limit = nodes_[server.value].accepts.of_host;
    auto const is_open_from_host = [&](Connection const& candidate) {
        return candidate.in_use && candidate.nodes[at(End::server)] == server &&
               !candidate.is_waiting && candidate.ends[at(End::server)] == EndState::open &&
               host_at(candidate, End::client) == from;
    };
    if (limit != AcceptRules::any && std::count_if(connections_.begin(), connections_.end(),
                                                   is_open_from_host) > std::int64_t{limit}) {
        unheard_.push_back({server, connection.nodes[at(End::client)], false, limit});
        close_end(agenda, chance, index, End::server, agenda.now());
    } else if (!connection.unread.empty()) {
        connection.reads_on_at = agenda.now();
        schedule_next_request(agenda, index);
    }
}

// Accepts queued connections while there is capacity, skipping those that have been closed.
void Network::admit_waiting(Agenda& agenda, Chance& chance, NodeId server)
{
    std::vector<Waiting>& waiting = nodes_[server.value].waiting;
    while (!waiting.empty()) {
        Waiting const first = waiting.front();
        Connection const& connection = connections_[first.connection];
        bool const is_open = connection.generation == first.generation &&
                             connection.ends[at(End::server)] == EndState::open;
        if (is_open && !has_place(server))
            return;
        waiting.erase(waiting.begin());
        --waiting_;
        if (is_open)
            take_in(agenda, chance, first.connection);
    }
}

void Network::forget_waiting(NodeId server)
{
    std::vector<Waiting>& waiting = nodes_[server.value].waiting;
    waiting_ -= waiting.size();
    waiting.clear();
}

}  // namespace odradek::sim
