// The configurations of a saved cluster, as DescribeConfigs returns them.
#pragma once

#include <string>
#include <vector>

#include "model/base/config/describe/descriptions.h"
#include "model/cluster/cluster.h"
#include "tools/cli/commands/kafka/cluster_view.h"

namespace odradek::cli {

using kafka::ConfigSource;
using kafka::ConfigSynonym;
using kafka::DescribedConfig;

// By name. As the broker `asked` answers: the static part is its own server.properties.
std::vector<DescribedConfig>
describe_topic_configs(ClusterView const& cluster, std::string const& topic, kafka::BrokerId asked);
std::vector<DescribedConfig>
describe_group_configs(ClusterView const& cluster, std::string const& group, kafka::BrokerId asked);
std::vector<DescribedConfig> describe_broker_configs(ClusterView const& cluster,
                                                     kafka::BrokerId broker);
// The cluster-wide defaults that were set dynamically.
std::vector<DescribedConfig> describe_default_broker_configs(ClusterView const& cluster);

// Whom an admin asks about topics and groups: the first broker that is alive, else the first.
kafka::BrokerId broker_to_ask(ClusterView const& cluster);

}  // namespace odradek::cli
