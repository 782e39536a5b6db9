// DescribeConfigs and ListConfigResources, which a broker serves from its own metadata.
// Source: ConfigHelper, KafkaApis.handleListConfigResources.
#include <algorithm>
#include <array>
#include <set>

#include "model/base/config/reconfiguration.h"
#include "model/base/messages/read_topic_configs.h"
#include "model/base/protocol/stored_resources.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/config_values.h"
#include "model/serving/wire/handlers/admin/client_metrics.h"
#include "model/serving/wire/handlers/admin/config_resources.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

namespace {

// About 13,000 topics; a long config counts as several. Without a limit, a small request could need
// gigabytes.
constexpr std::size_t max_described_configs = 500'000;

std::int8_t config_type_id(ConfigKey const* key, KafkaVersion version)
{
    constexpr std::array<std::string_view, 9> types{"boolean", "string", "int",   "short",   "long",
                                                    "double",  "list",   "class", "password"};
    if (key == nullptr)
        return 0;
    std::string_view const type =
        key->type_in(version) == "enum" ? "string" : key->type_in(version);
    return static_cast<std::int8_t>(std::find(types.begin(), types.end(), type) - types.begin() +
                                    1);
}

struct ConfigDescriber {
    using Resource = DescribeConfigsRequest::DescribeConfigsResource;
    using Result = DescribeConfigsResponse::DescribeConfigsResult;
    using Entry = DescribeConfigsResponse::DescribeConfigsResourceResult;

    Call const& call;
    std::map<std::string, ConfigMap> const& stored;  // The topics that were read from ZooKeeper.
    bool include_synonyms;
    ServerConfigs server{
        call.payload().reports.complete(call.broker(), local_server_configs(call))};
    std::size_t described{0};

    void describe(Resource const& resource, Result& result)
    {
        ConfigResourceType const type = config_resource_type(call, resource.resource_type);
        Problem const problem = check(type, resource.resource_name);
        result.error_code = problem.error;
        result.error_message = problem.message;
        if (problem.error != Error::none)
            return;
        std::set<std::string_view> keys;
        if (resource.configuration_keys)
            keys.insert(resource.configuration_keys->begin(), resource.configuration_keys->end());
        if (type == ConfigResourceType::client_metrics) {
            result.configs = describe_subscription(call, resource.resource_name, include_synonyms);
            described += result.configs.size();
            std::erase_if(result.configs, [&](Entry const& entry) {
                return !keys.empty() && !keys.contains(entry.name);
            });
            return;
        }
        for (DescribedConfig const& config : configs_of(type, resource.resource_name)) {
            described += 1 + (config.name.size() + (config.value ? config.value->size() : 0)) / 128;
            if (keys.empty() || keys.contains(config.name))
                result.configs.push_back(entry_of(type, config));
        }
    }

private:
    Problem check(ConfigResourceType type, std::string const& name) const
    {
        if (Error const denial =
                authorize_config_resource(call, AclOperation::describe_configs, type, name);
            denial != Error::none)
            return {denial, default_message(denial)};
        if (described >= max_described_configs)
            return {
                Error::policy_violation,
                fmt::format("Odradek describes at most {} configs per request; split the request.",
                            max_described_configs)};
        if (type == ConfigResourceType::topic) {
            Problem problem = check_config_topic_name(name);
            if (problem.error == Error::none && !call.image().topic(name))
                problem.error = Error::unknown_topic_or_partition;
            return problem;
        }
        if (type == ConfigResourceType::group)
            return name.empty() ? invalid_admin_request("Group name must not be empty") : Problem{};
        if (type == ConfigResourceType::client_metrics)
            return name.empty()
                       ? invalid_admin_request("Client metrics subscription name must not be empty")
                       : Problem{};
        if (type == ConfigResourceType::broker_logger)
            return unsimulated_loggers();
        auto const id = parse_java_long(name);
        if (name.empty() || id == call.broker().id().value)
            return {};
        if (!id)
            return invalid_admin_request("Broker id must be an integer, but it is: " + name);
        return invalid_admin_request(
            fmt::format("Unexpected broker id, expected {} or empty string, but received {}",
                        call.broker().id().value, name));
    }

    std::vector<DescribedConfig> configs_of(ConfigResourceType type, std::string const& name) const
    {
        if (type == ConfigResourceType::topic)
            return describe_topic_configs(
                server, stored.contains(name) ? stored.at(name) : call.image().topic_configs(name));
        if (type == ConfigResourceType::group)
            return describe_group_configs(server, call.image().configs("group " + name));
        return name.empty() ? describe_default_broker_configs(server)
                            : describe_broker_configs(server);
    }

    Entry entry_of(ConfigResourceType type, DescribedConfig const& config) const
    {
        bool const is_broker = type == ConfigResourceType::broker;
        Entry entry;
        entry.name = config.name;
        entry.value = config.value;
        entry.read_only = is_broker && (config.key == nullptr || config.key->name != config.name ||
                                        !config.key->dynamic.has(server.version));
        if (is_broker && server.version <= KafkaVersion{4, 1})  // Not in AllDynamicConfigs.
            for (char const* const quota : dynamic_only_keys)
                entry.read_only = entry.read_only || config.name == quota;
        entry.config_source = config_source_id(config.source());
        entry.is_sensitive = config.sensitive;
        entry.config_type = config_type_id(config.key, server.version);
        entry.documentation.reset();
        if (include_synonyms)
            for (ConfigSynonym const& synonym : config.synonyms)
                entry.synonyms.push_back(
                    {synonym.name, config.sensitive ? std::nullopt : std::optional{synonym.value},
                     config_source_id(synonym.source)});
        return entry;  // Kafka never sets is_default, the field of version 0.
    }
};

void respond_with_configs(Call& call, DescribeConfigsRequest const& request,
                          std::map<std::string, ConfigMap> const& stored)
{
    bool const has_unknown_type =
        std::any_of(request.resources.begin(), request.resources.end(), [&](auto const& resource) {
            return config_resource_type(call, resource.resource_type) ==
                   ConfigResourceType::unknown;
        });
    ConfigDescriber describer{call, stored, request.include_synonyms};
    DescribeConfigsResponse response;
    for (auto const& resource : request.resources) {
        response.results.push_back({Error::invalid_request, default_message(Error::invalid_request),
                                    resource.resource_type, resource.resource_name});
        if (!has_unknown_type)
            describer.describe(resource, response.results.back());
    }
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, DescribeConfigsRequest const& request)
{
    // In ZooKeeper mode a broker caches only the configs of topics that it hosts.
    std::set<std::string> topics;
    if (call.broker().config().zookeeper)
        for (auto const& resource : request.resources)
            if (ConfigResourceType{resource.resource_type} == ConfigResourceType::topic &&
                call.image().topic(resource.resource_name))
                topics.insert(resource.resource_name);
    if (topics.empty())
        return respond_with_configs(call, request, {});
    call.ask(ReadTopicConfigsRequest{{topics.begin(), topics.end()}},
             [&request, topics](Call& resumed, ReadTopicConfigsResponse const& read) {
                 if (read.error != Error::none)
                     return resumed.reject(
                         "");  // The ZooKeeper session has expired; clients retry.
                 std::map<std::string, ConfigMap> stored;
                 auto entries = read.configs.begin();
                 for (std::string const& topic : topics) {
                     ConfigMap& configs = stored[topic];
                     for (ConfigEntry const& entry : *entries++)
                         configs[entry.key] = entry.value;
                 }
                 respond_with_configs(resumed, request, stored);
             });
}

// Unlike Kafka: loggers are not listed, because they are not simulated.
void handle(Call& call, ListConfigResourcesRequest const& request)
{
    ListConfigResourcesResponse response;
    std::set<ConfigResourceType> types;
    for (std::int8_t const id : request.resource_types)
        types.insert(config_resource_type(call, id));
    if (types.contains(ConfigResourceType::unknown))
        response.error_code = Error::unsupported_version;
    if (response.error_code != Error::none)
        return call.respond(std::move(response));
    if (call.version() == 0)
        types = {ConfigResourceType::client_metrics};
    auto const add = [&](ConfigResourceType type, std::string const& name) {
        if (types.empty() || types.contains(type))
            response.config_resources.push_back({name, static_cast<std::int8_t>(type)});
    };
    for (std::string const& group : call.image().configured_groups())
        add(ConfigResourceType::group, group);
    for (std::string const& resource : call.image().configured_resources(client_metrics_prefix))
        if (!call.image().configs(resource).empty())
            add(ConfigResourceType::client_metrics, resource.substr(client_metrics_prefix.size()));
    for (BrokerRegistration const& broker : call.image().brokers())
        add(ConfigResourceType::broker, std::to_string(broker.id.value));
    for (TopicView const& topic : call.image().topics())
        add(ConfigResourceType::topic, topic.name());
    call.respond(std::move(response));
}

}  // namespace odradek::kafka::serving
