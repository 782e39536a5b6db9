// Clients receive these messages, so they are Kafka's. Sources: LogConfig.validate,
// DynamicLogConfig.validateReconfiguration and KafkaConfig.validateValues.
#include "model/base/config/check_storage.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"

namespace odradek::kafka {

namespace {

ConfigProblem storage_problem(std::string key, std::string message, std::string remedy)
{
    return {.key = std::move(key),
            .message = std::move(message),
            .suggestion = std::move(remedy),
            .about_key = false};
}

// A topic's limits by size or by time, with the broker's values as defaults.
class RetentionLimits {
public:
    // `prefix` is "log." to report the broker's keys.
    RetentionLimits(KafkaVersion version, ConfigMap const& topic, ConfigMap const& server,
                    std::string const& unit, std::string const& prefix = {})
    {
        ConfigValues const own{version, Scope::topic, topic};
        ConfigValues const defaults{version, Scope::broker, server};
        auto const limit = [&](std::string const& key) -> Limit {
            if (own.is_set(key))
                return {key, own.number(key)};
            if (key == "retention.ms")
                for (std::string_view const name : server_synonyms("log.retention.ms"))
                    if (defaults.text(name))
                        return {prefix + key, std::max<std::int64_t>(-1, defaults.number(name) *
                                                                             time_unit_of(name))};
            return {prefix + key, defaults.number("log." + key)};
        };
        total_ = limit("retention." + unit);
        local_ = limit("local.retention." + unit);
        lag_ = limit("remote.copy.lag." + unit);
    }

    std::optional<ConfigProblem> check_local() const
    {
        if (total_.value >= 0 && local_.value == -1)
            return too_large(
                local_, total_,
                fmt::format("be -1 as {} value is set as {}.", total_.key, total_.value));
        if (total_.value >= 0 && local_.value > total_.value)
            return too_large(
                local_, total_,
                fmt::format("be more than {} property value: {}", total_.key, total_.value));
        return {};
    }

    std::optional<ConfigProblem> check_lag() const
    {
        std::int64_t const limit = local_.value == same_as_total ? total_.value : local_.value;
        if (limit < 0 || lag_.value <= limit)
            return {};
        return too_large(lag_, local_,
                         fmt::format("exceed {} (effective value: {})", local_.key, limit));
    }

    std::optional<ConfigProblem> check_without_copying() const
    {
        if (local_.value == same_as_total || local_.value == total_.value)
            return {};
        return storage_problem(
            "remote.log.copy.disable",
            fmt::format("When `remote.log.copy.disable` is set to true, the `{}` and `{}` must be "
                        "set to the identical value because there will be no more logs copied to "
                        "the remote storage.",
                        local_.key, total_.key),
            fmt::format("set {} to -2", local_.key));
    }

private:
    struct Limit {
        std::string key;
        std::int64_t value{0};
    };
    static constexpr std::int64_t same_as_total = -2;

    static ConfigProblem too_large(Limit const& limit, Limit const& bound, std::string const& rule)
    {
        return storage_problem(
            limit.key,
            fmt::format("Invalid value {} for configuration {}: Value must not {}", limit.value,
                        limit.key, rule),
            fmt::format("set a lower limit, or raise {}", bound.key));
    }

    Limit total_;
    Limit local_;
    Limit lag_;
};

// Returns an empty string if the directories are valid.
std::string check_cordoned_directories(ConfigValues const& broker)
{
    ConfigValue const cordoned = broker["cordoned.log.dirs"];
    if (cordoned.is("") || cordoned.is("*"))
        return {};
    if (cordoned.has_word("*"))
        return "When cordoned.log.dirs is set to *, it must not contain other values";
    ConfigValue const known = broker[broker.is_set("log.dirs") ? "log.dirs" : "log.dir"];
    std::string missing;
    for (std::string const& directory : cordoned.words())
        if (!known.has_word(directory))
            missing += (missing.empty() ? "" : ", ") + directory;
    if (missing.empty())
        return {};
    return "All entries in cordoned.log.dirs must be present in log.dirs or log.dir. Missing "
           "entries : " +
           missing;
}

}  // namespace

bool is_remote_plugin_key(std::string_view name)
{
    constexpr std::string_view metadata = "rlmm.config.remote.log.metadata.";
    if (!name.starts_with(metadata))
        return name.starts_with("rsm.config.") || name.starts_with("rlmm.config.");
    name.remove_prefix(metadata.size());
    return name.starts_with("common.client.") || name.starts_with("producer.") ||
           name.starts_with("consumer.") || name.starts_with("admin.");
}

std::optional<ConfigProblem> check_tiered_topic(KafkaVersion version, ConfigMap const& before,
                                                ConfigMap const& topic, ConfigMap const& server)
{
    constexpr char const* enable = "remote.storage.enable";
    ConfigValues const own{version, Scope::topic, topic};
    ConfigValues const defaults{version, Scope::broker, server};
    if (!own.truth(enable)) {
        if (!ConfigValues{version, Scope::topic, before}.truth(enable) ||
            own.truth("remote.log.delete.on.disable"))
            return {};
        return storage_problem(
            enable,
            "It is invalid to disable remote storage without deleting remote data. If you want to "
            "keep the remote data and turn to read only, please set "
            "`remote.storage.enable=true,remote.log.copy.disable=true`. If you want to disable "
            "remote storage and delete all remote data, please set "
            "`remote.storage.enable=false,remote.log.delete.on.disable=true`.",
            {});
    }
    if (!defaults.truth(tiered_storage_key))
        return storage_problem(
            enable,
            "Tiered Storage functionality is disabled in the broker. Topic cannot be configured "
            "with remote log storage.",
            fmt::format("set \"{}\": true in cluster.config", tiered_storage_key));
    ConfigValue const policy =
        own.is_set("cleanup.policy") ? own["cleanup.policy"] : defaults["log.cleanup.policy"];
    bool const allows_empty = version >= KafkaVersion{4, 2};
    if (policy.has_word("compact") || (policy.is("") && !allows_empty))
        return storage_problem(
            enable,
            fmt::format("Remote log storage only supports topics with cleanup.policy=delete{}",
                        allows_empty ? " or cleanup.policy being an empty list." : ""),
            "change cleanup.policy, or remove remote.storage.enable");
    std::array const limits{RetentionLimits{version, topic, server, "bytes"},
                            RetentionLimits{version, topic, server, "ms"}};
    std::vector checks{&RetentionLimits::check_local, &RetentionLimits::check_lag};
    if (own.truth("remote.log.copy.disable"))
        checks.push_back(&RetentionLimits::check_without_copying);
    for (auto const check : checks)
        for (RetentionLimits const& limit : limits)
            if (auto problem = (limit.*check)())
                return problem;
    return {};
}

std::vector<ConfigProblem> check_storage_rules(KafkaVersion version, ConfigMap const& broker)
{
    std::vector<ConfigProblem> problems;
    ConfigValues const values{version, Scope::broker, broker};
    if (std::string message = check_cordoned_directories(values); !message.empty())
        problems.push_back(storage_problem("cordoned.log.dirs", std::move(message),
                                           "use \"*\", or paths exactly as in log.dirs"));
    if (!values.truth(tiered_storage_key))
        return problems;
    for (char const* const unit : {"bytes", "ms"})
        if (auto problem = RetentionLimits{version, {}, broker, unit, "log."}.check_local())
            problems.push_back(std::move(*problem));
    for (char const* const key :
         {"remote.log.metadata.manager.class.name", "remote.log.metadata.manager.impl.prefix"})
        if (values.text(key) != find_key(key, Scope::broker)->default_in(version))
            problems.push_back(storage_problem(
                key, fmt::format("only the default of {} is simulated", key),
                "remove the key, and configure Kafka's topic-based manager with rlmm.config.*"));
    return problems;
}

std::string check_storage_update(KafkaVersion version, ConfigMap const& broker)
{
    for (auto const check : {&RetentionLimits::check_local, &RetentionLimits::check_lag})
        for (char const* const unit : {"ms", "bytes"})
            if (auto const problem = (RetentionLimits{version, {}, broker, unit, "log."}.*check)())
                return problem->message;
    return check_cordoned_directories({version, Scope::broker, broker});
}

}  // namespace odradek::kafka
