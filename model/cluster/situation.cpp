#include "model/cluster/situation.h"

#include "model/cluster/process.h"

namespace odradek::kafka {

sim::Instant Situation::now() const { return engine.now(); }

Partition const* Situation::replica(BrokerId broker, TopicPartition id) const
{
    std::optional<NodeId> const node = roster.broker_node(broker);
    return node ? engine.process(*node).as<Broker>()->replicas().partition(id) : nullptr;
}

Log const* Situation::log(BrokerId broker, TopicPartition id) const
{
    std::optional<NodeId> const node = roster.broker_node(broker);
    return node ? engine.process(*node).as<Broker>()->replicas().partitions().log(id) : nullptr;
}

ExternalWorkload const* Situation::program(Roster::Client const& client) const
{
    auto const* const external = std::get_if<ExternalWorkload>(&workload(client).is);
    return external != nullptr && external->is_program ? external : nullptr;
}

std::size_t Situation::node_count() const { return engine.node_count(); }
std::string const& Situation::name(NodeId node) const { return engine.name_of_node(node); }

}  // namespace odradek::kafka
