#include "model/cluster/situation.h"

#include "model/cluster/faults/process_states.h"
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

bool Situation::is_absent(NodeId node) const
{
    // A test can add a scripted client during a run, so the earlier steps must not find it.
    if (std::optional<std::uint32_t> const client = roster.client_number(node))
        return roster.plans()[*client].is_scripted && now() < roster.plans()[*client].start;
    return processes != nullptr && (*processes)[node].excluded && roster.is_broker(node);
}

std::vector<NodeId> Situation::present(std::vector<NodeId> nodes) const
{
    std::erase_if(nodes, [this](NodeId node) { return is_absent(node); });
    return nodes;
}

std::size_t Situation::node_count() const { return engine.node_count(); }
std::string const& Situation::name(NodeId node) const { return engine.name_of_node(node); }

}  // namespace odradek::kafka
