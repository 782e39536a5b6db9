// Tests znode operations and watches.
#include <doctest/doctest.h>

#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

namespace odradek::tests::znodes_test {

using namespace odradek;
using namespace odradek::sim::literals;
using namespace odradek::zookeeper;
using namespace odradek::zookeeper::test;

TEST_CASE("znodes: what was written is read, and versions count its changes")
{
    EnsembleWorld world({});
    CHECK(world.create(0, "/a", "one") == "/a");
    CHECK(world.create(0, "/a") == "NODEEXISTS");
    CHECK(world.create(0, "/b/c") == "NONODE");
    CHECK(world.get(0, "/a") == "one");
    CHECK(world.set(0, "/a", "two", 1) == "BADVERSION");
    CHECK(world.set(0, "/a", "two", 0) == "OK");
    CHECK(world.ask(0, {read_op(OpCode::exists, "/a")}).results[0].stat.version == 1);
    CHECK(world.create(0, "/a/x") == "/a/x");
    CHECK(world.children(0, "/a") == "x");
    CHECK(world.remove(0, "/a") == "NOTEMPTY");
    CHECK(world.remove(0, "/a/x") == "OK");
    CHECK(world.ask(0, {read_op(OpCode::exists, "/a")}).results[0].stat.cversion == 2);
    CHECK(world.remove(0, "/a", 0) == "BADVERSION");
    CHECK(world.remove(0, "/a", 1) == "OK");
    CHECK(world.get(0, "/a") == "NONODE");
    // A recreated znode starts at version 0.
    CHECK(world.create(0, "/a") == "/a");
    CHECK(world.ask(0, {read_op(OpCode::exists, "/a")}).results[0].stat.version == 0);
}

TEST_CASE("znodes: sequential ones are numbered by their parent")
{
    EnsembleWorld world({});
    world.create(0, "/q");
    CHECK(world.create(0, "/q/n_", "", false, true) == "/q/n_0000000000");
    CHECK(world.create(0, "/q/n_", "", false, true) == "/q/n_0000000001");
    CHECK(world.remove(0, "/q/n_0000000001") == "OK");
    CHECK(world.create(0, "/q/n_", "", false, true) == "/q/n_0000000002");
}

TEST_CASE("znodes: a multi request is atomic")
{
    EnsembleWorld world({});
    world.create(0, "/epoch", "1");
    Operation const fence{OpCode::check, "/epoch", {}, 0};
    ClientResponse const done =
        world.ask(0, {fence, create_op("/a", "x"), set_op("/a", "y"), create_op("/a/b")});
    CHECK(done.code == Code::ok);
    CHECK(done.results[1].stat.version == 0);
    CHECK(done.results[2].stat.version == 1);
    CHECK(world.get(0, "/a") == "y");
    world.set(0, "/epoch", "2");
    ClientResponse const refused = world.ask(0, {create_op("/c"), fence, create_op("/d")});
    CHECK(refused.code == Code::bad_version);
    REQUIRE(refused.results.size() == 3);
    CHECK(refused.results[0].code == Code::ok);
    CHECK(refused.results[1].code == Code::bad_version);
    CHECK(refused.results[2].code == Code::runtime_inconsistency);
    CHECK(world.children(0, "/") == "a epoch");
}

TEST_CASE("watches: each fires once, before the newer state can be read")
{
    EnsembleWorld world({.clients = 2});
    CHECK(world.code(0, read_op(OpCode::exists, "/a", true)) == "NONODE");
    world.children(0, "/", true);
    world.create(1, "/a", "one");
    world.run_for(10_ms);
    CHECK(world.told(0) == "connected, NodeCreated /a, NodeChildrenChanged /");
    world.get(0, "/a", true);
    world.set(1, "/a", "two");
    world.set(1, "/a", "three");
    CHECK(world.get(0, "/a") == "three");
    CHECK(world.told(0) == "NodeDataChanged /a");
    world.get(0, "/a", true);
    world.children(0, "/a", true);
    world.remove(1, "/a");
    world.run_for(10_ms);
    CHECK(world.told(0) == "NodeDeleted /a");
}

TEST_CASE("sessions: ephemeral znodes go when their client is not heard from, or closes")
{
    EnsembleWorld world({.clients = 3});
    world.create(0, "/crashes", "", true);
    world.create(1, "/closes", "", true);
    CHECK(world.create(0, "/crashes/child") == "NOCHILDRENFOREPHEMERALS");
    world.run_for(60_s);  // Pings keep the sessions alive.
    CHECK(world.children(2, "/") == "closes crashes");
    world.engine.shut_down(world.client_node(1));
    world.run_for(1_s);
    CHECK(world.children(2, "/") == "crashes");
    world.get(2, "/crashes", true);
    sim::Instant const crashed = world.engine.now();
    world.engine.crash(world.client_node(0));
    world.told(2);
    world.until("it is missed", [&] { return world.client(2).story == "NodeDeleted /crashes"; });
    CHECK(world.engine.now() - crashed > 13_s);
    CHECK(world.engine.now() - crashed < 21_s);
}

}  // namespace odradek::tests::znodes_test
