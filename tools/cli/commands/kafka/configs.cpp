// `odradek kafka-configs --describe --entity-type topics|groups|brokers|clients|users --run DIR`:
// what kafka-configs.sh would print at a moment of a run. Facts from Kafka's ConfigCommand and
// ConfigHelper.
#include <algorithm>
#include <charconv>
#include <cstdio>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/commands/kafka/described_configs.h"
#include "tools/cli/commands/kafka/described_quotas.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct EntityArguments : RunFolderArguments {
    std::string typed;  // As Kafka repeats it.
    bool describe{false};
    std::string entity_type;
    std::string entity_name;
    bool entity_default{false};
    std::string topic;
    std::vector<std::string> groups;
    std::string broker;
    bool broker_defaults{false};
    std::string client;
    bool client_defaults{false};
    std::string user;
    bool user_defaults{false};
    bool all{false};
};

using Json = nlohmann::ordered_json;
using kafka::BrokerId;

// What is described: a topic, a group, a broker, or the brokers' dynamic defaults.
struct Entity {
    enum class Kind : std::uint8_t { topic, group, broker, broker_defaults } kind{Kind::topic};
    std::string name;

    std::string_view type() const
    {
        return kind == Kind::topic ? "topic" : kind == Kind::group ? "group" : "broker";
    }
};

std::string_view wanted_type(EntityArguments const& arguments)
{
    if (!arguments.topic.empty())
        return "topics";
    if (!arguments.groups.empty())
        return "groups";
    if (!arguments.broker.empty() || arguments.broker_defaults)
        return "brokers";
    if (!arguments.user.empty() || arguments.user_defaults)
        return "users";
    if (!arguments.client.empty() || arguments.client_defaults)
        return "clients";
    if (arguments.entity_type.empty())
        throw usage_error("kafka-configs needs --entity-type",
                          "use topics, groups, brokers, clients or users");
    std::string_view const type = choose("--entity-type", arguments.entity_type,
                                         {"topics", "brokers", "clients", "users", "broker-loggers",
                                          "ips", "client-metrics", "groups"});
    if (type == "broker-loggers" || type == "ips" || type == "client-metrics")
        throw usage_error(fmt::format("configurations of {} are not simulated", type),
                          "set --entity-type to topics, groups, brokers, clients or users");
    return type;
}

std::vector<Entity> entities(EntityArguments const& arguments, ClusterView const& cluster)
{
    using Kind = Entity::Kind;
    std::string_view const type = wanted_type(arguments);
    std::string const& name = !arguments.topic.empty()    ? arguments.topic
                              : !arguments.broker.empty() ? arguments.broker
                                                          : arguments.entity_name;
    bool const defaults = arguments.entity_default || arguments.broker_defaults;
    if (type != "brokers") {
        if (defaults)
            throw usage_error(
                fmt::format("--entity-default must not be specified with --describe of {}", type));
        Kind const kind = type == "topics" ? Kind::topic : Kind::group;
        if (!name.empty())
            return {{kind, name}};
        std::vector<Entity> all;
        for (std::string const& group : arguments.groups)
            all.push_back({kind, group});
        if (!all.empty())
            return all;
        if (kind == Kind::topic)
            for (kafka::TopicView const& topic : topics_by_name(cluster))
                all.push_back({kind, topic.name()});
        else
            for (auto const& [group, is] : cluster.groups())
                all.push_back({kind, group});
        return all;
    }
    if (defaults)
        return {{Kind::broker_defaults, {}}};
    if (!name.empty()) {
        bool const is_number =
            std::all_of(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; });
        if (!is_number || name.size() > 9)
            throw usage_error(fmt::format(
                "The entity name for brokers must be a valid integer broker id, but it is: {}",
                name));
        return {{Kind::broker, name}};
    }
    std::vector<Entity> all;
    for (kafka::BrokerRegistration const& broker : cluster.image().brokers())
        if (!broker.fenced)
            all.push_back({Kind::broker, std::to_string(broker.id.value)});
    all.push_back({Kind::broker_defaults, {}});
    return all;
}

std::vector<DescribedConfig> configs_of(ClusterView const& cluster, Entity const& entity)
{
    switch (entity.kind) {
    case Entity::Kind::topic:
        return describe_topic_configs(cluster, entity.name, broker_to_ask(cluster));
    case Entity::Kind::group:
        return describe_group_configs(cluster, entity.name, broker_to_ask(cluster));
    case Entity::Kind::broker:
        return describe_broker_configs(cluster, BrokerId{std::stoi(entity.name)});
    case Entity::Kind::broker_defaults:
        return describe_default_broker_configs(cluster);
    }
    return {};
}

// Without --all only what was set dynamically for this very entity.
bool is_shown(Entity const& entity, DescribedConfig const& config, bool all)
{
    switch (entity.kind) {
    case Entity::Kind::topic:
        return all || config.source() == ConfigSource::dynamic_topic;
    case Entity::Kind::group:
        return all || config.source() == ConfigSource::dynamic_group;
    case Entity::Kind::broker:
        return all || config.source() == ConfigSource::dynamic_broker;
    case Entity::Kind::broker_defaults:
        return all || config.source() == ConfigSource::dynamic_default_broker;
    }
    return false;
}

std::string header(Entity const& entity, bool all)
{
    if (entity.kind == Entity::Kind::broker_defaults)
        return "Default configs for brokers in the cluster are:\n";
    return fmt::format("{} configs for {} {} are:\n", all ? "All" : "Dynamic", entity.type(),
                       sim::one_line(entity.name));
}

std::string line(DescribedConfig const& config)
{
    std::string synonyms;
    for (ConfigSynonym const& synonym : config.synonyms)
        synonyms += fmt::format("{}{}:{}={}", synonyms.empty() ? "" : ", ",
                                to_string(synonym.source), synonym.name, synonym.value);
    return fmt::format("  {}={} sensitive={} synonyms={{{}}}\n", config.name,
                       sim::one_line(config.value.value_or("null")), config.sensitive,
                       sim::one_line(synonyms));
}

Json json_of(DescribedConfig const& config)
{
    Json json{{"name", config.name},
              {"value", config.value ? Json(*config.value) : Json()},
              {"source", to_string(config.source())},
              {"sensitive", config.sensitive},
              {"synonyms", Json::array()}};
    for (ConfigSynonym const& synonym : config.synonyms)
        json["synonyms"].push_back({{"source", to_string(synonym.source)},
                                    {"name", synonym.name},
                                    {"value", synonym.value}});
    return json;
}

// Why the answer does not come; empty if it does.
std::string trouble(ClusterView const& cluster, Entity const& entity)
{
    std::string const thrown =
        "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.";
    if (entity.kind == Entity::Kind::topic && !cluster.image().topic(entity.name))
        return thrown + "UnknownTopicOrPartitionException: ";
    if (entity.kind == Entity::Kind::broker && !is_live(cluster, BrokerId{std::stoi(entity.name)}))
        return thrown + "TimeoutException: Timed out waiting for a node assignment. Call: "
                        "describeConfigs";
    return {};
}

// Since 4.1 the tool looks first whether there is such a thing, unless --all is given.
bool is_missed_first(ClusterView const& cluster, Entity const& entity)
{
    if (cluster.scenario().run.kafka < kafka::KafkaVersion{4, 1} ||
        entity.kind == Entity::Kind::broker_defaults)
        return false;
    if (entity.kind != Entity::Kind::group)
        return !trouble(cluster, entity).empty();
    auto const groups = cluster.groups();
    return std::none_of(groups.begin(), groups.end(),
                        [&](auto const& group) { return group.first == entity.name; }) &&
           cluster.image().configs("group " + entity.name).empty();
}

bool is_of_quotas(std::string_view type) { return type == "clients" || type == "users"; }

// ConfigCommand.describeClientQuotaAndUserScramConfigs
ExitCode print_quotas(EntityArguments const& arguments, std::string_view type,
                      ClusterView const& cluster, bool json)
{
    std::string const by_default{kafka::default_quota_entity};
    WantedQuotas wanted;
    wanted.user = arguments.user_defaults ? by_default : arguments.user;
    wanted.client = arguments.client_defaults ? by_default : arguments.client;
    std::string& named = type == "users" ? wanted.user : wanted.client;
    if (named.empty())
        named = arguments.entity_default ? by_default : arguments.entity_name;
    wanted.users = type == "users";
    wanted.clients = type == "clients" || !wanted.client.empty();
    Json list = Json::array();
    for (DescribedQuotas const& one : describe_quotas(cluster, wanted)) {
        if (!json)
            fmt::print("{}", quota_line(one));
        Json quotas = Json::object();
        for (auto const& [key, value] : one.values)
            quotas[key] = value;
        list.push_back({{"type", type == "users" ? "user" : "client-id"},
                        {"user", one.entity.user},
                        {"clientId", one.entity.client_id},
                        {"quotas", std::move(quotas)}});
    }
    if (json)
        fmt::print("{}", dump({{"schema", "odradek/kafka-configs/1"}, {"entities", list}}));
    return ExitCode::held;
}

}  // namespace

static ExitCode kafka_configs(EntityArguments const& arguments)
{
    if (!arguments.describe)
        throw usage_error("kafka-configs needs --describe",
                          "to change a configuration, add a \"config\" step to the scenario");
    bool const json = is_json(arguments.format);
    std::string_view const type = wanted_type(arguments);
    SavedCluster const opened = open_saved_run(arguments, "kafka-configs");
    ClusterView const cluster = opened.view();
    if (is_of_quotas(type))
        return print_quotas(arguments, type, cluster, json);
    Json list = Json::array();
    for (Entity const& entity : entities(arguments, cluster)) {
        if (!arguments.all && is_missed_first(cluster, entity)) {
            if (!json)
                fmt::print("The {} '{}' doesn't exist and doesn't have dynamic config.\n",
                           entity.type(), entity.name);
            continue;
        }
        if (!json)
            fmt::print("{}", header(entity, arguments.all));
        if (std::string const why = trouble(cluster, entity); !why.empty()) {
            std::fflush(stdout);
            fmt::print(stderr, "Error while executing config command with args '{}'\n{}\n",
                       arguments.typed, why);
            return ExitCode::violated;
        }
        Json configs = Json::array();
        for (DescribedConfig const& config : configs_of(cluster, entity)) {
            if (!is_shown(entity, config, arguments.all))
                continue;
            configs.push_back(json_of(config));
            if (!json)
                fmt::print("{}", line(config));
        }
        list.push_back({{"type", entity.type()}, {"name", entity.name}, {"configs", configs}});
    }
    if (json)
        fmt::print("{}", dump({{"schema", "odradek/kafka-configs/1"}, {"entities", list}}));
    return ExitCode::held;
}

static void kafka_configs_options(Options& options, EntityArguments& a)
{
    a.typed = options.line();
    options.flag("--describe", a.describe, "List the configurations of an entity.");
    options.value("--entity-type", a.entity_type, "topics|groups|brokers|clients|users",
                  "Select the type of entity to describe.");
    options.value("--entity-name", a.entity_name, "NAME",
                  "Describe only this topic, group, client ID, user or broker ID (default: all).");
    options.flag("--entity-default", a.entity_default,
                 "Describe the dynamic defaults for all brokers, clients or users.");
    options.value("--topic", a.topic, "NAME",
                  "Describe this topic (implies --entity-type topics).");
    options.value("--group", a.groups, "NAME",
                  "Describe this group (implies --entity-type groups).");
    options.value("--broker", a.broker, "ID",
                  "Describe this broker (implies --entity-type brokers).");
    options.flag("--broker-defaults", a.broker_defaults,
                 "Describe the dynamic defaults for all brokers.");
    options.value("--client", a.client, "NAME", "Describe the quotas of this client ID.");
    options.flag("--client-defaults", a.client_defaults,
                 "Describe the default quotas for client IDs.");
    options.value("--user", a.user, "NAME", "Describe the quotas of this user.");
    options.flag("--user-defaults", a.user_defaults, "Describe the default quotas for users.");
    options.flag("--all", a.all,
                 "Include default values and static settings from server.properties.");
    add_run_folder(options, a);
}

Subcommand kafka_configs_verb()
{
    return {kafka_configs_options, kafka_configs,
            "Examples:\n"
            "  odradek kafka-configs --describe --topic orders --run out/x/latest\n"
            "  odradek kafka-configs --describe --group billing --all --run out/x/latest\n"
            "  odradek kafka-configs --describe --broker 1 --all --run out/x/latest\n"};
}

}  // namespace odradek::cli
