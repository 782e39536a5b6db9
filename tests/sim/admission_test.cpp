// Tests a server's connection limits, and their effect on the clients that it does not accept.
#include <doctest/doctest.h>

#include "tests/support/network_world.h"

namespace odradek::tests::admission_test {
namespace {

using namespace odradek::test;
using namespace odradek::sim::literals;

TEST_CASE("a connection over the limit waits in the backlog until another one closes")
{
    World world;
    world.network.set_accept_rules(World::server, {.open = 1});
    world.open();
    world.open(World::neighbor);
    CHECK(world.send(7, 100, {}, World::neighbor));
    CHECK(world.send(8));
    world.run_for(1_s);
    CHECK(world.story() == "21 ms: 1 request 8\n");
    world.seen.clear();
    SUBCASE("its client closes it")
    {
        CHECK(world.reply(RequestId{0, 0, 8, World::client}, 9));
        world.close();
    }
    SUBCASE("the server does")
    {
        world.network.hang_up(world.agenda, world.chance, World::server,
                              RequestId{0, 0, 8, World::client}, world.now());
    }
    world.run_for(10_ms);
    CHECK(world.seen.back().input.kind == Kind::request);
    CHECK(world.seen.back().input.handle == 7);
}

TEST_CASE("a closed connection leaves the backlog")
{
    World world;
    world.network.set_accept_rules(World::server, {.open = 1});
    world.open();
    world.open(World::neighbor);
    world.close(World::neighbor);
    world.open(World::second);
    CHECK(world.send(7, 100, {}, World::second));
    world.close();
    world.run_for(20_ms);
    CHECK(world.last_request().client == World::second);
}

TEST_CASE("a connection attempt gets no response while the backlog is full")
{
    World world;
    world.network.set_accept_rules(World::server, {.open = 1, .backlog = 1});
    world.open();
    world.open(World::neighbor);
    world.connect(World::second);
    world.run_for(2_s);
    CHECK(world.seen.empty());
    world.close();  // The neighbour is accepted, which frees its backlog slot.
    world.run_for(10_s);
    CHECK(world.seen.back().input.kind == Kind::connected);
    CHECK(world.seen.back().input.to == World::second);
}

TEST_CASE("a connection over the per-host limit is closed at once")
{
    World world;
    world.network.set_accept_rules(World::server, {.of_host = 1});
    world.open();
    world.open(World::second);  // Another host.
    world.connect(World::neighbor);
    world.run_for(1_s);
    CHECK(world.story() == "22 ms: 3 connected\n22 ms: 3 disconnected, closed\n");
    CHECK(world.send(7));
    REQUIRE(world.network.unheard().size() == 1);
    CHECK(world.network.unheard().front().client == World::neighbor);
}

TEST_CASE("lowering the limit selects the least recently used connections for closing")
{
    World world;
    for (NodeId const node : {World::client, World::second, World::neighbor})
        world.open(node);
    CHECK(world.send(1));
    world.run_for(10_ms);
    CHECK(world.network.excess(World::server).empty());
    world.network.set_accept_rules(World::server, {.open = 1});
    auto const excess = world.network.excess(World::server);
    REQUIRE(excess.size() == 2);
    CHECK(excess[0].client == World::second);
    CHECK(excess[1].client == World::neighbor);
}

}  // namespace
}  // namespace odradek::tests::admission_test
