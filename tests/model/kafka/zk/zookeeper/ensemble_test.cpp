// Tests a three-server ensemble: elections, durability, and the effects of failures on clients.
#include <doctest/doctest.h>

#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

namespace odradek::tests::ensemble_test {

using namespace odradek;
using namespace odradek::sim::literals;
using namespace odradek::zookeeper;
using namespace odradek::zookeeper::test;

namespace {

bool all_have(EnsembleWorld const& world, std::string const& path)
{
    for (int i = 0; i < 3; ++i)
        if (world.engine.running(world.server_node(i)) &&
            world.server(i).tree().find(path) == nullptr)
            return false;
    return true;
}

void until_led(EnsembleWorld& world)
{
    world.until("led", [&] { return world.leader() != -1; });
}

}  // namespace

TEST_CASE("ensemble: three servers elect one within a second, and have the same znodes")
{
    EnsembleWorld world({.servers = 3, .clients = 3});
    until_led(world);
    CHECK(world.engine.now() < sim::Instant{1'000'000'000});
    for (int client = 0; client < 3; ++client)
        CHECK(world.create(client, "/" + std::to_string(client)) == "/" + std::to_string(client));
    CHECK(world.create(0, "/2") == "NODEEXISTS");
    world.until("all have them", [&] { return all_have(world, "/2"); }, 1_s);
}

TEST_CASE("ensemble: sessions, znodes and watches outlive the leader")
{
    EnsembleWorld world({.servers = 3, .clients = 2});
    world.create(0, "/a", "one");
    world.create(1, "/mine", "", true);
    world.get(0, "/a", true);
    world.told(0);
    int const first = world.leader();
    world.engine.crash(world.server_node(first));
    world.until("another leads", [&] { return world.leader() != -1 && world.leader() != first; });
    CHECK(world.get(1, "/a") == "one");
    CHECK(world.set(1, "/a", "two") == "OK");
    world.run_for(30_s);
    CHECK(world.get(0, "/a") == "two");
    CHECK(world.children(0, "/") == "a mine");
    std::string const told = world.told(0);
    CHECK(told.find("NodeDataChanged /a") != std::string::npos);
    CHECK(told.find("expired") == std::string::npos);
    world.engine.start(world.server_node(first));
    world.until("it has caught up", [&] {
        Znode const* const node = world.server(first).tree().find("/a");
        return node != nullptr && node->data->text() == "two";
    });
}

TEST_CASE("ensemble: a follower that has just synchronized leaves a silent leader after syncLimit")
{
    EnsembleWorld world({.servers = 3});
    until_led(world);
    world.run_for(2_s);
    int const follower = (world.leader() + 1) % 3;
    world.engine.pause(world.server_node(world.leader()));
    auto const has_left = [&] { return !world.server(follower).serves(); };
    CHECK_FALSE(world.within(8_s, has_left));  // syncLimit is 10 s, and initLimit 20 s.
    CHECK(world.within(3_s, has_left));
}

TEST_CASE("ensemble: without a majority nothing is answered, and no session is over")
{
    EnsembleWorld world({.servers = 3, .clients = 1});
    world.create(0, "/a", "", true);
    int const leads = world.leader();
    for (int i = 0; i < 3; ++i)
        if (i != leads)
            world.engine.crash(world.server_node(i));
    world.until("it leads no more", [&] { return !world.server(leads).serves(); }, 3_s);
    world.run_for(60_s);
    CHECK_FALSE(world.client(0).client.connected());
    world.engine.start(world.server_node((leads + 1) % 3));
    CHECK(world.children(0, "/") == "a");
    CHECK(world.told(0).find("expired") == std::string::npos);
}

TEST_CASE("ensemble: who was away is sent what it lacks, or the whole tree")
{
    for (int const writes : {10, 700}) {
        EnsembleWorld world({.servers = 3, .clients = 1});
        world.create(0, "/a");
        int const away = (world.leader() + 1) % 3;
        world.engine.crash(world.server_node(away));
        for (int i = 0; i < writes; ++i)
            world.send(0, {create_op("/a/" + std::to_string(i))});
        CHECK(world.create(0, "/last") == "/last");
        world.engine.start(world.server_node(away));
        world.until("it has caught up",
                    [&] { return world.server(away).tree().find("/last") != nullptr; });
        CHECK(world.server(away).tree().size() == static_cast<std::size_t>(writes) + 2);
    }
}

}  // namespace odradek::tests::ensemble_test
