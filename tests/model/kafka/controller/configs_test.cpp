// Dynamic configurations, and what follows from them at once.
#include <doctest/doctest.h>

#include "model/base/messages/incremental_alter_configs.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::configs_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using Cluster = test::ControllerBench;

TEST_CASE("controller: configurations change key by key, all of a resource or none")
{
    Cluster cluster;
    cluster.bring_up(1);
    cluster.create_on({{1}});
    CHECK(cluster.configure("topic orders", {"min.insync.replicas", ConfigOperation::set, "2"})
              .error == Error::none);
    CHECK(cluster.controller.image().topic_configs("orders").at("min.insync.replicas") == "2");
    CHECK(cluster.configure("topic orders", {"min.insync.replicas", ConfigOperation::append, "3"})
              .message == "Can't APPEND to key min.insync.replicas because its type is not LIST.");
    CHECK(cluster.configure("topic orders", {"no.such.key", ConfigOperation::set, "1"}).error ==
          Error::invalid_config);
    CHECK(cluster.configure("topic lost", {"min.insync.replicas", ConfigOperation::set, "1"})
              .message == "The topic 'lost' does not exist.");
    CHECK(
        cluster.configure("broker 9", {"min.insync.replicas", ConfigOperation::set, "1"}).message ==
        "No node with id 9 found.");
    CHECK(
        cluster.configure("broker x", {"min.insync.replicas", ConfigOperation::set, "1"}).message ==
        "Unable to parse broker name as a base 10 number.");
    CHECK(cluster.configure("topic orders", {"min.insync.replicas", ConfigOperation::remove, {}})
              .error == Error::none);
    CHECK(cluster.controller.image().topic_configs("orders").empty());
}

TEST_CASE("controller: a group is configured within what the servers allow (KAFKA-14511)")
{
    Cluster cluster(KafkaVersion{4, 2});
    cluster.bring_up(1);
    auto const set = [&](std::string const& key, char const* value) {
        return cluster.configure("group billing", {key, ConfigOperation::set, value});
    };
    std::string const session = "consumer.session.timeout.ms";
    std::string const heartbeat = "consumer.heartbeat.interval.ms";
    CHECK(set(session, "50000").error == Error::none);
    CHECK(cluster.controller.image().configs("group billing") == ConfigMap{{session, "50000"}});
    CHECK(set(session, "44999").message ==
          "consumer.session.timeout.ms must be greater than or equal to "
          "group.consumer.min.session.timeout.ms");
    CHECK(set(heartbeat, "15001").message ==
          "consumer.heartbeat.interval.ms must be less than or equal to "
          "group.consumer.max.heartbeat.interval.ms");
    CHECK(set(heartbeat, "soon").error == Error::invalid_config);
    CHECK(set("session.timeout.ms", "50000").message ==
          "Unknown group config name: session.timeout.ms");
    CHECK(set("streams.session.timeout.ms", "50000").message ==
          "Odradek does not simulate streams.session.timeout.ms=50000; remove this setting.");
    CHECK(cluster.configure("group ", {session, ConfigOperation::set, "50000"}).message ==
          "Default group resources are not allowed.");
    CHECK(cluster.controller.image().configs("group billing").size() == 1);
    CHECK(cluster.configure("group billing", {session, ConfigOperation::remove, {}}).error ==
          Error::none);
    CHECK(cluster.controller.image().configured_groups().empty());
}

TEST_CASE("controller: unclean elections follow the topic's configuration as it is now")
{
    Cluster cluster;
    cluster.bring_up(2);
    TopicPartition const orders = cluster.create_on({{1, 2}});
    cluster.lose({2}, {1});
    cluster.lose({1}, {});
    CHECK_FALSE(cluster.beat(2).is_fenced);
    CHECK(cluster.partition(orders).leader == no_broker);
    CHECK(cluster
              .configure("topic orders",
                         {"unclean.leader.election.enable", ConfigOperation::set, "true"})
              .error == Error::none);
    cluster.keep_alive(301_s, {2});
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.partition(orders).recovery == LeaderRecoveryState::recovering);
}

}  // namespace odradek::tests::configs_test
