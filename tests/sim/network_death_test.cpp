// Tests connections and in-flight messages when a process dies or its host loses power.
#include <doctest/doctest.h>

#include "sim/network/network.h"
#include "tests/support/network_world.h"

namespace odradek::tests::network_death_test {

using namespace odradek::sim;
using namespace odradek::sim::literals;
using odradek::test::at;
using odradek::test::Handles;
using odradek::test::World;

TEST_CASE("the clients of a process that dies see their connections closed after the latency")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.run_for(5_ms);
    RequestId const request = world.last_request();
    world.send(3);
    world.die(World::server);
    world.network.process_started(World::server);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "16 ms: 0 disconnected, closed\n");
    CHECK(world.dropped() == Handles{2, 3});
    CHECK(!world.reply(request, 11));
}

TEST_CASE("what a dead process had sent still arrives, what waited for its disk does not")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11);
    world.run_for(500_us);
    world.die(World::server);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "16 ms: 0 response 11\n"
                           "16.5 ms: 0 disconnected, closed\n");

    World late;
    late.open();
    late.send(1);
    late.run_for(5_ms);
    late.reply(late.last_request(), 11, at(15_ms + 600_us));
    late.run_for(500_us);
    late.die(World::server);
    late.run_all();
    CHECK(late.story() == "11 ms: 1 request 1\n"
                          "16.5 ms: 0 disconnected, closed\n");
    CHECK(late.dropped() == Handles{11});
}

TEST_CASE("the event of a cancelled message does not deliver the close early")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11, at(16_ms));  // Would arrive at 17 ms.
    world.network.set_default_quality({.latency = 5_ms});
    world.die(World::server);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 0 disconnected, closed\n");
}

TEST_CASE("the server of a client that dies gets what was sent, then learns it is closed")
{
    World world;
    world.open();
    world.send(1);
    world.send(2, 100, at(20_ms));
    world.run_for(500_us);
    world.die(World::client);
    world.network.process_started(World::client);
    CHECK(!world.send(3));
    world.run_for(5_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n");
    CHECK(world.reply(world.last_request(), 11));
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "15.5 ms: 1 disconnected, closed\n");
    CHECK(world.dropped() == Handles{2, 11});
}

TEST_CASE("a close that waited for the disk when its process died happens at once")
{
    World world;
    world.open();
    world.send(1, 100, at(50_ms));
    world.close();
    world.run_for(1_ms);
    world.die(World::client);
    world.run_all();
    CHECK(world.story() == "12 ms: 1 disconnected, closed\n");
    CHECK(world.dropped() == Handles{1});
}

TEST_CASE("a later incarnation gets nothing that was meant for an earlier one")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    RequestId const request = world.last_request();
    world.reply(request, 11);
    world.die(World::client);
    world.network.process_started(World::client);
    world.connect();
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "16 ms: 1 disconnected, closed\n"
                           "17 ms: 0 connected\n");
    CHECK(world.dropped() == Handles{11});
}

TEST_CASE("a kernel that outlives its process goes on to retransmit what was sent")
{
    World world;
    world.open();
    world.cut(World::here, World::there);
    world.send(1);
    world.run_for(5_ms);
    world.die(World::client);
    world.run_for(50_ms);
    world.heal(World::here, World::there);
    world.run_for(1_s);
    world.reply(world.last_request(), Network::no_handle);
    world.run_all();
    CHECK(world.story() == "211 ms: 1 request 1\n"
                           "1.065 s: 1 disconnected, closed\n");
}

TEST_CASE("a power loss is silent, and a send is reset once the host is back")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    world.seen.clear();
    world.lose_power(World::there);
    world.run_for(100_s);
    CHECK(world.story() == "");
    world.regain_power(World::there, World::server);
    world.run_for(100_s);
    CHECK(world.story() == "");
    CHECK(world.send(2));
    world.run_all();
    CHECK(world.story() == "200.017 s: 0 disconnected, reset\n");
    CHECK(world.dropped() == Handles{2});
}

TEST_CASE("what was sent to a host without power is reset by a retransmission")
{
    World world;
    world.open();
    world.send(1);
    world.lose_power(World::there);
    world.run_until(at(300_ms));
    CHECK(world.story() == "");
    world.network.host_has_power(World::there);  // The process stays down.
    world.run_all();
    CHECK(world.story() == "612 ms: 0 disconnected, reset\n");
    CHECK(world.dropped() == Handles{1});
}

TEST_CASE("a reset that is lost is asked for again by the next retransmission")
{
    World world;
    world.open();
    world.lose_power(World::there);
    world.regain_power(World::there, World::server);
    world.network.block(World::there, World::here);
    world.send(1);
    world.run_until(at(300_ms));
    world.network.unblock(World::there, World::here);
    world.run_all();
    CHECK(world.story() == "612 ms: 0 disconnected, reset\n");

    World never;
    never.open();
    never.lose_power(World::there);
    never.regain_power(World::there, World::server);
    never.network.block(World::there, World::here);
    never.send(1);
    never.run_all();
    CHECK(never.story() == "924.611 s: 0 disconnected, timed out\n");
}

TEST_CASE("what had left a host before it lost power still arrives, what had not does not")
{
    World world;
    world.network.set_default_quality({.latency = 1_ms, .bandwidth = 1'000'000});
    world.open();
    world.send(1, 1000);  // On the wire from 10 to 11 ms.
    world.send(2, 1000);  // From 11 to 12 ms.
    world.run_for(1500_us);
    world.lose_power(World::here);
    world.run_until(at(1_s));
    CHECK(world.story() == "12 ms: 1 request 1\n");
    CHECK(world.dropped() == Handles{2});
    // The server retransmits to a host that does not answer.
    CHECK(world.reply(world.last_request(), 11));
    world.run_until(at(1500_ms));
    world.regain_power(World::here, World::client);
    world.run_all();
    CHECK(world.seen.back().input.to == World::server);
    CHECK(world.seen.back().input.reason == DisconnectReason::reset);
    CHECK(world.dropped() == Handles{11});
}

TEST_CASE("a lost message dies with its host before the retransmission")
{
    constexpr Site loss("network.loss");
    World world;
    world.network.set_quality(World::here, World::there, {.latency = 1_ms, .loss = {1, 2}});
    world.chance.override({Site("network.packet_loss"), 1, 0, 0});
    world.chance.override({loss, 1, 0, 1});
    world.chance.override({loss, 1, 1, 0});
    world.open();
    world.send(1);
    world.run_for(100_ms);
    world.lose_power(World::here);
    world.run_all();
    CHECK(world.story() == "");
    CHECK(world.dropped() == Handles{1});
}

TEST_CASE("a message on a cut link is lost if its sender has lost power")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.run_for(500_us);
    world.lose_power(World::here);
    world.cut(World::here, World::there);
    world.run_for(100_ms);
    world.heal(World::here, World::there);
    world.regain_power(World::here, World::client);
    world.run_all();
    CHECK(world.story() == "");
    CHECK(world.dropped() == Handles{1, 2});
}

TEST_CASE("a process that dies on a host without power causes no disconnect")
{
    World world;
    world.open();
    world.lose_power(World::there);
    world.die(World::server);
    world.lose_power(World::there);
    world.regain_power(World::there, World::server);
    world.network.host_has_power(World::there);
    world.run_all();
    CHECK(world.story() == "");
}

}  // namespace odradek::tests::network_death_test
