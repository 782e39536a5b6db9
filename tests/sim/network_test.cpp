#include "sim/network/network.h"

#include <doctest/doctest.h>

#include "sim/ensure.h"
#include "tests/support/allocations.h"
#include "tests/support/network_world.h"

namespace odradek::tests::network_test {

using namespace odradek;
using namespace odradek::sim;
using namespace odradek::sim::literals;
using odradek::test::at;
using odradek::test::Handles;
using odradek::test::Kind;
using odradek::test::World;

// -- Topology --

TEST_CASE("hosts and nodes are where they were put")
{
    World world;
    CHECK(world.network.host_count() == 3);
    CHECK(world.network.host_of(World::second) == World::elsewhere);
    CHECK(world.network.name_of(World::there) == "there");
    CHECK(world.network.rack_of(World::there) == "rack of there");
}

TEST_CASE("nodes are added in order")
{
    Network network;
    HostId const host = network.add_host("a", "r");
    CHECK_THROWS_AS(network.add_node(NodeId{1}, host), BrokenLaw);
}

TEST_CASE("a link's own quality replaces the default, in its direction only")
{
    World world;
    world.network.set_quality(World::here, World::there, {.latency = 50_ms});
    world.network.set_quality(World::here, World::there, {.latency = 5_ms});
    world.network.set_default_quality({.latency = 2_ms});
    world.connect();
    world.connect(World::client, {World::second, 0});
    world.run_all();
    CHECK(world.story() == "4 ms: 0 connected\n"
                           "7 ms: 0 connected\n");
}

// -- Connections --

TEST_CASE("a connection takes a round trip, a request and its response one way each")
{
    World world;
    world.connect();
    world.run_all();
    CHECK(world.send(7));
    world.run_all();
    CHECK(world.reply(world.last_request(), 8));
    world.run_all();

    CHECK(world.story() == "2 ms: 0 connected\n"
                           "3 ms: 1 request 7\n"
                           "4 ms: 0 response 8\n");
    NetworkInput const& request = world.seen[1].input;
    CHECK(request.end == End::server);
    CHECK(request.peer == Peer{World::client, 0});
    CHECK(request.request.client == World::client);
    CHECK(request.request.correlation == 7);
    NetworkInput const& response = world.seen[2].input;
    CHECK(response.end == End::client);
    CHECK(response.peer == World::to_server);
    CHECK(response.correlation == 7);
    CHECK(world.network.messages_sent() == 2);
    CHECK(world.network.bytes_sent() == 200);
}

TEST_CASE("a message costs one event")
{
    World world;
    world.open();
    world.events = 0;
    for (std::uint32_t i = 0; i < 100; ++i) {
        world.send(i);
        world.run_all();
        world.reply(world.last_request(), 1000 + i, world.now() + 1_ms);
        world.run_all();
    }
    CHECK(world.events == 200);
}

TEST_CASE("a network in steady state allocates nothing")
{
    World world;
    world.network.set_default_quality({.latency = Uniform{500_us, 1_ms},
                                       .bandwidth = 100'000'000,
                                       .loss = {1, 100},
                                       .duplicate = {1, 100}});
    world.network.connect(world.agenda, world.chance, World::client, World::to_server, at(0_s));
    auto const run = [&world](std::uint32_t count) {
        for (std::uint32_t done = 0; done < count;) {
            NetworkInput const input =
                world.network.on_event(world.agenda, world.chance, world.agenda.take());
            if (input.kind == Kind::request)
                world.reply(input.request, 7, world.now() + 100_us);
            for (int i = 0; input.kind == Kind::connected && i < 5; ++i)
                world.send(7);
            if (input.kind == Kind::response) {
                world.send(7);
                ++done;
            }
        }
    };
    run(2000);
    std::uint64_t const before = odradek::test::allocations();
    run(10'000);
    CHECK(odradek::test::allocations() == before);
    CHECK(world.network.messages_sent() > 24'000);
}

TEST_CASE("two processes of one host talk at once, whatever happens to the network")
{
    World world;
    world.network.block(World::here, World::here);
    world.network.hold(World::here, World::here);
    world.network.add_fault(World::here, World::here,
                            {.is = {.latency = 1_s, .loss = {1, 1}}, .has_latency = true});
    world.network.set_quality(World::here, World::here, {.latency = 1_s});
    Peer const neighbor{World::neighbor, 0};
    world.connect(World::client, neighbor);
    world.run_all();
    CHECK(world.send(7, 1'000'000, {}, World::client, neighbor));
    world.run_all();
    CHECK(world.story() == "40 us: 0 connected\n"
                           "60 us: 3 request 7\n");
    CHECK(!world.network.is_blocked(World::here, World::here));
}

TEST_CASE("channels between the same two processes are apart")
{
    World world;
    Peer const other{World::server, 1};
    world.open();
    world.open(World::client, other);
    world.send(1);
    world.send(2, 100, {}, World::client, other);
    world.run_all();
    // The second is not held up by the first, which is not answered.
    CHECK(world.story() == "21 ms: 1 request 1\n"
                           "21 ms: 1 request 2\n");
    CHECK(world.seen[1].input.peer == Peer{World::client, 1});
}

TEST_CASE("two processes may each be the client of the other, and are told which end is meant")
{
    World world;
    world.open();
    world.open(World::server, {World::client, 0});
    world.send(1);
    world.send(2, 100, {}, World::server, {World::client, 0});
    world.run_all();
    CHECK(world.story() == "21 ms: 1 request 1\n"
                           "21 ms: 0 request 2\n");
    RequestId const request = world.seen[0].input.request;
    world.seen.clear();

    world.close(World::client, World::to_server);
    world.reply(request, Network::no_handle);
    world.run_all();
    // The server's own connection to the client lives on.
    CHECK(world.story() == "22 ms: 1 disconnected, closed\n");
    CHECK(world.seen[0].input.end == End::server);
    CHECK(world.send(3, 100, {}, World::server, {World::client, 0}));
}

TEST_CASE("nothing is sent over a connection that is not open")
{
    World world;
    CHECK(!world.send(1));
    world.connect();
    CHECK(!world.send(2));
    world.run_all();
    CHECK(world.send(3));
    world.close();
    CHECK(!world.send(4));
    CHECK(world.network.messages_sent() == 1);
    // A refused handle stays with the caller.
    world.run_all();
    CHECK(world.dropped() == Handles{});
}

TEST_CASE("connecting again closes the connection there was, without a word to the client")
{
    World world;
    world.open();
    world.send(1);
    world.connect();
    world.run_all();
    CHECK(world.reply(world.last_request(), 2));
    world.run_all();
    CHECK(world.dropped() == Handles{2});
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "12 ms: 0 connected\n"
                           "12 ms: 1 disconnected, closed\n");
}

TEST_CASE("connecting again over an opening connection starts anew")
{
    World world;
    world.connect();
    world.run_for(1500_us);
    world.connect();
    world.run_all();
    CHECK(world.story() == "3.5 ms: 0 connected\n");
}

// -- Order and pipelining --

TEST_CASE("messages of one direction never overtake one another")
{
    World world;
    world.network.set_default_quality({.latency = Uniform{0_ms, 50_ms}});
    world.connect();
    world.run_all();
    world.seen.clear();
    for (std::uint32_t i = 0; i < 200; ++i) {
        world.send(i);
        world.run_for(1_ms);
    }
    for (int i = 0; i < 200; ++i) {
        world.run_all();
        RequestId const request = world.last_request();
        world.reply(request, 1000 + static_cast<std::uint32_t>(request.correlation));
    }
    world.run_all();
    std::uint32_t requests = 0;
    std::uint32_t responses = 0;
    for (World::Seen const& one : world.seen) {
        if (one.input.kind == Kind::request)
            CHECK(one.input.handle == requests++);
        else
            CHECK(one.input.handle == 1000 + responses++);
    }
    CHECK(requests == 200);
    CHECK(responses == 200);
}

TEST_CASE("a server reads the next request of a connection when the last is answered")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.send(3);
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n");

    world.reply(world.last_request(), 11);
    CHECK(world.seen.size() == 1);  // The next one is an event of its own.
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 1 request 2\n"
                           "21 ms: 0 response 11\n");

    world.reply(world.last_request(), Network::no_handle);
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 1 request 2\n"
                           "21 ms: 0 response 11\n"
                           "30 ms: 1 request 3\n");
}

TEST_CASE("a server that answers later reads on later")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11, at(30_ms));
    world.run_for(5_ms);
    world.send(3);  // Arrives while the reply waits for the disk.
    world.run_for(20_ms);
    world.reply(world.last_request(), 12);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "30 ms: 1 request 2\n"
                           "31 ms: 0 response 11\n"
                           "40 ms: 1 request 3\n"
                           "41 ms: 0 response 12\n");
}

TEST_CASE("a request that arrives before the reply has left waits for that")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11, at(30_ms));
    world.send(2);
    world.send(3);
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "30 ms: 1 request 2\n"
                           "31 ms: 0 response 11\n");
}

TEST_CASE("a muted connection is answered at once, and read again when its time is over")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.run_for(10_ms);
    world.reply(world.last_request(), 11);
    world.network.mute(World::server, world.last_request(), at(50_ms));
    world.run_for(40_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "21 ms: 0 response 11\n"
                           "50 ms: 1 request 2\n");

    world.network.mute(World::server, world.last_request(), at(90_ms));  // Before the answer.
    world.reply(world.last_request(), 12);
    world.send(3);  // Comes while nothing is read.
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "21 ms: 0 response 11\n"
                           "50 ms: 1 request 2\n"
                           "61 ms: 0 response 12\n"
                           "90 ms: 1 request 3\n");
}

TEST_CASE("a message leaves when its disk writes are done, and holds up those behind it")
{
    World world;
    world.open();
    world.send(1, 100, at(50_ms));
    world.send(2);
    world.run_all();
    world.reply(world.last_request(), Network::no_handle);
    world.run_all();
    CHECK(world.story() == "51 ms: 1 request 1\n"
                           "51 ms: 1 request 2\n");
}

TEST_CASE("a message behind one that waits for its disk takes the wire after it")
{
    World world;
    world.network.set_default_quality({.latency = 1_ms, .bandwidth = 1'000'000});
    world.open();
    world.open(World::client, {World::server, 1});
    world.send(1, 1000, at(50_ms));
    world.send(2, 10'000);
    world.send(3, 2000, {}, World::client, {World::server, 1});  // The wire is free until then.
    world.run_for(1_s);
    world.reply(world.seen[1].input.request, Network::no_handle);
    CHECK(world.story() == "23 ms: 1 request 3\n"
                           "52 ms: 1 request 1\n");
    world.run_all();
    CHECK(world.seen.size() == 3);

    World served;
    served.network.set_default_quality({.latency = 1_ms, .bandwidth = 1'000'000});
    served.open();
    served.send(1, 1000, at(50_ms));
    served.send(2, 10'000);
    served.run_until(at(52_ms));
    served.reply(served.last_request(), Network::no_handle);
    served.run_all();
    CHECK(served.story() == "52 ms: 1 request 1\n"
                            "62 ms: 1 request 2\n");
}

TEST_CASE("an answer to no request goes nowhere")
{
    World world;
    CHECK(!world.reply({99, 0, 1, World::client}, 11));
    world.open();
    world.send(1);
    world.run_all();
    CHECK(!world.network.reply(world.agenda, world.chance, World::second, world.last_request(), 0,
                               11, world.now()));
}

TEST_CASE("a request is answered once")
{
    World world;
    world.open();
    world.send(1);
    world.run_all();
    world.reply(world.last_request(), 11);
    CHECK_THROWS_AS(world.reply(world.last_request(), 12), BrokenLaw);
}

TEST_CASE("a finished request is answered whenever the server likes, or what nobody asked is told")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.run_all();
    RequestId const first = world.last_request();
    world.reply(first, Network::no_handle);
    world.run_all();
    RequestId const second = world.last_request();
    world.reply(second, Network::no_handle);
    auto const tell = [&](RequestId request, std::uint32_t handle) {
        return world.network.tell(world.agenda, world.chance, World::server, request, handle, 100,
                                  world.now());
    };
    CHECK(tell(second, 12));
    CHECK(tell({first.connection, first.generation, -1, first.client}, 13));
    CHECK(tell(first, 11));
    world.seen.clear();
    world.run_all();
    CHECK(world.story() == "12 ms: 0 response 12\n"
                           "12 ms: 0 response 13\n"
                           "12 ms: 0 response 11\n");
    CHECK(world.seen[0].input.correlation == 2);
    CHECK(world.seen[1].input.correlation == -1);
    CHECK(world.seen[2].input.correlation == 1);

    world.die(World::client);
    world.run_all();
    CHECK_FALSE(tell(first, 14));
}

TEST_CASE("messages wait for the bandwidth of their directed link")
{
    World world;
    world.network.set_default_quality({.latency = 1_ms, .bandwidth = 1'000'000});
    world.open();
    world.open(World::client, {World::server, 1});
    world.send(1, 10'000);
    world.send(2, 5'000, {}, World::client, {World::server, 1});
    world.run_all();
    CHECK(world.story() == "31 ms: 1 request 1\n"
                           "36 ms: 1 request 2\n");
}

// -- Closing --

TEST_CASE("what was sent before a close arrives first, then the other end learns of it")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.close();
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n");
    CHECK(world.reply(world.last_request(), Network::no_handle));
    world.run_for(10_ms);
    CHECK(world.reply(world.last_request(), Network::no_handle));
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 1 request 2\n"
                           "30 ms: 1 disconnected, closed\n");
    CHECK(world.seen.back().input.end == End::server);
    CHECK(world.seen.back().input.peer == Peer{World::client, 0});
}

TEST_CASE("an answer to who has closed is lost, and reset")
{
    World world;
    world.open();
    world.send(1);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11);
    world.close();
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "16 ms: 1 disconnected, closed\n");
    CHECK(world.dropped() == Handles{11});
}

TEST_CASE("of what a client had asked before it closed, a server serves what it begins in time")
{
    World world;
    world.open();
    for (std::uint32_t const request : {1, 2, 3, 4, 5})
        world.send(request);
    world.close();
    world.run_for(10_ms);
    // The first answer comes back as a reset after a round trip.
    CHECK(world.reply(world.last_request(), 11));
    world.run_for(1_ms);
    CHECK(world.reply(world.last_request(), 12));
    world.run_for(10_ms);
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 1 request 2\n"
                           "21 ms: 1 request 3\n");
    SUBCASE("an answer cannot be written any more, and ends it")
    {
        CHECK(!world.reply(world.last_request(), 13));
        CHECK(world.dropped() == Handles{4, 5, 11, 12});
        CHECK(world.network.connection_count() == 0);
    }
    SUBCASE("without an answer nobody notices")
    {
        CHECK(world.reply(world.last_request(), Network::no_handle));
        world.run_all();
        CHECK(world.seen.back().input.handle == 4);
        CHECK(!world.reply(world.last_request(), 14));
        CHECK(world.dropped() == Handles{5, 11, 12});
    }
    world.run_all();
    CHECK(world.network.connection_count() == 0);
}

TEST_CASE("a server hangs up on a request; its earlier responses arrive first")
{
    World world;
    world.open();
    world.send(1);
    world.send(2);
    world.send(3);
    world.run_for(5_ms);
    world.reply(world.last_request(), 11, at(20_ms));
    world.run_for(5_ms);
    RequestId const request = world.last_request();
    world.network.hang_up(world.agenda, world.chance, World::server, request, world.now());
    world.run_all();
    CHECK(world.story() == "11 ms: 1 request 1\n"
                           "20 ms: 1 request 2\n"
                           "21 ms: 0 response 11\n"
                           "21 ms: 0 disconnected, closed\n");
    CHECK(world.dropped() == Handles{3});
    CHECK(!world.reply(request, 12));
    CHECK(!world.send(4));
}

TEST_CASE("a server closes a connection by its peer")
{
    World world;
    world.open();
    world.close(World::server, {World::client, 0});
    world.run_all();
    CHECK(world.story() == "11 ms: 0 disconnected, closed\n");
}

TEST_CASE("both ends may close at once")
{
    World world;
    world.open();
    world.send(1);
    world.close();
    world.close(World::server, {World::client, 0});
    world.run_all();
    CHECK(world.story() == "");
    CHECK(world.dropped() == Handles{1});
}

}  // namespace odradek::tests::network_test
