#include "model/base/config/describe/descriptions.h"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/server_config.h"

namespace odradek::kafka {

namespace {

bool is_public_key(ConfigKey const& key, KafkaVersion version)
{
    return key.exists_in(version) && !key.internal.has(version);
}

// Keys that a server reads although its ConfigDef lacks them. They are listed only if set.
bool is_defined_elsewhere(std::string_view name, KafkaVersion version)
{
    return name == "super.users" || name == "allow.everyone.if.no.acl.found" ||
           name.ends_with(".replication.throttled.rate") ||
           name == "replica.alter.log.dirs.io.max.bytes.per.second" ||
           (name == "config.providers" && version < KafkaVersion{4, 2});
}

// The key that "listener.name.LISTENER.KEY" overrides; otherwise the name itself. Some keys also
// have a SASL mechanism as a prefix. Source: DynamicBrokerConfig.brokerConfigSynonyms.
std::string_view without_listener_prefix(std::string_view name)
{
    constexpr std::string_view prefix = "listener.name.";
    std::size_t const end = name.find('.', prefix.size());
    if (!name.starts_with(prefix) || end == std::string_view::npos)
        return name;
    for (std::string_view const key :
         {"sasl.jaas.config", "sasl.login.callback.handler.class", "sasl.login.class",
          "sasl.server.callback.handler.class", "connections.max.reauth.ms"})
        if (name.ends_with(key))
            return key;
    return name.substr(end + 1);
}

// ConfigHelper.configSynonyms: entries that precede the key's own first entry are dropped.
std::vector<ConfigSynonym> synonyms_of(ServerConfigs const& configs, std::string_view name)
{
    std::vector<std::string_view> names = server_synonyms(name);
    if (std::string_view const general = without_listener_prefix(name); general != name)
        names.push_back(general);
    std::vector<ConfigSynonym> synonyms;
    auto const add = [&](ConfigMap const& map, ConfigSource source) {
        for (std::string_view const synonym_name : names)
            if (auto const found = map.find(synonym_name); found != map.end())
                synonyms.push_back({source, std::string{synonym_name}, found->second});
    };
    add(configs.dynamic, ConfigSource::dynamic_broker);
    add(configs.dynamic_defaults, ConfigSource::dynamic_default_broker);
    add(configs.properties, ConfigSource::static_broker);
    for (std::string_view const synonym_name : names)
        if (std::optional<std::string> const value = configs.built_in(synonym_name))
            synonyms.push_back({ConfigSource::built_in, std::string{synonym_name}, *value});
    auto const first =
        std::find_if(synonyms.begin(), synonyms.end(),
                     [&](ConfigSynonym const& synonym) { return synonym.name == name; });
    synonyms.erase(synonyms.begin(), first);
    return synonyms;
}

// The broker's default for a topic or group key, in that key's unit
// (KafkaConfig.extractLogConfigMap).
std::optional<std::string> inherited_value(ServerConfigs const& configs, std::string_view name)
{
    for (std::string_view const synonym_name : server_synonyms(name)) {
        std::optional<std::string> value = configs.built_in(synonym_name);
        for (ConfigMap const* const map :
             {&configs.properties, &configs.dynamic_defaults, &configs.dynamic})
            if (auto const found = map->find(synonym_name); found != map->end())
                value = found->second;
        std::int64_t const unit = synonym_name.ends_with(".hours")     ? 3'600'000
                                  : synonym_name.ends_with(".minutes") ? 60'000
                                                                       : 1;
        if (value && unit != 1)
            value = std::to_string(std::max<std::int64_t>(std::stoll(*value) * unit, -1));
        if (value)
            return value;
    }
    return std::nullopt;
}

// Kafka parses a double and prints it again, so ".50" becomes "0.5". A value that Java would print
// with an exponent stays as written.
void print_as_java_double(ConfigKey const* key, std::optional<std::string>& value)
{
    if (key == nullptr || key->type != ConfigType::decimal || !value ||
        value->find_first_not_of("0123456789.") != std::string::npos)
        return;
    std::string text = value->find('.') == std::string::npos ? *value + "." : *value;
    text.erase(0, text.find_first_not_of('0'));
    text.erase(text.find_last_not_of('0') + 1);
    if (text.find('.') <= 7 && !text.starts_with(".000"))
        value = (text.starts_with('.') ? "0" : "") + text + (text.ends_with('.') ? "0" : "");
}

DescribedConfig redacted_config(ConfigKey const* key, DescribedConfig config)
{
    config.key = key;
    config.sensitive = key == nullptr || key->is_password();
    if (config.sensitive) {
        config.value.reset();
        for (ConfigSynonym& synonym : config.synonyms)
            synonym.value = "null";
    }
    return config;
}

std::vector<DescribedConfig> describe_overrides(ServerConfigs const& server, Scope scope,
                                                ConfigMap const& own)
{
    bool const is_group = scope == Scope::group;
    std::vector<DescribedConfig> configs;
    for (ConfigKey const& key : all_keys()) {
        if (!key.has_scope(scope) || !is_public_key(key, server.version))
            continue;
        DescribedConfig config{std::string{key.name}, key.default_in(server.version), {}};
        // The table does not pair these two keys, whose types differ.
        std::string_view const synonym =
            key.name == "streams.assignor.name" ? "group.streams.assignors" : key.broker_synonym;
        if (!synonym.empty()) {
            config.synonyms = synonyms_of(server, synonym);
            config.value = inherited_value(server, synonym);
            print_as_java_double(&key, config.value);
        } else if (is_group && config.value) {
            config.synonyms = {{ConfigSource::built_in, config.name, *config.value}};
        }
        if (auto const found = own.find(key.name); found != own.end()) {
            config.synonyms.insert(config.synonyms.begin(), {is_group ? ConfigSource::dynamic_group
                                                                      : ConfigSource::dynamic_topic,
                                                             config.name, found->second});
            config.value = found->second;
        }
        configs.push_back(redacted_config(&key, std::move(config)));
    }
    return configs;
}

}  // namespace

std::string_view to_string(ConfigSource source)
{
    static constexpr std::array<std::string_view, 6> names{
        "DYNAMIC_TOPIC_CONFIG",          "DYNAMIC_GROUP_CONFIG", "DYNAMIC_BROKER_CONFIG",
        "DYNAMIC_DEFAULT_BROKER_CONFIG", "STATIC_BROKER_CONFIG", "DEFAULT_CONFIG"};
    return names.at(static_cast<std::size_t>(source));
}

ConfigKey const* find_server_key(std::string_view name, KafkaVersion version)
{
    for (Scope const scope : {Scope::broker, Scope::controller})
        if (ConfigKey const* key = find_key(name, scope); key != nullptr && key->exists_in(version))
            return key;
    return nullptr;
}

std::optional<std::string> ServerConfigs::built_in(std::string_view name) const
{
    ConfigKey const* const key = find_server_key(name, version);
    return key == nullptr || is_defined_elsewhere(name, version) ? std::nullopt
                                                                 : key->default_in(version);
}

void ServerConfigs::add_identity(std::int32_t id, std::string_view roles, std::string const& rack)
{
    properties["node.id"] = properties["broker.id"] = std::to_string(id);
    if (!roles.empty())
        properties["process.roles"] = roles;
    if (!rack.empty())
        properties["broker.rack"] = rack;
    std::vector<std::string> paths = resolve_broker_config(version, properties).log_dirs;
    for (std::string& path : paths)
        path = fmt::format("/sim/broker-{}{}{}", id, path.empty() ? "" : "/", path);
    properties["log.dirs"] = fmt::to_string(fmt::join(paths, ","));
}

std::vector<DescribedConfig> describe_topic_configs(ServerConfigs const& server,
                                                    ConfigMap const& own)
{
    return describe_overrides(server, Scope::topic, own);
}

std::vector<DescribedConfig> describe_group_configs(ServerConfigs const& server,
                                                    ConfigMap const& own)
{
    std::vector<DescribedConfig> configs = describe_overrides(server, Scope::group, own);
    // Older versions report the broker's value as a built-in default of the group's key.
    if (server.version < KafkaVersion{4, 3})
        for (DescribedConfig& config : configs)
            config.synonyms = {
                {own.contains(config.name) ? ConfigSource::dynamic_group : ConfigSource::built_in,
                 config.name, config.value.value_or("null")}};
    return configs;
}

std::vector<DescribedConfig> describe_broker_configs(ServerConfigs const& server)
{
    std::set<std::string_view> names;
    for (ConfigKey const& key : all_keys())
        if (find_server_key(key.name, server.version) == &key)
            names.insert(key.name);
    for (ConfigMap const* const map :
         {&server.dynamic, &server.dynamic_defaults, &server.properties})
        for (auto const& [name, value] : *map)
            names.insert(name);
    std::vector<DescribedConfig> configs;
    for (std::string_view const name : names) {
        ConfigKey const* const key = find_server_key(without_listener_prefix(name), server.version);
        if (key != nullptr && !is_public_key(*key, server.version) &&
            !server.properties.contains(name))
            continue;
        DescribedConfig config{std::string{name}, {}, synonyms_of(server, name)};
        if (!config.synonyms.empty())
            config.value = config.synonyms.front().value;
        else if (is_defined_elsewhere(name, server.version))
            continue;
        print_as_java_double(key, config.value);
        // Kafka does not know the types of the authorizer's keys, so it hides their values.
        bool const is_untyped = name == "super.users" || name == "allow.everyone.if.no.acl.found";
        configs.push_back(redacted_config(is_untyped ? nullptr : key, std::move(config)));
    }
    return configs;
}

std::vector<DescribedConfig> describe_default_broker_configs(ServerConfigs const& server)
{
    std::vector<DescribedConfig> configs;
    for (auto const& [name, value] : server.dynamic_defaults)
        configs.push_back(
            redacted_config(find_server_key(name, server.version),
                            {name, value, {{ConfigSource::dynamic_default_broker, name, value}}}));
    return configs;
}

}  // namespace odradek::kafka
