// Tests the trace lines of ZooKeeper servers and clients.
#include <string>

#include <doctest/doctest.h>

#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

namespace odradek::tests::zookeeper_story_test {

using namespace odradek;
using namespace odradek::sim::literals;
using namespace odradek::zookeeper;
using namespace odradek::zookeeper::test;

namespace {

bool has(std::string const& text, std::string_view part)
{
    return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("story: elections, a lost leader and an expired session are traced")
{
    EnsembleWorld world({.servers = 3, .clients = 2});
    world.engine.listen(true);
    world.create(0, "/controller", "", true);
    world.create(1, "/a");
    CHECK(has(world.plainly, "leads the ZooKeeper ensemble in epoch 1, followed by"));
    CHECK(has(world.plainly, "establishes a ZooKeeper session on"));
    world.plainly.clear();
    int const first = world.leader();
    world.engine.crash(world.server_node(first));
    world.engine.crash(world.client_node(0));
    world.run_for(60_s);
    CHECK(has(world.plainly, "the ZooKeeper leader, and starts an election; its "
                             "clients have to wait"));
    CHECK(has(world.plainly, "in epoch 2"));
    CHECK(has(world.plainly, "after the client's session timeout, and deletes /controller"));
}

}  // namespace odradek::tests::zookeeper_story_test
