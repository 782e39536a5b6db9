// What contradicts itself in the configuration of consumer groups. Source:
// org.apache.kafka.coordinator.group.{GroupCoordinatorConfig, GroupConfig (validateValues)},
// org.apache.kafka.clients.consumer.ConsumerConfig (checkUnsupportedConfigsPostProcess).
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/config/server_config.h"
#include "model/config/values.h"

namespace odradek::kafka {

void check_group_rules(ConfigValues const& values, std::vector<ConfigProblem>& problems)
{
    auto const refuse = [&](std::string_view key, std::string message, std::string suggestion) {
        problems.push_back({.severity = Severity::error,
                            .key = std::string{key},
                            .message = std::move(message),
                            .suggestion = std::move(suggestion),
                            .about_key = false});
    };
    auto const in_order = [&](std::string_view less, std::string_view more, std::int64_t apart) {
        if (values.number(less) + apart <= values.number(more))
            return;
        refuse(values.is_set(less) ? less : more,
               fmt::format("{} ({}) is {} than {} ({})", less, values.number(less),
                           apart == 0 ? "larger" : "not less", more, values.number(more)),
               "Kafka does not start with this configuration");
    };
    std::string const prefix = "group.consumer.";
    for (std::string const of :
         {"session.timeout.ms", "heartbeat.interval.ms", "assignment.interval.ms"}) {
        in_order(prefix + "min." + of, prefix + of, 0);
        in_order(prefix + of, prefix + "max." + of, 0);
    }
    in_order(prefix + "heartbeat.interval.ms", prefix + "session.timeout.ms", 1);
    std::string const assignors = values.text(prefix + "assignors").value_or("");
    for (std::string_view const name : split(assignors, ','))
        if (std::string const known = server_assignor(name); known != "uniform" && known != "range")
            refuse(prefix + "assignors", fmt::format("{} is not a server-side assignor", name),
                   "use \"uniform\" or \"range\"");
    std::string const protocols = values.text("group.coordinator.rebalance.protocols").value_or("");
    for (std::string_view const name : split(protocols, ','))
        if (name != "classic" && name != "consumer" && name != "share" && name != "streams")
            refuse("group.coordinator.rebalance.protocols",
                   fmt::format("{} is not a rebalance protocol", name),
                   "use \"classic\" or \"consumer\"");
}

namespace {

constexpr std::string_view heartbeat_interval = "consumer.heartbeat.interval.ms";
constexpr std::string_view session_timeout = "consumer.session.timeout.ms";

ConfigProblem refused(std::string_view key, std::string message, std::string suggestion)
{
    return {.severity = Severity::error,
            .key = std::string{key},
            .message = std::move(message),
            .suggestion = std::move(suggestion),
            .about_key = false};
}

}  // namespace

std::vector<ConfigProblem> check_group_values(ConfigMap const& group, GroupBounds const& server)
{
    std::vector<ConfigProblem> problems;
    auto const within = [&](std::string_view key, GroupBounds::Range const& range) {
        auto const own = group.find(key);
        if (own == group.end())
            return;
        std::int64_t const is = to_number(own->second).value_or(0);
        bool const short_of = is < range.min;
        if (short_of || is > range.max)
            problems.push_back(refused(
                key,
                fmt::format("{} ({}) is {} than group.consumer.{}.{} ({})", key, is,
                            short_of ? "less" : "more", short_of ? "min" : "max",
                            key.substr(key.find('.') + 1), short_of ? range.min : range.max),
                "choose a value within the broker's limits, or change those limits"));
    };
    within(heartbeat_interval, server.heartbeat_interval);
    within(session_timeout, server.session_timeout);
    within("consumer.assignment.interval.ms", server.assignment_interval);
    return problems;
}

std::vector<ConfigProblem> check_group_config(ConfigMap const& group, GroupBounds const& server)
{
    std::vector<ConfigProblem> problems = check_group_values(group, server);
    auto const value = [&](std::string_view key, GroupBounds::Range const& range) {
        auto const own = group.find(key);
        return own == group.end() ? range.by_default : to_number(own->second).value_or(0);
    };
    std::int64_t const interval = value(heartbeat_interval, server.heartbeat_interval);
    std::int64_t const timeout = value(session_timeout, server.session_timeout);
    if (timeout <= interval)
        problems.push_back(
            refused(group.contains(session_timeout) ? session_timeout : heartbeat_interval,
                    fmt::format("{} ({}) is not more than {} ({})", session_timeout, timeout,
                                heartbeat_interval, interval),
                    "the session timeout should cover several heartbeat intervals"));
    return problems;
}

std::vector<ConfigProblem> check_consumer_rules(KafkaVersion version, ConfigMap const& overrides)
{
    std::vector<ConfigProblem> problems;
    ConfigValues const values{version, Scope::consumer, overrides};
    bool const modern = lower(values.text("group.protocol").value_or("")) == "consumer";
    auto const refuse = [&](std::string_view key, char const* suggestion) {
        if (values.is_set(key))
            problems.push_back({.severity = Severity::error,
                                .key = std::string{key},
                                .message = fmt::format("{} cannot be set when group.protocol={}",
                                                       key, modern ? "consumer" : "classic"),
                                .suggestion = suggestion,
                                .about_key = false});
    };
    if (!modern) {
        refuse(
            "group.remote.assignor",
            "use \"partition.assignment.strategy\" to choose assignors for the classic protocol");
        return problems;
    }
    refuse("partition.assignment.strategy", "set \"group.remote.assignor\" to \"uniform\" or "
                                            "\"range\" to choose a server-side assignor");
    refuse("session.timeout.ms", "set group.consumer.session.timeout.ms on the broker instead");
    refuse("heartbeat.interval.ms",
           "set group.consumer.heartbeat.interval.ms on the broker instead");
    return problems;
}

}  // namespace odradek::kafka
