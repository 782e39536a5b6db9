#include "model/serving/wire/handlers/admin/broker_configs.h"

#include <fmt/ranges.h>

#include "model/base/config/reconfiguration.h"
#include "model/base/config/values.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/config_values.h"
#include "model/kafka/controller/configs.h"
#include "model/serving/wire/handlers/admin/config_resources.h"
#include "model/serving/wire/handlers/admin/resource_limits.h"

namespace odradek::kafka::serving {

namespace {

Problem apply_broker_operation(KafkaVersion version, AlterableConfig const& change,
                               ConfigMap& configs)
{
    if (change.operation < ConfigOperation::set || change.operation > ConfigOperation::subtract)
        return invalid_admin_request(
            fmt::format("Unknown operations type {}", static_cast<int>(change.operation)));
    std::optional<std::string> value;
    if (auto const present = configs.extract(change.key))
        value = present.mapped();
    if (apply_config_operation(version, Scope::broker, change, value).error != Error::none) {
        if (find_server_key(change.key, version) == nullptr)
            return version <= KafkaVersion{4, 1}  // The lookup throws.
                       ? Problem{Error::unknown_server_error, {}}
                       : Problem{Error::invalid_config, "Unknown config name: " + change.key};
        return {Error::invalid_config,
                fmt::format("Config value {} is not allowed for config key: {}",
                            lower(to_string(change.operation)), change.key)};
    }
    if (value)
        configs[change.key] = *value;
    return {};
}

std::string check_dynamic_key_names(KafkaVersion version, ConfigMap const& configs, bool is_default)
{
    std::vector<std::string_view> read_only;
    std::vector<std::string_view> per_listener;
    std::vector<std::string_view> per_broker;
    for (auto const& [name, value] : configs) {
        ConfigKey const* const key = find_server_key(name, version);
        if (key == nullptr)
            continue;
        if (!key->dynamic.has(version))
            read_only.push_back(name);
        else if (name.starts_with("ssl.keystore.") || name.starts_with("ssl.truststore.") ||
                 name == "ssl.key.password")
            per_listener.push_back(name);
        else if (name.starts_with("ssl.") || name.starts_with("sasl.") ||
                 name.find("listener") != std::string::npos || name == "principal.builder.class" ||
                 name == "cordoned.log.dirs")
            per_broker.push_back(name);
    }
    auto const listed = [version](char const* scala_type,
                                  std::vector<std::string_view> const& keys) {
        return version <= KafkaVersion{4, 1}
                   ? fmt::format("{}({})", scala_type, fmt::join(keys, ", "))
                   : fmt::format("[{}]", fmt::join(keys, ", "));
    };
    if (!read_only.empty())
        return fmt::format("Cannot update these configs dynamically: {}", listed("Set", read_only));
    if (!per_listener.empty())
        return fmt::format("These security configs can be dynamically updated only per-listener "
                           "using the listener prefix: {}",
                           listed("HashSet", per_listener));
    if (is_default && !per_broker.empty())
        return fmt::format("Cannot update these configs at default cluster level, broker id must "
                           "be specified: {}",
                           listed("Set", per_broker));
    return {};
}

// KafkaConfig.validateValues, for the keys that can change dynamically.
std::string check_effective_broker_configs(Call const& call, ConfigMap const& configs)
{
    ConfigValues const values{call.release(), Scope::broker, configs};
    std::string const failed = "requirement failed: ";
    if (values.is_set("log.roll.ms") && values.number("log.roll.ms") < 1)
        return failed + "log.roll.ms must be greater than or equal to 1";
    if (values.number("log.roll.jitter.ms") < 0)
        return failed + "log.roll.jitter.ms must be greater than or equal to 0";
    for (ConfigProblem const& problem : check_server_rules(call.release(), configs)) {
        if (problem.key == "log.retention.ms")
            return failed +
                   "log.retention.ms must be unlimited (-1) or, greater than or equal to 1";
        if (problem.key.starts_with("log.cleaner."))
            return failed +
                   "log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.";
        if (problem.severity == Severity::error)
            return problem.message;
    }
    return reconfiguration_error(call.release(), call.broker().told(), configs);
}

}  // namespace

Problem check_broker_config_change(Call const& call, AlterConfigsResource const& change)
{
    ServerConfigs server = local_server_configs(call);
    bool const is_default = change.resource == "broker ";
    ConfigMap& configs = is_default ? server.dynamic_defaults : server.dynamic;
    if (change.removes_others.value)
        configs.clear();
    for (AlterableConfig const& config : change.configs)
        if (Problem problem = apply_broker_operation(server.version, config, configs);
            problem.error != Error::none)
            return problem;
    std::string message = check_dynamic_key_names(server.version, configs, is_default);
    for (AlterableConfig const& config : change.configs)
        if (message.empty() && configs.contains(config.key)) {
            std::string& value = configs[config.key];
            message = validate_config_value(server.version, Scope::broker, config.key, value);
            if (message.empty())
                message = check_served_broker_config(server.version, config.key, value);
        }
    if (message.empty())
        message = check_effective_broker_configs(
            call, with_dynamic(server.version, server.properties, server.dynamic_defaults,
                               server.dynamic));
    return message.empty() ? Problem{} : invalid_admin_request(std::move(message));
}

}  // namespace odradek::kafka::serving
