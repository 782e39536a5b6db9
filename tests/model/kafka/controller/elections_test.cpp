// Who leads a partition next.
#include <doctest/doctest.h>

#include "model/base/messages/alter_partition.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/observations/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::elections_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE(
    "controller: the last replica standing stays alone in the ISR, and only it may lead again")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    CHECK(cluster.alter(1, cluster.wish(orders, {1})).error == Error::none);
    cluster.keep_alive(12_s, {2, 3});
    CHECK(cluster.partition(orders).leader == no_broker);
    CHECK(cluster.partition(orders).isr == brokers({1}));
    CHECK(cluster.noted("no replica in the ISR is alive, so there is no leader"));
    cluster.keep_alive(310_s, {2, 3});
    CHECK(cluster.partition(orders).leader == no_broker);

    Epoch const offline = cluster.partition(orders).leader_epoch;
    cluster.add(1, 2);
    cluster.beat(1);
    CHECK(cluster.partition(orders).leader == BrokerId{1});
    CHECK(cluster.partition(orders).leader_epoch == offline.next());
    CHECK_FALSE(cluster.observed<PartitionChanged>().back().unclean);
}

TEST_CASE("controller: a topic that allows it gets an unclean leader, alone and recovering")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders =
        cluster.create_on_123({{"unclean.leader.election.enable", "true"}});
    CHECK(cluster.alter(1, cluster.wish(orders, {1})).error == Error::none);
    cluster.keep_alive(12_s, {2, 3});
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.partition(orders).isr == brokers({2}));
    CHECK(cluster.partition(orders).recovery == LeaderRecoveryState::recovering);
    CHECK(cluster.observed<PartitionChanged>().back().unclean);
    CHECK(cluster.noted("broker-2 is alive but not in the ISR: chosen uncleanly"));

    // Until it says that it has recovered, nobody may join it (KIP-704).
    AlterPartitionPartition wanted = cluster.wish(orders, {2, 3});
    wanted.recovery = LeaderRecoveryState::recovering;
    CHECK(cluster.alter(2, wanted).error == Error::invalid_request);
    wanted.recovery = LeaderRecoveryState::recovered;
    CHECK(cluster.alter(2, wanted).error == Error::none);
    CHECK(cluster.partition(orders).recovery == LeaderRecoveryState::recovered);
}

TEST_CASE("controller: an unclean election happens on request where nobody leads (KIP-460)")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    CHECK(cluster.alter(1, cluster.wish(orders, {1})).error == Error::none);
    cluster.keep_alive(12_s, {2, 3});
    ElectLeadersRequest request;
    request.unclean = true;
    request.partitions = {orders, {TopicId{9}, 0}};
    ElectLeadersResponse const response = cluster.ask(request);
    CHECK(response.partitions[0].error == Error::none);
    CHECK(response.partitions[1].error == Error::unknown_topic_or_partition);
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.ask(request).partitions[0].error == Error::election_not_needed);
}

TEST_CASE("controller: by itself it elects uncleanly at its own beat since 4.0, and before that so "
          "long after somebody had no leader")
{
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        CAPTURE(to_string(version));
        Cluster cluster(version);
        cluster.bring_up(3);
        TopicPartition const orders = cluster.create_on_123();
        cluster.keep_alive(100_s, {1, 2, 3});
        CHECK(cluster.alter(1, cluster.wish(orders, {1})).error == Error::none);
        cluster.keep_alive(12_s, {2, 3});
        CHECK(cluster.partition(orders).leader == no_broker);
        IncrementalAlterConfigsRequest allow;
        allow.resources = {
            {"topic orders", {{"unclean.leader.election.enable", ConfigOperation::set, "true"}}}};
        CHECK(cluster.ask(allow).resources.at(0).error == Error::none);
        cluster.keep_alive(187_s, {2, 3});
        CHECK(cluster.partition(orders).leader == no_broker);
        cluster.keep_alive(3_s, {2, 3});
        CHECK(cluster.partition(orders).leader ==
              (version >= KafkaVersion{4, 0} ? BrokerId{2} : no_broker));
        cluster.keep_alive(112_s, {2, 3});
        CHECK(cluster.partition(orders).leader == BrokerId{2});
    }
}

TEST_CASE(
    "controller: by itself it gives leadership back at its own beat since 4.0, and before that "
    "so long after it was taken")
{
    ControllerOptions options;
    options.leader_imbalance_check_interval = 300_s;
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        CAPTURE(to_string(version));
        Cluster cluster(version, {}, options);
        cluster.bring_up(3);
        TopicPartition const orders = cluster.create_on_123();
        cluster.keep_alive(100_s, {1, 2, 3});
        cluster.keep_alive(12_s, {2, 3});
        CHECK(cluster.partition(orders).leader == BrokerId{2});
        CHECK_FALSE(cluster.beat(1).is_fenced);
        CHECK(cluster.alter(2, cluster.wish(orders, {1, 2, 3})).error == Error::none);
        cluster.keep_alive(190_s, {1, 2, 3});
        CHECK(cluster.partition(orders).leader == BrokerId{version >= KafkaVersion{4, 0} ? 1 : 2});
        cluster.keep_alive(112_s, {1, 2, 3});
        CHECK(cluster.partition(orders).leader == BrokerId{1});
    }
}

TEST_CASE("controller: a preferred election gives leadership back, on request or by itself")
{
    ControllerOptions options;
    options.leader_imbalance_check_interval = 300_s;
    for (bool const by_itself : {false, true}) {
        Cluster cluster({4, 0}, {}, by_itself ? options : ControllerOptions{});
        cluster.bring_up(3);
        TopicPartition const orders = cluster.create_on_123();
        cluster.keep_alive(12_s, {2, 3});
        CHECK(cluster.partition(orders).leader == BrokerId{2});
        ElectLeadersRequest request;
        request.partitions = {orders};
        CHECK(cluster.ask(request).partitions[0].error == Error::preferred_leader_not_available);
        cluster.add(1, 2);
        cluster.beat(1);
        CHECK(cluster.alter(2, cluster.wish(orders, {1, 2, 3})).error == Error::none);
        CHECK(cluster.partition(orders).leader == BrokerId{2});
        if (by_itself)
            cluster.keep_alive(300_s, {1, 2, 3});
        else
            CHECK(cluster.ask(request).partitions[0].error == Error::none);
        CHECK(cluster.partition(orders).leader == BrokerId{1});
        CHECK(cluster.partition(orders).leader_epoch == Epoch{2});
    }
}

}  // namespace odradek::tests::elections_test
