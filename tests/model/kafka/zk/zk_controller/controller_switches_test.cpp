// Tests each protocol switch of the ZooKeeper-mode controller: its failure occurs only when the
// switch is off.
#include "tests/model/kafka/zk/zk_controller/controller_world.h"

#include <algorithm>

#include <doctest/doctest.h>

#include "model/base/switches/rules/zk_controller.h"

namespace odradek::tests::controller_switches_test {

using namespace odradek::kafka;
using namespace sim::literals;
using test::ControllerWorld;

namespace {

constexpr TopicPartition orders_0{TopicId{1}, 0};

template <SwitchId id>
ControllerWorld::Options with(bool on, int brokers = 3)
{
    ControllerWorld::Options options;
    options.brokers = brokers;
    options.change = [on](ProtocolSwitches& switches) { switches[id] = on; };
    return options;
}

int follower_of(ControllerWorld const& world) { return world.controller() == 1 ? 2 : 1; }

AlterPartitionRequest proposal(ControllerWorld const& world, int leader,
                               std::initializer_list<int> isr, int partition_epoch)
{
    AlterPartitionPartition partition{
        orders_0, world.state("orders", 0)->leader_epoch, {}, {}, PartitionEpoch{partition_epoch}};
    for (int const member : isr)
        partition.new_isr.push_back({BrokerId{member}});
    return {BrokerId{leader}, world.broker(leader).epoch, {partition}};
}

void reassign(ControllerWorld& world, std::initializer_list<int> replicas)
{
    std::vector<BrokerId> list;
    for (int const one : replicas)
        list.push_back(BrokerId{one});
    world.ask_controller(AlterPartitionReassignmentsRequest{{{orders_0, list}}});
    world.settle();
}

// Deletes /controller, as an operator does to force an election.
void depose(ControllerWorld& world)
{
    int const before = world.controller();
    world.write({{.verb = zookeeper::OpCode::remove, .path = "/controller"}});
    world.until("another term begins", [&] {
        return world.controller() != 0 &&
               (world.controller() != before || world.context().epoch > Epoch{1});
    });
    world.settle();
}

}  // namespace

TEST_CASE("controller-writes-fenced: what a deposed controller writes is refused")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::controller_writes_fenced>(on));
        world.create_topic("orders", {{1, 2, 3}});
        world.settle();
        int const zombie = world.controller();
        // The controller can send to ZooKeeper, but receives nothing from it.
        sim::Network& network = world.engine.network();
        network.block(world.engine.host_of(world.id(0)), world.engine.host_of(world.id(zombie)));
        world.write_by(follower_of(world),
                       {{.verb = zookeeper::OpCode::remove, .path = "/controller"}});
        world.until("there is another one",
                    [&] { return world.controller() != 0 && world.controller() != zombie; });
        world.tell(zombie, proposal(world, 1, {1, 2}, 0));
        world.run_for(2_s);
        CHECK((world.state_text("orders", 0) == "leader 1 epoch 0 isr [1, 2, 3]") == on);
    }
}

TEST_CASE("brokers-told-before-leaders: a new controller sends UpdateMetadata first")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld::Options options = with<rule::brokers_told_before_leaders>(on);
        options.starts = false;
        ControllerWorld world(options);
        for (int i = 1; i <= 3; ++i)
            world.start(i);
        world.until("there is a controller", [&] { return world.controller() != 0; });
        world.create_topic("orders", {{1, 2, 3}});
        world.settle();
        for (int i = 1; i <= 3; ++i)
            world.broker(i).received.clear();
        depose(world);
        CHECK(world.broker(1).received.front() == (on ? "UpdateMetadata 0" : "LeaderAndIsr 1"));
    }
}

TEST_CASE("former-reassignments-forgotten: a re-elected controller drops old reassignments")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::former_reassignments_forgotten>(on, 4));
        world.create_topic("orders", {{1, 2}});
        world.settle();
        int const first = world.controller();
        reassign(world, {3, 2});
        while (world.controller() == first)
            depose(world);
        world.ask_controller(AlterPartitionReassignmentsRequest{{{orders_0, std::nullopt}}});
        world.settle();
        while (world.controller() != first)
            depose(world);
        CHECK(world.find<TopicZNode>("/brokers/topics/orders")->partitions[0].being_reassigned() !=
              on);
    }
}

TEST_CASE("quick-restart-noticed: a broker that is back at once is told what it leads")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::quick_restart_noticed>(on));
        int const bounces = follower_of(world);
        world.create_topic("orders", {{bounces, world.controller()}});
        world.settle();
        // Keep the controller busy, so that it sees the change only after the restart.
        world.create_topic("large", std::vector<std::vector<int>>(500, {world.controller()}));
        world.crash(bounces);
        world.start(bounces);
        world.run_for(30_s);
        CHECK(world.broker(bounces).hosted.size() == (on ? 1 : 0));
    }
}

TEST_CASE("leaving-broker-told: a broker that shuts down learns the new leader")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::leaving_broker_told>(on));
        int const leaves = follower_of(world);
        world.create_topic("orders", {{leaves, world.controller()}});
        world.settle();
        world.ask_controller(
            ControlledShutdownRequest{BrokerId{leaves}, world.broker(leaves).epoch});
        world.settle();
        CHECK((world.broker(leaves).hosted.at(orders_0).leader != BrokerId{leaves}) == on);
    }
}

TEST_CASE("every-death-told: the failure of a broker without partitions is propagated")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::every_death_told>(on));
        world.crash(follower_of(world));
        world.run_for(30_s);
        CHECK(world.broker(world.controller()).live.size() == (on ? 2 : 3));
    }
}

TEST_CASE("raised-epoch-remembered: UpdateMetadata has the bumped leader epoch")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::raised_epoch_remembered>(on));
        world.create_topic("orders", {{1, 2}});
        world.settle();
        AlterPartitionReassignmentsRequest const move{
            {{orders_0, std::vector{BrokerId{1}, BrokerId{3}}}}};
        world.ask_controller(move);
        world.until("replicas are in the next epoch",
                    [&] { return world.broker(1).hosted.at(orders_0).leader_epoch == Epoch{1}; });
        std::size_t const heard = world.broker(1).received.size();
        world.until("everybody hears of it",
                    [&] { return world.broker(1).received.size() > heard; });
        CHECK(world.broker(1).metadata.at(orders_0).leader_epoch == Epoch{on ? 1 : 0});
    }
}

TEST_CASE("isr-written-already-is-success: a leader whose answer was lost learns the epoch")
{
    for (bool const on : {true, false}) {
        CAPTURE(on);
        ControllerWorld world(with<rule::isr_written_already_is_success>(on));
        world.create_topic("orders", {{1, 2, 3}});
        world.settle();
        world.ask_controller(proposal(world, 1, {1, 2}, 0));
        Message const again = world.ask_controller(proposal(world, 1, {1, 2}, 0));
        CHECK(get<AlterPartitionResponse>(again).partitions.front().error ==
              (on ? Error::none : Error::invalid_update_version));
    }
}

}  // namespace odradek::tests::controller_switches_test
