// Replicas move to other brokers (KIP-455).
#include <doctest/doctest.h>

#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/base/observations/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::reassignment_test {

using namespace odradek;
using namespace odradek::kafka;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE("controller: a reassignment adds, waits until all are in sync, and takes away (KIP-455)")
{
    Cluster cluster;
    cluster.bring_up(4);
    TopicPartition const orders = cluster.create_on({{1, 2, 3}});
    CHECK(cluster.reassign(orders, {{2, 3, 4}}).error == Error::none);
    CHECK(cluster.partition(orders).replicas == brokers({2, 3, 4, 1}));
    CHECK(cluster.partition(orders).adding == brokers({4}));
    CHECK(cluster.partition(orders).removing == brokers({1}));
    CHECK(cluster.partition(orders).leader_epoch == Epoch{0});
    CHECK(cluster.controller.image().reassigning().contains(orders));
    ListPartitionReassignmentsResponse const listed =
        cluster.ask(ListPartitionReassignmentsRequest{});
    REQUIRE(listed.partitions.size() == 1);
    CHECK(listed.partitions[0].adding == brokers({4}));

    CHECK(cluster.alter(1, cluster.wish(orders, {1, 2, 3, 4})).error == Error::new_leader_elected);
    CHECK(cluster.partition(orders).replicas == brokers({2, 3, 4}));
    CHECK(cluster.partition(orders).isr == brokers({2, 3, 4}));
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.partition(orders).leader_epoch == Epoch{1});
    CHECK(cluster.controller.image().reassigning().empty());
    CHECK(cluster.ask(ListPartitionReassignmentsRequest{}).partitions.empty());
    CHECK(cluster.observed<ReassignmentStarted>().size() == 1);
    REQUIRE(cluster.observed<ReassignmentCompleted>().size() == 1);
    CHECK_FALSE(cluster.observed<ReassignmentCompleted>()[0].cancelled);
}

TEST_CASE("controller: another order of replicas, and fewer of them, are done at once")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on({{1, 2, 3}});
    CHECK(cluster.reassign(orders, {{3, 2, 1}}).error == Error::none);
    CHECK(cluster.partition(orders).replicas == brokers({3, 2, 1}));
    CHECK(cluster.partition(orders).leader == BrokerId{1});
    CHECK(cluster.partition(orders).leader_epoch == Epoch{0});
    CHECK(cluster.reassign(orders, {{3, 2}}).error == Error::none);
    CHECK(cluster.partition(orders).replicas == brokers({3, 2}));
    CHECK(cluster.partition(orders).leader == BrokerId{3});
    CHECK_FALSE(cluster.partition(orders).reassigning());
}

TEST_CASE("controller: a reassignment is called off, and what cannot be is refused")
{
    Cluster cluster;
    cluster.bring_up(4);
    TopicPartition const orders = cluster.create_on({{1, 2}});
    CHECK(cluster.reassign(orders, {}).error == Error::no_reassignment_in_progress);
    CHECK(cluster.reassign(orders, std::vector<int>{}).error == Error::invalid_replica_assignment);
    CHECK(cluster.reassign(orders, {{1, 9}}).message ==
          "The manual partition assignment includes broker 9, but no such broker is registered.");
    CHECK(cluster.reassign(orders, {{1, 1}}).error == Error::invalid_replica_assignment);
    CHECK(cluster.reassign({TopicId{1}, 7}, {{1}}).message == "Unable to find partition orders:7.");

    CHECK(cluster.reassign(orders, {{3, 4}}).error == Error::none);
    CHECK(cluster.alter(1, cluster.wish(orders, {1, 2, 3})).error == Error::none);
    CHECK(cluster.partition(orders).reassigning());
    CHECK(cluster.reassign(orders, {}).error == Error::none);
    CHECK(cluster.partition(orders).replicas == brokers({1, 2}));
    CHECK(cluster.partition(orders).isr == brokers({1, 2}));
    CHECK(cluster.partition(orders).leader == BrokerId{1});
    CHECK(cluster.partition(orders).leader_epoch == Epoch{1});
    CHECK(cluster.observed<ReassignmentCompleted>().back().cancelled);
}

TEST_CASE("controller: calling off needs an unclean election where only new replicas are in sync")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on({{1, 2}});
    CHECK(cluster.reassign(orders, {{2, 3}}).error == Error::none);
    CHECK(cluster.alter(1, cluster.wish(orders, {1, 3})).error == Error::none);
    cluster.lose({1}, {2, 3});
    CHECK(cluster.partition(orders).isr == brokers({3}));
    CHECK(cluster.reassign(orders, {}).message ==
          "Unable to revert partition assignment for orders:0 because it would require an unclean "
          "leader election.");
    CHECK(cluster
              .configure("topic orders",
                         {"unclean.leader.election.enable", ConfigOperation::set, "true"})
              .error == Error::none);
    CHECK(cluster.reassign(orders, {}).error == Error::none);
    CHECK(cluster.partition(orders).replicas == brokers({2, 1}));
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.observed<PartitionChanged>().back().unclean);
}

}  // namespace odradek::tests::reassignment_test
