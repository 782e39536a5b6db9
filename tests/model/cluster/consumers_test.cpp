// Tests how consumers and their applications react to changes in the cluster.
#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

// Overrides that add the group "billing" to the base scenario, followed by `more`.
std::vector<std::string> group(std::string const& member, std::vector<std::string> const& more = {})
{
    std::vector<std::string> set{"/workloads/billing=" + member};
    set.insert(set.end(), more.begin(), more.end());
    return set;
}

std::uint64_t read_by(ModelCluster const& cluster, char const* member = "billing[0]")
{
    return cluster.reader(member).statistics().records;
}

}  // namespace

TEST_CASE(
    "a topic that is deleted and created again is read from its beginning, by either protocol")
{
    for (std::string const protocol : {"classic", "consumer"})
        for (std::string const again : {"21s", "26s"}) {
            CAPTURE(protocol);
            CAPTURE(again);
            ModelCluster cluster(group(
                R"({ "type": "consumer-group", "group": "billing", "topics": ["orders"],
                     "config": { "auto.offset.reset": "earliest", "group.protocol": ")" +
                    protocol + "\" } }",
                {"/cluster/config/auto.create.topics.enable=false", R"(/expect/final=["lag-zero"])",
                 R"(/timeline=[{ "at": "20s", "do": "delete-topic", "with": { "topic": "orders" } },
                               { "at": ")" +
                     again + R"(", "do": "create-topic", "with": { "topic": "orders" } }])"}));
            cluster.run_until(20);
            std::uint64_t const fetches = cluster.reader("billing[0]").statistics().fetches;
            std::uint64_t const before = read_by(cluster);
            cluster.run_until(26);
            // The consumer does not busy-loop on the missing topic.
            if (again == "26s")
                CHECK(cluster.reader("billing[0]").statistics().fetches < fetches + 200);
            cluster.run_until(59);
            CHECK(read_by(cluster) > before + 3'000);
            RunResult const result = cluster.finish();
            Finding const* const lag = find_expectation(result, "lag-zero");
            REQUIRE(lag != nullptr);
            CHECK(lag->is_met());
        }
}

TEST_CASE("by duration: a time before the cluster began is its beginning (KIP-1106)")
{
    ModelCluster cluster({"/workloads/late=" +
                          std::string(R"({ "type": "reader", "topics": ["orders"], "start": "30s",
                              "config": { "auto.offset.reset": "by_duration:PT1H" } })")});
    cluster.run_until(59);
    CHECK(read_by(cluster, "late[0]") > 5'000);
}

TEST_CASE("without its coordinator a classic member gets one poll's records each time poll() ends")
{
    for (auto const& each : {std::pair("100ms", 1'000U), std::pair("5s", 60U)}) {
        auto const [timeout, most] = each;
        CAPTURE(each.first);
        ModelCluster cluster(group(
            R"({ "type": "consumer-group", "group": "billing", "topics": ["orders"],
                 "pollTimeout": ")" +
                std::string(timeout) + R"(", "config": { "max.poll.records": 10 } })",
            {"/cluster/config/offsets.topic.replication.factor=1",
             "/cluster/config/offsets.topic.num.partitions=1",
             R"(/timeline=[{ "at": "20s", "do": "crash", "target": "coordinator:billing",
                             "for": "35s" }])"}));
        cluster.run_until(35);
        std::uint64_t const before = read_by(cluster);
        cluster.run_until(45);
        CHECK(read_by(cluster) > before);
        CHECK(read_by(cluster) <= before + most);
        // Then it catches up.
        CHECK(cluster.finish().verdict == RunResult::Verdict::held);
    }
}

TEST_CASE(
    "with client.rack a classic group rebalances when a replica's broker goes, but not in 4.4")
{
    for (auto const& each : {std::pair("", "4.3"), std::pair("a", "4.3"), std::pair("a", "4.4")}) {
        auto const [rack, version] = each;
        CAPTURE(each.first);
        CAPTURE(each.second);
        // Since 4.4 the rack of a replica whose broker is gone counts as unchanged.
        bool const near = std::string_view(rack) == "a" && std::string_view(version) == "4.3";
        ModelCluster cluster(group(
            R"({ "type": "consumer-group", "group": "billing", "topics": ["orders"],
                 "config": { "metadata.max.age.ms": 3000, "client.rack": ")" +
                std::string(rack) + "\" } }",
            {"/run/kafka=\"" + std::string(version) + "\"",
             R"(/timeline=[{ "at": "20s", "do": "crash", "target": "broker:3", "for": "20s" }])"}));
        cluster.run_until(19);
        std::int32_t const generation = cluster.reader("billing[0]").group()->generation();
        cluster.run_until(39);
        CHECK(cluster.reader("billing[0]").group()->generation() == generation + (near ? 1 : 0));
        cluster.run_until(59);
        CHECK(cluster.reader("billing[0]").group()->generation() == generation + (near ? 2 : 0));
    }
}

TEST_CASE("one rebalance is enough for a new topic that matches the pattern of three members")
{
    std::string const member = R"({ "type": "consumer-group", "group": "billing",
        "topicPattern": "ord.*", "config": { "metadata.max.age.ms": 15000 }, "start": ")";
    ModelCluster cluster({"/workloads/a=" + member + "6s\" }", "/workloads/b=" + member + "11s\" }",
                          "/workloads/c=" + member + "16s\" }",
                          R"(/timeline=[{ "at": "30s", "do": "create-topic",
                              "with": { "topic": "ordinary", "partitions": 3 } }])"});
    cluster.run_until(29);
    std::int32_t const generation = cluster.reader("a[0]").group()->generation();
    cluster.run_until(59);
    CHECK(cluster.reader("a[0]").group()->generation() == generation + 1);
    std::size_t assigned = 0;
    for (char const* const name : {"a[0]", "b[0]", "c[0]"})
        assigned += cluster.reader(name).group()->assigned().size();
    CHECK(assigned == 4);
}

TEST_CASE("moving a replica to another rack rebalances a KIP-848 group since 4.1 (KIP-1101)")
{
    for (std::string const version : {"4.0", "4.1"}) {
        CAPTURE(version);
        ModelCluster cluster(group(
            R"({ "type": "consumer-group", "group": "billing", "topics": ["orders"],
                 "config": { "group.protocol": "consumer" } })",
            {"/run/kafka=\"" + version + "\"",
             R"(/topics/orders={ "assignment": { "0": [1, 2] } })",
             R"(/timeline=[{ "at": "20s", "do": "reassign", "with": { "partitions": [
                             { "topic": "orders", "partition": 0, "replicas": [1, 3] } ] } }])"}));
        cluster.run_until(19);
        std::int32_t const epoch = cluster.reader("billing[0]").group()->generation();
        cluster.run_until(40);
        CHECK((cluster.reader("billing[0]").group()->generation() > epoch) == (version != "4.0"));
    }
}

TEST_CASE("a member that is killed at its work repeats what it has done since its last commit")
{
    for (bool const per_record : {false, true}) {
        CAPTURE(per_record);
        ModelCluster cluster(group(
            R"({ "type": "consumer-group", "group": "billing", "topics": ["orders"],
                 "commit": "sync", ")" +
                std::string(per_record ? "processingPerRecord\": \"11ms"
                                       : "processing\": \"300ms") +
                R"(", "config": { "auto.offset.reset": "earliest" } })",
            {R"(/timeline=[{ "at": "20s", "do": "kill-client", "target": "client:billing[0]",
                             "for": "1s" }])"}));
        RunResult const result = cluster.finish();
        REQUIRE(result.groups.size() == 1);
        CHECK((result.groups[0].repeated > 0) == per_record);
    }
}

TEST_CASE("an undeclared topic is auto-created when a client requests it")
{
    ModelCluster cluster({"/cluster/config/auto.create.topics.enable=true",
                          R"(/workloads/stray={ "type": "producer", "topic": "refunds" })",
                          R"(/workloads/finder={ "type": "reader", "topics": ["refunds"],
                              "config": { "auto.offset.reset": "earliest" } })",
                          "/cluster/config/num.partitions=2"});
    cluster.run_until(59);
    CHECK(cluster.leader("refunds-1") > 0);
    CHECK(read_by(cluster, "finder[0]") > 5'000);
}

TEST_CASE("since 4.3 an auto-created topic has the controller's replication factor")
{
    for (std::string const version : {"4.2", "4.3"}) {
        CAPTURE(version);
        ModelCluster cluster(
            {"/run/kafka=\"" + version + "\"",
             R"(/cluster/controllers={ "mode": "kraft", "count": 1 })",
             R"(/cluster/nodeConfig={ "controller:0": { "default.replication.factor": 2 } })",
             R"(/workloads/stray={ "type": "producer", "topic": "refunds" })",
             "/cluster/config/auto.create.topics.enable=true"});
        cluster.run_until(30);
        CHECK(cluster.replicas("refunds-0").size() == (version == "4.2" ? 1 : 2));
    }
}

}  // namespace odradek::kafka::test
