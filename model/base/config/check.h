// What is wrong with a configuration: with a key, with its value, and with keys that contradict
// each other.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/keys.h"

namespace odradek::kafka {

enum class Severity : std::uint8_t { error, warning };

// What is wrong with one key or value, in words for the user; `suggestion` may be empty.
struct ConfigProblem {
    Severity severity{Severity::error};
    std::string key{};
    std::string message{};
    std::string suggestion{};
    bool about_key{true};       // Point at the key, or at its value.
    bool not_simulated{false};  // Can be downgraded to a warning by the user.
    bool needs_machine{false};  // Nothing is wrong for a process that has one.
};

// Checks one key and value as written for `scopes` (a server map allows broker and controller
// keys).
std::vector<ConfigProblem> check_config(std::vector<Scope> const& scopes, KafkaVersion version,
                                        std::string_view key, std::string_view value);

// The rules between keys that a server checks when it starts.
std::vector<ConfigProblem> check_server_rules(KafkaVersion version, ConfigMap const& overrides);

// The rules between a topic's keys, those of the servers behind them (LogConfig.validateValues).
std::vector<ConfigProblem> check_topic_rules(KafkaVersion version, ConfigMap const& topic,
                                             ConfigMap const& server);

// The rules between keys that Kafka's client constructors enforce (ConfigException):
// delivery.timeout.ms against linger.ms + request.timeout.ms, and what enable.idempotence demands
// of acks, retries and max.in.flight.requests.per.connection.
std::vector<ConfigProblem> check_producer_rules(KafkaVersion version, ConfigMap const& overrides);
// What a group's own configuration must be, beside what the servers say of all groups: each value
// by itself; and all that the group has. Kafka refuses the change.
struct GroupBounds;
std::vector<ConfigProblem> check_group_values(ConfigMap const& group, GroupBounds const& server);
std::vector<ConfigProblem> check_group_config(ConfigMap const& group, GroupBounds const& server);
// What a client is told, producer or consumer, that servers would not go along with; here they do.
std::vector<ConfigProblem> check_client_limits(KafkaVersion version, ConfigMap const& client,
                                               ConfigMap const& server);
// What a consumer is told that contradicts its group.protocol.
std::vector<ConfigProblem> check_consumer_rules(KafkaVersion version, ConfigMap const& overrides);
// The consumer keys that KafkaShareConsumer rejects (ShareConsumerConfig).
std::vector<ConfigProblem> check_share_consumer_rules(ConfigMap const& overrides);

}  // namespace odradek::kafka
