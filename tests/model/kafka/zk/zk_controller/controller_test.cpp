// Tests the ZooKeeper-mode controller: its election, broker failures and restarts, and the fencing
// of a deposed controller.
#include "tests/model/kafka/zk/zk_controller/controller_world.h"

#include <algorithm>

#include <doctest/doctest.h>

namespace odradek::tests::zk_controller_test {

using namespace odradek::kafka;
using namespace sim::literals;
using test::ControllerWorld;

namespace {

std::vector<std::vector<int>> const on_all{{1, 2, 3}, {2, 3, 1}, {3, 1, 2}};

bool has_metadata_of(ControllerWorld const& world, int broker, int partitions)
{
    return static_cast<int>(world.broker(broker).metadata.size()) == partitions;
}

int another_than(int one, int other = 0)
{
    for (int i = 1;; ++i)
        if (i != one && i != other)
            return i;
}

}  // namespace

TEST_CASE("one broker is elected controller, and all brokers learn its ID")
{
    ControllerWorld world;
    int const controller = world.controller();
    CHECK(world.find<ControllerEpochZNode>("/controller_epoch")->epoch == Epoch{1});
    for (int i = 1; i <= 3; ++i) {
        CHECK(world.broker(i).controller.active_controller() == BrokerId{controller});
        CHECK(world.broker(i).controller.is_active() == (i == controller));
        CHECK(world.broker(i).live.size() == 3);
    }
}

TEST_CASE("a new topic is led by its first replicas, and every broker hears so")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    world.until("all have its metadata", [&] {
        return has_metadata_of(world, 1, 3) && has_metadata_of(world, 2, 3) &&
               has_metadata_of(world, 3, 3);
    });
    CHECK(world.state_text("orders", 0) == "leader 1 epoch 0 isr [1, 2, 3]");
    CHECK(world.state_text("orders", 2) == "leader 3 epoch 0 isr [3, 1, 2]");
    CHECK(world.broker(2).hosted.size() == 3);
    CHECK(world.broker(2).hosted.at({TopicId{1}, 1}).is_new);

    SUBCASE("more partitions get leaders, too")
    {
        TopicZNode more = *world.find<TopicZNode>("/brokers/topics/orders");
        more.partitions.push_back({{BrokerId{2}, BrokerId{1}}});
        world.write({{.verb = zookeeper::OpCode::set_data,
                      .path = "/brokers/topics/orders",
                      .data = znode(more)}});
        world.until("all have the fourth", [&] { return has_metadata_of(world, 3, 4); });
        CHECK(world.state_text("orders", 3) == "leader 2 epoch 0 isr [2, 1]");
    }
}

TEST_CASE("a dead broker loses its leaderships and leaves each ISR, unless it is the last")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    int const controller = world.controller();
    int const dies = another_than(controller);
    world.create_topic("alone", {{dies}});
    world.settle();
    world.crash(dies);
    world.until("it is missed", [&] { return world.broker(controller).live.size() == 2; });
    world.settle();
    for (int partition = 0; partition < 3; ++partition) {
        auto const* state = world.state("orders", partition);
        CHECK(state->isr.size() == 2);
        CHECK(state->leader != BrokerId{dies});
        CHECK(state->leader != no_broker);
        CHECK(state->leader_epoch == Epoch{1});
    }
    CHECK(world.state("alone", 0)->leader == no_broker);
    CHECK(world.state("alone", 0)->isr == std::vector{BrokerId{dies}});

    SUBCASE("it gets back what only it can lead, and is told of all its partitions")
    {
        world.start(dies);
        world.until("it is told", [&] { return world.broker(dies).hosted.size() == 4; });
        world.settle();
        CHECK(world.state("alone", 0)->leader == BrokerId{dies});
        CHECK(world.state("orders", 0)->isr.size() == 2);
        CHECK(world.broker(dies).metadata.size() == 4);
    }
}

TEST_CASE("a quick broker restart is handled as a failure followed by a startup")
{
    ControllerWorld world;
    int const bounces = another_than(world.controller());
    world.create_topic("orders", {{bounces, world.controller()}});
    world.settle();
    BrokerEpoch const before = world.broker(bounces).epoch;
    world.crash(bounces);
    world.start(bounces);
    world.until("it is told", [&] { return world.broker(bounces).hosted.size() == 1; });
    world.settle();
    CHECK(world.broker(bounces).epoch > before);
    CHECK(world.state("orders", 0)->leader == BrokerId{world.controller()});
    CHECK(world.state("orders", 0)->isr.size() == 1);
}

TEST_CASE("when the controller dies another one is elected, and goes on from what is written")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    world.settle();
    int const dead = world.controller();
    world.crash(dead);
    world.until("there is another one", [&] { return world.controller() != 0; });
    world.settle();
    CHECK(world.controller() != dead);
    CHECK(world.context().epoch == Epoch{2});
    for (int partition = 0; partition < 3; ++partition) {
        CHECK(world.state("orders", partition)->leader != BrokerId{dead});
        CHECK(world.state("orders", partition)->isr.size() == 2);
        CHECK(world.state("orders", partition)->controller_epoch == Epoch{2});
    }
    // The dead broker's partition first becomes leaderless, and then gets a new leader.
    CHECK(world.state("orders", dead - 1)->leader_epoch == Epoch{2});
}

TEST_CASE("an isolated, deposed controller resigns without overwriting newer state")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    world.settle();
    int const deposed = world.controller();
    // A successor is elected before the isolated controller notices. Once it reconnects, it must
    // resign without overwriting the state of the higher controller epoch.
    world.cut_off(deposed);
    world.until("there is another one",
                [&] { return world.controller() != 0 && world.controller() != deposed; });
    world.settle();
    CHECK(world.broker(deposed).controller.is_active());
    std::string const before = world.state_text("orders", 0);
    world.heal(deposed);
    world.until("it has resigned", [&] { return !world.broker(deposed).controller.is_active(); });
    world.settle();
    CHECK(world.state_text("orders", 0) == before);
    CHECK(world.state("orders", 0)->controller_epoch == Epoch{2});
    CHECK(world.broker(deposed).controller.active_controller() == BrokerId{world.controller()});
    CHECK(world.broker(deposed).live.size() == 3);
}

TEST_CASE("a broker that asks to shut down leads nothing any more, and is told its successors")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    int const leaves = another_than(world.controller());
    world.create_topic("alone", {{leaves}});
    world.settle();
    Message const answer = world.ask_controller(
        ControlledShutdownRequest{BrokerId{leaves}, world.broker(leaves).epoch});
    CHECK(get<ControlledShutdownResponse>(answer).error == Error::none);
    CHECK(get<ControlledShutdownResponse>(answer).remaining.empty());
    world.settle();
    for (int partition = 0; partition < 3; ++partition) {
        CHECK(world.state("orders", partition)->leader != BrokerId{leaves});
        CHECK(world.state("orders", partition)->isr.size() == 2);
    }
    CHECK(world.state("alone", 0)->leader == BrokerId{leaves});
    // Check the partition that it led. Its follower replicas were stopped.
    CHECK(world.broker(leaves).hosted.at({TopicId{1}, leaves - 1}).leader != BrokerId{leaves});

    Message const stale =
        world.ask_controller(ControlledShutdownRequest{BrokerId{leaves}, BrokerEpoch{1}});
    CHECK(get<ControlledShutdownResponse>(stale).error == Error::stale_broker_epoch);
}

TEST_CASE("a deleted topic goes when all its replicas are deleted, and waits for one that is away")
{
    ControllerWorld world;
    world.create_topic("orders", on_all);
    world.settle();
    int const away = another_than(world.controller());
    SUBCASE("all are there")
    {
        world.write({{.verb = zookeeper::OpCode::create, .path = "/admin/delete_topics/orders"}});
        world.until("its name is free",
                    [&] { return world.tree().find("/brokers/topics/orders") == nullptr; });
        world.settle();
        CHECK(world.tree().find("/admin/delete_topics/orders") == nullptr);
        for (int i = 1; i <= 3; ++i) {
            CHECK(world.broker(i).deleted.size() == 3);
            CHECK(world.broker(i).metadata.empty());
        }
    }
    SUBCASE("one is away")
    {
        world.crash(away);
        world.until("it is missed", [&] { return world.context().image().brokers().size() == 2; });
        world.write({{.verb = zookeeper::OpCode::create, .path = "/admin/delete_topics/orders"}});
        world.run_for(30_s);
        CHECK(world.tree().find("/brokers/topics/orders") != nullptr);
        world.start(away);
        world.until("its name is free",
                    [&] { return world.tree().find("/brokers/topics/orders") == nullptr; });
        CHECK(world.broker(away).deleted.size() == 3);
    }
}

}  // namespace odradek::tests::zk_controller_test
