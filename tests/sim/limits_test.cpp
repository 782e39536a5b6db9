// Tests how network cards and socket buffers delay messages.
#include <cstdint>
#include <vector>

#include <doctest/doctest.h>

#include "sim/network/card.h"
#include "tests/support/network_world.h"

namespace odradek::tests::limits_test {
namespace {

using namespace odradek::test;
using namespace odradek::sim::literals;
using sim::Card;
using sim::CardQueue;
using sim::End;
using sim::Window;

constexpr std::uint64_t megabyte = 1'000'000;

// Sends one request to each server simultaneously, and returns the arrival times.
std::vector<std::int64_t> arrivals(World& world, std::vector<Peer> const& servers,
                                   std::uint64_t bytes)
{
    for (Peer const server : servers)
        world.network.connect(world.agenda, world.chance, World::client, server, world.now());
    world.run_until(at(10_ms));
    world.seen.clear();
    for (Peer const server : servers)
        CHECK(world.network.send(world.agenda, world.chance, World::client, server, 1, 1, bytes,
                                 world.now()));
    world.run_until(at(10_s));
    std::vector<std::int64_t> times;
    for (World::Seen const& one : world.seen)
        if (one.input.kind == Kind::request)
            times.push_back((one.at - at(10_ms)).ms());
    return times;
}

TEST_CASE("all destinations share a card's bandwidth, but each link has its own")
{
    std::vector<Peer> const both{{World::server, 0}, {World::second, 0}};
    World links;
    links.network.set_default_quality({.latency = 1_ms, .bandwidth = 100 * megabyte});
    CHECK(arrivals(links, both, megabyte) == std::vector<std::int64_t>{11, 11});

    World card;
    card.network.set_card(World::here, {.sends = 100 * megabyte});
    CHECK(arrivals(card, both, megabyte) == std::vector<std::int64_t>{11, 21});

    // A card that is as fast as the link adds no delay.
    World same;
    same.network.set_default_quality({.latency = 1_ms, .bandwidth = 100 * megabyte});
    same.network.set_card(World::here, {.sends = 100 * megabyte, .receives = 1});
    same.network.set_card(World::there, {.sends = 1, .receives = 100 * megabyte});
    CHECK(arrivals(same, {{World::server, 0}}, megabyte) == std::vector<std::int64_t>{11});
}

TEST_CASE("what a host receives from all others shares its card")
{
    World world;
    world.network.set_card(World::there, {.receives = 100 * megabyte});
    for (sim::NodeId const node : {World::client, World::second})
        world.network.connect(world.agenda, world.chance, node, World::to_server, world.now());
    world.run_until(at(10_ms));
    world.seen.clear();
    for (sim::NodeId const node : {World::client, World::second})
        world.network.send(world.agenda, world.chance, node, World::to_server, 1, 1, megabyte,
                           world.now());
    world.run_until(at(1_s));
    REQUIRE(world.seen.size() == 2);
    CHECK(world.seen[0].at == at(21_ms));
    CHECK(world.seen[1].at == at(31_ms));
}

TEST_CASE("a small message does not wait until a large one has passed, but the large one for it")
{
    CardQueue queue;
    CHECK(queue.pass(at(0_s), 100 * megabyte, 100 * megabyte) == 1_s);
    CHECK(queue.pass(at(0_s), 10'000, 100 * megabyte) == 100_us);
    CHECK(queue.pass(at(0_s), 10'000, 100 * megabyte) == 200_us);
    CHECK(queue.pass(at(0_s), 100 * megabyte, 100 * megabyte) == 2_s + 200_us);
    CHECK(queue.pass(at(3_s), 10'000, 100 * megabyte) == 100_us);
}

TEST_CASE("a connection transfers one window per round trip, at any latency")
{
    // 100 KB in 100 ms: 1 MB/s. Data that fits in the window is sent immediately.
    World far;
    far.network.set_default_quality({.latency = 50_ms});
    far.network.set_buffers(World::server, End::server, {.receive = 100'000});
    far.network.set_buffers(World::client, End::client, {.send = 200'000});
    far.network.connect(far.agenda, far.chance, World::client, World::to_server, far.now());
    far.run_until(at(200_ms));
    far.seen.clear();
    auto const send = [&](std::uint64_t bytes) {
        far.network.send(far.agenda, far.chance, World::client, World::to_server, 1, 1, bytes,
                         far.now());
    };
    send(100'000);
    far.run_until(at(1_s));
    REQUIRE(far.seen.size() == 1);
    CHECK(far.seen[0].at == at(250_ms));
    far.network.reply(far.agenda, far.chance, World::server, far.seen[0].input.request,
                      sim::Network::no_handle, 0, far.now());
    send(1'000'000);
    far.run_until(at(9_s));
    REQUIRE(far.seen.size() == 2);
    CHECK(far.seen[1].at == at(1'950_ms));

    Window near(100'000);
    CHECK(near.leave(at(0_s), 1'000'000, 1_ms) == at(9_ms));
}

TEST_CASE("while the server is busy, the next request arrives only as far as the buffer allows")
{
    World world;
    world.network.set_default_quality({.latency = 50_ms});
    world.network.set_buffers(World::server, End::server, {.receive = 100'000});
    world.connect();
    world.run_until(at(200_ms));
    world.seen.clear();
    world.send(1, 300'000);  // Arrives at 450 ms.
    world.send(2, 300'000);  // Buffered only as far as it fits.
    world.send(3, 100'000);  // Fits in the buffer entirely.
    world.run_until(at(2_s));
    REQUIRE(world.seen.size() == 1);
    CHECK(world.seen[0].at == at(450_ms));
    world.reply(world.last_request(), 4);
    world.run_until(at(3_s));
    REQUIRE(world.seen.size() == 3);
    CHECK(world.seen[1].at == at(2'050_ms));
    CHECK(world.seen[2].at == at(2'200_ms));
    world.reply(world.last_request(), 5);
    world.run_until(at(4_s));
    CHECK(world.seen[3].at == at(3_s));
}

TEST_CASE("buffer sizes apply per connection end and per channel")
{
    World world;
    world.network.set_default_quality({.latency = 50_ms});
    world.network.set_buffers(World::client, End::client, {.send = 100'000});
    world.network.set_buffers(World::client, End::client, {.send = 1}, 1);
    world.network.set_buffers(World::client, End::client, {.send = 0}, 1);  // The last value wins.
    world.network.set_buffers(World::client, End::server, {.send = 1, .receive = 1});
    std::vector<Peer> const channels{{World::server, 0}, {World::server, 1}};
    for (Peer const peer : channels)
        world.network.connect(world.agenda, world.chance, World::client, peer, world.now());
    world.run_until(at(200_ms));
    world.seen.clear();
    for (Peer const peer : channels)
        world.network.send(world.agenda, world.chance, World::client, peer, 1, 1, 200'000,
                           world.now());
    world.run_until(at(9_s));
    REQUIRE(world.seen.size() == 2);
    CHECK(world.seen[0].at == at(250_ms));
    CHECK(world.seen[0].input.peer.channel == 1);
    CHECK(world.seen[1].at == at(350_ms));
}

}  // namespace
}  // namespace odradek::tests::limits_test
