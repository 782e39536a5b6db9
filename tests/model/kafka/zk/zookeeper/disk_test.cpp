// Tests a ZooKeeper server's files and its reaction to disk failures.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

namespace odradek::tests::zookeeper_disk_test {

using namespace odradek;
using namespace odradek::sim::literals;
using namespace odradek::zookeeper;
using namespace odradek::zookeeper::test;

namespace {

std::string bytes_at(EnsembleWorld& world, std::string_view path)
{
    sim::Disk const& disk = world.engine.disk(world.engine.host_of(world.server_node(0)));
    std::string bytes;
    for (sim::Extent const& extent : disk.extents(*disk.find(path)))
        extent.write_to(bytes);
    return bytes;
}

}  // namespace

TEST_CASE("disk: what was acknowledged outlives a loss of power, snapshots or not")
{
    for (int const snap_count : {20, 100'000}) {
        EnsembleWorld world(
            {.change = [&](ServerConfig& config) { config.snap_count = snap_count; }});
        world.create(0, "/a", "one");
        for (int i = 0; i < 50; ++i)
            world.set(0, "/a", std::to_string(i));
        world.create(0, "/mine", "", true);
        world.lose_power(0, sim::PowerLoss::lose_unsynced);
        world.engine.start(world.server_node(0));
        CHECK(world.get(0, "/a") == "49");
        CHECK(world.children(0, "/") == "a mine");
        CHECK(world.ask(0, {read_op(OpCode::exists, "/a")}).results[0].stat.version == 50);
    }
}

TEST_CASE("disk: a server that cannot write halts, and the others go on")
{
    EnsembleWorld world({.servers = 3, .clients = 1});
    world.create(0, "/a");
    int const leads = world.leader();
    sim::DiskFault full;
    full.full = true;
    world.engine.disk(world.engine.host_of(world.server_node(leads)))
        .add_fault(world.engine.now(), full);
    world.send(0, {create_op("/b")});
    world.until("it halts", [&] { return !world.engine.running(world.server_node(leads)); }, 5_s);
    CHECK(world.create(0, "/c") == "/c");
    CHECK(world.broken() == "");
}

TEST_CASE("disk: a server does not start over a transaction whose checksum is wrong")
{
    EnsembleWorld world({});
    world.create(0, "/a", "one");
    sim::HostId const host = world.engine.host_of(world.server_node(0));
    world.engine.crash(world.server_node(0));
    REQUIRE(world.engine.disk(host).rot(world.engine.now(), world.engine.chance(), "", false));
    world.engine.start(world.server_node(0));
    world.run_for(1_s);
    CHECK_FALSE(world.engine.running(world.server_node(0)));
}

TEST_CASE("disk: files have ZooKeeper's magic bytes and their declared size")
{
    EnsembleWorld world({});
    world.create(0, "/a", "one");
    std::string const log = bytes_at(world, "zookeeper/version-2/log.1");
    CHECK(log.starts_with("ZKLG"));
    CHECK(log.ends_with('B'));
    Snapshot const snapshot(world.server(0).tree());
    std::string bytes;
    snapshot.write_to(bytes);
    CHECK(bytes.starts_with("ZKSN"));
    CHECK(bytes.size() == snapshot.size());
}

TEST_CASE("idle: an ensemble with three clients takes a dozen events a second")
{
    EnsembleWorld world({.servers = 3, .clients = 3});
    world.run_for(10_s);
    std::uint64_t const before = world.engine.events_handled();
    world.run_for(600_s);
    CHECK(world.engine.events_handled() - before < 12 * 600);
}

}  // namespace odradek::tests::zookeeper_disk_test
