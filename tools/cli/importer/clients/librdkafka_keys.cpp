#include "tools/cli/importer/clients/librdkafka_keys.h"

#include <vector>

namespace odradek::importer::clients {

std::span<LibrdkafkaKey const> librdkafka_keys()
{
    using Type = LibrdkafkaKey::Type;
    constexpr Roles producer{true, false};
    constexpr Roles consumer{false, true};
    constexpr Roles both{true, true};
    // The first matching row applies. Defaults are in the units of the Java client.
    static std::vector<LibrdkafkaKey> const keys{
        {"client.id", both, Type::text, "rdkafka"},
        {"client.rack", consumer, Type::text},
        {"message.max.bytes", producer, Type::number, "1000000", 1000, 1'000'000'000,
         "max.request.size"},
        {"max.in.flight.requests.per.connection max.in.flight", producer, Type::number, "1000000",
         1, 1'000'000},
        {"topic.metadata.refresh.interval.ms", both, Type::number, "", -1, 3'600'000,
         "metadata.max.age.ms"},
        {"metadata.recovery.strategy", both, Type::word},
        {"metadata.recovery.rebootstrap.trigger.ms", both, Type::number, "", 0, INT32_MAX},
        {"socket.timeout.ms", consumer, Type::number, "60000", 10, 300'000, "request.timeout.ms"},
        {"socket.send.buffer.bytes", both, Type::number, "", 0, 100'000'000, "send.buffer.bytes"},
        {"socket.receive.buffer.bytes", both, Type::number, "", 0, 100'000'000,
         "receive.buffer.bytes"},
        {"socket.connection.setup.timeout.ms", both, Type::number, "30000", 1000, INT32_MAX},
        {"connections.max.idle.ms", both, Type::number, "", 0, INT32_MAX},
        {"reconnect.backoff.ms", both, Type::number, "100", 0, 3'600'000},
        {"reconnect.backoff.max.ms", both, Type::number, "10000", 0, 3'600'000},
        {"retry.backoff.ms", both, Type::number, "", 1, 300'000},
        {"retry.backoff.max.ms", both, Type::number, "", 1, 300'000},
        {"acks request.required.acks", producer, Type::word},
        {"enable.idempotence", producer, Type::boolean, "false"},
        {"transactional.id", producer, Type::text},
        {"transaction.timeout.ms", producer, Type::number, "", 1000, INT32_MAX},
        {"queue.buffering.max.kbytes", producer, Type::number, "1073741824", 1, INT32_MAX,
         "buffer.memory"},
        {"linger.ms queue.buffering.max.ms", producer, Type::number, "5", 0, 900'000},
        {"retries message.send.max.retries", producer, Type::number, "", 0, INT32_MAX},
        {"compression.type compression.codec", producer, Type::word},
        {"batch.size", producer, Type::number, "1000000", 1, INT32_MAX},
        {"request.timeout.ms", producer, Type::number, "", 1, 900'000},
        {"delivery.timeout.ms message.timeout.ms", producer, Type::number, "300000", 0, INT32_MAX},
        {"partitioner", producer, Type::text, "consistent_random"},
        {"sticky.partitioning.linger.ms", producer, Type::number, "", 0, 900'000},
        {"group.id", consumer, Type::text},
        {"group.instance.id", consumer, Type::text},
        {"group.protocol", consumer, Type::word},
        {"group.remote.assignor", consumer, Type::text},
        {"partition.assignment.strategy", consumer, Type::text, "range,roundrobin"},
        {"session.timeout.ms", consumer, Type::number, "", 1, 3'600'000},
        {"heartbeat.interval.ms", consumer, Type::number, "", 1, 3'600'000},
        {"max.poll.interval.ms", consumer, Type::number, "", 1, 86'400'000},
        {"enable.auto.commit", consumer, Type::boolean},
        {"auto.commit.interval.ms", consumer, Type::number, "", 0, 86'400'000},
        {"enable.auto.offset.store", consumer, Type::boolean},
        {"auto.offset.reset", consumer, Type::word},
        {"fetch.wait.max.ms", consumer, Type::number, "", 0, 300'000, "fetch.max.wait.ms"},
        {"max.partition.fetch.bytes fetch.message.max.bytes", consumer, Type::number, "", 1,
         1'000'000'000},
        {"fetch.max.bytes", consumer, Type::number, "", 0, INT32_MAX},
        {"fetch.min.bytes", consumer, Type::number, "", 1, 100'000'000},
        {"isolation.level", consumer, Type::word, "read_committed"},
        {"allow.auto.create.topics", consumer, Type::boolean, "false"},
        {"socket.timeout.ms metadata.max.age.ms topic.metadata.refresh.fast.interval.ms "
         "topic.metadata.propagation.max.ms topic.blacklist socket.max.fails "
         "receive.message.max.bytes plugin.library.paths",
         both, Type::not_simulated},
        {"queue.buffering.max.messages queue.buffering.backpressure.threshold batch.num.messages "
         "enable.gapless.guarantee queuing.strategy",
         producer, Type::not_simulated},
        {"queued.min.messages queued.max.messages.kbytes fetch.error.backoff.ms "
         "fetch.queue.backoff.ms coordinator.query.interval.ms offset.store.method "
         "auto.commit.enable",
         consumer, Type::not_simulated},
        {"delivery.report.only.error produce.offset.report compression.level", producer,
         Type::no_effect},
        {"check.crcs enable.partition.eof group.protocol.type offset.store.* "
         "consume.callback.max.messages",
         consumer, Type::no_effect},
        {"bootstrap.servers metadata.broker.list builtin.features debug log_level log.queue "
         "log.thread.name log.connection.close statistics.interval.ms enabled_events "
         "enable.random.seed enable.metrics.push internal.termination.signal api.version.* "
         "broker.version.fallback broker.address.* client.dns.lookup client.rack "
         "allow.auto.create.topics message.max.bytes message.copy.max.bytes max.in.flight "
         "max.in.flight.requests.per.connection topic.metadata.refresh.* socket.blocking.max.ms "
         "socket.keepalive.enable socket.nagle.disable reconnect.backoff.jitter.ms go.* dotnet.*",
         both, Type::no_effect},
        {"security.protocol enable.ssl.* enable.sasl.* https.ca.* ssl.ca.* ssl.certificate.* "
         "ssl.key.* ssl.crl.location ssl.cipher.suites ssl.curves.list ssl.sigalgs.list "
         "ssl.keystore.location ssl.keystore.password ssl.providers ssl.engine.location "
         "ssl.engine.id ssl.endpoint.identification.algorithm sasl.mechanism sasl.mechanisms "
         "sasl.username sasl.password sasl.kerberos.* sasl.oauthbearer.*",
         both, Type::no_effect},
    };
    return keys;
}

LibrdkafkaKey const* find_librdkafka_key(std::string_view name, Role role)
{
    constexpr std::string_view prefix = "topic.";
    if (name.starts_with(prefix) && !is_listed(name, "topic.metadata.* topic.blacklist"))
        name.remove_prefix(prefix.size());
    for (LibrdkafkaKey const& key : librdkafka_keys())
        if (key.roles.has(role) && is_listed(name, key.names))
            return &key;
    return nullptr;
}

Roles librdkafka_roles(std::string_view name)
{
    return {find_librdkafka_key(name, Role::producer) != nullptr,
            find_librdkafka_key(name, Role::consumer) != nullptr};
}

}  // namespace odradek::importer::clients
