#include "tools/cli/commands/kafka/described_configs.h"

namespace odradek::cli {

using kafka::BrokerId;

static kafka::ServerConfigs server_configs_of(ClusterView const& cluster, BrokerId broker)
{
    kafka::ClusterSpec const& spec = cluster.scenario().cluster;
    kafka::ServerConfigs configs{cluster.image().configs("broker " + std::to_string(broker.value)),
                                 cluster.image().configs("broker "),
                                 spec.config_of_broker(broker.value), cluster.scenario().run.kafka};
    bool const votes =
        spec.controllers.combined && broker.value - spec.brokers.first_id < spec.controllers.count;
    char const* const roles = votes ? "broker,controller" : "broker";
    kafka::BrokerRegistration const* const registration = cluster.image().broker(broker);
    bool const has_migrated = cluster.image().zk_migration() != kafka::ZkMigrationState::none &&
                              registration != nullptr && !registration->migrating_zk_broker;
    configs.add_identity(broker.value, spec.zookeeper && !has_migrated ? "" : roles,
                         spec.rack_of_broker(broker.value));
    return configs;
}

std::vector<DescribedConfig> describe_topic_configs(ClusterView const& cluster,
                                                    std::string const& topic, BrokerId asked)
{
    return kafka::describe_topic_configs(server_configs_of(cluster, asked),
                                         cluster.image().topic_configs(topic));
}

std::vector<DescribedConfig> describe_group_configs(ClusterView const& cluster,
                                                    std::string const& group, BrokerId asked)
{
    return kafka::describe_group_configs(server_configs_of(cluster, asked),
                                         cluster.image().configs("group " + group));
}

std::vector<DescribedConfig> describe_broker_configs(ClusterView const& cluster, BrokerId broker)
{
    return kafka::describe_broker_configs(server_configs_of(cluster, broker));
}

std::vector<DescribedConfig> describe_default_broker_configs(ClusterView const& cluster)
{
    return kafka::describe_default_broker_configs(
        server_configs_of(cluster, broker_to_ask(cluster)));
}

BrokerId broker_to_ask(ClusterView const& cluster)
{
    for (kafka::BrokerRegistration const& registration : cluster.image().brokers())
        if (!registration.fenced)
            return registration.id;
    return BrokerId{cluster.scenario().cluster.brokers.first_id};
}

}  // namespace odradek::cli
