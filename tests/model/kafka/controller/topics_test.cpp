// Topics are created, deleted and get more partitions.
#include <doctest/doctest.h>

#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/observations/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::topics_test {

using namespace odradek;
using namespace odradek::kafka;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE("controller: topics get distinct live replicas, leaders first in line, ids in order")
{
    Cluster cluster;
    cluster.bring_up(4);
    CHECK(cluster.create("orders", 8, 3, {{"min.insync.replicas", "2"}}).error == Error::none);
    CHECK(cluster.create("payments", -1, -1).error == Error::none);
    TopicView const orders = *cluster.controller.image().topic("orders");
    CHECK(orders.partition_count() == 8);
    for (int i = 0; i < 8; ++i) {
        PartitionRegistration const& partition = orders.partition(i);
        CHECK(partition.replicas.size() == 3);
        CHECK(partition.isr == partition.replicas);
        CHECK(partition.has_preferred_leader());
        CHECK(partition.leader_epoch == Epoch{0});
    }
    CHECK(cluster.controller.image().topic_configs("orders").at("min.insync.replicas") == "2");
    TopicView const payments = *cluster.controller.image().topic("payments");
    CHECK(payments.id() == TopicId{2});
    CHECK(payments.partition_count() == 1);
    REQUIRE(cluster.observed<TopicCreated>().size() == 2);
    CHECK(cluster.observed<TopicCreated>()[0].partitions == 8);
}

TEST_CASE("controller: a topic that cannot be is refused with Kafka's code and words")
{
    Cluster cluster;
    cluster.bring_up(2);
    cluster.add(3);  // Fenced.
    CHECK(cluster.create("my.topic", 1, 1).error == Error::none);
    struct Row {
        char const* name;
        int partitions, factor;
        std::vector<std::vector<BrokerId>> assignment;
        std::vector<ConfigEntry> configs;
        Error error;
        char const* message;
    };
    std::vector<Row> const rows = {
        {"",
         1,
         1,
         {},
         {},
         Error::invalid_topic_exception,
         "Topic name is invalid: the empty string is not allowed"},
        {"..",
         1,
         1,
         {},
         {},
         Error::invalid_topic_exception,
         "Topic name is invalid: '..' is not allowed"},
        {"a b",
         1,
         1,
         {},
         {},
         Error::invalid_topic_exception,
         "Topic name is invalid: 'a b' contains one or more characters other than ASCII "
         "alphanumerics, "
         "'.', '_' and '-'"},
        {"my.topic", 1, 1, {}, {}, Error::topic_already_exists, "Topic 'my.topic' already exists."},
        {"my_topic",
         1,
         1,
         {},
         {},
         Error::invalid_topic_exception,
         "Topic 'my_topic' collides with existing topic: my.topic"},
        {"t",
         0,
         1,
         {},
         {},
         Error::invalid_partitions,
         "Number of partitions was set to an invalid non-positive value."},
        {"t",
         1,
         0,
         {},
         {},
         Error::invalid_replication_factor,
         "Replication factor must be larger than 0, or -1 to use the default value."},
        {"t",
         1,
         4,
         {},
         {},
         Error::invalid_replication_factor,
         "Unable to replicate the partition 4 time(s): The target replication factor of 4 cannot "
         "be "
         "reached because only 3 broker(s) are registered."},
        {"t",
         10000,
         1,
         {},
         {},
         Error::policy_violation,
         "Unable to perform excessively large batch operation."},
        {"t",
         1,
         -1,
         {{BrokerId{1}}},
         {},
         Error::invalid_request,
         "A manual partition assignment was specified, but numPartitions was not set to -1."},
        {"t",
         -1,
         1,
         {{BrokerId{1}}},
         {},
         Error::invalid_request,
         "A manual partition assignment was specified, but replication factor was not set to -1."},
        {"t",
         -1,
         -1,
         {{BrokerId{9}}},
         {},
         Error::invalid_replica_assignment,
         "The manual partition assignment includes broker 9, but no such broker is registered."},
        {"t",
         -1,
         -1,
         {{BrokerId{1}, BrokerId{1}}},
         {},
         Error::invalid_replica_assignment,
         "The manual partition assignment includes the broker 1 more than once."},
        {"t",
         -1,
         -1,
         {{BrokerId{1}}, {BrokerId{1}, BrokerId{2}}},
         {},
         Error::invalid_replica_assignment,
         "The manual partition assignment includes a partition with 2 replica(s), but this is not "
         "consistent with previous partitions, which have 1 replica(s)."},
        {"t",
         -1,
         -1,
         {{BrokerId{3}}},
         {},
         Error::invalid_replica_assignment,
         "All brokers specified in the manual partition assignment for partition 0 are fenced or "
         "in "
         "controlled shutdown."},
    };
    for (Row const& row : rows) {
        CreateTopicsRequest request;
        request.name = row.name;
        request.partitions = row.partitions;
        request.replication_factor = static_cast<std::int16_t>(row.factor);
        request.assignment = row.assignment;
        request.configs = row.configs;
        CreateTopicsResponse const response = cluster.ask(request);
        CAPTURE(row.message);
        CHECK(response.error == row.error);
        CHECK(response.message == row.message);
    }
    CHECK(cluster.create("t", 1, 1, {{"no.such.key", "1"}}).error == Error::invalid_config);
    CHECK(cluster.create(std::string(250, 'x'), 1, 1).error == Error::invalid_topic_exception);
    CHECK(cluster.controller.image().topics().size() == 1);
}

TEST_CASE("controller: replicas on fenced brokers are placed but not in the ISR")
{
    Cluster cluster;
    cluster.bring_up(1);
    cluster.add(2);
    CHECK(cluster.create("orders", 1, 2).error == Error::none);
    CHECK(cluster.partition({TopicId{1}, 0}).replicas == brokers({1, 2}));
    CHECK(cluster.partition({TopicId{1}, 0}).isr == brokers({1}));
}

TEST_CASE("controller: a topic that is deleted is gone with its configuration, its name is free")
{
    Cluster cluster;
    cluster.bring_up(3);
    cluster.create_on({{1, 2, 3}}, {{"min.insync.replicas", "2"}});
    DeleteTopicsRequest request;
    request.name = "orders";
    CHECK(cluster.ask(request).error == Error::none);
    CHECK_FALSE(cluster.controller.image().topic("orders"));
    CHECK(cluster.controller.image().topic_configs("orders").empty());
    CHECK(cluster.controller.image().replicas_of(BrokerId{1}).empty());
    CHECK_FALSE(cluster.controller.image().leads_any(BrokerId{1}));
    CHECK(cluster.observed<TopicDeleted>().size() == 1);
    CHECK(cluster.ask(request).error == Error::unknown_topic_or_partition);
    CHECK(cluster.create("orders", 1, 1).error == Error::none);
    CHECK(cluster.controller.image().topic("orders")->id() == TopicId{2});
}

TEST_CASE("controller: a topic gets more partitions, with as many replicas as it has, never fewer")
{
    Cluster cluster;
    cluster.bring_up(3);
    cluster.create_on({{1, 2}, {2, 3}});
    auto const grow = [&](int count, std::vector<std::vector<int>> const& lists = {}) {
        CreatePartitionsRequest request;
        request.name = "orders";
        request.count = count;
        for (std::vector<int> const& list : lists)
            request.assignments.push_back(brokers(list));
        return cluster.ask(request);
    };
    CHECK(grow(2).message == "Topic already has 2 partition(s).");
    CHECK(grow(1).message == "The topic orders currently has 2 partition(s); 1 would not be an "
                             "increase.");
    CHECK(grow(4, {{3, 1}}).error == Error::invalid_replica_assignment);
    CHECK(grow(3, {{3, 1, 2}}).error == Error::invalid_replica_assignment);
    CHECK(grow(3, {{3, 1}}).error == Error::none);
    CHECK(cluster.partition({TopicId{1}, 2}).replicas == brokers({3, 1}));
    CHECK(grow(6).error == Error::none);
    CHECK(cluster.controller.image().topic("orders")->partition_count() == 6);
    CHECK(cluster.partition({TopicId{1}, 5}).replicas.size() == 2);
}

}  // namespace odradek::tests::topics_test
