// The configuration table against what Kafka documents, and the rules by which it is used.
#include <doctest/doctest.h>

#include <limits>
#include <set>
#include <string>

#include "model/base/config/check.h"
#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/base/config/values.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

constexpr KafkaVersion v39{3, 9};
constexpr KafkaVersion v40{4, 0};
constexpr KafkaVersion v41{4, 1};

// The one message about a key and value, or what there is instead.
std::string told(std::vector<Scope> const& scopes, KafkaVersion version, char const* key,
                 char const* value)
{
    auto const problems = check_config(scopes, version, key, value);
    if (problems.empty())
        return "fine";
    std::string text = problems.front().severity == Severity::error ? "error: " : "warning: ";
    text += problems.front().message;
    if (!problems.front().suggestion.empty())
        text += "; " + problems.front().suggestion;
    return text;
}

}  // namespace

TEST_CASE(
    "every row of the table is whole: documented, its default valid, its synonym a broker key")
{
    CHECK(all_keys().size() > 400);
    std::set<std::string> seen;
    for (ConfigKey const& key : all_keys()) {
        CAPTURE(key.name);
        CHECK_FALSE(key.doc.empty());
        CHECK(key.doc.back() == '.');
        CHECK_FALSE(key.scopes.empty());
        CHECK_FALSE(key.defaults.empty());
        if (key.type == ConfigType::enumeration)
            CHECK_FALSE(key.values.empty());
        for (Scope scope : key.scopes)
            CHECK(seen.insert(std::string{key.name} + "/" + std::string{to_string(scope)}).second);
        if (!key.broker_synonym.empty())
            CHECK(find_key(key.broker_synonym, Scope::broker) != nullptr);
        for (KafkaVersion version : simulated_versions()) {
            auto const value = key.default_in(version);
            if (!key.exists_in(version) || !value || value->empty())
                continue;
            // A default is refused only where the table says that just another value is simulated.
            for (ConfigProblem const& problem :
                 check_config(key.scopes, version, key.name, *value)) {
                CAPTURE(problem.message);
                bool const expected =
                    problem.severity == Severity::warning || !key.simulated_values.empty();
                CHECK(expected);
            }
        }
    }
}

TEST_CASE("defaults are Kafka's, version by version")
{
    struct Row {
        Scope scope;
        char const* key;
        char const* in_39;
        char const* in_40;
    };
    for (Row const& row : {
             Row{Scope::broker, "min.insync.replicas", "1", "1"},
             Row{Scope::broker, "replica.lag.time.max.ms", "30000", "30000"},
             Row{Scope::broker, "replica.fetch.wait.max.ms", "500", "500"},
             Row{Scope::broker, "replica.fetch.response.max.bytes", "10485760", "10485760"},
             Row{Scope::broker, "replica.high.watermark.checkpoint.interval.ms", "5000", "5000"},
             Row{Scope::broker, "broker.heartbeat.interval.ms", "2000", "2000"},
             Row{Scope::broker, "broker.session.timeout.ms", "9000", "9000"},
             Row{Scope::broker, "message.max.bytes", "1048588", "1048588"},
             Row{Scope::broker, "fetch.max.bytes", "57671680", "57671680"},
             Row{Scope::broker, "log.flush.interval.messages", "9223372036854775807",
                 "9223372036854775807"},
             Row{Scope::broker, "num.recovery.threads.per.data.dir", "1", "2"},
             Row{Scope::broker, "group.coordinator.rebalance.protocols", "classic",
                 "classic,consumer"},
             Row{Scope::topic, "message.timestamp.after.max.ms", "9223372036854775807", "3600000"},
             Row{Scope::topic, "retention.ms", "604800000", "604800000"},
             Row{Scope::producer, "acks", "all", "all"},
             Row{Scope::producer, "linger.ms", "0", "5"},
             Row{Scope::producer, "batch.size", "16384", "16384"},
             Row{Scope::producer, "buffer.memory", "33554432", "33554432"},
             Row{Scope::producer, "delivery.timeout.ms", "120000", "120000"},
             Row{Scope::producer, "metadata.recovery.strategy", "none", "rebootstrap"},
             Row{Scope::producer, "connections.max.idle.ms", "540000", "540000"},
             Row{Scope::consumer, "auto.offset.reset", "latest", "latest"},
             Row{Scope::consumer, "fetch.max.bytes", "52428800", "52428800"},
             Row{Scope::consumer, "session.timeout.ms", "45000", "45000"},
         }) {
        CAPTURE(row.key);
        ConfigKey const* const key = find_key(row.key, row.scope);
        REQUIRE(key != nullptr);
        CHECK(key->default_in(v39) == row.in_39);
        CHECK(key->default_in(v40) == row.in_40);
        CHECK(key->default_in(v41).has_value());
    }
    CHECK_FALSE(find_key("log.flush.interval.ms", Scope::broker)->default_in(v40).has_value());
    CHECK_FALSE(find_key("group.id", Scope::consumer)->default_in(v40).has_value());
}

TEST_CASE("a key of two scopes is found in each, and with its own default")
{
    CHECK(find_key("fetch.max.bytes").size() == 2);
    CHECK(find_key("acks", Scope::topic) == nullptr);
    CHECK(find_key("receive.buffer.bytes", Scope::producer)->default_in(v40) == "32768");
    CHECK(find_key("receive.buffer.bytes", Scope::consumer)->default_in(v40) == "65536");
}

TEST_CASE("misspelt keys get suggestions, also with their words in another order")
{
    using Names = std::vector<std::string_view>;
    CHECK(suggest_keys("min.insync.replica") == Names{"min.insync.replicas"});
    CHECK(suggest_keys("lingre.ms", {Scope::producer}) == Names{"linger.ms"});
    CHECK(suggest_keys("replica.max.lag.time.ms") == Names{"replica.lag.time.max.ms"});
    CHECK(suggest_keys("lingre.ms", {Scope::topic}).empty());
    CHECK(suggest_keys("no.such.thing.at.all").empty());
}

TEST_CASE("a key is checked for its place, its version, its value and its fidelity")
{
    std::vector<Scope> const server{Scope::broker, Scope::controller};
    CHECK(told(server, v40, "min.insync.replicas", "2") == "fine");
    CHECK(told(server, v40, "min.insync.replicas", "0") ==
          "error: min.insync.replicas must be at least 1, not 0");
    CHECK(told(server, v40, "metadata.max.idle.interval.ms", "0") == "fine");
    CHECK(told(server, v40, "flush.messages", "1") ==
          "error: flush.messages is a topic key, not a broker key; the broker-level key is "
          "log.flush.interval.messages");
    CHECK(told({Scope::topic}, v40, "log.flush.interval.messages", "1") ==
          "error: log.flush.interval.messages is a broker key, not a topic key; the topic-level "
          "key is flush.messages");
    CHECK(told(server, v39, "log.message.format.version", "3.0-IV1") == "fine");
    CHECK(told(server, v40, "log.message.format.version", "3.0-IV1") ==
          "error: log.message.format.version was removed in Kafka 4.0; run.kafka is 4.0");
    CHECK(told(server, v40, "controller.quorum.auto.join.enable", "true") ==
          "error: controller.quorum.auto.join.enable came with Kafka 4.2; run.kafka is 4.0");
    CHECK(told(server, v40, "num.io.threads", "16") ==
          "warning: num.io.threads has no effect without a machine; add \"machine\": {} next to "
          "\"count\"");
    CHECK(told(server, v40, "num.io.threads", "8") == "fine");  // As it is anyway.
    CHECK(told(server, v40, "log.retention.hours", "168") == "fine");
    CHECK(told(server, v40, "log.retention.hours", "0168") == "fine");  // The same number.
    CHECK(told(server, v40, "log.retention.hours", "1") == "fine");
    CHECK(told(server, v40, "rsm.config.chunk.size", "1") ==
          "warning: rsm.config.chunk.size has no effect in a simulation");
    CHECK(told(server, v40, "auto.leader.rebalance.enable", "false") == "fine");
    CHECK(told(server, v41, "group.streams.session.timeout.ms", "10") ==
          "error: group.streams.session.timeout.ms is not simulated yet (streams groups: KIP-1071, "
          "Kafka 4.2); remove the key (its default is 45000)");
    KafkaVersion const v44{4, 4};
    CHECK(told(server, v44, "max.decompressed.message.bytes", "10") ==
          "error: max.decompressed.message.bytes is not simulated yet (Kafka 4.4); remove the key "
          "(its default is 2147483639)");
    CHECK(check_config(server, v44, "max.decompressed.message.bytes", "10").front().not_simulated);
    CHECK(told({Scope::topic}, v39, "segment.bytes", "100") == "fine");
    CHECK(told({Scope::topic}, v41, "segment.bytes", "100") ==
          "error: segment.bytes must be at least 1048576, not 100");
    CHECK(told({Scope::topic}, v40, "cleanup.policy", "compact,burn") ==
          "error: cleanup.policy cannot contain \"burn\"; use \"compact\" or \"delete\"");
    CHECK(told({Scope::producer}, v40, "acks", "-1") == "fine");
    CHECK(told({Scope::producer}, v40, "enable.idempotence", "TRUE") == "fine");
    Scope const consumer = Scope::consumer;
    CHECK(told({consumer}, v40, "auto.offset.reset", "by_duration:PT1H") == "fine");
    CHECK(told({consumer}, v39, "auto.offset.reset", "by_duration:PT1H")
              .find("requires Kafka 4.0 or later") != std::string::npos);
    CHECK(told({consumer}, v40, "auto.offset.reset", "by_duration:1h")
              .find("\"1h\" is not an ISO 8601 duration such as PT1H30M") != std::string::npos);
}

TEST_CASE("a value is read as Kafka reads it: trimmed, lists item by item")
{
    auto const read = [](char const* key, Scope scope, char const* value) {
        return as_kafka_reads(*find_key(key, scope), value);
    };
    CHECK(told({Scope::topic}, v40, "cleanup.policy", "compact, delete") == "fine");
    CHECK(told({Scope::topic}, v40, "cleanup.policy", "") == "fine");
    CHECK(told({Scope::topic}, v40, "cleanup.policy", "compact,,delete") != "fine");
    CHECK(read("cleanup.policy", Scope::topic, " compact , delete ") == "compact,delete");
    CHECK(read("retention.ms", Scope::topic, " 5 ") == "5");
    CHECK(read("retention.ms", Scope::topic, "  ").empty());
    CHECK(read("group.protocol", Scope::consumer, "CONSUMER") == "consumer");
    CHECK(read("client.id", Scope::producer, " A b ") == "A b");
    CHECK(told({Scope::consumer}, v40, "group.protocol", "Classic") == "fine");
}

TEST_CASE("who writes a number in another form is told the number")
{
    struct Row {
        Scope scope;
        char const* key;
        char const* value;
        char const* number;
    };
    for (Row const& row : {
             Row{Scope::producer, "retries", "Integer.MAX_VALUE", "2147483647"},
             Row{Scope::producer, "retries", "MAX_INT", "2147483647"},
             Row{Scope::topic, "flush.messages", "Long.MAX_VALUE", "9223372036854775807"},
             Row{Scope::topic, "retention.ms", "7d", "604800000"},
             Row{Scope::topic, "retention.ms", "2 weeks", "1209600000"},
             Row{Scope::topic, "retention.bytes", "1GB", "1000000000"},
             Row{Scope::topic, "segment.bytes", "64 MiB", "67108864"},
             Row{Scope::broker, "log.retention.hours", "7d", "168"},
             Row{Scope::producer, "batch.size", "100_000", "100000"},
             Row{Scope::producer, "linger.ms", "5L", "5"},
         }) {
        CAPTURE(row.value);
        CHECK(told({row.scope}, v40, row.key, row.value)
                  .ends_with(std::string("; write it as ") + row.number));
    }
    CHECK(told({Scope::broker}, v40, "log.retention.hours", "90s") ==
          "error: log.retention.hours must be an integer, not \"90s\"");
    CHECK(told({Scope::producer}, v40, "sasl.login.refresh.window.factor", "0.4") ==
          "error: sasl.login.refresh.window.factor must be at least 0.5, not 0.4");
}

TEST_CASE("a topic's key under the name of a broker's, and the other way, leads to the right one")
{
    CHECK(told({Scope::broker}, v40, "log.segment.ms", "1000")
              .ends_with("; the broker-level key for segment.ms is log.roll.ms"));
    CHECK(told({Scope::broker}, v40, "log.min.insync.replicas", "1")
              .ends_with("; the broker-level key for min.insync.replicas is min.insync.replicas"));
    CHECK(told({Scope::topic}, v40, "log.segment.ms", "1000")
              .ends_with("; the topic-level key is segment.ms"));
    CHECK(told({Scope::topic}, v40, "log.retention.hours", "1")
              .ends_with("; the topic-level key is retention.ms"));
}

TEST_CASE("auto.offset.reset may be a duration in ISO 8601 (KIP-1106)")
{
    struct Row {
        char const* text;
        std::int64_t ns;
    };
    for (Row const& row : {
             Row{"PT1H", 3'600'000'000'000},
             Row{"PT1H30M", 5'400'000'000'000},
             Row{"P2DT0.5S", 172'800'500'000'000},
             Row{"p1d", 86'400'000'000'000},
             Row{"PT0S", 0},
             Row{"PT0.000000001S", 1},
         }) {
        CAPTURE(row.text);
        ConsumerConfig const config = resolve_consumer_config(
            v40, {{"auto.offset.reset", std::string("by_duration:") + row.text}});
        CHECK(config.auto_offset_reset == AutoOffsetReset::by_duration);
        CHECK(config.auto_offset_reset_duration.ns == row.ns);
    }
    for (char const* const text : {"", "P", "PT", "1H", "PT1", "P1H", "PT1D", "PT1S1M", "PT-1S",
                                   "PT1.5H", "PT.5S", "PT1SS", "P99999999999D", "PT1H T1M"}) {
        CAPTURE(text);
        CHECK_FALSE(to_iso_duration(text));
    }
}

static TopicConfig topic_config(KafkaVersion version, ConfigMap const& own, ConfigMap const& server)
{
    return *resolve_topic_config(version, own, resolve_broker_config(version, server));
}

TEST_CASE("a topic without its own value takes the broker's synonym")
{
    TopicConfig const by_default = topic_config(v40, {}, {});
    CHECK(by_default.min_insync_replicas == 1);
    CHECK(by_default.flush_messages == std::numeric_limits<std::int64_t>::max());
    CHECK(by_default.flush == sim::Duration::forever());
    CHECK(by_default.max_message_bytes == 1'048'588);

    ConfigMap const server{{"min.insync.replicas", "2"},
                           {"log.flush.interval.messages", "10"},
                           {"log.flush.interval.ms", "1000"},
                           {"message.max.bytes", "500"},
                           {"unclean.leader.election.enable", "true"}};
    TopicConfig const inherited = topic_config(v40, {}, server);
    CHECK(inherited.min_insync_replicas == 2);
    CHECK(inherited.flush_messages == 10);
    CHECK(inherited.flush == 1_s);
    CHECK(inherited.max_message_bytes == 500);
    CHECK(inherited.unclean_leader_election_enable);

    TopicConfig const own =
        topic_config(v40, {{"min.insync.replicas", "3"}, {"flush.ms", "5"}}, server);
    CHECK(own.min_insync_replicas == 3);
    CHECK(own.flush == 5_ms);
    CHECK(own.flush_messages == 10);
}

TEST_CASE("how far a record's time may be off is one hour ahead since 4.0, and one key in 3.9")
{
    sim::Duration const forever = sim::Duration::forever();
    CHECK(topic_config(v40, {}, {}).message_timestamp_after_max == 3600_s);
    CHECK(topic_config(v40, {}, {}).message_timestamp_before_max == forever);
    CHECK(topic_config(v39, {}, {}).message_timestamp_after_max == forever);
    TopicConfig const both =
        topic_config(v39, {}, {{"log.message.timestamp.difference.max.ms", "5000"}});
    CHECK(both.message_timestamp_after_max == 5_s);
    CHECK(both.message_timestamp_before_max == 5_s);
    CHECK(topic_config(v40, {{"message.timestamp.before.max.ms", "7"}}, {})
              .message_timestamp_before_max == 7_ms);
}

TEST_CASE("brokers that are told the same share their configuration, and so do their topics")
{
    BrokerConfigs configs(v40);
    sim::Ref<BrokerConfig> const first = configs.resolved({{"log.retention.bytes", "5"}});
    CHECK(first->topic->retention_bytes == 5);
    CHECK(configs.resolved({{"log.retention.bytes", "5"}}) == first);
    CHECK_FALSE(configs.resolved({}) == first);
    // A topic that says nothing itself has its broker's, one that says something its own.
    CHECK(resolve_topic_config(v40, {}, *first) == first->topic);
    auto const own = resolve_topic_config(v40, {{"retention.ms", "7"}}, *first);
    CHECK_FALSE(own == first->topic);
    CHECK(own->retention_bytes == 5);
    CHECK(first->topic->retention != own->retention);
}

TEST_CASE(
    "the metadata log is in the first of log.dirs, for a controller that runs in a broker, too")
{
    CHECK(resolve_quorum_config(v40, {{"log.dirs", "/data/a,/data/b"}}).metadata_log_dir ==
          "data/a");
    CHECK(resolve_quorum_config(v40, {{"log.dirs", "/data/a"}, {"metadata.log.dir", "/meta"}})
              .metadata_log_dir == "meta");
}

TEST_CASE("a topic's key is all that the broker's is that it stands in for")
{
    ConfigKey const* const topic = find_key("max.message.bytes", Scope::topic);
    ConfigKey const* const broker = find_key("message.max.bytes", Scope::broker);
    REQUIRE(topic != nullptr);
    REQUIRE(broker != nullptr);
    CHECK(topic->broker_synonym == broker->name);
    CHECK(topic->default_in(v40) == broker->default_in(v40));
    CHECK(topic->range_in(v40).min == broker->range_in(v40).min);
    CHECK(topic->doc != broker->doc);
    CHECK_FALSE(topic->dynamic.has(v40));  // That is said of servers only.
}

TEST_CASE("a topic that could never be compacted in time is refused")
{
    CHECK(check_topic_rules(v40, {{"max.compaction.lag.ms", "5"}}, {}).empty());
    auto const problems = check_topic_rules(v40, {{"max.compaction.lag.ms", "5"}},
                                            {{"log.cleaner.min.compaction.lag.ms", "6"}});
    REQUIRE(problems.size() == 1);
    CHECK(problems.front().key == "max.compaction.lag.ms");
    CHECK(problems.front().message.starts_with("conflict topic config setting"));
}

TEST_CASE("what a client may do and servers do not is told")
{
    ConfigMap const server;
    CHECK(check_client_limits(v40, {{"max.request.size", "1000"}}, server).empty());
    CHECK(check_client_limits(v40, {{"max.request.size", "200000000"}}, server).size() == 1);
}

TEST_CASE("each version's defaults contradict nothing, and assignors have short names in all")
{
    for (KafkaVersion const version : simulated_versions()) {
        CAPTURE(to_string(version));
        CHECK(check_server_rules(version, {}).empty());
        CHECK(check_producer_rules(version, {}).empty());
        CHECK(check_consumer_rules(version, {}).empty());
        CHECK(resolve_broker_config(version, {}).group_consumer_assignors.front() == "uniform");
        CHECK(resolve_consumer_config(version, {}).assignors.front() == "range");
    }
}

TEST_CASE("server configurations come typed, times in durations, unset times for ever")
{
    BrokerConfig const broker = resolve_broker_config(v40, {{"replica.fetch.wait.max.ms", "100"}});
    CHECK(broker.replica_fetch_wait_max == 100_ms);
    CHECK(broker.replica_lag_time_max == 30_s);
    CHECK(broker.broker_session_timeout == 9_s);
    CHECK(broker.topic->flush == sim::Duration::forever());
    CHECK(broker.controlled_shutdown_enable);
    ControllerConfig const controller =
        resolve_controller_config(v40, {{"broker.session.timeout.ms", "18000"}});
    CHECK(controller.broker_session_timeout == 18_s);
    CHECK(controller.metadata_max_idle_interval == 500_ms);
    CHECK_FALSE(controller.unclean_leader_election_enable);
}

TEST_CASE("a producer loses idempotence by a contradiction it was not asked about, as in Kafka")
{
    CHECK(resolve_producer_config(v40, {}).enable_idempotence);
    CHECK(resolve_producer_config(v40, {{"acks", "-1"}}).enable_idempotence);
    CHECK_FALSE(resolve_producer_config(v40, {{"acks", "1"}}).enable_idempotence);
    CHECK_FALSE(resolve_producer_config(v40, {{"retries", "0"}}).enable_idempotence);
    CHECK_FALSE(resolve_producer_config(v39, {{"max.in.flight.requests.per.connection", "6"}})
                    .enable_idempotence);
    CHECK(resolve_producer_config(v39, {}).linger == 0_ms);
    CHECK(resolve_producer_config(v40, {}).linger == 5_ms);
    CHECK(resolve_producer_config(v40, {{"acks", "0"}}).acks == Acks::none);
}

TEST_CASE("delivery.timeout.ms makes room when it is not set, and is an error when it is")
{
    CHECK(resolve_producer_config(v40, {{"request.timeout.ms", "200000"}}).delivery_timeout ==
          200'005_ms);
    CHECK(check_producer_rules(v40, {{"request.timeout.ms", "200000"}}).empty());
    auto const problems = check_producer_rules(v40, {{"delivery.timeout.ms", "30000"}});
    REQUIRE(problems.size() == 1);
    CHECK(problems.front().message ==
          "delivery.timeout.ms (30000) is less than linger.ms (5) + request.timeout.ms (30000)");
    CHECK(
        check_producer_rules(v39, {{"delivery.timeout.ms", "30000"}}).empty());  // linger.ms was 0.
}

TEST_CASE("idempotence asked for explicitly demands acks=all, retries and few requests in flight")
{
    CHECK(check_producer_rules(v40, {{"enable.idempotence", "true"}, {"acks", "all"}}).empty());
    auto const wanted = check_producer_rules(v39, {{"enable.idempotence", "true"},
                                                   {"acks", "1"},
                                                   {"retries", "0"},
                                                   {"max.in.flight.requests.per.connection", "6"}});
    REQUIRE(wanted.size() == 3);
    for (ConfigProblem const& problem : wanted)
        CHECK(problem.severity == Severity::error);
    auto const by_default =
        check_producer_rules(v39, {{"acks", "1"}, {"max.in.flight.requests.per.connection", "6"}});
    REQUIRE(by_default.size() == 2);
    for (ConfigProblem const& problem : by_default)
        CHECK(problem.severity == Severity::warning);
    // KAFKA-17927.
    CHECK(check_producer_rules(v40, {{"max.in.flight.requests.per.connection", "6"}})
              .front()
              .severity == Severity::error);
    CHECK(check_producer_rules(v40,
                               {{"enable.idempotence", "false"}, {"acks", "0"}, {"retries", "0"}})
              .empty());
}

TEST_CASE("a consumer's enumerations come typed")
{
    ConsumerConfig const config =
        resolve_consumer_config(v40, {{"auto.offset.reset", "earliest"},
                                      {"isolation.level", "read_committed"},
                                      {"max.poll.records", "7"}});
    CHECK(config.auto_offset_reset == AutoOffsetReset::earliest);
    CHECK(config.isolation_level == IsolationLevel::read_committed);
    CHECK(config.max_poll_records == 7);
    CHECK(config.fetch_max_wait == 500_ms);
    CHECK(resolve_consumer_config(v40, {}).auto_offset_reset == AutoOffsetReset::latest);
    CHECK(resolve_consumer_config(v40, {{"auto.offset.reset", "none"}}).auto_offset_reset ==
          AutoOffsetReset::none);
}

}  // namespace odradek::kafka
