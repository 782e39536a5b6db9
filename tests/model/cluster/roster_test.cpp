// Tests the roles and numbering of a cluster's processes.
#include <doctest/doctest.h>

#include <utility>
#include <vector>

#include "model/cluster/roster.h"

namespace odradek::kafka::test {

namespace {

using Role = Roster::Role;
using Nodes = std::vector<NodeId>;

}  // namespace

TEST_CASE("a broker that is a controller too is one server with both roles")
{
    Roster roster(BrokerId{5});
    roster.add_server(NodeId{0}, {Role::controller, Role::broker});
    roster.add_server(NodeId{1}, {Role::broker});

    CHECK(roster.servers() == Nodes{NodeId{0}, NodeId{1}});
    CHECK(roster.controllers() == Nodes{NodeId{0}});
    CHECK(roster.brokers() == Nodes{NodeId{0}, NodeId{1}});
    CHECK(roster.broker_id(NodeId{1}) == BrokerId{6});
    CHECK(roster.broker_node(BrokerId{5}) == NodeId{0});
    CHECK_FALSE(roster.broker_node(BrokerId{4}));
    CHECK_FALSE(roster.broker_node(BrokerId{7}));
    CHECK_FALSE(roster.is_in_quorum(NodeId{1}));
}

TEST_CASE("a server that is neither broker nor controller is a server all the same")
{
    Roster roster;
    roster.add_server(NodeId{0}, {Role::zookeeper});
    roster.add_server(NodeId{1}, {Role::broker});

    CHECK(roster.is_server(NodeId{0}));
    CHECK_FALSE(roster.is_broker(NodeId{0}));
    CHECK(roster.is_in_quorum(NodeId{0}));
    CHECK(roster.all(Role::zookeeper) == Nodes{NodeId{0}});
    CHECK(roster.broker_id(NodeId{1}) == BrokerId{1});
}

TEST_CASE("clients are numbered among all and in their workload")
{
    Roster roster;
    for (std::uint16_t const node : {3, 4, 5}) {
        Roster::Client client;
        client.node = NodeId{node};
        client.workload = node < 5 ? 0 : 1;
        roster.add_client(client);
    }

    CHECK(roster.client_number(NodeId{5}) == 2);
    CHECK_FALSE(roster.client_number(NodeId{0}));
    std::vector<std::pair<NodeId, std::int32_t>> numbers;
    for (std::uint32_t const workload : {0, 1})
        roster.for_each_of(workload, [&](Roster::Client const& client, std::int32_t number) {
            numbers.emplace_back(client.node, number);
        });
    CHECK(numbers == std::vector<std::pair<NodeId, std::int32_t>>{
                         {NodeId{3}, 0}, {NodeId{4}, 1}, {NodeId{5}, 0}});
}

}  // namespace odradek::kafka::test
