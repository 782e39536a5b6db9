// Tests the effects of link faults on connections: holds, delays, loss and resets.
#include <doctest/doctest.h>

#include "sim/ensure.h"
#include "sim/network/network.h"
#include "tests/support/network_world.h"

namespace odradek::tests::link_faults_test {

using namespace odradek::sim;
using namespace odradek::sim::literals;
using odradek::test::Handles;
using odradek::test::World;

// -- Hold and release --

TEST_CASE("a hold keeps everything, however long, and its release lets it arrive at once, in order")
{
    World world;
    world.open();
    world.open(World::client, {World::server, 1});
    world.network.hold(World::here, World::there);
    world.send(1, 100, {}, World::client, {World::server, 1});
    world.send(2);
    world.run_for(500_us);
    world.send(3);
    world.run_for(2000_s);
    CHECK(world.story() == "");
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    world.reply(world.seen[1].input.request, Network::no_handle);
    world.run_all();
    CHECK(world.story() == "2000.0205 s: 1 request 1\n"
                           "2000.0205 s: 1 request 2\n"
                           "2000.0205 s: 1 request 3\n");
}

TEST_CASE("a message that arrives after the release is not hurried")
{
    World world;
    world.open();
    world.network.hold(World::here, World::there);
    world.send(1);
    world.run_for(500_us);
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n");
}

TEST_CASE("of two holds on one link, the last release counts")
{
    World world;
    world.open();
    world.network.hold(World::here, World::there);
    world.network.hold(World::here, World::there);
    world.send(1);
    world.run_for(10_ms);
    world.network.release(world.agenda, World::here, World::there);
    world.run_for(10_ms);
    CHECK(world.story() == "");
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "30 ms: 1 request 1\n");
}

TEST_CASE("a hold keeps handshakes and resets, too")
{
    World world;
    world.network.hold(World::here, World::there);
    world.connect();
    world.run_for(300_s);
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "300.001 s: 0 connected\n");
}

TEST_CASE("a cut wins over a hold")
{
    World world;
    world.open();
    world.network.hold(World::here, World::there);
    world.network.block(World::here, World::there);
    world.send(1);
    world.run_for(10_ms);
    world.network.release(world.agenda, World::here, World::there);
    world.run_for(10_ms);
    CHECK(world.story() == "");
    world.network.hold(World::here, World::there);
    world.network.unblock(World::here, World::there);
    world.run_for(1_s);
    CHECK(world.story() == "");
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "1.03 s: 1 request 1\n");
}

TEST_CASE("a hold keeps retransmissions, too")
{
    World world;
    world.open();
    world.cut(World::here, World::there);
    world.send(1);
    world.run_for(10_ms);
    world.network.hold(World::here, World::there);
    world.network.unblock(World::here, World::there);
    world.run_for(1_s);
    world.network.unblock(World::there, World::here);
    world.run_for(10_s);
    CHECK(world.story() == "");
    world.network.release(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "11.02 s: 1 request 1\n");
}

// -- Faults --

TEST_CASE("a slow link is slow while the fault lasts, in its direction")
{
    World world;
    world.open();
    std::uint32_t const slow = world.network.add_fault(
        World::here, World::there, {.is = {.latency = 400_ms}, .has_latency = true});
    world.send(1);
    world.run_for(500_ms);
    world.reply(world.last_request(), 11);
    world.network.remove_fault(slow);
    CHECK_THROWS_AS(world.network.remove_fault(slow), BrokenLaw);
    world.send(2);
    world.run_all();
    CHECK(world.story() == "411 ms: 1 request 1\n"
                           "511 ms: 0 response 11\n"
                           "511 ms: 1 request 2\n");
}

TEST_CASE("a message that is lost for good times the connection out for its sender")
{
    World world;
    world.open();
    world.send(1);
    std::uint32_t const loss =
        world.network.add_fault(World::here, World::there, {.is = {.loss = {1, 1}}});
    world.send(2);
    world.network.remove_fault(loss);
    world.send(3);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "924.61 s: 0 disconnected, timed out\n");
    CHECK(world.dropped() == Handles{2, 3});
}

TEST_CASE("a reset in place of a message is seen by both ends, after what was sent before")
{
    World world;
    world.open();
    world.send(1);
    world.network.add_fault(World::here, World::there, {.is = {.reset = {1, 1}}});
    world.send(2);
    world.run_for(2_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "11 ms: 0 disconnected, reset\n"
                           "11 ms: 1 disconnected, reset\n");
    CHECK(world.seen[1].input.end == End::client);
    CHECK(world.seen[2].input.end == End::server);
    CHECK(!world.reply(world.last_request(), 11));
    CHECK(world.dropped() == Handles{2});
}

TEST_CASE("resetting the connections of two hosts breaks these at once, cut or not, and no others")
{
    World world;
    world.open();
    world.open(World::client, {World::second, 0});
    world.open(World::server, {World::neighbor, 0});
    world.cut(World::here, World::there);
    world.connect(World::client, {World::server, 1});
    world.send(1);
    world.network.reset_connections(world.agenda, World::there, World::here);
    CHECK(!world.send(2));
    world.run_all();
    CHECK(world.story() == "30 ms: 0 disconnected, reset\n"
                           "30 ms: 1 disconnected, reset\n"
                           "30 ms: 1 disconnected, reset\n"
                           "30 ms: 3 disconnected, reset\n"
                           "30 ms: 0 disconnected, reset\n");
    CHECK(world.dropped() == Handles{1});
    CHECK(world.send(3, 100, {}, World::client, {World::second, 0}));
}

TEST_CASE("a server is not notified of a connection that is reset during the handshake")
{
    World world;
    world.connect();
    world.run_for(1500_us);
    world.network.reset_connections(world.agenda, World::here, World::there);
    world.run_all();
    CHECK(world.story() == "1.5 ms: 0 disconnected, reset\n");
}

TEST_CASE("a process that connects anew before it is told of a reset is not told any more")
{
    World world;
    world.open();
    world.network.reset_connections(world.agenda, World::here, World::there);
    world.connect();
    world.run_all();
    CHECK(world.story() == "10 ms: 1 disconnected, reset\n"
                           "12 ms: 0 connected\n");
}

TEST_CASE("a process that dies before it is told of a reset is not told any more")
{
    World world;
    world.open();
    world.network.reset_connections(world.agenda, World::here, World::there);
    world.die(World::server);
    world.network.process_started(World::server);
    world.run_all();
    CHECK(world.story() == "10 ms: 0 disconnected, reset\n");
}

}  // namespace odradek::tests::link_faults_test
