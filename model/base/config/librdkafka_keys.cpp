// The table of librdkafka's keys, and the validation of their values.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/config/librdkafka.h"
#include "model/base/config/values.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

using RdType = LibrdkafkaConfigKey::Type;

constexpr std::string_view rd_any_count = "0 2147483647";
constexpr std::string_view rd_positive = "1 2147483647";

// The first matching row applies.
constexpr LibrdkafkaConfigKey rd_keys[] = {
    {"client.id", "PC", RdType::text},
    {"socket.timeout.ms", "PC", RdType::number, "60000", "10 300000",
     "how long a client waits for a response"},
    {"socket.connection.setup.timeout.ms", "PC", RdType::number, "30000", "1000 2147483647",
     "how long a client waits for a connection"},
    {"socket.send.buffer.bytes", "PC", RdType::number, "0", "0 100000000",
     "the size of a socket's send buffer"},
    {"socket.receive.buffer.bytes", "PC", RdType::number, "0", "0 100000000",
     "the size of a socket's receive buffer"},
    {"connections.max.idle.ms", "PC", RdType::number, "0", rd_any_count,
     "how long an idle connection stays open"},
    {"reconnect.backoff.ms", "PC", RdType::number, "100", "0 3600000",
     "the initial backoff before a client reconnects"},
    {"reconnect.backoff.max.ms", "PC", RdType::number, "10000", "0 3600000",
     "the maximum backoff before a client reconnects"},
    {"retry.backoff.ms", "PC", RdType::number, "100", "1 300000",
     "the initial backoff before a retry"},
    {"retry.backoff.max.ms", "PC", RdType::number, "1000", "1 300000",
     "the maximum backoff before a retry"},
    {"topic.metadata.refresh.interval.ms", "PC", RdType::number, "300000", "-1 3600000",
     "how often a client refreshes its metadata"},
    {"metadata.recovery.strategy", "PC", RdType::choice, "rebootstrap", "none rebootstrap",
     "whether a client returns to bootstrap.servers when no known broker is reachable"},
    {"metadata.recovery.rebootstrap.trigger.ms", "PC", RdType::number, "300000", rd_any_count,
     "how long a client goes without metadata before it returns to bootstrap.servers"},
    {"allow.auto.create.topics", "P", RdType::boolean, "true", "",
     "whether the client asks brokers to create a missing topic"},
    {"allow.auto.create.topics", "C", RdType::boolean, "false", "",
     "whether the client asks brokers to create a missing topic"},

    {"api.version.request.timeout.ms", "P", RdType::number, "10000", "1 300000",
     "how long a producer waits for the first response on a new connection"},
    {"acks request.required.acks", "P", RdType::choice, "all", "all 0 1",
     "the acknowledgements that a write requires"},
    {"enable.idempotence", "P", RdType::boolean, "false", "",
     "whether the broker removes duplicates of retried batches and keeps their order"},
    {"transactional.id", "P", RdType::text},
    {"transaction.timeout.ms", "P", RdType::number, "60000", "1000 2147483647",
     "how long a transaction may stay open"},
    {"message.timeout.ms delivery.timeout.ms", "P", RdType::number, "300000", rd_any_count,
     "how long a record may take from produce() to success or failure"},
    {"request.timeout.ms", "P", RdType::number, "30000", "1 900000",
     "how long a leader waits for its followers before it fails a write"},
    {"retries message.send.max.retries", "P", RdType::number, "2147483647", rd_any_count,
     "how many times a failed record is retried, within message.timeout.ms"},
    {"max.in.flight.requests.per.connection max.in.flight", "P", RdType::number, "1000000",
     "1 1000000", "the maximum number of unacknowledged requests per connection"},
    {"linger.ms queue.buffering.max.ms", "P", RdType::decimal, "5", "0 900000",
     "how long a batch waits for more records"},
    {"batch.size", "P", RdType::number, "1000000", rd_positive, "the maximum size of a batch"},
    {"batch.num.messages", "P", RdType::number, "10000", "1 1000000",
     "the maximum number of records in a batch"},
    {"message.max.bytes", "P", RdType::number, "1000000", "1000 1000000000",
     "the largest batch that a producer sends, and the largest record that it accepts"},
    {"queue.buffering.max.messages", "P", RdType::number, "100000", rd_any_count,
     "how many records a producer queues before produce() fails"},
    {"queue.buffering.max.kbytes", "P", RdType::number, "1048576", rd_positive,
     "how many KiB of values a producer queues before produce() fails"},
    {"compression.type compression.codec", "P", RdType::choice, "none",
     "none gzip snappy lz4 zstd inherit", "the compression of batches"},
    {"partitioner", "P", RdType::choice, "consistent_random",
     "random consistent consistent_random murmur2 murmur2_random fnv1a fnv1a_random",
     "how a record's partition is chosen"},
    {"sticky.partitioning.linger.ms", "P", RdType::number, "10", "0 900000",
     "how long records without a key stay on one partition"},
    {"topic.metadata.propagation.max.ms", "P", RdType::number, "30000", "0 3600000",
     "how long records wait for a topic that the metadata lacks"},

    {"client.rack", "C", RdType::text, "", "", "the rack whose replicas the consumer prefers"},
    {"group.id", "C", RdType::text},
    {"group.instance.id", "C", RdType::text, "", "", "whether the member is static"},
    {"group.protocol", "C", RdType::choice, "classic", "classic consumer",
     "the protocol by which the group rebalances"},
    {"group.remote.assignor", "C", RdType::text, "", "", "the assignor that the broker uses"},
    {"partition.assignment.strategy", "C", RdType::text, "range,roundrobin", "",
     "how the group's leader assigns partitions"},
    {"session.timeout.ms", "C", RdType::number, "45000", "1 3600000",
     "how long a member stays in its group without a heartbeat"},
    {"heartbeat.interval.ms", "C", RdType::number, "3000", "1 3600000",
     "how often a member sends a heartbeat"},
    {"max.poll.interval.ms", "C", RdType::number, "300000", "1 86400000",
     "how long a member stays in its group without polling"},
    // librdkafka applies it only to share consumers. Here, it is the argument of consume().
    {"max.poll.records", "C", RdType::number, "500", rd_positive,
     "how many records the application takes at once"},
    {"enable.auto.commit", "C", RdType::boolean, "true", "",
     "whether a background thread commits the stored offsets"},
    {"auto.commit.interval.ms", "C", RdType::number, "5000", "0 86400000",
     "how often the stored offsets are committed"},
    {"enable.auto.offset.store", "C", RdType::boolean, "true", "",
     "whether a record's offset is stored before or after it is processed"},
    {"auto.offset.reset", "C", RdType::choice, "latest", "earliest latest error",
     "where a consumer without a valid offset starts"},
    {"isolation.level", "C", RdType::choice, "read_committed", "read_committed read_uncommitted",
     "whether a consumer receives the records of open and aborted transactions"},
    {"fetch.wait.max.ms", "C", RdType::number, "500", "0 300000",
     "how long a broker waits for fetch.min.bytes"},
    {"fetch.min.bytes", "C", RdType::number, "1", rd_any_count,
     "how much data a broker waits for before it answers a fetch"},
    {"fetch.max.bytes", "C", RdType::number, "52428800", "0 2147483135",
     "the maximum size of a fetch response"},
    {"message.max.bytes", "C", RdType::number, "1000000", "1000 1000000000",
     "the smallest valid fetch.max.bytes"},
    {"max.partition.fetch.bytes fetch.message.max.bytes", "C", RdType::number, "1048576",
     "1 1000000000", "the maximum size of one partition's data in a fetch response"},
    {"fetch.error.backoff.ms", "C", RdType::number, "500", "0 300000",
     "the backoff before a partition is fetched again after an error"},

    {"metadata.max.age.ms topic.metadata.refresh.fast.interval.ms "
     "topic.metadata.propagation.max.ms topic.blacklist socket.max.fails "
     "receive.message.max.bytes plugin.library.paths",
     "PC", RdType::not_simulated},
    {"queue.buffering.backpressure.threshold enable.gapless.guarantee queuing.strategy", "P",
     RdType::not_simulated},
    {"queued.min.messages queued.max.messages.kbytes fetch.queue.backoff.ms "
     "coordinator.query.interval.ms offset.store.method auto.commit.enable",
     "C", RdType::not_simulated},
    {"delivery.report.only.error produce.offset.report compression.level", "P", RdType::no_effect},
    {"check.crcs enable.partition.eof group.protocol.type offset.store.* "
     "consume.callback.max.messages",
     "C", RdType::no_effect},
    {"bootstrap.servers metadata.broker.list builtin.features debug log_level log.queue "
     "log.thread.name log.connection.close statistics.interval.ms enabled_events "
     "enable.random.seed enable.metrics.push internal.termination.signal api.version.* "
     "broker.version.fallback broker.address.* client.dns.lookup client.rack "
     "client.software.name client.software.version metadata.request.timeout.ms "
     "message.copy.max.bytes max.in.flight max.in.flight.requests.per.connection "
     "topic.metadata.refresh.* socket.blocking.max.ms socket.keepalive.enable "
     "socket.nagle.disable reconnect.backoff.jitter.ms go.* dotnet.* security.protocol "
     "enable.ssl.* enable.sasl.* https.ca.* ssl.* sasl.*",
     "PC", RdType::no_effect},
};

// The names under which a value is kept.
struct RdSynonyms {
    std::string_view key;
    std::string_view written;
    std::string_view value;
};
constexpr RdSynonyms rd_synonyms[] = {
    {"acks", "-1", "all"},
    {"auto.offset.reset", "smallest beginning", "earliest"},
    {"auto.offset.reset", "largest end", "latest"},
};

bool rd_lists(std::string_view names, std::string_view name)
{
    return std::ranges::any_of(split(names, ' '), [&](std::string_view entry) {
        return entry.ends_with('*') ? name.starts_with(entry.substr(0, entry.size() - 1))
                                    : entry == name;
    });
}

bool rd_is_simulated(LibrdkafkaConfigKey const& key) { return key.type < RdType::not_simulated; }

bool rd_is_in_range(LibrdkafkaConfigKey const& key, std::string_view value)
{
    if (std::size_t const dot = value.find('.');
        key.type == RdType::decimal && dot != std::string_view::npos) {
        if (value.find_first_not_of("0123456789", dot + 1) != std::string_view::npos)
            return false;
        value = value.substr(0, dot);
    }
    std::vector<std::string_view> const range = split(key.values, ' ');
    std::optional<std::int64_t> const number = to_number(value);
    return number && number >= to_number(range[0]) && number <= to_number(range[1]);
}

// Returns the valid values if `value` is not one of them.
std::optional<std::string> rd_normalize(LibrdkafkaConfigKey const& key, std::string& value)
{
    if (key.name() == "partition.assignment.strategy") {
        std::string names = value;
        std::erase(names, ' ');
        if (!std::ranges::all_of(
                split(names, ','),
                [](std::string_view name) { return rd_lists("range roundrobin", name); }) &&
            names != "cooperative-sticky" && !names.empty())
            return "cooperative-sticky alone, or a list of range and roundrobin";
    }
    if (key.type == RdType::text)
        return std::nullopt;
    value = lower(value);
    for (RdSynonyms const& row : rd_synonyms)
        if (row.key == key.name() && rd_lists(row.written, value))
            value = row.value;
    if (key.type == RdType::boolean) {
        if (!rd_lists("true t 1 false f 0", value))
            return "true or false";
        value = rd_lists("true t 1", value) ? "true" : "false";
    } else if (key.type == RdType::choice) {
        if (!rd_lists(key.values, value))
            return fmt::format("one of: {}", key.values);
    } else if (!rd_is_in_range(key, value)) {
        std::vector<std::string_view> const range = split(key.values, ' ');
        return fmt::format("a number from {} to {}", range[0], range[1]);
    }
    return std::nullopt;
}

// The defaults that depend on other keys.
std::optional<std::int64_t> rd_derived_number(ConfigMap const& config, std::string_view name)
{
    auto const value = [&](char const* key) {
        return librdkafka_value(config, Scope::producer, key);
    };
    bool const is_transactional = config.contains("transactional.id");
    if (name == "fetch.max.bytes")
        return std::max(
            to_number(value("message.max.bytes")),
            to_number(find_librdkafka_config_key(name, Scope::consumer)->default_value));
    if (name == "message.timeout.ms" && is_transactional)
        return to_number(value("transaction.timeout.ms"));
    if (name == "socket.timeout.ms" && is_transactional)
        return to_number(value("transaction.timeout.ms")).value_or(0) - 100;
    if (name == "max.in.flight.requests.per.connection" && value("enable.idempotence") == "true")
        return 5;
    if (name != "sticky.partitioning.linger.ms")
        return std::nullopt;
    sim::Ratio const linger = to_ratio(value("linger.ms"));
    return std::min<std::int64_t>(
        900'000, static_cast<std::int64_t>(2 * linger.numerator / linger.denominator));
}

}  // namespace

bool uses_librdkafka(ConfigMap const& config) { return config.contains(client_library_key); }

void select_librdkafka(ConfigMap& config) { config.emplace(client_library_key, "librdkafka"); }

char const* config_field_of(ConfigMap const& config)
{
    return uses_librdkafka(config) ? "librdkafkaConfig" : "config";
}

LibrdkafkaConfigKey const* find_librdkafka_config_key(std::string_view name, Scope scope)
{
    constexpr std::string_view prefix = "topic.";
    if (name.starts_with(prefix) && !rd_lists("topic.metadata.* topic.blacklist", name))
        name.remove_prefix(prefix.size());
    char const client = scope == Scope::producer ? 'P' : 'C';
    for (LibrdkafkaConfigKey const& key : rd_keys)
        if (key.clients.find(client) != std::string_view::npos && rd_lists(key.names, name))
            return &key;
    return nullptr;
}

std::string librdkafka_spelling(ConfigMap const& config, Scope scope, std::string_view name)
{
    std::string spelling{name};
    LibrdkafkaConfigKey const* const key = find_librdkafka_config_key(name, scope);
    if (key != nullptr && rd_is_simulated(*key))
        for (std::string_view const alias : split(key->names, ' '))
            for (std::string const& written : {std::string{alias}, fmt::format("topic.{}", alias)})
                if (config.contains(written))
                    spelling = written;
    return spelling;
}

std::string librdkafka_value(ConfigMap const& config, Scope scope, std::string_view name)
{
    if (auto const own = config.find(librdkafka_spelling(config, scope, name)); own != config.end())
        return own->second;
    LibrdkafkaConfigKey const* const key = find_librdkafka_config_key(name, scope);
    ENSURE(key != nullptr, "a resolved key must be in librdkafka's table");
    if (key->name() == "enable.idempotence" && config.contains("transactional.id"))
        return "true";
    std::optional<std::int64_t> const derived = rd_derived_number(config, key->name());
    return derived ? std::to_string(*derived) : std::string{key->default_value};
}

std::optional<ConfigProblem> set_librdkafka_key(ConfigMap& config, Scope scope,
                                                std::string const& name, std::string_view value)
{
    LibrdkafkaConfigKey const* const key = find_librdkafka_config_key(name, scope);
    // librdkafka checks the value of the other client type's key, and then ignores it.
    if (Scope const other = scope == Scope::producer ? Scope::consumer : Scope::producer;
        key == nullptr && find_librdkafka_config_key(name, other) != nullptr) {
        ConfigMap ignored;
        std::optional<ConfigProblem> const problem =
            set_librdkafka_key(ignored, other, name, value);
        if (problem && problem->severity == Severity::error)
            return problem;
        return ConfigProblem{
            .severity = Severity::warning,
            .key = name,
            .message = fmt::format("librdkafka ignores {} in a {}", name, to_string(scope)),
            .suggestion = "remove it"};
    }
    if (key == nullptr)
        return ConfigProblem{
            .key = name,
            .message = fmt::format("librdkafka has no {} key {}", to_string(scope), name),
            .suggestion = R"(check its spelling; a key of the Java client belongs in "config")"};
    if (key->type == RdType::not_simulated)
        return ConfigProblem{.severity = Severity::warning,
                             .key = name,
                             .message = fmt::format("{} is not simulated, and is ignored", name),
                             .suggestion = "`odradek test` runs the real library"};
    if (key->type == RdType::no_effect)
        return std::nullopt;
    std::string normal{value};
    if (std::optional<std::string> const valid = rd_normalize(*key, normal))
        return ConfigProblem{.key = name,
                             .message = fmt::format("\"{}\" is not a value of {}", value, name),
                             .suggestion = "use " + *valid,
                             .about_key = false};
    if (normal == "inherit" && key->type == RdType::choice)
        return std::nullopt;
    config.erase(librdkafka_spelling(config, scope, name));
    if (!normal.empty())
        config[name] = std::move(normal);
    return std::nullopt;
}

}  // namespace odradek::kafka
