#include "model/base/config/reconfiguration.h"

#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "model/base/config/check_storage.h"
#include "model/base/config/values.h"

namespace odradek::kafka {

namespace {

constexpr std::string_view cleaner_threads = "log.cleaner.threads";

struct Change {
    std::string_view key;
    std::int64_t current;
    std::int64_t proposed;
};

std::string violated_pool_bound(Change const& change)
{
    if (change.proposed <= 0)
        return "be at least 1";
    if (change.proposed < change.current / 2)
        return fmt::format("be at least half the current value {}", change.current);
    if (change.proposed > change.current * 2)
        return fmt::format("not be greater than double the current value {}", change.current);
    return {};
}

std::string thread_pool_change_error(Change const& change)
{
    std::string const bound = violated_pool_bound(change);
    if (bound.empty())
        return {};
    return fmt::format("Dynamic thread count update validation failed for {}={}, value should {}",
                       change.key, change.proposed, bound);
}

std::string cleaner_change_error(Change const& change)
{
    if (change.proposed < 1)
        return "Log cleaner threads should be at least 1";
    if (change.proposed < change.current / 2)
        return fmt::format("Log cleaner threads cannot be reduced to less than half the current "
                           "value {}",
                           change.current);
    if (change.proposed > change.current * 2)
        return fmt::format("Log cleaner threads cannot be increased to more than double the "
                           "current value {}",
                           change.current);
    return {};
}

}  // namespace

ConfigMap without_dynamic_only(ConfigMap server)
{
    for (char const* const key : dynamic_only_keys)
        server.erase(key);
    return server;
}

ConfigMap with_dynamic(KafkaVersion version, ConfigMap server, ConfigMap const& cluster_wide,
                       ConfigMap const& per_broker)
{
    for (ConfigMap const* const altered : {&cluster_wide, &per_broker})
        for (auto const& [key, value] : *altered)
            if (ConfigKey const* const row = find_key(key, Scope::broker);
                row != nullptr && row->dynamic.has(version))
                server[key] = value;
    return server;
}

std::string reconfiguration_error(KafkaVersion version, ConfigMap const& current,
                                  ConfigMap const& proposed)
{
    auto const rejection = [](std::string_view reason) {
        return fmt::format("Invalid value org.apache.kafka.common.config.ConfigException: {} for "
                           "configuration Invalid dynamic configuration",
                           reason);
    };
    ConfigValues const before{version, Scope::broker, current};
    ConfigValues const after{version, Scope::broker, proposed};
    // Kafka validates the acceptor's threads before the broker's other pools.
    for (std::string_view const key :
         {std::string_view{"num.network.threads"}, std::string_view{"background.threads"},
          std::string_view{"num.io.threads"}, std::string_view{"num.recovery.threads.per.data.dir"},
          std::string_view{"num.replica.fetchers"}, cleaner_threads}) {
        Change const change{key, before.number(key), after.number(key)};
        bool const is_cleaner = key == cleaner_threads;
        if (change.current == change.proposed ||
            (is_cleaner && !before.truth("log.cleaner.enable")))
            continue;
        std::string const reason =
            is_cleaner ? cleaner_change_error(change) : thread_pool_change_error(change);
        if (!reason.empty())
            return rejection(reason);
    }
    if (std::int64_t const max_connections = after.number("max.connections"); max_connections <= 0)
        return rejection(fmt::format("Invalid max.connections {}", max_connections));
    if (std::string const reason = check_storage_update(version, proposed); !reason.empty())
        return rejection(reason);
    if (!after.truth(tiered_storage_key))
        return {};
    for (std::string_view const key :
         {"remote.log.reader.threads", "remote.log.manager.copier.thread.pool.size",
          "remote.log.manager.expiration.thread.pool.size"}) {
        Change const change{key, before.number(key), after.number(key)};
        if (change.current != change.proposed && !violated_pool_bound(change).empty())
            return rejection(thread_pool_change_error(change));
    }
    return {};
}

}  // namespace odradek::kafka
