// Derives a client's typed configuration from librdkafka's keys, and checks the rules between them.
#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/fill.h"
#include "model/base/config/librdkafka.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t rd_millisecond = 1'000'000;

class LibrdkafkaValues {
public:
    LibrdkafkaValues(ConfigMap const& config, Scope scope) : config_(config), scope_(scope) {}

    std::string text(std::string_view key) const { return librdkafka_value(config_, scope_, key); }
    ConfigValue operator[](std::string_view key) const { return {key, text(key)}; }
    std::int64_t number(std::string_view key) const { return (*this)[key].number(); }
    std::int32_t count(std::string_view key) const
    {
        return static_cast<std::int32_t>(number(key));
    }
    bool truth(std::string_view key) const { return text(key) == "true"; }
    sim::Duration time(std::string_view key) const { return {number(key) * rd_millisecond}; }
    // For the keys that 0 or -1 disables.
    sim::Duration limit(std::string_view key) const
    {
        return number(key) > 0 ? time(key) : sim::Duration::forever();
    }
    sim::Duration linger() const
    {
        std::string const written = text("linger.ms");
        // Microseconds are librdkafka's resolution.
        std::size_t const dot = std::min(written.find('.'), written.size());
        sim::Ratio const ms = to_ratio(written.substr(0, dot + 4));
        return {static_cast<std::int64_t>(ms.numerator * rd_millisecond / ms.denominator)};
    }
    std::string spelling(std::string_view key) const
    {
        return librdkafka_spelling(config_, scope_, key);
    }
    bool is_set(std::string_view key) const { return config_.contains(spelling(key)); }

private:
    ConfigMap const& config_;
    Scope scope_;
};

std::vector<std::string> rd_assignors(LibrdkafkaValues const& values)
{
    std::vector<std::string> names = values["partition.assignment.strategy"].words();
    for (std::string& name : names)
        std::erase(name, ' ');
    return names;
}

ClientConnectionPolicy rd_fill_client(ClientConfig& config, LibrdkafkaValues const& values)
{
    config.is_librdkafka = true;
    config.request_timeout = values.time("socket.timeout.ms");
    config.retry_backoff_max = values.time("retry.backoff.max.ms");
    config.retry_backoff = std::min(values.time("retry.backoff.ms"), config.retry_backoff_max);
    config.metadata_max_age = values.limit("topic.metadata.refresh.interval.ms");
    config.reconnect_backoff = values.time("reconnect.backoff.ms");
    config.reconnect_backoff_max = values.time("reconnect.backoff.max.ms");
    config.socket_connection_setup_timeout = values.time("socket.connection.setup.timeout.ms");
    config.socket_connection_setup_timeout_max = config.socket_connection_setup_timeout;
    return {.connections_max_idle = values.limit("connections.max.idle.ms"),
            .rebootstraps = values.text("metadata.recovery.strategy") == "rebootstrap",
            .rebootstrap_trigger = values.limit("metadata.recovery.rebootstrap.trigger.ms")};
}

template <class Require>
void rd_check_producer(LibrdkafkaValues const& values, Require const& require)
{
    if (values.is_set("transactional.id")) {
        std::int64_t const timeout = values.number("transaction.timeout.ms");
        require(values.truth("enable.idempotence"), "enable.idempotence",
                "must be true with a transactional.id");
        require(values.number("message.timeout.ms") <= timeout, "message.timeout.ms",
                "exceeds transaction.timeout.ms");
        require(values.number("socket.timeout.ms") <= timeout + 100, "socket.timeout.ms",
                "exceeds transaction.timeout.ms by more than 100");
    }
    if (values.truth("enable.idempotence")) {
        require(values.text("acks") == "all", "acks", "must be all with enable.idempotence");
        require(values.number("retries") > 0, "retries", "must not be 0 with enable.idempotence");
        require(values.number("max.in.flight") <= 5, "max.in.flight",
                "must be at most 5 with enable.idempotence");
    }
    require(!values.is_set("linger.ms") || values.linger() < values.limit("message.timeout.ms"),
            "linger.ms", "must be less than message.timeout.ms");
}

template <class Require>
void rd_check_consumer(LibrdkafkaValues const& values, Require const& require)
{
    require(values.number("fetch.min.bytes") >= 1 &&
                values.number("fetch.min.bytes") <= 100'000'000,
            "fetch.min.bytes", "must be from 1 to 100000000");
    require(values.number("fetch.max.bytes") >= values.number("message.max.bytes"),
            "fetch.max.bytes", "is less than message.max.bytes");
    if (values.text("group.protocol") == "consumer") {
        for (char const* const key :
             {"session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"})
            require(!values.is_set(key), key, "cannot be set with group.protocol=consumer");
        return;
    }
    require(values.number("session.timeout.ms") <= values.number("max.poll.interval.ms"),
            "session.timeout.ms", "exceeds max.poll.interval.ms");
}

}  // namespace

std::string_view ClientConfig::key(std::string_view java_key) const
{
    constexpr std::pair<std::string_view, std::string_view> own_names[] = {
        {"request.timeout.ms", "socket.timeout.ms"},
        {"delivery.timeout.ms", "message.timeout.ms"},
        {"max.block.ms", "message.timeout.ms"},
        {"metadata.max.age.ms", "topic.metadata.refresh.interval.ms"},
        {"max.request.size", "message.max.bytes"},
        {"fetch.max.wait.ms", "fetch.wait.max.ms"},
    };
    for (auto const& [java, own] : own_names)
        if (is_librdkafka && java == java_key)
            return own;
    return java_key;
}

std::vector<ConfigProblem> check_librdkafka_rules(ConfigMap const& config, Scope scope)
{
    LibrdkafkaValues const values{config, scope};
    std::vector<ConfigProblem> problems;
    auto const require = [&](bool holds, std::string_view key, std::string_view problem) {
        if (!holds)
            problems.push_back({.key = values.spelling(key),
                                .message = fmt::format("{} {}", values.spelling(key), problem),
                                .suggestion = "correct it; librdkafka rejects this too",
                                .about_key = false});
    };
    require(values.number("reconnect.backoff.ms") <= values.number("reconnect.backoff.max.ms"),
            "reconnect.backoff.ms", "exceeds reconnect.backoff.max.ms");
    if (scope == Scope::producer)
        rd_check_producer(values, require);
    else
        rd_check_consumer(values, require);
    return problems;
}

ProducerConfig resolve_librdkafka_producer(ConfigMap const& overrides)
{
    constexpr sim::Duration no_timeout{std::numeric_limits<std::int32_t>::max() * rd_millisecond};
    LibrdkafkaValues const values{overrides, Scope::producer};
    ProducerConfig config{};
    config.patience = rd_fill_client(config, values);
    config.api_versions_timeout = values.time("api.version.request.timeout.ms");
    read(values["acks"], config.acks);
    read(values["compression.type"], config.compression);
    config.enable_idempotence = values.truth("enable.idempotence");
    config.transactional_id = values.text("transactional.id");
    config.transaction_timeout = values.time("transaction.timeout.ms");
    config.delivery_timeout = std::min(values.limit("message.timeout.ms"), no_timeout);
    // A record waits as long for its topic's metadata, and a transactional call for its result.
    config.max_block = config.transactional_id.empty()
                           ? config.delivery_timeout
                           : std::min(config.delivery_timeout, config.transaction_timeout);
    config.linger = std::min(values.linger(), config.delivery_timeout - sim::Duration{100'000});
    config.max_request_size = values.count("message.max.bytes");
    config.batch_size = std::min(values.count("batch.size"), config.max_request_size);
    config.buffer_memory = std::numeric_limits<std::int64_t>::max();  // Batches reserve none.
    config.max_in_flight_requests_per_connection = values.count("max.in.flight");
    config.retries = values.count("retries");
    config.metadata_max_idle = sim::Duration::forever();
    config.partitioner_ignore_keys = values.text("partitioner") == "random";
    std::int64_t const messages = values.number("queue.buffering.max.messages");
    config.librdkafka = {.ack_timeout = values.time("request.timeout.ms"),
                         .queue_max_messages =
                             messages == 0 ? std::numeric_limits<std::int64_t>::max() : messages,
                         .queue_max_bytes = values.number("queue.buffering.max.kbytes") * 1024,
                         .batch_num_messages = values.count("batch.num.messages"),
                         .partitioner = values.text("partitioner"),
                         .sticky_linger = values.time("sticky.partitioning.linger.ms")};
    return config;
}

ConsumerConfig resolve_librdkafka_consumer(KafkaVersion version, ConfigMap const& overrides)
{
    LibrdkafkaValues const values{overrides, Scope::consumer};
    ConsumerConfig config{};
    config.patience = rd_fill_client(config, values);
    read(values["isolation.level"], config.isolation_level);
    config.fetch_min_bytes = values.count("fetch.min.bytes");
    config.fetch_max_bytes = values.count("fetch.max.bytes");
    config.fetch_max_wait = values.time("fetch.wait.max.ms");
    config.max_partition_fetch_bytes = values.count("max.partition.fetch.bytes");
    config.fetch_error_backoff = values.time("fetch.error.backoff.ms");
    config.max_poll_records = values.count("max.poll.records");
    config.client_rack = values.text("client.rack");
    config.allow_auto_create_topics = values.truth("allow.auto.create.topics");
    config.group_instance_id = values.text("group.instance.id");
    config.session_timeout = values.time("session.timeout.ms");
    config.default_api_timeout = config.session_timeout;  // A commit's wait for the coordinator.
    config.heartbeat_interval = values.time("heartbeat.interval.ms");
    config.max_poll_interval = values.time("max.poll.interval.ms");
    config.enable_auto_commit = values.truth("enable.auto.commit");
    config.auto_commit_interval = values.limit("auto.commit.interval.ms");
    config.enable_auto_offset_store = values.truth("enable.auto.offset.store");
    std::string const reset = values.text("auto.offset.reset");
    config.auto_offset_reset = reset == "earliest" ? AutoOffsetReset::earliest
                               : reset == "error"  ? AutoOffsetReset::none
                                                   : AutoOffsetReset::latest;
    config.assignors = rd_assignors(values);
    config.consumer_protocol = values.text("group.protocol") == "consumer";
    config.remote_assignor = values.text("group.remote.assignor");
    config.broker_matches_topics = version >= KafkaVersion{4, 0};
    config.pauses_lost_partitions = true;
    config.poll_waits_for_positions = false;
    return config;
}

}  // namespace odradek::kafka
