// Tests the ZooKeeper-mode controller's ISR changes, reassignments, requested elections, log
// directory failures and producer ID blocks.
#include "tests/model/kafka/zk/zk_controller/controller_world.h"

#include <doctest/doctest.h>

#include "model/base/observations/controller.h"
#include "model/base/protocol/list_of_brokers.h"

namespace odradek::tests::partition_control_test {

using namespace odradek::kafka;
using namespace sim::literals;
using test::ControllerWorld;

namespace {

constexpr TopicPartition orders_0{TopicId{1}, 0};

std::vector<BrokerId> brokers(std::initializer_list<int> ids)
{
    std::vector<BrokerId> list;
    for (int const id : ids)
        list.push_back(BrokerId{id});
    return list;
}

struct Orders : ControllerWorld {
    explicit Orders(Options options = {}) : ControllerWorld(std::move(options))
    {
        create_topic("orders", {{1, 2, 3}});
        until("it is led", [&] { return state("orders", 0) != nullptr; });
        settle();
    }

    AlterPartitionPartitionResponse propose(std::initializer_list<int> isr, int leader_epoch,
                                            int partition_epoch, int leader = 1)
    {
        AlterPartitionPartition partition{
            orders_0, Epoch{leader_epoch}, {}, {}, PartitionEpoch{partition_epoch}};
        for (int const member : isr)
            partition.new_isr.push_back({BrokerId{member}});
        Message const answer = ask_controller(
            AlterPartitionRequest{BrokerId{leader}, broker(leader).epoch, {partition}});
        auto const& response = get<AlterPartitionResponse>(answer);
        REQUIRE(response.error == Error::none);
        return response.partitions.front();
    }
    Error reassign(std::optional<std::vector<BrokerId>> replicas)
    {
        return get<AlterPartitionReassignmentsResponse>(
                   ask_controller(AlterPartitionReassignmentsRequest{{{orders_0, replicas}}}))
            .partitions.front()
            .error;
    }
};

}  // namespace

TEST_CASE("AlterPartition is a compare-and-set, with a specific error for each rejection")
{
    Orders world;
    AlterPartitionPartitionResponse const shrunk = world.propose({1, 2}, 0, 0);
    CHECK(shrunk.error == Error::none);
    CHECK(shrunk.partition_epoch == PartitionEpoch{1});
    CHECK(shrunk.leader_epoch == Epoch{0});
    world.settle();
    CHECK(world.state_text("orders", 0) == "leader 1 epoch 0 isr [1, 2]");
    CHECK(world.broker(3).metadata.at(orders_0).isr == brokers({1, 2}));

    // A retry after a lost response (KAFKA-14144).
    CHECK(world.propose({1, 2}, 0, 0).error == Error::none);
    CHECK(world.propose({1}, 0, 0).error == Error::invalid_update_version);
    // A higher epoch can only come from a newer controller (KAFKA-14154).
    CHECK(world.propose({1}, 0, 7).error == Error::not_controller);
    CHECK(world.propose({1}, 4, 1).error == Error::not_controller);
    CHECK(world.propose({1, 2, 9}, 0, 1).error == Error::ineligible_replica);
    AlterPartitionRequest stale{BrokerId{1}, BrokerEpoch{1}, {}};
    CHECK(get<AlterPartitionResponse>(world.ask_controller(stale)).error ==
          Error::stale_broker_epoch);
}

TEST_CASE("a reassignment ends when all targets are in sync, and deletes the removed replicas")
{
    Orders world({.brokers = 4});
    CHECK(world.reassign(brokers({4, 2})) == Error::none);
    world.settle();
    TopicZNode const* topic = world.find<TopicZNode>("/brokers/topics/orders");
    CHECK(topic->partitions[0].replicas == brokers({4, 2, 1, 3}));
    CHECK(topic->partitions[0].adding == brokers({4}));
    CHECK(topic->partitions[0].removing == brokers({1, 3}));
    CHECK(world.broker(4).hosted.at(orders_0).is_new);
    CHECK(world.state_text("orders", 0) == "leader 1 epoch 1 isr [1, 2, 3]");
    auto const listed = get<ListPartitionReassignmentsResponse>(
        world.ask_controller(ListPartitionReassignmentsRequest{}));
    CHECK(listed.partitions.size() == 1);

    SUBCASE("it is completed by the ISR")
    {
        CHECK(world.propose({1, 2, 3, 4}, 1, 1).error == Error::none);
        world.settle();
        topic = world.find<TopicZNode>("/brokers/topics/orders");
        CHECK(topic->partitions[0] == ReplicaAssignment{brokers({4, 2})});
        CHECK(world.state("orders", 0)->leader == BrokerId{4});
        CHECK(world.state("orders", 0)->isr == brokers({2, 4}));
        CHECK(world.broker(1).deleted.count(orders_0) == 1);
        CHECK(world.broker(3).deleted.count(orders_0) == 1);
        CHECK(world.broker(4).deleted.empty());
        // The ISR never contains a replica that has been removed from the assignment.
        for (Observation const& fact : world.facts)
            if (auto const* change = get_if<PartitionChanged>(&fact))
                CHECK(without(change->isr, change->replicas).empty());
    }
    SUBCASE("it is called off")
    {
        CHECK(world.reassign(std::nullopt) == Error::none);
        world.settle();
        topic = world.find<TopicZNode>("/brokers/topics/orders");
        CHECK(topic->partitions[0].replicas.size() == 3);
        CHECK_FALSE(topic->partitions[0].being_reassigned());
        CHECK(world.broker(4).deleted.count(orders_0) == 1);
        CHECK(world.reassign(std::nullopt) == Error::no_reassignment_in_progress);
    }
    SUBCASE("the next controller goes on with it")
    {
        int const dead = world.controller();
        if (dead != 4) {
            world.crash(dead);
            world.until("there is another one", [&] { return world.controller() != 0; });
            world.settle();
            CHECK(world.context().image().reassigning().contains(orders_0));
        }
    }
    CHECK(world.reassign(brokers({})) == Error::invalid_replica_assignment);
    CHECK(world.reassign(brokers({2, 2})) == Error::invalid_replica_assignment);
    CHECK(world.reassign(brokers({9})) == Error::invalid_replica_assignment);
}

TEST_CASE("preferred leaders come back when an operator asks, and every five minutes")
{
    Orders world;
    world.crash(1);
    world.until("another one leads",
                [&] { return world.state("orders", 0)->leader != BrokerId{1}; });
    world.start(1);
    world.until("it is back", [&] { return world.broker(1).hosted.size() == 1; });
    world.run_for(10_s);  // A new controller checks the leader balance after 5 s.
    LeaderAndIsrPartition const now = world.broker(1).hosted.at(orders_0);
    CHECK(
        world
            .propose({2, 3, 1}, now.leader_epoch.value, now.partition_epoch.value, now.leader.value)
            .error == Error::none);
    SUBCASE("asked")
    {
        auto const answer =
            get<ElectLeadersResponse>(world.ask_controller(ElectLeadersRequest{false, {orders_0}}));
        CHECK(answer.partitions.front().error == Error::none);
        CHECK(world.state("orders", 0)->leader == BrokerId{1});
        CHECK(
            get<ElectLeadersResponse>(world.ask_controller(ElectLeadersRequest{false, {orders_0}}))
                .partitions.front()
                .error == Error::election_not_needed);
    }
    SUBCASE("by time")
    {
        world.until(
            "it leads again", [&] { return world.state("orders", 0)->leader == BrokerId{1}; },
            301_s);
    }
}

TEST_CASE("a partition without a live ISR member is leaderless until an unclean election")
{
    Orders world;
    int const controller = world.controller();
    int const last = controller == 1 ? 2 : 1;
    world.create_topic("logs", {{last, controller}});
    world.settle();
    TopicPartition const logs{TopicId{2}, 0};
    AlterPartitionPartition alone{logs, Epoch{0}, {{BrokerId{last}}}, {}, PartitionEpoch{0}};
    world.ask_controller(AlterPartitionRequest{BrokerId{last}, world.broker(last).epoch, {alone}});
    world.crash(last);
    world.until("nobody leads", [&] { return world.state("logs", 0)->leader == no_broker; });
    world.settle();
    CHECK(get<ElectLeadersResponse>(world.ask_controller(ElectLeadersRequest{false, {logs}}))
              .partitions.front()
              .error == Error::preferred_leader_not_available);
    CHECK(get<ElectLeadersResponse>(world.ask_controller(ElectLeadersRequest{true, {logs}}))
              .partitions.front()
              .error == Error::none);
    CHECK(world.state("logs", 0)->leader == BrokerId{controller});
    CHECK(world.state("logs", 0)->isr == std::vector{BrokerId{controller}});
    CHECK(world.state("logs", 0)->recovery == LeaderRecoveryState::recovering);
}

TEST_CASE("replicas in a directory that has failed leave their ISR")
{
    Orders world;
    world.broker(1).broken.insert(orders_0);
    world.write({{.verb = zookeeper::OpCode::create,
                  .path = LogDirEventZNode::sequence_path(),
                  .data = znode(LogDirEventZNode{BrokerId{1}}),
                  .sequential = true}});
    world.until("another one leads",
                [&] { return world.state("orders", 0)->leader == BrokerId{2}; });
    world.settle();
    CHECK(world.state("orders", 0)->isr == brokers({2, 3}));
    CHECK(world.tree().find("/log_dir_event_notification")->children.empty());
}

TEST_CASE("blocks of producer ids are given once, whoever is the controller")
{
    ControllerWorld world;
    auto const next = [&] {
        int const asks = world.controller();
        return get<AllocateProducerIdsResponse>(world.ask_controller(
            AllocateProducerIdsRequest{BrokerId{asks}, world.broker(asks).epoch}));
    };
    CHECK(next().first == ProducerId{0});
    CHECK(next().first == ProducerId{1000});
    world.crash(world.controller());
    world.until("there is another one", [&] { return world.controller() != 0; });
    world.settle();
    CHECK(next().first == ProducerId{2000});
}

}  // namespace odradek::tests::partition_control_test
