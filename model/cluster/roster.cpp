#include "model/cluster/roster.h"

#include <algorithm>

namespace odradek::kafka {

// NodeIds are assigned in order, so these lists are sorted and usually have no gaps.
static std::optional<std::size_t> index_among(NodeId node, std::vector<NodeId> const& nodes)
{
    if (nodes.empty() || node < nodes.front() || nodes.back() < node)
        return std::nullopt;
    std::size_t const guess = node.value - std::size_t{nodes.front().value};
    if (guess < nodes.size() && nodes[guess] == node)
        return guess;
    auto const found = std::lower_bound(nodes.begin(), nodes.end(), node);
    return *found == node ? std::optional(static_cast<std::size_t>(found - nodes.begin()))
                          : std::nullopt;
}

void Roster::add_server(NodeId node, std::initializer_list<Role> roles)
{
    servers_.push_back(node);
    for (Role const role : roles)
        by_role_[static_cast<std::size_t>(role)].push_back(node);
    in_quorum_.assign(quorum().empty() ? 0 : quorum().back().value + std::size_t{1}, 0);
    for (NodeId const member : quorum())
        in_quorum_[member.value] = 1;
}

void Roster::add_client(Client const& client)
{
    clients_.push_back(client.node);
    plans_.push_back(client);
}

bool Roster::is_server(NodeId node) const { return index_among(node, servers_).has_value(); }

std::optional<std::int32_t> Roster::number_of(Role role, NodeId node) const
{
    auto const index = index_among(node, all(role));
    return index ? std::optional(static_cast<std::int32_t>(*index)) : std::nullopt;
}

std::optional<NodeId> Roster::broker_node(BrokerId id) const
{
    std::int32_t const index = id.value - first_broker_.value;
    if (index < 0 || index >= static_cast<std::int32_t>(brokers().size()))
        return std::nullopt;
    return brokers()[static_cast<std::size_t>(index)];
}

BrokerId Roster::broker_id(NodeId node) const
{
    auto const index = index_among(node, brokers());
    return index ? BrokerId{first_broker_.value + static_cast<std::int32_t>(*index)} : no_broker;
}

std::optional<std::uint32_t> Roster::client_number(NodeId node) const
{
    auto const index = index_among(node, clients_);
    return index ? std::optional(static_cast<std::uint32_t>(*index)) : std::nullopt;
}

}  // namespace odradek::kafka
