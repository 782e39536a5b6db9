// Dynamic keys take effect when they are set and deleted, at every level and in both modes.
#include <doctest/doctest.h>

#include <array>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/keys.h"
#include "model/kafka/replica/partition.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::dynamic_config_test {

using namespace kafka;
using namespace kafka::test;

namespace {

constexpr std::array modes{"kraft", "zookeeper"};
constexpr std::string_view all_brokers;
constexpr std::string_view first_broker = R"("broker": 1,)";
constexpr std::string_view topic_level = R"("topic": "orders",)";

std::vector<std::string> in_mode(std::string const& mode, std::vector<std::string> set)
{
    set.insert(set.begin(), {"/run/kafka=3.9", R"(/cluster/controllers={"mode": ")" + mode + "\"}",
                             "/topics/orders/config={}", "/workloads/payments/rate=2/s"});
    return set;
}

std::string set_at(int second, std::string_view level, std::string_view key, std::string_view value)
{
    return fmt::format(R"({{"at": "{}s", "do": "config", "with": {{{} "set": {{"{}": "{}"}}}}}})",
                       second, level, key, value);
}

std::string delete_at(int second, std::string_view level, std::string_view key)
{
    return fmt::format(R"({{"at": "{}s", "do": "config", "with": {{{} "delete": ["{}"]}}}})",
                       second, level, key);
}

std::string timeline(std::vector<std::string> const& steps)
{
    return fmt::format("/timeline=[{}]", fmt::join(steps, ","));
}

// A non-default value for each topic key that has a broker default.
ConfigMap log_values()
{
    return {{"cleanup.policy", "compact"},
            {"compression.type", "lz4"},
            {"delete.retention.ms", "1000"},
            {"file.delete.delay.ms", "1000"},
            {"flush.messages", "5"},
            {"flush.ms", "1000"},
            {"index.interval.bytes", "100"},
            {"local.retention.bytes", "5000"},
            {"local.retention.ms", "1000"},
            {"max.compaction.lag.ms", "1000"},
            {"max.message.bytes", "5000"},
            {"message.timestamp.after.max.ms", "1000"},
            {"message.timestamp.before.max.ms", "1000"},
            {"message.timestamp.difference.max.ms", "1000"},
            {"message.timestamp.type", "LogAppendTime"},
            {"min.cleanable.dirty.ratio", "0.1"},
            {"min.compaction.lag.ms", "1000"},
            {"min.insync.replicas", "2"},
            {"retention.bytes", "5000"},
            {"retention.ms", "1000"},
            {"segment.bytes", "2000000"},
            {"segment.index.bytes", "5000"},
            {"segment.jitter.ms", "1000"},
            {"segment.ms", "1000"},
            {"unclean.leader.election.enable", "true"}};
}

void check_log_keys(std::string const& mode, std::string_view level)
{
    constexpr KafkaVersion version{3, 9};
    std::vector<std::string> steps;
    int second = 6;
    for (auto const& [key, value] : log_values()) {
        std::string_view const name = level == topic_level
                                          ? std::string_view(key)
                                          : find_key(key, Scope::topic)->broker_synonym;
        steps.push_back(set_at(second++, level, name, value));
        steps.push_back(delete_at(second++, level, name));
    }
    ModelCluster cluster(in_mode(mode, {"/workloads={}", timeline(steps)}));
    BrokerConfig const server = resolve_broker_config(version, {});
    auto const keys_of = [](TopicConfig const& config) {
        return std::pair<TopicKeys, TieredTopicKeys>{config, config};
    };
    auto const defaults = keys_of(*server.topic);
    auto const effective = [&](int broker) { return keys_of(cluster.replica(broker)->topic()); };
    second = 6;
    for (auto const& entry : log_values()) {
        CAPTURE(entry.first);
        auto const altered = keys_of(*resolve_topic_config(version, ConfigMap{entry}, server));
        REQUIRE(altered != defaults);
        cluster.run_until(++second);
        CHECK(effective(1) == altered);
        CHECK(effective(2) == (level == first_broker ? defaults : altered));
        cluster.run_until(++second);
        CHECK(effective(1) == defaults);
        CHECK(effective(2) == defaults);
    }
}

}  // namespace

TEST_CASE("every simulated log key reaches the replicas when it is set and when it is deleted")
{
    for (ConfigKey const& key : all_keys())
        if (key.has_scope(Scope::topic) && key.fidelity == Fidelity::simulated &&
            !key.broker_synonym.empty() && key.exists_in({3, 9}))
            CHECK_MESSAGE(log_values().contains(key.name), std::string(key.name));
    for (std::string const mode : modes)
        for (std::string_view const level : {topic_level, first_broker, all_brokers}) {
            INFO(mode, " ", std::string(level));
            check_log_keys(mode, level);
        }
}

TEST_CASE("the controller follows the current value of unclean.leader.election.enable")
{
    constexpr std::string_view key = "unclean.leader.election.enable";
    struct Row {
        bool in_file;
        std::vector<std::string> steps;
        bool elects;
    };
    // Broker 1 hosts the controller. Only broker 3, which is out of sync, can lead after 20 s.
    std::vector<Row> rows{
        {false, {set_at(6, R"("broker": 2,)", key, "true")}, false},
        {false,
         {set_at(6, first_broker, key, "false"), set_at(7, all_brokers, key, "true")},
         false}};
    for (std::string_view const level : {topic_level, first_broker, all_brokers}) {
        rows.push_back({false, {set_at(6, level, key, "true")}, true});
        rows.push_back({false, {set_at(30, level, key, "true")}, true});
        rows.push_back({true, {set_at(6, level, key, "false")}, false});
        rows.push_back({false, {set_at(6, level, key, "true"), delete_at(7, level, key)}, false});
        rows.push_back({true, {set_at(6, level, key, "false"), delete_at(7, level, key)}, true});
    }
    for (std::string const mode : modes)
        for (Row row : rows) {
            INFO(mode, " ", timeline(row.steps));
            row.steps.emplace_back(R"({"at": "9s", "do": "shutdown", "target": "broker:3",
                "for": "16s"}, {"at": "12s", "do": "crash", "target": "broker:2"})");
            auto set = in_mode(
                mode,
                {"/workloads={}", "/topics/orders/assignment/0=[2, 3]", timeline(row.steps),
                 fmt::format(R"(/cluster/config={{"{}": {}, "zookeeper.session.timeout.ms": 6000,
                    "unclean.leader.election.interval.ms": 2000}})",
                             key, row.in_file)});
            if (mode == "kraft")
                set.emplace_back("/cluster/controllers/combined=true");
            ModelCluster cluster(set);
            cluster.run_until(36);
            CHECK(cluster.leader() == (row.elects ? 3 : -1));
        }
}

TEST_CASE("a change of any cleaner key restarts the sleeping cleaner")
{
    for (std::string const mode : modes)
        for (auto const& entry : ConfigMap{{"log.cleaner.backoff.ms", "1000"},
                                           {"log.cleaner.threads", "2"},
                                           {"log.cleaner.dedupe.buffer.size", "1000000"},
                                           {"log.cleaner.io.buffer.size", "100000"},
                                           {"log.cleaner.io.buffer.load.factor", "0.5"},
                                           {"log.cleaner.io.max.bytes.per.second", "1000000"},
                                           {"message.max.bytes", "100000"}}) {
            INFO(mode, " ", entry.first);
            ModelCluster cluster(in_mode(
                mode, {R"(/cluster/config={"log.cleaner.backoff.ms": 3600000})",
                       R"(/topics/orders/config={"cleanup.policy": "compact", "segment.ms": 1000})",
                       R"(/workloads/payments/key={"gen": "uniform", "cardinality": 2})",
                       timeline({set_at(10, first_broker, entry.first, entry.second),
                                 set_at(12, all_brokers, entry.first, entry.second)})}));
            auto const cleaned = [&](int broker) {
                return cluster.replica(broker)->log().cleaned_to() > Offset{0};
            };
            cluster.run_until(12);
            CHECK(cleaned(1));
            CHECK_FALSE(cleaned(2));
            cluster.run_until(14);
            CHECK(cleaned(2));
        }
}

TEST_CASE("with ZooKeeper a broker recovers its logs with the altered number of threads")
{
    ModelCluster cluster(in_mode(
        "zookeeper",
        {timeline({set_at(6, first_broker, "num.recovery.threads.per.data.dir", "2"),
                   R"({"at": "8s", "do": "power-loss", "target": "broker:1", "for": "1s"})"}),
         "/topics/orders/config/flush.messages=1"}));
    auto const broker = [&] { return cluster.is.engine().process(cluster.broker(1)).as<Broker>(); };
    cluster.run_until(8.5);
    REQUIRE(cluster.run_until(30, [&] {
        return cluster.running(1) &&
               broker()->config().broker->num_recovery_threads_per_data_dir == 2;
    }));
    CHECK_FALSE(broker()->serves());
}

TEST_CASE("a replication throttle survives a restart and ends when its rate is deleted")
{
    constexpr std::string_view rate = "follower.replication.throttled.rate";
    for (std::string const mode : modes) {
        CAPTURE(mode);
        ModelCluster cluster(in_mode(
            mode,
            {R"(/workloads/payments/value={"size": 500000})",
             R"(/topics/orders/config={"follower.replication.throttled.replicas": "*"})",
             timeline({set_at(6, all_brokers, rate, "1000"),
                       R"({"at": "8s", "do": "shutdown", "target": "broker:3", "for": "15s"})",
                       delete_at(32, all_brokers, rate)})}));
        cluster.run_until(32);
        CHECK(cluster.isr().size() == 2);
        cluster.run_until(37);
        CHECK(cluster.isr().size() == 3);
    }
}

TEST_CASE("thread pools of brokers and controllers shrink and grow back while clients connect")
{
    for (std::string const mode : modes)
        for (int clients = 1; clients <= 3; ++clients) {
            INFO(mode, " ", clients);
            auto set = in_mode(mode, {"/cluster/brokers/machine={}", "/run/duration=14s",
                                      fmt::format("/workloads/payments/count={}", clients),
                                      timeline({set_at(7, all_brokers, "num.network.threads", "2"),
                                                set_at(8, all_brokers, "num.io.threads", "4"),
                                                delete_at(10, all_brokers, "num.network.threads"),
                                                delete_at(11, all_brokers, "num.io.threads")})});
            if (mode == "kraft")
                set.emplace_back("/cluster/controllers/machine={}");
            ModelCluster cluster(set);
            auto const check_pools = [&](int network_threads, int handlers) {
                for (NodeId const node : {cluster.broker(1), mode == "kraft" ? cluster.controller()
                                                                             : cluster.broker(2)}) {
                    MachineUse const use = cluster.is.engine().machine(node)->use(cluster.is.now());
                    CHECK(use.threads.at(0).threads == network_threads);
                    CHECK(use.threads.at(1).threads == handlers);
                }
            };
            cluster.run_until(10);
            check_pools(2, 4);
            cluster.run_until(13);
            check_pools(3, 8);
            CHECK(cluster.finish().verdict == RunResult::Verdict::held);
        }
}

}  // namespace odradek::tests::dynamic_config_test
