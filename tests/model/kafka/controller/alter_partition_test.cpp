// Leaders ask to change the ISR of their partitions.
#include <doctest/doctest.h>

#include "model/base/messages/alter_partition.h"
#include "model/base/messages/create_topics.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::alter_partition_test {

using namespace odradek;
using namespace odradek::kafka;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE("controller: an ISR change is checked in Kafka's order, the first broken rule answers")
{
    Cluster cluster;
    cluster.bring_up(4);
    TopicPartition const orders = cluster.create_on_123();
    cluster.alter(1, cluster.wish(orders, {1, 2}));
    cluster.alter(1, cluster.wish(orders, {1, 2, 3}));
    cluster.beat(2, true);  // Fences itself: leaves the ISR.
    REQUIRE(cluster.partition(orders).isr == brokers({1, 3}));
    REQUIRE(cluster.partition(orders).partition_epoch == PartitionEpoch{3});

    using Edit = void (*)(AlterPartitionPartition&);
    struct Row {
        char const* what;
        int sender;
        std::vector<int> isr;
        Edit edit;
        Error error;
    };
    Row const rows[] = {
        {"unknown topic",
         1,
         {1},
         [](auto& w) { w.partition.topic = TopicId{9}; },
         Error::unknown_topic_id},
        {"unknown partition",
         1,
         {1},
         [](auto& w) { w.partition.partition = 1; },
         Error::unknown_topic_or_partition},
        {"leader epoch ahead (KAFKA-14154)",
         2,
         {9},
         [](auto& w) {
             w.leader_epoch = Epoch{1};
             w.partition_epoch = PartitionEpoch{0};
         },
         Error::not_controller},
        {"partition epoch ahead (KAFKA-14154)",
         2,
         {9},
         [](auto& w) {
             w.leader_epoch = Epoch{-1};
             w.partition_epoch = PartitionEpoch{4};
         },
         Error::not_controller},
        {"leader epoch behind",
         3,
         {9},
         [](auto& w) { w.leader_epoch = Epoch{-1}; },
         Error::fenced_leader_epoch},
        {"sender does not lead",
         3,
         {9},
         [](auto& w) { w.partition_epoch = PartitionEpoch{0}; },
         Error::invalid_request},
        {"partition epoch behind",
         1,
         {9},
         [](auto& w) { w.partition_epoch = PartitionEpoch{2}; },
         Error::invalid_update_version},
        {"not a replica", 1, {1, 4}, [](auto&) {}, Error::invalid_request},
        {"twice the same", 1, {1, 1}, [](auto&) {}, Error::invalid_request},
        {"without the leader", 1, {3}, [](auto&) {}, Error::invalid_request},
        {"recovering again",
         1,
         {1},
         [](auto& w) { w.recovery = LeaderRecoveryState::recovering; },
         Error::invalid_request},
        {"a fenced member (KIP-841)", 1, {1, 2, 3}, [](auto&) {}, Error::ineligible_replica},
        {"a member in another life (KIP-903)",
         1,
         {1, 3},
         [](auto& w) { w.new_isr[1].broker_epoch = BrokerEpoch{1}; },
         Error::ineligible_replica},
    };
    for (Row const& row : rows) {
        CAPTURE(row.what);
        AlterPartitionPartition wanted = cluster.wish(orders, row.isr);
        row.edit(wanted);
        CHECK(cluster.alter(row.sender, wanted).error == row.error);
        CHECK(cluster.partition(orders).partition_epoch == PartitionEpoch{3});
    }
    AlterPartitionRequest stale;
    stale.broker = BrokerId{1};
    stale.broker_epoch = BrokerEpoch{0};
    stale.partitions = {cluster.wish(orders, {1})};
    CHECK(cluster.ask(stale).error == Error::stale_broker_epoch);
}

TEST_CASE("controller: a shutting down broker may not join an ISR (KAFKA-13916)")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    CreateTopicsRequest other;
    other.name = "other";
    other.assignment = {{BrokerId{2}}};
    CHECK(cluster.ask(other).error == Error::none);
    CHECK_FALSE(cluster.beat(2, false, true).should_shut_down);  // It still leads "other".
    CHECK(cluster.partition(orders).isr == brokers({1, 3}));
    CHECK(cluster.alter(1, cluster.wish(orders, {1, 2, 3})).error == Error::ineligible_replica);
    CHECK(cluster.noted("broker-2 is shutting down, INELIGIBLE_REPLICA"));
}

TEST_CASE("controller: an ISR change that is accepted raises the partition epoch only")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    AlterPartitionPartitionResponse const shrunk = cluster.alter(1, cluster.wish(orders, {1, 3}));
    CHECK(shrunk.error == Error::none);
    CHECK(shrunk.isr == brokers({1, 3}));
    CHECK(shrunk.leader_epoch == Epoch{0});
    CHECK(shrunk.partition_epoch == PartitionEpoch{1});
    // What is so already is answered with the same epoch and leaves no record (KAFKA-12751).
    Offset const end = cluster.controller.decided().end_offset();
    AlterPartitionPartitionResponse const again = cluster.alter(1, cluster.wish(orders, {1, 3}));
    CHECK(again.error == Error::none);
    CHECK(again.partition_epoch == PartitionEpoch{1});
    CHECK(cluster.controller.decided().end_offset() == end);
}

}  // namespace odradek::tests::alter_partition_test
