// Implements model/cluster/making/tiered_storage.h.

#include <algorithm>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/cluster/making/tiered_storage.h"
#include "model/kafka/broker/tiered/remote_log_manager.h"
#include "model/kafka/tiered/remote_store.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

NodeId remote_store_node(Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    std::int32_t nodes =
        cluster.brokers.count + (cluster.controllers.combined ? 0 : cluster.controllers.count);
    for (Workload const& workload : scenario.workloads)
        nodes += workload.count + workload.later;
    return NodeId{static_cast<std::uint16_t>(nodes + 1)};
}

std::unique_ptr<ExtensionProcess> make_remote_store(Scenario const& scenario)
{
    return std::make_unique<tiered::RemoteStore>(scenario.cluster.remote_store);
}

std::unique_ptr<BrokerService> make_tiered_service(Scenario const& scenario,
                                                   BrokerConfig const& config)
{
    bool const creates_topic =
        std::none_of(scenario.topics.begin(), scenario.topics.end(), [](auto const& topic) {
            return topic.name == remote_log_metadata_topic_name;
        });
    return std::make_unique<tiered::RemoteLogManager>(remote_store_node(scenario), config,
                                                      creates_topic);
}

}  // namespace odradek::kafka
