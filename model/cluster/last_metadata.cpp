#include "model/cluster/last_metadata.h"

#include <algorithm>

#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka {

namespace {

// Whether ZooKeeper would accept the controller's writes.
bool owns_controller_epoch(KafkaController const& controller, Situation const& cluster)
{
    return std::ranges::any_of(cluster.roster.zookeepers(), [&](NodeId node) {
        auto const& server = *cluster.engine.process(node).as<zookeeper::Server>();
        zookeeper::Znode const* const epoch = server.tree().find(ControllerEpochZNode::path());
        return cluster.engine.state(node) == sim::ProcessState::running && server.serves() &&
               epoch != nullptr && epoch->stat.version == controller.context().epoch_version;
    });
}

}  // namespace

bool LastMetadata::update(NodeId node, Situation const& cluster)
{
    if (!cluster.controllers().has_zookeeper()) {
        image_ = cluster.image();
        return false;
    }
    auto const* const controller = cluster.engine.process(node).as<KafkaController>();
    if (controller == nullptr || !controller->is_active() ||
        controller->image().shares_memory_with(image_))
        return false;
    // The brokers and the partitions are loaded in one step of the failover.
    if (controller->image().brokers().empty() && !controller->has_taken_over())
        return false;
    // The epochs start again if ZooKeeper has lost its data.
    if (controller->epoch() < controller_epoch_ && !owns_controller_epoch(*controller, cluster))
        return false;
    controller_epoch_ = controller->epoch();
    image_ = controller->image();
    return true;
}

}  // namespace odradek::kafka
