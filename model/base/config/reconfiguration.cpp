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
    std::int64_t now;
    std::int64_t then;
};

std::string bound_of_pool(Change const& change)
{
    if (change.then <= 0)
        return "be at least 1";
    if (change.then < change.now / 2)
        return fmt::format("be at least half the current value {}", change.now);
    if (change.then > change.now * 2)
        return fmt::format("not be greater than double the current value {}", change.now);
    return {};
}

std::string thread_pool_change_error(Change const& change)
{
    std::string const bound = bound_of_pool(change);
    if (bound.empty())
        return {};
    return fmt::format("Dynamic thread count update validation failed for {}={}, value should {}",
                       change.key, change.then, bound);
}

std::string cleaner_change_error(Change const& change)
{
    if (change.then < 1)
        return "Log cleaner threads should be at least 1";
    if (change.then < change.now / 2)
        return fmt::format("Log cleaner threads cannot be reduced to less than half the current "
                           "value {}",
                           change.now);
    if (change.then > change.now * 2)
        return fmt::format("Log cleaner threads cannot be increased to more than double the "
                           "current value {}",
                           change.now);
    return {};
}

}  // namespace

ConfigMap without_dynamic_only(ConfigMap server)
{
    for (char const* const key : dynamic_only_keys)
        server.erase(key);
    return server;
}

ConfigMap with_dynamic(KafkaVersion version, ConfigMap server, ConfigMap const& of_all,
                       ConfigMap const& own)
{
    for (ConfigMap const* const altered : {&of_all, &own})
        for (auto const& [key, value] : *altered)
            if (ConfigKey const* const row = find_key(key, Scope::broker);
                row != nullptr && row->dynamic.has(version))
                server[key] = value;
    return server;
}

std::string objection_to_change(KafkaVersion version, ConfigMap const& now, ConfigMap const& then)
{
    auto const refuses = [](std::string_view why) {
        return fmt::format("Invalid value org.apache.kafka.common.config.ConfigException: {} for "
                           "configuration Invalid dynamic configuration",
                           why);
    };
    ConfigValues const before{version, Scope::broker, now};
    ConfigValues const after{version, Scope::broker, then};
    // Kafka validates the acceptor's threads before the broker's other pools.
    for (std::string_view const key :
         {std::string_view{"num.network.threads"}, std::string_view{"background.threads"},
          std::string_view{"num.io.threads"}, std::string_view{"num.recovery.threads.per.data.dir"},
          std::string_view{"num.replica.fetchers"}, cleaner_threads}) {
        Change const change{key, before.number(key), after.number(key)};
        bool const is_cleaner = key == cleaner_threads;
        if (change.now == change.then || (is_cleaner && !before.truth("log.cleaner.enable")))
            continue;
        std::string const why =
            is_cleaner ? cleaner_change_error(change) : thread_pool_change_error(change);
        if (!why.empty())
            return refuses(why);
    }
    if (std::int64_t const most = after.number("max.connections"); most <= 0)
        return refuses(fmt::format("Invalid max.connections {}", most));
    if (std::string const why = check_storage_update(version, then); !why.empty())
        return refuses(why);
    if (!after.truth(tiered_storage_key))
        return {};
    for (std::string_view const key :
         {"remote.log.reader.threads", "remote.log.manager.copier.thread.pool.size",
          "remote.log.manager.expiration.thread.pool.size"}) {
        Change const change{key, before.number(key), after.number(key)};
        if (change.now != change.then && !bound_of_pool(change).empty())
            return refuses(thread_pool_change_error(change));
    }
    return {};
}

}  // namespace odradek::kafka
