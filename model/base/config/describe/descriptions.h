// Configurations as DescribeConfigs returns them: each key with its value, its source and the
// values that it overrides. Source: kafka.server.ConfigHelper, DynamicBrokerConfig.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/base/config/keys.h"

namespace odradek::kafka {

// Kafka's ConfigEntry.ConfigSource, from the strongest to the weakest.
enum class ConfigSource : std::uint8_t {
    dynamic_topic,
    dynamic_group,
    dynamic_broker,
    dynamic_default_broker,
    static_broker,
    built_in,
};

std::string_view to_string(ConfigSource source);  // "DYNAMIC_TOPIC_CONFIG"

struct ConfigSynonym {
    ConfigSource source{ConfigSource::built_in};
    std::string name;
    std::string value;
};

struct DescribedConfig {
    std::string name;
    std::optional<std::string> value;  // Empty for null.
    std::vector<ConfigSynonym> synonyms;
    bool sensitive{false};          // A password or an unknown key: all its values are null.
    ConfigKey const* key{nullptr};  // Null if Kafka does not define it.

    ConfigSource source() const
    {
        return synonyms.empty() ? ConfigSource::built_in : synonyms.front().source;
    }
};

// A broker's sources, in order of precedence.
struct ServerConfigs {
    ConfigMap dynamic;
    ConfigMap dynamic_defaults;
    ConfigMap properties;
    KafkaVersion version;

    // Adds the properties that a scenario sets through its own fields. ZooKeeper mode has no roles.
    void add_identity(std::int32_t id, std::string_view roles, std::string const& rack);
    // Kafka's default for the key, if it has one.
    std::optional<std::string> built_in(std::string_view name) const;
};

// The broker or controller key, if that version has it.
ConfigKey const* find_server_key(std::string_view name, KafkaVersion version);

// `own` has the overrides of the topic or group. All lists are sorted by name.
std::vector<DescribedConfig> describe_topic_configs(ServerConfigs const& server,
                                                    ConfigMap const& own);
std::vector<DescribedConfig> describe_group_configs(ServerConfigs const& server,
                                                    ConfigMap const& own);
std::vector<DescribedConfig> describe_broker_configs(ServerConfigs const& server);
std::vector<DescribedConfig> describe_default_broker_configs(ServerConfigs const& server);

}  // namespace odradek::kafka
